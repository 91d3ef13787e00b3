"""When a command counts as hanging, long before its time limit. A test for an endless loop hangs without the fix."""

import math

FACTOR = 3
MARGIN_S = 30
BUILD_MARGIN_S = 300


def hang_limit_s(usual_s: float, *, may_build_more: bool = False) -> int:
    """Return how long a check may run if it usually takes `usual_s`."""
    margin_s = BUILD_MARGIN_S if may_build_more else MARGIN_S
    return math.ceil(margin_s + FACTOR * usual_s)
