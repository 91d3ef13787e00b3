"""The review of a subject's work by the runner's `reviewer`. It is decided from the commit, whichever run made it."""

import math
from contextlib import suppress
from dataclasses import replace

from postroom.checking.detect.model import Budget
from postroom.checking.findings import FAILING_REVIEW_TESTS, REVIEWS, Finding, fails_check, with_review
from postroom.checking.review.api import (
    HOW_TO_ANSWER,
    Reproducer,
    Reviewer,
    describe_change,
    describe_for_author,
    failed_review,
    list_forgotten_tests,
    recheck_findings,
    reviewing_program,
    with_reply,
)
from postroom.core.untrusted import UntrustedFolder
from postroom.git.merging import merge_commit
from postroom.git.repository import GitError
from postroom.sandbox.model import Log
from postroom.unattended.runners.job import TASK_FOLLOWS, Job
from postroom.unattended.runners.progress import Review
from postroom.unattended.runners.supervision.conversation import AgentConversation
from postroom.unattended.runners.supervision.journal import Journal
from postroom.unattended.runners.supervision.preparation import PreparedRun
from postroom.unattended.runners.workspaces.workspace import Workspace

_FOR_AUTHOR = (*FAILING_REVIEW_TESTS, "review_opinion", "review_remarks")
_ABOUT_ONE_REVIEW = ("review_clean", "review_unconfirmed", "review_unobserved")
"""The next review replaces these findings. The others stay with the work."""
_AUTHORS_TASK = """
## The task that the author was given

It speaks to the author, and names the author's tools. Any earlier results are at the end.
"""
_NEW = "A second agent has reviewed your work. Fix what you agree with, and answer the rest in the result."
_EARLIER = (
    "## Findings of Postroom's reviews, with their tests\n\n"
    "Work on them only if the task asks for that. A later push may have fixed some."
)


class WorkReview:
    """A run whose agent is the author. It gets the earlier findings, and one review of what no reviewer has read."""

    def __init__(self, job: Job, workspace: Workspace, journal: Journal, conversation: AgentConversation) -> None:
        self._job = job
        self._workspace = workspace
        self._git = workspace.source
        self._journal = journal
        self._observations = journal.observations
        self._conversation = conversation
        last = Review.of(job.task.review) if job.policy.reviewer else Review()
        without_tests = [finding for finding in last.findings if not finding.test_source]
        self._review = replace(last, findings=[*job.task.open_findings, *without_tests])
        self._has_asked_reviewer = False

    def hand_over(self, run: PreparedRun) -> None:
        """Add the earlier findings to the prompt, unless the branch has their tests by now."""
        missing = [finding for finding in self._review.findings if finding.test_file not in run.workspace.tracked]
        unanswered = [finding for finding in missing if self._job.task.owes_answers and _is_news(finding)]
        others = [finding for finding in missing if finding.test_source and finding not in unanswered]
        others += [Finding(**values) for values in self._job.task.review_opinions]
        parts = [*_address_author(_NEW, unanswered), *_address_author(_EARLIER, others)]
        if parts:
            text = "\n\n".join(parts)
            run.prompt += f"\n{text}\n"
            run.news += f"\n{text}\n"

    def add_forgotten_tests(self, run: PreparedRun, *, old: str, new: str) -> bool:
        """Write the tests that the work has made pass into the workspace. Return whether there are any."""
        review = self._review
        is_own = self._has_asked_reviewer or self._job.task.owes_answers
        if not any(finding.test_source for finding in review.findings):
            return False
        if self._git.tree_of(new) == (review.tested_tree if is_own else self._git.tree_of(old)):
            return False
        if run.lookahead:
            run.lookahead.give_way(self._journal)
        tests = []
        with suppress(OSError):  # the checks get the same error, and report it
            untested = None if is_own else old
            tests = list_forgotten_tests(review.findings, run.verifier, old=untested, new=new)
            for test in tests:
                UntrustedFolder(self._workspace.folder).write(test.path, test.source.encode())
        return bool(tests)

    def inspect(self, run: PreparedRun, description: str) -> list[str]:
        """Have any unread work reviewed, and add the findings to the evidence. Return those for the author."""
        news = []
        if self._job.policy.reviewer and not (self._job.take or self._has_asked_reviewer) and self._is_unread(run):
            self._has_asked_reviewer = True
            self._ask_reviewer(run, description)
            news = list(filter(_is_news, self._review.findings))
        self._repeat_tests(run)
        answered = [with_reply(finding, description) for finding in self._review.findings]
        self._review = replace(self._review, findings=answered)
        self._record(run)
        return _address_author(_NEW, news)

    def conclude(self, run: PreparedRun) -> None:
        """Complete the evidence of a done run, which may have ended without an inspection."""
        start = self._job.start
        has_own_work = self._observations.branch and self._commit != start.their_commit
        if self._job.policy.reviewer and has_own_work and not start.is_planning:
            self._repeat_tests(run)
            self._record(run)

    @property
    def _commit(self) -> str:
        return str(self._observations.commit)

    def _repeat_tests(self, run: PreparedRun) -> None:
        tree = self._git.tree_of(self._commit)
        if self._review.findings and tree != self._review.tested_tree:
            reproducer = Reproducer(run.checks.checked(self._commit), run.verifier)
            current = recheck_findings(self._review.findings, reproducer)
            self._review = replace(self._review, findings=current, tested_tree=tree)

    def _record(self, run: PreparedRun) -> None:
        review = list(self._review.findings)
        has_failed = any(finding.kind == "review_unobserved" for finding in review)
        if self._job.policy.reviewer and not has_failed and self._is_unread(run):
            review.append(self._explain_omission())
        report = [finding for finding in self._observations.evidence if finding.kind not in REVIEWS]
        self._observations.evidence = with_review(report, review)
        if self._review.findings:
            self._observations.review = self._review

    def _explain_omission(self) -> Finding:
        observations = self._observations
        if self._job.take:
            return Finding("review_skipped", reason="a person has finished them")
        if self._has_asked_reviewer:
            return Finding("review_outdated", reason="a run has only one review")
        if fails_check(observations.check_exit_code, observations.evidence):
            return Finding("review_skipped", reason="their checks fail")
        return Finding("review_outdated" if self._review.commit else "review_skipped", reason="this run only answered")

    def _is_unread(self, run: PreparedRun) -> bool:
        """Whether the commit has anything that neither the base nor the last review had."""
        fork = self._find_fork(run)
        return self._git.tree_of(self._find_reviewed(fork) or fork) != self._git.tree_of(self._commit)

    def _find_fork(self, run: PreparedRun) -> str:
        return self._git("merge-base", run.checks.checked(self._commit).change.base.commit, self._commit)

    def _find_reviewed(self, fork: str) -> str:
        """Return the last reviewed commit with the base's later changes, or "" if all has to be reviewed."""
        commit = self._review.commit
        if commit and self._git.resolve(commit):  # another machine may have it
            with suppress(GitError):
                return merge_commit(self._git, fork, commit, prefers_base=True)
        return ""

    def _ask_reviewer(self, run: PreparedRun, description: str) -> None:
        job = self._job
        policy = job.policy
        self._observations.phase = "review"
        self._journal.announce(f"review by {policy.reviewer}")
        program = reviewing_program(policy.reviewer, policy.reviewer_arguments, job.config.sandbox_config)
        budget_usd = min(policy.review_budget_usd or math.inf, self._conversation.remaining_usd)
        reviewer = Reviewer(
            program, Budget(budget_usd, policy.time_limit_s / 60), on_usage=self._conversation.note_usage
        )
        reproducer = Reproducer(run.checks.checked(self._commit), run.verifier)
        earlier = [finding for finding in self._review.findings if finding.kind not in _ABOUT_ONE_REVIEW]
        material = self._write_material(run, description)
        try:
            shell = reviewer.check_out(reproducer.verifier, self._commit, base=reproducer.checked.change.base.commit)
            if policy.reviewer != job.config.program:
                shell = replace(shell, log=Log())  # a transcript has one format
            with self._journal.timeline.step("the reviewer's turn"):
                result = reviewer.review(reproducer, shell, material, earlier=earlier)
        except OSError as error:
            failure = failed_review(reproducer.verifier.sanitize(str(error)))
            result = [*recheck_findings(earlier, reproducer), failure]
        self._conversation.add_usage(reviewer.usage)
        has_failed = any(finding.kind == "review_unobserved" for finding in result)
        self._review = Review(
            commit=self._review.commit if has_failed else self._commit,
            findings=result,
            tested_tree=self._git.tree_of(self._commit),
        )

    def _write_material(self, run: PreparedRun, description: str) -> str:
        job = self._job
        if job.task.pull_description:
            description = f"{job.task.pull_description}\n\nThe author says about this update:\n\n{description}"
        fork = self._find_fork(run)
        change = describe_change(self._git, fork, self._commit, description, reviewed=self._find_reviewed(fork))
        after_rules = job.task.prompt.partition(TASK_FOLLOWS)[2]
        return change + _AUTHORS_TASK + after_rules.partition("\n")[2] + job.task.history


def _is_news(finding: Finding) -> bool:
    return finding.kind in _FOR_AUTHOR and not finding.is_earlier


def _address_author(heading: str, remarks: list[Finding]) -> list[str]:
    if not remarks:
        return []
    if any(finding.test_source for finding in remarks):
        heading += f" {HOW_TO_ANSWER}"
    return [heading, *map(describe_for_author, remarks)]
