"""Take twenty issues to their merge with two daemons, on the real Gitea and PostgreSQL, and count the paid runs."""

import time
from contextlib import ExitStack
from pathlib import Path

import psycopg

import benchmark
import report
from leftovers import temporary_folder
from processes import serve
from standins.forges.driver import git
from testbed import serve_local_gitea, serve_local_postgres
from unattended.issues.publishing.project import configure

ISSUES = benchmark.size(20, smoke=2)
OVERLAPPING = benchmark.size(6, smoke=1)
REVIEWED = benchmark.size(4, smoke=1)
DEADLINE_S = 1800
AGENT = r"""
task=$(cat)
feature=$(echo "$task" | grep -o 'feature-[0-9]*' | head -1)
touch "$feature"
sed -i '/^[<=>]/d' CHANGES.md
case $task in *"Note it"*) grep -qx "$feature" CHANGES.md || echo "$feature" >> CHANGES.md;; esac
case $task in *"Polish it"*) echo polished > "$feature";; esac
echo Done.
"""
"""In a conflict it keeps both sides."""
RUNS = "select kind, machine, count(*) from runs join todos on todos.id = todo_id group by 1, 2 order by 1, 2"


def set_up_machine(data: Path, hosted) -> None:
    data.mkdir()
    runner = {"name": data.name, "base": "origin/main", "check": "! grep '^<<<' CHANGES.md", "check_merge": True}
    source = {"repositories": [hosted.name], "poll": True, "require_label": True}
    if benchmark.IS_SMOKE:
        source["poll_interval_s"] = 1
    configure(data, hosted, runner=runner, **source)
    (data / "agent").write_text(AGENT)


def is_mergeable(hosted, clone: Path, pull) -> bool:
    """Ask git too, since Gitea's answer can be older than the last merge."""
    if not hosted.api("GET", f"pulls/{pull.ref.number}")["mergeable"]:
        return False
    git(clone, "fetch", "--quiet")
    try:
        git(clone, "merge-tree", "--write-tree", "origin/main", f"origin/{pull.head}")
    except ChildProcessError:
        return False
    return True


def maintain(hosted, clone: Path, features: list[str]) -> None:
    """Once the overlapping pull requests are all open, review some of the others, and merge whatever is ready."""
    reviewed = set()
    deadline = time.monotonic() + DEADLINE_S
    while sum(pull.state == "merged" for pull in hosted.pulls()) < ISSUES:
        assert time.monotonic() < deadline, "the pull requests were not all merged"
        time.sleep(benchmark.size(3, smoke=0.3))
        pulls = {pull.title.split()[-1]: pull for pull in hosted.pulls()}
        if not pulls.keys() >= set(features[:OVERLAPPING]):
            continue
        for feature, pull in pulls.items():
            if pull.state != "open":
                continue
            if feature in features[-REVIEWED:] and not hosted.read(pull.head, feature):
                if feature not in reviewed:
                    hosted.review(pull.ref, "Polish it")
                    reviewed.add(feature)
            elif is_mergeable(hosted, clone, pull):
                hosted.merge(pull.ref)
                break  # Gitea has to check the others again


def main() -> None:
    benchmark.create_parser(__doc__).parse_args()
    features = [f"feature-{number:02}" for number in range(ISSUES)]
    with ExitStack() as stack:
        hosted = stack.enter_context(serve_local_gitea()).create_repository()
        database = stack.enter_context(serve_local_postgres())
        folder = Path(stack.enter_context(temporary_folder(ignore_cleanup_errors=True)))
        hosted.commit("main", {"CHANGES.md": "Changes\n"})
        for name in ("first", "second"):
            set_up_machine(folder / name, hosted)
            stack.enter_context(serve(folder / name, POSTROOM_DATABASE=database, POSTROOM_MACHINE=name))
        for feature in features:
            hosted.label(hosted.open_issue(f"Add {feature}", "Note it" if feature in features[:OVERLAPPING] else ""))
        maintain(hosted, hosted.clone(folder / "maintainer"), features)
        assert len(hosted.pulls()) == ISSUES
        assert set(features) <= set(hosted.files("main"))
        assert sorted(hosted.read("main", "CHANGES.md").split()[1:]) == features[:OVERLAPPING]
        with psycopg.connect(database) as connection:
            runs = {(kind, machine): count for kind, machine, count in connection.execute(RUNS)}
    rows = [["Kind of todo", "Runs on the first daemon", "Runs on the second"]]
    for kind in sorted({kind for kind, _ in runs}):
        rows.append([f"`{kind}`", str(runs.get((kind, "first"), 0)), str(runs.get((kind, "second"), 0))])
    text = (
        f"Two daemons share {ISSUES} issues on Gitea and PostgreSQL, with a script as the agent. {OVERLAPPING} pull "
        f"requests append to the same file and are open together, and {REVIEWED} others get a review that asks for a "
        f"change. All are merged after {sum(runs.values())} runs.\n\n{report.to_markdown(rows)}\n"
    )
    report.publish("team", "Twenty issues on two daemons", text)


if __name__ == "__main__":
    main()
