"""The hunks of real patches, with their files."""

from postroom.git.line_changes import read_line_changes
from postroom.git.repository import Git
from unattended.runners.repositories import sh


def test_lines_that_look_like_headers_belong_to_their_files(tmp_path):
    sh(tmp_path, "git init -qb main; commit old 1")
    (tmp_path / ':a "b"\nc').write_bytes(b"++ b/old\nindex 1..2\n@@ -1 +1 @@\nno newline")
    (tmp_path / "logo").write_bytes(b"\0PNG")
    (tmp_path / "old").write_bytes(b"\xef\xbb\xbf2\r\n")
    sh(tmp_path, "git add -A; commit other 3")
    old, new = sh(tmp_path, "git rev-parse HEAD^ HEAD").split()
    unchanged, changes = read_line_changes(Git(tmp_path), [(old, old), (old, new)])
    assert unchanged == {}
    assert list(changes[':a "b"\nc'].added) == ["++ b/old", "index 1..2", "@@ -1 +1 @@", "no newline"]
    assert changes["logo"].edits == []
    assert changes["old"].removed == {"1": 1}
    assert changes["old"].added == {"2": 1}
