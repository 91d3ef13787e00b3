"""Visual Studio Code, which finds skills in the folder of Copilot CLI."""

import sys

from postroom.known_programs import copilot
from postroom.known_programs.record import KnownProgram, Setup

_SETTINGS = "~/Library/Application Support" if sys.platform == "darwin" else "${XDG_CONFIG_HOME:-~/.config}"

PROGRAM = KnownProgram(
    title="VS Code",
    command="code",
    is_editor=True,
    setup=Setup(file=f"{_SETTINGS}/Code/User/mcp.json", folder=copilot.FOLDER, key="servers"),
)
