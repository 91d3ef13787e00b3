"""The parts of the Python client that need nothing of the server."""
