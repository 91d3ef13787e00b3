"""Make a check command write a report, and tell what its exit code means. Nothing is executed."""

import re
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from postroom.verify.shell_syntax import program_name
from postroom.verify.testing import runners, scripts
from postroom.verify.testing.files import read_settings
from postroom.verify.testing.runners import CARGO, GO, MOCHA, NODE, PYTEST, UNITTEST, TestRunner
from postroom.verify.testing.steps import ShellStep, parse, walk

OUTPUT_AS_REPORT = "POSTROOM_OUTPUT={report}"
"""Before a command, this says that its output is the report."""
_MAY_TEST = re.compile(
    r"(?<![\w.-])(py\.?test|vitest|jest|_?mocha|mvnw?|gradlew?|--test|tox|nox)(?![\w./-])|^(make|just) .*\btest"
)
_NEVER_TESTS = re.compile(r"echo|printf|rm|rimraf|mkdir|cp|export|source|\.|pip3?|install|add|sync")
_STOPS = re.compile(r"""(?<![\w-])(-[vqs]*x[vqs]*|--(exitfirst|maxfail|sw|stepwise))\b(?![ =]0)""")
_BAILS = re.compile(r"""(?<![\w-])(-b\b|(--)?bail\b(?!["']?[ =:]+(0|false)))""")
_MEASURES = re.compile(r"--cov\b|--coverage\b(?!\S*=false)|collectCoverage\b|\benabled\b|\b(c8|nyc) |-test-coverage")
_THRESHOLD = re.compile(r"(?i)fail.under|threshold|check.?coverage|\b100\b|\b(lines|branches|functions|statements)\b")
_COVERAGE_CHECK = re.compile(r"--(100|check-coverage)(=.*)?")
_MOCHA_NAMES_TESTS = re.compile(r"""(?<![\w'"-])["']?spec["']? *:""")
_AS_FILE_OPTIONS = 'set -- && for file in {files}; do set -- "$@" --file "$file"; done'
_JAVA = re.compile(
    r"(sh )?(\S*/)?(mvnw?|gradlew?)( (clean|test|-[Bqo]|--(batch-mode|quiet|offline|no-daemon|continue)))+"
)
_JAVA_EXTRAS = re.compile(r"<phase>test<|skipAfterFailure|finalizedBy|failFast")
_VERBOSE_OPTIONS = r'GOFLAGS="\$GOFLAGS -v" |(?<=go test) -v(?!\S)| --no-fail-fast| (-v|--verbosity=2)(?= *($|&&))'
_REPORT_OPTIONS = [
    r"""\b(PYTEST_ADDOPTS|NODE_OPTIONS)="\$\1 [^"]*\{report\}[^"]*" """,
    *(f" {re.escape(runner.report)}" for runner in (runners.VITEST, runners.VITEST_AS_JSON, runners.JEST, MOCHA, NODE)),
    r" --test-reporter=junit --test-reporter-destination=\{report\} --test-reporter-destination=stdout",
    r" (--json|--(test-)?reporter[= ][jx]unit|-R xunit)(?= )(?=[^&;|]*\{report\})",
    r"""( |(?<=["']))(-[\w.-]+[= ]|> ?)(["']?)(\w+[=:])?\{report\}\3(?![\w./])""",
]


def with_report(check: str, folder: Path) -> tuple[str, str]:
    """Return the check with the option that writes `{report}`, and a command that runs only `{files}`.

    Each is left as it is, the check unchanged and the other empty, unless it is certain what it does.
    """
    try:
        steps = parse(check, folder)
        test = _find_test(steps)
        if not (test and test.runner) or "{report}" in check:
            return check, ""
        if any(re.fullmatch(test.runner.conflicting_options, word) for word in test.words[test.program_index + 1 :]):
            return check, ""
        runner = test.runner
        configuration = runners.read_configuration(runner, test.words, folder)
        if runner is runners.VITEST and "outputFile" in configuration:
            runner = runners.VITEST_AS_JSON
        command = _report_in_chain(steps, test, runner)
    except ValueError:
        return check, ""
    if not command:
        return check, ""
    return command, _command_for_files(steps, test, runner, configuration)


def without_report(command: str) -> str:
    """Return a command as a person would type it."""
    if "{report}" not in command:
        return command
    before, _, verbose = command.partition(f"{OUTPUT_AS_REPORT} ")
    command = before + re.sub(_VERBOSE_OPTIONS, "", verbose, count=1)
    for pattern in _REPORT_OPTIONS:
        command = re.sub(pattern, "", command)
    return re.sub(r"( --)+(?= *($|&&))", "", command).replace("{report}", "/dev/null").strip()


def file_arguments(command: str, files: Sequence[str], folder: Path) -> list[str]:
    """Return the words for `{files}`, none of which a runner mistakes for an option."""
    paths = [f"./{path}" if path.startswith(("-", "@")) else path for path in files]
    if OUTPUT_AS_REPORT in command:
        with suppress(ValueError):
            for step in walk(parse(command, folder)):
                if step.runner:
                    return step.runner.select(paths)
    return paths


def is_runner_alone(command: str, folder: Path) -> bool:
    """Return whether, once the runner has written a report, only its failed tests can fail the command.

    Nothing may be left out because of them, so nothing may follow the runner. A build or a linter may precede it:
    if that fails, there is no report.
    """
    try:
        steps = parse(command, folder)
        all_steps = list(walk(steps))
        if all_steps and _JAVA.fullmatch(all_steps[-1].text) and len(all_steps) == 1:
            builds = (read_settings(folder, name) for name in ("pom.xml", "build.gradle", "build.gradle.kts"))
            return not any(map(_JAVA_EXTRAS.search, builds))
        test = _find_test(steps)
        if not (test and test.runner) or test is not all_steps[-1] or not _is_exact(steps, test):
            return False
        if not all(step.inner or "{report}" not in step.text or _is_no_test(step) for step in all_steps[:-1]):
            return False  # it might write the report, and fail before the runner starts
        if test.runner.prints_report:
            return OUTPUT_AS_REPORT in command and not re.search(r" (--?failfast|-[vcb]*f[vcb]*)\b", test.text)
        settings = f"{test.text}\n{runners.read_configuration(test.runner, test.words, folder)}"
    except ValueError:
        return False
    return not _stops_early_or_demands_coverage(test.runner, settings)


def _stops_early_or_demands_coverage(runner: TestRunner, settings: str) -> bool:
    if runner is PYTEST:
        stops_early = _STOPS.search(settings)
        threshold = re.search("fail.under", settings)
    else:
        stops_early = _BAILS.search(settings)
        threshold = _THRESHOLD.search(settings)
    return bool(stops_early or (threshold and _MEASURES.search(settings)))


def _find_test(steps: Sequence[ShellStep]) -> ShellStep | None:
    """Return the call of a test runner, if there is exactly one. Those that can write a report file come first."""
    candidates = [step for step in walk(steps) if step.runner or _may_test(step)]
    candidates = [step for step in candidates if not (step.runner and step.runner.prints_report)] or candidates
    return candidates[0] if len(candidates) == 1 and candidates[0].runner else None


def _may_test(step: ShellStep) -> bool:
    if step.inner or _is_no_test(step):
        return False
    call = " ".join(step.words[step.program_index :]) or step.text
    return bool(_MAY_TEST.search(call))


def _is_no_test(step: ShellStep) -> bool:
    return bool(_NEVER_TESTS.fullmatch(step.program)) or scripts.only_lints(step.program)


def _leads_to(step: ShellStep, test: ShellStep) -> bool:
    return any(inner is test for inner in walk([step]))


def _is_exact(steps: Sequence[ShellStep], test: ShellStep) -> bool:
    return all(step.is_exact for step in walk(steps) if _leads_to(step, test))


def _report_in_chain(steps: Sequence[ShellStep], test: ShellStep, runner: TestRunner) -> str:
    """Return the steps as one command that writes a report, or "" if that is not possible."""
    texts = [_report_in_step(step, test, runner) if _leads_to(step, test) else step.text for step in steps]
    return " && ".join(texts) if all(texts) else ""


def _report_in_step(step: ShellStep, test: ShellStep, runner: TestRunner) -> str:
    """Return the step's text with the options for a report, or "" if they cannot be added.

    A script is replaced by its steps only as a last resort, since the check would miss later changes to it.
    """
    if step is test:
        return _mark_output(" ".join(_add_report(test.words, test.program_index, runner)), runner)
    options = runners.report_options(runner, test.words[test.program_index :])
    if runner.variable and runner.variable not in test.text:
        return _mark_output(f'{runner.variable}="${runner.variable} {options}" {step.text}', runner)
    if runner is not NODE:
        arguments = _forward(step, test, options)
        if arguments:
            return _mark_output(f"{_with_run(step)} {arguments}", runner)
    is_measured = any(program_name(word) in ("c8", "nyc") for word in step.words)
    return _report_in_chain(step.inner, test, runner) if step.is_exact and not is_measured else ""


def _mark_output(call: str, runner: TestRunner) -> str:
    return f"{OUTPUT_AS_REPORT} {call}" if runner.prints_report else call


def _add_report(words: Sequence[str], program_index: int, runner: TestRunner) -> list[str]:
    """Insert the options for a report into a test runner's call.

    Node's options precede the files, and it pairs reporters with destinations by their order.
    """
    if runner.report in words[program_index:]:
        return list(words)
    position = program_index + 2 if runner in (GO, CARGO) else len(words)
    if runner is NODE:
        position = next(
            index for index in range(program_index, len(words)) if re.match("--test($|-reporter)", words[index])
        )
        if words[position] == "--test":
            position += 1
    options = runners.report_options(runner, words[program_index:])
    return [*words[:position], options, *words[position:]]


def _forward(step: ShellStep, test: ShellStep, options: str, *, is_nested: bool = False) -> str:
    """Return the arguments with which a script passes options on to the runner, or "" if it cannot."""
    if step is test:
        return options
    if step.receiver is None:
        return ""
    arguments = _forward(step.inner[step.receiver], test, options, is_nested=True)
    if not arguments:
        return ""
    if is_nested and _with_run(step) != step.text:
        return ""
    if step.program != "npm":  # the others differ by version in what they do with `--`
        return "" if arguments.startswith("-- ") else arguments
    return arguments if "--" in step.words[step.program_index :] else f"-- {arguments}"


def _with_run(step: ShellStep) -> str:
    """Return the step's text, with `pnpm test` spelled out.

    Before version 9, `pnpm test` refuses options that `pnpm run test` passes on.
    """
    if step.program == "pnpm" and step.words[step.program_index + 1] == "test":
        return " ".join([*step.words[: step.program_index + 1], "run", *step.words[step.program_index + 1 :]])
    return step.text


def _command_for_files(steps: Sequence[ShellStep], test: ShellStep, runner: TestRunner, configuration: str) -> str:
    """Return a check's `only`: the command that runs just `{files}`. Return "" if it cannot be derived."""
    before = _preparation(steps, test)
    if not _is_exact(steps, test) or any(step.program in ("cd", "pushd") for step in before):
        return ""
    words = _without_threshold(test.words[: test.program_index])
    words += _add_report(_without_tests(test, runner), 0, runner)
    words += [
        option for pattern, option in runner.overrides.items() if re.search(pattern, f"{test.text} {configuration}")
    ]
    texts = [step.text for step in before]
    if runner is MOCHA and _MOCHA_NAMES_TESTS.search(configuration):  # these would be added to the given files
        return " && ".join([*texts, _AS_FILE_OPTIONS, " ".join([*words, "--exclude '{,./}**' \"$@\""])])
    if runner is UNITTEST and (
        start := re.search(r" (?:-s|--start-directory|discover)[ =]([\w./][\w./-]*)", test.text)
    ):
        words.insert(0, f'PYTHONPATH="$PYTHONPATH:{start[1]}"')  # discovery imports from there
    words.insert(words.index("--") if runner is CARGO and "--" in words else len(words), "{files}")
    return " && ".join([*texts, _mark_output(" ".join(words), runner)])


def _preparation(steps: Sequence[ShellStep], test: ShellStep) -> list[ShellStep]:
    """Return what runs before the tests, without linters."""
    before: list[ShellStep] = []
    for step in steps:
        if _leads_to(step, test):
            return before + _preparation(step.inner, test)
        if step.inner and step.is_exact and any(map(_only_lints, walk(step.inner))):
            before += _preparation(step.inner, test)
        elif not _only_lints(step):
            before.append(step)
    return before


def _only_lints(step: ShellStep) -> bool:
    if step.inner:
        return all(map(_only_lints, step.inner))
    return "--noEmit" in step.words if step.program == "tsc" else scripts.only_lints(step.program)


def _without_threshold(launchers: Sequence[str]) -> list[str]:
    """Turn off the launchers' coverage checks. c8 and nyc stay, since their settings may load a compiler."""
    words: list[str] = []
    for word in launchers:
        if not _COVERAGE_CHECK.fullmatch(word):
            words += [word, "--check-coverage=false"] if program_name(word) in ("c8", "nyc") else [word]
    return words


def _without_tests(test: ShellStep, runner: TestRunner) -> list[str]:
    """Return the runner's call without the tests that it names, and without the options that `only` drops."""
    program, *arguments = test.words[test.program_index :]
    words = [program]
    if arguments[:1] == ["run"] or test.program in ("react-scripts", "craco", *runners.WITH_TEST_COMMAND):
        words.append(arguments.pop(0))
    option = ""
    for word in arguments:
        if word.startswith("-"):
            option = word
        if option and not re.fullmatch(runner.dropped, option):
            words.append(word)
        if word != option or "=" in word or re.fullmatch(runner.switches, word):
            option = ""
    return words
