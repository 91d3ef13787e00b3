"""The forms in which projects name their databases, and the entries of `--allow`."""

import pytest

from postroom.errors import Invalid
from postroom.provisioning.databases import plan
from postroom.provisioning.databases.addresses import NOT_SHARED, find_addresses
from postroom.provisioning.settings import SHELL, Setting
from postroom.provisioning.templates import Templates
from postroom.sandbox.allowances import Allowances


def read(text, place=".env", is_ignored=True):
    return [Setting(*line.split("=", 1), place, is_ignored) for line in text.splitlines()]


@pytest.mark.parametrize(
    ("text", "host", "is_postgresql", "renamed"),
    [
        (
            "A=postgres://me:p%40ss@localhost/shop?x=1",
            "localhost:5432",
            True,
            "postgres://me:p%40ss@localhost/copy?x=1",
        ),
        ("A=postgresql+asyncpg://[::1]:5433/shop", "[::1]:5433", True, "postgresql+asyncpg://[::1]:5433/copy"),
        ("A=postgresql:///shop?host=/tmp&port=5433", "localhost:5433", True, "postgresql:///copy?host=/tmp&port=5433"),
        ("A=postgresql://shop@db.example.com", "db.example.com:5432", True, "postgresql://shop@db.example.com/copy"),
        ("A=jdbc:postgresql://localhost/shop", "localhost:5432", True, "jdbc:postgresql://localhost/copy"),
        ("GOOSE_DBSTRING=user=me dbname=shop port=5433", "localhost:5433", True, "user=me dbname=copy port=5433"),
        ("ConnectionStrings__Default=Host=db;Database=shop;", "db:5432", True, "Host=db;Database=copy;"),
        ("MYSQL_DSN=me:pw@tcp(127.0.0.1:3307)/shop?a=1", "127.0.0.1:3307", False, "me:pw@tcp(127.0.0.1:3307)/copy?a=1"),
        (
            "A=mongodb+srv://cluster.example.com/shop",
            "cluster.example.com:27017",
            False,
            "mongodb+srv://cluster.example.com/copy",
        ),
        ("POSTGRES_DB=shop\nPOSTGRES_SERVER=db\nPOSTGRES_PORT=5433", "db:5433", True, "copy"),
        ("TEST_DB_NAME=shop\nDB_HOST=127.0.0.1", "127.0.0.1:5432", True, "copy"),
        ("DB_DATABASE=shop\nDB_CONNECTION=mysql", "localhost:3306", False, "copy"),
        ("PGDATABASE=shop", "localhost:5432", True, "copy"),
    ],
)
def test_an_address_is_read_renamed_and_led_nowhere(text, host, is_postgresql, renamed):
    [address] = find_addresses(read(text))
    assert address.database == "shop"
    assert str(address.server.as_host) == host
    assert address.may_be_postgresql == is_postgresql
    assert address.with_database("copy") == renamed
    assert NOT_SHARED in address.nowhere[address.setting]
    assert "shop" not in address.nowhere[address.setting]


@pytest.mark.parametrize(
    "text",
    [
        "DB=postgres\nDB_HOST=localhost",
        "DB_NAME=shop",
        "DB_NAME=shop\nDB_ENGINE=sqlite3",
        "REDIS_DB=0\nREDIS_HOST=localhost",
        "A=sqlite:///shop.db",
        "A=/shop",
        "A=https://example.com/shop?dbname=1x;y",
        "A=me@example.com/shop",
    ],
)
def test_other_values_are_no_addresses(text):
    assert find_addresses(read(text)) == []


def test_each_ignored_file_keeps_its_own_database_and_a_tracked_one_is_overridden(monkeypatch):
    monkeypatch.setattr(plan, "_find_obstacle", lambda address: "")
    settings = read("A=postgres:///shop") + read("A=postgres:///shop_test", ".env.test")
    settings += read("B=postgres:///logs", SHELL, False) + read("C=postgres:///mail", "api/.env", False)
    planned = plan.plan_databases(settings, Templates(), Allowances.parse([]))
    assert planned.templates.in_files == {
        ".env": {"A": "postgres:///shop_{name}"},
        ".env.test": {"A": "postgres:///{name}_shop_test"},
    }
    assert planned.templates.environment == {"B": "postgres:///logs_{name}", "C": "postgres:///mail_{name}"}
    assert {database.source for database in planned.databases} == {"shop", "shop_test", "logs", "mail"}


def test_entries_to_allow_mean_the_same_in_any_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    allowances = Allowances.parse(["*.Example.com", "6379", "localhost:5432", "."])
    assert allowances.entries == ["*.example.com", "6379", "5432", str(tmp_path.resolve())]


@pytest.mark.parametrize("entry", ["80", "localhost", "70000", "https://example.com/", "./missing", "/", ""])
def test_a_wrong_entry_to_allow_is_named(entry):
    with pytest.raises(Invalid, match=f"--allow {entry}"):
        Allowances.parse([entry])
