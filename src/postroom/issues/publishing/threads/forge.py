"""Replies as comments on a forge's issue or pull request."""

from typing import ClassVar

from postroom.forges.forge import Forge
from postroom.forges.model import Ref
from postroom.issues.publishing.threads.base import Reply
from postroom.issues.publishing.wording import markdown


class ForgeThread:
    finds_by_marker: ClassVar[bool] = True

    def __init__(self, forge: Forge, ref: Ref) -> None:
        self._forge, self._ref = forge, ref

    async def find(self, reply: Reply) -> str | None:
        comment = await self._forge.find_comment(self._ref, reply.marker)
        return str(comment.id) if comment else None

    async def post(self, reply: Reply) -> str:
        return str((await self._forge.create_comment(self._ref, markdown(reply.message), marker=reply.marker)).id)

    async def edit(self, id: str, reply: Reply) -> None:
        await self._forge.edit_comment(self._ref, int(id), markdown(reply.message), marker=reply.marker)
