"""The MCP tools and resources of release 0.1, on top of its HTTP handlers."""
