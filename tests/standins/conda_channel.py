"""A mirror of conda-forge in a folder, with small packages for the real micromamba."""

import hashlib
import io
import json
import tarfile

from postroom.sandbox.conda.micromamba import BUILDS
from requirements import require


class CondaChannel:
    def __init__(self, folder):
        require("micromamba")
        self.variables = {"CONDA_CHANNEL_ALIAS": folder.as_uri()}
        self._folder = folder / "conda-forge"
        self._records = {}
        for subdir in ("noarch", *(subdir for subdir, _ in BUILDS.values())):
            (self._folder / subdir).mkdir(parents=True)
            self._write_index(subdir)

    def add(self, name, version, files=(), depends=()):
        """Publish a package with a program of its name, and return its archive."""
        files = {f"bin/{name}": f"#!/bin/sh\necho {name} {version}\n", **dict(files)}
        record = {"name": name, "version": version, "build": "0", "build_number": 0, "depends": list(depends)}
        files |= {"info/index.json": json.dumps(record), "info/files": "\n".join(files)}
        path = self._folder / f"noarch/{name}-{version}-0.tar.bz2"
        with tarfile.open(path, "w:bz2") as archive:
            for file, content in files.items():
                data = content.encode() if isinstance(content, str) else content
                member = tarfile.TarInfo(file)
                member.size = len(data)
                member.mode = 0o755
                archive.addfile(member, io.BytesIO(data))
        checksum = hashlib.sha256(path.read_bytes()).hexdigest()
        self._records[path.name] = record | {"subdir": "noarch", "size": path.stat().st_size, "sha256": checksum}
        self._write_index("noarch")
        return path

    def _write_index(self, subdir):
        index = {"info": {"subdir": subdir}, "packages": self._records}
        (self._folder / subdir / "repodata.json").write_text(json.dumps(index))
