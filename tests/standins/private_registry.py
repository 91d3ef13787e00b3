"""A private package registry on loopback, with a company's own certificate authority."""

import base64
import hashlib
import io
import json
import tarfile
import threading
import zipfile
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import unquote

from postroom.sandbox.registries.authority import issue

SECRET = "hunter-7f3a"
BASIC = "Basic " + base64.b64encode(f"me:{SECRET}".encode()).decode()
WHEEL = "acme_tax-1.0-py3-none-any.whl"
MANIFEST = {"name": "@acme/tax", "version": "1.0.0"}


def build_tarball():
    content = io.BytesIO()
    manifest = json.dumps(MANIFEST).encode()
    entry = tarfile.TarInfo("package/package.json")
    entry.size = len(manifest)
    with tarfile.open(fileobj=content, mode="w:gz") as archive:
        archive.addfile(entry, io.BytesIO(manifest))
    return content.getvalue()


def build_wheel():
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        archive.writestr("acme_tax.py", "")
        archive.writestr("acme_tax-1.0.dist-info/METADATA", "Metadata-Version: 2.1\nName: acme-tax\nVersion: 1.0\n")
        archive.writestr("acme_tax-1.0.dist-info/WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any")
        archive.writestr("acme_tax-1.0.dist-info/RECORD", "")
    return content.getvalue()


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.requests.append(self.headers)
        body = b""
        if self.headers["Authorization"] not in (BASIC, f"Bearer {SECRET}"):
            self.send_response(401)
        elif self.server.redirect:
            self.send_response(302)
            self.send_header("Location", self.server.redirect)
        else:
            body = self.server.pages.get(unquote(self.path), b"")
            self.send_response(200 if body else 404)
            self.send_header("Set-Cookie", f"session={SECRET}")
        self.send_header("Content-Type", "text/html" if self.path.endswith("/") else "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    do_HEAD = do_POST = do_PUT = do_GET

    def log_message(self, *_):
        pass


def add_npm_package(server, root, files):
    tarball = f"{files}/@acme/tax/-/tax-1.0.0.tgz"
    package = build_tarball()
    dist = {"tarball": server.url + tarball, "shasum": hashlib.sha1(package).hexdigest()}
    metadata = MANIFEST | {"versions": {"1.0.0": MANIFEST | {"dist": dist}}, "dist-tags": {"latest": "1.0.0"}}
    server.pages[unquote(f"{root}/@acme/tax")] = json.dumps(metadata).encode()
    server.pages[unquote(tarball)] = package


def add_python_package(server, root, files):
    server.pages[unquote(f"{root}/simple/acme-tax/")] = f'<a href="{files}/{WHEEL}">{WHEEL}</a>'.encode()
    server.pages[unquote(f"{files}/{WHEEL}")] = build_wheel()


@contextmanager
def serve_registry(home, name="127.0.0.1"):
    """Yield the server, and write the settings of a user who is logged in to it."""
    authority, context = issue([name])
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        server.host = f"{name}:{server.server_port}"
        server.url = f"https://{server.host}"
        server.requests = []
        server.redirect = ""
        server.pages = {}
        add_npm_package(server, "/npm", "/npm")
        add_python_package(server, "/pypi", "/pypi/packages")
        index = f"https://me:{SECRET}@{server.host}/pypi/simple"
        files = {
            "company.pem": authority,
            ".npmrc": f"registry={server.url}/npm/\n//{server.host}/npm/:_authToken={SECRET}\ncafile=~/company.pem\n",
            ".config/pip/pip.conf": f"[global]\nindex-url = {index}\n",
            ".config/uv/uv.toml": f'[[index]]\nurl = "{index}"\ndefault = true\n',
        }
        for path, text in files.items():
            (home / path).parent.mkdir(parents=True, exist_ok=True)
            (home / path).write_text(text)
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield server
        finally:
            server.shutdown()
