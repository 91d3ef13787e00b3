"""What the agent that sets a project up hears about its preview."""

import os

import pytest

from checking.preview.studio import WITH_LOGIN, Studio
from postroom.checking.detect import previews
from postroom.checking.detect.model import TrialRequest
from postroom.checking.detect.steps import TrialProgress, TrialSteps
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.core.preview.settings import Preview
from postroom.sandbox.config import Environment, SandboxConfig
from unattended.runners.repositories import sh


def open_trial(studio):
    config = SandboxConfig(data=f"{studio.root}/data", repository=str(studio.shop), sandbox=True)
    return TrialSteps(
        TrialRequest(config=config, base="main", commands={}, search="files", learns_hosts=False),
        Environment(variables=dict(os.environ), secrets={}),
        scratch=studio.root / "scratch",
        progress=TrialProgress(lambda *_: None, lambda _: False),
        agent=None,
        interruption=lambda: None,
    )


def test_the_example_has_every_setting():
    preview = Project.parse(previews.FORMAT.encode()).preview
    assert all(vars(preview).values())


@pytest.mark.parametrize(
    ("path", "content", "has_pages", "has_login"),
    [
        ("docs/templates/login.html", "form", False, False),
        ("templates/blog_index.html", "posts", True, False),
        ("templates/auth/sign_in.html", "form", True, True),
        ("src/Gate.vue", '<input type="password">', True, True),
    ],
)
def test_a_missing_preview_or_login_falls_short(tmp_path, path, content, has_pages, has_login):
    studio = Studio(tmp_path)
    sh(studio.shop, f"mkdir -p {os.path.dirname(path)}; commit {path} '{content}'")
    steps = open_trial(studio)
    assert bool(previews.falls_short(steps, None)) == has_pages
    assert (path in previews.falls_short(steps, Preview())) == has_login
    assert previews.falls_short(steps, Preview(**WITH_LOGIN)) == ""


@pytest.mark.matrix
def test_a_wrong_login_can_be_corrected_from_its_fault(tmp_path):
    steps = open_trial(Studio(tmp_path))
    wrong = Preview(**WITH_LOGIN | {"login": ["/login", "fill Email = demo"]})
    fault = previews.try_preview(steps, Recipe([], preview=wrong)).fault
    assert "step 2 (fill Email): there is no such field" in fault
    assert 'ended at /login ("Welcome")' in fault
    assert 'Fields: "Name:", "Password"' in fault
    assert "GET /login" in fault

    trial = previews.try_preview(steps, Recipe([], preview=Preview(**WITH_LOGIN)))
    assert trial.fault == ""
    assert trial.seen == '/account ("Account")'
    assert "ended at /account" in trial.page
