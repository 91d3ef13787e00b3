"""What a file's bytecode says about its lines.

Python gives some jumps the line of code that they skip, such as that of the element in `[a for b in c if d]`. So a jump
does not show that its line has run, unless the line does nothing else, as with `continue`.
"""

from __future__ import annotations

import dis
import warnings
from types import CodeType

_JUMPS = {*dis.hasjrel, *dis.hasjabs}


class Instructions:
    """The lines of one code object's instructions."""

    def __init__(self, code: CodeType) -> None:
        self._code = code  # keeps its id from being used again
        self.lines: dict[int, int | None] = {}
        """By offset."""
        self.stray: set[int] = set()
        """The offsets of the instructions that do not show that their line has run."""
        starts = dict(dis.findlinestarts(code))
        jumps = []
        loading_lines = set()
        line = None
        offsets = []
        for instruction in dis.get_instructions(code):
            name = instruction.opname
            line = starts.get(instruction.offset, line)
            self.lines[instruction.offset] = line
            offsets.append(instruction.offset)
            if name == "EXTENDED_ARG":  # belongs to the next instruction
                continue
            if "_IF_" in name or name in ("NOT_TAKEN", "RETURN_VALUE"):
                self.stray.update(offsets)
            elif instruction.opcode in _JUMPS:
                jumps += offsets
            elif name.startswith(("LOAD_", "BUILD_")):
                loading_lines.add(line)
            offsets = []
        self.stray.update(offset for offset in jumps if self.lines[offset] in loading_lines)


class InstructionCache:
    """Reads each code object once. Hashing one would take as long as it is large."""

    def __init__(self) -> None:
        self._by_id: dict[int, Instructions] = {}

    def of(self, code: CodeType) -> Instructions:
        if id(code) not in self._by_id:
            self._by_id[id(code)] = Instructions(code)
        return self._by_id[id(code)]


def find_lines(content: bytes, path: str) -> set[int]:
    """Return the lines of a file that have bytecode."""
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")
        codes = [compile(content, path, "exec", dont_inherit=True, optimize=0)]
    for code in codes:  # grows during the loop
        codes += [constant for constant in code.co_consts if isinstance(constant, CodeType)]
    return {line for code in codes for _, line in dis.findlinestarts(code) if line}
