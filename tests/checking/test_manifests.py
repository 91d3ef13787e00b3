"""Which files are lock files."""

import pytest

from postroom.checking.manifests import is_lock_file, is_manifest


@pytest.mark.parametrize(
    "path", ["Cargo.lock", "web/npm-shrinkwrap.json", "bun.lockb", "go.sum", "conda-lock.yml", ".terraform.lock.hcl"]
)
def test_a_lock_file_is_also_a_manifest(path):
    assert is_lock_file(path)
    assert is_manifest(path)


@pytest.mark.parametrize("path", ["src/file-lock.ts", "redis.lock.js", "docs/screen-lock.md", "clock.json"])
def test_a_file_that_is_named_after_locks_is_no_manifest(path):
    assert not is_lock_file(path)
    assert not is_manifest(path)
