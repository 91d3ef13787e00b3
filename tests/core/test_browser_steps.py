"""The notation for steps, and a preview's login."""

import pytest

from postroom.core.preview.browser_steps import BrowserStep, parse_visit
from postroom.core.preview.settings import parse_preview


@pytest.mark.parametrize(
    ("line", "step"),
    [
        ("/cart?a=->", BrowserStep("go", "/cart?a=->")),
        ("fill [name=sum] = 1 + 1 = 2", BrowserStep("fill", "[name=sum]", "1 + 1 = 2")),
        ("fill 'Your name' = \" Ann \"", BrowserStep("fill", "Your name", " Ann ")),
        ("fill Name =", BrowserStep("fill", "Name")),
        (" click  nav > a ", BrowserStep("click", "nav > a")),
        ("press ?", BrowserStep("press", "?")),
    ],
)
def test_a_step_is_parsed(line, step):
    assert parse_visit(f"/ -> {line}").steps[1] == step


@pytest.mark.parametrize(
    ("page", "mistake"),
    [
        ("click Save", "the first step must be a path"),
        ("anonymous", "the first step must be a path"),
        ("/ -> //host/", "without host"),
        ("/ -> http://host/", "a step is `/PATH`"),
        ("/ -> fill Name", "fill FIELD = TEXT"),
        ("/ -> fill Name = \0", "control character"),
        ("/ -> press Return", "or Enter, Tab"),
        ("/" + " -> /" * 20, "more than 20 steps"),
    ],
)
def test_a_mistake_is_explained(page, mistake):
    with pytest.raises(ValueError, match=mistake):
        parse_visit(page)


@pytest.mark.parametrize("login", ["/login", [{"go": "/login"}], ["/login", "submit"]])
def test_a_bad_login_is_refused_with_the_settings(login):
    with pytest.raises(ValueError, match="login"):
        parse_preview({"command": "serve", "port": 8000, "login": login})
