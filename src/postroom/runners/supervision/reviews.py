"""The reviews in a run: of its own work by the runner's `reviewer`, or of a pull request by the run's agent."""

import math
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext, suppress
from dataclasses import replace

from postroom.core.untrusted import UntrustedFolder
from postroom.detect.model import Budget
from postroom.review import findings, handover, task
from postroom.review.answer import Remark
from postroom.review.reproduction import Reproducer
from postroom.review.reviewer import Reviewer, check_out_for_reviewer, reviewing_program
from postroom.review.session import ReviewSession
from postroom.runners.job import TASK_FOLLOWS, Directive, Job
from postroom.runners.supervision.conversation import AgentConversation
from postroom.runners.supervision.journal import Journal
from postroom.runners.supervision.preparation import PreparedRun, insert_rules
from postroom.runners.workspaces.workspace import Workspace
from postroom.sandbox.model import Log
from postroom.verify.evidence.model import FAILING_REVIEW_TESTS, Finding, with_review

_FOR_AUTHOR = (*FAILING_REVIEW_TESTS, "review_opinion", "review_remarks")
_AUTHORS_TASK = """
## The task that the author was given

It speaks to the author, and names the author's tools. The diff has all the work on the branch. After a follow-up, the \
description covers only the latest part, and the earlier results are at the end.
"""
_EARLIER = "## Findings of Postroom's reviews, with their tests\n\nWork on them only if the task asks for that."


class PullRequestReview:
    """A run whose agent is the reviewer. It answers with `complete`, from where its opinions are posted."""

    def __init__(self, job: Job, run: PreparedRun, journal: Journal) -> None:
        """Run the earlier tests, and add the review's task to the prompt. The checks must have run."""
        self._observations = journal.observations
        self._report = self._observations.evidence
        reproducer = Reproducer(run.checks.checked(run.prepared.commit), run.placement.clean)
        self.session = ReviewSession(reproducer, run.verifier.shell, job.task.open_findings)
        rules = self.session.list_rules()
        earlier = task.describe_earlier(self.session.earlier)
        run.prompt = insert_rules(run.prompt, rules) + earlier
        run.news = insert_rules(run.news, rules) + earlier

    def confirm(self, directive: Directive, failure: str) -> list[str]:
        """Add the findings to the evidence, and return what the reviewer should hear."""
        self._observations.phase = "evidence"
        confirmation = self.session.confirm([Remark(**values) for values in directive.remarks or ()])
        new = confirmation.findings if directive.outcome else self.session.salvage()
        if failure:
            new.append(findings.of_failure(failure))
        self._observations.evidence = with_review(self._report, [*self.session.earlier, *new])
        return ["Call `complete` again.", confirmation.feedback] if confirmation.feedback else []


class WorkReview:
    """A run whose agent is the author. It gets the findings of earlier reviews, and one review of its own work."""

    def __init__(self, job: Job, workspace: Workspace, journal: Journal, conversation: AgentConversation) -> None:
        self._job = job
        self._workspace = workspace
        self._journal = journal
        self._observations = journal.observations
        self._conversation = conversation
        self._findings = job.task.open_findings
        self._reviewed_commit = ""

    def hand_over(self, run: PreparedRun) -> None:
        """Add the earlier findings to the prompt, unless the branch has their tests by now."""
        missing = [
            finding for finding in self._job.task.open_findings if finding.test_file not in run.workspace.tracked
        ]
        if missing:
            text = "\n\n".join([f"{_EARLIER} {handover.ADVICE}", *map(handover.describe_for_author, missing)])
            run.prompt += f"\n{text}\n"
            run.news += f"\n{text}\n"

    def add_forgotten_tests(self, run: PreparedRun, *, old: str, new: str) -> bool:
        """Write the tests that a turn has made pass into the workspace. Return whether there are any."""
        if old == new or not any(finding.test_source for finding in self._findings):
            return False
        if run.lookahead:
            run.lookahead.give_way(self._journal)
        tests = []
        with suppress(OSError):  # the checks get the same error, and report it
            untested = None if old == self._reviewed_commit else old
            tests = handover.list_forgotten_tests(self._findings, run.placement.clean, old=untested, new=new)
            for test in tests:
                UntrustedFolder(self._workspace.folder).write(test.path, test.source.encode())
        return bool(tests)

    def inspect(self, run: PreparedRun, description: str) -> list[str]:
        """Add the review to the evidence, and return its new findings for the author. Later, only its tests run."""
        observations = self._observations
        commit = str(observations.commit)
        is_due = self._job.policy.reviewer and observations.changed and not (self._job.take or self._reviewed_commit)
        if not (is_due or self._findings):
            return []
        reproducer = Reproducer(run.checks.checked(commit), run.placement.clean)
        news = []
        if is_due:
            self._findings = self._review(run, reproducer, description)
            self._reviewed_commit = commit
            news = [finding for finding in self._findings if finding.kind in _FOR_AUTHOR and not finding.is_earlier]
        current = self._findings if commit == self._reviewed_commit else findings.repeat(self._findings, reproducer)
        answered = [handover.with_reply(finding, description) for finding in current]
        observations.evidence = with_review(observations.evidence, answered)
        if not news:
            return []
        heading = "A second agent has reviewed your work. Fix what you agree with, and answer the rest in the result."
        if any(finding.test_source for finding in news):
            heading += f" {handover.ADVICE}"
        return [heading, *map(handover.describe_for_author, news)]

    def _review(self, run: PreparedRun, reproducer: Reproducer, description: str) -> list[Finding]:
        job = self._job
        policy = job.policy
        commit = str(self._observations.commit)
        self._observations.phase = "review"
        self._journal.announce(f"review by {policy.reviewer}")
        git = reproducer.verifier.git
        base = reproducer.checked.change.base.commit
        material = task.describe_change(git, git("merge-base", base, commit), commit, description)
        after_rules = job.task.prompt.partition(TASK_FOLLOWS)[2]
        material += _AUTHORS_TASK + after_rules.partition("\n")[2] + job.task.history

        shell = run.verifier.shell
        if job.config.sandbox:  # it may run anything there, which must not reach the author's files
            try:
                shell = check_out_for_reviewer(reproducer.verifier, commit, base=base)
            except OSError as error:
                return [findings.of_failure(shell.sanitize(str(error)))]
        if policy.reviewer != job.config.program:
            shell = replace(shell, log=Log())  # a transcript has one format
        program = reviewing_program(policy.reviewer, policy.reviewer_arguments, job.config.sandbox_config)
        budget_usd = min(policy.review_budget_usd or math.inf, self._conversation.remaining_usd)
        reviewer = Reviewer(
            program,
            Budget(budget_usd, policy.time_limit_s / 60),
            add_unreported=self._conversation.add_unreported,
            on_usage=self._conversation.note_usage,
        )
        guard = nullcontext() if job.config.sandbox else discarding_edits(self._workspace, commit)
        with guard, self._journal.timeline.step("the reviewer's turn"):
            result = reviewer.review(reproducer, shell, material, earlier=self._findings)
        self._conversation.add_usage(reviewer.usage)
        return result


@contextmanager
def discarding_edits(workspace: Workspace, commit: str) -> Iterator[None]:
    workspace.temporary_checkout.begin(commit)
    try:
        yield
    finally:
        workspace.temporary_checkout.end()
