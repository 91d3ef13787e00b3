"""What the other parts use to let an agent look for a recipe."""

from postroom.checking.setup_agent.offer import show_proposal
from postroom.checking.setup_agent.trial_agent import TrialAgent

__all__ = ["TrialAgent", "show_proposal"]
