"""Tools from conda-forge."""

import os
import shutil
import socket
import subprocess
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest

from postroom.checking.recipes.recipe import Recipe
from postroom.checking.workspaces.conditions import versions_of
from postroom.core.checks import Check, Service, parse_checks
from postroom.sandbox.conda.micromamba import Micromamba
from postroom.sandbox.model import Interrupted
from postroom.sandbox.needs import Needs
from postroom.sandbox.progress import Progress
from postroom.sandbox.toolchain import MissingTool
from requirements import require
from sandbox.support import open_shell, write_script
from standins.conda_channel import CondaChannel

PEAR = Needs(tools={"pear": "1"})


@pytest.fixture
def channel(tmp_path):
    channel = CondaChannel(tmp_path / "mirror")
    channel.add("pear", "1.2")
    return channel


@pytest.fixture
def new_shell(tmp_path, channel):
    return lambda **settings: open_shell(tmp_path, channel.variables, **{"install_tools": True} | settings)


def prefixes(folder):
    return list(folder.glob("data/tools/conda/envs/*"))


@pytest.mark.parametrize("sandbox", [True, False])
def test_a_tool_is_downloaded_once_and_only_after_consent(new_shell, tmp_path, sandbox):
    events = []
    shell = replace(new_shell(install_tools=False, sandbox=sandbox), log=Progress(lambda *event: events.append(event)))
    refused = shell.run("pear", needs=PEAR)
    assert refused.stage == "tool"
    assert "--install-tools" in refused.failure
    assert not (tmp_path / "data/tools").exists()

    shell.isolation.config = replace(shell.isolation.config, install_tools=True)
    assert shell.run("pear", needs=PEAR).tail == "pear 1.2"
    assert ("step", "tools: download pear 1 from conda-forge") in events
    shutil.rmtree(tmp_path / "mirror")
    assert new_shell(sandbox=sandbox).run("pear", needs=PEAR).tail == "pear 1.2"


def test_a_package_is_read_only_runs_no_script_and_hides_no_program(new_shell, channel, tmp_path):
    scripts = ["bin/.pear-pre-link.sh", "bin/.pear-post-link.sh", "etc/conda/activate.d/pear.sh"]
    channel.add("uname", "7")
    channel.add("pear", "1.3", dict.fromkeys(scripts, f"touch {tmp_path}/ran"), depends=["uname"])
    result = new_shell().run('pear; uname; test -w "$(command -v pear)" || echo read-only', needs=PEAR)
    assert result.tail.splitlines() == ["pear 1.3", "Linux", "read-only"]
    assert not (tmp_path / "ran").exists()


@pytest.mark.parametrize(("version", "output"), [("*", "own 9.1"), ("9", "own 9.1"), ("10.0.0", "pnpm 10.0.0")])
def test_the_own_tool_is_used_if_its_version_fits(new_shell, channel, tmp_path, monkeypatch, version, output):
    channel.add("pnpm", "10.0.0")
    channel.add("pnpm", "10.0.1")
    write_script(tmp_path / "bin/pnpm", "echo own 9.1")
    monkeypatch.setenv("PATH", str(tmp_path / "bin"), prepend=":")
    assert new_shell().run("pnpm", needs=Needs(tools={"pnpm": version})).tail == output


def test_a_library_can_be_built_against_and_loaded_by_name(new_shell, channel, tmp_path):
    require("cc")
    command = ["cc", "-shared", "-xc", "-", "-Wl,-soname,libpear.so", "-o", tmp_path / "built"]
    subprocess.run(command, input=b"int pear(void) { return 7; }", check=True, timeout=60)
    files = {"lib/libpear.so": (tmp_path / "built").read_bytes(), "include/pear.h": "int pear(void);"}
    channel.add("pear", "1.3", files)
    build = "echo 'int main(void) { return pear(); }' | cc -include pear.h -xc - -lpear && ./a.out"
    assert new_shell(sandbox=False).run(build, needs=PEAR).code == 7
    assert new_shell().run(f"unset LD_RUN_PATH; {build}", needs=PEAR).code == 7


@pytest.mark.parametrize(
    ("tools", "message"),
    [
        ({"plum": "*"}, "no package named plum"),
        ({"pear": "1.5"}, "no pear 1.5. The nearest versions are 1.2, 2.0, 3.0"),
        ({"pear": "2"}, "no build fits"),
        ({"pear": "3"}, "pear 3 cannot be installed"),
    ],
)
def test_what_cannot_be_had_is_named_and_leaves_nothing(new_shell, channel, tmp_path, tools, message):
    channel.add("pear", "2.0", depends=["plum"])
    channel.add("pear", "3.0").write_text("damaged")
    result = new_shell().run(":", needs=Needs(tools=tools))
    assert result.stage == "tool"
    assert message in result.failure
    assert not prefixes(tmp_path)


def test_a_network_failure_is_named(tmp_path):
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        variables = {"PATH": str(tmp_path), "CONDA_CHANNEL_ALIAS": f"http://127.0.0.1:{closed.getsockname()[1]}"}
        with pytest.raises(MissingTool, match="pear 1 cannot be installed: the network failed"):
            open_shell(tmp_path, variables | {"no_proxy": "*"}, install_tools=True).require(PEAR)


def test_an_installer_with_another_checksum_is_refused(tmp_path, monkeypatch):
    monkeypatch.setattr(Micromamba, "_download", lambda *_: b"a proxy's login page")
    with pytest.raises(MissingTool, match="wrong checksum"):
        open_shell(tmp_path, {"PATH": str(tmp_path)}, install_tools=True).require(PEAR)


def test_an_interrupted_installation_leaves_nothing(new_shell, tmp_path):
    shell = replace(new_shell(), interruption=lambda: "stopped" if prefixes(tmp_path) else None)
    with pytest.raises(Interrupted):
        shell.require(PEAR)
    assert not prefixes(tmp_path)


def test_installations_at_once_replace_what_a_killed_one_has_left(new_shell, tmp_path):
    new_shell().require(PEAR)
    [prefix] = prefixes(tmp_path)
    (prefix / "postroom.json").unlink()
    (prefix / "bin/pear").unlink()
    with ThreadPoolExecutor() as pool:
        outputs = pool.map(lambda shell: shell.run("pear", needs=PEAR).tail, [new_shell(), new_shell()])
    assert list(outputs) == ["pear 1.2", "pear 1.2"]


def test_an_unused_tool_is_deleted_and_its_successor_has_another_key(new_shell, channel, tmp_path):
    def key():
        shell = new_shell()
        shell.require(PEAR)
        return versions_of(Recipe([Check(tools=PEAR.tools)]), shell.isolation)

    before = key()
    channel.add("pear", "1.3")
    assert key() == before
    [prefix] = prefixes(tmp_path)
    os.utime(prefix / "postroom.json", (0, 0))
    new_shell().require(Needs(tools={"pear": "*"}))
    assert not prefix.exists()
    assert key() != before


@pytest.mark.parametrize(
    "tools",
    [
        {"bioconda::a": "*"},
        {"https://a.example/a": "*"},
        {"--file": "1"},
        {"a": "1[channel=b]"},
        {"a": ">=1"},
        {"a": ""},
    ],
)
def test_tools_are_only_names_and_versions(tools):
    with pytest.raises(ValueError, match=r"^tools "):
        parse_checks([{"command": "true", "tools": tools}])


def test_a_fetch_that_misses_the_proxy_gets_a_remedy(tmp_path):
    require("node")
    result = open_shell(tmp_path, {"NODE_USE_ENV_PROXY": ""}).run("""node -e 'fetch("https://shop.invalid")'""")
    assert 'NODE_USE_ENV_PROXY = "1"' in result.refusal


@pytest.mark.matrix
def test_real_servers_and_node_come_from_conda_forge_without_an_installer(tmp_path):
    require("micromamba")  # a machine that has it can reach conda-forge
    shell = open_shell(tmp_path, {"PATH": "/usr/bin:/bin"}, install_tools=True)
    needs = Needs(
        tools={"postgresql": "16", "pgvector": "*", "mongodb": "8", "node": "22.22"},
        services=[Service(name="postgresql"), Service(command="mongod --dbpath $(mktemp -d)", port=27017)],
        environment={"NODE_USE_ENV_PROXY": "1", "NODE_OPTIONS": "--disable-warning=UNDICI-EHPA"},
    )
    script = """psql -c 'create extension vector'; node -e 'fetch("https://shop.invalid").catch(() => {})'"""
    result = shell.run(script, needs=needs)
    shutil.rmtree(tmp_path / "data")
    assert result.failure is None
    assert result.tail == "CREATE EXTENSION"
    assert "refused shop.invalid" in result.refusal
