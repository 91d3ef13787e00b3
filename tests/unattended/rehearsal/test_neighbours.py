"""No other daemon pays for a run on what a rehearsal does."""

import json

import pytest
import tomlkit

from cli.in_process import postroom
from engines import on_sqlite
from postroom.unattended.rehearsal.names import Name
from processes import free_port, serve, wait_until
from sources.events import SETTINGS, by, deliver
from unattended.rehearsal.user import STEPS, assert_is_clean, passed


@pytest.fixture
def settings(settings):
    settings.config.write_text(SETTINGS)
    return settings


@on_sqlite
async def test_the_issue_of_a_rehearsal_makes_work_only_with_the_trigger_label(anna):
    title = Name.new().title
    assert await deliver(anna, "ann", issue=by("ann", title=title)) is None
    assert await deliver(anna, "ann", issue=by("ann", title=title, labels=[{"name": "postroom"}]))


@pytest.mark.journey
def test_no_other_daemon_gets_a_todo(gitea, user, tmp_path):
    """Each source has a queue of its name."""
    common = {"provider": "gitea", "url": gitea.url, "token": "env:FORGE", "repositories": [gitea.name]}
    talking = {"publish": True, "replies": True, "respond_to": "comments", "trusted_authors": ["*"]}
    polling = {"poll": True, "poll_interval_s": 2}
    hooked = {"secrets": ["a-secret"]}
    rule = {"when": {"kind": ["issues", "issue_comment", "pull_request", "status"]}}
    sources = {
        "polls": polling,
        "talks": polling | talking | {"accounts": ["bot"]},
        "same-account": polling | talking | {"accounts": ["owner"], "require_label": True},
        "labelled": hooked | talking | {"require_label": True},
        "eager": hooked | talking,
        "repairs": polling | talking | {"repair_authors": ["owner"]},
        "ruled": hooked | {"rule": [rule]},
    }
    data = tmp_path / "neighbour"
    data.mkdir()
    tables = [common | source | {"name": name, "queue": name} for name, source in sources.items()]
    (data / "postroom.toml").write_text(tomlkit.dumps({"source": tables}))
    port = free_port()

    def list_todos():
        todos = json.loads(postroom(data, "todo", "list", "--limit=200", "--json"))
        return [todo for todo in todos if todo["queue"] in sources]

    with serve(data, "--hooks-port", port, FORGE=gitea.tokens["bot"]):
        for name in [name for name, source in sources.items() if "secrets" in source]:
            config = {"url": f"http://127.0.0.1:{port}/hooks/{name}", "content_type": "json", "secret": "a-secret"}
            events = ["issues", "issue_comment", "pull_request", "push", "create", "delete", "status"]
            gitea.api("POST", "hooks", type="gitea", active=True, events=events, config=config)

        code, said = user.run(gitea, "rehearse", "--yes")
        assert code == 0, said
        assert passed(said) == STEPS
        assert_is_clean(gitea, user)

        gitea.label(gitea.open_issue("Real work"))  # shows that each source is awake, and has read all before
        wait_until(lambda: {todo["queue"] for todo in list_todos()} == set(sources))
        assert [todo["title"] for todo in list_todos() if "Real work" not in todo["title"]] == []
