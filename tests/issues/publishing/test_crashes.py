"""A short form of `bench/publishing_crashes.py`: each fault hits each write once, on one of the forges."""

import pytest

from issues.publishing.crashes import WRITES, crashing


@pytest.mark.timeout(300)
@pytest.mark.parametrize(
    ("hosted", "fault"), [("gitea", "kill after"), ("github", "drop"), ("gitlab", "kill before")], indirect=["hosted"]
)
def test_one_pull_request_and_one_status_comment(tmp_path, hosted, fault):
    with crashing(tmp_path, hosted) as crashes:
        crashes.trial(dict.fromkeys(WRITES, fault))
