"""Deliver notifications."""

from work_queue.outbox.support import reaches


async def effects(post):
    sql = "select id from todos where kind = 'notification' order by id"
    return [id for (id,) in await post.app.state.services.database.transaction(lambda tx: tx.execute(sql))]


async def deliver(post, topic):
    await post.let_pass(100)
    for id in await effects(post):
        await reaches(post, id, "done")
    return topic.messages()
