"""An environment without a daemon. `test_rehearse.py` holds it and the real one to the same outcome."""

import re

from postroom.core.markup import with_marker
from postroom.unattended.rehearsal.agent import FILE, ask_for
from postroom.unattended.rehearsal.environment import RehearsalEnvironment
from standins.forges.driver import git


class ScriptedEnvironment(RehearsalEnvironment):
    """At each poll, it publishes what the rehearsal has asked for on the forge's stand-in.

    With `problems` or a `publication_failure`, it starts runs but publishes nothing.
    """

    def __init__(self, name, hosted, *, problems=(), publication_failure=None):
        super().__init__(name)
        self._hosted = hosted
        self._problems = problems
        self._work = {"rounds": [], "pull": None, "is_publishing": False, "publication_failure": None}
        self._failure = publication_failure
        self._pull = None

    def start_daemon(self, settings, *, token):
        [self.source] = settings["source"]
        [self.runner] = settings["runner"]
        git(self.git.folder, "checkout", "--detach", self.runner["base"])

    def call(self, method, path, body=None):
        if method == "GET":
            answers = {
                "/v1/issues": {"issues": [self._work]},
                "/v1/polls": [{"polled_at": 1}],
                "/v1/status": {"problems": self._problems},
            }
            return answers[path]
        if path == "/v1/todos":
            self._run(body["payload"]["text"], reply_to=None)
        else:
            assert path == f"/v1/sources/{self.source['name']}/poll"
            self._poll()
        return None

    def _poll(self):
        for issue in self._hosted.find(label=self.source["trigger_label"]):
            self._run(issue.body, reply_to=issue.ref)
        if self._pull:
            for comment in self._hosted.comments(self._pull):
                self._run(comment.body, reply_to=self._pull)
            for status in self._hosted.statuses.get(self._work["pull"]["head"], ()):
                if status.name == str(self.name) and status.state == "failed":
                    self._run(status.description, reply_to=self._pull)

    def _run(self, task, *, reply_to):
        request = re.search(ask_for(r"(\w+)"), task)
        if not request or request[1] in self._work["rounds"]:
            return
        self._work["rounds"].append(request[1])
        self._work["publication_failure"] = self._failure
        if self._problems or self._failure:
            return
        self._publish()
        if reply_to:
            self._hosted.comment(reply_to, with_marker("Done", request[1]), by=self.source["accounts"][0])
            self._hosted.server.let_pass(60)  # GitLab's notes count only after a while

    def _publish(self):
        clone = self.git.folder
        branch = self.source["branch"].format(number=1)
        target = self._hosted.server.lookup(self.source["fork"] or self._hosted.name)
        (clone / FILE).write_text("\n".join(self._work["rounds"]))
        git(clone, "add", FILE)
        git(clone, "commit", "-m", "Add a word [skip ci]")
        git(clone, "push", target.folder, f"HEAD:refs/heads/{branch}")
        target.pushed()
        if not self._pull:
            base = self.runner["base"].removeprefix("origin/")
            self._pull = self._hosted.open_pull(branch, base=base, source=target, by=self.source["accounts"][0])
        self._work["pull"] = {"number": self._pull.number, "head": self._hosted.items[self._pull].sha}
