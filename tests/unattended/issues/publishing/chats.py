"""Stand-ins for the threads of Slack and Linear."""

import json
import time
from uuid import UUID, uuid4

from postroom.sources.signatures import Signed, WebhookRequest
from standins.server import Cut, Server


class Service(Server):
    def __init__(self, post):
        self.post, self.posted = post, {}
        self.drops = False
        self.refusal = None

    async def answer(self, request):
        assert request.headers["authorization"] == self.authorization
        before = len(self.posted)
        response = self.refusal or (200, self.respond(request, json.loads(request.body or "{}")))
        if self.drops and len(self.posted) > before:
            raise Cut
        return response

    async def send(self, body):
        """Deliver a signed webhook, and return the todos that it created."""
        webhooks, now, id = self.post.app.state.services.webhooks, int(time.time()), str(uuid4())
        provider = webhooks.source("chat").contract
        content = json.dumps({**body, "event_id": id, "webhookTimestamp": now * 1000}).encode()
        headers = {"content-type": "application/json", "linear-delivery": id, "x-slack-request-timestamp": str(now)}
        headers |= provider.sign("secret", Signed(content, id, str(now)))
        return (await webhooks.receive("chat", WebhookRequest(headers, content))).todos

    def texts(self):
        return [each[self.text_field] for each in self.posted.values()]


class Slack(Service):
    authorization, text_field = "Bearer xoxb-1", "text"
    rate_limit = (429, {"ok": False, "error": "ratelimited"})
    expired = (200, {"ok": False, "error": "token_expired"})
    can_read = True

    def respond(self, request, body):
        if request.path == "/api/conversations.replies":
            if not self.can_read:
                return {"ok": False, "error": "missing_scope"}
            assert (request.query["ts"], request.query["include_all_metadata"]) == ("1.1", "true")
            page = int(request.query.get("cursor", 0))
            more = {"next_cursor": str(page + 1) if page < len(self.posted) else ""}
            return {"ok": True, "messages": [[{"ts": "1.1"}, *self.posted.values()][page]], "response_metadata": more}
        assert len(body["text"]) <= 4000
        if request.path == "/api/chat.postMessage":
            assert (body["channel"], body["thread_ts"]) == ("C1", "1.1")
            body["ts"] = f"2.{len(self.posted)}"
        self.posted[body["ts"]] = body
        return {"ok": True, "ts": body["ts"]}

    def event(self, **message):
        place = {"type": "message", "channel_type": "im", "channel": "C1", "thread_ts": "1.1", "ts": "3.1"}
        return {"type": "event_callback", "event": {**place, "user": "U1", **message}}


class Linear(Service):
    authorization, text_field = "lin_api_1", "body"
    rate_limit = (400, {"errors": [{"message": "Rate limit exceeded", "extensions": {"code": "RATELIMITED"}}]})
    expired = (400, {"errors": [{"message": "Not authenticated", "extensions": {"code": "AUTHENTICATION_ERROR"}}]})

    def respond(self, request, body):
        id, fields = body["variables"].get("id"), body["variables"].get("input")
        if "commentCreate" in body["query"]:
            assert (fields["issueId"], UUID(fields["id"]).version) == ("SHOP-7", 4)
            assert self.posted.setdefault(fields["id"], fields) is fields
            return {"data": {"commentCreate": {"comment": {"id": fields["id"]}}}}
        if "commentUpdate" in body["query"]:
            self.posted[id] |= fields
            return {"data": {"commentUpdate": {"success": True}}}
        return {"data": {"comments": {"nodes": [{"id": id}] if id in self.posted else []}}}

    def event(self, **comment):
        data = {"id": str(uuid4()), "issue": {"identifier": "SHOP-7"}, **comment}
        return {"type": "Comment", "action": "create", "actor": {"name": "Ann"}, "data": data}
