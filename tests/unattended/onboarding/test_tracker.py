"""`postroom init --tracker`."""

import tomllib

from cli.in_process import Keyboard
from postroom.unattended.onboarding.trackers import TOKEN_PARTS
from processes import wait_until

QUICK = ("--no-service", "--no-trial", "--program", "../bin/fixer")


def flags(project):
    return "--tracker", project.kind, "--tracker-url", project.url, "--project", project.name.lower()


def login(project, account="bot"):
    return dict(zip(TOKEN_PARTS[project.kind], project.tokens[account].split(":"), strict=True))


def test_a_label_in_the_tracker_leads_to_a_pull_request_and_remove_undoes_it(
    github, standalone, init, daemon, tmp_path
):
    shop, file = github.clone(tmp_path / "shop"), tmp_path / "d/postroom.toml"
    variables = {"GH_LOGIN": github.tokens["bot"], **login(standalone)}
    code, said = init(shop, "--yes", *QUICK, *flags(standalone), **variables)
    assert code == 0, said
    assert "disclose = true" in said
    first = file.read_text()
    assert standalone.tokens["bot"] not in said + first
    assert [each.stat().st_mode & 0o777 for each in tmp_path.glob("d/tokens/*")] == [0o600]
    code, said = init(shop, "--no-service", "--tracker", standalone.kind, GH_LOGIN=github.tokens["bot"])
    assert code == 0, said
    assert "Already set up" in said
    assert file.read_text() == first

    [saved] = tmp_path.glob("d/tokens/*")
    saved.write_text("expired")
    pasted = ["--tracker-url", f"{standalone.url}/browse/SHOP-1?filter=1"]
    code, said = init(shop, "--no-service", "--tracker", standalone.kind, *pasted, **variables)
    assert code == 0, said
    assert saved.read_text().strip() == standalone.tokens["bot"]
    assert file.read_text() == first

    (tmp_path / "token").write_text(github.tokens["bot"])
    file.write_text(
        first.replace('"gh:bot"', f'"file:{tmp_path}/token"').replace("projects", "disclose = true\nprojects")
    )
    standalone.label(standalone.open_issue())
    with daemon():
        wait_until(github.pulls)
        wait_until(lambda: not any(tmp_path.glob("d/runs/*.json")))
    [pull] = github.pulls()
    assert f"{standalone.name}-1".lower() in pull.head.lower()
    assert init(shop, "--remove", "--yes")[0] == 0
    assert tomllib.loads(file.read_text()) == {"format": 2}
    assert list(tmp_path.glob("d/tokens/*")) == []


def test_a_terminal_is_asked_and_an_older_setup_with_a_webhook_source_stays(github, linear, init, tmp_path):
    shop, file = github.clone(tmp_path / "shop"), tmp_path / "d/postroom.toml"
    assert init(shop, "--yes", *QUICK, GH_ENTERPRISE_TOKEN=github.tokens["bot"])[0] == 0
    webhook = f'[[source]]\nname = "linear"\nprovider = "linear"\nurl = "{linear.url}"\nsecrets = ["secret"]\n'
    file.write_text(file.read_text().replace("publish_to", "# publish_to") + webhook)
    before = tomllib.loads(file.read_text())
    code, said = init(shop, "--no-service", *flags(linear)[:4], typed=Keyboard("eng\ny\nn\n"), **login(linear))
    assert code == 0, said
    assert 'projects = ["ENG"]' in said
    after = tomllib.loads(file.read_text())
    *others, added = after["source"]
    assert others == before["source"]
    assert added["queue"] == others[0]["queue"]
    assert linear.labels() == ["postroom", "postroom-plan"]
    assert after["runner"] == [before["runner"][0] | {"publish_to": others[0]["name"]}]

    other = github.another().clone(tmp_path / "blog")
    code, said = init(other, "--yes", *QUICK, *flags(linear))
    assert code == 1, said
    assert "already starts work" in said


def test_a_refusal_names_its_cause_and_changes_nothing(github, linear, init, tmp_path):
    shop = github.clone(tmp_path / "shop")

    def run(*arguments, **variables):
        return init(shop, "--yes", *QUICK, *arguments, GH_LOGIN=github.tokens["bot"], **variables)

    refusals = {
        "team is not named": run(*flags(linear)[:4]),
        "key of the team is not valid": run(*flags(linear)[:5], 'ENG"'),
        "LINEAR_API_KEY=": run(*flags(linear)),
        "not authenticated": run(*flags(linear), LINEAR_API_KEY="lin_api_expired"),
        "cannot write": run(*flags(linear), **login(linear, "read-only")),
        "no team OPS": run(*flags(linear)[:5], "OPS", **login(linear)),
    }
    for cause, (code, said) in refusals.items():
        assert code == 1, said
        assert cause in said
    assert github.labels() == []
    assert linear.labels() == []
    assert not (tmp_path / "d").exists()


def test_a_team_that_reserves_its_labels_is_connected_and_asked_for_one(github, linear, init, tmp_path):
    linear.team["securitySettings"] = {"labelManagement": "owner"}
    shop = github.clone(tmp_path / "shop")
    code, output = init(shop, "--yes", *QUICK, *flags(linear), GH_LOGIN=github.tokens["bot"], **login(linear))
    assert code == 0, output
    assert 'Ask an owner of the Linear team ENG to create the label "postroom"' in " ".join(output.split())
    assert 'provider = "linear"' in (tmp_path / "d/postroom.toml").read_text()
    assert linear.labels() == []
