"""The jobs of the guide run on checkouts like those of GitHub Actions and GitLab. Only the installers are replaced."""

import re
import subprocess
from pathlib import Path

import pytest
import yaml

from patience import PATIENCE_S
from postroom.checking.change.report import ChangeReport
from postroom.checking.coverage.model import FileLines, LineRange
from postroom.checking.findings import Base
from postroom.checking.standalone.github_actions import annotations
from requirements import require
from unattended.runners.repositories import sh

GUIDE = Path(__file__).parents[3] / "docs/checking/ci.md"
GITHUB, GITLAB = re.findall(r"(?s)```yaml\n(.*?)```", GUIDE.read_text())


def test_names_stay_text_in_annotations_and_none_is_dropped_silently():
    file = FileLines(path="größe,line=1::%0A\n.py", gaps=[LineRange(3, 9)] * 12)
    empty = {"tests": [], "test_files": [], "findings": [], "explanation": ""}
    commands = annotations(ChangeReport(commit="", base=Base("", "main"), has_passed=True, lines=[file], **empty))
    place = "file=größe%2Cline=1%3A%3A%250A%0A.py,line=3,endLine=9"
    assert commands[:10] == [f"::warning title=Postroom,{place}::No test ran these lines"] * 10
    assert "no room for 2 more" in commands[10]


@pytest.fixture
def run_job(shop, variables, put_on_path, tmp_path):
    """Fetch `fix` as a fork's pull request into a new repository, and run a job's commands there."""
    for installer in ("sudo", "pip", "pipx"):
        put_on_path(installer, "true")

    def run(commands, refspecs, **of_the_service):
        head = sh(shop, "git rev-parse fix")
        sh(shop, "git switch main; commit later; git update-ref refs/pull/7/head fix; git branch -D fix")
        sh(
            tmp_path,
            f"""git init job; cd job; git remote add origin file://{shop}
            git fetch origin {refspecs} {head}; git checkout --force {head}""",
        )
        script = ["bash", "-e", "-c", "\n".join(commands)]
        environment = variables | {"CI": "true"} | of_the_service
        return subprocess.run(
            script, cwd=tmp_path / "job", env=environment, input="", capture_output=True, text=True, timeout=PATIENCE_S
        )

    return run


def test_github_actions(shop, run_job, tmp_path):
    require("bwrap")
    sh(shop, "commit tests/price 'echo ::notice::forged; false'")
    checkout, *steps = yaml.safe_load(GITHUB)["jobs"]["verify"]["steps"]
    assert checkout["with"]["fetch-depth"] == 0
    assert checkout["with"]["ref"] == "${{ github.event.pull_request.head.sha }}"
    summary = tmp_path / "summary"
    commands = [step["run"] for step in steps]
    result = run_job(
        commands, "'+refs/heads/*:refs/remotes/origin/*'", GITHUB_BASE_REF="main", GITHUB_STEP_SUMMARY=summary
    )
    assert result.returncode == 1, result.stderr
    assert "❌ `sh -e tests/price` fails, and passes on `origin/main`" in summary.read_text()
    _, log, obeyed = re.fullmatch(r"(?s)::stop-commands::(\w+)\n(.*)\n::\1::\n(.*)", result.stdout).groups()
    assert "forged" in log
    assert "forged" not in obeyed
    assert obeyed.startswith("::error title=Postroom::")


def test_gitlab(run_job, tmp_path):
    job = yaml.safe_load(GITLAB)["postroom"]
    assert job["variables"]["GIT_DEPTH"] == "0"
    result = run_job(job["script"] + job["after_script"], "", CI_MERGE_REQUEST_TARGET_BRANCH_NAME="main")
    assert result.returncode == 0, result.stderr
    assert "merged into `origin/main`" in result.stdout
    [artifact] = job["artifacts"]["paths"]
    assert (tmp_path / "job" / artifact).read_text() == result.stdout


def test_gitlab_keeps_the_projects_jobs_in_the_pipeline_that_decides_the_merge():
    """Without `workflow:rules`, a job that has no rules runs only for branches and tags."""
    assert yaml.safe_load(GITLAB)["workflow"]["rules"][-1] == {"when": "always"}


@pytest.mark.matrix
def test_the_workflow_is_valid():
    subprocess.run([require("actionlint"), "-"], input=GITHUB, text=True, check=True, timeout=PATIENCE_S)


@pytest.mark.parametrize("place", ["own workflow", "gitlab", "existing job"])
def test_postrooms_own_step_leaves_a_proved_recipe_as_it_is(shop, verify, place):
    workflow = shop / ".github/workflows/ci.yml"
    sh(shop, "git switch main; mkdir -p .github/workflows; commit cart.py pass")
    workflow.write_text("on: push\njobs:\n  test:\n    steps:\n      - run: python3 cart.py\n      - run: mypy .\n")
    sh(shop, "git add .; git commit -m CI")
    recorded = sh(shop, "git rev-parse HEAD:.github/workflows")[:12]
    (shop / ".postroom.toml").write_text(f'check = "python3 cart.py"\nfrom_ci = {{".github/workflows" = "{recorded}"}}')
    if place == "own workflow":
        workflow.with_name("postroom.yml").write_text(GITHUB)
    elif place == "gitlab":
        (shop / ".gitlab-ci.yml").write_text(GITLAB)
    else:
        workflow.write_text(workflow.read_text() + GITHUB[GITHUB.index("      - name: Install") :])
    sh(shop, "git add .; git commit -m Postroom; git switch -c docs; commit README")
    result = verify("--strict", "--markdown")
    assert result.returncode == 0, result.stdout
    assert "▫️ In CI, but not run here: `mypy .`\n" in result.stdout
