"""How much one save takes from a workspace."""

from collections import Counter
from collections.abc import Mapping

from postroom.core.text import some_of

MAX_FILE_BYTES = 100 * 2**20
"""GitHub refuses a larger file too."""
MAX_TOTAL_BYTES = 2**30
MAX_OBJECTS = 100_000


def excess(sizes: Mapping[str, int]) -> tuple[set[str], str]:
    """Return the new files or objects that are beyond the limits, and a clause that names them and the limit."""
    large = {name for name, size in sizes.items() if size > MAX_FILE_BYTES}
    rest = {name: size for name, size in sizes.items() if name not in large}
    if len(rest) > MAX_OBJECTS:
        places = Counter(name.partition("/")[0] for name in rest)
        return set(sizes), f"there are more than {MAX_OBJECTS:,} new files, most in {places.most_common(1)[0][0]}"
    if sum(rest.values()) > MAX_TOTAL_BYTES:
        names = some_of(sorted(sizes, key=lambda name: -sizes[name]))
        return set(sizes), f"the new files are larger than {MAX_TOTAL_BYTES // 2**20} MiB together: {names}"
    if large:
        return large, f"a file may have at most {MAX_FILE_BYTES // 2**20} MiB: {some_of(sorted(large))}"
    return set(), ""
