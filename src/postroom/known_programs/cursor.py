"""Cursor, whose editor and terminal agent share their settings."""

from postroom.known_programs.record import KnownProgram, Setup

PROGRAM = KnownProgram(
    title="Cursor", command="cursor-agent", setup=Setup(file="~/.cursor/mcp.json", folder="~/.cursor")
)
