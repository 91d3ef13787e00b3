"""Check a commit out for a preview, without the runner's secrets: nothing can search a picture for them."""

from collections.abc import Mapping
from dataclasses import replace

from postroom.checking.execution.verifier import Verifier
from postroom.checking.model import CheckResult
from postroom.checking.workspaces.check_workspace import HOME, CheckWorkspace
from postroom.core.redaction import SECRET_NAME, Redactor
from postroom.core.untrusted import UntrustedFolder
from postroom.git.filters import Filters
from postroom.git.repository import Repository
from postroom.sandbox.isolation import Contacts, Isolation

FOLDER = "preview"


def check_out_without_secrets(verifier: Verifier, commit: str, *, name: str) -> tuple[Verifier, CheckResult | None]:
    """Return a verifier whose workspace has the commit and whose commands get no secret, and any failed setup.

    Setup itself keeps the runner's variables, which a private registry needs.
    """
    config = verifier.shell.isolation.config
    decrypted = [path for path, _ in Filters(Repository(config.repository)).decrypted(commit)]
    if config.copy or decrypted:
        verifier = _in_own_checkout(verifier)
    verifier.workspace.checkout(commit, verifier.recipe)
    checkout = UntrustedFolder(verifier.workspace.area.root)
    for path in decrypted:
        checkout.rewrite(path, b"")
    failed = [] if verifier.workspace.is_set_up else [result for _, result in verifier.set_up(name)]
    shell = verifier.shell
    recipe = verifier.recipe
    entries = [replace(entry, environment=_public(entry.environment, shell.redactor)) for entry in recipe.entries]
    shell = replace(shell, isolation=_confine(shell.isolation, shell.redactor))
    return replace(verifier, shell=shell, recipe=replace(recipe, entries=entries)), next(iter(failed), None)


def _in_own_checkout(verifier: Verifier) -> Verifier:
    """Return a verifier in a second check workspace. In the first, commands may have copied secrets anywhere."""
    workspace = verifier.workspace
    isolation = verifier.shell.isolation
    assert isinstance(workspace, CheckWorkspace)
    assert isolation.home
    folder = isolation.home.parent / FOLDER
    isolation = replace(isolation, config=replace(isolation.config, copy=[]), home=folder / HOME)
    return replace(
        verifier, workspace=workspace.another(folder, isolation), shell=replace(verifier.shell, isolation=isolation)
    )


def _confine(isolation: Isolation, redactor: Redactor) -> Isolation:
    """Return an isolation without secrets.

    A trial learns no hosts from a page, and gives it those that a run will have.
    """
    allowed = [*isolation.config.allow_hosts, *(sorted(isolation.contacts.reached) if isolation.is_learning else ())]
    variables = {name: value for name, value in isolation.variables.items() if not SECRET_NAME.search(name)}
    return replace(
        isolation,
        config=replace(isolation.config, allow_hosts=allowed),
        variables=_public(variables, redactor),
        is_learning=False,
        contacts=Contacts(),
    )


def _public(variables: Mapping[str, str], redactor: Redactor) -> dict[str, str]:
    return {
        name: value for name, value in variables.items() if name in ("PATH", "HOME") or redactor.text(value) == value
    }
