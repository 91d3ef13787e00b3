"""Which part of a failed command's output is quoted. The samples are shortened from npm, pnpm and pip."""

import pytest

from postroom.sandbox.causes import MAX_CAUSE, cut_middle, end_with_cause, find_cause
from postroom.unattended.runners.supervision.state_machine import obstructed

LOG = "npm error A complete log of this run can be found in: /home/a/.npm/_logs/1-debug-0.log"
NO_VERSION = f"""npm warn deprecated request@2: Error: do not use this
npm error code ETARGET
npm error notarget No matching version found for left-pad@^99.0.0.
{LOG}"""
THROWING_SCRIPT = f"""npm error code 1
npm error throw new Error("libvips is required")
npm error Error: libvips is required
npm error     at Object.<anonymous> (build.js:1:7)
{LOG}"""
FAILING_SCRIPT = f"""> sh build.sh

config.json is missing
npm error code 3
npm error command failed
{LOG}"""
PNPM = """\u2009ERR_PNPM_FETCH_404\u2009 GET https://npm.test/tax: Not Found - 404

No authorization header was set for the request."""
PIP = """  error: subprocess-exited-with-error
      RuntimeError: pg_config executable not found
note: This error originates from a subprocess, and is likely not a problem with pip."""


@pytest.mark.parametrize(
    ("output", "cause"),
    [
        (NO_VERSION, "npm error code ETARGET | notarget No matching version found for left-pad@^99.0.0."),
        (THROWING_SCRIPT, "npm error Error: libvips is required"),
        (FAILING_SCRIPT, "config.json is missing | npm error code 3 | command failed"),
        (PNPM, "ERR_PNPM_FETCH_404 GET https://npm.test/tax: Not Found - 404"),
        (PIP, "RuntimeError: pg_config executable not found"),
        ("added error-ex\nno license\n", "no license"),
        ("x" * 1000, "x" * (MAX_CAUSE - 1) + "…"),
        ("", ""),
    ],
)
def test_the_cause_is_found(output, cause):
    assert find_cause(output) == cause


def test_a_cause_before_the_last_lines_is_put_in_front():
    assert end_with_cause(THROWING_SCRIPT, 1) == f"npm error Error: libvips is required\n…\n{LOG}"
    assert end_with_cause(THROWING_SCRIPT, 3).splitlines() == THROWING_SCRIPT.splitlines()[-3:]


def test_a_cause_in_the_middle_is_not_cut_out():
    lines = ["> migrate", "up 1", "Error: no table projects", "sql", "at", "more", "up 2", "}"]
    assert cut_middle(lines, 2, "[…]") == ["> migrate", "…", "Error: no table projects", "sql", "at", "[…]", "}"]
    assert cut_middle(lines[2:], 2, "[…]") == ["Error: no table projects", "[…]", "}"]
    assert cut_middle(lines, 8, "[…]") == lines


def test_a_pause_names_the_cause_and_the_sandboxs_advice():
    verdict = obstructed("setup failed", output=THROWING_SCRIPT, advice="Allow npm.test.")
    assert verdict.pause.reason == "setup failed: npm error Error: libvips is required. Allow npm.test."
