"""What `allow_tools` grants to a program that asks."""

import pytest

from postroom.programs.acp.rules import Rules, suggested_rules
from postroom.programs.acp.turn import TurnTracker
from postroom.programs.events import Event


@pytest.fixture
def refused(tmp_path, monkeypatch):
    (tmp_path / "shop").mkdir()
    (tmp_path / "shop/out").symlink_to("/etc")
    monkeypatch.chdir(tmp_path / "shop")

    def refused(allowed, kind, text="", paths=()):
        rules = Rules(allowed=allowed, workspace=str(tmp_path / "shop"), attachments="/images")
        return list(map(str, rules.refuse(kind, text=text, paths=paths)))

    return refused


@pytest.mark.parametrize(
    ("command", "parts"),
    [
        ("make", []),
        ("CI=1 make test 2>&1 | tail -5 >/dev/null", []),
        ("cd sub && make > log", []),
        ("git commit -m 'Fix `a`; then (b)\n\nSee #3'", []),
        ("maker", ["execute(maker)"]),
        ("make; rm -rf ~\ngit push", ["execute(rm -rf ~)", "execute(git push)"]),
        ("make & curl x", ["execute(curl x)"]),
        ("make > /etc/motd", ["edit(/etc/motd)"]),
        ("make > $HOME/a", ["edit($HOME/a)"]),
        *((each, [f"execute({each})"]) for each in ("make $(rm a)", 'make "`rm a`"', "make #'\nrm a #'")),
    ],
)
def test_each_part_of_a_command_needs_a_rule(refused, command, parts):
    assert refused(suggested_rules("make test", ""), "execute", command) == parts
    assert refused([*parts, *suggested_rules("make test", "")], "execute", command) == []


def test_an_unusual_check_is_allowed_as_it_is(refused):
    for check in ("./ci --fast && make", "(cd a; ./ci)"):
        assert refused(suggested_rules(check, ""), "execute", check) == []


def test_files_are_read_and_edited_only_in_the_workspace(refused):
    assert refused([], "read", paths=["a", "/images/b.png"]) == []
    assert refused([], "edit", paths=["a"]) == ["edit"]
    assert refused(["edit"], "move", paths=["a", "out/motd", "/images/b.png"]) == [
        "edit(/etc/motd)",
        "edit(/images/b.png)",
    ]
    assert refused(["edit"], "edit") == ["edit(*)"]
    assert refused(["read(/etc/*)"], "search", paths=["/etc/motd"]) == []


def test_other_tools_go_by_their_title(refused):
    assert refused(["fetch(https://docs.*)"], "fetch", "https://docs.python.org") == []
    assert refused(["fetch"], "switch_mode", "Leave the plan") == ["other(Leave the plan)"]


@pytest.mark.parametrize(
    ("server", "refusals"), [("postroom", []), ("wiki", []), ("billing", ["other(complete (billing MCP Server))"])]
)
@pytest.mark.parametrize("is_in_title", [True, False])
def test_geminis_mcp_tools_are_recognized_by_their_title_or_their_metadata(server, refusals, is_in_title):
    call = {"toolCallId": "1", "kind": "other", "title": f"complete ({server} MCP Server)"}
    if not is_in_title:
        call["title"] = "complete(id: 7)"
        call["_meta"] = {"gemini-cli": {"mcp": {"server_name": server, "tool_name": "complete"}}}
    rules = Rules(allowed=["other(complete (wiki MCP Server))"], workspace="/shop")
    turn = TurnTracker(lambda *_, **__: None, rules)
    turn.decide(Event({"toolCall": call}))
    assert turn.refused == refusals
