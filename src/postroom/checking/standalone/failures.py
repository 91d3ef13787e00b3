"""Ask the base why checks fail on a change. Nothing that is learned here comes from the change's code."""

from collections.abc import Collection
from dataclasses import replace

from postroom.checking.change.check import CheckedChange
from postroom.checking.detect.model import PartResult
from postroom.checking.detect.omissions import with_omissions
from postroom.checking.detect.proof.base import describe_failure, has_failed, has_stopped_at_linter, tally_of
from postroom.sandbox.causes import find_cause
from postroom.sandbox.isolation import Contacts


def learn_hosts(checked: CheckedChange) -> set[str]:
    """Run what has failed at a refused host on the base, with an open network. Return the hosts that are new."""
    verifier = checked.verifier
    head = checked.verification
    base = checked.change.base.commit
    refused = {name: result for name, result in head.failures.items() if result.command.refusal}
    known = [name for name, result in verifier.stored(base).results.items() if not result.command.refusal]
    checks = [name for name, result in refused.items() if result.step != "setup" and name not in known]
    needs_setup = any(result.step == "setup" for result in refused.values())
    if not (checks or needs_setup):
        return set()
    if needs_setup:
        verifier.workspace.forget_setup()
    isolation = replace(verifier.shell.isolation, is_learning=True, contacts=Contacts())
    learner = replace(verifier, shell=replace(verifier.shell, isolation=isolation))
    only = dict.fromkeys(head.with_prerequisites(checks, list(head.results)), ())
    verifier.store(base, learner.run_to_end(base, name="the base, to learn its hosts", only=only))
    return isolation.contacts.reached - set(isolation.config.allow_hosts)


def find_unusable(checked: CheckedChange, test_commands: Collection[str]) -> dict[str, PartResult]:
    """Return the checks that fail on the base too, and so badly that a change cannot be compared with it."""
    head = checked.verification
    base = checked.change.base.commit
    unusable = {}
    for name, result in head.failures.items():
        earlier = head.with_prerequisites([name], list(head.results))
        if result.report or result.diagnostics or not any(head.results[other].report for other in earlier):
            continue
        # The same error without the earlier checks shows that it does not depend on their files.
        alone = checked.verifier.run(base, name="the base", only={name: ()}).results[name]
        is_same = find_cause(alone.command.tail) == find_cause(result.command.tail) != ""
        if is_same and has_failed(alone, base=alone):
            unusable[name] = describe_failure(name, alone)
    only = dict.fromkeys(head.with_prerequisites(head.failures.keys() - unusable.keys(), list(head.results)), ())
    on_base = replace(checked.verifier, other_side=head.results).verify_base(base, only=only)
    for name, result in on_base.failures.items():
        lacks_tests = result.script in test_commands and has_stopped_at_linter(result)
        if name in head.failures and (lacks_tests or has_failed(result, base=result)):
            tally = tally_of(result)
            unusable[name] = replace(describe_failure(name, result), tests=tally.passed if tally else 0)
    return unusable


def without_check(checked: CheckedChange, name: str) -> CheckedChange:
    """Leave out a check. Its setup stays, since the others have run with that."""
    recipe = checked.verifier.recipe
    check = next(check for check in recipe.checks if check.name == name)
    recipe = recipe.with_check(replace(check, command=""))
    results = {other: result for other, result in checked.verification.results.items() if other != name}
    return replace(
        checked,
        verifier=replace(checked.verifier, recipe=with_omissions(checked.verifier.git, recipe)),
        verification=replace(checked.verification, results=results),
    )
