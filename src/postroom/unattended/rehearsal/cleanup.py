"""Remove from the forge what rehearsals have created. All of it is found by name, so nothing has to be remembered."""

from collections.abc import Callable
from contextlib import suppress

from postroom.forges.errors import Denied, Missing
from postroom.forges.forge import Forge
from postroom.forges.person import Person
from postroom.unattended.rehearsal.environment import RehearsalEnvironment
from postroom.unattended.rehearsal.names import BRANCHES, Name


async def clean_up(
    environment: RehearsalEnvironment, forge: Forge, person: Person, is_due: Callable[[Name], bool]
) -> set[Name]:
    """Return the rehearsals that had left something. Safe to repeat, also after a kill.

    A label goes after its issue is closed, and a branch after its pull request, since they lead to those.
    """
    url, found = (forge.fork or forge).git_url, set()
    lines = environment.remote(forge, "ls-remote", "--heads", url, BRANCHES).splitlines()
    branches = []
    for branch in (line.partition("\trefs/heads/")[2] for line in lines):
        if (name := Name.of(branch)) and is_due(name):
            found.add(name)
            branches.append(branch)
            if branch != name.base and (pull := await forge.find_pull_request(branch)):
                await person.close(pull.ref)
    if branches:
        environment.remote(forge, "push", "--quiet", url, *(f":refs/heads/{each}" for each in branches))
    labels = []
    with suppress(Denied, Missing):  # such a token has created none
        labels = await person.labels()
    for label in labels:
        if (name := Name.of(label)) and label == str(name) and is_due(name):
            found.add(name)
            for ref in await person.own_issues(name.title):
                await person.close(ref)
            await person.delete_label(label)
    return found
