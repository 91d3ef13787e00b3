"""With `ci`, checks are as strict as in the project's CI."""

import pytest

from checking.verifying import verify
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.sandbox.config import SandboxConfig
from unattended.runners.repositories import sh


def test_only_the_check_gets_the_variable_and_no_pass_without_it_is_reused(tmp_path, monkeypatch):
    monkeypatch.delenv("CI", raising=False)
    sh(tmp_path, "git init -qb main shop; cd shop; commit price; git switch -c fix; commit needs-snapshot")
    config = SandboxConfig(data=str(tmp_path / "data"), repository=str(tmp_path / "shop"))
    commands = {"setup": 'test -z "$CI"', "check": 'test "$CI" != true || test ! -e needs-snapshot'}
    assert verify(config, base="main", head="fix", recipe=Recipe.of(Project(**commands))).has_passed
    report = verify(config, base="main", head="fix", recipe=Recipe.of(Project(**commands, ci=True)))
    assert not report.has_passed
    assert report.explanation.startswith("check")


def test_the_setting_is_a_boolean():
    with pytest.raises(ValueError, match="ci must be true or false"):
        Project.parse(b'ci = "false"')
