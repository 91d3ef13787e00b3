"""Replies in Slack and Linear, against stand-ins that also send each reply back as a webhook."""

import time

import pytest
import tomlkit

from engines import on_sqlite
from postroom.unattended.issues.effects import DAEMON
from unattended.issues.publishing.chats import Linear, Slack
from unattended.issues.publishing.claims import claim_and
from unattended.issues.publishing.project import settle

pytestmark = on_sqlite


@pytest.fixture(params=[Slack, Linear])
async def service(request, post, monkeypatch):
    async with request.param(post) as service:
        monkeypatch.setenv("CHAT_TOKEN", service.authorization.split()[-1])
        source = {"name": "chat", "provider": request.param.__name__.lower(), "secrets": ["secret"], "queue": "desk"}
        source |= {"url": service.url, "token": "env:CHAT_TOKEN", "replies": True, "rule": [{"name": "everything"}]}
        if request.param is Slack:
            source["trusted_authors"] = ["U1"]
        post.settings.config.write_text(tomlkit.dumps({"source": [source]}))
        await post.let_pass(0)
        yield service


async def write(service, text):
    return await service.send(service.event(**{service.text_field: text}))


async def test_a_conversation_with_lost_responses_has_each_reply_once(service, post, anna):
    service.drops = True
    [id] = await write(service, "Paint the cart")
    await claim_and(anna, "ask", question="Which colour? <!channel> @ann https://linear.app/acme/profiles/ann")
    for _ in range(2):
        assert await settle(post)
        await post.let_pass(60)
    assert await settle(post) == []
    status, question = service.texts()
    assert "waiting for an answer" in status
    assert "> Which colour?" in question
    assert not any(part in question for part in ("<!channel", "@ann"))
    assert isinstance(service, Slack) or "/profiles/" not in question

    for own in list(service.posted.values()):
        assert await service.send(service.event(**own)) == []
    assert await write(service, "Blue") == []
    assert (await post.app.state.services.todos.get(DAEMON, id)).questions[0].answer == "Blue"
    await claim_and(anna, "complete", result={"summary": "Painted. " + "<ü>" * 5000})
    assert await settle(post) == []
    status, _ = service.texts()
    assert "> Painted." in status
    assert "characters omitted" in status


async def test_a_rate_limit_and_an_expired_token_are_waited_out(service, post):
    service.can_read, service.refusal = False, service.rate_limit
    await write(service, "Paint the cart")
    assert "limit" in (await settle(post))[0]
    service.refusal = service.expired
    await post.let_pass(61)
    assert "Replace the token" in (await settle(post))[0]
    service.refusal = None
    await post.let_pass(61)
    assert await settle(post) == []
    assert service.texts() == ["Postroom: queued."]


@pytest.mark.parametrize("service", [Slack], indirect=True)
async def test_a_reply_in_doubt_is_not_repeated_without_access_to_the_history(service, post):
    service.drops, service.can_read = True, False
    await write(service, "Paint the cart")
    await settle(post)
    await post.let_pass(60)
    [problem] = await settle(post)
    assert "may have been sent" in problem
    assert len(service.posted) == 1


@pytest.mark.parametrize("service", [Slack], indirect=True)
@pytest.mark.parametrize("length", [100, 9000])
async def test_slack_says_where_the_rest_of_a_shortened_text_is(service, post, anna, length):
    [id] = await write(service, "Paint the cart")
    await claim_and(anna, "ask", question="x" * length)
    assert await settle(post) == []
    _, question = service.texts()
    assert len(question) < 4000
    assert (f"postroom todo show {id}" in question) == (length == 9000)


@pytest.mark.parametrize("service", [Slack], indirect=True)
async def test_a_reply_that_a_restored_backup_lacks_is_found_in_its_thread(service, post, anna):
    await write(service, "Paint the cart")
    await settle(post)

    async def restore(tx):
        await tx.execute("delete from replies")
        await tx.execute(f"insert into restores (restored_at) values ({int(1000 * time.time())})")

    await post.app.state.services.database.transaction(restore)
    await claim_and(anna, "complete", result="Painted.")
    assert await settle(post) == []
    [status] = service.texts()
    assert "> Painted." in status
