"""A person's pull request from the branch `feature`, and a daemon that may push to it."""

from unattended.issues.publishing.project import FIX, settle
from unattended.issues.talk import Talk


class Contribution(Talk):
    def __init__(self, post, hosted):
        self.post, self.hosted, self.state = post, hosted, post.app.state.services
        self.folder, self.repository, self.branch = post.settings.data / "shop", hosted.name, "feature"
        self.author = "owner" if hosted.kind == "gitea" else "stranger"  # Gitea lets no reader propose a branch

    async def begin(self, script=FIX, *, ref=None, by="owner", **settings):
        """`ref` is a pull request to take instead of a new one."""
        hosted = self.hosted
        if not ref:
            self.first = hosted.commit("feature", {"feature": "theirs\n"})
            ref = hosted.open_pull("feature", "Add a feature", "In my words.", by=by)
        self.issue = self.ref = ref
        self.item = f"{'!' if hosted.kind == 'gitlab' else '#'}{ref.number}"
        self.subject = f"{hosted.kind}:{hosted.name}{self.item}"
        await super().begin(script, **{"push_to_pull_requests": True, **settings})
        await self.poll()
        return self

    async def ask(self, text="@bot please", *, by="owner"):
        self.hosted.comment(self.ref, text, by=by)
        return await self.rest()

    async def rest(self, failures=0):
        before = None
        while before != (before := [(each.id, each.state) for each in await self.todos()]):
            if self.hosted.kind == "gitlab":
                self.hosted.server.let_pass(11)
            await self.poll()
            assert len(await settle(self.post)) == failures
        return await self.todos()

    def files(self, branch=None):
        return self.hosted.files(branch or self.branch)

    def commits(self, branch=None):
        """Return the ids of the branch's own commits, oldest first."""
        return self.hosted.commits(branch or self.branch)
