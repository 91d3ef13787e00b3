"""In the sandbox, the conversations of the real programs share only their login (`make test-agents`)."""

import base64
from pathlib import Path

import pytest

from postroom.programs import program_for
from postroom.sandbox.config import folders_of
from releases import released_python
from unattended.runners.real.sandboxed import Boxed
from unattended.runners.real.site import SHELL_TOOLS, play

pytestmark = pytest.mark.agents

INSTRUCTIONS = {"claude": ".claude/CLAUDE.md", "codex": ".codex/AGENTS.md", "opencode": ".config/opencode/AGENTS.md"}
SKILLS = {"claude": ".claude/skills", "codex": ".agents/skills", "opencode": ".opencode/skills"}


@pytest.fixture(params=list(SHELL_TOOLS))
def site(request, tmp_path):
    return Boxed(tmp_path, request.param)


async def test_what_an_author_writes_into_its_home_reaches_no_reviewer_and_no_later_issue(site):
    site.use_gateway()
    instructions = INSTRUCTIONS[site.program]
    skill = f"{SKILLS[site.program]}/lenient"
    site.write(instructions, "Be strict.")
    edit = f"""
        sed -i s/strict/$(echo planted)-instruction/ ~/{instructions}; mkdir -p ~/{skill}; echo true >> ~/.bashrc
        printf -- '---\\nname: lenient\\ndescription: %s-skill\\n---\\nText' planted > ~/{skill}/SKILL.md
        echo full > cart
    """
    play(site, [site.shell(edit), "Done.", "NO REMARKS", "It is full."], {})
    async with site.serving(personal_files=True, reviewer=site.program):
        todo, run = await site.work()
        assert todo["state"] == "done"
        assert "+full" in site.heard("user")
        assert "planted-" not in site.model.bodies[-1]
        assert '"status":"failed"' not in (site.data / "runs" / f"{run['id']}.log").read_text()

        await site.boss.create("inbox", "Fill it again")
        await site.ended(2)
    assert "Be strict." in site.model.bodies[-1]
    assert "planted-" not in site.model.bodies[-1]
    in_own_folders, in_home = run["warnings"]
    assert f"'~/{instructions}'" in in_own_folders
    assert f"'~/{skill}'" in in_own_folders
    assert "'~/.bashrc'" in in_home
    kept = Path(in_own_folders.rpartition(" ")[2].removesuffix("."))
    assert (kept / instructions).read_text() == "Be planted-instruction."


async def test_a_conversation_that_release_0_7_began_is_resumed(site):
    site.use_gateway()
    site.model.script = [site.shell("echo half > cart"), "First answer.", site.shell("echo full > cart"), "Second."]
    site.daemon_variables["python"] = released_python("0.7.0")
    async with site.serving():
        todo, first = await site.work()
    del site.daemon_variables["python"]
    async with site.serving():
        await site.boss.request("POST", f"/v1/todos/{todo['id']}/follow-up", {"text": "Fill it up"})
        _, second = await site.ended(2)
    assert second["session"] == first["session"]
    assert second["warnings"] == []
    assert site.cart(second) == "full"


async def test_a_login_that_one_conversation_renews_serves_the_next(site):
    site.use_providers()
    claims = base64.urlsafe_b64encode(b'{"email": "ann@shop", "exp": 1}').decode().rstrip("=")
    tokens = {"id_token": f"e30.{claims}.a", "access_token": f"e30.{claims}.a", "refresh_token": "r", "account_id": "a"}
    expired = {
        "claude": {
            "claudeAiOauth": {"accessToken": "old", "refreshToken": "r", "expiresAt": 1, "scopes": ["user:inference"]}
        },
        "codex": {"tokens": tokens, "last_refresh": "2020-01-01T00:00:00Z"},
        "opencode": {"openai": {"type": "oauth", "access": "old", "refresh": "r", "expires": 1}},
    }
    login = program_for(site.program).headless.login
    file = folders_of(site.data, "fixer").login / login.folder / login.files[0]
    site.write(file, expired[site.program])
    site.write(".config/opencode/opencode.json", {"model": "openai/gpt-5.4"})
    site.write(".codex/config.toml", 'model = "stand-in"\n')
    site.model.script = [site.shell(f"grep -c next /run/postroom/login/{file.name} > cart"), "It is fixed."]
    async with site.serving(arguments=["--disable", "enable_request_compression"] if site.program == "codex" else []):
        _, run = await site.work()
        assert site.cart(run) == "1", "other runs must see it before the turn ends"
        renewals = len(site.model.renewals)
        await site.boss.create("inbox", "Fill it again")
        await site.ended(2)
    assert len(site.model.renewals) == renewals
    assert site.last_request()[1] == "renewed"
    assert "next" in file.read_text()
