"""`init` on small applications: their CI, their parts and their services."""

import json
import sys

from requirements import require

WORKFLOW = ".github/workflows/ci.yml"
CASE = "import unittest, cart\nclass Cart(unittest.TestCase):\n    def test_total(self): pass\n"
PYTHON = {"cart.py": "total = 0\n", "test_cart.py": CASE}
NODE = {
    "package.json": json.dumps({"scripts": {"test": "node --test", "lint": "node --check cart.js"}}),
    "cart.js": "exports.total = 0\n",
    "cart.test.js": "require('./cart')\nrequire('node:test')('total', () => {})\n",
}
SERVER = """\
import http.server, sys  # stands for django
if sys.argv[1] == "runserver":
    http.server.test(http.server.SimpleHTTPRequestHandler, port=8000, bind="127.0.0.1")
"""
CI = """\
on: pull_request
jobs:
  backend:
    defaults: {run: {working-directory: backend}}
    services:
      db: {image: postgres, env: {POSTGRES_USER: shop, POSTGRES_DB: orders}, ports: ["5544:5432"]}
    env: {URL: "postgres://shop@localhost:5544/orders"}
    steps:
      - run: psql $URL -c 'create table cart (total int)'
      - run: psql $URL -c 'table cart' | grep total && python -m unittest
  frontend:
    steps:
      - run: cd frontend && npm run lint && npm test && node_modules/.bin/eslint
"""


def under(folder, files):
    return {f"{folder}/{name}": text for name, text in files.items()}


def test_each_part_is_proved_as_its_ci_runs_it(begin):
    for each in ("bubblewrap", "postgresql", "npm", "chromium"):
        require(each)
    files = under("backend", PYTHON | {"requirements.txt": "", "manage.py": SERVER}) | under("frontend", NODE)
    files[WORKFLOW] = CI
    said, runner = begin(files, "--sandbox", "--strict")
    checks = {each["name"]: each for each in runner["checks"]}
    assert [*checks] == ["backend tests", "frontend tests", "frontend lint"], said
    assert checks["backend tests"]["services"] == [
        {"name": "postgresql", "port": 5544, "user": "shop", "database": "orders"}
    ]
    assert ("{report}" in checks["frontend tests"]["command"], runner["preview"]["port"]) == (True, 8000)
    assert "`frontend eslint` is left out, since it fails on the base" in said


def test_a_part_that_fails_is_not_proved_by_another(begin):
    require("npm")
    files = NODE | PYTHON | {"requirements.txt": "", "test_cart.py": f"import lost\n{CASE}"}
    said, runner = begin(files, "--no-sandbox")
    assert (runner["unchecked"], "test" in runner["check"]) == (["*.py"], True)
    assert ("No module named 'lost'" in said, "Not every part is proved" in said) == (True, True), said


def test_a_check_of_the_users_gets_a_verdict_for_each_part(begin):
    require("npm")
    files = NODE | PYTHON | {"requirements.txt": ""}
    _, runner = begin(files, "--no-sandbox", "--setup", "", "--check", f"{sys.executable} -B -m unittest")
    assert runner["unchecked"] == ["*.js"]


def test_tests_that_ci_starts_beside_the_code_are_not_tried(begin):
    require("bubblewrap")
    steps = "[{run: mkdir apart}, {run: shop-manage test, working-directory: apart}]"
    said, runner = begin(PYTHON | {WORKFLOW: f"on: push\njobs: {{test: {{steps: {steps}}}}}"}, "--sandbox")
    assert ("unittest" in runner["check"], "shop-manage" in said) == (True, False), said


def test_outside_the_sandbox_no_command_of_ci_runs_unseen(begin, tmp_path):
    steps = f"[{{run: touch {tmp_path}/ran}}, {{run: python -m unittest}}]"
    files = PYTHON | {WORKFLOW: f"on: push\njobs: {{test: {{steps: {steps}}}}}"}
    said, runner = begin(files, "--no-sandbox")
    assert (runner["check"], (tmp_path / "ran").exists()) == (".venv/bin/python -m unittest", False)
    assert "CI's commands are not used" in said


def test_a_stale_lock_file_is_named_with_its_error(begin):
    require("npm")
    package = json.loads(NODE["package.json"]) | {"dependencies": {"tax": "file:tax"}}
    files = {
        "package.json": json.dumps(package),
        "package-lock.json": '{"lockfileVersion": 3}',
        "tax/package.json": "{}",
    }
    said, runner = begin(NODE | files, "--no-sandbox")
    assert runner["setup"] == "npm install --no-package-lock"
    assert ("Setup `npm ci` failed" in said, "may install other versions" in said) == (True, True), said


def test_the_users_pre_commit_hook_becomes_a_check(begin, github, init, tmp_path):
    github.commit("main", {"cart.py": "total = 0\n", "Makefile": f"test:\n\t{sys.executable} -B -c 'import cart'\n"})
    hook = github.clone(tmp_path / "shop") / ".git/hooks/pre-commit"
    hook.parent.mkdir(exist_ok=True)
    hook.write_text("#!/bin/sh\n! git diff --cached | grep '^+.*breakpoint'\n")
    hook.chmod(0o755)
    _, runner = begin({}, "--no-sandbox")
    assert [each["name"] for each in runner["checks"]] == ["tests", "pre-commit hook"]
    github.commit("main", {"notes.txt": "breakpoint()\n"})
    code, said = init(tmp_path, "try", runner["name"], name="runner")
    assert (code, "+breakpoint()" in said) == (1, True), said
