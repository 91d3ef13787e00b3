"""A stand-in for GitLab, modelled on its API entities and system notes."""

import email
import re
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from email.utils import format_datetime
from urllib.parse import unquote

from postroom.forges.gitlab_notes import REVIEW_GAP
from postroom.forges.model import Ref
from standins.forges.driver import ACCOUNTS, git, line_range
from standins.forges.pushes import Refusal
from standins.forges.quota import HOUR_S, MINUTE_S
from standins.forges.simulated import REVIEW
from standins.forges.standin import StandIn, refuse, route
from standins.forges.web import Reply

ROLES = {"owner": {"access_level": 50}, "bot": {"access_level": 30}, "stranger": {"access_level": 20}}
STATES = {"pending": "running", "passed": "success", "failed": "failed", "cancelled": "canceled"}
FAILURE_REASONS = {"failed": "script_failure", "timed_out": "job_execution_timeout", "unstarted": "ci_quota_exceeded"}
SERVICE_ACCOUNT = "reviewer"
"""A developer whose record says that it is a bot."""
USERS = (*ACCOUNTS, SERVICE_ACCOUNT)
ROLES[SERVICE_ACCOUNT] = {"access_level": 30}
RESOURCES = {
    "issues": "Work Item",
    "pull_requests": "Merge Request",
    "actions": "Pipeline",
    "statuses": "Commit",
    "contents": "Branch",
}
SYSTEM_NOTES = {
    "renamed": "<p>changed title from a to b</p>",
    "convert_to_draft": "marked this merge request as **draft**",
    "edited": "changed the description",
    "assigned": "assigned to @{}",
    "unassigned": "unassigned @{}",
    "review_requested": "requested review from @{}",
    "approved": "approved this merge request",
    "changes_requested": "requested changes",
}


class GitLabServer(StandIn):
    kind = "gitlab"
    api = "/api/v4"
    owner = "owner/team"
    shared_numbers = False
    unauthorised = "401 Unauthorized"
    limits = {MINUTE_S: 100, HOUR_S: 5000}  # noqa: RUF012
    """Those of gitlab.com's free plan."""
    push_faults = (
        Refusal("pre-receive hook declined", "GitLab: Internal API unreachable"),
        Refusal("pre-receive hook declined", "GitLab: Internal API error (502)"),
    )
    areas = {  # noqa: RUF012
        "issues|labels": "issues",
        "merge_requests": "pull_requests",
        r"repository/commits/\w+/statuses|statuses": "statuses",
        "pipelines|jobs": "actions",
        "repository": "contents",
    }
    scope = "api"
    """With `granular`, tokens have `permissions` instead."""
    bridges_route = "trigger_jobs"
    """Before 19.2 it is `bridges`, which has been deprecated since."""
    settle_s = REVIEW_GAP.total_seconds() + 1
    """The clock jumps after a note on a merge request, so that tests need not wait for the rest of a review."""

    def touch(self, item, event):
        note = event.kind in ("commented", "reviewed", "replied")
        if not note or self.now() - item.updated_at > timedelta(minutes=1):  # GitLab's ThrottledTouch
            super().touch(item, event)
        if note and item.ref.pull:
            self.let_pass(self.settle_s)

    def is_metered(self, request):
        """A fetch or a push counts as one request."""
        return super().is_metered(request) or request.path.endswith(".git/info/refs")

    def throttle(self, window):
        reset = format_datetime(datetime.fromtimestamp(window.ends_at, UTC), usegmt=True)
        headers = {"retry-after": window.ends_at - int(self.now().timestamp()), "ratelimit-resettime": reset}
        return Reply(429, b"Retry later\n", headers | {"content-type": "text/plain"})

    def quota_headers(self, window):
        quota = {"limit": window.limit, "remaining": window.remaining, "observed": window.used, "reset": window.ends_at}
        return {f"ratelimit-{name}": value for name, value in quota.items()}

    def may_push(self, call, repository):
        is_allowed = self.scope in ("api", "write_repository")
        is_allowed |= self.scope == "granular" and self.permissions.get("contents") == "write"
        return is_allowed and super().may_push(call, repository)

    def start_review(self, repository, item):
        """One with `allow_failure`."""
        repository.add_job(item.sha, "failed", name=REVIEW)

    def check_token(self, call):
        """Raise the refusal of the caller's kind of token."""
        method = call.request.method
        if method != "GET" and (call.read_only or self.scope not in ("api", "granular")):
            raise Reply(403, {"error": "insufficient_scope", "scope": "api"})
        path = re.sub(".*/projects/[^/]+/?", "", call.request.path)
        if self.scope == "granular" and (lack := self.find_lack(method, path)):
            action = {"GET": "Read", "POST": "Create", "PUT": "Update", "DELETE": "Delete"}[method]
            description = (
                "Access denied: This operation requires a fine-grained personal access token with the following "
                f"project permissions: [{RESOURCES[lack[0]]}: {action}]."
            )
            raise Reply(403, {"error": "insufficient_granular_scope", "error_description": description})

    def upload_link(self, uuid, name):
        return f"{uuid.hex}/{name}", f"/uploads/{uuid.hex}/{name}"

    def select_repository(self, call, path):
        if not (found := re.fullmatch("/projects/([^/]+)(.*)", path)):
            return path
        call.repository = self.lookup(unquote(found[1]))
        if unquote(found[1]) == call.repository.former_name:
            if call.request.method != "GET":
                raise refuse(405, "Non GET methods are not allowed for moved projects")
            raise Reply(301, headers={"location": f"{self.url}{self.api}/projects/{call.repository.id}{found[2]}"})
        return found[2][1:]

    def handle(self, handler, call, arguments):
        self.check_token(call)
        if call.request.method != "GET" and call.repository.archived:
            raise refuse(403, "403 Forbidden")
        for name in ("body", "description") if call.request.headers.get("content-type") == "application/json" else ():
            assert not re.search(r"(?m)^/\w+( |$)", call.body.get(name, "")), "GitLab would run a quick action"
        return handler(self, call, *arguments)

    @route("GET", "/user")
    def get_user(self, call):
        return Reply(200, show_user(call.account))

    @route("GET", "/users")
    def list_users(self, call):
        return self.page(call, [show_user(name) for name in USERS if name == call.query.get("username", name).lower()])

    @route("GET", "/users/{user_id}")
    def get_other_user(self, call, user_id):
        name = USERS[int(user_id) - 1]
        return Reply(200, show_user(name) | {"bot": name == SERVICE_ACCOUNT})

    @route("GET", "/personal_access_tokens/self")
    def get_token(self, call):
        return Reply(200, {"scopes": ["read_api" if call.read_only else self.scope]})

    @route("GET", "")
    def get_project(self, call):
        project = {
            "id": call.repository.id,
            "builds_access_level": "enabled",
            "path_with_namespace": call.repository.name,
            "web_url": f"{self.url}/{call.repository.name}",
            "default_branch": "main",
            "visibility": "private" if call.repository.private else "public",
            "archived": call.repository.archived,
            "permissions": {"project_access": ROLES[call.account], "group_access": None},
        }
        project["issues_access_level"] = "enabled" if call.repository.has_issues else "disabled"
        project["merge_requests_access_level"] = "enabled" if call.repository.has_pulls else "disabled"
        if parent := call.repository.parent:
            project["forked_from_project"] = {"id": parent.id, "path_with_namespace": parent.name}
            project["permissions"]["project_access"] = role_in(call.repository, call.account)
        return Reply(200, project)

    @route("GET", "members/all/{user_id}")
    def get_member(self, call, user_id):
        role = role_in(call.repository, USERS[int(user_id) - 1])
        return Reply(200, role) if role else refuse(404, "404 Not found")

    @route("GET", "labels")
    def list_labels(self, call):
        return self.page(call, [{"name": name} for name in call.repository.labels()])

    @route("DELETE", "labels/{name}")
    def delete_label(self, call, name):
        return self.remove_label(call, name)

    @route("POST", "statuses/{sha}")
    def create_status(self, call, sha):
        if "statuses" in self.refused or not call.repository.lets_push(call.account):
            raise refuse(403, "403 Forbidden")
        [state] = [ours for ours, theirs in STATES.items() if theirs == call.body["state"]]
        call.repository.set_status(sha, state, name=call.body["name"], description=call.body["description"])
        return Reply(201, show_status(call.repository.statuses[sha][-1]))

    @route("POST", "issues")
    def create_issue(self, call):
        ref = call.repository.open_issue(call.body["title"], call.body["description"], by=call.account)
        return Reply(201, show_item(call, call.repository.items[ref]))

    @route("PUT", "issues/{iid}")
    def update_issue(self, call, number):
        item = find(call, "issues", number)
        if "add_labels" in call.body:
            call.repository.label(item.ref, call.body["add_labels"], by=call.account)
        if call.body.get("state_event") == "close":
            call.repository.close(item.ref, by=call.account)
        return Reply(200, show_item(call, item))

    @route("POST", "labels")
    def create_label(self, call):
        if not re.fullmatch("#[0-9a-f]{6}", call.body["color"]):
            raise refuse(400, {"color": ["must be a valid color code"]})
        call.repository.label_names.append(call.body["name"])
        return Reply(201, call.body)

    @route("GET", "(issues|merge_requests)")
    def list_items(self, call, kind):
        query = call.query
        items = call.repository.find(pull=kind != "issues", label=query.get("labels"), head=query.get("source_branch"))
        items = [item for item in items if query.get("target_branch") in (None, item.base)]
        since = datetime.fromisoformat(query.get("updated_after", "1970-01-01T00:00Z"))
        shown = [show_item(call, item) for item in items if item.updated_at >= since]
        return self.page(call, [each for each in shown if query.get("state") in (None, each["state"])])

    @route("GET", "(issues|merge_requests)/{iid}")
    def get_item(self, call, kind, number):
        item = find(call, kind, number)
        shown = show_item(call, item)
        if item.ref.pull:
            conflict = call.repository.find_conflict(item, shown["sha"])
            status = {None: "checking", True: "conflict", False: "mergeable"}[conflict]
            shown |= {"has_conflicts": bool(conflict), "detailed_merge_status": status}
            heads = [shown["sha"], *git(call.repository.folder, "rev-list", shown["sha"], "--not", "main").split()]
            runs = {
                run.id: show_pipeline(replace(call, repository=project), run)
                for project in {call.repository, item.source or call.repository}
                for run in project.runs
                if (run.merges or run.sha) in heads and not run.parent
            }
            if "runs" not in self.refused:
                shown["head_pipeline"] = runs[max(runs)] if runs else None
        return Reply(200, shown)

    @route("PUT", "merge_requests/{iid}")
    def update_merge_request(self, call, number):
        item = find(call, "merge_requests", number)
        if call.body.get("state_event") == "close":
            call.repository.close(item.ref, by=call.account)
        if "target_branch" in call.body:
            self.change_base(call, item, call.body["target_branch"])
        for id in call.body.get("reviewer_ids", ()):
            call.repository.request_review(item.ref, USERS[id - 1], by=call.account)
        call.repository.edit(item.ref, by=call.account, body=call.body.get("description", item.body))
        call.repository.edit(item.ref, by=call.account, title=call.body.get("title", item.title))
        return Reply(200, show_item(call, item))

    @route("GET", "issues/{iid}/closed_by")
    def list_closing(self, call, number):
        pulls = call.repository.referring(find(call, "issues", number).ref, r"(closes|fixes) ")
        return self.page(call, [show_item(call, each) for each in pulls])

    @route("GET", "issues/{iid}/links")
    def list_links(self, call, number):
        """Not paged. The type says what this issue does to the listed one."""
        own = find(call, "issues", number)
        links = [(other, other.items[ref], "is_blocked_by") for other, ref in own.blockers]
        for other in self.repositories:
            links += [(other, item, "blocks") for item in other.find() if (call.repository, own.ref) in item.blockers]
        shown = [
            show_item(replace(call, repository=other), item)
            | {"references": {"full": f"{other.name}{item.ref}"}, "link_type": kind}
            for other, item, kind in links
        ]
        return Reply(200, shown)

    @route("GET", "{kind}/{iid}/discussions")
    def list_discussions(self, call, kind, number):
        threads = {}
        for event in find(call, kind, number).events:
            for note in show_notes(event):
                threads.setdefault(event.thread or note["id"], []).append(note)
        return self.page(call, [{"id": f"{key:040x}", "notes": notes} for key, notes in threads.items()])

    @route("POST", "merge_requests/{iid}/discussions")
    def create_discussion(self, call, number):
        item = find(call, "merge_requests", number)
        position = call.body["position"]
        assert position.keys() >= {"base_sha", "start_sha", "head_sha", "position_type"}
        place = (position["new_path"], position["new_line"])
        if call.repository.diff_positions(item).get(place) != (position["old_path"], position.get("old_line")):
            raise refuse(400, '400 Bad request - Note {:line_code=>["must be a valid line code"]}')
        event = call.repository.record(item.ref, "replied", call.account, lines=((*place, call.body["body"]),))
        return Reply(201, {"id": f"{event.id:040x}", "notes": show_notes(event)})

    @route("POST", "{kind}/{iid}/notes/{note_id}/award_emoji")
    def award_emoji(self, call, kind, number, note_id):
        notes = [note for event in find(call, kind, number).events for note in show_notes(event)]
        if not any(note["id"] == int(note_id) and not note["system"] for note in notes):
            raise refuse(404, "404 Award Emoji Not Found")
        if not call.repository.add_reaction(note_id, call.account, call.body["name"]):
            raise refuse(404, "404 Award Emoji Name has already been taken Not Found")
        return Reply(201, call.body)

    @route("POST", "uploads")
    def create_upload(self, call):
        head = f"content-type: {call.request.headers['content-type']}\r\n\r\n"
        [part] = email.message_from_bytes(head.encode() + call.request.body).get_payload()
        assert part.get_param("name", header="content-disposition") == "file"
        return Reply(201, {"url": call.repository.upload(None, part.get_payload(decode=True), part.get_filename())})

    @route("GET", "uploads/{secret}/{filename}")
    def get_upload(self, call, secret, name):
        content = call.repository.uploads.get(f"{secret}/{name}")
        return refuse(404, "404 Not found") if content is None else Reply(200, content)

    @route("GET", "{kind}/{iid}/resource_label_events")
    def list_label_events(self, call, kind, number):
        actions = {"labeled": "add", "unlabeled": "remove"}
        events = [each for each in find(call, kind, number).events if each.kind in actions]
        return self.page(
            call, [show_event(each, action=actions[each.kind], label={"name": each.target}) for each in events]
        )

    @route("GET", "{kind}/{iid}/resource_state_events")
    def list_state_events(self, call, kind, number):
        events = [each for each in find(call, kind, number).events if each.kind in ("closed", "reopened", "merged")]
        return self.page(call, [show_event(each, state=each.kind) for each in events])

    @route("GET", "{kind}/{iid}/notes")
    def list_notes(self, call, kind, number):
        notes = [note for event in find(call, kind, number).events for note in show_notes(event)]
        return self.page(call, notes if call.query.get("sort") == "asc" else notes[::-1])

    @route("POST", "{kind}/{iid}/notes")
    def create_note(self, call, kind, number):
        item = find(call, kind, number)
        if item.locked and call.account == "stranger":
            raise refuse(403, "403 Forbidden")
        event = call.repository.record(item.ref, "commented", call.account, body=call.body["body"])
        return Reply(201, show_notes(event)[0])

    @route("PUT", "{kind}/{iid}/notes/{note_id}")
    def update_note(self, call, kind, number, note_id):
        item, event = self.change_comment(call, note_id)
        assert item is find(call, kind, number), "the note belongs to another issue"
        return Reply(200, show_notes(event)[0])

    @route("POST", "merge_requests")
    def create_merge_request(self, call):
        """The path names the source project."""
        source, head, base = call.repository, call.body["source_branch"], call.body["target_branch"]
        target = self.lookup(str(call.body.get("target_project_id", source.id)))
        if target.find(head=head, base=base, state="open", source=source):
            raise refuse(409, ["Another open merge request already exists for this source branch"])
        if not source.known_head(head, source.branches().get(head)):
            raise refuse(400, {"source_branch": ["does not exist"]})
        title, body = call.body["title"], call.body["description"]
        ref = target.open_pull(head, title, body, by=call.account, base=base, source=source)
        if self.reviews:
            self.start_review(target, target.items[ref])
        return Reply(201, show_item(replace(call, repository=target), target.items[ref]))

    @route("GET", "repository/commits/{sha}/statuses")
    def list_statuses(self, call, sha):
        """Child pipelines are left out."""
        if "statuses" in self.refused:
            raise refuse(403, "403 Forbidden")
        statuses = [each for each in call.repository.statuses.get(sha, ()) if not (each.run and each.run.parent)]
        return self.page(
            call,
            [show_status(each) | {"description": each.description or None, "target_url": None} for each in statuses],
        )

    @route("GET", "repository/commits/{sha}")
    def get_commit(self, call, sha):
        [head] = {run.merges for run in call.repository.runs if run.sha == sha}
        return Reply(200, {"id": sha, "parent_ids": [call.repository.branches()["main"], head]})

    @route("GET", "pipelines")
    def list_pipelines(self, call):
        if "runs" in self.refused:
            raise refuse(403, "403 Forbidden")
        runs = [each for each in call.repository.runs if each.sha == call.query["sha"] and not each.parent]
        return self.page(call, [show_pipeline(call, each) for each in reversed(runs)])

    @route("GET", "pipelines/{pipeline_id}")
    def get_pipeline(self, call, run_id):
        run = find_run(call, run_id)
        errors = "jobs:test config contains unknown keys: scrip" if run.state == "invalid" else None
        return Reply(200, show_pipeline(call, run) | {"yaml_errors": errors})

    @route("GET", "pipelines/{pipeline_id}/jobs")
    def list_jobs(self, call, run_id):
        return self.page(call, [show_job(each) for each in call.repository.jobs(find_run(call, run_id))])

    @route("GET", "pipelines/{pipeline_id}/(bridges|trigger_jobs)")
    def list_bridges(self, call, run_id, name):
        if name != self.bridges_route:
            raise Reply(404, {"error": "404 Not Found"})
        return self.page(call, [show_bridge(call, each) for each in children(call, find_run(call, run_id))])

    @route("GET", "jobs/{job_id}/trace")
    def get_trace(self, call, job_id):
        return self.job_log(call.repository, job_id, missing=refuse(404, "404 Not found"))

    @route("GET", "repository/branches/{branch}")
    def get_branch(self, call, branch):
        sha = call.repository.branches().get(branch)
        shown = {"name": branch, "commit": {"id": sha}, "protected": call.repository.is_protected(branch)}
        return Reply(200, shown) if sha else refuse(404, "404 Branch Not Found")

    @route("DELETE", "repository/branches/{branch}")
    def delete_branch(self, call, branch):
        return self.remove_branch(call, branch, missing=refuse(404, "404 Branch Not Found"))


def find(call, kind, number):
    if item := call.repository.items.get(Ref(number=number, pull=kind == "merge_requests")):
        return item
    raise refuse(404, "404 Not found")


def role_in(repository, account):
    if repository.parent:
        return ROLES["owner"] if repository.lets_push(account) else None
    return ROLES[account]


def show_user(name):
    return {"id": USERS.index(name) + 1, "username": name}


def show_item(call, item):
    repository, kind = call.repository, "merge_requests" if item.ref.pull else "work_items"
    shown = {
        "iid": item.ref.number,
        "title": item.title,
        "description": item.body or None,
        "author": show_user(item.by),
        "web_url": f"{repository.url}/{repository.name}/-/{kind}/{item.ref.number}",
        "state": item.state.replace("open", "opened"),
        "confidential": item.confidential,
        "discussion_locked": item.locked or None,
        "labels": sorted(item.labels),
        "assignees": [show_user(name) for name in sorted(item.assignees)],
        "created_at": item.created_at.isoformat(),
        "updated_at": item.updated_at.isoformat(),
    }
    if item.ref.pull:
        shown |= {
            "source_branch": item.head,
            "target_branch": item.base,
            "sha": item.read_head(),
            "reviewers": None,
            "merge_when_pipeline_succeeds": item.auto_merge,
            "draft": item.title.startswith("Draft:"),
        }
        shown |= {"source_project_id": item.source.id if item.source else 1, "target_project_id": repository.id}
        base = repository.branches().get(item.base)
        shown["diff_refs"] = {"base_sha": base, "start_sha": base, "head_sha": shown["sha"]}
        shown |= {"has_conflicts": False, "detailed_merge_status": "unchecked"}
        at = item.closed_at and item.closed_at.isoformat()
        shown |= {
            "merged_at": at if item.state == "merged" else None,
            "closed_at": at if item.state == "closed" else None,
        }
    return shown


def show_event(event, **fields):
    return {"id": event.id, "user": show_user(event.by), "created_at": event.at.isoformat(), **fields}


def find_run(call, run_id):
    [run] = [each for each in call.repository.runs if each.id == int(run_id)]
    return run


def children(call, run):
    return [each for each in call.repository.runs if each.parent is run]


def show_pipeline(call, run):
    states = {STATES.get(each.state, "failed") for each in call.repository.jobs(run) if each.name != REVIEW}
    states |= {show_pipeline(call, each)["status"] for each in children(call, run)}
    state = next((each for each in ("running", "failed", "canceled") if each in states), "success")
    return {
        "id": run.id,
        "project_id": call.repository.id,
        "sha": run.sha,
        "ref": "refs/merge-requests/1/merge" if run.merges else "work",
        "status": STATES.get(run.state, "failed") if run.state else state,
        "source": "parent_pipeline" if run.parent else "push",
        "web_url": f"{call.repository.url}/{call.repository.name}/-/pipelines/{run.id}",
    }


def show_status(status):
    shown = {"id": status.id, "name": status.name, "status": STATES.get(status.state, "failed")}
    return shown | {"allow_failure": status.name == REVIEW}


def show_job(job):
    shown = show_status(job) | {
        "web_url": None,
        "started_at": None if job.state == "unstarted" else "2026-01-01T00:00Z",
        "finished_at": None if job.state == "pending" else job.at.isoformat(),
    }
    return shown | ({"failure_reason": FAILURE_REASONS[job.state]} if job.state in FAILURE_REASONS else {})


def show_bridge(call, child):
    """As with `strategy: depend`, the bridge mirrors its pipeline."""
    downstream = show_pipeline(call, child)
    shown = {"id": child.id, "name": child.workflow, "status": downstream["status"], "allow_failure": False}
    return shown | {"pipeline": show_pipeline(call, child.parent), "downstream_pipeline": downstream}


def show_position(path, first, last):
    line_range = {"start": {"new_line": first or last, "old_line": None}, "end": {"new_line": last, "old_line": None}}
    return {"old_path": path, "new_path": path, "new_line": last, "line_range": line_range}


def show_notes(event):
    notes = [
        {"type": "DiffNote", "body": body, "position": show_position(path, *line_range(line))}
        for path, line, body in event.lines
    ]
    if event.body:
        notes.append({"body": event.body})
    if text := SYSTEM_NOTES.get(event.verdict or event.kind):
        notes.append({"body": text.format(event.target), "system": True})
    common = {"author": show_user(event.by), "type": None, "system": False, "internal": False}
    common |= {"created_at": event.at.isoformat(), "updated_at": (event.edited_at or event.at).isoformat()}
    return [common | note | {"id": number} for number, note in enumerate(notes, event.id)]
