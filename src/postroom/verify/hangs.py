"""When a command counts as hanging, long before its time limit. A test for an endless loop hangs without the fix."""

import math

FACTOR = 5
FILE_MARGIN_S = 60
CHECK_MARGIN_S = 300
"""A whole check may have to build more than it did before."""


def hang_limit_s(usual_s: float, *, is_one_file: bool = False) -> int:
    """Return how long a check, or one test file, may run if it usually takes `usual_s`."""
    margin_s = FILE_MARGIN_S if is_one_file else CHECK_MARGIN_S
    return math.ceil(margin_s + FACTOR * usual_s)
