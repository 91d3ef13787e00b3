"""Work on the pull requests of other people. See docs/unattended/feedback.md."""
