"""Photograph a change and its base, store the pictures, and say what they show."""

import hashlib
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from postroom.checking.execution.verifier import Verifier
from postroom.checking.findings import Base, Finding, Kind
from postroom.checking.preview.camera import photograph
from postroom.checking.preview.model import Shot


def compare_pages(verifier: Verifier, commit: str, base: Base, paths: Sequence[str], folder: Path) -> list[Finding]:
    """Return the findings for these paths. `folder` is the run's own. Raise only Interrupted."""
    redact = verifier.shell.redactor.text
    paths = list(dict.fromkeys(map(redact, paths)))  # a page may show its own address
    after = photograph(verifier, commit, paths)
    if after.problem:
        return [Finding.about("preview_failed", paths, reason=after.problem, output=after.output)]
    before = photograph(verifier, base.commit, paths, name="the base")
    old_shots = before.shots or [Shot(path, problem=before.problem) for path in paths]
    try:
        findings = [
            finding for pair in zip(old_shots, after.shots, strict=True) for finding in _describe(*pair, folder)
        ]
    except OSError as error:
        return [Finding.about("preview_failed", paths, reason=f"they cannot be stored: {error.strerror}")]
    if failed := next((finding for finding in findings if finding.kind == "page_unobserved"), None):
        findings[findings.index(failed)] = replace(failed, output=after.output)
    if refused := {*before.refused, *after.refused}:
        findings.append(Finding.about("preview_refused", refused))
    return [replace(finding, base=base.name, reason=redact(finding.reason)) for finding in findings]


def _describe(before: Shot, after: Shot, folder: Path) -> Iterator[Finding]:
    kind: Kind
    if after.problem:
        kind = "page_unobserved"
    elif before.problem:
        is_missing = before.status == 404 and before.last_step == 1 and before.address in ("", after.address)
        kind = "page_new" if is_missing else "page_base_unobserved"
    else:
        kind = "page_same" if before.png == after.png else "page_changed"
    reason = after.problem or before.problem
    if reason and after.problem == before.problem:
        reason += " (the same on the base)"
    shots = {"before": before, "after": after}
    yield Finding.about(
        kind,
        [after.path],
        reason=reason,
        pictures={side: _store(shot.png, folder) for side, shot in shots.items() if shot.png},
        addresses={side: shot.address for side, shot in shots.items() if shot.address},
        left_out=list(dict.fromkeys([*before.left_out, *after.left_out])),
        has_login=after.has_login,
    )
    if "bottom" in (*before.left_out, *after.left_out):
        yield Finding.about("page_cut", [after.path])


def _store(png: bytes, folder: Path) -> str:
    name = f"{hashlib.sha256(png).hexdigest()[:16]}.png"
    folder.mkdir(exist_ok=True)
    (folder / name).write_bytes(png)
    return f"{folder.stem}/{name}"
