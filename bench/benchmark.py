"""The options that all benchmarks share. They are read at import, so that a module's constants can depend on them."""

import argparse
import sys
from typing import TypeVar

T = TypeVar("T")

IS_SMOKE = "--smoke" in sys.argv
SHOULD_WRITE = "--write" in sys.argv


def size(full: T, *, smoke: T) -> T:
    """Return the value for a measurement, or the smallest that still shows that the benchmark works."""
    return smoke if IS_SMOKE else full


def cases(all_cases: dict[str, T]) -> dict[str, T]:
    """Return the cases to measure. They must differ only in their data, since a smoke run takes only the first."""
    first = dict(list(all_cases.items())[:1])
    return size(all_cases, smoke=first)


def create_parser(description: str | None, *, rounds: int | None = None) -> argparse.ArgumentParser:
    """Return a parser with the shared options. It has `--rounds` too if a default for that is given."""
    parser = argparse.ArgumentParser(description=description, allow_abbrev=False)
    modes = parser.add_mutually_exclusive_group()
    modes.add_argument("--write", action="store_true", help="write the results into the repository")
    modes.add_argument("--smoke", action="store_true", help="run at the smallest size, only to see that it works")
    if rounds is not None:
        parser.add_argument("--rounds", type=positive, default=size(rounds, smoke=1), help="default: %(default)s")
    return parser


def positive(text: str) -> int:
    number = int(text)
    if number < 1:
        raise argparse.ArgumentTypeError("must be at least 1")
    return number


def add_parts(parser: argparse.ArgumentParser, names: list[str]) -> None:
    """Let the user name the parts to measure. The default is all of them."""

    def part(name: str) -> str:
        if name not in names:  # before Python 3.12, `choices` would refuse the default
            raise argparse.ArgumentTypeError(f"{name!r} is not one of: {', '.join(names)}")
        return name

    parser.add_argument("parts", nargs="*", type=part, default=names, help=f"any of: {', '.join(names)}")
