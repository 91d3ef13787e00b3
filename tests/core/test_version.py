"""The internal routes serve only processes of the daemon's own version."""

import pytest

from engines import on_sqlite
from postroom.core.version import VERSION, VERSION_HEADER, find_mismatch


@pytest.mark.parametrize(
    ("version", "expected"),
    [
        (VERSION, None),
        ("7.0", f"the checker runs Postroom 7.0, but the daemon is Postroom {VERSION}"),
        (None, f"the checker runs an earlier Postroom, but the daemon is Postroom {VERSION}"),
    ],
)
def test_a_mismatch_names_both_versions(version, expected):
    assert find_mismatch(version, they="the checker", we="the daemon") == expected


@pytest.mark.matrix
@on_sqlite
async def test_the_document_marks_the_routes_of_checkers_and_supervisors(post):
    internal = set()
    for path, methods in post.app.openapi()["paths"].items():
        for method, operation in methods.items():
            if operation.get("x-internal"):
                internal.add(f"{method.upper()} {path}")
                assert VERSION_HEADER in [parameter["name"] for parameter in operation["parameters"]]
    of_checkers = {route for route in internal if " /v1/checkers" in route}
    assert (len(of_checkers), len(internal)) == (7, 12)
    of_plans = {"PUT /v1/plans/{id}/start", "PUT /v1/plans/{id}/pull-request", "POST /v1/plans/moves"}
    assert internal - of_checkers - of_plans == {"POST /v1/runs/{id}", "POST /v1/runs/{id}/progress"}
