"""The variables that a command gets in the sandbox, and those that only its own shell can set."""

import re
import shlex
from collections.abc import Collection, Mapping, Sequence
from pathlib import Path

from postroom.known_programs import KNOWN_PROGRAMS
from postroom.sandbox.profile import CREDENTIALS, PROXY_PORT

_SHORTEST_KEY = 8
"""A shorter one, such as `none` for a local model, may equal an unrelated variable."""
_SECRET = re.compile(
    r"(?!POSTROOM_).*(TOKEN|SECRET|PASSWORD|PASSWD|CREDENTIALS?|_KEY|_KEY_ID|_PAT)(_.*)?", re.IGNORECASE
)
_PROGRAM_PATHS = [name for program in KNOWN_PROGRAMS for name in program.variables.paths]
_OUTSIDE = re.compile(
    r"((.*_)?HTTPS?|ALL|NO|FTP|P?NPM_CONFIG|PIP|YARN)_PROXY|NPM_CONFIG_(NOPROXY|CACHE|PREFIX)|XDG_.*|TMP(DIR)?|TEMP|DISPLAY"
    r"|DBUS_.*|VIRTUAL_ENV|.*_CACHE_(DIR|FOLDER)|(CARGO|GRADLE_USER|PNPM(_CONFIG)?|COREPACK)_HOME"
    rf"|{'|'.join(_PROGRAM_PATHS)}"
    r"|GO(PATH|CACHE|MODCACHE|BIN)|UV_(PYTHON_INSTALL|TOOL)_DIR|UV_PROJECT_ENVIRONMENT|CONDA_PREFIX",
    re.IGNORECASE,
)
"""Variables that name a place or a proxy that the sandbox lacks."""


def filter_variables(
    given: Mapping[str, str], *, configured: Collection[str], model_keys: Collection[str]
) -> dict[str, str]:
    """Leave out the model's keys and, unless the user has configured them, other secrets and places outside."""
    variables = {}
    for name, value in given.items():
        if name in CREDENTIALS or is_model_key(value, model_keys):
            continue
        if name in configured or not (_SECRET.fullmatch(name) or _OUTSIDE.fullmatch(name)):
            variables[name] = value
    return variables


def proxy_variables(given: Mapping[str, str], home: Path, hosts: Sequence[str]) -> dict[str, str]:
    """Return the variables that point tools at the sandbox's home and proxy. `hosts` are reached directly.

    Java reads neither HOME nor the proxy variables, and Yarn has its own. Maven has renamed its switch.
    """
    url = f"http://127.0.0.1:{PROXY_PORT}"
    direct = ",".join(["localhost", "127.0.0.1", "::1", *hosts])
    java = [f"-D{kind}.proxyHost=127.0.0.1 -D{kind}.proxyPort={PROXY_PORT}" for kind in ("http", "https")]
    java += [f'-Duser.home="{home}"']
    java += [f"-Daether.{switch}.useSystemProperties=true" for switch in ("connector.http", "transport.apache")]
    if hosts:
        java += [f"-Dhttp.nonProxyHosts={'|'.join(['localhost', '127.*', '[::1]', *hosts])}"]
    return {
        **dict.fromkeys(("HTTP_PROXY", "HTTPS_PROXY", "http_proxy", "https_proxy"), url),
        **dict.fromkeys(("NO_PROXY", "no_proxy"), direct),
        **dict.fromkeys(("YARN_HTTP_PROXY", "YARN_HTTPS_PROXY"), url),
        "JAVA_TOOL_OPTIONS": " ".join([given.get("JAVA_TOOL_OPTIONS", ""), *java]).strip(),
        "HOME": str(home),
    }


def is_model_key(value: str, model_keys: Collection[str]) -> bool:
    return len(value) >= _SHORTEST_KEY and value.strip() in model_keys


def exports(environment: Mapping[str, str]) -> str:
    """Return shell code that sets variables. Set outside, one like LD_PRELOAD would apply to the wrapper itself."""
    return "".join(f"export {name}={shlex.quote(value)}; " for name, value in environment.items())


def restore_dyld(environment: Mapping[str, str]) -> str:
    """Return code that sets DYLD_*, which macOS removes when a shell starts. Our scripts find it in POSTROOM_DYLD."""
    code = exports({name: value for name, value in environment.items() if re.fullmatch(r"DYLD_\w+", name)})
    return code + exports({"POSTROOM_DYLD": code}) if code else ""
