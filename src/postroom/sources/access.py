"""The settings with which a source uses its provider's API."""

import re
from typing import Annotated, Literal
from urllib.parse import urlsplit

from pydantic import AfterValidator, BaseModel, Field

from postroom.core.settings import Limit
from postroom.forges.model import ForgeKind
from postroom.forges.tokens import check_reference, is_app, is_gh

FORGE_KINDS: dict[str, ForgeKind] = {"github": "github", "gitlab": "gitlab", "gitea": "gitea"}
TRACKER_KINDS = ("jira", "linear")
"""Those of `forges.connect.TRACKERS`, whose import would slow every command that reads the settings."""
METERED_KINDS = ("gitlab", *TRACKER_KINDS)
"""The providers at which every poll uses quota."""
POLL_INTERVAL_S = 8
"""With the time of the poll itself, a label is seen within ten seconds."""
METERED_INTERVAL_S = 25
"""A label is seen within 30 seconds."""
DEFAULT_URLS = {
    "github": "https://github.com",
    "gitlab": "https://gitlab.com",
    "slack": "https://slack.com",
    "linear": "https://api.linear.app",
}


def _check_url(url: str) -> str:
    url = re.sub(r"/api/v[134]$", "", url.strip().rstrip("/"))
    if url and (not re.fullmatch(r"https?://[^\s/@?#]+[^\s@?#]*", url) or urlsplit(url).port == 0):
        raise ValueError("use a web address without credentials, such as https://git.example.com")
    return DEFAULT_URLS["github"] if url == "https://api.github.com" else url


def is_repository(name: str) -> bool:
    """Return whether a name has the form `owner/name`, and so is safe in a URL."""
    return bool(re.fullmatch(r"[\w.+-]+(/[\w.+-]+)+", name)) and not {".", ".."} & set(name.split("/"))


def _check_repositories(names: list[str]) -> list[str]:
    names = [name.strip().strip("/").removesuffix(".git") for name in names]
    if not all(map(is_repository, names)):
        raise ValueError("write each repository as owner/name")
    return list({name.lower(): name for name in names}.values())


def _check_projects(keys: list[str]) -> list[str]:
    keys = [key.strip().upper() for key in keys]
    if not all(re.fullmatch(r"\w{1,50}", key, re.ASCII) for key in keys):
        raise ValueError("write each as the prefix of its issues' keys, such as ENG for ENG-7")
    return list(dict.fromkeys(keys))


def _check_fork(name: str) -> str:
    return name and _check_repositories([name])[0]


def _check_branch(pattern: str) -> str:
    name = (pattern := pattern.strip()).replace("{number}", "7").replace("{topic}", "topic")
    if pattern and not ("{number}" in pattern and re.fullmatch(r"(?!refs/)\w[\w-]*(/\w[\w-]*)*", name, re.ASCII)):
        raise ValueError("use {number}, and besides only {topic}, letters, digits, - and /")
    return pattern


class ApiSettings(BaseModel):
    """The part of a `[[source]]` table that is about requests to the provider."""

    url: Annotated[str, AfterValidator(_check_url)] = ""
    """Web address of the forge or site. Required for Gitea, Forgejo and Jira; others default to the public service."""
    token: Annotated[str, AfterValidator(check_reference)] = ""
    """Where the API token is: `env:NAME`, `file:PATH`, the GitHub CLI's `gh` or `gh:ACCOUNT`, or `app:ID:KEY_FILE`."""
    repositories: Annotated[list[str], AfterValidator(_check_repositories)] = []
    """Repositories to poll, as `owner/name`."""
    projects: Annotated[list[str], AfterValidator(_check_projects)] = []
    """Keys of the Linear teams or Jira projects to poll, such as `ENG`."""
    poll: bool = False
    """Whether to poll the repositories or projects, so that no public URL is needed."""
    poll_interval_s: Annotated[float, Field(ge=0.05, le=86_400)] = POLL_INTERVAL_S
    """Seconds between two polls of a repository or project. For GitLab, Linear and Jira, the default is 25."""
    replies: bool = False
    """Whether to post status, questions and failures in the issue or thread that a todo came from."""
    publish: bool = False
    """Whether to push finished work and open a pull request, on this forge or else at the runner's `publish_to`."""
    disclose: bool = False
    """Whether work on this source's private issues may be published in a public repository without approval."""
    fork: Annotated[str, AfterValidator(_check_fork)] = ""
    """A fork of the source's one repository, as `owner/name`, to which branches are pushed instead."""
    branch: Annotated[str, AfterValidator(_check_branch)] = "postroom/{number}-{topic}"
    """Name of an issue's branch, with `{number}` and optionally `{topic}`. With `""`, the runner chooses the name."""
    max_open_pull_requests: Limit[Annotated[int, Field(ge=1)]] = 10
    """Further issues wait while Postroom has this many pull requests open or in progress in a repository. `false` means
    no limit."""
    yield_to_pull_requests: bool = True
    """Whether an issue waits while somebody else's open pull request would close it."""
    wait_for_blockers: bool = True
    """Whether an issue waits while its tracker marks it as blocked by another open issue."""
    respond_to: Literal["comments", "mentions", "none"] = "comments"
    """Which trusted comments on an issue or pull request reach the agent: all, those that mention Postroom, or only
    answers and feedback on the pull request. The default is `"none"` unless the source is a forge or tracker with
    `poll`, `publish` or `replies`."""
    push_to_pull_requests: bool = True
    """Whether the label or a mention on a person's pull request lets Postroom push to it. Needs `publish`."""
    review_pull_requests: bool = True
    """Whether `@NAME review`, or a review request to a bot account, starts a review. Needs `publish` and `replies`."""
    repair_authors: list[str] = []
    """Accounts such as `renovate[bot]`. If CI fails on one of their pull requests, Postroom pushes a repair to it."""
    ignore_checks: list[str] = []
    """Names of CI checks whose failure starts no repair, with `*` and `?` as wildcards."""

    def fit_defaults(self, provider: str) -> None:
        """Replace the defaults that do not suit the provider, or a source that only receives webhooks."""
        defaults: dict[str, object] = {}
        if provider in METERED_KINDS:
            defaults["poll_interval_s"] = METERED_INTERVAL_S
        if provider not in FORGE_KINDS:
            defaults["push_to_pull_requests"] = False
            defaults["review_pull_requests"] = False
        has_issues = provider in FORGE_KINDS or (provider in TRACKER_KINDS and self.poll)
        if not (has_issues and (self.poll or self.publish or self.replies)):
            defaults["respond_to"] = "none"
        for name in defaults.keys() - self.model_fields_set:
            object.__setattr__(self, name, defaults[name])  # it does not count as written

    def check_api(self, provider: str) -> None:
        """Raise ValueError if these settings cannot work together, or with the provider."""
        for name in ("poll", "replies", "respond_to", "fork", *["publish"] * (provider in FORGE_KINDS)):
            supported = {
                *FORGE_KINDS,
                *(TRACKER_KINDS if name != "fork" else ()),
                *(DEFAULT_URLS if name == "replies" else ()),
            }
            is_on = self.responds if name == "respond_to" else getattr(self, name)
            if is_on and provider not in supported:
                raise ValueError(f"{name} works only with {', '.join(sorted(supported))}")
            if is_on and not self.token:
                raise ValueError(f'{name} needs a token, such as token = "env:NAME"')
        if self.repair_authors and not (self.publish and provider in FORGE_KINDS):
            raise ValueError("repair_authors needs a forge, and publish = true")
        if self.projects and provider not in TRACKER_KINDS:
            raise ValueError(f"projects works only with {', '.join(TRACKER_KINDS)}")
        if provider in TRACKER_KINDS and (self.poll or self.responds) and not (self.poll and self.projects):
            raise ValueError(f'to follow the issues of {provider}, set poll = true and projects, such as ["ENG"]')
        if self.poll and not self.polled:
            raise ValueError('poll needs repositories, such as repositories = ["acme/shop"]')
        if self.fork and (len(self.repositories) != 1 or self.repositories[0].lower() == self.fork.lower()):
            raise ValueError('fork needs its parent as the only repository, such as repositories = ["acme/shop"]')
        if is_gh(self.token) and provider != "github":
            raise ValueError('token = "gh" works only with github')
        if is_app(self.token) and (provider != "github" or self.fork):
            raise ValueError("an app works only with github, and without a fork")
        if self.token and not self.url and provider not in DEFAULT_URLS:
            raise ValueError('a token needs the address of the server, such as url = "https://git.example.com"')

    @property
    def is_followed(self) -> bool:
        """Whether the state of issues and pull requests is read from the API, if the provider has any."""
        return bool(self.poll or self.publish or self.replies or self.responds)

    @property
    def responds(self) -> bool:
        """Whether comments reach the agent, besides answers and feedback on the pull request."""
        return self.respond_to != "none"

    @property
    def takes_pulls(self) -> bool:
        """Whether the label or a mention on a person's pull request asks for a push."""
        return self.publish and self.push_to_pull_requests

    @property
    def reviews_pulls(self) -> bool:
        """Whether a request for a review leads to one that is posted, and to no push."""
        return self.publish and self.replies and self.review_pull_requests

    @property
    def polled(self) -> list[str]:
        """The repositories or projects that are polled."""
        return (self.projects or self.repositories) if self.poll else []

    def polls(self, repository: str) -> bool:
        """Return whether this repository or project is polled."""
        return repository.lower() in map(str.lower, self.polled)
