"""`postroom replay` reports damaged lines of a capture."""

import json

from cli.test_commands import run
from processes import serve


def test_malformed_lines_fail_the_replay(tmp_path):
    capture = tmp_path / "capture.jsonl"
    ack = '{"request": {"op": "ack"}, "answer": {}}'
    lines = [ack, "  ", ack[:-1] + ",}", '{"request": {"op": "send"}, "answer": null}', ack.replace("ack", "SEND")]
    capture.write_text("\r\n".join(lines), encoding="utf-16")
    with serve(tmp_path):
        ran = run(tmp_path, "replay", str(capture), "--json")
    rows = json.loads(ran.stdout)
    assert [(row["line"], row["outcome"]) for row in rows] == [
        (1, "skipped"),
        (3, "refused"),
        (4, "refused"),
        (5, "refused"),
    ]
    assert rows[1]["message"].startswith("invalid JSON at column 4")
    assert ran.returncode == 1
