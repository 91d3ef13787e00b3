"""What `--env` and `--prepare` accept, which values they get, and which databases they must not reach."""

import os
import re
import socket

import pytest

from postroom.core.dotenv import read_values, replace_values
from postroom.errors import Invalid
from postroom.git.repository import Repository
from postroom.provisioning import ports
from postroom.provisioning.sharing import find_shared, is_kept_apart, refuse_unsafe_prepare
from postroom.provisioning.templates import parse_templates
from unattended.runners.repositories import sh

OWN_DATABASE = "DATABASE_URL=postgresql:///shop_{name}"


@pytest.fixture
def clone(tmp_path, monkeypatch):
    monkeypatch.setattr(os, "environ", {"PATH": os.environ["PATH"]})
    folder = tmp_path / "shop"
    folder.mkdir()
    sh(folder, "git init -q; echo .env > .gitignore")
    return Repository(folder)


def choose(tmp_path, agent="ann", *, folder="shop", role=""):
    templates = parse_templates(["A={name}", "B={port}:{port+9}"], None)
    return templates.choose_values(tmp_path, tmp_path / folder, agent=agent, role=role)


@pytest.mark.parametrize("word", ["{nmae}", "{NAME}", "{port+10}", "{port-1}", "{port + 1}", "{files}"])
def test_an_unknown_placeholder_is_refused(word):
    with pytest.raises(Invalid, match=re.escape(f"--env A has the unknown placeholder {word}")):
        parse_templates([f"A=x_{word}"], None)
    with pytest.raises(Invalid, match="--prepare has the unknown placeholder"):
        parse_templates([OWN_DATABASE], f"createdb x_{word}")


@pytest.mark.parametrize(
    "text", ["${HOME}", "${name}", "${A:-b}", "{ a; }", "{a,b}", "-exec rm {} +", "[0-9]{4}", "{{.Id}}", "HEAD@{u}"]
)
def test_the_braces_of_other_programs_pass_through(text):
    assert parse_templates([], text).fill({}).prepare == text


@pytest.mark.parametrize("assignment", ["hunter2-password", "=1", "A B=1", "1A=1", "É=1"])
def test_an_assignment_without_a_name_is_refused_and_not_repeated(assignment):
    with pytest.raises(Invalid, match="--env needs NAME=VALUE") as error:
        parse_templates([assignment], None)
    assert assignment not in str(error.value)


def test_a_value_may_refer_to_a_variable(monkeypatch):
    monkeypatch.setenv("SHOP_PASSWORD", "s3cr3t-0f-the-shop")
    templates = parse_templates(["URL=postgresql://me:${SHOP_PASSWORD}@localhost/a=b", "PRICE=$$5 $NOT_SET"], None)
    assert templates.environment["URL"] == "postgresql://me:s3cr3t-0f-the-shop@localhost/a=b"
    assert templates.environment["PRICE"] == "$$5 $NOT_SET"
    assert list(templates.secrets) == ["s3cr3t-0f-the-shop"]
    with pytest.raises(Invalid, match=re.escape("--env URL has ${NOT_SET}, which your shell has not exported")):
        parse_templates(["URL=postgresql://me:${NOT_SET}@localhost"], None)


@pytest.mark.parametrize("agent", ["Ann.B-2", "7", "a; rm -rf $(x)", "zoë", "x" * 64])
def test_a_name_is_one_short_identifier(tmp_path, agent):
    assert re.fullmatch(r"[a-z][a-z0-9_]{8,26}", choose(tmp_path, agent, role="check")["{name}"])


def test_agents_clones_and_checks_have_values_of_their_own_and_keep_them(tmp_path, monkeypatch):
    monkeypatch.setattr(ports, "digest", lambda owner: "0")  # all would like the same block
    owners = [{}, {"agent": "Ann"}, {"agent": "ann_check"}, {"folder": "other"}, {"role": "check"}]
    values = [choose(tmp_path, **owner) for owner in owners]
    assert len({value["{name}"] for value in values}) == len(owners)
    assert len({value["{port}"] for value in values}) == len(owners)
    assert int(values[0]["{port+9}"]) == int(values[0]["{port}"]) + 9
    assert [choose(tmp_path, **owner) for owner in owners] == values


def test_a_block_with_a_port_in_use_is_not_given_out(tmp_path):
    first = choose(tmp_path)
    with socket.create_server(("127.0.0.1", int(first["{port}"]) + 4)):
        second = choose(tmp_path)
    assert second["{name}"] == first["{name}"]
    assert second["{port}"] != first["{port}"]
    assert choose(tmp_path) == second


def test_ports_are_found_where_nothing_can_be_written(tmp_path):
    (tmp_path / "ports").touch()
    assert int(choose(tmp_path)["{port}"]) in ports.BLOCKS


def test_prepare_needs_a_value_with_the_name(clone):
    with pytest.raises(Invalid, match=r"could wipe your database, since no --env value has \{name\}"):
        refuse_unsafe_prepare(clone, parse_templates(["PORT={port}"], "rails db:reset"))


@pytest.mark.parametrize(
    "line",
    [
        "OTHER=postgres://localhost/shop",
        "OTHER='postgresql+psycopg://me:pw@localhost/shop'",
        "export OTHER = jdbc:mysql://localhost/shop # ours",
        "\ufeffPOSTGRES_DB=shop\r",
        "PGDATABASE=shop",
        'DB_NAME="shop"',
        "TEST_DATABASE_URL=sqlite:////var/shop.db",
    ],
)
def test_prepare_is_refused_beside_an_address_that_env_does_not_replace(clone, line):
    (clone.folder / ".env").write_text(f"{line}\nDATABASE_URL=postgresql:///shop\n")
    name = re.search("[A-Z_]+", line)[0]
    with pytest.raises(Invalid, match=f"whose address is {name} in .env$"):
        refuse_unsafe_prepare(clone, parse_templates([OWN_DATABASE], "reset"))
    with pytest.raises(Invalid, match=f"whose address is {name} in --env$"):
        refuse_unsafe_prepare(clone, parse_templates([OWN_DATABASE, f"{name}=postgres:///shop"], "reset"))
    refuse_unsafe_prepare(clone, parse_templates([OWN_DATABASE, f"{name}="], "reset"))


def test_the_shell_tracked_files_and_a_worktrees_clone_count_too(clone):
    os.environ["PGDATABASE"] = "shop"
    sh(clone.folder, "mkdir api; echo DB_NAME=shop > api/.env.test; echo MYSQL_DATABASE=shop > .env.example")
    sh(clone.folder, "git add .; git -c user.name=t -c user.email=t@example.com commit -qm Start")
    sh(clone.folder, "git worktree add -q ../tree; printf 'DB=shop\nPORT=3000\n' > .env")
    shared = find_shared(Repository(clone.folder.with_name("tree")), parse_templates([], None))
    assert shared.databases == ["PGDATABASE in your shell", "DB in .env", "DB_NAME in api/.env.test"]
    assert shared.ports == ["PORT in .env"]


def test_files_of_the_clone_switches_and_the_ports_of_services_are_not_shared(clone):
    lines = ["A_DB=sqlite:///shop.db", "B_DB=file:./dev.db", "C_DB=data/shop.sqlite3", f"D_DB={clone.folder}/shop"]
    lines += [f"E_DB=sqlite:///{clone.folder}/a.db", "REDIS_DB=0", "RESET_DB=true", "DB_NAME= # none", "# DB=shop"]
    (clone.folder / ".env").write_text("\n".join([*lines, "POSTGRES_PORT=5432", "PORT=0", "DB=postgres"]))
    assert not any(find_shared(clone, parse_templates([], None)))


def test_checks_run_side_by_side_only_with_a_name_and_nothing_shared(clone):
    assert not is_kept_apart(clone, parse_templates(["PORT={port}"], None))
    (clone.folder / ".env").write_text("PORT=3000\n")
    assert not is_kept_apart(clone, parse_templates([OWN_DATABASE], None))
    assert is_kept_apart(clone, parse_templates([OWN_DATABASE, "PORT={port}"], None))


def test_a_copy_of_a_settings_file_gets_other_values_and_its_original_does_not(tmp_path):
    original = tmp_path / "original"
    original.write_bytes(b'export DB="shop" # ours\r\nKEY="a\nPORT=1"\r\nPORT=3000\r\nOTHER=\xff\r\n')
    copy = tmp_path / ".env"
    copy.symlink_to(original)
    replace_values(copy, {"DB": "shop_ann", "PORT": "20010", "NEW": "1"})
    assert copy.read_bytes() == b'export DB="shop_ann" # ours\r\nKEY="a\nPORT=1"\r\nPORT=20010\r\nOTHER=\xff\r\n'
    assert copy.stat().st_mtime_ns == original.stat().st_mtime_ns
    assert dict(read_values(original))["DB"] == "shop"


@pytest.mark.parametrize("end", ["\n", "\r\n", "\r"])
def test_a_settings_file_may_have_any_line_ends(tmp_path, end):
    file = tmp_path / ".env"
    file.write_bytes(f"A=1{end}B=2{end}".encode())
    replace_values(file, {"B": "3"})
    assert read_values(file) == [("A", "1"), ("B", "3")]
    assert file.read_bytes() == f"A=1{end}B=3{end}".encode()


@pytest.mark.parametrize("value", ["two words # and more", "postgresql:///shop?a=1&b=$2", '{"a": 1}', "it's", ""])
def test_a_shell_reads_a_replaced_value_as_it_was_given(tmp_path, value):
    file = tmp_path / ".env"
    file.write_text('BARE=1\nQUOTED="1"\n')
    replace_values(file, {"BARE": value, "QUOTED": value})
    assert read_values(file) == [("BARE", value), ("QUOTED", value)]
    sh(tmp_path, '. ./.env; printf %s "$BARE|$QUOTED" > seen')
    assert (tmp_path / "seen").read_text() == f"{value}|{value}"
