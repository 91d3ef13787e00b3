"""What an event means for work on its issue, judged without the database."""

from collections.abc import Sequence
from dataclasses import dataclass

from postroom.forges.accounts import has_name, matches
from postroom.forges.feedback import MARKER
from postroom.forges.linkbacks import is_linkback
from postroom.forges.model import Action
from postroom.sources.mentions import is_review_command
from postroom.sources.model import Facts, IssueState
from postroom.sources.rules import ME, name_accounts

PULL_RULE = "pull-labelled"
"""The built-in rule that only a source with `push_to_pull_requests` has."""
_IN_CONVERSATION = "handled as part of the conversation"


@dataclass(frozen=True, kw_only=True)
class IssuePolicy:
    """The settings of a source that start work on issues."""

    label: str
    require_label: bool
    accounts: Sequence[str]

    def objection(self, facts: Facts) -> str:
        """Return why the preset makes no todo of an event, or an empty string."""
        issue = facts.issue
        if issue.is_closed:
            return f"{facts.repository * facts.number.startswith('-')}{facts.number} is closed"
        if issue.is_outdated:
            return "the check result is outdated"
        if self.require_label and not has_name(issue.labels, self.label):
            return f"the label {self.label} is required"
        if issue.did(Action.COMMENT, Action.COMMENT_EDITED) and is_linkback(facts.text):
            return f"an integration has written it in the name of {facts.author}"
        is_routine = issue.did(Action.COMMENT, Action.COMMENT_EDITED, Action.EDITED, Action.LABELLED)
        if is_routine and self.is_agent(facts.author) and not self.is_request(issue):
            return f"{facts.author} is one of the source's accounts"
        return ""

    def pull_objections(self, facts: Facts) -> dict[str, str]:
        """Return, by name, what replaces the objection to built-in rules where pull requests get pushes."""
        found = {}
        if not has_name(facts.issue.added or (facts.labels if facts.action == "open" else ()), self.label):
            found[PULL_RULE] = f"it does not add the label {self.label}"
        elif MARKER.search(facts.text):
            found[PULL_RULE] = "Postroom opened this pull request"
        if facts.is_on_pull and facts.issue.did(Action.COMMENT, Action.REVIEW):
            found["mention"] = _IN_CONVERSATION
        return found

    def review_objections(self, facts: Facts) -> dict[str, str]:
        """Return the same where pull requests get reviews."""
        objections = {"review-requested": _IN_CONVERSATION}
        if facts.is_on_pull and is_review_command(facts.text):
            objections["mention"] = _IN_CONVERSATION
        return objections

    def is_request(self, issue: IssueState) -> bool:
        """Return whether an event explicitly asks for work, so that even a finished issue is taken up again."""
        return (
            issue.did(Action.OPENED, Action.REOPENED)
            or (issue.did(Action.LABELLED) and has_name(issue.added, self.label))
            or (issue.did(Action.ASSIGNED) and any(map(self.is_agent, issue.added)))
        )

    def is_agent(self, name: str) -> bool:
        """Return whether an account is one of the source's `accounts`."""
        return bool(self.accounts) and any(matches(name, each) for each in name_accounts([ME], self.accounts))
