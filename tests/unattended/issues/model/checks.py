"""What must hold at rest. A forge's times are whole seconds, so a tie may go either way."""

import math
import re
from collections import Counter
from dataclasses import dataclass, field

from unattended.issues.model.costs import find_surrenders, find_waste
from unattended.issues.model.history import ISSUE_CLOSED, LABEL_OFF, PULL_ENDED, UNACKNOWLEDGED, WITHDRAWALS
from unattended.issues.model.people import brief

SLACK_S = 1


@dataclass
class Verdict:
    faults: list[tuple[str, str]] = field(default_factory=list)
    """Each with its kind and its details."""
    totals: Counter = field(default_factory=Counter)


def judge(outcome):
    verdict = count(outcome)
    for opening in [] if outcome.error else outcome.history.find("open"):
        verdict.faults += _Issue(outcome, opening, verdict.totals).faults()
    return verdict


def count(outcome):
    """Return the totals, and the faults of the daemon as a whole."""
    verdict, history = Verdict(), outcome.history
    verdict.totals.update(f"act: {each.kind}" for each in history.entries if each.by in ("owner", "stranger"))
    verdict.totals.update(
        {
            "acts": verdict.totals.total(),
            "kills": len(history.find("kill")),
            "lost requests": len(history.find("lose", note="the request")),
            "lost responses": len(history.find("lose", note="the response")),
            "spent quotas": len(history.find("spend the quota")),
            "failed jobs": len(history.find("fail")),
            "runs": len(history.find("run")),
            "pull requests": len(history.find("pull")),
        }
    )
    verdict.totals.update(f"disposition: {each['disposition']}" for each in outcome.requests)
    if "Traceback" in outcome.log:
        verdict.faults.append(("traceback", "see the daemon's log"))
    if outcome.error:
        verdict.faults.append(("no rest", outcome.error))
    verdict.faults += [*find_waste(history), *find_surrenders(outcome.todos)]
    return verdict


def describe(outcome, verdict):
    """Return a failed trial as text."""
    requests = [
        f"{each['key']} {each['disposition']} {(each['todo_id'] or '')[-8:]} {each['reason']}"
        + " (pending)" * each["is_pending"]
        for each in outcome.requests
    ]
    todos = [
        f"{each['id'][-8:]} {each['kind']} {each['subject']} {each['reason'] or each['blocked'] or each['state']}"
        f" {each['note'] or ''}"
        for each in outcome.todos
        if each["queue"] != "_outbox" or each["state"] != "done"
    ]
    sections = {
        "Faults": [f"{kind}: {details}" for kind, details in verdict.faults],
        "History": str(outcome.history).splitlines(),
        "Dispositions": requests,
        "Todos": todos,
        "Problems": [f"{each['what']}: {each['why']}" for each in outcome.problems],
        "Log": [line for line in outcome.log.splitlines() if not line.startswith("Postroom listens")][-40:],
    }
    return "\n".join("\n  ".join([f"{name}:", *lines]) for name, lines in sections.items() if lines)


class _Issue:
    def __init__(self, outcome, opening, totals):
        self.outcome, self.history, self.opening, self.totals = outcome, outcome.history, opening, totals
        self.issue = opening.issue

    def faults(self):
        for each in self._find("label", "comment", "review", by="owner"):
            if fault := self._check_request(each):
                noun = "label" if each.kind == "label" else "feedback" if each.pull else "issue comment"
                noun = "approval" if each.note == "approved" else noun
                yield f"{noun} {fault[0]}", f"entry {each.number} ({each}) {fault[1]}".strip()
        yield from self._check_pulls()
        yield from self._check_tasks()
        yield from find_restored(self.history, self.issue)

    def _find(self, *kinds, **fields):
        return self.history.find(*kinds, issue=self.issue, **fields)

    # Each trusted request has one disposition, and reaches an agent unless it is declined or withdrawn.

    def _check_request(self, request):
        place = re.escape(str((request.pull or self.issue).number))
        rows = [each for each in self.outcome.requests if re.search(rf"[#!]{place}:\w+:{request.id}$", each["key"])]
        if len(rows) != 1:
            return ("without one disposition", f"has {len(rows)}") if rows or self._is_request(request) else None
        [row] = rows
        decided_at = row["decided_at"] / 1000
        if row["disposition"] == "declined":
            grounds = self._grounds(request, decided_at)
            is_right = any(holds and re.search(pattern, row["reason"]) for pattern, holds in grounds.items())
            return None if is_right else ("wrongly declined", row["reason"])
        if row["is_pending"]:
            return None if self._takes_problem_exit("requests") else ("still pending", "")
        return self._check_delivery(request, decided_at, has_joined=row["disposition"] == "joined")

    def _is_request(self, entry):
        """A comment on the issue is one if it is later than whatever caused the first run."""
        if entry.kind == "label" or entry.pull:
            return True
        runs = self._find("run")
        causes = [each for each in self._find("label", "reopen", "assign") if runs and each.number < runs[0].number]
        return bool(causes) and (entry.number > runs[0].number or not causes[-1].may_follow(entry))

    def _grounds(self, request, decided_at):
        """Map the reasons for a decline to whether they held between a request and its decision."""
        history, period = self.history, (request.at, decided_at + SLACK_S)
        later = [each for each in self._find(*WITHDRAWALS) if each.may_follow(request) and each.at <= period[1]]
        if request.pull:
            has_ended = history.holds(PULL_ENDED, *period, pull=request.pull)
        else:  # a request on the issue after the end of a pull request starts over
            has_ended = any(each.pull for each in later)
        return {
            r"the label \S+ (was removed|is required)|neither the label": history.holds(
                LABEL_OFF, *period, issue=self.issue
            ),
            r"#\d+ (was|is) closed": history.holds(ISSUE_CLOSED, *period, issue=self.issue),
            "the pull request was (closed|merged)": has_ended,
            "todo was cancelled": bool(later),
            "is not approved": self._may_need_approval(until=period[1]),
        }

    def _check_delivery(self, request, decided_at, *, has_joined=False):
        """Once the daemon has come to rest, a withdrawal excuses only what may have been waiting for approval."""
        runs = self._find("run")
        if request.kind == "label":
            texts = {each.token for each in self._find("open", "edit")}
            has_arrived = any(each.lines & texts and (has_joined or each.number > request.number) for each in runs)
        else:
            has_arrived = any(request.token in each.lines for each in runs)
        rest = next((each.at for each in self.history.find("rest") if each.at > decided_at), math.inf)
        until = math.inf if self._may_need_approval(until=rest) else rest
        is_withdrawn = any(each.may_follow(request) and each.at < until for each in self._find(*WITHDRAWALS))
        self.totals["requests: " + ("received" if has_arrived else "withdrawn" if is_withdrawn else "neither")] += 1
        return None if has_arrived or is_withdrawn or self._takes_problem_exit("requests") else ("lost", "")

    # A wanted issue has one open pull request.

    def _check_pulls(self):
        pulls = self.history.open_pulls(self.issue)
        if len(pulls) > 1:
            yield "two pull requests", f"issue {self.issue.number}"
        if any(self.history.holds(state, issue=self.issue) for state in (LABEL_OFF, ISSUE_CLOSED)):
            return
        asked = self._find("label", "reopen")[-1]
        if pulls or not any(each.may_follow(asked) for each in self._find("close pull", "merge")):
            self.totals["wanted issues"] += 1
            if not (pulls or self._takes_problem_exit("wanted issues")):
                yield "no pull request", f"issue {self.issue.number}, asked for in entry {asked.number}"

    def _takes_problem_exit(self, what):
        """Return whether `status` names a problem that holds up this issue. The model must agree with an approval."""
        todos = [each for each in self.outcome.todos if (each["subject"] or "").endswith(str(self.issue))]
        kinds = {each["kind"] for each in self.outcome.problems}
        waits = any(each["blocked"] == "approval" and not each["reason"] for each in todos)
        if "approval" in kinds and waits and self._may_need_approval():
            kind = "approval"
        elif "dead" in kinds and any(each["reason"] not in (None, "cancelled") for each in todos):
            kind = "dead letter"
        else:
            return False
        self.totals[f"problem exits of {what}: {kind}"] += 1
        return True

    def _may_need_approval(self, until=math.inf):
        """Only a label approves a stranger's issue, and only if the text has not changed since."""
        if self.opening.by != "stranger":
            return False
        asks = [each for each in self._find("label", "reopen") if each.at <= until]
        return not asks or asks[-1].kind != "label" or any(each.may_follow(asks[-1]) for each in self._find("edit"))

    # No untrusted text is in a task.

    def _check_tasks(self):
        texts = self.history.find("open", "edit", "comment", "edit comment", "review", by="stranger")
        for run in self._find("run"):
            labels = [each for each in self._find("label") if each.number < run.number]
            for text in [each for each in texts if each.token in run.lines]:
                is_reporters = self.opening.by == "stranger" and text.issue == self.issue and not text.pull
                if not (is_reporters and any(each.may_follow(text) for each in labels)):
                    yield "untrusted text", f"entry {run.number} has {text.token} of entry {text.number}"


def find_restored(history, issue):
    """What a person removed stays removed."""
    pushes = history.find("push", by="bot", issue=issue)
    for rewrite in history.find("rewrite", issue=issue):
        if push := next((each for each in pushes if each.number > rewrite.number and each.lines & rewrite.lines), None):
            restored = push.lines & rewrite.lines
            first = next(each for each in [*pushes, push] if each.lines & restored)
            kind = "removal undone" + " after an unacknowledged push" * (first.note == UNACKNOWLEDGED)
            yield kind, f"entry {push.number} restores {brief(restored)}, removed in entry {rewrite.number}"
