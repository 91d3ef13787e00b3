"""The repository and the token of a rehearsal, and the settings of its daemon."""

from dataclasses import dataclass
from pathlib import Path
from typing import Any

from postroom.core.dialog import Dialog
from postroom.core.files import expand_path
from postroom.core.settings import Runner, Settings
from postroom.errors import NotFound, PostroomError
from postroom.forges import credentials
from postroom.forges.credentials import Credential
from postroom.forges.model import Access, Location
from postroom.forges.tokens import is_app
from postroom.git.remotes import list_remotes
from postroom.git.repository import Repository
from postroom.unattended.onboarding import forks
from postroom.unattended.onboarding.checkout import Checkout
from postroom.unattended.onboarding.connect import find_forge
from postroom.unattended.onboarding.options import Options
from postroom.unattended.onboarding.plan import KINDS, read_settings
from postroom.unattended.rehearsal.environment import PYTHON, TOKEN, RehearsalEnvironment

NAME = "rehearsal"
"""Of the source, the queue and the runner."""


@dataclass(frozen=True, kw_only=True)
class Target:
    location: Location
    credential: Credential
    identity: dict[str, str]
    """The git settings of the user's clone that say who commits."""
    runner: Runner | None
    """The user's own runner for this repository."""

    def settings(self, environment: RehearsalEnvironment, access: Access, *, base: str) -> dict[str, Any]:
        """As `init` would write them, but polls are asked for, and nobody else's pull request is touched."""
        location, is_bot = self.location, is_app(self.credential.reference)
        source = {
            "name": NAME,
            "provider": location.kind,
            "url": location.url,
            "repositories": [location.repository],
            "fork": location.fork,
            "token": self.credential.reference if is_bot else f"env:{TOKEN}",
            "queue": NAME,
            "accounts": [access.account],
            **({"trusted_authors": [access.account]} if is_bot else forks.trust(access)),
            **dict.fromkeys(("require_label", "poll", "publish", "replies"), True),
            "trigger_label": str(environment.name),
            "branch": environment.name.branch,
            "poll_interval_s": 3600,
            "push_to_pull_requests": False,
            "review_pull_requests": False,
        }
        runner = {
            "name": NAME,
            "queues": [NAME],
            "repository": str(environment.git.folder),
            "serves": [location.repository],
            "publish_to": NAME,
            "base": f"origin/{base}",
            "sandbox": False,  # the agent is Postroom's own script, and runs nothing of the repository
            "program": PYTHON[0],
            "arguments": [*PYTHON[1:], "postroom.unattended.rehearsal.agent", environment.name.title],
            **(
                self.runner.model_dump(include={"author", "sign", "sign_off"}, exclude_none=True) if self.runner else {}
            ),
        }
        return {"source": [source], "runner": [runner]}


def find_target(folder: Path, options: Options, settings: Settings, dialog: Dialog) -> Target:
    """Take what `init` has set up for this clone, or else what it would find."""
    checkout = Checkout.find(folder, options.remote)
    if not checkout.remote:
        raise NotFound(f"{checkout.root} has no git remote, so there is no forge", hint="git remote add origin URL")
    known, config = read_settings(settings.config), Repository(checkout.root).config
    remotes = [each.repository.lower() for each in list_remotes(checkout.root) if options.remote in (None, each.name)]
    connected = [
        (Location(kind=KINDS[source.provider], url=source.base_url, repository=name, fork=source.fork), source, runner)
        for runner in known.runner
        for source in known.sources.values()
        for name in source.repositories
        if runner.repository.resolve() == checkout.root.resolve() and source.is_forge and source.token
        if source.queue in runner.queues or source.name == runner.publish_to
        if any(f"/{each}".endswith(f"/{name.lower()}") for each in remotes)
    ]
    runner = None
    if connected and not (options.forge or options.url):
        location, source, runner = connected[0]
        given = options.token_file and f"file:{expand_path(options.token_file).absolute()}"
        credential = credentials.resolve(given or source.token, location)
    else:
        try:
            plan, credential = find_forge(checkout, options, settings, dialog)
        except PostroomError as error:  # the flags are the same
            error.hint = error.hint and error.hint.replace("postroom init", "postroom rehearse")
            raise
        location = plan.location
    return Target(
        location=location,
        credential=credential,
        identity={key: config[key] for key in ("user.name", "user.email", "user.signingkey") if key in config},
        runner=runner,
    )
