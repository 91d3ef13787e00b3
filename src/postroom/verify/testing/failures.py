"""What the message of a failed test says about its cause."""

import re

from postroom.verify.recipe import Recipe, is_test

_MISSING_API = re.compile(
    r"\b(ImportError|ModuleNotFoundError|Cannot find module|does not provide an export)\b"
    r"|AttributeError: (?!'(NoneType|bool|int|float|str|bytes|list|tuple|dict|set)' )"
    r".*(has no|does not have the) attribute"
    r"|TypeError: .*(unexpected keyword argument|positional arguments? but|takes no arguments)"
    r"|\bis not a (function|constructor)\b"
)
_PYTHON_FRAME = re.compile(r'(?m)^ *File "(.+)", line \d+|^(\S.*\.py):\d+: ?(?:in \S+|\w+)?$')
_SCRIPT_FRAME = re.compile(r"(?m)^ *(?:at|\u276f) (?:.* \(?)?([^\s()]+\.\w+):\d+:\d+\)?$")
_FOREIGN_FILE = re.compile(r"^([/~<]|\.\./)|(site-packages|node_modules)/")
_FORWARDS = re.compile(r"\(.*\*\*?\w*args\b|__getattr")
_SOURCE_OR_FRAME = re.compile(r'\s*(at |\u276f |File "|>? *\d* ?\||[~^]+$)')
_COMPARES = re.compile(r"assert|\b(expect(ed)?|want(ed|s)?|got|actual|should)\b|[=!]=", re.IGNORECASE)
_NEVER_A_VALUE = re.compile(
    r"(?<= at )0x[0-9a-f]+|\+0x[0-9a-f]+$|\b0xc0[0-9a-f]{8}\b|(?<= id=')\d+(?='>)"  # addresses of objects
    r"|(^|(?<=panicked at )|(?<=Error Trace: ))[\w./@-]+\.(py|go|rs|rb|php|exs?|[cm]?[jt]sx?)(:\d+)+"
    r"|/(tmp/pytest-of-[^/\s]+|tmp|var/folders/\S+?/T)/[\w.-]+"
    r"|(?<=^goroutine )\d+|\(\d+\)(?= panicked)",
    re.MULTILINE,
)
_CIRCUMSTANCE = re.compile(
    r"0x[0-9a-f]{9,}|\b[0-9a-f]{8}-[0-9a-f-]{27}"
    r"|\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d[.\d]*|\b(in|after|took) [\d.]+ ?m?s\b"
    r"|(localhost|127\.0\.0\.1|::1\]?)(:|', port=)\d+"
)
"""Differs between two runs of the same error. In a failed comparison, it may be the value that is wrong."""


def is_missing_api(message: str, *, test_file: str = "") -> bool:
    """Return whether a test has failed because it uses a module, name or parameter that does not exist.

    The same error inside the project's code is a real crash, unless that code has only passed the test's call on.
    """
    if not _MISSING_API.search(message.partition("\n")[0]):
        return False
    file = _find_innermost_file(message)
    is_in_source = bool(file) and file != test_file and not is_test(file, Recipe([]))
    return not is_in_source or bool(_FORWARDS.search(message))


def _find_innermost_file(message: str) -> str:
    """Return the project's file that is nearest to where an error was raised. Libraries' paths are not relative."""
    python_files = [before or after for before, after in _PYTHON_FRAME.findall(message)]
    for file in [*reversed(python_files), *_SCRIPT_FRAME.findall(message)]:
        if not _FOREIGN_FILE.search(file):
            return str(file)
    return ""


def signature(message: str) -> str:
    """Return what is equal for two runs of the same failure: the error and its values, without the traceback."""
    lines = message.splitlines()
    marked_by_pytest = [line for line in lines if line.startswith("E  ")]
    if marked_by_pytest:
        lines = [lines[0], marked_by_pytest[0]]
    reasons = "\n".join(" ".join(line.split()) for line in lines if not _SOURCE_OR_FRAME.match(line))
    reasons = _NEVER_A_VALUE.sub("", reasons)
    return reasons if _COMPARES.search(reasons) else _CIRCUMSTANCE.sub("", reasons)
