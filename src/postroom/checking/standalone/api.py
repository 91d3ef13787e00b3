"""What the other parts use to perform `postroom verify`."""

from postroom.checking.standalone.check import BranchCheck, require_verdict
from postroom.checking.standalone.github_actions import plain_log, publish_to_actions
from postroom.checking.standalone.model import VerifyOptions
from postroom.checking.standalone.timing import StepTimer

__all__ = ["BranchCheck", "StepTimer", "VerifyOptions", "plain_log", "publish_to_actions", "require_verdict"]
