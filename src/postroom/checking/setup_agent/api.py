"""What the other parts use to let an agent look for a recipe."""

from postroom.checking.setup_agent.offer import offer_agent, show_proposal
from postroom.checking.setup_agent.trial_agent import TrialAgent

__all__ = ["TrialAgent", "offer_agent", "show_proposal"]
