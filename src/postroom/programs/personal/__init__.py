"""Bring what a user has set up for an agent program to its runs: instructions, skills, subagents and MCP servers."""
