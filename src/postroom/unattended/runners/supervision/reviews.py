"""The review of a pull request by a run's agent. `work_review.py` has the review of a run's own work."""

from postroom.checking.findings import with_review
from postroom.checking.review.answer import Remark, read_message
from postroom.checking.review.api import Reproducer, ReviewSession, describe_earlier, failed_review
from postroom.unattended.runners.job import Job
from postroom.unattended.runners.progress import Directive
from postroom.unattended.runners.supervision.journal import Journal
from postroom.unattended.runners.supervision.preparation import PreparedRun, insert_rules


class PullRequestReview:
    """A run whose agent is the reviewer. It answers with `complete`, from where its opinions are posted."""

    def __init__(self, job: Job, run: PreparedRun, journal: Journal) -> None:
        """Run the earlier tests, and add the review's task to the prompt. The checks must have run."""
        self._observations = journal.observations
        self._report = self._observations.evidence
        reproducer = Reproducer(run.checks.checked(run.prepared.commit), run.verifier)
        self.session = ReviewSession(reproducer, run.shell, job.task.open_findings)
        rules = self.session.list_rules()
        earlier = describe_earlier(self.session.earlier)
        run.prompt = insert_rules(run.prompt, rules) + earlier
        run.news = insert_rules(run.news, rules) + earlier

    def confirm(self, directive: Directive, note: str, failure: str) -> list[str]:
        """Add the findings to the evidence, and return what the reviewer should hear.

        Without a call of `complete`, the `note` is its last message, which may have the answer.
        """
        self._observations.phase = "evidence"
        answer = None if directive.outcome else read_message(note)
        remarks = answer.with_tests if answer else [Remark(**values) for values in directive.remarks or ()]
        confirmation = self.session.confirm(remarks)
        new = confirmation.findings if directive.outcome or answer else self.session.salvage()
        if failure:
            new.append(failed_review(failure))
        self._observations.evidence = with_review(self._report, [*self.session.earlier, *new])
        return ["Call `complete` again.", confirmation.feedback] if confirmation.feedback else []
