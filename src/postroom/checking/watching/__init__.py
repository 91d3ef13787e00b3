"""Watch test runners from inside while a project's command runs unchanged. See docs/internals/watching.md."""
