"""Replies as comments on a Linear issue: https://linear.app/developers/graphql"""

import re
from collections.abc import Callable
from typing import Any, ClassVar, TypeVar

from postroom.forges import errors
from postroom.forges.responses import DEFAULT_WAIT_S
from postroom.issues.publishing.origin import Origin
from postroom.issues.publishing.threads.base import Reply, send
from postroom.issues.publishing.wording import markdown
from postroom.sources.providers.linear import OWN_ID_PREFIX

T = TypeVar("T")
SCOPES = "read and write access"
FIND = "query($id: ID!) { comments(filter: {id: {eq: $id}}) { nodes { id } } }"
CREATE = "mutation($input: CommentCreateInput!) { commentCreate(input: $input) { comment { id } } }"
UPDATE = "mutation($id: String!, $input: CommentUpdateInput!) { commentUpdate(id: $id, input: $input) { success } }"


class LinearThread:
    """Linear lets the client choose a comment's id, so a repeated request cannot post twice."""

    finds_by_marker: ClassVar[bool] = False

    def __init__(self, origin: Origin, *, url: str, token: str) -> None:
        self._issue, self._url, self._token = origin.thread, url.removesuffix("/graphql"), token

    async def find(self, reply: Reply) -> str | None:
        return _id(reply) if await self._call(FIND, lambda data: data["comments"]["nodes"], id=_id(reply)) else None

    async def post(self, reply: Reply) -> str:
        comment = {"id": _id(reply), "issueId": self._issue, "body": _body(reply)}
        return await self._call(CREATE, lambda data: str(data["commentCreate"]["comment"]["id"]), input=comment)

    async def edit(self, id: str, reply: Reply) -> None:
        if not await self._call(
            UPDATE, lambda data: data["commentUpdate"]["success"], id=id, input={"body": _body(reply)}
        ):
            raise errors.Temporary("Linear did not update the comment")

    async def _call(self, query: str, parse: Callable[[Any], T], **variables: Any) -> T:
        authorization = self._token if self._token.startswith("lin_api_") else f"Bearer {self._token}"
        content = {"query": query, "variables": variables}
        response = await send("POST", f"{self._url}/graphql", authorization=authorization, json=content)
        if response.status not in (200, 400):
            raise response.error(token=self._token, scopes=SCOPES)
        with response.parsing():
            if problems := response.json().get("errors"):
                raise self._error(problems[0])
            return parse(response.json()["data"])

    def _error(self, problem: Any) -> errors.ForgeError:
        message = f"Linear returned: {problem['message']}".replace(self._token, "[token]")[:300]
        if "Entity not found" in message:
            return errors.Missing(message)
        match problem.get("extensions", {}).get("code"):
            case "RATELIMITED":
                return errors.RateLimited(message, retry_after_s=DEFAULT_WAIT_S)
            case "AUTHENTICATION_ERROR":
                return errors.BadToken(message, hint=f"Replace the token with one that has {SCOPES}.")
            case "FORBIDDEN":
                return errors.Denied(message, hint=f"The token needs {SCOPES}.")
        return errors.Temporary(message)


def _id(reply: Reply) -> str:
    return OWN_ID_PREFIX + reply.nonce[len(OWN_ID_PREFIX) :]


def _body(reply: Reply) -> str:
    """Linear turns a link to a profile into a mention."""
    return re.sub(r"(?i)/profiles(?=\\?/)", "\\g<0>\u200b", markdown(reply.message))
