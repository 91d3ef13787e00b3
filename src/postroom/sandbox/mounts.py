"""What a sandbox needs of the user's home: toolchains, and the settings that name package mirrors."""

import os
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from urllib.parse import urlsplit

from postroom.core.hosts import Host
from postroom.sandbox import pnpm
from postroom.sandbox.quarantine import without_logins
from postroom.sandbox.version_managers import HOME_SELECTIONS, MANAGERS, UV, home_of

SYSTEM = tuple(
    map(Path, ("/usr", "/etc", "/opt", "/bin", "/sbin", "/lib", "/lib32", "/lib64", "/nix", "/snap", "/var/lib/gems"))
)
SETTINGS = (
    ".pip/pip.conf",
    ".config/pip/pip.conf",
    ".config/uv/uv.toml",
    ".config/pdm/config.toml",
    ".npmrc",
    ".yarnrc",
    ".yarnrc.yml",
    ".config/pnpm/rc",
    pnpm.AUTH_INI,
    pnpm.CONFIG,
    ".bunfig.toml",
    ".cargo/config.toml",
    ".config/go/env",
    ".m2/settings.xml",
    ".gradle/init.gradle",
    ".bundle/config",
    ".gemrc",
    *HOME_SELECTIONS,
)
_PLACES = re.compile(
    r".*(CERT|CA_BUNDLE|CAINFO|CAFILE).*|(JAVA|GRADLE|MAVEN|M2)_HOME|GOROOT|(PIP|UV)_(FIND_LINKS|CONFIG_FILE|CONSTRAINT)",
    re.IGNORECASE,
)
"""Variables whose value is a path that a toolchain reads."""
MIRRORS = re.compile(r"(PIP|UV)_.*INDEX.*|.*_REGISTRY(_SERVER)?|GOPROXY", re.IGNORECASE)
REFERENCE = re.compile(r"\$\{(\w+)\??\}")
_CERTIFICATE_SETTING = re.compile(
    rb"""(?im)(?:^|[\s:\xbf])(?:cafile|cert|cainfo|(?:https)?CaFilePath|\w*ca_certs?)[ \t=:"']+([/~$][^\r\n"';#]*)"""
)
_CREDENTIAL = re.compile(
    rb"(?i)^(?!.*\$\{).*(auth\w*|token|passw\w*|passphrase|secret|key|BUNDLE_\w*__\w*)\W?\s*[=:>].*"
    rb"|^(?!.*\$\{).*\b_(auth|authToken|password)\b"  # Yarn 1 writes no `=`
)
_SCOPE_REGISTRY = re.compile(rb"""(\xef\xbb\xbf)?[ \t"]*(@[\w.-]+:)?registry[ \t="']+https?://[^\s#;?]+\s*$""")
"""No credential, even if the scope or the host has a name such as `@acme-auth`."""
_PROXY = re.compile(rb"(?im)^[ \t:]*(?:http\.)?(?:https?[-_]?)?proxy\b[ \t=:\"']+([^\s\"']*).*\n?")
_MAVEN_PROXIES = re.compile(rb"(?s)<proxies>.*?</proxies>")
"""Tools prefer these settings to the variables, and would dial a proxy that the sandbox does not reach."""
_MAVEN_PROXY = re.compile(rb"(?s)<host>([\w.-]+)</host>.*?<port>(\d+)</port>")
_INSTALLATION = ("pyvenv.cfg", "conda-meta", "libexec", "release", "VERSION", "lib", "codex-resources")
"""What shows that the parent of a `bin` is one tool's installation."""


@dataclass
class Toolchains:
    """The user's tools, as a sandbox gets them."""

    folders: list[Path] = field(default_factory=list)
    """To mount read-only. Some are single files."""
    variables: dict[str, str] = field(default_factory=dict)
    settings: dict[str, bytes] = field(default_factory=dict)
    """Files for the sandbox's home, without credentials."""
    local_mirrors: list[Host] = field(default_factory=list)
    proxy: str = ""
    """The first that those files had."""

    def copy_from_caches(self, home: Path) -> None:
        """Make package managers copy files from their caches.

        No hard link leads from the home to a workspace. uv would warn, and pnpm put its store in the project.
        """
        store = home / ".local/share/pnpm/store"
        file = ".config/pnpm/rc"
        self.variables |= {"UV_LINK_MODE": "copy", "pnpm_config_store_dir": str(store)}
        self.settings[file] = self.settings.get(file, b"") + os.fsencode(f"\nstore-dir={store}\n")  # before pnpm 11


def find(variables: Mapping[str, str], *, private: Sequence[Path]) -> Toolchains:
    """Find the tools on the PATH. Nothing in or around a `private` folder is taken, nor the home as a whole."""
    home = home_of(variables)
    is_harmless = partial(may_show, home=home, private=private)
    path = [Path(entry) for entry in variables.get("PATH", os.defpath).split(":") if os.path.isabs(entry)]
    path += reversed(UV.glob("*/bin", variables))
    path = [folder for folder in dict.fromkeys(path) if is_harmless(folder)]
    toolchains = Toolchains(variables={"PATH": ":".join(map(str, path))})

    manager_folders = []
    for manager in MANAGERS:
        folder = manager.folder(variables)
        if manager.has_shims and os.path.isdir(folder):
            manager_folders.append(folder)
            toolchains.variables[manager.variable] = str(folder)
    wanted = set(manager_folders)
    wanted.update(Path(value) for name, value in variables.items() if _PLACES.fullmatch(name) and os.path.isabs(value))
    for folder in path:
        if not any(map(folder.is_relative_to, manager_folders)):
            wanted.update(list_installations(folder))

    for name in SETTINGS:
        with suppress(OSError):
            text = locate(name, variables).read_bytes()
            toolchains.proxy = toolchains.proxy or _find_proxy(text)
            for written, file in find_certificates(text, variables).items():
                text = text.replace(written, bytes(file))  # `~` is another folder inside
                wanted.add(file)
            copy = pnpm.copy_config if name == pnpm.CONFIG else without_proxies_and_credentials
            toolchains.settings[name] = copy(text)
    if auth_file := find_pnpm_auth_file(variables):  # it has no place inside, and `auth.ini` overrides it
        with suppress(OSError):
            lines = without_proxies_and_credentials(auth_file.read_bytes())
            toolchains.settings[pnpm.AUTH_INI] = lines + b"\n" + toolchains.settings.get(pnpm.AUTH_INI, b"")
    for name in ("PIP_CONFIG_FILE", "UV_CONFIG_FILE"):
        with suppress(OSError, KeyError):
            wanted.update(find_certificates(Path(variables[name]).read_bytes(), variables).values())
    toolchains.folders = outermost(filter(is_harmless, wanted), beside=SYSTEM)
    toolchains.local_mirrors = _find_local_mirrors(variables, toolchains.settings.values())
    return toolchains


def locate(name: str, variables: Mapping[str, str]) -> Path:
    """Return the user's file for one of the `SETTINGS`. Variables may have moved it out of the home."""
    for folder, variable in ((".config/pnpm/", "PNPM_CONFIG_HOME"), (".config/", "XDG_CONFIG_HOME")):
        if name.startswith(folder) and os.path.isabs(variables.get(variable, "")):
            return Path(variables[variable], name.removeprefix(folder))
    return home_of(variables) / name


def find_pnpm_auth_file(variables: Mapping[str, str]) -> Path | None:
    """Return the file that pnpm's `npmrcAuthFile` names."""
    with suppress(OSError):
        if written := pnpm.name_auth_file(locate(pnpm.CONFIG, variables).read_bytes()):
            return home_of(variables) / expand(written, variables).removeprefix("~/")
    return None


def without_proxies_and_credentials(settings: bytes) -> bytes:
    settings = _MAVEN_PROXIES.sub(b"", _PROXY.sub(b"", settings))
    lines = [without_logins(line) if _CREDENTIAL.match(line) else line for line in settings.splitlines(keepends=True)]
    return b"".join(line for line in lines if _SCOPE_REGISTRY.match(line) or not _CREDENTIAL.match(line))


def find_certificates(settings: bytes, variables: Mapping[str, str]) -> dict[bytes, Path]:
    """Return the files of certificates that settings name, by their written paths. None has a private key."""
    files = {}
    for written in map(bytes.strip, _CERTIFICATE_SETTING.findall(settings)):
        file = home_of(variables) / expand(os.fsdecode(written), variables).removeprefix("~/")
        with suppress(OSError):
            content = file.read_bytes() if file.is_file() else b""
            if b"CERTIFICATE-----" in content and b"PRIVATE KEY-----" not in content:
                files[written] = file
    return files


def expand(text: str, variables: Mapping[str, str]) -> str:
    """Replace each `${NAME}` that is set, as npm does."""
    return REFERENCE.sub(lambda reference: variables.get(reference[1], reference[0]), text)


def _find_local_mirrors(variables: Mapping[str, str], settings: Iterable[bytes]) -> list[Host]:
    """Return the package mirrors that run on this machine."""
    texts = [
        value for name, value in variables.items() if MIRRORS.fullmatch(name) or pnpm.AUTH_VARIABLE.fullmatch(name)
    ]
    texts += [os.fsdecode(content) for content in settings]
    mirrors = []
    for url in re.findall(r"https?://[^\s\"'<,|]+", " ".join(texts)):
        with suppress(ValueError):
            host = Host.of(urlsplit(url))
            if host.is_loopback:
                mirrors.append(host)
    return mirrors


def _find_proxy(settings: bytes) -> str:
    urls = [url for url in _PROXY.findall(settings) if b":" in url]
    for block in _MAVEN_PROXIES.findall(settings):
        urls += [host + b":" + port for host, port in _MAVEN_PROXY.findall(block)]
    return os.fsdecode(urls[0]) if urls else ""


def around(folders: Iterable[Path], variables: Mapping[str, str], *, private: Sequence[Path]) -> list[Path]:
    """Return what to mount for folders of programs that may not be on the PATH."""
    home = home_of(variables)
    wanted = {path for folder in folders for path in list_installations(folder)}
    return outermost((path for path in wanted if may_show(path, home=home, private=private)), beside=SYSTEM)


def may_show(place: Path, *, home: Path, private: Sequence[Path]) -> bool:
    """Return whether a path exists, and a mount of it would show nothing private."""
    real = Path(os.path.realpath(place))
    if any(real.is_relative_to(path) or path.is_relative_to(real) for path in private):
        return False
    shared = (home, home / ".local", home / ".local/share", home / ".config")
    if any(folder.resolve().is_relative_to(real) for folder in shared):
        return False
    return os.path.exists(place)


def outermost(places: Iterable[Path], *, beside: Sequence[Path] = ()) -> list[Path]:
    """Leave out what lies in another of the places, or in one `beside` them."""
    kept: list[Path] = []
    for place in sorted(places):
        if not any(map(place.is_relative_to, (*beside, *kept[-1:]))):
            kept.append(place)
    return kept


def list_installations(folder: Path) -> Iterator[Path]:
    """Yield a folder of the PATH, and what its programs need."""
    yield from _around(folder)
    if folder.parent == Path("/usr") or folder.parent == Path("/"):  # thousands of links, all to the system
        return
    with suppress(OSError), os.scandir(folder) as entries:
        links = [entry.path for entry in entries if entry.is_symlink()]
        written = [os.path.normpath(folder / os.readlink(link)) for link in links]  # which may lead through more links
        for target in map(Path, {*written, *map(os.path.realpath, links)}):
            yield target
            if "node_modules" in target.parts:
                yield Path(*target.parts[: target.parts.index("node_modules") + 1])
            elif target.parent.name == "bin":
                yield from _around(target.parent)


def _around(programs: Path) -> Iterator[Path]:
    """Yield a folder of programs, and the installation that it belongs to.

    A tool such as pipx's is a virtual environment, which in turn needs its Python.
    """
    yield programs
    root = programs.parent
    if root.name == ".local":  # `pip install --user`
        yield root / "lib"
    elif programs.name == ".bin" and root.name == "node_modules":  # pnpm writes scripts there, not links
        yield root
    elif programs.name == "bin" and any(os.path.exists(root / name) for name in _INSTALLATION):
        yield root
        with suppress(OSError):
            if python := re.search(r"^home *= *(/.+)", (root / "pyvenv.cfg").read_text(), re.MULTILINE):
                yield from (Path(python[1].strip()).parent, Path(os.path.realpath(python[1].strip())).parent)
