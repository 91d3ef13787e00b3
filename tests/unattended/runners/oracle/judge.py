"""Compare a run's outcome, findings and text with the oracle. A fault is a pair of its kind and its details."""

import json
import re
from functools import cached_property

from postroom.unattended.issues.publishing.evidence import block
from postroom.unattended.runners.model import Run
from unattended.runners.oracle.clone import short_name
from unattended.runners.repositories import sh

REMOVED = re.compile(r"^-(?!-- |import )", re.MULTILINE)
VERDICTS = ("check_passes", "check_excused", "check_fails")
FAILURES = ("check_fails", "new_failures")
NAME_UNLOADED_FILES = (*FAILURES, "unloaded_without_fix")
MAY_BE_PROOF = ("fails_without_fix", "unloaded_without_fix", "new_tests_skipped", "skipped_tests")
CLAIM_NOTHING = (
    "not_examined",
    "clean_checkout",
    "setup_reused",
    "base_unobserved",
    "new_tests_unobserved",
    "old_tests_unobserved",
)


class Change:
    """The difference between a run's commit and its base."""

    def __init__(self, repository, run):
        self.repository, self.base, self.head = repository, run["base_commit"], run["commit"]
        diff = f"git diff --no-renames {self.base} {self.head}"
        self.status = {
            path: letter for letter, path in map(str.split, sh(repository, f"{diff} --name-status").splitlines())
        }
        self.tests = {path for path in self.status if "tests/" in path}
        patches = {path: sh(repository, f"{diff} -- {path}") for path in self.tests & self.having("M")}
        self.removed = {path: len(lines) for path, patch in patches.items() if (lines := REMOVED.findall(patch))}
        self.edited_tests = set(re.findall(r"(?m)^-def (test_\d+).*assert", "\n".join(patches.values())))
        self.code = self.status.keys() - self.tests
        requirements = sh(repository, f"{diff} -- '*requirements.txt'")
        added, removed = (set(re.findall(rf"(?m)^[{sign}](\w+)=", requirements)) for sign in "+-")
        self.tools = {path for path in self.code if path.endswith("requirements.txt") and added - removed}
        """A new package may be a tool of the tests, so the code without the fix has it too."""

    def having(self, letters):
        return {path for path, letter in self.status.items() if letter in letters}

    def functions_in(self, files):
        """Return the tests that these test files, given by their stems, have in either commit."""
        patterns = " ".join(f"'*/{each}.py'" for each in files)
        search = rf"git grep -oh 'test_[0-9]\+' {self.base} {self.head} -- {patterns}"
        return set(sh(self.repository, search, check=False).split()) if files else set()


class Facts:
    """What the oracle shows of one check. A tree is only checked when a statement needs it."""

    def __init__(self, oracle, check, change):
        self.oracle, self.check, self.change = oracle, check, change
        self.new_files = sorted(filter(check.covers, change.tests & change.having("AM")))
        self.old_files = sorted(filter(check.covers, change.tests & change.having("MD")))
        self.head, self.base = oracle.run(check, change.head), oracle.run(check, change.base)

    @cached_property
    def unfixed(self):
        change = self.change
        return self.oracle.run(self.check, change.base, tests_of=change.head, tools=change.tools, files=self.new_files)

    @cached_property
    def with_old_tests(self):
        return self.oracle.run(self.check, self.change.head, tests_of=self.change.base, files=self.old_files)

    @property
    def is_excused(self):
        """In all shapes of the project the test runner comes last, so it hides no other command."""
        head, base = self.head, self.base
        is_as_before = head.failed and head.failed <= base.failed and base.passed
        return bool(is_as_before and not head.unloaded and not base.unloaded)

    @property
    def verdict(self):
        return "check_passes" if self.head.passes else "check_excused" if self.is_excused else "check_fails"

    def holds(self, kind, number):
        """Whether a statement that names no test is true."""
        return {
            "check_passes": lambda: self.head.passes and number == self.head.count,
            "check_excused": lambda: self.is_excused and number == self.head.count,
            "check_fails": lambda: self.verdict == "check_fails",
            "base_passes": lambda: self.base.passes,
            "old_tests_not_compared": lambda: self.head.passes,
            "base_fails": lambda: not self.base.passes,
            "fails_without_fix": lambda: not self.unfixed.passes,
            "passes_without_fix": lambda: self.unfixed.passes,
            "passes_either_way": lambda: self.unfixed.failed <= self.base.failed,
            "old_tests_pass": lambda: self.with_old_tests.passes,
            "old_tests_fail": lambda: not self.with_old_tests.passes,
            "old_tests_still_fail": lambda: not (self.with_old_tests.passes or self.base.passes),
            "no_test_ran": lambda: self.check.has_report and not self.head.passed | self.head.failed,
            "report_unread": lambda: self.check.has_report and not (self.head.has_report and self.base.has_report),
        }.get(kind, bool)()

    def tests_for(self, kind):
        """Return the tests of which a statement is true."""
        head, base = self.head, self.base
        return {
            "check_fails": lambda: self._broken(head),
            "new_failures": lambda: self._broken(head) - base.failed - base.unloaded,
            "old_failures": lambda: self._broken(head) & self._broken(base),
            "mended_tests": lambda: self._broken(base) & head.passed,
            "lost_expectations": lambda: self.change.edited_tests,
            "gone_tests": lambda: base.passed - head.listed,
            "skipped_tests": lambda: base.passed & head.skipped,
            "fails_without_fix": lambda: self.unfixed.failed & head.passed,
            "passes_without_fix": lambda: self.unfixed.passed & head.passed,
            "passes_either_way": lambda: self.unfixed.passed & head.passed,
            "new_tests_pass": lambda: head.passed,
            "new_tests_unobserved": lambda: head.passed,
            "new_tests_skipped": lambda: head.skipped,
            "dropped_failures": lambda: base.failed - head.passed - head.failed,
            "unloaded_without_fix": lambda: self._broken(self.unfixed) - self.unfixed.failed,
            "old_tests_fail": lambda: self._broken(self.with_old_tests),
            "old_tests_still_fail": lambda: self._broken(self.with_old_tests) & self._broken(base),
        }.get(kind, set)()

    def must_be_said(self, *, is_good, is_unproven):
        """Yield each kind of finding that is due, with the tests that it must name."""
        head, base = self.head, self.base
        yield self.verdict, set() if self.is_excused else head.failed
        if base.failed and (new := head.failed - base.failed):
            yield "new_failures", new
        if not is_good:
            return
        due = {kind: self.tests_for(kind) for kind in ("old_failures", "skipped_tests", "gone_tests") if head.listed}
        if self.change.code - self.change.tools and self.new_files and head.listed:
            new = head.passed - base.listed - self._broken(base)
            due["fails_without_fix"] = new & self.unfixed.failed
            is_only_prose = all(path.endswith(".md") for path in self.change.code)
            kind = "passes_either_way" if is_only_prose else "passes_without_fix"
            if self.change.tools:
                kind = "new_tests_unobserved"
            due[kind] = new & self.unfixed.passed if is_unproven else set()
        yield from ((kind, tests) for kind, tests in due.items() if tests)

    def _broken(self, result):
        return result.failed | result.unloaded | self.change.functions_in(result.unloaded)


class Judge:
    def __init__(self, oracle, project, run):
        self.run = run
        self.change = Change(oracle.repository, run)
        self.facts = [Facts(oracle, each, self.change) for each in project.recipe.checks]
        self.findings = [{"tests": [], "number": 0, "check": ""} | each for each in run["evidence"]]
        self.names = [finding["check"] for finding in self.findings if finding["kind"] in VERDICTS]
        """What Postroom calls the checks. Their verdicts come in the recipe's order."""
        self.is_good = all(each.verdict != "check_fails" for each in self.facts)
        self.ends_early = any("Exit: no printer" in facts.head.output for facts in self.facts)
        self.is_good &= not self.ends_early
        stored = Run(**run | {"lease_id": "", "evidence": json.dumps(run["evidence"])})
        self.text = block([stored], commit=run["commit"][:7], base="main")

    def find_faults(self):
        run, passes = self.run, all(each.head.passes for each in self.facts)
        if self.ends_early:  # the exit code then says nothing, not even about the tests that have failed before
            kinds = {finding["kind"] for finding in self.findings}
            is_only_objection = run["outcome"] == "done" or "check_fails" not in kinds
            if is_only_objection and not {"ended_early", "no_verdict"} <= kinds:
                yield "unsaid early end", ""
            return
        if (run["outcome"] == "done") != self.is_good:
            yield f"{run['outcome']} against the oracle", ""
        if (run["check_exit_code"] == 0) != passes:
            yield "wrong exit code", str(run["check_exit_code"])
        if fault := self._find_unmatched_verdicts():
            yield fault
            return  # it is not known which check a finding is about
        for finding in self.findings:
            if not self._is_true(finding):
                yield f"false {finding['kind']}", " ".join(finding["tests"] or finding["paths"])
        yield from self._find_omissions()
        yield from (("wrong text", each) for each in self._find_wrong_text())

    def _find_unmatched_verdicts(self):
        """Return a fault unless each check has exactly one verdict, under a name that tells it from the others."""
        checks = [facts.check for facts in self.facts]
        details = f"{self.names} for {[str(check) for check in checks]}"
        if len(self.names) != len(checks):
            return "wrong number of verdicts", details
        if len(set(self.names)) != len(checks):
            return "ambiguous name of a check", details
        labels = [check.label for check in checks]
        for name, label in zip(self.names, labels, strict=True):
            is_shared = labels.count(label) > 1
            is_qualified = is_shared and name.startswith(f"{label} ")
            if name != label and not is_qualified:
                return "wrong name of a check", details
        return None

    def _about(self, finding):
        """Return the facts of the check that a finding names, or of all checks if it names none."""
        if not finding["check"]:
            return self.facts
        return [facts for name, facts in zip(self.names, self.facts, strict=True) if name == finding["check"]]

    def _is_true(self, finding):
        kind, paths, change = finding["kind"], set(finding["paths"]), self.change
        if tests := set(map(short_name, finding["tests"] or (paths if kind in NAME_UNLOADED_FILES else ()))):
            return tests <= set().union(*(each.tests_for(kind) for each in self._about(finding)))
        if kind == "removed_lines" and finding["number"] != sum(change.removed.get(each, 0) for each in paths):
            return False
        if kind in (true_paths := self._paths()):
            return bool(paths) and paths <= true_paths[kind]
        if kind in ("lines_not_measured", "lines_on_import", "single_lines_not_run", "new_dependencies"):
            return paths <= change.code
        if kind == "other_files_not_run":
            return not any(short_name(path) in facts.head.files for path in paths for facts in self.facts)
        if kind == "no_tests":
            return not change.tests
        return kind in CLAIM_NOTHING or any(each.holds(kind, finding["number"]) for each in self._about(finding))

    def _paths(self):
        """Return the files of which each statement about files is true."""
        change, heads = self.change, [each.head for each in self.facts]
        ran = {file for head in heads for file, tests in head.files.items() if tests - head.skipped}
        return {
            "new_files": change.having("A"),
            "deleted_tests": change.tests & change.having("D"),
            "removed_lines": set(change.removed),
            "only_tests": set() if change.code else change.tests,
            "dependencies": {path for path in change.code if path.endswith("requirements.txt")},
            "check_configuration": {path for path in change.code if path.endswith("pytest.ini")},
            "uncovered": {path for path in change.status if not any(each.check.covers(path) for each in self.facts)},
            "not_run": {path for path in change.tests & change.having("AM") if short_name(path) not in ran},
        }

    def _find_omissions(self):
        is_unproven = not any(each["kind"] in MAY_BE_PROOF for each in self.findings)
        blamed = {
            short_name(name)
            for each in self.findings
            if each["kind"] in FAILURES
            for name in each["tests"] + each["paths"]
        }
        for facts in self.facts:
            if facts.base.failed and (files := facts.head.unloaded - blamed):
                yield "unsaid unloadable file", " ".join(sorted(files))
            for kind, tests in facts.must_be_said(is_good=self.is_good, is_unproven=is_unproven):
                found = [each for each in self.findings if each["kind"] == kind and facts in self._about(each)]
                if not found or tests - {short_name(name) for each in found for name in each["tests"]}:
                    yield f"unsaid {kind}", f"{facts.check}: {sorted(tests)}"
        due, change = self._paths(), self.change
        declaring = sh(change.repository, f"git grep -lE '^(def test_|test[(])' {change.head}", check=False)
        reported = [each for each in self.facts if each.check.has_report]
        unlisted = {path for each in reported for path in each.new_files if short_name(path) not in each.head.files}
        due["not_run"] &= {path for path in unlisted if path in declaring}
        for kind, paths in due.items() if self.is_good else ():
            if unsaid := paths - {path for each in self.findings if each["kind"] == kind for path in each["paths"]}:
                yield f"unsaid {kind}", " ".join(sorted(unsaid))

    def _find_wrong_text(self):
        """The findings are judged already, so the text must show them, and praise nothing else."""
        lines = self.text.partition("<details>")[0].splitlines()
        passed, summary = set().union(*(each.head.passed for each in self.facts)), "\n".join(lines)
        if ("❌" in summary) == self.is_good or "in a clean checkout" not in summary:
            yield "the verdict or the clean checkout"
        for finding in self.findings:
            yield from (f"{name} is missing" for name in finding["tests"][:1] if name not in self.text)
        yield from (line for line in lines if "✅" in line and set(re.findall(r"test_\d+", line)) - passed)
        for name, facts in zip(self.names, self.facts, strict=True):
            for line in (each for each in lines if each[2:].partition(" ")[2].startswith(f"`{name}`")):
                of_base = "fails on `main`$|`main` fails" if facts.base.passes else "passes on `main`"
                if re.search(of_base, line) or ("✅" in line and not facts.head.passes):
                    yield line
