"""Decides whether an event may start a runner without approval. docs/unattended/trust.md describes the policy."""

from collections.abc import Sequence
from dataclasses import dataclass

from postroom.forges.accounts import EVERYONE, has_name, is_listed, spellings
from postroom.sources.model import Provenance


@dataclass(frozen=True, kw_only=True)
class TrustPolicy:
    """The trust settings of a source."""

    authors: Sequence[str] | None
    accounts: Sequence[str]
    label: str

    def applies_to(self, event: Provenance) -> bool:
        """Return whether the event's authors are checked at all."""
        return event.is_public or self.authors is not None

    def objection(self, event: Provenance) -> str:
        """Return why an event needs approval, or an empty string."""
        if not self.applies_to(event):
            return ""
        if event.code == "fork":
            return "the code is from a fork"
        if event.code == "unknown" and EVERYONE not in (self.authors or ()):
            return "the event does not show whether the code is from a fork"
        people = [] if event.is_check else [event.actor]
        people += [name for name in event.authors if not has_name(self.accounts, name)]
        for name in people:
            if not self._trusts(name, event):
                return f"{name} is not in trusted_authors" if name else "the author is unknown"
        return ""

    def approves(self, event: Provenance) -> bool:
        """Return whether a trusted person has added the trigger label with this event."""
        return has_name(event.added_labels, self.label) and self._trusts(event.actor, event)

    def trusts_actor(self, event: Provenance) -> bool:
        """Return whether the person who caused the event is trusted, whoever wrote the rest."""
        return not self.applies_to(event) or self._trusts(event.actor, event)

    def _trusts(self, name: str, event: Provenance) -> bool:
        return is_listed(self.authors or (), name) or any(has_name(event.writers, each) for each in spellings(name))


def plan_label_for(trigger_label: str) -> str:
    return f"{trigger_label or 'postroom'}-plan"
