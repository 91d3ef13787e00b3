"""What Postroom observes about a change, from test reports, exit codes and paths. See docs/checking/report.md."""
