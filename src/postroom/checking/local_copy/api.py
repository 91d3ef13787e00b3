"""What the other parts use to run checks in a copy of the user's clone."""

from postroom.checking.local_copy.copy import LocalCopy
from postroom.checking.local_copy.folder import OnProgress, list_local_folders, lock_local_folder, take_turn_to_test

__all__ = ["LocalCopy", "OnProgress", "list_local_folders", "lock_local_folder", "take_turn_to_test"]
