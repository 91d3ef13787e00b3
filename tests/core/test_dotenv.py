"""Rewriting one value of a `.env` file leaves everything else as it was."""

import os
import subprocess

import pytest

from postroom.core.dotenv import parse_values, read_values, replace_values
from postroom.errors import Invalid


@pytest.mark.parametrize("end", ["\n", "\r\n", "\r"])
@pytest.mark.parametrize(
    "text",
    [
        "DIR='C:\\temp\\'\nPORT=3000\nNAME='shop'\n",
        'DIR="C:\\temp\\" # ours\nPORT=3000\nCOLOUR="#fff"\n',
        "export PORT=3000 HOST=x\n",
        "export PORT=3000 http_proxy=x\n",
        "export HOST='a b'  PORT=\"3000\" DEBUG=1\n",
        "export HOST=x; export PORT=3000; export DEBUG=1\n",
        'export PORT="3000"; # for the shell\n',
        "PORT=3000 # the server's\n\n\nHOST=x",
        "\ufeffPORT = 3000  \n",
        "PORT: 3000\nPORT := 3000\n",
        'KEY="a\\"\\\\\nPORT=1\n"\n# PORT=1\nPORT=\'3000\'\nPORTS=1\n',
        'BROKEN="a\nPORT=3000\nNAME="shop"\n',
        "use nix\nif true; then\n  export PORT=3000\nfi\n=\n",
    ],
)
def test_only_the_value_changes(tmp_path, text, end):
    file = tmp_path / ".env"
    content = text.replace("\n", end).encode()
    file.write_bytes(content)
    assert dict(read_values(file))["PORT"] == "3000"
    replace_values(file, {"PORT": "20010"})
    assert file.read_bytes() == content.replace(b"3000", b"20010")


@pytest.mark.parametrize(
    "value",
    [
        "host=localhost dbname=shop",
        "User ID=me; DATABASE=shop",
        "sqlserver://localhost;DATABASE=shop",
        "C:\\temp\\new",
        "a#b",
        "-Xmx1g -Dname=shop",
    ],
)
def test_a_bare_value_is_read_whole(value):
    assert parse_values(f"A={value}\nB=1") == [("A", value), ("B", "1")]


@pytest.mark.parametrize(
    ("old", "value", "new"),
    [
        ("A= # none", "1", "A=1 # none"),
        ("A=", "1", "A=1"),
        ("A=db/shop?a=1&b=2", "db/ann?a=1&b=2", "A=db/ann?a=1&b=2"),
        ('A="db/shop?a=1&b=2"', "db/ann?a=1&b=2", 'A="db/ann?a=1&b=2"'),
        ("A=host=db dbname=shop", "host=db dbname=ann", "A=host=db dbname=ann"),
        ("A=db/shop", "db/ann?a=1&b=2", "A='db/ann?a=1&b=2'"),
        ("A=$PASSWORD", "pa$s", "A='pa$s'"),
        ("A=1", 'it\'s "$1"', 'A="it\'s \\"\\$1\\""'),
    ],
)
def test_a_value_gets_other_quotes_only_if_it_needs_them(tmp_path, old, value, new):
    file = tmp_path / ".env"
    file.write_text(old)
    replace_values(file, {"A": value})
    assert file.read_text() == new


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-be", "cp1252"])
def test_a_file_keeps_its_encoding(tmp_path, encoding):
    file = tmp_path / ".env"
    file.write_text("PORT=3000\nNAME=café\n", encoding=encoding)
    assert dict(read_values(file))["PORT"] == "3000"
    replace_values(file, {"PORT": "20010"})
    assert file.read_bytes() == "PORT=20010\nNAME=café\n".encode(encoding)


def test_an_encrypted_file_has_no_values_and_stays_as_it_is(tmp_path):
    file = tmp_path / ".env"
    content = b"\0GITCRYPT\0\xd8\x01\x02"
    file.write_bytes(content)
    assert read_values(file) == []
    replace_values(file, {"PORT": "20010"})
    assert file.read_bytes() == content


def test_a_variable_whose_line_cannot_be_parsed_is_named(tmp_path):
    file = tmp_path / ".env"
    file.write_text('PORT="3000\nHOST=x\n')
    with pytest.raises(Invalid, match="PORT cannot be replaced"):
        replace_values(file, {"PORT": "1", "HOST": "z"})
    replace_values(file, {"HOST": "y"})
    assert file.read_text() == 'PORT="3000\nHOST=y\n'


def test_make_gets_an_address_without_quotes(tmp_path):
    address = "postgres://localhost/shop_ann?sslmode=disable&application_name=shop"
    (tmp_path / ".env").write_text(f"DB={address.replace('_ann', '')}\n")
    (tmp_path / "Makefile").write_text("include .env\nexport\ntest:\n\t@printenv DB\n")
    replace_values(tmp_path / ".env", {"DB": address})
    assert (
        subprocess.check_output(["make"], cwd=tmp_path, env={"PATH": os.environ["PATH"]}, text=True) == f"{address}\n"
    )
