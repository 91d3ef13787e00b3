"""Private registries: which logins are found, which requests get one, and what the real sandbox shows."""

import base64
import os
import socket
import sys
from dataclasses import replace
from pathlib import Path

import pytest

from postroom.sandbox import mounts
from postroom.sandbox.registries.logins import find_logins
from requirements import require
from sandbox.support import open_shell, write_script
from standins.private_registry import BASIC, SECRET, serve_registry

BEARER = f"Bearer {SECRET}"
ENCODED = base64.b64encode(SECRET.encode()).decode()
NODE_TOOLS = Path(__file__).parents[1] / "node_runners/node_modules/.bin"
SHOW_ALL = "cat /proc/*/environ /run/postroom/* $PIP_CONFIG_FILE $(find ~ -type f) > seen"


@pytest.fixture(autouse=True)
def home(tmp_path, monkeypatch):
    for name in list(os.environ):
        if name.upper().startswith(("PIP_", "UV_", "NPM_")) or name.upper().endswith("_PROXY"):
            monkeypatch.delenv(name)
    monkeypatch.setenv("HOME", str(tmp_path / "home"))
    (tmp_path / "home").mkdir()
    return tmp_path / "home"


@pytest.fixture
def registry(home, monkeypatch):
    """Has a name, so that tools reach it through CONNECT."""
    resolve = socket.getaddrinfo
    monkeypatch.setattr(socket, "getaddrinfo", lambda _, *rest, **options: resolve("127.0.0.1", *rest, **options))
    with serve_registry(home, "packages.example") as server:
        yield server


@pytest.fixture
def run(tmp_path, registry):
    def run(script, *, agreed=True, variables=(), **isolation):
        hosts = [registry.host, f"127.0.0.1:{registry.server_port}"]
        shell = open_shell(tmp_path, variables, allow_hosts=hosts, registry_logins=hosts[:1] if agreed else [])
        shell = replace(shell, isolation=replace(shell.isolation, **isolation))
        return shell.run(f"URL={registry.url}; {script}")

    return run


def read_logins(home, file, text, **variables):
    (home / file).parent.mkdir(parents=True, exist_ok=True)
    (home / file).write_text(text)
    return find_logins({"HOME": str(home), **variables})


@pytest.mark.parametrize(
    ("file", "text", "path", "authorization"),
    [
        (".npmrc", f'\ufeff//r.example/npm/:_authToken = "{SECRET}"\r\n', "/npm/", BEARER),
        (".npmrc", "//r.example:443/:_authToken=${NPM_TOKEN} ; mine", "/", BEARER),
        (".npmrc", f"//r.example/:_auth={BASIC[6:]}", "/", BASIC),
        (".npmrc", f"//r.example/:username=me\n//r.example/:_password={ENCODED}", "/", BASIC),
        (".pip/pip.conf", f"[global]\nextra-index-url =\n  https://me:{SECRET}@r.example/a/simple/", "/a/", BASIC),
        (".config/uv/uv.toml", '[[index]]\nname = "a-b"\nurl = "https://r.example/a/+simple"', "/a/", BASIC),
        (".netrc", f"machine r.example login me password {SECRET}\ndefault login a password b", "/", BASIC),
    ],
)
def test_a_login_is_found(home, file, text, path, authorization):
    variables = {"NPM_TOKEN": SECRET, "UV_INDEX_A_B_USERNAME": "me", "UV_INDEX_A_B_PASSWORD": SECRET}
    [login] = read_logins(home, file, text, **variables)
    assert login.host == ("r.example", 443)
    assert login.path == path
    assert login.authorization == authorization
    assert not login.covers("GET", f"{path}tax", is_secure=False)


@pytest.mark.parametrize(
    "text",
    [
        "//r.example/:_authToken=${UNSET}",
        "//r.example/:_authToken=${TWO_LINES}",
        "; //r.example/:_authToken=old",
        "//r.example:port/:_authToken=a",
        "https-proxy=http://me:password@proxy.example",
    ],
)
def test_other_settings_are_no_login(home, text):
    assert read_logins(home, ".npmrc", text, TWO_LINES="a\nb") == []


def test_only_downloads_are_covered(home):
    [login] = read_logins(home, ".npmrc", "//r.example/a/:_authToken=a")
    downloads = "tax @acme%2ftax tax/1.0.0 tax/-/tax-1.0.tgz simple/tax/ +f/0/t-1%2Bx.whl.metadata download/@a/t/1.0/ab"
    for path in downloads.split():
        assert login.covers("GET", f"/a/{path}", is_secure=True), path
        assert not login.covers("PUT", f"/a/{path}", is_secure=True)
        assert not login.covers("GET", f"/ab/{path}", is_secure=True)
    others = """-/npm/v1/tokens %2d/whoami api/v4/personal_access_tokens api/npm/local/auth/t-1.tgz tax?write=true
        ../t-1.tgz %2e%2e/t-1.tgz %252e%252e/t-1.tgz api/keys;t-1.tgz api/keys#t-1.tgz /t-1.tgz"""
    for path in others.split():
        assert not login.covers("GET", f"/a/{path}", is_secure=True), path


@pytest.mark.parametrize(
    ("line", "copy"),
    [
        (b"index-url = https://ci-token:a@r.example", b"index-url = https://r.example"),
        (b'"//r.example/:_authToken" "a"', b""),
    ],
)
def test_a_copy_keeps_the_address_but_not_the_token(line, copy):
    assert mounts.without_proxies_and_credentials(line) == copy


def test_a_download_gets_the_login_which_is_nowhere_inside(run, registry, home, tmp_path):
    variables = {
        "PIP_CONFIG_FILE": str(home / ".config/pip/pip.conf"),
        "UV_INDEX": f"https://me:{SECRET}@{registry.host}/pypi/simple",
    }
    script = f"curl -fsSi -H 'X-HTTP-Method-Override: PUT' $URL/npm/@acme/tax > ~/got; {SHOW_ALL}"
    run(script, variables=variables)
    seen = (tmp_path / "work/seen").read_text()
    assert "dist-tags" in seen
    assert f"UV_INDEX={registry.url}/pypi/simple" in seen
    assert SECRET not in seen
    assert "PRIVATE KEY" not in seen
    assert "X-HTTP-Method-Override" not in registry.requests[0]


def test_uploads_tokens_and_redirects_get_no_login(run, registry):
    registry.redirect = f"https://127.0.0.1:{registry.server_port}/npm/tax"
    run("curl -X PUT -d {} $URL/npm/tax; curl $URL/npm/-/npm/v1/tokens; curl -kL $URL/npm/tax")
    assert [headers["Authorization"] for headers in registry.requests] == [None, None, BEARER, None]


def test_each_request_on_a_reused_connection_is_judged(run, registry):
    result = run("curl -so got -w '%{num_connects}' $URL/npm/'{@acme/tax,other,-/npm/v1/tokens}'")
    assert result.tail == "100"
    assert [headers["Authorization"] for headers in registry.requests] == [BEARER, BEARER, None]


def test_a_registry_with_an_unknown_certificate_gets_nothing(run, registry, home):
    (home / "company.pem").unlink()
    assert "whose certificate it cannot verify" in run("curl -f $URL/npm/tax").refusal
    assert registry.requests == []


def test_an_expired_login_is_named(run, home):
    file = home / ".npmrc"
    file.write_text(file.read_text().replace(SECRET, "expired"))
    assert "has refused a download with your login from .npmrc" in run("curl -f $URL/npm/tax").refusal


def test_without_consent_the_certificate_is_readable_and_the_next_command_is_named(run, registry, home):
    (home / ".config").rename(home / "unused")
    download = "curl -fs --cacert $(sed -n s/cafile=//p ~/.npmrc) $URL/npm/tax"
    assert run(download, agreed=False).refusal.endswith(f"postroom init --update --registry-login={registry.host}")
    assert registry.requests[0]["Authorization"] is None
    assert run(f"{download}; echo 1 test failed; false", agreed=False).refusal == ""


def test_a_fork_gets_no_login_despite_consent(run, registry, tmp_path):
    result = run(f"({SHOW_ALL}) 2>/dev/null; curl -fsk $URL/npm/tax", quarantine=tmp_path / "quarantine")
    assert "from a fork's code" in result.refusal
    assert registry.requests[0]["Authorization"] is None
    assert SECRET not in (tmp_path / "work/seen").read_text()


def test_a_token_in_a_variable_is_inside_only_if_the_runner_names_it(run, home):
    file = home / ".npmrc"
    file.write_text(file.read_text().replace(SECRET, "${ACME}"))
    script = "curl -fso got $URL/npm/@acme/tax && echo $ACME"
    assert run(script, variables={"ACME": SECRET}).tail == "PostroomAddsTheLogin"
    assert run(script, variables={"ACME": SECRET}, configured=["ACME"]).tail == SECRET


def test_a_script_in_node_modules_bin_finds_its_package(tmp_path, home):
    write_script(home / "setup-pnpm/node_modules/pnpm/cli", "echo started")
    script = write_script(home / "setup-pnpm/node_modules/.bin/pnpm", 'exec "${0%/*}/../pnpm/cli"')
    assert open_shell(tmp_path, {"PATH": f"{script.parent}:{os.defpath}"}).run("pnpm").tail == "started"


@pytest.mark.matrix
@pytest.mark.parametrize(
    "script",
    [
        "npm install @acme/tax && grep $URL package-lock.json",
        "pnpm add @acme/tax",
        "yarn add --registry $URL/npm/ @acme/tax && grep $URL yarn.lock",
        "pip install --target lib acme-tax",
        "uv init --bare && uv add acme-tax && grep $URL uv.lock",
    ],
    ids=lambda script: script.split()[0],
)
def test_real_package_managers_install_only_with_the_login(run, tmp_path, script):
    require("npm")
    variables = {"PATH": f"{Path(sys.executable).parent}:{NODE_TOOLS}:{os.environ['PATH']}"}
    script = f"rm -f pyproject.toml; echo {{}} > package.json; {script}"
    trusting = dict.fromkeys(["PIP_CERT", "SSL_CERT_FILE"], str(tmp_path / "home/company.pem"))
    result = run(script, variables=variables | trusting, quarantine=tmp_path / "quarantine")
    assert "withholds your login for" in result.refusal, result.tail
    result = run(script, variables=variables)
    assert not result.failure, result.tail
