"""What people do to issues becomes the right work, by polling each forge."""

import pytest

from polling.polled import Polled

pytestmark = pytest.mark.parametrize("database_url", ["sqlite"], indirect=True)


@pytest.fixture
def polled(post, anna, hosted):
    return Polled(post, anna, hosted)


async def test_the_first_poll_takes_only_open_issues_with_the_label(polled, hosted):
    wanted, closed, other = hosted.open_issue("Cart", "Empty<!-- hidden -->"), hosted.open_issue(), hosted.open_issue()
    hosted.label(wanted)
    hosted.label(closed)
    hosted.close(closed)
    hosted.comment(other, "@bot look")
    [todo] = await polled.configure(accounts=["bot"])
    assert (todo["title"], todo["subject"]) == (f"{hosted.name}#1: Cart", f"{hosted.kind}:{hosted.name}#1")
    assert (todo["kind"], todo["trusted"], todo["payload"]["text"]) == ("issue", True, "Empty")
    assert await polled.poll() == [todo]


async def test_the_label_starts_and_stops_work(polled, hosted):
    await polled.configure(require_label=True)
    issue = hosted.open_issue(by="stranger")
    assert await polled.poll() == []
    hosted.label(issue)
    assert [todo["trusted"] for todo in await polled.poll()] == [True]
    hosted.unlabel(issue)
    [todo] = await polled.poll()
    assert todo["note"] == "cancelled by forge:owner: #1 lost the label postroom"
    hosted.label(issue)
    assert [todo["reason"] for todo in await polled.poll()] == ["cancelled", None]
    await polled.client.claim_next()
    hosted.close(issue)
    hosted.label(issue, "wontfix")
    assert [todo["reason"] for todo in await polled.poll()] == ["cancelled", "cancelled"]
