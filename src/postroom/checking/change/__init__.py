"""Checks a change against its base. Begin at `check_change()` in `check.py`.

After the first run, `decide.py` chooses each further one, `perform.py` performs it, and `assessment.py` turns all
results into the outcome and its findings.
"""
