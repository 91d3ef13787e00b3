"""The checkboxes that a repository's issue templates put into each issue, such as "I have searched for duplicates"."""

import re
from contextlib import suppress

import yaml

from postroom.core.checklist import read_checklist
from postroom.core.files import decode
from postroom.git.repository import GitError, Repository

MAX_TEMPLATES = 100
MAX_BYTES = 65_536
_PLACES = (
    *(".github", ".gitea", ".forgejo", ".gitlab", "docs"),
    *("ISSUE_TEMPLATE", "issue_template", "ISSUE_TEMPLATE.md", "issue_template.md"),
)
_TEMPLATE = re.compile(r"(.*/)?issue_templates?(/[^/]+)?\.(md|ya?ml)", re.IGNORECASE)


def list_template_items(git: Repository, revision: str) -> set[str]:
    """Return the text of each checkbox, as `read_checklist` finds it in an issue."""
    paths = git.records("ls-tree", "-r", "--name-only", "--end-of-options", revision, *_PLACES)
    items: set[str] = set()
    for path in [*filter(_TEMPLATE.fullmatch, paths)][:MAX_TEMPLATES]:
        with suppress(GitError, ValueError, yaml.YAMLError):  # no forge offers a template that it cannot read
            text = decode(git.read("cat-file", "blob", f"{revision}:{path}", limit=MAX_BYTES))
            checklist = read_checklist(text if path.lower().endswith(".md") else _write_checkboxes(text))
            items.update(checklist.unticked, checklist.ticked)
    return items


def _write_checkboxes(form: str) -> str:
    """Return the Markdown that the checkboxes and the prefilled fields of an issue form become."""
    parts = []
    match yaml.safe_load(form):
        case {"body": list(elements)}:
            for element in elements:
                match element:
                    case {"type": "checkboxes", "attributes": {"options": list(options)}}:
                        labels = [option.get("label") for option in options if isinstance(option, dict)]
                        parts += [f"- [ ] {' '.join(label.split())}" for label in labels if isinstance(label, str)]
                    case {"attributes": {"value": str(value)}}:
                        parts.append(value)
    return "\n\n".join(parts)
