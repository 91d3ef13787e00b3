"""Read the output of `cargo test`. Stable Rust has no other report."""

import posixpath
import re
from collections.abc import Collection, Sequence

from postroom.checking.testing.dialects import Builder
from postroom.checking.testing.model import CaseOutcome, SuiteReport
from postroom.checking.testing.paths import Paths
from postroom.sandbox import output_text

SIGN = re.compile(r"(?m)^(running \d+ tests?$|error: could not compile )")
_TARGET = re.compile(r"(?m)^ +(?:Running (?:unittests )?(?:(.{1,300}\.rs) \()?.*/([\w-]+)-[\da-f]{16}\b|Doc-tests ).*")
_TEST = re.compile(r"(?m)^test (.+?)(?: - (?:should panic|compile|compile fail))? \.\.\. ?(.*)")
_DOCTEST = re.compile(r"(.+?) - (.*?)( ?\(line \d+\))")
_BUILD_ERROR = re.compile(r"(?m)^(error\b.*\n +--> (.+?):\d+:\d+(?:\n.+)*)")
_NOISE = re.compile(r"(?m)(?<=') \(\d+\)(?= panicked)|^stack backtrace:(\n .*)*|^note: .*RUST_BACKTRACE.*")


def select(files: Sequence[str]) -> list[str]:
    """Return the options for the targets of test files. Unless each is a target by itself, all tests run."""
    targets = [re.fullmatch(r"(?!(?:.*/)?src/)(?:.*/)?tests/([\w-]+)(?:/main)?\.rs", file) for file in files]
    return [f"--test={target[1]}" for target in targets if target] if all(targets) else []


def interpret(output: str, builder: Builder) -> SuiteReport:
    if not re.search(r"(?m)^running \d", output):
        errors: dict[str, str] = {}
        for error, path in _BUILD_ERROR.findall(output):
            errors.setdefault(builder.paths.of_path(path), error)
        for file, error in (errors or {"": builder.output}).items():
            builder.add(file, file or "the tests", "unloaded", output_text.message("", error))
        return builder.report(is_partial=True)

    _, *parts = _TARGET.split(output)
    is_partial = not parts
    for source, crate, section in zip(parts[::3], parts[1::3], parts[2::3], strict=True):
        outcomes = _read_outcomes(section)
        messages = _read_messages(section)
        root = _find_root(source, crate, outcomes, builder.paths)
        for name, outcome in outcomes.items():
            message = messages.get(name, "")
            if doctest := _DOCTEST.fullmatch(name[: 3 * output_text.MAX_NAME]):
                path, item, line = doctest.groups()
                builder.add(builder.paths.of_path(path), f"{item or path} (doctest)", outcome, message, line)
            else:
                builder.add(_find_module(root, name, builder.paths), name, outcome, message)
        announced = sum(map(int, re.findall(r"(?m)^running (\d{1,9}) tests?$", section)))
        is_partial |= announced > len(outcomes)  # tools such as trybuild print further results
        is_partial |= announced > 0 and "\ntest result: " not in section
        if re.search(r"(?m)^error: (doc)?test failed", section) and "\ntest result: FAILED" not in section:
            builder.add(root, root or "the tests", "error", output_text.message("", section, innermost_last=True))
    has_stopped = builder.count("failed", "error") and not re.search(r"(?m)^error: \d+ targets? failed", output)
    return builder.report(is_partial=is_partial or has_stopped)


def _read_outcomes(section: str) -> dict[str, CaseOutcome]:
    """Read a target's results. A test's child process may print between its name and its result."""
    outcomes: dict[str, CaseOutcome] = {}
    for run in re.split(r"(?m)^running \d+ tests?$", section)[1:]:
        results, *details = re.split(r"(?m)^(?:failures|successes):$", run)
        failed = set(details[-1].split("\n")) if details and "\nfailures:\n" in run else set()
        has_ended = "\ntest result: " in run
        for name, result in _TEST.findall(results):
            if result == "FAILED" or f"    {name}" in failed:
                outcomes[name] = "failed"
            elif result.startswith("ignored"):
                outcomes[name] = "skipped"
            elif result == "ok" or has_ended:
                outcomes[name] = "passed"
    return outcomes


def _read_messages(section: str) -> dict[str, str]:
    _, *parts = re.split(r"(?m)^---- (.+) stdout ----$", section)
    messages = {}
    for name, printed in zip(parts[::2], parts[1::2], strict=True):
        trace = _NOISE.sub("", printed.partition("\nfailures:\n")[0])
        messages[name] = output_text.message("", trace, innermost_last=True)
    return messages


def _find_root(source: str | None, crate: str | None, tests: Collection[str], paths: Paths) -> str:
    """Return a target's root file. Cargo does not name its package, and with `--verbose` not the file either."""
    if not (crate and tests):
        return ""
    names = (crate, crate.replace("_", "-"))
    own = [pattern.format(name) for pattern in ("tests/{}.rs", "tests/{}/main.rs", "src/bin/{}.rs") for name in names]
    sources = [source] if source else [*own, "src/lib.rs", "src/main.rs"]
    ranks = {}
    for manifest in paths.named("Cargo.toml"):
        is_named = any(f'name="{name}"' in paths.read(manifest).replace(" ", "") for name in names)
        for path in sources:
            root = manifest.removesuffix("Cargo.toml") + path
            if root in paths.tracked:
                declared = sum(_is_declared(root, test, paths) for test in sorted(tests)[:20])
                ranks[root] = (is_named or path in own, declared)
    return max(ranks, key=ranks.__getitem__, default="")


def _is_declared(root: str, test: str, paths: Paths) -> bool:
    return f"fn {test.rpartition('::')[2]}(" in paths.read(_find_module(root, test, paths))


def _find_module(root: str, test: str, paths: Paths) -> str:
    """Return the file of the innermost module of `cart::tests::adds_up` that has one."""
    file = root
    folder = posixpath.dirname(root)
    for module in test[: output_text.MAX_NAME].split("::")[:-1]:
        folder = posixpath.join(folder, module)
        file = next((path for path in (f"{folder}.rs", f"{folder}/mod.rs") if path in paths.tracked), file)
    return file
