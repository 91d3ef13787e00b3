"""Find the tests that an agent means by a name. No I/O.

Runners spell one test as `tests/test_cart.py::Cart::test_total`, `tests.test_cart.Cart.test_total` or
`CartTest#testTotal`. All of those are a place followed by a title, so names are compared word by word.
"""

import re
from collections import defaultdict
from collections.abc import Sequence
from difflib import get_close_matches
from pathlib import PurePosixPath

from postroom.checking.evidence.catalog import Catalog, CatalogEntry
from postroom.checking.evidence.declarations import list_names
from postroom.checking.evidence.tally import Test
from postroom.core.requirement_results import NEEDS_CHANGE, PASSES_ANYWAY, NamedTest

MAX_MATCHES = 10
MAX_SUGGESTIONS = 3
_UNITTEST = re.compile(r"(?P<method>\w+) \((?P<place>[\w.]+?)(?:\.(?P=method))?\)")
"""How unittest prints a test: `test_total (tests.test_cart.Cart.test_total)`."""
_AROUND = re.compile(r"^--- PASS: | PASSED\b.*| \([\d.]+ ?m?s\)$")
"""What a runner prints around the name of a test that passes."""
_WORD = re.compile(r"\w+")

Match = tuple[CatalogEntry, str]
"""A test, and the parameters of one case or else ""."""


class NameResolver:
    """Looks names up in the tests that have run."""

    def __init__(self, catalog: Catalog) -> None:
        self._catalog = catalog
        self._by_last_word: defaultdict[str, list[CatalogEntry]] = defaultdict(list)
        for entry in catalog.entries:
            for word in _WORD.findall(entry.function)[-1:]:
                self._by_last_word[word].append(entry)

    def find(self, named: NamedTest) -> list[NamedTest]:
        """Return the tests of this name with their statuses, or else the name with the reason that there are none."""
        matches = self._match(named.name) or self._follow_rename(named) or self._match(_AROUND.sub("", named.name))
        matches = [match for match in matches if match[0].is_changed] or matches
        if not matches:
            return [NamedTest(name=named.name, status="missing" if self._catalog.is_complete else "unobserved")]
        tests = {}
        for entry, parameters in matches:
            status = entry.cases[parameters] if parameters else entry.status
            if named.status in NEEDS_CHANGE and status in PASSES_ANYWAY and not entry.is_changed:
                status = named.status  # the earlier work that has added it is part of the base by now
            name = entry.name + parameters
            tests[name] = NamedTest(name=name, status=status, parameters=parameters, digest=entry.digest)
        return list(tests.values()) if len(tests) <= MAX_MATCHES else [NamedTest(name=named.name, status="ambiguous")]

    def suggest(self, name: str) -> list[str]:
        """Return the new and edited tests whose names are most like one that was not found."""
        names = {entry.function: entry.name for entry in self._catalog.entries if entry.is_changed}
        return [names[function] for function in get_close_matches(name, names, n=MAX_SUGGESTIONS, cutoff=0.5)]

    def _match(self, name: str) -> list[Match]:
        name = name.strip("`")
        if printed := _UNITTEST.match(name):
            name = f"{printed['place']}.{printed['method']}{name[printed.end() :]}"
        matches = []
        for word in dict.fromkeys(_WORD.findall(name)):
            for entry in self._by_last_word.get(word, ()):
                for parameters in ("", *entry.cases):
                    # Go reports a subtest with underscores in place of its spaces.
                    has_case = name.endswith(parameters) or name.replace(" ", "_").endswith(parameters)
                    if has_case and _is_name_of(name[: len(name) - len(parameters)], entry):
                        matches.append((entry, parameters))
        return [(entry, parameters) for entry, parameters in matches if entry.name + parameters == name] or matches

    def _follow_rename(self, named: NamedTest) -> list[Match]:
        """Find a test that an earlier check has seen, by its body or by the name that it has on the base."""
        matches = []
        for entry in self._catalog.entries:
            has_same_body = entry.digest and entry.digest == named.digest
            if (has_same_body or entry.old_name == named.function) and named.parameters in ("", *entry.cases):
                matches.append((entry, named.parameters))
        return matches


def _is_name_of(name: str, entry: CatalogEntry) -> bool:
    """Return whether a name ends with the test's title, and what comes before agrees with the test's place."""
    whole_title, identifier = list_names(Test(entry.file, entry.function))
    title = _WORD.findall(whole_title if " " in whole_title else identifier)
    words = _WORD.findall(name)
    if not title or words[-len(title) :] != title:
        return False
    given = words[: -len(title)]
    suites = _WORD.findall(entry.function)[: -len(title)]
    if _is_subsequence(given, [*_WORD.findall(entry.file), *suites]):
        return True
    # The name says more than the report does, as an absolute path or a package's full name would.
    file = PurePosixPath(entry.file)
    stem = "" if file.suffix == ".go" else file.stem  # Go names a test by its folder
    place = [*_WORD.findall(f"{file.parent.name} {stem}"), *suites]
    return bool(place or entry.file) and _is_subsequence(place, given)


def _is_subsequence(words: Sequence[str], others: Sequence[str]) -> bool:
    remaining = iter(others)
    return all(word in remaining for word in words)
