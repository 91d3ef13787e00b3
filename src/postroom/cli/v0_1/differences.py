"""What could not be kept of the commands of release 0.1."""

from postroom.compat.differences import Difference

DEMOS = Difference(old="`demo duo` and `demo ci`", now="There is one demo: `postroom demo`.")
COMPLETION = Difference(
    old="Installed completion scripts; PowerShell completion",
    now="Install a new script with `postroom completion SHELL`, for bash, zsh or fish.",
)

DIFFERENCES = (
    Difference(
        old="Command lines that are also valid today",
        now="Today's meaning wins: `--json` has no wrapper such as `todo`, text has short ids, `todo next` and "
        "`inbox --wait` exit with 4 if nothing arrives, `inbox` marks mail as read, `replay` refuses bare requests, "
        "and `setup NAME` changes files without `--write`. Set `POSTROOM_API=0.1` to run every command as 0.1 did.",
    ),
    Difference(
        old="Commands of an agent program, and `mcp` without options, worked under the token's name",
        now="They work as an [agent](../terminal/programs.md) that is named after its folder. Set "
        "`POSTROOM_AGENT` to the old name. "
        "The entries that 0.1's `setup` wrote keep the token's name.",
    ),
    Difference(
        old="The text of errors, `status`, `doctor`, `setup` and `queue`; the names of `doctor`'s checks",
        now="Rely on exit codes and `--json`. `setup --json` reports no `action` or `backup` for a file.",
    ),
    Difference(
        old="`setup opencode --write` for the `mcp.servers` layout",
        now="The entry is written directly under `mcp`. Move it, or use `postroom setup opencode`.",
    ),
    Difference(
        old="The tokens of a new `setup … --write`",
        now="An `--http` entry always reads its token from `POSTROOM_CLAUDE_TOKEN`, `POSTROOM_CODEX_TOKEN` or "
        "`POSTROOM_OPENCODE_TOKEN`. The opencode plugin and `attach --session` use `POSTROOM_TOKEN`, "
        "or else the admin token.",
    ),
    DEMOS,
    COMPLETION,
)
