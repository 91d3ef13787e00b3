"""Text files decode to the same text however they were saved."""

import pytest

from postroom.core.address import find_daemon
from postroom.core.files import read_text


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16-le", "utf-16-be"])
@pytest.mark.parametrize("bom", ["", "\ufeff"])
@pytest.mark.parametrize("newline", ["\n", "\r\n", "\r"])
def test_encodings_and_line_endings(tmp_path, encoding, bom, newline):
    (tmp_path / "file").write_text(f"{bom}café\n日本\n", encoding=encoding, newline=newline)
    assert read_text(tmp_path / "file") == "café\n日本\n"


def test_a_legacy_code_page_is_refused_with_the_line(tmp_path):
    (tmp_path / "file").write_text("tea\ncafé\n", encoding="cp1252")
    with pytest.raises(ValueError, match="line 2 is not valid UTF-8"):
        read_text(tmp_path / "file")


def test_connection_variables_and_the_token_file_may_end_in_cr(tmp_path, monkeypatch):
    (tmp_path / "admin-token").write_bytes(b"\xef\xbb\xbffrom-file\r\n")
    for name, value in {"DATA": tmp_path, "TOKEN": "secret", "URL": "http://localhost:1", "AGENT": "shop"}.items():
        monkeypatch.setenv(f"POSTROOM_{name}", f"{value}\r")
    assert find_daemon() == ("http://localhost:1", "secret", "shop")
    monkeypatch.delenv("POSTROOM_TOKEN")
    assert find_daemon().token == "from-file"
