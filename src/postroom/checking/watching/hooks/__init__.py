"""Code that runs in the project's own processes. It is copied for each command, and imports nothing of Postroom."""
