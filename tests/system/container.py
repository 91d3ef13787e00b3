"""Runs the commands of docs/operations/container.md, under names that leave a user's own container alone."""

import json
import os
import re
import secrets
import subprocess
import time
from pathlib import Path

from patience import PATIENCE_S
from processes import free_port

ROOT = Path(__file__).parents[2]
IMAGE = "localhost/postroom:test"


def read_commands(heading):
    """Return the `sh` block in a section of the guide."""
    guide = (ROOT / "docs/operations/container.md").read_text()
    section = guide.partition(f"\n## {heading}\n")[2].partition("\n## ")[0]
    [block] = re.findall(r"^```sh\n(.*?)\n```$", section, re.MULTILINE | re.DOTALL)
    return block.replace("localhost/postroom", IMAGE)


def run(script, *, stdin="", check=True, timeout_s=PATIENCE_S):
    """Run a script on the host, and return its stdout and stderr together."""
    process = subprocess.run(
        ["bash", "-ec", script], cwd=ROOT, input=stdin, capture_output=True, text=True, timeout=timeout_s
    )
    output = process.stdout + process.stderr
    print(f"$ {stdin or script}\n{output}")
    assert process.returncode == 0 or not check, output
    return output


def wait_for(condition):
    deadline = time.monotonic() + PATIENCE_S
    while not (result := condition()):
        assert time.monotonic() < deadline, "the condition was not met in time"
        time.sleep(1)
    return result


def build_image():
    options = os.environ.get("POSTROOM_TEST_BUILD_OPTIONS", "")
    run(read_commands("Build the image").replace("podman build", f"podman build {options}"), timeout_s=1800)


class Container:
    """One installation: its volumes, and the container that currently has them."""

    def __init__(self, folder, variables):
        self.prefix = f"postroom-test-{secrets.token_hex(4)}-"
        self.name = f"{self.prefix}daemon"
        self.port = free_port()
        self.env_file = folder / "variables"
        variables = variables | {"POSTROOM_PORT": self.port, "POSTROOM_HOOKS_PORT": 0}
        self.env_file.write_text("".join(f"{name}={value}\n" for name, value in variables.items()))

    def commands(self, heading):
        script = read_commands(heading).replace("7373", str(self.port)).replace("postroom-", self.prefix)
        return script.replace("~/postroom.env", str(self.env_file))

    def start(self, changes=None):
        """Start the daemon. `changes` maps parts of the guide's command to their replacements."""
        script = self.commands("Start the daemon")
        for old, new in (changes or {}).items():
            assert old in script
            script = script.replace(old, new)
        run(script)
        wait_for(lambda: "Postroom listens" in run(f"podman logs {self.name}"))

    def replace(self, changes=None):
        run(self.commands("Upgrade or replace the container"))
        self.start(changes)

    def shell(self, script, *, check=True):
        return run(self.commands("Open a shell").replace(" -it ", " -i ") + " -e", stdin=script, check=check)

    def ask(self, command):
        """Return the JSON that a command of Postroom prints, whatever its exit code."""
        answer, _ = json.JSONDecoder().raw_decode(self.shell(f"postroom {command} --json", check=False))
        return answer

    def connect(self, hosted, options="", *, check=True):
        script = read_commands("Connect a repository").replace("https://github.com/acme/shop.git", hosted.clone_url)
        return self.shell(f"export GITEA_TOKEN={hosted.tokens['bot']}\n{script} --yes {options}", check=check)

    def remove(self):
        run(f"podman logs {self.name}", check=False)
        run(f"podman rm --force --ignore {self.name}; podman volume rm --force {self.prefix}data {self.prefix}home")
