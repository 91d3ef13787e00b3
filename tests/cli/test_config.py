"""`postroom config` shows each effective setting with its origin, and no secret."""

import json

import pytest

from cli.in_process import postroom, run
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.provisional import provisional_mark
from postroom.core.settings import Runner
from postroom.sources.settings import Source
from standins.forges.driver import git

SIGNING_SECRET = "whsec_c2lnbmluZ3NlY3JldA=="


@pytest.fixture
def configure(tmp_path):
    """Write the settings of a runner, and commit its repository's file."""

    def write(runner="", *, in_file="", before=""):
        repository = tmp_path / "shop"
        repository.mkdir()
        (repository / ".postroom.toml").write_text(in_file)
        git(repository, "init", "--quiet")
        git(repository, "add", ".")
        git(repository, "commit", "-m", "Begin")
        table = f'[[runner]]\nname = "shop"\nqueues = ["q"]\nprogram = "claude"\nrepository = "{repository}"'
        (tmp_path / "postroom.toml").write_text(f"{before}\n{table}\n{runner}\n")

    return write


def read_config(data, **variables):
    rows = json.loads(postroom(data, "config", "--json", **variables))
    return {row["setting"]: (row["value"], row["from"]) for row in rows}


def test_a_runners_settings_come_from_the_runner_the_base_or_the_defaults(configure, tmp_path):
    in_file = 'setup = "npm ci"\ncheck = "theirs"\nunchecked = ["docs"]\ninstructions = "Be brief."'
    configure('at_once = 2\n[[runner.checks]]\ncommand = "mine"', in_file=in_file)
    file = str(tmp_path / "postroom.toml")
    shown = read_config(tmp_path, POSTROOM_LOST_AFTER_S="120")
    assert shown["lost_after_s"] == ("120", "POSTROOM_LOST_AFTER_S")
    assert shown["database"] == (f"sqlite:///{tmp_path}/postroom.db", "default")
    assert shown["runner.shop.at_once"] == ("2", file)
    assert shown["runner.shop.check_rounds"] == ("3", "default")
    assert shown["runner.shop.ci"] == ("True", "default")
    assert shown["at_once"] == ("2", "default")
    assert shown["runner.shop.setup"] == ("npm ci", ".postroom.toml on HEAD")
    assert shown["runner.shop.repository_instructions"] == ("Be brief.", ".postroom.toml on HEAD")
    assert shown["runner.shop.checks.1.command"] == ("mine", file)
    assert shown["runner.shop.check"] == ("", "default")
    assert shown["runner.shop.unchecked"] == ("", "default")
    assert "runner.shop.at_once 2 postroom.toml" in " ".join(postroom(tmp_path, "config").split())


def test_no_setting_of_a_runner_or_a_source_is_left_out(configure, tmp_path):
    configure(before='[[source]]\nname = "hub"\nprovider = "github"\nsecrets = ["env:UNSET"]')
    shown = read_config(tmp_path)
    for prefix, model in [("runner.shop", Runner), ("source.hub", Source)]:
        expected = {f"{prefix}.{field.alias or name}" for name, field in model.model_fields.items()}
        assert expected <= shown.keys()


@pytest.mark.parametrize(
    ("on_base", "check", "origin"),
    [("old", "copy", "postroom.toml (provisional)"), ("new", "new", ".postroom.toml on HEAD")],
)
def test_a_provisional_recipe_is_shown_until_the_base_has_a_new_one(configure, tmp_path, on_base, check, origin):
    mark = provisional_mark(Project(check="copy"), Project(check="old"))
    configure(f'check = "copy"\nprovisional = "{mark}"', in_file=f'check = "{on_base}"')
    shown_check, shown_origin = read_config(tmp_path)["runner.shop.check"]
    assert shown_check == check
    assert shown_origin.endswith(origin)


def test_a_broken_file_on_the_base_is_named(configure, tmp_path):
    configure('check = "mine"', in_file="chek = 1")
    result = run(tmp_path, "config")
    assert result.returncode == 0
    assert "chek cannot be set here" in result.stderr
    assert "mine" in result.stdout


def test_a_database_without_a_password_is_shown_whole(tmp_path):
    (tmp_path / "postroom.toml").write_text('database = "postgresql://anna@db/postroom"')
    assert read_config(tmp_path)["database"][0] == "postgresql://anna@db/postroom"


def test_no_secret_is_shown(configure, tmp_path):
    before = f"""
        database = "postgresql://anna:hush1@db/postroom?sslpassword=hush2"
        opencode = [{{ url = "http://127.0.0.1:4096", password = "hush3" }}]
        webhook = [{{ name = "remote", url = "https://hush4@example.com/in?k=hush5", secrets = ["{SIGNING_SECRET}"] }}]
        notify = [{{ name = "phone", url = "ntfys://example.com/hush6" }}]
        source = [{{ name = "hub", provider = "github", secrets = ["hush7"], token = "env:HUB_TOKEN" }}]
    """
    runner = """
        arguments = ["--api-key", "hush8", "--model", "small"]
        wrapper = ["podman", "run", "--env=NPM_TOKEN=hush9"]
        setup = "login hush-of-the-daemon && curl -H 'Authorization: Bearer hush10' example.com"
        fallback = [{ program = "codex", environment = { OPENAI_API_KEY = "hush11" } }]
        [runner.environment]
        DB_PASSWORD = "hush12"
        CACHE = "redis://:hush13@cache"
        LICENCE = "hush14aB3dE6gH9jK2mN5pQ8"
        DEPLOY_KEY = "env:DEPLOY"
        TZ = "UTC"
    """
    in_file = """
        preview = { command = "serve", port = 8000, login = ["/login", "fill Password = hush15"] }
        [[checks]]
        command = "pytest"
        services = ["redis", { name = "postgresql", user = "app", password = "hush16" }]
    """
    configure(runner, in_file=in_file, before=before)
    shown = read_config(tmp_path, DEPLOY="hush-of-the-daemon")
    assert [name for name, (value, _) in shown.items() if "hush" in value or SIGNING_SECRET in value] == []
    assert shown["database"][0] == "postgresql://anna:…@db/postroom?sslpassword=…"
    assert shown["source.hub.token"][0] == "env:HUB_TOKEN"
    assert shown["runner.shop.arguments"][0] == "--api-key … --model small"
    assert shown["runner.shop.environment.DEPLOY_KEY"][0] == "env:DEPLOY"
    assert shown["runner.shop.environment.TZ"][0] == "UTC"
    assert shown["runner.shop.checks.1.services.2.user"][0] == "app"


def test_the_defaults_that_follow_the_top_level_limit_are_shown(configure, tmp_path):
    configure(before="at_once = 3")
    shown = read_config(tmp_path)
    assert shown["runner.shop.at_once"] == ("3", "the top-level at_once")
    assert float(shown["runner.shop.memory_limit_gb"][0]) > 0
