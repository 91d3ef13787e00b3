"""`postroom run --check`: the process that checks an agent's work in the user's terminal.

`launch/` starts it, and `process.py` is its main loop. That loop gives each request of the daemon to one of the
`handlers/`, which read the agent's folder through `git_state/` and run the command through `execution/`.
"""
