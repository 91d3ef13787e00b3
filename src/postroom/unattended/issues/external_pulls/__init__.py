"""Work on external pull requests: those that other people have opened. See docs/unattended/feedback.md."""
