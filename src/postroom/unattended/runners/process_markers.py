"""The variables by which the processes of a run are found, so that none outlives it."""

from postroom.sandbox.cleanup import Marker


def marker_of(run_id: str) -> Marker:
    """Return the variable by which any supervisor finds a run's processes."""
    return Marker("POSTROOM_RUN", run_id)


def side_marker_of(run_id: str) -> Marker:
    """Return the same for the checks that run beside the agent, so that the end of either spares the other."""
    return marker_of(f"{run_id}-verify")
