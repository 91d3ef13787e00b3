"""As `pytest.py` in a project, this stands in for `python -m pytest [--junitxml=FILE] [FILE…]`, and starts far sooner.

It passes the hooks' contract suite, and `verify/test_verdicts.py` compares its reports with those of the real pytest.
"""

import os
import sys
from types import SimpleNamespace

mark = SimpleNamespace(skip=lambda test: None)
MARKS = {"failed": "<failure>{}</failure>", "unloaded": '<error message="collection failure">{}</error>'}
MARKS |= {"passed": "", "skipped": '<skipped type="pytest.skip"/>'}


def open_record():
    hooks = sys.modules.get("postroom_watch")
    if hooks and hooks.is_watched(os.environ):
        return __import__("postroom_watch.record").record.Record("pytest")
    return None


def run(test):
    if test is None:
        return "skipped", ""
    try:
        test()
    except Exception as error:
        return "failed", f"{type(error).__name__}: {error}"
    return "passed", ""


def write_report(path, cases):
    body = ""
    for module, name, outcome, reason in cases:
        text = f"E   {reason}".replace("&", "&amp;").replace("<", "&lt;")
        names = f'classname="{module}" name="{name}"' if name else f'classname="" name="{module}"'
        body += f"<testcase {names}>{MARKS[outcome].format(text)}</testcase>"
    with open(path, "w") as report:
        report.write(f'<testsuites><testsuite name="pytest" tests="{len(cases)}">{body}</testsuite></testsuites>')


def main(arguments):
    record = open_record()
    files = [word for word in arguments if not word.startswith("-")]
    files = files or sorted(name for name in os.listdir() if name.startswith("test_"))
    modules = []
    cases = []
    for file in files:
        name = file.removesuffix(".py")
        try:
            if not record or record.request.is_selected(file) or record.request.sample is not None:
                modules.append(__import__(name))
        except ImportError as error:
            cases.append((name, "", "unloaded", f"{type(error).__name__}: {error}"))
    if cases and not (record and record.request.select):
        print(f"!!!!!!!! Interrupted: {len(cases)} error during collection !!!!!!!!")
        code = 2
    else:
        for module in modules:
            names = [name for name in vars(module) if name.startswith("test_")]
            if record and record.request.select is not None:
                names = [name for name in names if record.keep_or_list(module.__file__, name)]
            cases += [(module.__name__, name, *run(getattr(module, name))) for name in names]
        failures = sum(outcome == "failed" for _, _, outcome, _ in cases)
        print(f"[100%]\n{failures} failed in 0.01s")
        code = 1 if failures else 0
    for word in arguments:
        if word.startswith("--junitxml="):
            write_report(word.removeprefix("--junitxml="), cases)
    if not record:
        return code
    for module, name, outcome, reason in cases:
        record.add(f"{module}.py", name, outcome, reason=reason)
    return 0 if record.end(is_whole=code != 2, fails_only_in_tests=code == 1) else code


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
