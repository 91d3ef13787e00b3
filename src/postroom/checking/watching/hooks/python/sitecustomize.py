"""Install the hooks in any Python that starts. Even Python 2 must be able to read this file."""

import os
import sys

OLDEST_PYTHON = (3, 7)

if __name__ == "sitecustomize":
    folder = os.path.dirname(__file__)
    if sys.version_info >= OLDEST_PYTHON:
        __import__("postroom_watch").install()

    # This file hides the `sitecustomize` of the project or of its Python, which has to run as well.
    sys.path[:] = [entry for entry in sys.path if entry != folder]
    this_module = sys.modules.pop(__name__)
    try:
        __import__(__name__)
    except ImportError as error:
        if __name__ not in str(error):
            raise
    finally:
        sys.modules.setdefault(__name__, this_module)
