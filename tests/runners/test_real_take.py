"""`postroom take` with the real Claude Code and Codex, in tmux and in the sandbox (`make test-agents`)."""

import pytest

from postroom.onboarding.credentials import VARIABLES
from postroom.runners.programs.outfit import PROXY_PORT
from processes import serve, until
from requirements import require
from runners.test_real_programs import LEASE, SHELL_TOOLS
from standins.agents import Home
from standins.model import Model
from standins.terminal import Seat

pytestmark = [pytest.mark.agents, pytest.mark.timeout(400)]

SAID = "The cart has plums now."
CHECK = "test -f README.md && ! grep -s rotten cart"


@pytest.mark.parametrize("key", ["gateway", "api key"])
@pytest.mark.parametrize("program", ["claude", "codex"])
async def test_the_conversation_is_there_and_an_edit_by_hand_reaches_the_pull_request(
    github, terminal, tmp_path, program, key
):
    require("bwrap")
    model, data = Model(), tmp_path / "data"
    home = Home(tmp_path / "home", model.url, data)
    if key == "api key":
        home.environment |= {"ANTHROPIC_AUTH_TOKEN": "", "ANTHROPIC_API_KEY": "none"}
        (tmp_path / "home/.codex/config.toml").write_text('model = "stand-in"')
    github.clone(tmp_path / "clone")
    home.environment[VARIABLES[github.kind][0]] = github.tokens["bot"]
    home.run(f"cd {tmp_path}/clone; postroom init --yes --no-service --sandbox --program {program} --check '{CHECK}'")
    tool, argument = SHELL_TOOLS[program]
    model.script = [(tool, {argument: "echo plums > cart"}), ("complete", {**LEASE, "result": "Fills it."}), SAID]
    with serve(data, **home.environment):
        github.label(issue := github.open_issue())
        await until(github.pulls, 200)
        seat = Seat(terminal, data)
        await seat.take(f"{github.name}{issue}", then=SAID)
        model.script = ["They are ripe."] * 20
        await seat.enter("Are they ripe?", then="They are ripe.")
        assert any(SAID in "".join(turn.text for turn in turns) for turns in model.asked[3:])
        await seat.enter("!echo pears >> cart; printenv HTTP_PROXY", then=f":{PROXY_PORT}")
        await seat.enter("/exit", then="What now?")
        asked = len(model.asked)
        await seat.finish("Add pears")
        [pull] = github.pulls()
        print(seat.screen, pull.body, sep="\n")
    assert (github.read(pull.head, "cart"), len(model.asked)) == ("plums\npears\n", asked)
    assert f"Checked by Postroom at {github.branches()[pull.head]}, in a clean checkout" in pull.body
    assert f"Written by `{program}` and by a person" in pull.body
