"""A stand-in for GitHub Enterprise Server. Each routed request and its reply are validated in `openapi.py`."""

import re
import zlib
from contextlib import contextmanager
from dataclasses import replace
from datetime import timedelta

import jwt

from postroom.forges import github_graphql
from postroom.forges.forge import timestamp
from postroom.forges.model import Ref
from standins.forges import openapi
from standins.forges.driver import git, line_range
from standins.forges.pushes import Refusal
from standins.forges.quota import HOUR_S
from standins.forges.simulated import REVIEW
from standins.forges.standin import Call, StandIn, refuse, route
from standins.forges.web import Reply, serve

STATES = {"pending": "pending", "passed": "success", "failed": "failure"}
CONCLUSIONS = STATES | {
    "pending": None,
    "queued": None,
    "cancelled": "cancelled",
    "timed_out": "cancelled",
    "unstarted": "failure",
    "invalid": "failure",
    "unapproved": "action_required",
}
REASONS = {
    "cancelled": "The run was canceled by @owner.",
    "timed_out": "The job has exceeded the maximum execution time of 15m0s",
    "unstarted": "The job was not started because recent account payments have failed "
    "or your spending limit needs to be increased.",
}
COPILOT = "copilot-pull-request-reviewer[bot]"
APP, INSTALLATION = "the app", "fixer[bot]"
NOT_ACCESSIBLE = "Resource not accessible by personal access token"
NO_BLOB = b"<Error><Code>BlobNotFound</Code><Message>The specified blob does not exist.</Message></Error>"
WORKFLOW_TIMEOUT = "Unable to determine if workflow can be created or updated due to timeout"


class GitHubServer(StandIn):
    kind = "github"
    api = "/api/v3"
    owner = "owner"
    shared_numbers = True
    unauthorised = "Bad credentials"
    limits = {HOUR_S: 5000}  # noqa: RUF012
    push_faults = (
        Refusal("Internal Server Error", "Internal Server Error"),
        Refusal(f"{WORKFLOW_TIMEOUT}; `workflows` scope may be required."),
        Refusal("failure", "fatal error in commit_refs"),
    )
    areas = {  # noqa: RUF012
        "issues|labels": "issues",
        "pulls": "pull_requests",
        "commits/{ref}/check-runs|check-runs": "checks",
        "commits/{ref}/status|statuses": "statuses",
        "actions": "actions",
        "git|branches": "contents",
    }
    fine_grained = False
    """Whether people's tokens have `permissions` instead of `scopes`. They never have access to check runs."""
    scopes = "read:org, repo, workflow"
    """Empty for an app's user token."""
    rules = ()
    """The types of the rules in a ruleset that covers all branches."""
    app_key = None
    """The public key of the app 1234."""
    token_lifetime_s = 3600

    @classmethod
    @contextmanager
    def serve(cls):
        with super().serve() as server, serve(server.storage) as server.storage_url:
            yield server

    def storage(self, request):
        """The separate host that serves logs and attachments."""
        assert "authorization" not in request.headers
        if request.path == "/upload":
            return Reply(200, self.lookup(request.query["repository"]).uploads[request.query["key"]])
        return self.job_log(self.lookup(request.query["repository"]), request.query["job"], missing=Reply(404, NO_BLOB))

    def graphql(self, request):
        """Answer the client's texts, which a test validates against GitHub's schema."""
        call = self._authenticate(request)
        repository, number = call.body["variables"]["id"].split(":")
        call.repository = self.lookup(repository)
        match call.body["query"]:
            case github_graphql.ADD_EYES:
                call.repository.add_reaction(number, call.account, "eyes")
                return Reply(200, {"data": {"addReaction": {"clientMutationId": None}}})
            case github_graphql.MARK_READY:
                find(call, number).draft = False
                return Reply(200, {"data": {"markPullRequestReadyForReview": {"clientMutationId": None}}})
            case github_graphql.LAST_EDIT:
                edits = [timestamp(each.at) for each in find(call, number).events if each.kind == "edited"]
                return Reply(200, {"data": {"node": {"lastEditedAt": max(edits, default=None)}}})
            case github_graphql.QUEUE_REMOVAL:
                [event] = [each for item in call.repository.find() for each in item.events if each.id == int(number)]
                return Reply(200, {"data": {"node": {"reason": event.body, "beforeCommit": {"oid": event.target}}}})
        raise AssertionError(f"the stand-in does not know {call.body['query']}")

    def is_free(self, reply):
        return reply.status == 304

    def throttle(self, window):
        return refuse(403, "API rate limit exceeded for user ID 2.")

    def quota_headers(self, window):
        quota = {"limit": window.limit, "remaining": window.remaining, "used": window.used, "reset": window.ends_at}
        return {f"x-ratelimit-{name}": value for name, value in (quota | {"resource": "core"}).items()}

    def has_permissions(self, call):
        return call.account == INSTALLATION or (self.fine_grained and call.account != APP)

    def has_repo_scope(self, repository):
        scopes = self.scopes.split(", ")
        return not self.scopes or "repo" in scopes or ("public_repo" in scopes and not repository.private)

    def may_push(self, call, repository):
        is_allowed = self.permissions.get("contents") == "write"
        is_allowed = is_allowed if self.has_permissions(call) else self.has_repo_scope(repository)
        return is_allowed and super().may_push(call, repository)

    def judge_content(self, call, repository, push):
        """A version of a workflow that no branch had before needs a permission of its own."""
        is_allowed = "workflows" in self.permissions if self.has_permissions(call) else "workflow" in self.scopes
        if is_allowed or not push.new.strip("0"):
            return None
        others = [sha for name, sha in repository.branches().items() if f"refs/heads/{name}" != push.ref]
        new = workflows(repository, push.new)
        for sha in (each for each in (push.old, *others) if new and each.strip("0")):
            new -= workflows(repository, sha)
        if not new:
            return None
        who = "GitHub App" if call.account == INSTALLATION else "Personal Access Token"
        lack = "`workflows` permission" if call.account == INSTALLATION else "`workflow` scope"
        return Refusal(
            f"refusing to allow a {who} to create or update workflow `{min(new).split()[-1]}` without {lack}"
        )

    def start_review(self, repository, item):
        """Copilot's, with its quota used up."""
        run = repository.start_run(item.sha, workflow="copilot", event="dynamic")
        repository.add_job(item.sha, "failed", name=REVIEW, run=run)

    def check_token(self, call, method, template):
        """Raise the refusal of the caller's kind of token."""
        if method != "GET" and call.read_only:
            raise refuse(403, NOT_ACCESSIBLE)
        if not self.has_permissions(call):
            needs_scope = call.repository and call.account != APP and (method != "GET" or call.repository.private)
            if needs_scope and not self.has_repo_scope(call.repository):
                raise refuse(404, "Not Found")
            return
        is_app = call.account == INSTALLATION
        lack = ("checks", "read") if "check-runs" in template and not is_app else self.find_lack(method, template)
        if lack:
            message = "Resource not accessible by integration" if is_app else NOT_ACCESSIBLE
            raise Reply(403, {"message": message}, {"x-accepted-github-permissions": "=".join(lack)})

    def answer(self, request):
        reply = super().answer(request)
        reply.headers["x-github-request-id"] = len(self.requests)
        return reply

    def upload_link(self, uuid, name):
        return str(uuid), f"{self.url}/user-attachments/assets/{uuid}"

    def receive_upload(self, call):
        """The route that `gh --attach` uses on uploads.github.com. Without the right to push, it answers 404."""
        repository = self.lookup(call.query["repository_id"])
        if call.read_only or call.account == INSTALLATION or not repository.lets_push(call.account):
            return refuse(404, "Not Found")
        assert call.query["content_type"] == f"image/{call.query['name'].rpartition('.')[2]}"
        return Reply(201, {"url": repository.upload(None, call.request.body)})

    def web(self, request):
        """A private attachment needs the signed link, which github.com has on a host of its own."""
        if request.path == "/api/graphql":
            return self.graphql(request)
        if (request.method, request.path) == ("POST", "/api/uploads/user-attachments/assets"):
            return self.receive_upload(self._authenticate(request))
        if not (found := re.fullmatch(r"/(?:user-attachments/assets/|1/2-)([\w-]+)(?:\.png)?", request.path)):
            return super().web(request)
        assert "authorization" not in request.headers
        for each in self.repositories:
            if found[1] in each.uploads and (not each.private or request.query.get("jwt") == "signed"):
                return Reply(
                    302, headers={"location": f"{self.storage_url}/upload?repository={each.id}&key={found[1]}"}
                )
        return Reply(404, b"Not Found")

    def select_repository(self, call, path):
        if not (found := re.fullmatch(r"/(?:repos/([^/]+/[^/]+)|repositories/(\d+))(.*)", path)):
            return path
        call.repository = self.lookup(found[1] or found[2])
        if found[1] and found[1] == call.repository.former_name:
            location = f"{self.url}{self.api}/repositories/{call.repository.id}{found[3]}"
            raise Reply(301 if call.request.method == "GET" else 307, headers={"location": location})
        return found[3][1:]

    def handle(self, handler, call, arguments):
        method, template, _ = handler.route
        if call.repository:
            template = f"/repos/{{owner}}/{{repo}}/{template}".rstrip("/")
        openapi.check_request(template, call.request)
        try:
            self.check_token(call, *handler.route[:2])
            if method != "GET" and call.repository and call.repository.archived:
                raise refuse(403, "Repository was archived so is read-only.")
            if call.request.body and len(call.body.get("body", "")) > 65_536:
                raise invalid("Body is too long (maximum is 65536 characters)")
            reply = handler(self, call, *arguments)
        except Reply as refusal:
            reply = refusal
        if not self.has_permissions(call):
            reply.headers["x-oauth-scopes"] = "read:user" if call.read_only else self.scopes
        return openapi.complete_reply(template, call.request, reply)

    @route("GET", "/user")
    def get_user(self, call):
        if call.account == INSTALLATION:
            raise refuse(403, "Resource not accessible by integration")
        return Reply(200, {"login": call.account, "user_view_type": "private"})

    @route("GET", "")
    def get_repository(self, call):
        repository = call.repository
        rights = {"admin": repository.name.startswith(f"{call.account}/"), "pull": True}
        rights["push"] = repository.lets_push(call.account) and call.account != INSTALLATION
        shown = {"id": repository.id, "full_name": repository.name, "html_url": f"{self.url}/{repository.name}"}
        shown |= {"has_issues": repository.has_issues, "private": repository.private}
        shown |= {"has_pull_requests": repository.has_pulls, "pull_request_creation_policy": repository.pull_policy}
        if repository.parent:
            shown |= {"fork": True, "parent": {"id": repository.parent.id, "full_name": repository.parent.name}}
        return Reply(200, shown | {"default_branch": "main", "archived": repository.archived, "permissions": rights})

    @route("GET", "collaborators/{username}/permission")
    def get_permission(self, call, name):
        if not call.repository.lets_push(call.account):
            raise refuse(403, "Must have push access to view collaborator permission.")
        permission = {"owner": "admin", "bot": "write", "stranger": "read"}.get(name.lower())
        return Reply(200, {"permission": permission}) if permission else refuse(404, f"{name} is not a user")

    @route("GET", "labels")
    def list_labels(self, call):
        return self.page(call, [{"name": name} for name in call.repository.labels()])

    @route("POST", "labels")
    def create_label(self, call):
        if not call.repository.lets_push(call.account):
            raise refuse(404, "Not Found")
        if not re.fullmatch("[0-9a-f]{6}", call.body["color"]):
            raise invalid("color is invalid")
        call.repository.label_names.append(call.body["name"])
        return Reply(201, call.body)

    @route("DELETE", "labels/{name}")
    def delete_label(self, call, name):
        return self.remove_label(call, name)

    @route("POST", "statuses/{sha}")
    def create_status(self, call, sha):
        if "statuses" in self.refused or not call.repository.lets_push(call.account):
            raise refuse(403, NOT_ACCESSIBLE)
        [state] = [ours for ours, theirs in STATES.items() if theirs == call.body["state"]]
        call.repository.set_status(sha, state, name=call.body["context"], description=call.body["description"])
        return Reply(201, call.body)

    @route("POST", "issues")
    def create_issue(self, call):
        ref = call.repository.open_issue(call.body["title"], call.body["body"], by=call.account)
        return Reply(201, show_issue(call, call.repository.items[ref]))

    @route("PATCH", "issues/{issue_number}")
    def close_issue(self, call, number):
        assert call.body == {"state": "closed"}
        call.repository.close((item := find(call, number)).ref, by=call.account)
        return Reply(200, show_issue(call, item))

    @route("POST", "issues/{issue_number}/labels")
    def add_labels(self, call, number):
        for name in call.body["labels"]:
            call.repository.label(find(call, number).ref, name, by=call.account)
        return Reply(200, [{"name": name} for name in sorted(find(call, number).labels)])

    @route("GET", "issues")
    def list_issues(self, call):
        items = in_state(call, call.repository.find(label=call.query.get("labels")))
        if call.query.get("sort") == "updated":
            items.sort(key=lambda item: item.updated_at, reverse=call.query.get("direction") != "asc")
        return self.page(call, [show_issue(call, item) for item in items])

    @route("GET", "issues/{issue_number}")
    def get_issue(self, call, number):
        return Reply(200, show_issue(call, find(call, number)))

    @route("GET", "issues/{issue_number}/timeline")
    def list_timeline(self, call, number):
        item = find(call, number)
        entries = [openapi.instance("timeline-committed-event", {"event": "committed"})] if item.ref.pull else []
        for event in item.events:
            if event.kind not in ("edited", "replied"):  # the timeline omits replies to line comments
                entries.append(openapi.instance(*show_event(call, item, event)))
            if event.kind == "merged":
                entries.append(entries[-1] | {"id": event.id + 1, "event": "closed"})
        for pull in call.repository.referring(item.ref):
            reference = {"event": "cross-referenced", "source": {"issue": show_issue(call, pull)}}
            entries.append(openapi.instance("timeline-cross-referenced-event", reference))
        return self.page(call, entries)

    @route("GET", "issues/{issue_number}/dependencies/blocked_by")
    def list_blockers(self, call, number):
        shown = [
            show_issue(replace(call, repository=other), other.items[ref])
            | {"repository_url": f"{self.url}{self.api}/repos/{other.name}"}
            for other, ref in find(call, number).blockers
        ]
        return self.page(call, shown)

    @route("GET", "issues/{issue_number}/comments")
    def list_comments(self, call, number):
        item = find(call, number)
        return self.page(call, [show_comment(call, item, each) for each in item.events if each.kind == "commented"])

    @route("POST", "issues/{issue_number}/comments")
    def create_comment(self, call, number):
        item = find(call, number)
        if item.locked and call.account == "stranger":
            raise refuse(403, "Unable to create comment because issue is locked.")
        event = call.repository.record(item.ref, "commented", call.account, body=call.body["body"])
        return Reply(201, show_comment(call, item, event))

    @route("PATCH", "issues/comments/{comment_id}")
    def update_comment(self, call, comment_id):
        return Reply(200, show_comment(call, *self.change_comment(call, comment_id)))

    @route("GET", "pulls")
    def list_pulls(self, call):
        pulls = [
            show_pull(call, item)
            for item in in_state(call, call.repository.find(pull=True, base=call.query.get("base")))
        ]
        return self.page(call, [each for each in pulls if call.query.get("head") in (None, each["head"]["label"])])

    @route("POST", "pulls")
    def create_pull(self, call):
        repository, body, base = call.repository, call.body, call.body["base"]
        owner, _, head = body["head"].rpartition(":")
        network = [each for each in self.repositories if repository in (each, each.parent)]
        named = (each for each in network if body.get("head_repo") in (None, each.name))
        source = next(each for each in named if each.name.startswith(f"{owner or 'owner'}/"))
        if source is not repository and body.get("maintainer_can_modify", True) and owner != call.account:
            raise invalid("fork_collab Fork collab can't be granted by someone without permission")
        if repository.find(head=head, base=base, state="open", source=source):
            raise invalid(f"A pull request already exists for {owner or 'owner'}:{head}.")
        tips = source.branches().get(head), repository.branches().get(base)
        if None in tips or tips[0] == tips[1]:
            raise invalid(f"No commits between {base} and {head}")
        ref = repository.open_pull(head, body["title"], body["body"], by=call.account, base=base, source=source)
        repository.items[ref].draft = body.get("draft", False)
        if self.reviews:
            self.start_review(repository, repository.items[ref])
        return Reply(201, show_pull(call, repository.items[ref]))

    @route("GET", "pulls/{pull_number}")
    def get_pull(self, call, number):
        if not (item := find(call, number)).ref.pull:
            raise refuse(404, "Not Found")
        shown = show_pull(call, item)
        conflict = call.repository.find_conflict(item, shown["head"]["sha"]) if item.state == "open" else None
        return Reply(200, shown | {"mergeable": None if conflict is None else not conflict})

    @route("PATCH", "pulls/{pull_number}")
    def update_pull(self, call, number):
        item = find(call, number)
        if call.body.get("state") == "closed":
            call.repository.close(item.ref, by=call.account)
        if "base" in call.body:
            self.change_base(call, item, call.body["base"])
        call.repository.edit(item.ref, by=call.account, body=call.body.get("body", item.body))
        call.repository.edit(item.ref, by=call.account, title=call.body.get("title", item.title))
        return Reply(200, show_pull(call, item))

    @route("POST", "pulls/{pull_number}/requested_reviewers")
    def request_reviewers(self, call, number):
        item, [name] = find(call, number), call.body["reviewers"]
        if name == item.by or not call.repository.lets_push(name):
            raise invalid("Reviews may only be requested from collaborators.")
        call.repository.request_review(item.ref, name, by=call.account)
        return Reply(201, show_pull(call, item))

    @route("GET", "installation")
    def get_installation(self, call):
        assert call.account == APP
        return Reply(200, {"id": 5, "app_slug": "fixer"})

    @route("POST", "/app/installations/{installation_id}/access_tokens")
    def create_access_token(self, call, installation):
        assert (call.account, installation) == (APP, "5")
        token = self.tokens[INSTALLATION] = f"ghs_{len(self.requests)}"
        expires_at = timestamp(self.now() + timedelta(seconds=self.token_lifetime_s))
        return Reply(201, {"token": token, "expires_at": expires_at, "permissions": self.permissions})

    def _authenticate(self, request):
        if (token := request.headers.get("authorization", "").partition(" ")[2]).count(".") != 2:
            return super()._authenticate(request)
        try:
            claims = jwt.decode(token, self.app_key, algorithms=["RS256"], issuer="1234")
        except jwt.PyJWTError:
            raise refuse(401, "A JSON web token could not be decoded") from None
        assert claims["exp"] - claims["iat"] <= 600
        return Call(request=request, account=APP, read_only=False)

    @route("POST", "issues/comments/{comment_id}/reactions")
    def react_to_comment(self, call, comment_id):
        if (is_new := call.repository.add_reaction(comment_id, call.account, call.body["content"])) is None:
            raise refuse(404, "Not Found")
        return Reply(201 if is_new else 200, call.body)

    @route("POST", "pulls/comments/{comment_id}/reactions")
    def react_to_line_comment(self, call, comment_id):
        return self.react_to_comment(call, comment_id)

    @route("GET", "pulls/{pull_number}/reviews/{review_id}")
    def get_review(self, call, number, review_id):
        return Reply(200, show_review(call, find(call, number), find_review(call, number, review_id)))

    @route("GET", "pulls/{pull_number}/reviews/{review_id}/comments")
    def list_review_comments(self, call, number, review_id):
        return self.page(call, show_lines(call, find_review(call, number, review_id)))

    @route("GET", "pulls/{pull_number}/reviews")
    def list_reviews(self, call, number):
        item = find(call, number)
        return self.page(call, [show_review(call, item, each) for each in item.events if each.verdict])

    @route("POST", "pulls/{pull_number}/reviews")
    def create_review(self, call, number):
        item = find(call, number)
        assert call.body["event"] == "COMMENT"
        assert all(comment["side"] == "RIGHT" for comment in call.body["comments"])
        lines = [(comment["path"], comment["line"], comment["body"]) for comment in call.body["comments"]]
        positions = call.repository.diff_positions(item)
        if any((path, line) not in positions for path, line, _ in lines):
            errors = ["Pull request review thread line must be part of the diff"]
            raise Reply(422, {"message": "Unprocessable Entity", "errors": errors})
        call.repository.review(item.ref, call.body["body"], verdict="commented", lines=lines, by=call.account)
        return Reply(200, show_review(call, item, item.events[-1]))

    @route("GET", "pulls/{pull_number}/comments")
    def list_line_comments(self, call, number):
        return self.page(call, [each for event in find(call, number).events for each in show_lines(call, event)])

    @route("GET", "commits/{ref}/status")
    def list_statuses(self, call, sha):
        if "statuses" in self.refused:
            raise refuse(403, NOT_ACCESSIBLE)
        statuses = [
            {"id": each.id, "context": each.name, "state": STATES[each.state], "description": each.description or None}
            | {"updated_at": timestamp(each.at)}
            for each in call.repository.statuses.get(sha, ())
            if each.log is None
        ]
        return self.page(call, statuses, "statuses")

    @route("GET", "commits/{ref}/check-runs")
    def list_check_runs(self, call, sha):
        return self.page(call, [show_check_run(each) for each in jobs(call, sha)], "check_runs")

    @route("GET", "check-runs/{check_run_id}/annotations")
    def list_annotations(self, call, job_id):
        job = find_job(call, job_id)
        reasons = [(".github", 1, job.reason or REASONS[job.state])] if job.state in REASONS else []
        shown = [
            {"path": path, "start_line": line, "annotation_level": "failure", "title": "", "message": message}
            for path, line, message in (*reasons, *job.annotations)
        ]
        return self.page(call, shown)

    @route("GET", "actions/runs")
    def list_runs(self, call):
        if "runs" in self.refused:
            raise refuse(403, NOT_ACCESSIBLE)
        runs = [show_run(call, each) for each in call.repository.runs if each.sha == call.query["head_sha"]]
        return self.page(call, runs[::-1], "workflow_runs")

    @route("GET", "actions/runs/{run_id}/jobs")
    def list_jobs(self, call, run_id):
        [run] = [each for each in call.repository.runs if each.id == int(run_id)]
        return self.page(call, [show_job(each) for each in call.repository.jobs(run)], "jobs")

    @route("GET", "actions/jobs/{job_id}")
    def get_job(self, call, job_id):
        return Reply(200, show_job(find_job(call, job_id)))

    @route("GET", "actions/jobs/{job_id}/logs")
    def get_log(self, call, job_id):
        return Reply(302, headers={"location": f"{self.storage_url}/log?repository={call.repository.id}&job={job_id}"})

    @route("GET", "git/ref/{ref}")
    def get_ref(self, call, ref):
        if sha := call.repository.branches().get(ref.removeprefix("heads/")):
            return Reply(200, {"ref": f"refs/{ref}", "object": {"type": "commit", "sha": sha}})
        return refuse(404, "Not Found")

    @route("GET", "branches/{branch}")
    def get_branch(self, call, branch):
        if branch in call.repository.branches():
            is_classic = call.repository.is_protected(branch)
            is_protected = is_classic or bool(self.rules)
            return Reply(200, {"name": branch, "protected": is_protected, "protection": {"enabled": is_classic}})
        return refuse(404, "Branch not found")

    @route("GET", "rules/branches/{branch}")
    def get_rules(self, call, branch):
        return Reply(200, [{"type": rule} for rule in self.rules])

    @route("DELETE", "git/refs/{ref}")
    def delete_ref(self, call, ref):
        return self.remove_branch(call, ref.removeprefix("heads/"), missing=refuse(422, "Reference does not exist"))


def invalid(message):
    return Reply(422, {"message": "Validation Failed", "errors": [{"code": "custom", "message": message}]})


def workflows(repository, sha):
    return set(git(repository.folder, "ls-tree", "-r", sha, ".github/workflows").splitlines())


def find(call, number):
    for pull in (False, True):
        if item := call.repository.items.get(Ref(number=number, pull=pull)):
            return item
    raise (
        refuse(410, "This issue was deleted")
        if Ref(number=number) in call.repository.deleted
        else refuse(404, "Not Found")
    )


def find_review(call, number, review_id):
    for event in find(call, number).events:
        if event.id == int(review_id) and event.verdict:
            return event
    raise refuse(404, "Not Found")


def find_job(call, job_id):
    for sha in list(call.repository.statuses):
        for job in jobs(call, sha):
            if job.id == int(job_id):
                return job
    raise refuse(404, "Not Found")


def in_state(call, items):
    return [
        item for item in items if call.query.get("state", "open") in ("all", item.state.replace("merged", "closed"))
    ]


def jobs(call, sha):
    """A check with a log is an Actions job; the others are commit statuses."""
    return [each for each in call.repository.statuses.get(sha, ()) if each.log is not None]


def link(call, item):
    return f"{call.repository.url}/{call.repository.name}/{'pull' if item.ref.pull else 'issues'}/{item.ref.number}"


def show_user(name):
    """An empty name is that of a deleted account."""
    return {"login": name} if name else None


def show_item(call, item):
    return {
        "number": item.ref.number,
        "node_id": f"{call.repository.id}:{item.ref.number}",
        "title": item.title,
        "body": item.body or None,
        "user": show_user(item.by),
        "html_url": link(call, item),
        "state": item.state.replace("merged", "closed"),
        "locked": item.locked,
        "labels": [{"name": name} for name in sorted(item.labels)],
        "assignees": [{"login": name} for name in sorted(item.assignees)],
        "created_at": timestamp(item.created_at),
        "updated_at": timestamp(item.updated_at),
    }


def show_issue(call, item):
    pull = {"pull_request": {"html_url": link(call, item)}} if item.ref.pull else {}
    return show_item(call, item) | rendered(call, item.body) | pull


def show_pull(call, item):
    owner, source = (item.source.name.partition("/")[0], item.source.id) if item.source else ("stranger", 1)
    return show_item(call, item) | {
        "draft": item.draft,
        "auto_merge": {"merge_method": "squash"} if item.auto_merge else None,
        "merged_at": timestamp(item.closed_at or item.updated_at) if item.state == "merged" else None,
        "closed_at": item.closed_at and timestamp(item.closed_at),
        "head": {"ref": item.head, "label": f"{owner}:{item.head}", "sha": item.read_head(), "repo": {"id": source}},
        "base": {"ref": item.base, "repo": {"id": call.repository.id}},
    }


def rendered(call, text):
    """The part of `body_html` that matters: links, which are signed for a private repository's attachments."""
    if call.request.headers.get("accept") != "application/vnd.github.full+json":
        return {}
    if call.repository.private:
        text = re.sub(r"/user-attachments/assets/([\w-]+)", r"/1/2-\1.png?jwt=signed", text)
    return {"body_html": "".join(f'<img src="{each}">' for each in re.findall(r"http[^\s\"')>]+", text))}


def show_comment(call, item, event):
    return rendered(call, event.body) | {
        "id": event.id,
        "user": show_user(event.by),
        "body": event.body,
        "html_url": f"{link(call, item)}#issuecomment-{event.id}",
        "created_at": timestamp(event.at),
        "updated_at": timestamp(event.edited_at or event.at),
    }


def show_lines(call, event):
    return [
        {
            "id": number,
            "pull_request_review_id": event.id,
            "user": {"login": "Copilot" if event.by == COPILOT else event.by},
            "path": path,
            "start_line": line_range(line)[0],
            "line": line_range(line)[1],
            "body": body,
            **rendered(call, body),
            **({"in_reply_to_id": event.thread} if event.thread else {}),
        }
        for number, (path, line, body) in enumerate(event.lines, event.id)
    ]


def show_review(call, item, event):
    return rendered(call, event.body) | {
        "node_id": f"{call.repository.id}:{event.id}",
        "id": event.id,
        "user": {"login": event.by},
        "state": event.verdict.upper(),
        "body": event.body,
        "html_url": f"{link(call, item)}#pullrequestreview-{event.id}",
        "submitted_at": timestamp(event.at),
    }


def show_event(call, item, event):
    """Return the schema's name and the content of a timeline entry."""
    shown = {"id": event.id, "event": event.kind, "actor": show_user(event.by), "created_at": timestamp(event.at)}
    match event.kind:
        case "commented":
            return "timeline-comment-event", shown | show_comment(call, item, event)
        case "labeled" | "unlabeled":
            return f"{event.kind}-issue-event", shown | {"label": {"name": event.target}}
        case "assigned" | "unassigned":
            return f"timeline-{event.kind}-issue-event", shown | {"assignee": {"login": event.target}}
        case "review_requested":
            return "review-requested-issue-event", shown | {"requested_reviewer": {"login": event.target}}
        case "renamed":
            return "renamed-issue-event", shown
        case "removed_from_merge_queue":
            return "state-change-issue-event", shown | {"node_id": f"{call.repository.id}:{event.id}"}
        case "reviewed":
            return "timeline-reviewed-event", show_review(call, item, event) | {"event": "reviewed"}
    return "state-change-issue-event", shown


def show_result(state):
    status = {"pending": "in_progress", "queued": "queued"}.get(state, "completed")
    return {"status": status, "conclusion": CONCLUSIONS[state]}


def show_run(call, run):
    states = {each.state for each in call.repository.jobs(run)}
    state = run.state or next((each for each in ("pending", *sorted(states - {"passed"})) if each in states), "passed")
    shown = show_result(state) | {
        "id": run.id,
        "name": run.workflow,
        "path": f".github/workflows/{run.workflow}.yml",
        "workflow_id": zlib.crc32(run.workflow.encode()),
        "event": run.event,
        "check_suite_id": run.id + 1,
    }
    made_up = {"name": "", "path": "BuildFailed", "workflow_id": 1, "conclusion": "startup_failure"}
    return shown | made_up if run.state == "unstarted" else shown


def show_any_job(job):
    completed_at = None if job.state == "pending" else timestamp(job.at)
    return {"id": job.id, "name": job.name, "completed_at": completed_at} | show_result(job.state)


def show_check_run(job):
    output = {
        "title": job.description or None,
        "summary": None,
        "annotations_count": len(job.annotations) + (job.state in REASONS),
    }
    shown = {"app": {"slug": "github-actions"}, "check_suite": {"id": job.run.id + 1}, "output": output}
    return show_any_job(job) | shown


def show_job(job):
    steps = [] if job.state in ("unstarted", "unapproved") else [{"name": "Set up job"}]
    shown = {"run_id": job.run.id, "labels": ["ubuntu-latest"], "steps": steps}
    return show_any_job(job) | shown
