"""The variables, tools and services that a command asks for."""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field

from postroom.core.checks import Check, Service
from postroom.sandbox.profile import MODEL_PREFIXES

AGENT_VARIABLE = re.compile(
    r"PATH|HOME|PWD|SHELL|TMPDIR|PYTHON(PATH|HOME|WARNINGS)|NODE_(OPTIONS|EXTRA_CA_CERTS)|SSL_CERT_.*|(HTTPS?|ALL|NO)_PROXY"
    rf"|(GH|GITHUB)_TOKEN|(POSTROOM|XDG|LD|DYLD|GOOGLE|AWS|AZURE|{'|'.join(MODEL_PREFIXES)})_.*",
    re.IGNORECASE,
)
"""Variables that decide how an agent program starts or finds its model, even by being set at all."""
_MODEL_VARIABLE = re.compile(r".*(_KEY|_TOKEN|API_BASE|BASE_URL)")


@dataclass(frozen=True, kw_only=True)
class Needs:
    """What a command gets besides its workspace."""

    environment: Mapping[str, str] = field(default_factory=dict)
    tools: Mapping[str, str] = field(default_factory=dict)
    services: Sequence[Service] = ()
    prepare: Sequence[Check] = ()
    """The checks whose `prepare` runs between the start of the services and the command."""

    @property
    def with_prepare(self) -> list["Needs"]:
        """These needs, and those of each `prepare`."""
        return [self, *map(self.for_prepare, self.prepare)]

    def for_prepare(self, check: Check) -> "Needs":
        """Return the needs of a check's `prepare`, which shares these services."""
        return Needs(environment=check.environment, tools={**self.tools, **check.tools}, services=self.services)

    def environment_for_agent(self, inherited: Collection[str], configured: Collection[str]) -> dict[str, str]:
        """Return the variables that cannot disturb an agent program, which has `inherited` ones of its own."""
        shared = {}
        for name, value in self.environment.items():
            if AGENT_VARIABLE.fullmatch(name) or name in configured:
                continue
            if name in inherited and _MODEL_VARIABLE.fullmatch(name):
                continue
            shared[name] = value
        return shared


NO_NEEDS = Needs()
