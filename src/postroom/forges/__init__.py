"""Clients for GitHub, GitLab and Gitea/Forgejo behind one interface, `forge.Forge`. Start at `connect.py`."""
