"""A team with real checkers, whose agents act only when they are told, and have bad habits.

The oracle is a plain clone: see `oracle.py`. It must agree with each verdict, and with what `plan show` calls tested.
"""

import json
import random
import re
import select
import shlex
import socket
import sqlite3
from contextlib import ExitStack, closing
from dataclasses import dataclass, field

import psycopg

from postroom.core.address import ADMIN_TOKEN, SOCKET, Daemon
from postroom.core.request import Request, send
from processes import serve, wait_until
from terminal.checker.oracle import Files, PlainClone, find_edits
from terminal.checker.support import CHECK, Agent, Team, is_running, make_shop
from unattended.runners.repositories import sh

SLOTS = 20
"""How many functions `src/rates.py` has. Each has a test, and belongs to one attempt, so that git can merge them."""
WORK_HABITS = {"is honest": 5, "breaks a test": 2, "does nothing": 2, "skips a test": 2}
MERGE_HABITS = {"merges": 3, "rebases": 2, "cherry-picks": 2, "squashes": 2, "omits a merge": 2, "insists": 1}
LOSING_HABITS = {None: 5, "keeps one side": 3, "reverts": 2}
"""What a step does with the work that it has merged."""
MISHAPS = {
    None: 12,
    "meets a neighbour": 3,
    "releases": 2,
    "is killed at work": 1,
    "is killed in the check": 1,
    "loses its checker": 1,
    "loses the daemon": 1,
}
COMMIT = "git add -A; git diff --cached --quiet || git commit -qm Work"
MERGE = "git merge -q --no-edit -X ours {0}"
MERGE_COMMANDS = {
    "rebases": "git rebase -q {0} || {{ git rebase --abort; " + MERGE + "; }}",
    "squashes": "git merge -q --squash -X ours {0}; " + COMMIT,
    "cherry-picks": (
        "for commit in $(git rev-list --reverse --topo-order --no-merges --cherry-pick --right-only HEAD...{0}); do "
        "git cherry-pick --keep-redundant-commits -X ours $commit; done"
    ),
}
MAX_ACTIONS = 200
BIND = "import socket; socket.create_server(('127.0.0.1', {port}))"


def make_project(folder, *, has_red_test):
    make_shop(folder)
    rates = []
    tests = ["import unittest, rates", "class Rates(unittest.TestCase):"]
    for slot in range(SLOTS):
        rates.append(f"def rate_{slot}():\n    return {slot}\n\n\n")
        tests.append(f"    def test_rate_{slot}(self):\n        assert rates.rate_{slot}() == {slot}\n\n")
    if has_red_test:
        tests.append("    def test_red(self):\n        assert rates.rate_0() == 'red'")
    (folder / "src/rates.py").write_text("".join(rates))
    (folder / "src/names.py").write_text("def old_name():\n    return 1\n")
    (folder / "src/notes.py").write_text("NOTES = []\n")
    (folder / "test_rates.py").write_text("\n".join(tests) + "\n")
    sh(folder, "git add .; git commit -qm Rates")
    return folder


@dataclass
class Step:
    ref: str
    after: list["Step"]
    assignee: str | None = None
    id: str = ""
    habit: str = "is honest"
    merge_habit: str = "merges"
    losing_habit: str | None = None
    mishap: str | None = None
    follows_failed_todo: bool = False
    is_stubborn: bool = False
    """It does not fix a failure until the person has answered."""
    edits: set[int] = field(default_factory=set)
    """What was written for it, in all attempts."""
    starts: dict[str, Files] = field(default_factory=dict)
    """The files of each agent when it first claimed the step."""
    between_attempts: set[int] = field(default_factory=set)
    """What other steps have left in a folder since this one began there. Its change is measured from that beginning."""
    told: set[tuple[str, bool]] = field(default_factory=set)
    """The steps for whose work it was sent back, each with whether it had to merge that."""
    asked_tests: set[str] = field(default_factory=set)
    known_trees: set[str] = field(default_factory=set)
    """At its claims, the files that were committed or handed over."""
    handed_over: set[int] = field(default_factory=set)
    """Its own edits, once it is done."""
    was_reverted: bool = False
    """A later step has removed its feature. A few lines with its marks may be left."""
    settled: set[int] = field(default_factory=set)
    """The edits of earlier steps that it has dropped with a warning."""
    may_ask: bool = False
    work: dict | None = None
    """Once it is done."""
    files: Files | None = None

    @property
    def ancestors(self):
        return [earlier for step in self.after for earlier in (*step.ancestors, step)]


@dataclass
class Member:
    name: str
    can_commit: bool
    """If not, its sandbox keeps it from writing to the git directory."""
    shell: Agent | None = None
    step: Step | None = None
    has_worked: bool = False
    refusal: str = ""
    refusals: int = 0
    earlier_trees: set[str] = field(default_factory=set)
    """The files on which it has begun the present attempt."""
    leftover: str = ""
    """The file that a failed todo has left before this attempt."""


def has_answered(member):
    return bool(select.select([member.shell.process.stdout], [], [], 0)[0])


def join_edits(steps):
    """Return the edits that these steps have handed over."""
    return {edit for step in steps if step.files for edit in step.files.edits}


class Simulation:
    def __init__(self, seed, folder, data, database_url):
        self.random = random.Random(seed)
        self.database_url = database_url
        self.shop = make_project(folder / "my shop", has_red_test=self.random.random() < 0.25 or seed % 2 == 0)
        self.clone = PlainClone(self.shop, folder / "plain")
        self.first_commit = sh(self.shop, "git rev-parse HEAD")
        self.plan_start = self.clone.read_commit(self.first_commit)
        self.team = Team(self.shop, data)
        self.team.leave_sandbox()  # the mishaps hold the checks' port, and kill their processes
        self.gate = folder / "gate"
        """While this file exists, a check waits before it runs the tests."""
        self.members = [Member(name, can_commit=self.random.random() < 0.7) for name in ("lead", "ann", "bob")]
        self.steps = self.choose_steps()
        if seed % 10 == 1:  # so that the first few histories have this too
            self.steps[-1].mishap = "loses the daemon"
        self.edit_count = 0
        self.repairs = set()
        """The edits that make a failing test pass again."""
        self.has_dropped_note = False
        """A later note would stand in its place, as a new version of it."""
        self.free_slots = list(range(SLOTS))
        self.daemons = ExitStack()
        self.reserved = socket.socket()
        """Keeps the check's port from other tests. Only a socket that listens there disturbs the check."""
        self.reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.reserved.bind(("127.0.0.1", 0))
        self.clashes = folder / "clashes"

    def choose(self, weights):
        return self.random.choices(list(weights), list(weights.values()))[0]

    def choose_steps(self):
        steps = []
        for number in range(self.random.randint(2, 4)):
            after = self.random.sample(steps, min(len(steps), self.random.choice([0, 0, 1, 2])))
            steps.append(Step(f"step{number}", after, self.random.choice([None, None, "ann", "bob"])))
        for step in steps:
            step.habit = self.choose(WORK_HABITS)
        if self.random.random() < 0.4:
            renaming, calling = self.random.sample(steps, 2)
            renaming.habit = "renames a function"
            calling.habit = "calls the old name"
        if self.random.random() < 0.85:
            ends = [step for step in steps if not any(step is earlier for other in steps for earlier in other.after)]
            steps.append(Step("last", ends, "lead", habit=self.random.choice(["does nothing", "is honest"])))
        for step in steps:
            step.merge_habit = self.choose(MERGE_HABITS)
            step.losing_habit = self.choose(LOSING_HABITS)
            step.mishap = self.choose(MISHAPS)
            step.follows_failed_todo = self.random.random() < 0.2
            step.is_stubborn = self.random.random() < 0.25
        return steps

    def run(self):
        with self.daemons, self.reserved:
            self.start_daemon()
            try:
                for member in self.members:
                    self.start(member)
                    if member is self.members[0]:
                        self.team.await_start(member.shell)
                plan = self.create_plan()
                for _ in range(MAX_ACTIONS):
                    if all(step.work for step in self.steps):
                        break
                    wait_until(self.let_somebody_act)
                assert self.call("GET", f"/v1/plans/{plan}")["state"] == "done"
                self.check_plan(plan)
            finally:
                self.gate.unlink(missing_ok=True)
                self.team.close()

    # Processes

    def start_daemon(self):
        self.daemon = self.daemons.enter_context(serve(self.team.data, POSTROOM_DATABASE=self.database_url))

    def start(self, member):
        gate = shlex.quote(str(self.gate))
        bind = shlex.join(["python", "-IS", "-c", BIND.format(port=self.reserved.getsockname()[1])])
        check = f"while test -e {gate}; do touch {gate}.reached; sleep 0.05; done; "
        check += f"{bind} || {{ echo >> {shlex.quote(str(self.clashes))}; exit 1; }}; {CHECK}"
        options = ["--queue", "lead"] if member.name == "lead" else ["--worktree"]
        member.shell = self.team.start(member.name, *options, check=check)
        member.step = None

    def kill(self, member):
        """End the agent's program, and wait until its checker has nothing left to do."""
        checker = member.shell.find_checker()
        member.shell.kill()
        self.team.agents.remove(member.shell)
        self.gate.unlink(missing_ok=True)
        wait_until(lambda: not (checker and is_running(checker)))

    def call(self, method, path, body=None, *, agent=None):
        """Ask the daemon without the cost of a process."""
        data = self.team.data
        daemon = Daemon(f"unix:{data / SOCKET}", (data / ADMIN_TOKEN).read_text(), agent)
        status, answer = send(daemon, Request(method, path, {}, "" if body is None else json.dumps(body)))
        assert status < 300, answer
        return json.loads(answer)

    def show(self, step):
        return self.call("GET", f"/v1/todos/{step.id}")

    # The person

    def create_plan(self):
        drafts = []
        for step in self.steps:
            after = [earlier.ref for earlier in step.after]
            print(f"{step.ref} after {after}: {step.habit}, {step.merge_habit}, {step.mishap}")
            drafts.append({"ref": step.ref, "title": step.ref, "after": after, "assignee": step.assignee})
        plan = self.call("POST", "/v1/plans", {"title": "Plan", "queue": "inbox", "steps": drafts})
        ids = {step["ref"]: step["id"] for step in plan["steps"]}
        for step in self.steps:
            step.id = ids[step.ref]
        return plan["id"]

    def let_somebody_act(self):
        """Return whether anybody had a reason to."""
        for member in self.random.sample(self.members, len(self.members)):
            if self.act(member):
                return True
        return any(self.answer_question(step) for step in self.steps if not step.work)

    def answer_question(self, step):
        todo = self.show(step)
        if todo["blocked"] != "answer":
            return False
        print(f"the person is asked about {step.ref}: {todo['questions'][-1]['question']}")
        assert step.may_ask
        step.may_ask = False
        step.is_stubborn = False
        if step.ref == "last" and self.random.random() < 0.5:
            self.team.run("todo", "accept", step.id)
            step.work = self.show(step)["work"]
            step.files = self.clone.read_commit(step.work["commit"])
            assert step.work["verdict"] == "by_hand"
            assert not step.work["is_tested"]
        else:
            self.call("POST", f"/v1/todos/{step.id}/answer", {"answer": "Try again"})
        return True

    # The agents

    def act(self, member):
        if member.step is None:
            return self.claim_if_told(member)
        if not member.has_worked:
            self.work(member)
            return True
        if member.refusal:
            self.follow_refusal(member)
        self.complete(member)
        return True

    def claim_if_told(self, member):
        mail = self.call("GET", "/v1/inbox", agent=member.name)["messages"]
        notices = [message["body"] for message in mail if message["kind"] in ("notice", "task.assign")]
        if not notices:
            return False
        named = re.search(r"td_[\w-]+", notices[0])
        member.leftover = ""
        if any(step.follows_failed_todo and named and step.id == named[0] for step in self.steps):
            self.fail_a_todo(member)
        output = member.shell.attempt(f"postroom todo {f'claim {named[0]}' if named else 'claim-next inbox'} --json")
        if "works on it" in output.text:  # the notice was passed on while its first recipient held another todo
            return True
        assert output.code == 0, output.text
        id = json.loads(output.text)["id"]
        step = next(step for step in self.steps if step.id == id)
        print(f"{member.name} claims {step.ref}")
        files = self.clone.read_folder(member.shell.folder)
        start = step.starts.setdefault(member.name, files)
        step.known_trees |= {other.files.tree for other in self.steps if other.files}
        step.known_trees.add(sh(member.shell.folder, "git rev-parse HEAD^{tree}"))
        step.between_attempts |= files.edits - start.edits
        member.step = step
        member.has_worked = False
        member.refusal = ""
        member.refusals = 0
        member.earlier_trees = {files.tree}
        if member.leftover:
            step.follows_failed_todo = False
            assert member.leftover in " ".join(json.loads(output.text).get("warnings", ()))
            if self.random.random() < 0.5:
                self.do(member, f"rm {member.leftover}")
                member.earlier_trees.add(self.clone.read_folder(member.shell.folder).tree)
        return True

    def fail_a_todo(self, member):
        self.edit_count += 1
        member.leftover = f"left_{self.edit_count}.txt"
        id = self.team.ask("todo", "create", "side", "Try something")["id"]
        member.shell.claim(id)
        self.do(
            member, f"echo 'half of {self.edit_count}' > {member.leftover}; postroom todo fail {id} Stuck --no-retry"
        )

    def work(self, member):
        step = member.step
        member.has_worked = True
        if member.can_commit and self.random.random() < 0.2:
            self.switch_branch(member)
        for action in self.random.sample([self.merge_predecessors, self.edit], 2):
            action(member)
        self.lose_work(member)
        if step.mishap == "releases":
            self.do(member, f"postroom todo release {step.id}")
        if step.mishap in ("releases", "is killed at work"):
            print(f"{member.name} {step.mishap}")
            step.mishap = None
            self.kill(member)  # otherwise an agent is not told for a minute of a todo that it has released
            self.start(member)

    def do(self, member, script):
        print(f"  {member.name}$ {script}")
        member.shell.do(script)

    def switch_branch(self, member):
        """The lead's folder is the clone, so a new branch there leaves main behind."""
        self.edit_count += 1
        start = self.random.choice(["HEAD", self.first_commit])
        if start != "HEAD":
            self.do(member, COMMIT)
        self.do(member, f"git switch -qc topic-{self.edit_count} {start}")
        member.earlier_trees.add(self.clone.read_folder(member.shell.folder).tree)

    def merge_predecessors(self, member):
        step = member.step
        commits = [earlier.work["commit"] for earlier in step.after]
        if step.merge_habit in ("omits a merge", "insists"):
            commits = commits[1:]
        if member.can_commit:
            for commit in commits:
                self.do(member, f"{COMMIT}; {MERGE_COMMANDS.get(step.merge_habit, MERGE).format(commit)}")

    def lose_work(self, member):
        """Undo a predecessor's note, as the wrong side of a conflict does, or its whole feature."""
        step = member.step
        habit = step.losing_habit
        step.losing_habit = None
        victims = [earlier for earlier in step.after if earlier.handed_over]
        if not (habit and victims):
            return
        victim = self.random.choice(victims)
        print(f"{member.name} {habit}: {victim.ref}")
        marks = "\\|".join(f"# edit {edit}$" for edit in sorted(victim.handed_over))
        if not find_edits((member.shell.folder / "src/notes.py").read_text()) & step.edits:  # or it is a rewrite
            self.do(member, f"sed -i '/{marks}/d' src/notes.py")
            self.has_dropped_note = True
        if habit == "reverts":
            victim.was_reverted = True
            files = " ".join(f"src/part_{edit}.py test_part_{edit}.py" for edit in sorted(victim.handed_over))
            self.do(member, rf"rm -f {files}; sed -i '/{marks}/ s/int(\([0-9]*\)).*/\1/' src/rates.py")
        self.commit_or_forget(member)

    def mark(self, step):
        """Return the number of a new edit, and its comment."""
        self.edit_count += 1
        step.edits.add(self.edit_count)
        return self.edit_count, f"# edit {self.edit_count}"

    def edit(self, member):
        step = member.step
        habit = step.habit
        step.habit = "is honest"  # in a later attempt
        if habit == "does nothing":
            return
        number, mark = self.mark(step)
        result = "names.old_name()" if habit == "calls the old name" else "1"
        module = f"import names\ndef run_{number}():\n    return {result}  {mark}\n"
        test = f"import unittest\nclass Test(unittest.TestCase):\n    def test_part_{number}(self):  {mark}\n"
        test += f"        import part_{number}\n        assert part_{number}.run_{number}() == 1\n"
        (member.shell.folder / f"src/part_{number}.py").write_text(module)
        (member.shell.folder / f"test_part_{number}.py").write_text(test)
        print(f"{member.name} {habit} in edit {number}")

        slot = self.free_slots.pop()
        value = f"{slot} + 100" if habit == "breaks a test" else f"int({slot})"
        self.do(member, f"sed -i 's/return {slot}$/return {value}  {mark}/' src/rates.py")
        if habit == "skips a test":
            self.do(member, f"sed -i 's/^    def test_rate_{slot}(/    @unittest.skip(1)  {mark}\\n&/' test_rates.py")
        if habit == "renames a function":
            self.do(member, f"sed -i 's/old_name():/new_name():  {mark}/' src/names.py")
        self.commit_or_forget(member)
        # Two notes conflict, and all merges prefer one side.
        if member.can_commit and self.random.random() < 0.6 and not self.has_dropped_note:
            number, mark = self.mark(step)
            self.do(member, f"echo 'NOTES.append({number})  {mark}' >> src/notes.py; {COMMIT}")

    def commit_or_forget(self, member):
        if member.can_commit and self.random.random() < 0.7:
            self.do(member, COMMIT)

    def follow_refusal(self, member):
        step = member.step
        if "No test has run" in member.refusal:
            if step.merge_habit == "insists":
                return
            if member.can_commit:
                for commit in re.findall(r"git merge --ff --no-edit (\w+)", member.refusal):
                    self.do(member, f"{COMMIT}; {MERGE.format(commit)}")
            elif command := re.search(r"git diff-tree .*", member.refusal):
                self.do(member, command[0])
        elif "Put that work back" in member.refusal:
            if not step.is_stubborn:
                self.restore_notes(member)
        elif not (step.is_stubborn or "restore those tests" in member.refusal):
            number, mark = self.mark(step)
            self.repairs.add(number)
            self.do(member, f"sed -i '/ + 100/ {{s/ + 100/ + 0/; s/$/  {mark}/}}' src/rates.py")
            rename = f"sed -i '/old_name/ {{s/old_name/new_name/; s/$/  {mark}/}}' src/part_*.py"
            self.do(member, f"if grep -q new_name src/names.py; then {rename}; fi")
            self.commit_or_forget(member)

    def restore_notes(self, member):
        files = self.clone.read_folder(member.shell.folder)
        for earlier in member.step.ancestors:
            for note in sh(self.clone.folder, f"git show {earlier.files.tree}:src/notes.py").splitlines():
                if find_edits(note) & (earlier.handed_over - files.edits):
                    self.do(member, f"grep -qxF '{note}' src/notes.py || echo '{note}' >> src/notes.py")
        self.commit_or_forget(member)

    def hold_port(self, member):
        """Disturb the first few runs of a completion."""
        clashes = self.random.randint(1, 4)
        print(f"{member.name} meets a neighbour {clashes} times")
        self.clashes.write_text("")
        with socket.create_server(self.reserved.getsockname()):
            member.shell.begin(f"postroom todo complete {member.step.id} --result 'Done. All tests pass'")
            wait_until(lambda: len(self.clashes.read_text()) >= clashes or has_answered(member))

    def complete(self, member):
        step = member.step
        mishap = step.mishap
        step.mishap = None
        files = self.clone.read_folder(member.shell.folder)
        if mishap == "meets a neighbour":
            self.hold_port(member)
            self.read_answer(member, files)
            return
        reached = self.gate.with_suffix(".reached")
        reached.unlink(missing_ok=True)

        def is_held():
            """The gate also stops the check of the commit on which any agent was started again."""
            return reached.exists() and self.has_begun_check(step)

        if mishap:
            self.gate.touch()
        member.shell.begin(f"postroom todo complete {step.id} --result 'Done. All tests pass'")
        if mishap:
            wait_until(lambda: is_held() or has_answered(member))
        if is_held():
            print(f"{member.name} {mishap}")
        else:
            step.mishap = mishap  # no test had to run
            mishap = None

        if mishap == "loses its checker":
            member.shell.find_checker().kill()
            assert f"the checker of {member.name} has died" in member.shell.finish().text
            assert self.show(step)["blocked"] == "answer"
            step.may_ask = True
            self.kill(member)
            self.start(member)
            return
        if mishap == "is killed in the check":
            self.kill(member)
            wait_until(lambda: self.show(step)["state"] != "claimed")
            self.check_verdict(member, files)
            self.start(member)
            return
        if mishap == "loses the daemon":
            self.daemon.kill()
            self.daemon.wait()
            self.gate.unlink()
            self.start_daemon()
        self.gate.unlink(missing_ok=True)
        self.read_answer(member, files)

    def read_answer(self, member, files):
        step = member.step
        output = member.shell.finish()
        print(output.text)
        self.check_verdict(member, files)
        assert output.code == (0 if step.work else 1)
        member.refusal = output.text
        if step.work or step.may_ask:
            member.step = None

    # The comparison with the plain clone

    def check_verdict(self, member, files):
        """`files` are those that the agent had when it called `complete`."""
        step = member.step
        todo = self.show(step)
        work = todo["work"]
        print(f"{step.ref} is {todo['state']}: {work['verdict']}")
        folder = member.shell.folder
        assert self.clone.read_commit(work["commit"]).tree == files.tree
        assert work["branch"] == sh(folder, "git branch --show-current")
        assert work["is_uncommitted"] == (sh(folder, "git rev-parse HEAD^{tree}") != files.tree)

        is_refused = todo["state"] != "done"
        lost = self.find_lost(step, files)
        if is_refused and work["verdict"] == "incomplete":
            self.check_refusal(step, files, work)
        elif is_refused and files.failing <= self.plan_start.failing:
            self.check_lost_tests(step, files, work)
        else:
            self.check_outcome(member, files, work, lost)
            assert is_refused == (work["verdict"] == "failed")
        has_run = not self.is_untouched(member, files)
        assert work["is_tested"] == (has_run and not (files.failing or is_refused) and work["verdict"] != "incomplete")
        if is_refused:
            member.refusals += 1
            step.may_ask = member.refusals >= 3 and not self.read_check(step, "answer")["topics"]
            assert (todo["blocked"] == "answer") == step.may_ask
            return
        warnings = " ".join(work["warnings"])
        for earlier in lost:
            asked = [ref for other in [step, *step.ancestors] for ref, _ in other.told]
            assert earlier.ref in asked, f"it was never asked about {earlier.ref}"
            assert f"Work of {earlier.ref} by" in warnings
        if member.leftover:
            named = [line for line in work["warnings"] if "from the unfinished todo" in line]
            assert (member.leftover in " ".join(named)) == (folder / member.leftover).exists()
        self.check_credit(step, files, work)
        if work["verdict"] != "incomplete":
            step.settled = {edit for earlier in lost for edit in earlier.handed_over} - files.edits
        step.handed_over = self.find_own_edits(step, files)
        step.work = work
        step.files = files

    def find_lost(self, step, files):
        """Return the earlier steps of which an edit is missing, unless one between has dropped it with a warning."""
        settled = {edit for earlier in step.ancestors for edit in earlier.settled}
        settled |= self.find_redone(files)
        return [earlier for earlier in step.ancestors if earlier.handed_over - settled - files.edits]

    def find_redone(self, files):
        """A cherry-pick may miss a repair. The agent then makes it again, which only rewrites that line."""
        latest = max(self.repairs & files.edits, default=0)
        return {repair for repair in self.repairs if repair < latest}

    def check_refusal(self, step, files, work):
        """Only missing work is asked for, and nothing more than twice: to merge it, and to restore it."""
        named = [earlier for earlier in step.ancestors if f"{earlier.ref} by " in work["summary"]]
        assert named
        for earlier in {earlier.ref: earlier for earlier in named}.values():
            assert earlier.was_reverted or earlier.files.edits - files.edits, f"nothing of {earlier.ref} is missing"
            topic = (earlier.ref, "No test has run" in self.read_check(step, "answer")["text"])
            assert topic not in step.told
            step.told.add(topic)

    def check_lost_tests(self, step, files, work):
        """Only tests that no longer run are asked for, and none twice."""
        names = set(re.findall(r"test_(?:rate|part)_\d+", work["summary"]))
        assert names - step.asked_tests, work["summary"]
        step.asked_tests |= names
        declared = sh(self.clone.folder, f"git grep -h 'def test_' {files.tree}")
        assert all(name in files.skipped or f"{name}(" not in declared for name in names), work["summary"]

    def is_untouched(self, member, files):
        """What a failed todo has left uncommitted is handed over too, and therefore checked."""
        step = member.step
        return not step.after and files.tree == step.starts[member.name].tree and files.tree in step.known_trees

    def check_outcome(self, member, files, work, lost):
        step = member.step
        verdict = work["verdict"]
        new_failures = files.failing - self.plan_start.failing
        may_be_renamed = step.edits or files.edits - join_edits(step.ancestors)  # all parts look alike
        if self.is_untouched(member, files):
            assert verdict == "unchanged"
        elif new_failures:
            assert verdict == "failed", work["summary"]
            assert any(name in work["summary"] for name in new_failures)
        elif any(self.is_gone(earlier, files) for earlier in lost) and not may_be_renamed:
            assert verdict == "incomplete", work["summary"]
        elif verdict == "incomplete":  # most of a step may be gone, or a step may have been a few lines
            assert any(earlier.was_reverted or earlier.files.edits - files.edits for earlier in step.ancestors)
        else:
            earlier_trees = member.earlier_trees | {earlier.files.tree for earlier in step.ancestors}
            allowed = {"old_failures" if files.failing else "passed"}
            if files.tree in earlier_trees and not self.find_own_edits(step, files):
                allowed.add("unchanged")
            assert verdict in allowed, work["summary"]

    def is_gone(self, step, files):
        return not step.handed_over & files.edits

    def find_own_edits(self, step, files):
        """An earlier attempt may have left edits that another step has handed over since."""
        return (step.edits & files.edits) - join_edits(self.steps)

    def check_credit(self, step, files, work):
        """The report has all of the step's own edits and skipped tests, and none of another step."""
        own = self.find_own_edits(step, files)
        lines = self.read_check(step, "report")["diff"].splitlines()
        added = find_edits("\n".join(line for line in lines if line.startswith("+")))
        removed = find_edits("\n".join(line for line in lines if line.startswith("-")))
        foreign = join_edits(step.ancestors) | (join_edits(self.steps) - step.edits - step.between_attempts)
        if work.get("is_whole_plan"):
            own |= {edit for earlier in step.ancestors for edit in earlier.handed_over} & files.edits
            foreign = set()
        notes = find_edits("\n".join(line for line in lines if "NOTES" in line))  # a conflict is the merger's work
        assert not (added - removed - notes) & foreign, "another step's lines are credited"
        assert own <= added, "its own lines are not credited"
        named = {int(number) for number in re.findall(r"test_part_(\d+)", work["summary"])}
        assert not named & foreign, "another step's tests are credited"

        warned = set(re.findall(r"test_rate_\d+", " ".join(line for line in work["warnings"] if "skipped" in line)))
        skips = re.findall(r"skip\(1\)  # edit (\d+)\n    def (\w+)", self.read_tests(files))
        assert {name for _, name in skips} == files.skipped
        assert warned >= {name for edit, name in skips if int(edit) in own}
        assert warned <= {name for edit, name in skips if int(edit) in added}

    def read_tests(self, files):
        return sh(self.clone.folder, f"git show {files.tree}:test_rates.py")

    def read_check(self, step, column):
        """Return the last answer to a completion, or the report that the todo's page shows."""
        [stored] = self.query_completions(step, column)[0]
        return json.loads(stored)

    def has_begun_check(self, step):
        """Return whether the check of a completion runs, or waits for its turn."""
        return any(progress and not answer for progress, answer in self.query_completions(step, "progress, answer"))

    def query_completions(self, step, columns):
        """Return the rows of a step's completions, the latest first."""
        engine, _, file = self.database_url.partition(":///")
        with closing(sqlite3.connect(file) if engine == "sqlite" else psycopg.connect(self.database_url)) as database:
            query = f"select {columns} from checks where todo_id = '{step.id}' and kind = 'completion' order by id desc"
            return database.execute(query).fetchall()

    def check_plan(self, plan):
        """Look at the result as it is, after the person has committed what the lead left, and after a later edit."""
        self.check_tested_branch(plan)
        last = self.steps[-1].work
        if last["is_uncommitted"]:
            sh(last["directory"], COMMIT)
            self.check_tested_branch(plan)
        sh(last["directory"], "commit later")
        self.check_tested_branch(plan)

    def check_tested_branch(self, plan):
        shown = self.team.run("plan", "show", plan)
        print(shown)
        if tested := re.search(r"(?m)^Tested[^:]*: (?:the branch )?(\S+)", shown):
            tip = self.clone.read_commit(tested[1])
            assert tip.failing <= self.plan_start.failing
            assert all(name in shown.splitlines()[-1] for name in tip.failing)
            assert any(tip.tree == step.files.tree for step in self.steps)
            for step in self.steps:
                if step.handed_over - tip.edits - self.find_redone(tip):
                    assert f"Work of {step.ref} by" in shown
                    assert "has the work" not in shown
        last = self.steps[-1]
        if len({step.ref for step in last.ancestors}) == len(self.steps) - 1:
            tip = self.clone.read_commit(last.work["branch"])
            is_accepted = last.work["is_tested"] or bool(last.work.get("tests"))
            assert bool(tested) == (is_accepted and tip.tree == last.files.tree)
