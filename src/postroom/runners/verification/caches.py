"""Where tools keep downloaded or compiled dependencies. Only these outlast a tree without being setup's work."""

import re
from collections.abc import Collection
from pathlib import Path

from postroom.runners.workspaces.files import delete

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


def forget_own_artifacts(root: Path, home: Path, tracked: Collection[str]) -> None:
    """Take out of the caches what a tool has made of the project itself. The tracked files must be untouched."""
    crates = set()
    for manifest in (root / path for path in tracked if path.rpartition("/")[2] == "Cargo.toml"):
        if manifest.is_file() and not manifest.is_symlink():
            with manifest.open("rb") as content:
                crates |= {name.decode() for name in _CRATE.findall(content.read(_MAX_MANIFEST_BYTES))}
    for folder in (root / each for each in in_checkout(tracked) if not each.endswith("deps")):
        for crate in crates:  # without its fingerprint, a crate is compiled again
            for each in folder.glob(f"{crate}-{'[0-9a-f]' * 16}"):
                delete(each)
    if any(path.endswith("pom.xml") for path in tracked):  # `mvn install` puts the project among its dependencies
        for each in list(home.glob(".m2/repository/**/maven-metadata-local.xml")):
            delete(each.parent)


def _targets(tracked: Collection[str]) -> list[str]:
    return [f"{path.removesuffix('Cargo.toml')}target" for path in tracked if path.rpartition("/")[2] == "Cargo.toml"]
