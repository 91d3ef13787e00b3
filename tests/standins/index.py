"""A Python package index on loopback, with the one package `plums`."""

import io
import zipfile

from standins.forges.web import Reply, serve

WHEEL = "plums-1.0-py3-none-any.whl"
FILES = {
    "plums.py": "COUNT = 3\n",
    "plums-1.0.dist-info/METADATA": "Metadata-Version: 2.1\nName: plums\nVersion: 1.0\n",
    "plums-1.0.dist-info/WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
    "plums-1.0.dist-info/RECORD": "",
}


def serve_index():
    """Return a context that yields the index's URL."""
    with zipfile.ZipFile(content := io.BytesIO(), "w") as wheel:
        for name, text in FILES.items():
            wheel.writestr(name, text)
    replies = {
        "/plums/": Reply(
            200, f'<a href="/{WHEEL}" data-core-metadata="true">{WHEEL}</a>'.encode(), {"content-type": "text/html"}
        ),
        f"/{WHEEL}": Reply(200, content.getvalue()),
        f"/{WHEEL}.metadata": Reply(200, FILES["plums-1.0.dist-info/METADATA"].encode()),
    }
    return serve(lambda request: replies.get(request.path, Reply(404)))
