"""What a forge tells about a public repository without a token."""

from typing import NamedTuple
from urllib.parse import quote

from postroom.forges.errors import Missing
from postroom.forges.github import api_url
from postroom.forges.http import create_client, exchange
from postroom.forges.model import Location


class PublicPull(NamedTuple):
    target: str
    """The branch that it is to be merged into."""
    description: str


async def read_pull(location: Location, number: int) -> PublicPull:
    """Raise ForgeError if the forge does not show it."""
    url = {
        "github": f"{api_url(location.url)}/repos/{location.repository}/pulls/{number}",
        "gitea": f"{location.url}/api/v1/repos/{location.repository}/pulls/{number}",
        "gitlab": f"{location.url}/api/v4/projects/{quote(location.repository, safe='')}/merge_requests/{number}",
    }[location.kind]
    async with create_client() as client:
        response = await exchange(client, client.build_request("GET", url), name=f"GET {url}")
    pull = response.json()
    match pull:
        case {"base": {"ref": str(branch)}} | {"target_branch": str(branch)}:
            texts = [str(pull[name]) for name in ("title", "body", "description") if pull.get(name)]
            return PublicPull(branch, "\n\n".join(texts))
    raise Missing("the forge does not show the pull request without a token")
