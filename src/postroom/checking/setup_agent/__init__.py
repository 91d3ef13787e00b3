"""The agent that looks for a repository's commands where the rules of `detect/` fall short."""
