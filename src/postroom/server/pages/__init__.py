"""The web pages: what people see of the daemon in a browser."""
