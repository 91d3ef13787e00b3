"""The checkboxes of a repository's issue templates."""

from postroom.git.issue_templates import list_template_items
from postroom.git.repository import Repository
from unattended.runners.repositories import sh

FORM = """\
name: Bug
body:
  - type: checkboxes
    attributes:
      options:
        - label: >
            I have searched
            for duplicates
        - label: 'It''s the newest release'
  - type: textarea
    attributes: {label: Steps, value: "- [ ] A log is attached"}
"""
FILES = {
    ".github/ISSUE_TEMPLATE/bug.yml": FORM,
    ".github/ISSUE_TEMPLATE/config.yml": "blank_issues_enabled: false",
    ".gitea/issue_template/broken.yaml": "body: [",
    ".gitlab/issue_templates/Feature.md": "\ufeff---\r\nname: Feature\r\n---\r\n- [ ] I have read the manual\r\n",
    "ISSUE_TEMPLATE.md": "- [x] I agree",
    "docs/plan.md": "- [ ] Not a template",
}


def test_the_items_of_markdown_templates_and_of_forms_are_found(tmp_path):
    for name, text in FILES.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    sh(tmp_path, "git init -qb main; git add .; git commit -qm Start")
    assert list_template_items(Repository(tmp_path), "main") == {
        "I have searched for duplicates",
        "It's the newest release",
        "A log is attached",
        "I have read the manual",
        "I agree",
    }
