"""Inspect finished work for what its author should fix or explain before a person reviews it."""

from collections.abc import Sequence
from dataclasses import dataclass

from postroom.checking.findings import LOST_TESTS, Finding
from postroom.checking.leaks import Search
from postroom.checking.reporting.api import ADVICE
from postroom.checking.steps.lost_tests import is_named
from postroom.git.repository import Repository
from postroom.unattended.runners.job import Job
from postroom.unattended.runners.supervision.journal import Journal

MAX_LEAKS = 20


def is_explained(finding: Finding, description: str) -> bool:
    """Whether a description names each test that has lost an expectation."""
    if finding.kind != "lost_expectations" or finding.count > len(finding.tests):
        return False
    return all(is_named(test, description) for test in finding.tests)


@dataclass
class Inspector:
    """Turns the evidence and a search for secrets into remarks."""

    job: Job
    journal: Journal
    git: Repository

    def inspect(self, findings: list[Finding], description: str, *, seen: Sequence[Finding]) -> list[str]:
        """Return remarks on what the agent has neither seen nor explained."""
        job = self.job
        remarks = self._find_leaks() if job.start.publishes else []
        told = job.task.told + [finding.topic for finding in seen]
        for finding in findings:
            if finding.kind in LOST_TESTS:  # `step_checks.py` asks about those
                continue
            if finding.kind in ADVICE and finding.topic not in told and not is_explained(finding, description):
                advice = "The reviewer will read this." if job.take else ADVICE[finding.kind]
                remarks.append(f"{finding.describe()}. {advice}\n{finding.output}".strip())
        return remarks

    def _find_leaks(self) -> list[str]:
        """Return remarks about secrets in the final files. Publishing drops those in intermediate commits."""
        job = self.job
        observations = self.journal.observations
        git = self.git
        head = str(observations.commit)
        published = [commit for commit in job.start.published if git.resolve(commit) and git.contains(head, commit)]
        published = git.independent([str(observations.base_commit), *published])
        squashed = git.by("postroom").commit(git.tree_of(head), published, "All changes")
        search = Search(secrets=self.journal.redactor.secrets, scanner=job.policy.secret_scanner)
        leaks = search.find(git, squashed, published=published)
        advice = "Nothing is pushed while it is there. Remove it from the files; Postroom cleans the history."
        return [f"Your change has {leak.what}. {advice}\n{leak.report}".strip() for leak in leaks[:MAX_LEAKS]]
