"""What the diff of a change says about it."""

import pytest

from postroom.checking.evidence.changes import Changes
from postroom.checking.evidence.diff_findings import DiffReading, about_diff
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.git import objects
from postroom.git.repository import Git
from unattended.runners.repositories import make_repository, sh


def test_files_are_sorted_by_their_paths(tmp_path):
    tests = "a/tests/data.json cart_test.go src/a.spec.ts test.js b/CartTest.java conftest.py"
    others = "latest.py contest.js .github/workflows/test.yml Makefile package.json ci/run.sh"
    sh(shop := make_repository(tmp_path), f"for f in {tests} {others}; do mkdir -p $(dirname $f); commit $f; done")
    changes = Changes.read(Git(shop), "release~", "main", recipe := Recipe.of(Project(check="./ci/run.sh")))
    found = {each.kind: each.paths for each in about_diff(changes, DiffReading(changes, recipe))}
    assert (set(changes.tests), found["ci"]) == (set(tests.split()), [".github/workflows/test.yml"])
    assert (found["check_configuration"], found["dependencies"]) == (
        ["Makefile", "ci/run.sh", "conftest.py"],
        ["package.json"],
    )
    assert list(
        Changes.read(Git(shop), "release~", "main", Recipe.of(Project(tests=["*.java"], directory="b"))).tests
    ) == ["b/CartTest.java"]


def test_unchanged_tests_are_read_only_on_demand(tmp_path, monkeypatch):
    shop = make_repository(tmp_path)
    sh(shop, "echo 'def test_old(): pass' > test_old.py; git add .; git commit -m Old")
    sh(shop, "echo 'def test_new(): pass' > test_new.py; git add .; git commit -m New")
    texts = []
    monkeypatch.setattr(objects, "as_text", lambda content: texts.append(content) or content.decode())
    changes = Changes.read(Git(shop), "main~", "main", Recipe.of(Project(check="pytest")))
    assert changes.new_texts == {"test_new.py": "def test_new(): pass\n"}
    assert b"def test_old(): pass\n" not in texts
    assert changes.texts["test_old.py"] == "def test_old(): pass\n"


DOCTEST = 'def fee():\n    """\n    >>> fee()\n    {0}\n    """\n    return {0}\n'
RUST = "mod tests {{\n    #[test]\n    fn fee() {{\n        assert_eq!(FEE, {0});\n    }}\n}}\n"
VITEST = "export const fee = {0}\nif (import.meta.vitest) {{\n  it('fee', () => expect(fee).toBe({1}))\n}}\n"
PROJECT = '[project]\nversion = "1"\ndependencies = ["six>=1"]\n'


@pytest.mark.parametrize(
    ("path", "old", "new", "warnings"),
    [
        ("cart.py", DOCTEST.format(1), DOCTEST.format(2), {"inline_tests_changed": ["cart.py: >>> fee()"]}),
        ("cart.py", DOCTEST.format(1), DOCTEST.format(1).replace("\n", "\r\n"), {}),
        ("lib.rs", RUST.format(1), RUST.format(2), {"inline_tests_changed": ["lib.rs: fee"]}),
        ("cart.ts", VITEST.format(1, 1), VITEST.format(2, 2), {"inline_tests_changed": ["cart.ts: fee"]}),
        ("cart.ts", VITEST.format(1, 1), VITEST.format("2 - 1", "\n1,\n").replace("'", '"'), {}),
        ("CartTest.java", "add(1);\nassertTrue(ok);", "add(1);", {"removed_lines": []}),
        ("CartTest.java", "add(1);\nassertTrue(ok);", "add(2);\nassertTrue(ok);", {}),
        ("cart.py", "a = 1", "a = b  # noqa: F821", {"suppressions": ["cart.py: noqa: F821"]}),
        ("cart.py", "a = c  # noqa: F821", "a = b  # noqa: F821", {}),
        ("cart.ts", "a()", "// @ts-ignore\na()", {"suppressions": ["cart.ts: @ts-ignore"]}),
        ("pyproject.toml", PROJECT, PROJECT + '[tool.ruff]\nignore = ["F"]', {"check_configuration": []}),
        ("pyproject.toml", PROJECT, PROJECT.replace('["', '["Left_Pad[x]==2", "'), {"new_dependencies": ["left-pad"]}),
        ("pyproject.toml", PROJECT, "\ufeff" + PROJECT.replace("1", "2"), {}),
        ("pyproject.toml", PROJECT, "[project", {"dependencies": []}),
        ("package.json", "{}", '{"devDependencies": {"@a/b": "1"}}', {"new_dependencies": ["@a/b"]}),
        ("package.json", "{}", '{"scripts": {"test": "true"}}', {"check_configuration": []}),
        ("package.json", "{}", '{"exports": {".": {"require": {"types": "./a.d.cts"}}}}', {}),
        ("package.json", "{}", '{"mocha": {"require": "tsx"}}', {"check_configuration": []}),
        ("package.json", "{}", '{"scripts": {"check-dependencies": "knip"}}', {"check_configuration": []}),
        ("composer.json", "{}", '{"require-dev": {"a/b": "1"}}', {"new_dependencies": ["a/b"]}),
        ("Cargo.toml", "", '[dependencies]\nlog = { features = ["std"] }', {"new_dependencies": ["log"]}),
        ("go.mod", "", "require (\n\ta.io/b v1.0.0\n\ta.io/c v1.0.0 // indirect\n)", {"new_dependencies": ["a.io/b"]}),
        ("requirements.txt", "six==1", "six==2\nidna # new\n-r more.txt", {"new_dependencies": ["idna"]}),
        (".pre-commit-config.yaml", "  rev: v1", "  rev: v2", {}),
        (".pre-commit-config.yaml", "  rev: v1", "  rev: v2\nexclude: src", {"check_configuration": []}),
        ("Gemfile", "", "gem 'rack'", {"dependencies": []}),
    ],
)
def test_an_edit_is_named_as_what_it_is(tmp_path, path, old, new, warnings):
    for text in (old, new):
        (tmp_path / path).write_text(text)
        sh(tmp_path, "git init -q; git add -A; git commit -qm edit")
    recipe = Recipe.of(Project(check="true"))
    changes = Changes.read(Git(tmp_path), "HEAD~", "HEAD", recipe)
    findings = about_diff(changes, DiffReading(changes, recipe), reported=[path])
    assert {finding.kind: finding.names for finding in findings if finding.level == "warning"} == warnings
