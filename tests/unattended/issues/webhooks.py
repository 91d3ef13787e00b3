"""An issue that is known only by its webhooks."""

import uuid

import tomlkit

from postroom.sources.providers import PROVIDERS
from sources.events import by, event, send


async def configure(post, provider, **settings):
    source = {"name": provider, "provider": provider, "secrets": ["secret"], "trusted_authors": ["ann", "bot"]}
    post.settings.config.write_text(tomlkit.dumps({"source": [source | settings]}))
    await post.app.state.services.settings_watcher.tick()


async def ask(client, question):
    [todo] = await client.claim_next()
    await client.request("POST", f"/v1/todos/{todo['id']}/ask", {"lease_id": todo["lease_id"], "question": question})
    return todo["id"]


async def complete(client, todo):
    return await client.request("POST", f"/v1/todos/{todo['id']}/complete", {"lease_id": todo["lease_id"]})


class Issue:
    """Sends the webhooks that a forge sends for one issue. Each method returns the ids of the event's todos."""

    def __init__(self, client, provider):
        self.client, self.provider = client, provider
        self.state = {"state": "open", "body": "Empty", "labels": [], "assignees": []}

    async def change(self, action, sender="ann", **changes):
        """Change the issue; `action` is GitHub's name."""
        before, self.state = self.state, self.state | changes
        if self.provider == "gitlab":
            was, now = self._gitlab(before), self._gitlab(self.state)
            changed = {name: {"previous": was[name], "current": now[name]} for name in now if was[name] != now[name]}
            attributes = now | {"action": {"opened": "open", "closed": "close"}.get(action, "update")}
            lists = {name: now[name] for name in ("labels", "assignees")}
            return await self.send("issue", sender, object_attributes=attributes, changes=changed, **lists)
        if self.provider == "gitea":
            action = "label_updated" if "labeled" in action else action
            return await self.send("issues", sender, action=action, issue=self._github())
        target = {
            name: {field: value}
            for name, field in (("label", "name"), ("assignee", "login"))
            for value in set(before[f"{name}s"]) ^ set(self.state[f"{name}s"])
        }
        return await self.send("issues", sender, action=action, issue=self._github(), **target)

    async def comment(self, text, sender="ann", *, id=5, was=None):
        if self.provider == "gitlab":
            note = {"id": id, "note": text, "author_id": sender, "action": "update" if was else "create"}
            return await self.send("note", sender, object_attributes=note, issue=self._gitlab(self.state))
        how = {"action": "edited", "changes": {"body": {"from": was}}} if was else {"action": "created"}
        return await self.send(
            "issue_comment", sender, issue=self._github(), comment=by(sender, id=id, body=text), **how
        )

    async def send(self, kind, sender, **body):
        headers = {f"x-{self.provider}-event": kind, PROVIDERS[self.provider].id_headers[0]: uuid.uuid4().hex}
        if self.provider == "gitlab":
            user = {"username": sender, "id": sender}
            body |= {"object_kind": kind, "user": user, "project": {"path_with_namespace": "acme/shop"}}
        else:
            body = event(sender, **body)
        return (await send(self.client, self.provider, body, headers)).raise_for_status().json()["todos"]

    def _github(self):
        return by("ann", **self.state) | {
            "labels": [{"name": name} for name in self.state["labels"]],
            "assignees": [{"login": name} for name in self.state["assignees"]],
        }

    def _gitlab(self, state):
        return {"id": 42, "iid": 7, "title": "Cart", "author_id": "ann", "state": state["state"]} | {
            "description": state["body"],
            "labels": [{"title": name} for name in state["labels"]],
            "assignees": [{"username": name} for name in state["assignees"]],
        }
