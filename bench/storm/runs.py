"""A runner in a storm: its settings, its program, and the processes of its runs."""

import subprocess
from contextlib import suppress
from pathlib import Path

PROGRAM = """
storm=${0%/*} prompt=$(cat)
todo=$(echo "$prompt" | grep -o 'td_[0-9a-f-]*' | head -n 1)
report() { echo '{"at": '$(cut -d" " -f1 /proc/uptime)', "'$1'": "'$todo'"}' >> $storm/history/runs.jsonl; }
exec 9>>$storm/${PWD##*/}.lock  # one for each subject or lone todo, held until the run's last process has ended
flock -n 9 || report together
case $prompt in *"# untrusted"*) test -e $storm/$todo.approved || report unapproved ;; esac
setsid sleep 1000 &
echo "$POSTROOM_RUN" >> work
sleep 1.5  # longer than its daemon takes to look at it again
"""


def make_runner(folder: Path) -> str:
    """Make a repository and a program, and return the settings of their runner."""
    (folder / "program").write_text(PROGRAM)
    git = ("git", "-c", "user.name=storm", "-c", "user.email=storm@localhost")
    for command in ("init --quiet shop", "-C shop commit --quiet --allow-empty --message=first"):
        subprocess.run([*git, *command.split()], cwd=folder, check=True, timeout=10)
    return f"""
[[runner]]
name = "fixer"
sandbox = false
queues = ["repairs"]
program = "sh"
arguments = ["{folder}/program"]
repository = "{folder}/shop"
at_once = 2
runs_an_hour = 10000
"""


def find_processes(folder: Path) -> dict[int, str]:
    """Return the processes of all runs, and their supervisors, each with its command."""
    found = {}
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):
            command = (process / "cmdline").read_text(errors="replace").replace("\0", " ")
            environment = (process / "environ").read_bytes()
            # The server from which supervisors are forked has their command line, but no run's log as its output.
            is_supervisor = (
                "postroom.unattended.runners.supervisor" in command and (process / "fd/1").readlink().suffix == ".log"
            )
            is_of_run = is_supervisor or b"POSTROOM_RUN=" in environment
            if is_of_run and f"STORM_CLOCK={folder}/".encode() in environment:
                found[int(process.name)] = command
    return found
