"""This folder goes on the PYTHONPATH. Its code must work from Python 3.7 on."""
