"""Get micromamba, let it install packages, and explain its failures."""

import hashlib
import io
import json
import os
import platform
import re
import shutil
import ssl
import tarfile
import textwrap
import time
import urllib.request
from bisect import bisect_left
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from urllib.parse import urlsplit

import httpx2

from postroom.core.redaction import Redactor
from postroom.sandbox.model import Interrupted, Limits
from postroom.sandbox.processes import Output, ProcessSpec, run_process
from postroom.sandbox.toolchain import MissingTool, parse_version, read_version

VERSION = "2.9.0"
BUILDS = {
    "Linux x86_64": ("linux-64", "8761c382127e6363bd9e0a2451aa3ef90d071a79133f736e2f759a3bf13040dd"),
    "Linux aarch64": ("linux-aarch64", "e705ffeed90ce0659eb546e4b1e1028c9eaf0bc9cc854867b19ac5ce0ba5852f"),
}
"""For each kind of machine, conda-forge's name for it, and the SHA-256 of micromamba's package."""
SERVER = "https://conda.anaconda.org"
LIMITS = Limits(time_s=1800, output_bytes=64 * 1024 * 1024)
NETWORK_TIMEOUT_S = 30
NEAREST = 3
"""How many older and how many newer versions an error names."""
_PROXY = re.compile(r"(HTTPS?|ALL|NO)_PROXY", re.IGNORECASE)
_CA_VARIABLES = ("CONDA_SSL_VERIFY", "SSL_CERT_FILE", "REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE")
_CA_FILES = ("/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem")
_NETWORK_ERROR = re.compile(r"(Download error|Transfer finalized, status|Unable to retrieve|Subdir \S+ not loaded).*")


def find_certificates(variables: Mapping[str, str]) -> str | None:
    """Return the file with the certificate authorities that this machine trusts."""
    files = [variables.get(name, "") for name in _CA_VARIABLES]
    return next(filter(os.path.isfile, [*files, *_CA_FILES]), None)


@dataclass(kw_only=True)
class Micromamba:
    """Runs micromamba without the user's conda settings, so that conda-forge is its only channel."""

    root: Path
    variables: Mapping[str, str]
    lock: int
    """The descriptor of the store's lock. Micromamba inherits it, and so holds it even if Postroom is killed."""
    interruption: Callable[[], str | None]

    def create(self, prefix: Path, packages: Mapping[str, str]) -> None:
        """Install packages without running any of their code; raise MissingTool or Interrupted."""
        specs = [f"{name}={version}" for name, version in packages.items()]
        code, output = self._run("create", "--yes", f"--prefix={prefix}", "--skip-run-link-scripts", "--no-pyc", *specs)
        if code:
            raise MissingTool(self._explain(packages, output))

    def _explain(self, packages: Mapping[str, str], output: str) -> str:
        _, is_unsolvable, conflict = output.partition("Could not solve for environment specs")
        if is_unsolvable:
            problems = [self._describe_absence(name, version) for name, version in packages.items()]
            if any(problems):
                return "; ".join(filter(None, problems))
            return f"no build fits this machine and the other packages. Name other versions: {_shorten(conflict)}"
        if error := _NETWORK_ERROR.search(output):
            return self._describe_network_failure(error[0])
        return f"micromamba failed: {_shorten(' '.join(output.splitlines()[-5:]))}"

    def _describe_absence(self, name: str, wanted: str) -> str:
        """Return what conda-forge has in place of a version, or "" if it has that version or does not say."""
        _, output = self._run("search", "--json", name)
        try:
            answer, _ = json.JSONDecoder().raw_decode(output, output.index("{"))
            builds = answer["result"]["pkgs"]
        except (ValueError, KeyError):
            return ""
        versions = sorted({build["version"] for build in builds if build["name"] == name}, key=parse_version)
        if not versions:
            return f"conda-forge has no package named {name} for this machine. Its names may differ from Debian's"
        if wanted == "*" or any(f"{version}.".startswith(f"{wanted}.") for version in versions):
            return ""
        release = parse_version(wanted)
        series = list(dict.fromkeys(".".join(version.split(".")[: len(release)]) for version in versions))
        position = bisect_left(series, release, key=parse_version)
        nearest = series[max(0, position - NEAREST) : position + NEAREST]
        return f"conda-forge has no {name} {wanted}. The nearest versions are {', '.join(nearest)}"

    def _describe_network_failure(self, cause: str) -> str:
        host = urlsplit(self._channel).hostname
        return (
            f"the network failed ({_shorten(cause)}). Check the connection to {host}, and HTTPS_PROXY and SSL_CERT_FILE"
        )

    def _run(self, *arguments: str) -> tuple[int, str]:
        """Return the exit code and the output."""
        command = [self._program, *arguments, "--no-rc", "--override-channels", f"--channel={self._channel}"]
        environment = {name: value for name, value in self.variables.items() if _PROXY.fullmatch(name)}
        environment |= {"PATH": os.defpath, "HOME": str(self.root), "MAMBA_ROOT_PREFIX": str(self.root)}
        if certificates := find_certificates(self.variables):
            environment["MAMBA_SSL_VERIFY"] = certificates
        spec = ProcessSpec(
            command=command,
            folder=self.root,
            environment=environment,
            stdin="",
            descriptors=[self.lock],
            limits=LIMITS,
            marker=None,
        )
        lines: list[str] = []
        exit = run_process(spec, Output(Redactor({}), lines.append), is_interrupted=lambda: bool(self.interruption()))
        if reason := self.interruption():
            raise Interrupted(reason)
        if exit.cutoff:
            raise MissingTool(self._describe_network_failure(f"not finished after {LIMITS.time_s} s"))
        return exit.code, "".join(lines)

    @property
    def _channel(self) -> str:
        server = self.variables.get("CONDA_CHANNEL_ALIAS") or SERVER
        return f"{server.rstrip('/')}/conda-forge"

    @cached_property
    def _program(self) -> str:
        """The machine's micromamba, unless it is older than ours: it may then be unable to skip scripts."""
        installed = shutil.which("micromamba", path=self.variables.get("PATH"))
        if installed and read_version([installed, "--version"], self.variables) >= parse_version(VERSION):
            return installed
        program = self.root / f"micromamba-{VERSION}"
        if not program.exists():
            draft = self.root / "micromamba-draft"
            draft.write_bytes(self._fetch_program())
            draft.chmod(0o755)
            draft.rename(program)
        return str(program)

    def _fetch_program(self) -> bytes:
        machine = f"{platform.system()} {platform.machine()}"
        if machine not in BUILDS:
            raise MissingTool(f"on {machine}, micromamba {VERSION} or newer must be on the PATH")
        subdir, checksum = BUILDS[machine]
        package = self._download(f"{self._channel}/{subdir}/micromamba-{VERSION}-0.tar.bz2")
        if hashlib.sha256(package).hexdigest() != checksum:
            raise MissingTool(self._describe_network_failure("the download of micromamba has a wrong checksum"))
        with tarfile.open(fileobj=io.BytesIO(package)) as archive:
            file = archive.extractfile("bin/micromamba")
            assert file
            return file.read()

    def _download(self, url: str) -> bytes:
        proxies = {
            name.lower().removesuffix("_proxy"): value
            for name, value in sorted(self.variables.items())
            if value and _PROXY.fullmatch(name)
        }
        address = urlsplit(url)
        proxy = proxies.get(address.scheme) or proxies.get("all")
        if urllib.request.proxy_bypass_environment(address.hostname, proxies):  # type: ignore[attr-defined]
            proxy = None
        elif proxy and "://" not in proxy:
            proxy = f"http://{proxy}"
        context = ssl.create_default_context(cafile=find_certificates(self.variables))
        deadline = time.monotonic() + LIMITS.time_s
        content = bytearray()
        try:
            with (
                httpx2.Client(proxy=proxy, verify=context, trust_env=False, timeout=NETWORK_TIMEOUT_S) as client,
                client.stream("GET", url, follow_redirects=True) as response,
            ):
                for chunk in response.raise_for_status().iter_bytes():
                    content += chunk
                    if reason := self.interruption():
                        raise Interrupted(reason)
                    if time.monotonic() > deadline or len(content) > LIMITS.output_bytes:
                        raise MissingTool(
                            self._describe_network_failure("the download of micromamba is too slow or too large")
                        )
        except (httpx2.HTTPError, httpx2.InvalidURL, ValueError, ImportError) as error:  # the last for a SOCKS proxy
            raise MissingTool(self._describe_network_failure(str(error).partition("\n")[0])) from None
        return bytes(content)


def _shorten(output: str) -> str:
    """Return one line, without the login of a mirror or a proxy."""
    return textwrap.shorten(re.sub(r"://[^/\s]*@", "://", output), 800, placeholder=" …")
