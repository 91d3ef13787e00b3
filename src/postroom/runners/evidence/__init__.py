"""What Postroom observes about a change, from exit codes and file paths alone. See docs/reference/evidence.md."""
