import pytest

from postroom.forges.errors import BadToken
from postroom.forges.tokens import check_reference, pin_gh, read_token

URL = "https://git.example"
GH = """#!/bin/sh
case "$*" in
  "config get user --host git.example") echo ann;;
  "auth token --hostname git.example") echo token-of-ann;;
  "auth token --hostname git.example --user "[ab]*) [ -z "$OLD_GH" ] && echo token-of-$6;;
  *) exit 1;;
esac
"""


@pytest.fixture(autouse=True)
def gh(tmp_path, monkeypatch):
    (tmp_path / "gh").write_text(GH)
    (tmp_path / "gh").chmod(0o700)
    monkeypatch.setenv("PATH", str(tmp_path))


def test_a_reference_can_name_an_account_of_gh():
    assert [read_token(check_reference(each), URL) for each in ("gh", "gh:bob")] == ["token-of-ann", "token-of-bob"]
    with pytest.raises(BadToken, match="no token for eve on"):
        read_token("gh:eve", URL)


@pytest.mark.parametrize("reference", ["gh:", "gh:--help", "gh:a b", "gh:ghp_" + "a" * 36])
def test_other_accounts_are_refused(reference):
    with pytest.raises(ValueError, match="not the token itself"):
        check_reference(reference)


def test_the_account_is_pinned_only_if_gh_gives_the_same_token_for_it(monkeypatch):
    assert [pin_gh(token, URL) for token in ("token-of-ann", "another")] == ["gh:ann", "gh"]
    monkeypatch.setenv("OLD_GH", "1")
    assert pin_gh("token-of-ann", URL) == "gh"
