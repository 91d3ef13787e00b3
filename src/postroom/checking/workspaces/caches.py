"""Where tools keep downloaded or compiled dependencies. Only these outlast a tree without being setup's work."""

import posixpath
import re
from collections.abc import Collection

from postroom.checking import inventory
from postroom.core.untrusted import UntrustedFolder

IN_HOME = frozenset(
    """
    .cache/pip .cache/uv .cache/pdm .cache/pipenv .cache/pypoetry/cache .cache/pypoetry/artifacts .cache/pre-commit
    .local/share/uv/python .npm .cache/node .cache/node-gyp .cache/pnpm .local/share/pnpm/store .cache/yarn
    .yarn/berry/cache .bun/install/cache .cache/deno .cache/ms-playwright .cache/puppeteer .cache/Cypress
    .cargo/registry .cargo/git go/pkg .cache/go-build .m2/repository .m2/wrapper .gradle/caches .gradle/wrapper
    .cache/coursier .nuget/packages .cache/composer .bundle/cache .hex .pub-cache .cache/huggingface .cache/ccache
    """.split()  # noqa: SIM905
)
_CRATE = re.compile(rb"""(?m)^\s*name\s*=\s*["']([\w-]+)""")
_MAX_MANIFEST_BYTES = 64 * 1024


def in_checkout(tracked: Collection[str]) -> set[str]:
    """Return the folders in which Cargo has compiled dependencies."""
    return {
        f"{target}/{profile}/{part}"
        for target in _targets(tracked)
        for profile in ("debug", "release")
        for part in ("deps", "build", ".fingerprint")
    }


def forget_own_artifacts(checkout: UntrustedFolder, home: UntrustedFolder, tracked: Collection[str]) -> None:
    """Take out of the caches what a tool has made of the project itself. The tracked files must be untouched."""
    crates = set()
    for path in tracked:
        if posixpath.basename(path) == "Cargo.toml" and checkout.is_file(path):
            crates |= {name.decode() for name in _CRATE.findall(checkout.read(path, _MAX_MANIFEST_BYTES))}
    for folder in in_checkout(tracked):
        if folder.endswith("deps"):  # without its fingerprint, a crate is compiled again
            continue
        for name in checkout.entries(folder):
            if name.rpartition("-")[0] in crates:
                checkout.delete(f"{folder}/{name}")
    if any(path.endswith("pom.xml") for path in tracked):  # `mvn install` puts the project among its dependencies
        for path in inventory.take(home, below=".m2/repository"):
            if path.endswith("/maven-metadata-local.xml"):
                home.delete(posixpath.dirname(path))


def _targets(tracked: Collection[str]) -> set[str]:
    """Return Cargo's output folders. One with tracked files is not a cache."""
    targets = {f"{path.removesuffix('Cargo.toml')}target" for path in tracked if f"/{path}".endswith("/Cargo.toml")}
    return targets and targets.difference(tracked, inventory.parents(tracked))
