"""A name alone does not make a test file."""

import sys

import pytest

from checking.coverage.project import COVERAGE_PY, Shop
from checking.verifying import verify
from postroom.checking.evidence.changes import Changes
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.git.repository import Git
from postroom.sandbox.config import SandboxConfig

KEYS = "src/e2e/keys.js"
WITH_TESTS = {"src/e2e/keys.test.js": "test('keys', () => {})"}
PYTHON_TEST = "def test_connection():\n    pass\n"


def is_source(tmp_path, path, before, after, **settings):
    shop = Shop(tmp_path)
    base = shop.commit({"README": "", **before})
    head = shop.commit({path: f"{before.get(path, '')}\n\n".encode(), **after})
    changes = Changes.read(Git(shop.root), base, head, Recipe.of(Project(check="true", **settings)))
    assert path in changes.all
    return path in changes.code


@pytest.mark.parametrize(
    ("path", "others"),
    [
        (KEYS, {"src/index.js": "const keys = require('./e2e/keys')"}),
        (KEYS, {"src/index.ts": "import {\n  sign,\n} from '@/e2e/keys'"}),
        (KEYS, {"src/a/b.js": "await import('../e2e')", "src/e2e/index.js": "export * from './keys.js'"}),
        ("src/shop/e2e/keys.py", {"src/shop/cart.py": "def total():\n    import shop.e2e.keys as keys"}),
        ("shop/test/client.py", {"shop/api/views.py": "from ..test import client"}),
        ("shop/test_mode.py", {"shop/__init__.py": "", "shop/cart.py": "from shop import (\n    test_mode,\n)"}),
        ("test_mode.py", {"cart.py": "from test_mode import *"}),
        ("api/test/keys.go", {"api/go.mod": "module a.io/b", "api/a.go": 'package a\nimport (\n\t"a.io/b/test"\n)'}),
    ],
)
def test_what_the_code_imports_is_source(tmp_path, path, others):
    assert is_source(tmp_path, path, {path: "", **WITH_TESTS, **others}, {})


@pytest.mark.parametrize(
    ("path", "others"),
    [
        (KEYS, {"src/e2e/login.spec.js": "import './keys'", "playwright.config.js": "import './src/e2e/keys'"}),
        ("src/test/server.js", {"src/setupTests.js": "import './test/server'"}),
        ("test/index.js", {"cart.js": "import '@playwright/test'; import 'node:test'"}),
        ("tests/helpers.py", {"bench/speed.py": "from tests import helpers"}),
        ("tests/helpers.py", {"cart.py": '"""Use it so:\n\nfrom tests import helpers\n"""'}),
        ("tests/inspect.py", {"cart.py": "import inspect"}),
        ("test/keys.go", {"go.mod": "module a.io/b", "a.go": 'package a\nimport "other.io/test"'}),
    ],
)
def test_a_helper_that_the_code_does_not_import_belongs_to_the_tests(tmp_path, path, others):
    assert not is_source(tmp_path, path, {path: "", **WITH_TESTS, **others}, {})


def test_a_folder_about_encryption_has_no_tests(tmp_path):
    assert is_source(tmp_path, KEYS, {}, {})


def test_an_imported_file_with_tests_of_its_own_is_source(tmp_path):
    assert is_source(tmp_path, "test_mode.py", {"test_mode.py": PYTHON_TEST, "cart.py": "import test_mode"}, {})


def test_the_setting_wins(tmp_path):
    assert not is_source(tmp_path, KEYS, {KEYS: "", "src/index.js": "import './e2e/keys'"}, {}, tests=["src/e2e/*"])


def test_a_change_does_not_turn_source_into_tests(tmp_path):
    before = {"test_mode.py": "", "cart.py": "import test_mode"}
    assert is_source(tmp_path, "test_mode.py", before, {"test_mode.py": PYTHON_TEST, "cart.py": ""})


def test_a_change_does_not_turn_tests_into_source(tmp_path):
    assert not is_source(tmp_path, "test_cart.py", {"test_cart.py": PYTHON_TEST}, {"cart.py": "import test_cart"})


@pytest.mark.matrix
def test_an_uncalled_function_in_such_a_file_is_named(tmp_path):
    shop = Shop(tmp_path)
    cart = "import e2e.keys\ndef total(prices):\n    return {}\n"
    base = shop.commit({"cart.py": cart.format("prices[0]"), "e2e/keys.py": "", "test_cart.py": "import cart"})
    fix = {"cart.py": cart.format("sum(prices)"), "test_cart.py": "import cart\ncart.total([])"}
    shop.commit(fix | {"e2e/keys.py": "def rotate():\n    return 1 / 0\n"})
    recipe = Recipe.of(Project(check=f"{sys.executable} test_cart.py", coverage=COVERAGE_PY))
    config = SandboxConfig(data=str(tmp_path / "data"), repository=str(shop.root))
    report = verify(config, base=base, head="main", recipe=recipe)
    assert "⚠️ Tests cover 1 of 2 changed lines. Not run: `e2e/keys.py:2 (function rotate)`" in report.to_markdown()
