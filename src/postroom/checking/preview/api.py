"""What the other parts use to take and compare screenshots."""

from postroom.checking.preview.camera import find_browsers, find_obstacle, photograph
from postroom.checking.preview.pairs import compare_pages

__all__ = ["compare_pages", "find_browsers", "find_obstacle", "photograph"]
