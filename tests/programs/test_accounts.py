"""Who pays, and which errors would hit every todo."""

import base64
import json

import pytest

from postroom.programs import program_for
from postroom.programs.trouble import classify

CLAIMS = base64.urlsafe_b64encode(b'{"email": "ann@shop"}').decode().rstrip("=")
LOGINS = {
    ".claude.json": {"oauthAccount": {"emailAddress": "ann@shop"}},
    ".codex/auth.json": {"tokens": {"id_token": f"e30.{CLAIMS}.a"}},
    ".local/share/opencode/auth.json": {"openai": {"type": "oauth"}},
    ".config/opencode/opencode.json": {"model": "openai/gpt"},
    ".gemini/settings.json": {"security": {"auth": {"selectedType": "oauth-personal"}}},
    ".gemini/google_accounts.json": {"active": "ann@shop"},
    ".copilot/config.json": {"lastLoggedInUser": {"login": "ann"}},
}


@pytest.fixture
def account(tmp_path):
    for name, content in LOGINS.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(json.dumps(content))
    return lambda name, variables=(), **options: program_for(name, **options).account(
        {"HOME": str(tmp_path), **dict(variables)}, tmp_path / "logins"
    )


@pytest.mark.parametrize(
    ("name", "subscription", "variable", "replaces"),
    [
        ("claude", "Claude subscription of ann@shop", "ANTHROPIC_API_KEY", True),
        ("codex", "ChatGPT subscription of ann@shop", "CODEX_API_KEY", True),
        ("codex", "ChatGPT subscription of ann@shop", "OPENAI_API_KEY", False),
        ("opencode", "subscription of openai", "OPENAI_API_KEY", False),
        ("gemini", "Google account of ann@shop", "GEMINI_API_KEY", False),
        ("copilot", "Copilot subscription of ann", "COPILOT_PROVIDER_BASE_URL", True),
    ],
)
def test_some_keys_replace_a_subscription(account, name, subscription, variable, replaces):
    assert account(name).description == account(name, {variable: ""}).description == f"the {subscription}"
    keyed = account(name, {variable: "s3cret"})
    assert (keyed.replaces, variable in keyed.description) == (f"the {subscription}" * replaces, replaces)
    assert "s3cret" not in repr(keyed)


def test_the_sandbox_has_its_own_login(account, tmp_path):
    assert "still missing" in account("claude", is_sandboxed=True).description
    (tmp_path / "logins/.claude").mkdir(parents=True)
    (tmp_path / "logins/.claude/.credentials.json").touch()
    assert account("claude", is_sandboxed=True).description == "the sandbox's own login"


def test_a_cloud_and_broken_settings_are_named(account, tmp_path):
    assert (
        "Amazon Bedrock (AWS_PROFILE=shop)"
        in account("claude", {"CLAUDE_CODE_USE_BEDROCK": "1", "AWS_PROFILE": "shop"}).description
    )
    (tmp_path / ".codex/config.toml").write_text("model =")
    assert "config.toml cannot be read" in account("codex").description


@pytest.mark.parametrize(
    ("message", "kind"),
    [
        ("API Error: Could not load AWS credentials · Could not load credentials from any providers.", "login"),
        ("Could not load the default credentials", "login"),
        ("Missing environment variable: `GATEWAY`.", "login"),
        ("401 Invalid key", "login"),
        ("The 'gpt-5.2' model is not supported when using Codex with a ChatGPT account.", "configuration"),
        ("To use Codex with your ChatGPT plan, upgrade to Plus", "configuration"),
        ("You hit your spend cap set in your workspace.", "usage_limit"),
        ("Proxy refused to open a tunnel: 403 Forbidden", "configuration"),
        ("Proxy refused to open a tunnel: 502", "outage"),
        ("request timed out", "outage"),
        ("Error while reading the server response: reset", "outage"),
        ("Error: 400 The image is too large", None),
    ],
)
def test_errors_that_would_hit_every_todo(message, kind):
    assert getattr(classify(message), "kind", None) == kind


def test_a_full_context_ends_the_conversation_of_codex():
    parser = program_for("codex").parser()
    error = {"message": "Codex ran out of room in the model's context window. Start a new thread."}
    parser.feed(json.dumps({"type": "turn.failed", "error": error}))
    assert parser.finish(1).session_lost
