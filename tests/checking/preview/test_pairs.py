"""What is said about two shots. What the camera sees is given."""

from types import SimpleNamespace

import pytest

from postroom.checking.findings import Base, Finding
from postroom.checking.preview import pairs
from postroom.checking.preview.model import Session, Shot
from postroom.checking.preview.pairs import compare_pages
from postroom.core.redaction import Redactor

NOT_FOUND = {"status": 404, "problem": "404", "address": "/a"}


@pytest.fixture
def compare(monkeypatch, tmp_path):
    def run(page, before, after):
        shots = {"old": Shot(page, **before), "new": Shot(page, **after)}
        monkeypatch.setattr(pairs, "photograph", lambda _, commit, *__, **___: Session([shots[commit]]))
        verifier = SimpleNamespace(shell=SimpleNamespace(redactor=Redactor([])))
        return compare_pages(verifier, "new", Base("old", "main"), [page], tmp_path)[0]

    return run


def seen(address):
    return {"png": address.encode(), "address": address}


@pytest.mark.parametrize(
    ("before", "after", "caption"),
    [
        (
            seen("/b"),
            seen("/b"),
            "Screenshots of /b, which are the same on main and with this change. /a redirects there",
        ),
        (seen("/b"), seen("/a"), "Screenshots of /a on main, and with this change. On main, the browser ended at /b"),
        (NOT_FOUND | {"last_step": 1}, seen("/a"), "Screenshot of /a, which is new: on main it answers 404"),
        (NOT_FOUND | {"last_step": 0}, seen("/a"), "No screenshot of /a on main: 404"),
        (seen("/a"), {"problem": "500"}, "No screenshot of /a with this change: 500"),
        ({"problem": "500"}, {"problem": "500"}, "No screenshot of /a with this change: 500 (the same on the base)"),
    ],
)
def test_a_caption_names_the_address_that_was_seen(compare, before, after, caption):
    assert compare("/a", before, after).describe() == caption


def test_pages_are_kept_whole_and_in_order_for_the_next_commit():
    pages = ["/b -> fill Text = " + "word" * 100, "/a"]
    assert Finding.about("preview_failed", pages).paths == pages
