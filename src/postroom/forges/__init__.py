"""Clients for GitHub, GitLab and Gitea/Forgejo as a `Tracker` and a `CodeHost`. Start at `connect.py`."""
