"""The webhook receiver of a daemon that does not run."""

from postroom.core.settings import Settings
from postroom.queue.notifications.service import Notifications
from postroom.queue.outbox.service import Outbox
from postroom.sources.registry import Sources
from postroom.sources.service import Webhooks
from postroom.unattended.issues.service import Issues


def build_receiver(todos, file, port=0):
    outbox, sources = Outbox(todos, "another daemon"), Sources(file)
    notifications = Notifications(outbox, Settings(data=file.parent, config=file))
    return Webhooks(
        todos, sources, Issues(sources=sources, outbox=outbox, notifications=notifications), port, file.parent
    )
