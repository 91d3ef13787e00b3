"""The HTTP API of release 0.1. `middleware.py` decides which release a request belongs to."""
