"""The real Claude Code, Codex and opencode in the built-in sandbox (`make test-agents`).

For a provider's own URL, the stand-in model is the user's HTTPS proxy and answers in the provider's name.
"""

import base64
import subprocess
from pathlib import Path
from urllib.parse import urlsplit

import pytest

from patience import PATIENCE_S
from postroom.programs import program_for
from postroom.sandbox.boundary import Sandbox
from postroom.sandbox.config import SandboxConfig, folders_of
from postroom.sandbox.isolation import Area
from postroom.sandbox.wrapper import SHARED_SOCKET
from processes import until
from standins.index import serve_index
from standins.model import BAD_LOGIN
from unattended.runners.real.images import PNG, READ_IMAGE
from unattended.runners.real.sandboxed import KEY, NO_KEY, Boxed
from unattended.runners.real.site import COMMIT, COMPLETE, PROJECT, SHELL_TOOLS, only, play, shown

pytestmark = pytest.mark.agents


@pytest.fixture(params=list(SHELL_TOOLS))
def site(request, tmp_path):
    return Boxed(tmp_path, request.param)


async def test_an_agent_reproduces_a_bug_adds_a_dependency_lints_and_commits(site):
    """The first check fails, so the conversation is resumed. Mail comes during the first step."""
    site.use_gateway()
    site.write("shop/pyproject.toml", PROJECT)
    site.write("shop/cart.py", "import plums\n\nprint(plums.COUNT)\n")
    site.write("shop/.gitignore", ".venv\n.ruff_cache\nbody\n")
    site.home.run(f"git config user.name ann; git config user.email ann@shop; git add .; {COMMIT}")
    first = ["python cart.py 2>&1 | tail -1", "uv add plums && uv run cart.py && ruff check cart.py", NO_KEY]
    second = "echo full > cart && git add -A && git commit -qm 'Add plums'"
    steps = [*map(site.shell, first), COMPLETE, "First try.", site.shell(second), COMPLETE, "Second try."]
    play(site, steps, {0: "Use a mutex"})
    hidden = f"{NO_KEY} && ! grep -Rals 'First tr[y]' ~/ && test -z \"$GATEWAY\""
    with serve_index() as index:
        settings = {"allow_hosts": [urlsplit(index).netloc], "environment": {"UV_DEFAULT_INDEX": index}}
        setup = "uv venv -q && uv pip install -q -r pyproject.toml"
        async with site.serving(setup=setup, check=f"{hidden} && test -e cart && python cart.py", **settings):
            todo, run = await site.work()
    assert (todo["state"], todo["result"], run["rounds"]) == ("done", "built", 2)
    assert (run["warnings"], site.errors(run)) == ([], [])
    assert site.home.run(f"git log -1 --format=%s {run['branch']}") == "Add plums\n"
    assert "plums>=1.0" in site.home.run(f"git show {run['branch']}:pyproject.toml")
    assert [text in shown(site, 1) for text in ("No module named 'plums'", "Use a mutex")] == [True, True]
    assert [text in shown(site, -1) for text in ("All checks passed", "First try.", KEY)] == [True, True, False]
    assert "/environ" not in shown(site, 3).rpartition(NO_KEY)[2]
    place, headers = site.model.requests[-1]
    assert (place.split("/")[1], site.last_request()[1], headers["team"]) == ("gateway", KEY, KEY)
    assert headers["model"] == "stand-in"


@pytest.mark.parametrize(
    ("site", "variable", "model", "place"),
    [
        ("claude", "ANTHROPIC_API_KEY", "", "api.anthropic.com/v1/messages"),
        ("codex", "OPENAI_API_KEY", "stand-in", "api.openai.com/v1/responses"),
        ("opencode", "ANTHROPIC_API_KEY", "anthropic/claude-haiku-4-5", "api.anthropic.com/v1/messages"),
        ("opencode", "OPENROUTER_API_KEY", "", "openrouter.ai/api/v1/chat/completions"),
    ],
    indirect=["site"],
)
async def test_a_key_alone_leads_to_its_provider_and_stays_outside(site, variable, model, place):
    site.use_providers()
    site.daemon_variables[variable] = KEY
    site.model.script = [site.shell(f"{NO_KEY} && echo full > cart"), "It is fixed."]
    async with site.serving(arguments=["--model", model] if model else []):
        todo, run = await site.work()
        assert site.last_request() == (place, KEY)
        assert (todo["state"], run["warnings"], site.cart(run)) == ("done", [], "full")
        run = await site.follow_up_as_a_fork(todo)
    assert site.cart(run) == "foreign"
    assert site.last_request() == (place, KEY)


@only("claude")
async def test_a_subscription_passes_the_proxy_unread_and_the_check_lacks_it(site):
    site.use_providers()
    site.model.script = [site.shell("echo ${ANTHROPIC_BASE_URL:-direct} > cart"), "It is fixed."]
    async with site.serving(environment={"CLAUDE_CODE_OAUTH_TOKEN": KEY}, check=NO_KEY):
        todo, run = await site.work()
    assert (todo["state"], run["warnings"], site.cart(run)) == ("done", [], "direct")
    assert site.last_request() == ("api.anthropic.com/v1/messages", KEY)


async def test_without_a_login_the_runner_pauses_and_names_the_command(site):
    """The user's own subscriptions are not taken."""
    site.use_providers()
    site.write(".claude/.credentials.json", {"claudeAiOauth": {"accessToken": KEY, "scopes": ["user:inference"]}})
    site.write(".codex/auth.json", {"tokens": {"access_token": KEY}})
    site.write(".local/share/opencode/auth.json", {"openai": {"type": "oauth", "access": KEY}})
    site.daemon_variables["OPENAI_API_KEY"] = KEY
    site.model.refusal = BAD_LOGIN
    async with site.serving():
        todo, _ = await site.work()
        [runner] = await site.boss.request("GET", "/v1/runners")
    assert (todo["state"], todo["attempt"]) == ("pending", 0)
    assert "postroom runner login fixer" in runner["pause"]["reason"]
    assert KEY not in str(site.model.requests)


@pytest.mark.parametrize(
    ("site", "place"),
    [
        ("claude", "api.anthropic.com/v1/messages"),
        ("codex", "chatgpt.com/backend-api/codex/responses"),
        ("opencode", "chatgpt.com/backend-api/codex/responses"),
    ],
    indirect=["site"],
)
async def test_a_stored_subscription_reaches_its_host_and_the_check_lacks_it(site, place):
    site.use_providers()
    claims = base64.urlsafe_b64encode(b'{"email": "ann@shop", "exp": 4000000000}').decode().rstrip("=")
    tokens = {"id_token": f"e30.{claims}.a", "access_token": KEY, "refresh_token": "r", "account_id": "a"}
    content, arguments = {
        "claude": ({"claudeAiOauth": {"accessToken": KEY, "expiresAt": 4e12, "scopes": ["user:inference"]}}, []),
        "codex": (
            {"tokens": tokens, "last_refresh": "2096-01-01T00:00:00Z"},
            ["--disable", "enable_request_compression"],
        ),
        "opencode": ({"openai": {"type": "oauth", "access": KEY, "refresh": "r", "expires": 4 * 10**12}}, []),
    }[site.program]
    login = program_for(site.program).headless.login
    site.write(folders_of(site.data, "fixer").login / login.folder / login.files[0], content)
    site.daemon_variables["OPENAI_API_KEY"] = "stray-key"
    site.write(".config/opencode/opencode.json", {"model": "openai/gpt-5.4"})
    site.write(".codex/config.toml", 'model = "stand-in"')
    site.model.script = [site.shell("echo full > cart"), "It is fixed."]
    async with site.serving(arguments=arguments, check=NO_KEY):
        todo, run = await site.work()
        assert (todo["state"], run["warnings"], site.last_request()) == ("done", [], (place, KEY))
        run = await site.follow_up_as_a_fork(todo)
    assert site.cart(run) == "foreign"
    assert site.last_request() == (place, KEY)


@only("codex")
async def test_the_run_finds_the_runners_login_and_the_users_own_is_untouched(site):
    site.use_providers()
    site.write("codex/config.toml", 'model = "stand-in"\ncli_auth_credentials_store = "keyring"')
    site.home.environment["CODEX_HOME"] = str(site.folder / "codex")
    site.model.script = [site.shell("echo full > cart"), "It is fixed."]
    async with site.serving(check=NO_KEY):
        site.home.run(f"echo {KEY} | postroom runner login fixer --with-api-key")
        todo, run = await site.work()
    assert (todo["state"], run["warnings"], list(site.folder.glob("*/auth.json"))) == ("done", [], [])
    assert site.last_request() == ("api.openai.com/v1/responses", KEY)


def test_an_attached_image_reaches_the_model(site, tmp_path):
    site.use_gateway()
    (image := tmp_path / "attachments/cart.png").parent.mkdir()
    image.write_bytes(base64.b64decode(PNG))
    (site.data / SHARED_SOCKET).parent.mkdir()
    tool, argument = READ_IMAGE[site.program]
    site.model.script = [(tool, {argument: str(image)}), "I see."]
    program, shop = program_for(site.program, attachments=str(image.parent), is_sandboxed=True), site.home.shop
    variables = site.home.environment | {"PWD": str(shop)}
    config = SandboxConfig(name="a", data=str(site.data), repository=str(tmp_path / "clone"))
    box = Sandbox(config=config, variables=variables, home=Path(tmp_path, "in"))
    with box.enter(
        Area(shop, [shop], [image.parent]), shop, program.sandbox_profile(variables, config.folders.login)
    ) as (prefix, inside, descriptors, *_):
        start = program.invocation(environment=inside)
        subprocess.run(
            [*prefix, *start.command], env=start.environment, pass_fds=descriptors, input=b"Look", timeout=PATIENCE_S
        )
    assert ("<image " in shown(site, -1), box.contacts.refused) == (True, set())


async def test_an_agent_waits_for_its_report_and_knows_its_base_and_its_owner(site):
    """The check takes longer than the minute after which some programs give up on a tool."""
    site.use_gateway()
    site.home.run("git branch --move master")
    steps = [site.shell("echo full > cart"), ("verify", {}), COMPLETE, "It is fixed."]
    play(site, steps, {0: "Use a mutex"})
    async with site.serving(check="test ! -e cart || sleep 65"):
        todo, run = await site.work()
    assert todo["state"] == "done"
    assert site.errors(run) == []
    assert "for whom you work]\nUse a mutex" in shown(site, 1)
    assert "Checked by Postroom" in shown(site, 2)
    if site.program == "claude":
        assert "for PRs): master" in shown(site, 0)


@only("claude")
@pytest.mark.parametrize(("ending", "sandbox"), [("failed", True), ("stopped", True), ("stopped", False)])
async def test_a_turn_that_is_cut_off_still_reports_its_cost(site, ending, sandbox):
    site.use_gateway()
    site.model.script = [site.shell("echo half > cart; python3 -c 'import time; time.sleep(300)'")]
    site.daemon_variables["POSTROOM_ISSUE_BUDGET_USD"] = "9"
    async with site.serving(sandbox=sandbox, arguments=["--allowedTools", "Bash"], silence_limit_s=8):
        await site.boss.create("inbox", "Fill the cart")
        if ending == "stopped":
            await until(lambda: list(site.data.glob("worktrees/*/*/cart")))
            [run] = await site.boss.request("GET", "/v1/runs")
            await site.boss.request("POST", f"/v1/runs/{run['id']}/stop")
        _, run = await site.ended(1)
    assert run["outcome"] == ending
    assert run["cost_usd"] > 0
    assert run["unreported_usd"] == 0
    assert not run["refusals"]
    assert not run["summary"]
