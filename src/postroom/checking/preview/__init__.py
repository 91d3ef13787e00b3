"""Start a project's application in the sandbox, and take screenshots of it. See docs/checking/screenshots.md."""
