"""`postroom rehearse`: take an issue to a pull request on a real repository, with a script as the agent."""
