"""Markdown and the Atlassian Document Format."""

import json

import pytest

from postroom.forges.hidden import remove_comments
from postroom.forges.jira.from_adf import to_markdown
from postroom.forges.jira.to_adf import to_adf


def node(kind, *content, **attrs):
    content = [{"type": "text", "text": each} if isinstance(each, str) else each for each in content]
    return {"type": kind} | ({"content": content} if content else {}) | ({"attrs": attrs} if attrs else {})


def shape(tree):
    return [tree["type"], *map(shape, tree.get("content", ()))] if "text" not in tree else tree["text"]


def kinds(tree):
    return {tree["type"]}.union(*map(kinds, tree.get("content", ())))


def test_markdown_survives_both_directions():
    text = "\n\n".join(
        [
            "## Größe 🛒",
            "**Bold**, *slanted*, ~~gone~~, `` a`b ``, [a link](https://example.test/a)\nand https://example.test/b.",
            "3. three\n\n   - nested\n4. four",
            "> quoted",
            "````python\nprint('```')\n````",
            "| a | b |\n| --- | --- |\n| 1 \\| 2 |  |",
            "---",
        ]
    )
    assert to_markdown(to_adf(text)) == text
    assert to_adf("See https://example.test/b.")["content"][0]["content"][1]["marks"][0]["attrs"] == {
        "href": "https://example.test/b"
    }


def test_what_only_jira_has_becomes_text():
    document = node(
        "doc",
        node("panel", node("paragraph", node("status", text="LATE"), " since ", node("date", timestamp="86400000"))),
        node("taskList", node("taskItem", "done", state="DONE"), node("taskList", node("taskItem", "open"))),
        node("expand", node("paragraph", node("emoji", shortName=":x:"), node("inlineCard", url="x:y z")), title="Log"),
        node("mediaSingle", node("media", id="1", alt="a].png"), node("caption", "The cart")),
    )
    assert to_markdown(document).split("\n\n") == [
        "> LATE since 1970-01-02",
        "- [x] done\n  - [ ] open",
        "Log",
        ":x:x:y%20z",
        "![a .png](attachment:1)",
        "The cart",
    ]


def cell(text, **spans):
    return node("tableCell", node("paragraph", text), **spans)


def test_values_beside_merged_cells_stay_in_their_columns():
    table = node(
        "table",
        node("tableRow", cell("Place", colspan=2), cell("Tax")),
        node("tableRow", cell("EU", colspan=2, rowspan=2), cell("19")),
        node("tableRow", cell("7", rowspan=5)),
        node("tableRow", cell("US"), cell("Ohio")),
    )
    assert to_markdown(table).splitlines() == [
        "| Place | (merged with left) | Tax |",
        "| --- | --- | --- |",
        "| EU | (merged with left) | 19 |",
        "| (merged with above) | (merged with above) | 7 |",
        "| US | Ohio | (merged with above) |",
    ]


def test_an_absurd_span_is_named_and_loses_no_text():
    text = to_markdown(node("table", node("tableRow", cell("a", colspan=10**12), cell("b", rowspan=-1))))
    assert text.startswith("| a | b |")
    assert "too many merged cells" in text


def test_an_unknown_node_is_named_and_keeps_its_text():
    inner = node("paragraph", "a ", node("chip", text="b"), node("date", timestamp="soon"))
    found = to_markdown(node("doc", node("hologram", inner, title="Title")))
    assert found.replace("unsupported Jira content: ", "") == "[hologram] Title a [chip] b[date]"


def test_what_jira_shows_is_no_hidden_comment():
    assert "seen" in remove_comments(to_markdown(node("doc", node("paragraph", "<!-- seen -->"))))


def test_our_comments_mention_nobody_and_embed_nothing():
    document = to_adf('@ann [~accountid:1] <b>x</b> ![a](b.png) [c](javascript:x) {"type": "mention"}')
    assert kinds(document) == {"doc", "paragraph", "text"}
    assert not any(each in json.dumps(document) for each in ("[~", "href"))


def test_quotes_and_lists_get_only_what_the_schema_allows_there():
    assert shape(to_adf("> # a\n> > b\n>\n> ---\n> | c | d |\n> | - | - |\n\n-\n\n```\n```")) == [
        "doc",
        ["blockquote", ["paragraph", "a"], ["paragraph", "b"], ["paragraph", "---"], ["paragraph", "c", " | ", "d"]],
        ["bulletList", ["listItem", ["paragraph"]]],
        ["codeBlock"],
    ]


def test_deep_documents_keep_their_text():
    document = node("paragraph", "core")
    for _ in range(5000):
        document = node("blockquote", document)
    assert to_markdown(document).endswith("> core")
    for text in ("> " * 5000 + "core", "*" * 5000 + "core" + "*" * 5000):
        assert "core" in to_markdown(to_adf(text))


@pytest.mark.parametrize("part", ["a", "🛒", "- **a**\n"])
def test_a_long_text_is_shortened_with_a_notice(part):
    document = to_adf(part * 1_000_000)
    assert 16_000 < len(json.dumps(document)) <= 32_767
    assert to_markdown(document).endswith("more characters omitted]")
