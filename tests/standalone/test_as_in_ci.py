"""A change gets the verdict that the project's own CI would give it, with the real installers and linters."""

import json

import pytest

from detect.projects import workflow
from runners.repositories import sh

MANIFEST = """
[build-system]
requires = ["setuptools"]
build-backend = "setuptools.build_meta"
[project]
name = "shop"
version = "1"
optional-dependencies.test = ["pytest"]
[tool.setuptools]
packages = ["shop"]
"""
SHOP = {
    ".gitignore": ".venv/\nbuild/\n*.egg-info/\n__pycache__/\n",
    "shop/__init__.py": "",
    "shop/cart.py": "def total():\n    return 0\n",
    "tests/test_cart.py": "from shop.cart import total\n\n\ndef test_total():\n    assert total() == 0\n",
}


@pytest.fixture
def check_change(tmp_path, verify):
    """Commit the base and a change of it, and return the result of `postroom verify`."""

    def run(base, change, *words):
        folder = tmp_path / "project"
        sh(tmp_path, "git init -qb main project")
        for files, branch in ((base, "git switch -c change"), (change, ":")):
            for name, text in files.items():
                (folder / name).parent.mkdir(parents=True, exist_ok=True)
                (folder / name).write_text(text)
            sh(folder, f"git add .; git commit -m Change; {branch}")
        return verify(*words, folder=folder)

    return run


@pytest.mark.matrix
@pytest.mark.timeout(900)
def test_a_package_that_the_manifest_does_not_install_fails_the_change(check_change):
    base = SHOP | {"pyproject.toml": MANIFEST} | workflow("pip install '.[test]'", "pytest")
    change = {
        "shop/money/__init__.py": "ZERO = 0\n",
        "shop/cart.py": "from shop.money import ZERO\n\n\ndef total():\n    return ZERO\n",
    }
    result = check_change(base, change, "--json")
    assert result.returncode == 1, result.stderr
    assert "No module named 'shop.money'" in json.loads(result.stdout)["explanation"]


@pytest.mark.matrix
@pytest.mark.timeout(900)
def test_flake8_behind_tox_does_not_see_the_virtual_environment(check_change):
    tox = "[testenv:lint]\nskip_install = true\ndeps = flake8\ncommands = flake8\n"
    base = SHOP | {"tox.ini": tox} | workflow("pip install tox pytest", "python -m pytest", "tox -e lint")
    result = check_change(base, {"shop/tax.py": "import os\n"}, "--markdown")
    assert result.returncode == 1, result.stderr
    assert "fails, and passes on `main`" in result.stdout
    assert "F401" in result.stdout
