"""Offer the set-up agent, and show what it proposes before anything is saved."""

from pathlib import Path

from postroom.checking.detect.model import Budget, TrialOutcome
from postroom.checking.detect.problems import describe_problems, name_problems
from postroom.checking.recipes.project_file import render_project_file
from postroom.core.dialog import Dialog
from postroom.core.settings import Runner
from postroom.programs import accounts
from postroom.programs.variants import name_of, variants


def offer_agent(
    outcome: TrialOutcome, *, runner: Runner, budget: Budget, is_agreed: bool, data: Path, dialog: Dialog
) -> bool:
    """Say how the rules' guess falls short, and return whether the agent may go on."""
    rows = describe_problems(outcome, runner, with_remedies=False)
    if outcome.preview_gap:
        rows = [*rows, ("preview", outcome.preview_gap)]
    dialog.say()
    dialog.show("The checks are proved" if outcome.is_complete else name_problems(outcome), rows)
    dialog.say()
    if runner.sandbox and accounts.needs_login(variants(runner)[0], data):
        dialog.say(
            "After `postroom runner login`, the agent can continue the search: postroom init --update --ask-agent"
        )
        return False
    program = name_of(runner.program)
    if runner.wrapper:
        place = "in your wrapper"
    elif runner.sandbox:
        place = "in the sandbox, and may reach any outside host"
    else:
        place = "with all your rights"
    goal = "a way to start the application for screenshots" if outcome.is_complete else "better commands"
    dialog.say(
        f"{program} can try to find {goal}. It stops after {budget.minutes:g} minutes, or when it has "
        f"reported a cost of ${budget.usd:g}. The commands that it proposes run {place}. Tools that they need are "
        f"downloaded from conda-forge. {accounts.describe(runner, data)[0]}"
    )
    if not (is_agreed or outcome.is_complete):
        dialog.say("Or answer no, and give your own commands with --setup and --check.")
    is_needed = not outcome.is_complete  # screenshots are an extra, for which Enter alone must not spend money
    return is_agreed or dialog.confirm(f"Let {program} look for {goal}?", default=is_needed)


def show_proposal(outcome: TrialOutcome, dialog: Dialog) -> None:
    """Show the recipe that the agent has written, and its closing messages."""
    if outcome.is_from_agent:
        dialog.say()
        dialog.say("The agent proposes these settings:")
        dialog.quote(render_project_file(outcome.settings))
        if outcome.reached:
            dialog.say(f"Their commands connect to {', '.join(outcome.reached)}.")
    if outcome.caveats:
        dialog.say("The agent says the following. Postroom has not checked this text:")
        dialog.quote("\n\n".join(outcome.caveats))
