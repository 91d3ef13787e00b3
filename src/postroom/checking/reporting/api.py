"""What the other parts use to render findings for people and for agents."""

from postroom.checking.reporting.advice import ADVICE, IS_DATA, advise
from postroom.checking.reporting.markdown import fold, render_markdown
from postroom.checking.reporting.summary import MARKS, Summary, fold_notes, list_lines
from postroom.checking.reporting.text import render_section, render_text

__all__ = [
    "ADVICE",
    "IS_DATA",
    "MARKS",
    "Summary",
    "advise",
    "fold",
    "fold_notes",
    "list_lines",
    "render_markdown",
    "render_section",
    "render_text",
]
