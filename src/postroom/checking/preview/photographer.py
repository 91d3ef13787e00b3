"""The process that starts the application and the browser inside the sandbox.

It gets its request through a socket that accepts one connection, and answers there, before the application exists.
So the application has no file or pipe in which to put pictures of its own.
"""

import base64
import ctypes
import json
import os
import socket
import subprocess
import time
from contextlib import suppress
from dataclasses import dataclass, replace

from postroom.checking.preview.browser import Browser, BrowserError
from postroom.checking.preview.model import Shot
from postroom.checking.preview.tab import Tab
from postroom.checking.preview.visitor import Visitor
from postroom.core.exits import describe_exit
from postroom.core.preview.browser_steps import Visit, parse_steps, parse_visit

EXCHANGE_TIMEOUT_S = 60
WARM_UP_S = 20
"""For so long, a server that listens may still answer that it is not ready."""
_PR_SET_DUMPABLE = 4


@dataclass(frozen=True, kw_only=True)
class PreviewRequest:
    """How to start the application, and which pages to open."""

    command: str
    port: int
    prepare: str
    login: list[str]
    paths: list[str]
    """Each with any steps. An empty one stands for the page on which the login ends."""
    browsers: list[str]
    search_path: str
    """The machine's PATH, without the project's own folders."""
    start_limit_s: float
    page_limit_s: float


class NoPreview(Exception):
    """No picture can be taken. The message says why, as a clause."""


def main(address: str) -> None:
    ctypes.CDLL(None).prctl(_PR_SET_DUMPABLE, 0, 0, 0, 0)  # other processes cannot trace this one, or take its socket
    with socket.socket(socket.AF_UNIX) as connection:
        connection.settimeout(EXCHANGE_TIMEOUT_S)
        connection.connect(address)
        request = PreviewRequest(**json.loads(connection.makefile().readline()))
        try:
            shots = _take_shots(request)
            problem = ""
        except NoPreview as error:
            shots = []
            problem = str(error)
        encoded = [vars(shot) | {"png": base64.b64encode(shot.png).decode()} for shot in shots]
        connection.sendall(json.dumps({"shots": encoded, "problem": problem}).encode())


def _take_shots(request: PreviewRequest) -> list[Shot]:
    """Start the application and the browser, and take the pictures. All processes end with the sandbox."""
    if _listens(request.port):
        raise NoPreview(f"port {request.port} is taken by a service or an allowed host")
    if request.prepare:
        _prepare(request.prepare)
    deadline = time.monotonic() + request.start_limit_s
    # Some servers exit at the end of their input, and some open a browser.
    variables = {**os.environ, "BROWSER": "none", "PYTHONUNBUFFERED": "1"}
    server = subprocess.Popen(request.command, shell=True, stdin=subprocess.PIPE, env=variables, start_new_session=True)
    browser = _start_browser(request)
    while not _listens(request.port):
        if server.poll() is not None:
            raise NoPreview(
                f"the server ended ({describe_exit(server.returncode)}) before it listened on port {request.port}"
            )
        if time.monotonic() > deadline:
            raise NoPreview(f"the server did not listen on port {request.port} within {request.start_limit_s:g} s")
        time.sleep(0.05)
    ready_by = min(deadline, time.monotonic() + WARM_UP_S)
    shots: list[Shot] = []
    while len(shots) < len(request.paths):
        shot = _visit(browser, request, earlier=shots)
        if shot.problem and server.poll() is not None:
            shots.append(Shot(shot.path, problem=f"the server ended ({describe_exit(server.returncode)})"))
        elif shot.status in (502, 503) and shot.last_step <= 1 and time.monotonic() < ready_by:
            time.sleep(0.5)
        else:
            shots.append(shot)
    return shots


def _prepare(script: str) -> None:
    """Run the preview's `prepare` here, where it shares /tmp with the server. The sandbox has a time limit."""
    if code := subprocess.call(script, shell=True, stdin=subprocess.DEVNULL):
        raise NoPreview(f"the preview's prepare failed ({describe_exit(code)})")


def _visit(browser: Browser, request: PreviewRequest, *, earlier: list[Shot]) -> Shot:
    """Take the next picture. Each has its own login, since a token may live in the tab, and a step may log out."""
    page = request.paths[len(earlier)]
    visit = parse_visit(page) if page else Visit([])
    login = [] if visit.is_anonymous else parse_steps(request.login)
    failed_logins = [shot for shot in earlier if shot.has_login and not shot.last_step]
    if login and failed_logins:
        return replace(failed_logins[0], path=page, outline="")
    limit_s = request.page_limit_s * (1 if earlier else 2)  # the first request has most to compile
    tab = Tab(browser, port=request.port, limit_s=limit_s, is_interactive=bool(login or visit.steps[1:]))
    return Visitor(tab).visit(page, visit.steps, login=login)


def _start_browser(request: PreviewRequest) -> Browser:
    """Start the first browser that works.

    Chromium's own sandbox needs a user namespace inside ours, which some machines forbid.
    """
    for command in ([program, *flags] for program in request.browsers for flags in ([], ["--no-sandbox"])):
        try:
            return Browser(command, {"PATH": request.search_path})
        except BrowserError as error:
            output = str(error)
    print(output, flush=True)
    raise NoPreview(f"{request.browsers[-1]} does not start in the sandbox")


def _listens(port: int) -> bool:
    for host in ("127.0.0.1", "::1"):
        with suppress(OSError), socket.create_connection((host, port), timeout=1):
            return True
    return False
