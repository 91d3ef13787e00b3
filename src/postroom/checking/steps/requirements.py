"""Confirm the tests that a completion names for its requirements, from the runs that its check has made. No I/O."""

from collections.abc import Collection, Sequence
from dataclasses import replace

from postroom.checking.evidence.catalog import Catalog
from postroom.checking.steps.naming import NameResolver
from postroom.core.check_requests import Lineage
from postroom.core.requirement_results import (
    OBSERVATIONS,
    UNUSABLE,
    Answers,
    RequirementResult,
    combine,
    find_latest,
    mark_shared_tests,
    read_answer,
)
from postroom.core.requirements import Requirement

_ASK_FOR_TESTS = (
    "Do and test what is missing. Then complete the todo again, and name all tests for each of these requirements: "
    'tests={"%(number)s": ["NAME"]}, or --test %(number)s=NAME. '
    'If one has no test, give "none: REASON" in place of a name.'
)


def list_claims(
    requirements: Sequence[Requirement],
    answers: Answers,
    *,
    agent: str,
    lineage: Lineage,
    earlier: Sequence[RequirementResult] = (),
) -> list[RequirementResult]:
    """Return what is claimed for each requirement.

    Without an answer of its own, a todo keeps that of its `earlier` work, and a plan's last step those of the others.
    """
    of_steps = {}
    for handover in lineage.predecessors:
        if lineage.is_last_step and handover.is_trusted:
            of_steps[handover.todo_id] = [result for result in handover.work.requirements if result.is_answered]
    claims = []
    for requirement in requirements:
        entries = answers.get(str(requirement.number), ())
        inherited = [result for result in earlier if result.number == requirement.number and result.is_answered]
        inherited = inherited or list(find_latest(requirement.number, of_steps, lineage.after).values())
        if inherited and not entries:
            claims.append(combine(requirement, inherited))
        else:
            claims.append(read_answer(requirement, entries, agent=agent))
    return claims


def confirm(claims: Sequence[RequirementResult], catalog: Catalog) -> list[RequirementResult]:
    """Return the claims with what was observed of their tests."""
    if not claims:
        return []
    resolver = NameResolver(catalog)
    results = []
    for claim in claims:
        tests = {test.name: test for named in claim.tests for test in resolver.find(named)}
        results.append(replace(claim, tests=list(tests.values())))
    return mark_shared_tests(results)


def topic_of(requirement: Requirement) -> str:
    return f"requirement:{requirement.number}"


def find_unanswered(results: Sequence[RequirementResult], *, told: Collection[str]) -> list[RequirementResult]:
    """Return the requirements that send a step back: those without an answer, or with a test that does not pass."""
    unanswered = []
    for result in results:
        is_wrong = not result.is_answered or any(test.status in UNUSABLE for test in result.tests)
        if is_wrong and not result.withdrawn_by and topic_of(result) not in told:
            unanswered.append(result)
    return unanswered


def list_problems(unanswered: Sequence[RequirementResult]) -> list[str]:
    """Return a line for each requirement that sends a step back."""
    lines = []
    for result in unanswered:
        problems = [f"{test.name} {OBSERVATIONS[test.status]}" for test in result.tests if test.status in UNUSABLE]
        problem = "; ".join(problems) or "no test is named"
        lines.append(f'Requirement {result.number} ("{result.text}"): {problem}')
    return lines


def ask_for_tests(unanswered: Sequence[RequirementResult], catalog: Catalog) -> str:
    lines = [f"❌ {line}." for line in list_problems(unanswered)]
    resolver = NameResolver(catalog)
    missing = [test.name for result in unanswered for test in result.tests if test.status == "missing"]
    if similar := dict.fromkeys(name for wrong in missing for name in resolver.suggest(wrong)):
        lines.append(f"New or edited tests with similar names: {', '.join(similar)}")
    return "\n".join([*lines, _ASK_FOR_TESTS % {"number": unanswered[0].number}])


def add_reasons(results: Sequence[RequirementResult], reason: str, *, told: Collection[str]) -> list[RequirementResult]:
    """Quote the result of an agent that was asked for a test, and has given neither that nor a reason of its own."""
    explained = []
    for result in results:
        is_asked_in_vain = topic_of(result) in told and not result.is_answered
        explained.append(replace(result, reason=reason) if is_asked_in_vain else result)
    return explained
