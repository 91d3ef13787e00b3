"""One subject from its issue to the merge, by command and on the pages."""

from cli.in_process import run_command
from postroom.unattended.issues.pulls.model import OwnPull
from postroom.unattended.issues.pulls.store import OwnPulls
from work_queue.todos.support import act, claim

ISSUE, PULL = "https://forge.example/acme/shop/issues/7", "https://forge.example/acme/shop/pulls/8"


async def test_the_story_has_all_todos_and_the_pull_request(post, anna):
    first = await anna.create("q", "Fix the cart", subject="shop#7", payload={"url": ISSUE})
    await act(anna, await claim(anna), "complete")
    assert (await anna.request("GET", f"/v1/trace/{first['id']}"))["story"] == []
    pulls = OwnPulls(post.app.state.services.database)
    unused = dict.fromkeys(("source", "repository", "branch", "base", "head", "daemon", "folder"), "x")
    pull = OwnPull(number=8, subject="shop#7", todo_id=first["id"], queue="q", title="<b>Cart", url=PULL, **unused)
    await pulls.record(pull)
    await post.let_pass(1)
    await anna.http.get("/sign-in?" + (await anna.request("POST", "/v1/links"))["url"].partition("?")[2])
    assert f'href="{PULL}" rel="noreferrer">&lt;b&gt;Cart' in (await anna.http.get("/")).text

    await anna.create("reviews", "Rename it", subject="shop#7", payload={"url": "javascript:alert(1)"})
    await act(anna, await claim(anna), "complete")
    await pulls.set_state(pull, "merged")
    story = (await anna.request("GET", f"/v1/trace/{first['id']}"))["story"]
    assert [step["what"] for step in story] == ["created", "done", "opened", "created", "done", "merged"]
    assert story[2]["id"] == story[0]["id"]
    assert [step["url"] for step in story if step["url"]] == [ISSUE, PULL, PULL]
    for shown in (
        (await run_command(post, "trace", first["id"]))[1],
        (await anna.http.get(f"/todos/{first['id']}")).text,
    ):
        assert all(part in shown for part in (ISSUE, PULL, "Rename it"))
    assert PULL not in (await anna.http.get("/")).text

    token = (await anna.request("POST", "/v1/tokens", {"name": "anna", "queues": ["q"]}))["token"]
    limited = await anna.http.get(f"/v1/trace/{first['id']}", headers={"authorization": f"Bearer {token}"})
    assert ("Fix the cart" in limited.text, "Rename it" in limited.text) == (True, False)
