"""Translations that keep the programs and data of release 0.1 working. Only entry points import this package."""
