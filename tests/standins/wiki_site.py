"""How tests start the stand-in wiki, and recognize its answers."""

import hashlib
import os
import subprocess
import sys
from contextlib import contextmanager
from pathlib import Path

WIKI = [sys.executable, "-P", str(Path(__file__).with_name("wiki.py"))]
SECRET = "wiki-secret-0123456789"
SIGNED = f"is signed {hashlib.sha256(SECRET.encode()).hexdigest()}"


@contextmanager
def serve_wiki(transport="mcp"):
    """Yield the URL of a wiki that wants the secret as a bearer token."""
    variables = os.environ | {"WIKI_ACCESS": SECRET}
    with subprocess.Popen([*WIKI, transport], env=variables, stdout=subprocess.PIPE, text=True) as process:
        try:
            yield process.stdout.readline().strip()
        finally:
            process.kill()
