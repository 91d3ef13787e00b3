"""A small web application with awkward pages: `shop.py HOST PORT`. The file `color` says how it looks."""

import os
import socket
import sys
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qs

HOST, PORT = sys.argv[1], int(sys.argv[2])
COLOR = Path("color").read_text().strip()
OUTSIDE = f"http://localhost:{PORT + 1}/other"
WIDE = f'<table width=2000><tr><td>First<td width=50 bgcolor="{COLOR}">Last</table>'
PAGES = {
    "/": f'<body style="background: {COLOR}">Shop',
    "/hero": '<body style="margin: 0"><div style="height: 100vh">Welcome</div><div style="height: 200px"></div>',
    "/blank": "<script>throw 1</script>",
    "/about": "<form><input name=email autofocus><input name=name><input name=address><input type=password></form>",
    "/late": '<link rel=stylesheet href="http://fonts.invalid/a.css"><img src=/never><script src=/late.js></script>Hi',
    "/late.js": """alert("Hello");
        if (location.search && navigator.onLine) document.body.style.background = "blue";
        else setTimeout(() => location.search = "again", 200)""",
    "/endless": """<body>Feed<script>
        setInterval(() => document.body.style.height = document.body.offsetHeight + 9000 + "px", 20)</script>""",
    "/script": f'<script>setTimeout(() => location = "http://localhost:{PORT + 1}/", 100)</script>',
    "/dead-end": '<script>setTimeout(() => location = "/file", 100)</script>',
    "/busy": "<script>for (;;);</script>",
    "/wide": WIDE + "<script>function scrollTo() { throw 1 }</script>",
    "/scrolling": f'<div style="overflow: auto">{WIDE}</div>',
    "/login": """<title>Welcome</title><a href=/login>Log in</a><form method=post>
        <label>Name: <input name=user></label><input type=password placeholder=Password>
        <button>Log in</button></form>""",
    "/account": f'<title>Account</title><body style="background: {COLOR}">Your account',
    "/order": """<form method=post onsubmit="return confirm('Sure?')"><textarea name=note>old</textarea>
        <input name=coupon value=old><label>Size <select name=size><option>Small<option value=l>Large</select></label>
        <input type=date name=day><label><input type=checkbox name=gift>Gift</label>
        <p style="height: 2000px"></p><input type=submit value="Buy (1)"></form>""",
    "/app": """<body>Start<script>onhashchange = () => document.body.append(location.hash, sessionStorage.token);
        onkeydown = (event) => setTimeout(() => sessionStorage.token = event.key, 1000)</script>""",
    "/exits": f"""<a href={OUTSIDE}>Link</a> <a href={OUTSIDE} target=_blank>Window</a><iframe name=inner></iframe>
        <form method=post action={OUTSIDE}><button>Form</button><button formtarget=inner>Frame</button></form>""",
    **({"/new": "New"} if Path("new").exists() else {}),
}
REDIRECTS = {"/moved": "/", "/port": f"http://localhost:{PORT + 1}/", "/file": f"file://{Path.cwd()}/color"}


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        form = self.rfile.read(int(self.headers["content-length"])).decode()
        if self.path != "/login":
            self.redirect(f"/?{form}")
        elif parse_qs(form).get("user") == Path("users").read_text().split():
            self.redirect("/account", cookie="session=1; HttpOnly")
        else:
            self.redirect("/login?failed")

    def redirect(self, path, cookie="visited=1"):
        self.send_response(303)
        self.send_header("location", path)
        self.send_header("set-cookie", cookie)
        self.end_headers()

    def do_GET(self):
        path = self.path.partition("?")[0]
        if path == "/account" and "session" not in self.headers.get("cookie", ""):
            self.redirect("/login?next=/account")
            return
        if path == "/never":
            time.sleep(600)
        if path == "/crash":
            os._exit(3)
        self.send_response(200 if path in PAGES else 302 if path in REDIRECTS else 500 if path == "/broken" else 404)
        self.send_header("content-type", "text/javascript" if path.endswith(".js") else "text/html")
        self.send_header("location", REDIRECTS.get(path, ""))
        self.end_headers()
        self.wfile.write(PAGES.get(path, "Nothing").encode())


class Server(ThreadingHTTPServer):
    address_family = socket.AF_INET6 if ":" in HOST else socket.AF_INET


Server((HOST, PORT), Handler).serve_forever()
