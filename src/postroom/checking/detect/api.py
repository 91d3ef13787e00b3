"""What the other parts use to find and prove the recipe of a repository."""

from postroom.checking.detect.candidates import find_candidates, is_project
from postroom.checking.detect.candidates.folder import Folder
from postroom.checking.detect.ci.roles import examine
from postroom.checking.detect.detection import detect
from postroom.checking.detect.journal import Journal
from postroom.checking.detect.problems import describe_problems, name_problems
from postroom.checking.detect.proof.account import list_names
from postroom.checking.detect.steps import TrialProgress

__all__ = [
    "Folder",
    "Journal",
    "TrialProgress",
    "describe_problems",
    "detect",
    "examine",
    "find_candidates",
    "is_project",
    "list_names",
    "name_problems",
]
