"""A stand-in for GitHub Enterprise Server. Each routed request and its reply are validated in `openapi.py`."""

import re
from contextlib import contextmanager

from postroom.forges.forge import timestamp
from postroom.forges.model import Ref
from standins.forges import openapi
from standins.forges.standin import StandIn, refuse, route
from standins.forges.web import Reply, serve

STATES = {"pending": "pending", "passed": "success", "failed": "failure"}
NOT_ACCESSIBLE = "Resource not accessible by personal access token"


class GitHubServer(StandIn):
    kind = "github"
    api = "/api/v3"
    owner = "owner"
    shared_numbers = True
    unauthorised = "Bad credentials"
    quota_prefix = "x-ratelimit-"
    fine_grained = False
    """Whether tokens have no scopes header and no access to check runs."""

    @classmethod
    @contextmanager
    def serve(cls):
        with super().serve() as server, serve(server.storage) as server.storage_url:
            yield server

    def storage(self, request):
        """The separate host that serves logs."""
        assert "authorization" not in request.headers
        return self.job_log(self.lookup(request.query["repository"]), request.query["job"])

    def last_edit(self, request):
        """Answer the client's only GraphQL query, which the OpenAPI description does not cover."""
        call = self._authenticate(request)
        repository, number = call.body["variables"]["id"].split(":")
        call.repository = self.lookup(repository)
        edits = [timestamp(each.at) for each in find(call, number).events if each.kind == "edited"]
        return Reply(200, {"data": {"node": {"lastEditedAt": max(edits, default=None)}}})

    def answer(self, request):
        reply = self.last_edit(request) if request.path == "/api/graphql" else super().answer(request)
        reply.headers["x-github-request-id"] = len(self.requests)
        return reply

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
            if method != "GET" and call.read_only:
                raise refuse(403, NOT_ACCESSIBLE)
            if method != "GET" and call.repository.archived:
                raise refuse(403, "Repository was archived so is read-only.")
            if call.request.body and len(call.body.get("body", "")) > 65_536:
                raise invalid("Body is too long (maximum is 65536 characters)")
            reply = handler(self, call, *arguments)
        except Reply as refusal:
            reply = refusal
        if not self.fine_grained:
            reply.headers["x-oauth-scopes"] = "read:user" if call.read_only else "read:org, repo"
        return openapi.complete_reply(template, call.request, reply)

    @route("GET", "/user")
    def get_user(self, call):
        return Reply(200, {"login": call.account, "user_view_type": "private"})

    @route("GET", "")
    def get_repository(self, call):
        repository = call.repository
        rights = {"admin": call.account == "owner", "push": call.account != "stranger", "pull": True}
        shown = {"id": repository.id, "full_name": repository.name, "html_url": f"{self.url}/{repository.name}"}
        return Reply(200, shown | {"default_branch": "main", "archived": repository.archived, "permissions": rights})

    @route("GET", "collaborators/{username}/permission")
    def get_permission(self, call, name):
        permission = {"owner": "admin", "bot": "write", "stranger": "read"}.get(name.lower())
        return Reply(200, {"permission": permission}) if permission else refuse(404, f"{name} is not a user")

    @route("GET", "labels")
    def list_labels(self, call):
        return self.page(call, [{"name": name} for name in call.repository.labels()])

    @route("POST", "labels")
    def create_label(self, call):
        if not re.fullmatch("[0-9a-f]{6}", call.body["color"]):
            raise invalid("color is invalid")
        call.repository.label_names.append(call.body["name"])
        return Reply(201, call.body)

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
        return self.page(call, entries)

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
        pulls = [show_pull(call, item) for item in in_state(call, call.repository.find(pull=True))]
        return self.page(call, [each for each in pulls if call.query.get("head") in (None, each["head"]["label"])])

    @route("POST", "pulls")
    def create_pull(self, call):
        repository, head, base = call.repository, call.body["head"], call.body["base"]
        branches = repository.branches()
        if repository.find(head=head, base=base, state="open", fork=False):
            raise invalid(f"A pull request already exists for owner:{head}.")
        if not {head, base} <= branches.keys() or branches[head] == branches[base]:
            raise invalid(f"No commits between {base} and {head}")
        return Reply(201, show_pull(call, repository.items[repository.open_pull(by=call.account, **call.body)]))

    @route("GET", "pulls/{pull_number}")
    def get_pull(self, call, number):
        if not (item := find(call, number)).ref.pull:
            raise refuse(404, "Not Found")
        return Reply(200, show_pull(call, item) | {"mergeable": bool(call.repository.merged_tree(item))})

    @route("GET", "pulls/{pull_number}/reviews")
    def list_reviews(self, call, number):
        item = find(call, number)
        return self.page(call, [show_review(call, item, each) for each in item.events if each.verdict])

    @route("GET", "pulls/{pull_number}/comments")
    def list_line_comments(self, call, number):
        comments = [
            {"pull_request_review_id": event.id, "user": {"login": event.by}, "path": path, "line": line, "body": body}
            for event in find(call, number).events
            for path, line, body in event.lines
        ]
        return self.page(call, comments)

    @route("GET", "commits/{ref}/status")
    def list_statuses(self, call, sha):
        statuses = [
            {"id": each.id, "context": each.name, "state": STATES[each.state], "description": each.description}
            for each in call.repository.statuses.get(sha, ())
            if each.log is None
        ]
        return self.page(call, statuses, "statuses")

    @route("GET", "commits/{ref}/check-runs")
    def list_check_runs(self, call, sha):
        if self.fine_grained:
            raise refuse(403, NOT_ACCESSIBLE)
        app = {"slug": "github-actions"}
        runs = [show_job(each) | {"app": app, "output": {"title": each.description}} for each in jobs(call, sha)]
        return self.page(call, runs, "check_runs")

    @route("GET", "actions/runs")
    def list_runs(self, call):
        return self.page(call, [{"id": each.id} for each in jobs(call, call.query["head_sha"])], "workflow_runs")

    @route("GET", "actions/runs/{run_id}/jobs")
    def list_jobs(self, call, run_id):
        found = [each for sha in list(call.repository.statuses) for each in jobs(call, sha) if each.id == int(run_id)]
        return self.page(call, [show_job(each) for each in found], "jobs")

    @route("GET", "actions/jobs/{job_id}/logs")
    def get_log(self, call, job_id):
        return Reply(302, headers={"location": f"{self.storage_url}/log?repository={call.repository.id}&job={job_id}"})

    @route("DELETE", "git/refs/{ref}")
    def delete_ref(self, call, ref):
        return self.remove_branch(call, ref.removeprefix("heads/"), missing=refuse(422, "Reference does not exist"))


def invalid(message):
    return Reply(422, {"message": "Validation Failed", "errors": [{"code": "custom", "message": message}]})


def find(call, number):
    for pull in (False, True):
        if item := call.repository.items.get(Ref(number=number, pull=pull)):
            return item
    raise (
        refuse(410, "This issue was deleted")
        if Ref(number=number) in call.repository.deleted
        else refuse(404, "Not Found")
    )


def in_state(call, items):
    return [
        item for item in items if call.query.get("state", "open") in ("all", item.state.replace("merged", "closed"))
    ]


def jobs(call, sha):
    """A check with a log is an Actions job; the others are commit statuses."""
    return [each for each in call.repository.statuses.get(sha, ()) if each.log is not None]


def link(call, item):
    return f"{call.repository.url}/{call.repository.name}/{'pull' if item.ref.pull else 'issues'}/{item.ref.number}"


def show_item(call, item):
    return {
        "number": item.ref.number,
        "node_id": f"{call.repository.id}:{item.ref.number}",
        "title": item.title,
        "body": item.body or None,
        "user": {"login": item.by},
        "html_url": link(call, item),
        "state": item.state.replace("merged", "closed"),
        "locked": item.locked,
        "labels": [{"name": name} for name in sorted(item.labels)],
        "assignees": [{"login": name} for name in sorted(item.assignees)],
        "created_at": timestamp(item.created_at),
        "updated_at": timestamp(item.updated_at),
    }


def show_issue(call, item):
    return show_item(call, item) | ({"pull_request": {"html_url": link(call, item)}} if item.ref.pull else {})


def show_pull(call, item):
    owner, source = ("stranger", 1) if item.fork else ("owner", call.repository.id)
    return show_item(call, item) | {
        "draft": False,
        "merged_at": timestamp(item.updated_at) if item.state == "merged" else None,
        "head": {"ref": item.head, "label": f"{owner}:{item.head}", "sha": item.sha, "repo": {"id": source}},
        "base": {"ref": item.base, "repo": {"id": call.repository.id}},
    }


def show_comment(call, item, event):
    return {
        "id": event.id,
        "user": {"login": event.by},
        "body": event.body,
        "html_url": f"{link(call, item)}#issuecomment-{event.id}",
        "created_at": timestamp(event.at),
        "updated_at": timestamp(event.edited_at or event.at),
    }


def show_review(call, item, event):
    return {
        "id": event.id,
        "user": {"login": event.by},
        "state": event.verdict.upper(),
        "body": event.body,
        "html_url": f"{link(call, item)}#pullrequestreview-{event.id}",
        "submitted_at": timestamp(event.at),
    }


def show_event(call, item, event):
    """Return the schema's name and the content of a timeline entry."""
    shown = {"id": event.id, "event": event.kind, "actor": {"login": event.by}, "created_at": timestamp(event.at)}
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
        case "reviewed":
            return "timeline-reviewed-event", show_review(call, item, event) | {"event": "reviewed"}
    return "state-change-issue-event", shown


def show_job(status):
    phase, conclusion = ("in_progress", None) if status.state == "pending" else ("completed", STATES[status.state])
    return {"id": status.id, "name": status.name, "status": phase, "conclusion": conclusion}
