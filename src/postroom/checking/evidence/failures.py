"""What the message of a failed test says about its cause."""

import re

from postroom.checking.recipes.recipe import Recipe, is_test

_NO_BUILTIN = r"(?!'(NoneType|bool|int|float|str|bytes|list|tuple|dict|set|generator)')"
_MISSING_API = re.compile(
    r"\b(ImportError|ModuleNotFoundError|Cannot find module|does not provide an export)\b"
    rf"|AttributeError: ({_NO_BUILTIN}.*(has no|does not have the) attribute|__\w+__$)"
    rf"|TypeError: [^']*{_NO_BUILTIN}'[\w.]+' (object (is not|does ?n|can)|has no|is not|and ')"  # a special method
    r"|TypeError: .*(unexpected keyword argument|positional arguments? but|takes no arguments)"
    r"|\bis not a (function|constructor)\b|TypeError: (?!undefined )[\w.]+ (is )?not ((async )?iterable|disposable)"
)
_PYTHON_FRAME = re.compile(r'(?m)^ *File "(.+)", line \d+|^(\S.*\.py):\d+: ?(?:in \S+|\w+)?$')
_SCRIPT_FRAME = re.compile(r"(?m)^ *(?:at|\u276f) (?:.* \(?)?([^\s()]+\.\w+):\d+:\d+\)?$")
_FOREIGN_FILE = re.compile(r"^([/~<]|\.\./)|(site-packages|node_modules)/")
_FORWARDS = re.compile(r"\(.*\*\*?\w*args\b|__getattr")


def is_missing_api(message: str, *, test_file: str = "") -> bool:
    """Return whether a test has failed because it uses a module, name or parameter that does not exist.

    The same error inside the project's code is a real crash, unless that code has only passed the test's call on.
    """
    if not _MISSING_API.search(message.partition("\n")[0]):
        return False
    file = _find_innermost_file(message)
    is_in_source = bool(file) and file != test_file and not is_test(file, Recipe([]))
    return not is_in_source or bool(_FORWARDS.search(message))


def uses_old_api(message: str, *, test_file: str) -> bool:
    """Return whether a test has failed only because something that it calls is renamed, removed or deprecated."""
    return "DeprecationWarning" in message.partition("\n")[0] or is_missing_api(message, test_file=test_file)


def _find_innermost_file(message: str) -> str:
    """Return the project's file that is nearest to where an error was raised. Libraries' paths are not relative."""
    python_files = [before or after for before, after in _PYTHON_FRAME.findall(message)]
    for file in [*reversed(python_files), *_SCRIPT_FRAME.findall(message)]:
        if not _FOREIGN_FILE.search(file):
            return str(file)
    return ""
