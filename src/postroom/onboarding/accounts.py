"""Say who pays for each program of a runner, as seen from this terminal."""

from pathlib import Path

from postroom.core.settings import Runner
from postroom.programs import Account
from postroom.runners.configuration.environment import Secrets
from postroom.runners.configuration.variants import find_account, find_unasked_key, name_of, variants


def variables_of(variant: Runner) -> dict[str, str]:
    """Return the environment variables that a program's runs would get."""
    return Secrets().environment(variant.environment).variables


def account_of(variant: Runner, data: Path) -> Account:
    return find_account(variant, variables_of(variant), data)


def describe(runner: Runner, data: Path) -> list[str]:
    """Return a sentence about the account of the runner's program, and one for each fallback."""
    sentences: list[str] = []
    for variant in variants(runner):
        sentence = f"{name_of(variant.program)} will use {account_of(variant, data).description}."
        if sentences:
            sentence = f"Then {sentence}"
        sentences.append(sentence)
    return sentences


def list_unasked_keys(runner: Runner, data: Path) -> list[tuple[str, Account]]:
    """Return the programs in which an exported key would replace a subscription, each with that key's account."""
    keys = []
    for variant in variants(runner):
        account = account_of(variant, data)
        if find_unasked_key(variant, account):
            keys.append((name_of(variant.program), account))
    return keys


def describe_replacement(program: str, account: Account) -> str:
    return (
        f"{account.variable} is exported, so {program} would use {account.description}, instead of {account.replaces}"
    )
