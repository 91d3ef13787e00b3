"""GitHub and GitHub Enterprise: https://docs.github.com/rest"""

from datetime import datetime
from typing import Any
from urllib.parse import quote

from postroom.forges.errors import Denied, Missing, Rejected
from postroom.forges.forge import comment_activities, login
from postroom.forges.github_style import GitHubStyle, read_issue, read_status
from postroom.forges.http import Query
from postroom.forges.model import Action, Activity, Check, CheckState, Issue, LineComment, PullRequest, Ref, Verdict

_ACTIONS = {
    "labeled": Action.LABELLED,
    "unlabeled": Action.UNLABELLED,
    "assigned": Action.ASSIGNED,
    "unassigned": Action.UNASSIGNED,
    "review_requested": Action.REVIEW_REQUESTED,
    "closed": Action.CLOSED,
    "reopened": Action.REOPENED,
    "merged": Action.MERGED,
}
_CONCLUSIONS = {
    None: CheckState.PENDING,
    "success": CheckState.PASSED,
    "failure": CheckState.FAILED,
    "timed_out": CheckState.FAILED,
}
_LAST_EDIT = """
query($id: ID!) { node(id: $id) { ... on Issue { lastEditedAt } ... on PullRequest { lastEditedAt } } }
"""


class GitHub(GitHubStyle):
    scopes = "the scope repo (fine-grained: write Contents, Issues and Pull requests; read Actions and Commit statuses)"
    token_page = "/settings/tokens"
    _color = "5319e7"

    async def can_write(self, account: str) -> bool:
        try:
            return await self._has_write_permission(account)
        except (Missing, Denied):
            return False

    async def edited_since(self, ref: Ref, at: datetime) -> bool:
        """The timeline has changes of the title. Only GraphQL has changes of the body."""

        def is_later_rename(raw: Any) -> bool:
            return raw.get("event") == "renamed" and datetime.fromisoformat(raw["created_at"]) >= at

        def is_later_edit(raw: Any) -> bool:
            if raw.get("errors"):
                return True
            edited = raw["data"]["node"]["lastEditedAt"]
            return edited is not None and datetime.fromisoformat(edited) >= at

        if any(await self._http.pages(f"issues/{ref.number}/timeline", is_later_rename, self._page)):
            return True
        node = await self._http.get(f"issues/{ref.number}", lambda raw: str(raw["node_id"]))
        url = self._api_url().removesuffix("/v3") + "/graphql"
        return await self._http.write("POST", url, is_later_edit, {"query": _LAST_EDIT, "variables": {"id": node}})

    async def checks(self, sha: str) -> list[Check]:
        commit = f"commits/{quote(sha)}"
        statuses = await self._http.pages(f"{commit}/status", read_status, self._page, field="statuses")
        try:
            runs = await self._http.pages(f"{commit}/check-runs", _read_check, self._page, field="check_runs")
        except Denied:  # a fine-grained token may be able to read Actions but not checks
            query, runs = {"head_sha": sha, **self._page}, []
            for run in await self._http.pages("actions/runs", lambda raw: int(raw["id"]), query, field="workflow_runs"):
                runs += await self._http.pages(f"actions/runs/{run}/jobs", _read_check, self._page, field="jobs")
        return statuses + runs

    async def delete_branch(self, branch: str) -> None:
        try:
            await self._http.request("DELETE", f"git/refs/heads/{quote(branch)}")
        except (Missing, Rejected) as error:
            if "Reference does not exist" not in str(error):
                raise

    def _api_url(self) -> str:
        hosted = self.url == "https://github.com" or self.url.endswith(".ghe.com")
        return self.url.replace("://", "://api.") if hosted else f"{self.url}/api/v3"

    async def _warnings(self) -> list[str]:
        if "x-oauth-scopes" in (await self._http.request("GET", "/user")).headers:
            return []
        return [
            f"GitHub does not reveal this token's permissions, so only pushing was verified. It needs {self.scopes}."
        ]

    async def _token_can_comment(self) -> bool:
        scopes = (await self._http.request("GET", "/user")).headers.get("x-oauth-scopes")
        return scopes is None or not {"repo", "public_repo"}.isdisjoint(map(str.strip, scopes.split(",")))

    async def _updated_issues(self, since: datetime) -> list[Issue]:
        """The URL has no `since`, because a constant URL keeps its ETag."""
        query: Query = {"state": "all", "sort": "updated", "direction": "desc", "per_page": 30}
        return await self._http.pages("issues", read_issue, query, until=lambda issue: issue.updated_at < since)

    async def _timeline(self, issue: Issue, since: datetime) -> list[Activity]:
        number = issue.ref.number
        entries = await self._http.pages(f"issues/{number}/timeline", lambda raw: self._entry(issue, raw), self._page)
        found = [each for entry in entries for each in entry]
        if merge := next((each for each in found if each.action is Action.MERGED), None):  # a merge also logs "closed"
            found = [each for each in found if each.action is not Action.CLOSED or each.at < merge.at]
        reviews = await self._reviews(issue, since) if issue.ref.pull else []
        return list({each.id: each for each in found + reviews}.values())  # keeps the timeline's order within a second

    async def _reviews(self, issue: Issue, since: datetime) -> list[Activity]:
        """The timeline is not enough: it omits reviews that only reply to line comments."""
        path, found = f"pulls/{issue.ref.number}", []
        reviews = await self._http.pages(f"{path}/reviews", lambda raw: _read_review(issue, raw), self._page)
        reviews = [each for each in reviews if each.at >= since]
        lines = await self._http.pages(f"{path}/comments", _read_line, self._page) if reviews else []
        for each in reviews:
            own = tuple(line for review, author, line in lines if (review, author) == (each.key, each.actor))
            found.append(each.model_copy(update={"line_comments": own}))
        return found

    def _entry(self, issue: Issue, raw: Any) -> list[Activity]:
        event = raw.get("event")
        if event == "commented":
            return comment_activities(issue, self._comment(issue.ref, raw))
        if event == "reviewed" and (review := _read_review(issue, raw)):
            return [review]
        if event not in _ACTIONS:
            return []
        named = raw.get("label") or raw.get("requested_team")
        target = named["name"] if named else login(raw.get("assignee") or raw.get("requested_reviewer"))
        actor, at = login(raw["actor"]), raw["created_at"]
        return [Activity(key=str(raw["id"]), action=_ACTIONS[event], issue=issue, actor=actor, at=at, target=target)]

    async def _pulls(self, head: str, *, closed: bool) -> list[PullRequest]:
        owner = (await self.repository()).name.partition("/")[0]  # the current one, in case of a transfer
        query = {"head": f"{owner}:{head}", "state": "closed" if closed else "open", **self._page}
        return await self._http.pages("pulls", self._pull, query)

    def _head_branch(self, head: Any) -> str:
        return str(head["ref"])

    def _conflict(self, pull: Any) -> bool | None:
        return None if pull.get("mergeable") is None else not pull["mergeable"]


def _read_review(issue: Issue, raw: Any) -> Activity | None:
    if raw["state"].lower() not in tuple(Verdict):  # pending or dismissed
        return None
    return Activity(
        key=str(raw["id"]),
        action=Action.REVIEW,
        issue=issue,
        actor=login(raw["user"]),
        at=raw["submitted_at"],
        text=raw["body"],
        url=raw["html_url"],
        verdict=raw["state"].lower(),
    )


def _read_line(raw: Any) -> tuple[str, str, LineComment]:
    """Return a line comment's review, author and content."""
    line = raw.get("line") or raw.get("original_line")
    comment = LineComment(path=raw["path"], line=line, body=raw["body"], diff_hunk=raw["diff_hunk"])
    return str(raw["pull_request_review_id"]), login(raw["user"]), comment


def _read_check(raw: Any) -> Check:
    """Read a check run or an Actions job. A job has the id of its check run."""
    output = raw.get("output", {})
    is_job = "run_id" in raw or (raw["app"] or {}).get("slug") == "github-actions"
    return Check(
        id=f"run:{raw['id']}",
        name=raw["name"],
        state=_CONCLUSIONS.get(raw["conclusion"], CheckState.NEUTRAL),
        description="\n".join(filter(None, [output.get("title"), output.get("summary")])),
        url=raw["html_url"],
        job_id=raw["id"] if is_job else None,
    )
