"""Forges for tests: a real Gitea, and loopback stand-ins for GitHub and GitLab. `driver.py` is the interface."""
