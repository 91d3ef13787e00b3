"""The tokens that an agent's program has recorded."""

import json
from datetime import UTC, datetime
from pathlib import Path

from calls import record_calls
from postroom.terminal.team import conversations


def test_the_time_of_a_record_is_parsed_once_for_all_spans(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.delenv("CLAUDE_CONFIG_DIR", raising=False)
    records = [{"type": "user", "cwd": "/shop"}]
    for second in (15, 25, 35):
        message = {"id": f"msg_{second}", "usage": {"input_tokens": second, "output_tokens": 0}}
        timestamp = datetime.fromtimestamp(second, UTC).isoformat()
        records.append({"type": "assistant", "timestamp": timestamp, "message": message})
    file = tmp_path / ".claude/projects/-shop/one.jsonl"
    file.parent.mkdir(parents=True)
    file.write_text("".join(f"{json.dumps(record)}\n" for record in records))
    parsed = record_calls(monkeypatch, conversations, "written_at")

    assert conversations.count_tokens(Path("/shop"), [(10, 20), (30, 40), (50, 60)]) == 15 + 35
    assert len(parsed) == len(records)
