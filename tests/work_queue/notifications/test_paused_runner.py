"""A runner that really pauses, heard by a real ntfy."""

import pytest

from postroom.server.collaborators import Collaborators
from postroom.server.monitoring.watcher import ProblemWatcher
from work_queue.notifications.support import deliver


@pytest.fixture
def collaborators(thread_launcher):
    return Collaborators(launcher=thread_launcher)


async def test_a_pause_is_notified_once_for_each_cause(post, rig, topic):
    watcher = ProblemWatcher(post.app.state.services.notifications, post.app.state.services.monitor)
    notify = f'[[notify]]\nname = "phone"\nurl = "{topic.url}"\nevents = ["runner"]\n'

    async def messages():
        await watcher.check()
        return [each["message"] for each in await deliver(post, topic)]

    slow_retry = "echo x > $RIG/token; while test -e $RIG/token; do sleep 0.05; done"
    setup = f"mkdir $RIG/tried || ({slow_retry}); echo registry is down; false"
    await rig.configure(setup=setup, reuse_workspace=False, more=notify)
    todo, _ = await rig.finish()
    [first] = await messages()
    assert first.startswith("fixer is paused")
    assert "registry is down" in first

    await post.let_pass(900)
    async with await rig.held():
        await watcher.check()
    rig.let_go()
    await rig.finish(todo["id"], 2)
    assert await messages() == [first]

    await rig.configure(program="no-such-program", more=notify)
    assert [each.partition("\n")[0] for each in await messages()] == ["fixer is paused", "fixer cannot start"]
