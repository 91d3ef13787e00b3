"""Walk the dependencies between todos."""

from collections.abc import Iterable, Mapping, Sequence


def find_reachable(edges: Mapping[str, Sequence[str]], ids: Iterable[str]) -> set[str]:
    """Return the ids that can be reached from these, over one edge or more."""
    reached: set[str] = set()
    pending = list(ids)
    while pending:
        new = set(edges.get(pending.pop(), ())) - reached
        reached |= new
        pending += new
    return reached
