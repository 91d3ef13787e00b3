"""What could not be kept from release 0.1. Errors and the upgrade guide take their text from the same records."""

from dataclasses import dataclass

from postroom.errors import Invalid


@dataclass(frozen=True, kw_only=True)
class Difference:
    """One change, in Markdown that also reads well as plain text."""

    old: str
    """The call, option or field of release 0.1."""
    now: str
    """What happens today, and the replacement."""

    def __str__(self) -> str:
        return f"changed since Postroom 0.1: {self.old}. {self.now}"

    def error(self, field: str | None = None) -> Invalid:
        """Return the error for a program that relies on the old behaviour."""
        return Invalid(str(self), field=field, hint="see docs/reference/old-releases.md")
