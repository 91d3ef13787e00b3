"""The values of an old settings file, converted in memory."""

import tomllib

import pytest

from postroom.core import settings_loader
from postroom.core.conversion.settings import convert
from postroom.sources.settings_file import load_settings_file

RUNNER = '[[runner]]\nname = "shop"\nqueues = ["inbox"]\nrepository = "/shop"\n'
FORGE = '[[source]]\nname = "forge"\nprovider = "github"\nsecrets = ["s"]\ntoken = "env:TOKEN"\n'
SOURCE = '[[source]]\nname = "ci"\nprovider = "generic"\nqueue = "ci"\nsecrets_env = "SECRET"\n'
WEBHOOK = '[[webhook]]\nname = "ops"\nurl = "https://ops.example"\nsecret_env = "SECRET"\n'


@pytest.fixture
def file(tmp_path):
    return tmp_path / "postroom.toml"


@pytest.fixture
def load(file):
    def load(text):
        file.write_text(text)
        return load_settings_file(file, resolve_secrets=False)

    return load


def test_an_old_file_pushes_and_comments_no_more_than_before(load):
    settings = load(f'{FORGE}{RUNNER}program = "claude"\n')
    [source], [runner] = settings.source, settings.runner
    assert source.respond_to == "none"
    assert not source.push_to_pull_requests
    assert not source.review_pull_requests
    assert not runner.check_merge


def test_what_an_old_file_has_turned_on_stays_on(load):
    [source] = load(f'{FORGE}respond_to = "mentions"\n').source
    assert source.respond_to == "mentions"


def test_a_current_file_gains_nothing(tmp_path):
    values = tomllib.loads(f'format = 2\n{FORGE}{RUNNER}program = "gemini"\narguments = ["--yolo"]\n')
    assert convert(values, tmp_path).values == values


@pytest.mark.parametrize("mark", ["", "format = 2\n"])
def test_checks_cannot_be_told_to_run_in_place_or_without_evidence(mark, tmp_path):
    conversion = convert(tomllib.loads(f"{mark}{RUNNER}clean_check = false\nevidence = true\n"), tmp_path)
    assert conversion.values["runner"][0].keys().isdisjoint({"clean_check", "evidence"})
    assert conversion.notes[0].startswith("runner shop: checks now run in a clean checkout")


@pytest.mark.parametrize(
    ("lines", "protocol"),
    [
        ('program = "/opt/gemini"\narguments = ["--yolo"]', "stdin"),
        ('program = "gemini"\narguments = ["--yolo"]\nprotocol = "acp"', "acp"),
        ('program = "gemini"', None),
        ('program = "claude"\narguments = ["--verbose"]', None),
    ],
)
def test_a_program_keeps_the_protocol_that_its_arguments_chose(load, lines, protocol):
    assert load(RUNNER + lines).runner[0].protocol == protocol


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ('[[post.allow]]\nfrom = "ann"\nto = "bob"', r"\[\[post.allow\]\].*remove these tables"),
        ("[post]\nrate_per_minute = 10", "rate_per_minute.*remove the key"),
        (f"{SOURCE}insecure = true", "source ci: insecure.*secrets"),
        (f'{SOURCE}query_token = "token"', "source ci: query_token.*public = true"),
        (f'{SOURCE}ignore_authors = "bot[0-9]"', r"source ci: ignore_authors.*list the values that bot\[0-9\]"),
        (f'{SOURCE}[[source.rule]]\nmatch.branch = "v[12]*"\ndrop = true', "source ci: match.branch.*list the values"),
        (f"{WEBHOOK}allow_private = false", "webhook ops: allow_private.*remove the key"),
        (f"{WEBHOOK}max_payload_bytes = 0", "webhook ops: max_payload_bytes.*remove the key"),
    ],
)
def test_a_restriction_that_cannot_be_converted_is_refused_with_its_remedy(load, text, message):
    with pytest.raises(ValueError, match=f"postroom.toml: {message}|postroom.toml: post.{message}"):
        load(text)


def test_the_words_of_a_passphrase_do_not_become_secrets(load, tmp_path):
    (tmp_path / "secret").write_text("open a door\n")
    with pytest.raises(ValueError, match=r"contains a space; .* secrets_env"):
        load(f'{SOURCE}secrets_file = "secret"')


def test_keys_that_only_opened_something_are_dropped_and_named(tmp_path):
    text = 'open = true\nhost = "::1"\nsocket = "/run/old.sock"\n[http]\nhosts = ["*"]\n[post]\nack_s = 5\n'
    conversion = convert(tomllib.loads(text), tmp_path)
    assert conversion.values == {"format": 2}
    assert [note.split()[0] for note in conversion.notes] == ["open", "host", "socket", "http", "[post]"]


def test_the_pooler_leaves_the_database_url(load):
    settings = load('database = "postgresql:///work?pooler=transaction&sslmode=require"')
    assert settings.database == "postgresql:///work?sslmode=require"
    assert settings.pooler


def test_secrets_outside_the_file_stay_outside(load, tmp_path, monkeypatch):
    monkeypatch.setenv("SECRET", "whsec_bmV3 whsec_b2xk")
    (tmp_path / "password").write_text("sesame\n")
    settings = load(f'{WEBHOOK}[[opencode]]\nurl = "http://127.0.0.1:1"\npassword_file = "{tmp_path}/password"\n')
    assert settings.webhook[0].secrets == ["env:SECRET"]
    assert settings.webhook[0].read_secrets() == ["whsec_bmV3", "whsec_b2xk"]
    assert settings.opencode[0].read_password() == "sesame"
    assert settings.environment() == {"SECRET": "whsec_bmV3 whsec_b2xk"}


def test_the_daemon_refuses_a_receiver_whose_secret_is_missing(file, monkeypatch):
    monkeypatch.delenv("SECRET", raising=False)
    file.write_text(WEBHOOK)
    with pytest.raises(ValueError, match="there is no env:SECRET"):
        load_settings_file(file)


def test_a_source_without_rules_or_a_queue_still_makes_no_todos(load):
    [source] = load('[[source]]\nname = "log"\nprovider = "github"\nsecrets_env = "SECRET"').source
    assert [rule.drop for rule in source.rules] == [True]


def test_patterns_keep_their_meaning(load):
    [source] = load(f'{SOURCE}ignore_authors = ["*[[]bot]"]\n[[source.rule]]\nmatch.label = "*"').source
    assert source.ignores("renovate[bot]")
    assert not source.ignores("robot")
    assert source.rule[0].when == {"labels": ["?*"]}


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("format = 2\nopen = true", "postroom.toml:2: open: there is no such"),
        ("opne = true", "postroom.toml:1: opne: there is no such"),
        ("format = 3", "format: this release reads format = 2"),
        ("[gita]\nformat = 2", "move format above the first table"),
    ],
)
def test_an_unknown_setting_is_named(load, text, message):
    with pytest.raises(ValueError, match=message):
        load(text)


def test_the_file_is_found_in_the_configuration_folder(tmp_path):
    (tmp_path / "postroom").mkdir()
    (tmp_path / "postroom/postroom.toml").write_text("port = 99")
    variables = {"POSTROOM_DATA": str(tmp_path / "data"), "XDG_CONFIG_HOME": str(tmp_path)}
    assert settings_loader.load({}, variables).port == 99


def test_the_old_variable_for_the_database_does_not_lead_to_an_empty_one(tmp_path):
    variables = {"POSTROOM_DATA": str(tmp_path), "POSTROOM_DATABASE_URL": "postgresql:///work"}
    with pytest.raises(ValueError, match="rename this variable to POSTROOM_DATABASE"):
        settings_loader.load({}, variables)
