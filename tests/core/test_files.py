"""Text files decode to the same text however they were saved."""

import errno
import logging
import os
from subprocess import TimeoutExpired

import pytest

from postroom.core.address import find_daemon
from postroom.core.files import decode, read_text, warn_on_error, write_atomically
from postroom.core.untrusted import UntrustedFolder
from postroom.git.repository import GitError


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16-le", "utf-16-be", "utf-32-le"])
@pytest.mark.parametrize("bom", ["", "\ufeff"])
@pytest.mark.parametrize("newline", ["\n", "\r\n", "\r"])
def test_encodings_and_line_endings(tmp_path, encoding, bom, newline):
    (tmp_path / "file").write_text(f"{bom}café\n日本\n", encoding=encoding, newline=newline)
    assert read_text(tmp_path / "file") == "café\n日本\n"


def test_a_legacy_code_page_is_refused_with_the_line(tmp_path):
    (tmp_path / "file").write_text("tea\ncafé\n", encoding="cp1252")
    with pytest.raises(ValueError, match="line 2 is not valid UTF-8"):
        read_text(tmp_path / "file")


@pytest.mark.parametrize(("encoding", "bad"), [("utf-8-sig", b"\xe9"), ("utf-16", b"\xd8\xd8")])
def test_the_line_of_a_mistake_is_right_after_a_byte_order_mark(encoding, bad):
    with pytest.raises(ValueError, match="line 4 is not valid UTF-"):
        decode("a\n\n\n".encode(encoding) + bad)


def test_a_text_for_a_search_has_its_bad_bytes_replaced():
    assert decode("café\n".encode("cp1252"), errors="replace") == "caf\ufffd\n"


def test_connection_variables_and_the_token_file_may_end_in_cr(tmp_path, monkeypatch):
    (tmp_path / "admin-token").write_bytes(b"\xef\xbb\xbffrom-file\r\n")
    for name, value in {"DATA": tmp_path, "TOKEN": "secret", "URL": "http://localhost:1", "AGENT": "shop"}.items():
        monkeypatch.setenv(f"POSTROOM_{name}", f"{value}\r")
    assert find_daemon() == ("http://localhost:1", "secret", "shop")
    monkeypatch.delenv("POSTROOM_TOKEN")
    assert find_daemon().token == "from-file"


def test_a_reader_keeps_the_old_content_while_a_file_is_replaced(tmp_path):
    file = tmp_path / "token"
    file.write_text("old")
    with file.open() as reader:
        write_atomically(file, "new", mode=0o660, durable=True)
        assert reader.read() == "old"
    assert file.read_text() == "new"
    assert file.stat().st_mode & 0o777 == 0o660


def test_a_failed_write_leaves_no_draft(tmp_path):
    (tmp_path / "folder").mkdir()
    with pytest.raises(IsADirectoryError):
        write_atomically(tmp_path / "folder", "text")
    assert [path.name for path in tmp_path.iterdir()] == ["folder"]


@pytest.mark.parametrize("path", ["missing", "file/below", "link", "fifo", "", "../outside", "x" * 300])
def test_a_path_that_names_no_regular_file_gives_no_warning(tmp_path, caplog, path):
    (tmp_path / "file").touch()
    (tmp_path / "link").symlink_to("file")
    os.mkfifo(tmp_path / "fifo")
    with warn_on_error(__name__, "it counts as empty"):
        UntrustedFolder(tmp_path).read(path, 1)
    assert caplog.messages == []


@pytest.mark.parametrize(
    ("error", "reason"),
    [
        (OSError(errno.EIO, "Input/output error", "secret"), "Input/output error"),
        (GitError("git fetch: https://secret@host"), "GitError"),
        (TimeoutExpired("secret", 1), "TimeoutExpired"),
    ],
)
def test_any_other_error_is_logged_without_its_text(caplog, error, reason):
    with warn_on_error(__name__, "it counts as empty", (OSError, TimeoutExpired)):
        raise error
    assert caplog.record_tuples == [(__name__, logging.WARNING, f"it counts as empty ({reason})")]
