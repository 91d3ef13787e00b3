"""What `postroom verify` says about new migrations."""

import json

import pytest

from postroom.checking.coverage.languages import is_migration
from postroom.checking.evidence import migrations
from postroom.checking.execution.runs import Tree

TEST = "import unittest, cart\nclass Cart(unittest.TestCase):\n    def test_total(self): assert cart.total() == {}\n"
BASE = {"cart.py": "def total():\n    return 1\n", "test_cart.py": TEST.format(1), ".gitignore": "__pycache__\n"}
FUNCTION = {"tax.py": "def total():\n    return 2\n", "test_tax.py": TEST.format(2).replace("cart", "tax")}
REVISION = "def upgrade():\n    print('up')\ndef downgrade():\n    print('down')\n"
TOOL = """import glob, runpy, sqlite3, sys
for path in sorted(glob.glob("migrations/*.py")):
    revision = runpy.run_path(path)
    if sys.argv[1] == "upgrade":
        revision["upgrade"]()
for path in sorted(glob.glob("migrations/0*.sql")):
    script = open(path).read().partition("-- up")[2].partition("-- down")[0]
    if sys.argv[1] == "upgrade":
        sqlite3.connect(":memory:").executescript(script)
"""
SQL = "/* Taxes\nand fees */\n-- up\nCREATE TABLE tax (rate int);\n-- down\nDROP TABLE tax;\n"
DJANGO = {
    "manage.py": """from django.conf import settings
from django.core.management import execute_from_command_line
database = {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}
settings.configure(INSTALLED_APPS=["shop"], DATABASES={"default": database})
execute_from_command_line()
""",
    "shop/__init__.py": "",
    "shop/migrations/__init__.py": "",
    "test_database.py": "import django.test\nclass Test(django.test.TestCase):\n    def test_nothing(self): pass\n",
}
DJANGO_MIGRATION = "from django.db import migrations\nclass Migration(migrations.Migration):\n    operations = []\n"
UNITTEST = "python -m unittest"


@pytest.fixture
def check(check_change):
    def run(change, *, command=UNITTEST, prepare="", base=None):
        recipe = f'[[checks]]\nname = "tests"\ncommand = "{command}"\nprepare = "{prepare}"\n'
        files = BASE | {".postroom.toml": recipe, "tool.py": TOOL} | (base or {})
        return json.loads(check_change(files, FUNCTION | change, "--json").stdout)

    return run


def list_warnings(report):
    return [(finding["kind"], finding["paths"]) for finding in report["findings"] if finding["level"] == "warning"]


def count_runs(report):
    return [run["tree"] for run in report["runs"]].count(Tree.MIGRATION)


@pytest.mark.matrix
def test_a_migration_that_nothing_runs_is_named_without_verbose(check_change):
    result = check_change(BASE, FUNCTION | {"migrations/0002.py": "import sys\nsys.exit(1)\n"}, "--check", UNITTEST)
    assert "⚠️ No test ran the new migration migrations/0002.py" in result.stdout
    assert result.returncode == 0


def test_prepare_runs_some_migrations_and_not_others(check):
    change = {"migrations/01.py": REVISION, "migrations/02.sql": SQL, "migrations/misnamed.sql": SQL}
    report = check(change, prepare="python tool.py upgrade")
    assert list_warnings(report) == [("migration_not_run", ["migrations/misnamed.sql"])]


def test_a_migration_that_is_only_loaded_has_not_run(check):
    report = check(
        {"migrations/01.py": REVISION, "migrations/02.sql": SQL}, command=f"python tool.py stamp && {UNITTEST}"
    )
    assert list_warnings(report) == [("migration_not_run", ["migrations/01.py", "migrations/02.sql"])]


def test_a_migration_whose_lines_have_run_needs_no_further_run_and_no_test_of_its_way_back(check):
    report = check({"migrations/01.py": REVISION}, command=f"python tool.py upgrade && {UNITTEST}")
    assert list_warnings(report) == []
    assert count_runs(report) == 0


def test_a_part_of_the_command_runs_a_migration_without_hooks(check):
    report = check({"migrations/02.sql": SQL}, command=f"python tool.py upgrade && {UNITTEST}")
    assert list_warnings(report) == []


def test_a_linter_that_objects_to_the_broken_migration_has_not_run_it(check):
    report = check({"migrations/01.py": REVISION}, command=f"! grep -rs _exit migrations && {UNITTEST}")
    assert list_warnings(report) == [("migration_unobserved", ["migrations/01.py"])]


def test_django_is_seen_to_apply_a_migration(check):
    report = check({"shop/migrations/0001_tax.py": DJANGO_MIGRATION}, command="python manage.py test", base=DJANGO)
    assert list_warnings(report) == []
    assert count_runs(report) == 0


@pytest.mark.parametrize(("options", "has_run"), [("", True), ("--fake", False)])
def test_django_applies_a_migration_in_prepare(check, options, has_run):
    base = {path: text for path, text in DJANGO.items() if path != "test_database.py"}
    path = "shop/migrations/0001_tax.py"
    command = f"python manage.py migrate --fake && {UNITTEST}"
    report = check({path: DJANGO_MIGRATION}, command=command, prepare=f"python manage.py migrate {options}", base=base)
    assert list_warnings(report) == ([] if has_run else [("migration_not_run", [path])])


def test_a_migration_that_fails_in_prepare_is_a_failure_of_the_change(check):
    report = check({"migrations/02.sql": "-- up\nDROP TABLE tax;\n"}, prepare="python tool.py upgrade")
    assert report["outcome"] == "failed"


def test_migrations_that_are_not_tried_do_not_count_as_run(check, monkeypatch):
    monkeypatch.setattr(migrations, "MAX_RUNS", 1)
    report = check({"migrations/01.py": REVISION, "migrations/02.sql": SQL}, prepare="python tool.py upgrade")
    assert list_warnings(report) == [("migration_unobserved", ["migrations/02.sql"])]


@pytest.mark.parametrize(
    "path",
    [
        "shop/migrations/0002_tax.py",
        "alembic/versions/ab12_tax.py",
        "db/migrate/20260101_tax.rb",
        "drizzle/0001_tax.sql",
        "prisma/migrations/20260101_tax/migration.sql",
        "src/migration/17000-Tax.ts",
        "migrations/2_markdown.sql",
    ],
)
def test_migrations_are_known_by_their_folder(path):
    assert is_migration(path)


@pytest.mark.parametrize(
    "path",
    [
        "shop/migrations/__init__.py",
        "migrations/env.py",
        "migrations/2_tax.down.sql",
        "migrations/2_tax/down.sql",
        "migrations/002.undo.tax.sql",
        "db/migration/U2_1__tax.sql",
        "migrations/types.d.ts",
        "drizzle/schema.ts",
        "drizzle/meta/_journal.json",
        "src/migrations.py",
    ],
)
def test_the_files_around_them_are_not(path):
    assert not is_migration(path)
