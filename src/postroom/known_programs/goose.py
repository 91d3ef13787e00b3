"""Goose, of which Postroom knows only the process."""

from postroom.known_programs.record import KnownProgram

PROGRAM = KnownProgram(title="Goose", command="goose")
