"""Builds the services, and shows them to people."""
