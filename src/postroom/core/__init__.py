"""Shared parts that know no feature."""
