"""What a source does when its table does not say."""

import json

import pytest

from postroom.forges.connect import FORGES, TRACKERS
from postroom.sources.settings import Source

ACCESS = {"name": "source", "url": "https://example.test", "token": "env:TOKEN"}
WRITING = {"poll": True, "publish": True, "replies": True}


def connect(provider, **settings):
    polled = {"projects": ["ENG"]} if provider in TRACKERS else {"repositories": ["acme/shop"]}
    return Source(provider=provider, **ACCESS, **WRITING, **polled, **settings)


def test_a_connected_forge_has_the_recommended_behaviour():
    source = connect("github")
    assert source.respond_to == "comments"
    assert source.branch == "postroom/{number}-{topic}"
    assert source.max_open_pull_requests == 10
    assert source.yield_to_pull_requests
    assert source.wait_for_blockers
    assert source.takes_pulls
    assert source.reviews_pulls


@pytest.mark.parametrize("provider", [*FORGES, *TRACKERS])
def test_a_provider_whose_polls_use_quota_is_polled_less_often(provider):
    is_metered = (FORGES | TRACKERS)[provider].is_metered
    assert connect(provider).poll_interval_s == (25 if is_metered else 8)
    assert connect(provider, poll_interval_s=8).poll_interval_s == 8


def test_a_tracker_takes_comments_and_has_no_pull_requests():
    source = connect("linear")
    assert source.responds
    assert not source.takes_pulls
    assert not source.reviews_pulls


@pytest.mark.parametrize("provider", ["github", "gitlab", "gitea", "linear", "slack", "generic"])
@pytest.mark.parametrize("access", [{"name": "source"}, ACCESS], ids=["without a token", "with a token"])
def test_a_source_that_only_receives_webhooks_follows_nothing(provider, access):
    source = Source(provider=provider, secrets=["whsec_" + "A" * 32], **access)
    assert source.respond_to == "none"
    assert not source.is_followed
    assert not source.takes_pulls
    assert not source.reviews_pulls


def test_other_machines_learn_only_what_is_written():
    shared = json.loads(connect("gitlab", max_open_pull_requests=False).team_settings)
    assert "poll_interval_s" not in shared
    assert shared["max_open_pull_requests"] is False
    assert Source(**shared, token="env:TOKEN").max_open_pull_requests is None
