"""Note when a selected test file itself reads a measured file, or runs git in the checkout."""

from __future__ import annotations

import os
import re
import sys
from contextlib import suppress

from . import TYPE_CHECKING, escapes
from .request import Request, find_original

if TYPE_CHECKING:
    from typing import Any

_INTERMEDIARIES = ("codecs", "inspect", "linecache", "os", "pathlib", "postroom_watch", "subprocess", "tokenize")
_GIT = re.compile(r"(^|[ /])git ")


def start(request: Request) -> None:
    def audit(event: str, arguments: Any) -> None:
        if event in ("open", "subprocess.Popen") and _is_called_by_test(request):
            with suppress(TypeError, ValueError, OSError):  # such as a descriptor in place of a path
                if event == "open":
                    _note_file(request, arguments[0])
                else:
                    _note_git(request, words=arguments[1], folder=arguments[2])

    if hasattr(sys, "addaudithook"):
        sys.addaudithook(audit)


def _is_called_by_test(request: Request) -> bool:
    frame: Any = sys._getframe()
    while frame and str(frame.f_globals.get("__name__")).partition(".")[0] in _INTERMEDIARIES:
        frame = frame.f_back
    return bool(frame and find_original(frame.f_code.co_filename, request.notes_reads))


def _note_file(request: Request, path: Any) -> None:
    if find_original(os.fsdecode(path), request.measure):
        escapes.note("read")


def _note_git(request: Request, words: Any, folder: Any) -> None:
    is_in_checkout = f"{os.path.realpath(folder or '.')}/".startswith(f"{request.root}/")
    if is_in_checkout and _GIT.search(" ".join(map(os.fsdecode, words))):
        escapes.note("read")
