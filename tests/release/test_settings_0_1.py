"""Each example of settings in the manual of release 0.1 opens, and treats the requests recorded with it as it did."""

import json
import re
from pathlib import Path
from urllib.parse import parse_qsl

import pytest
import tomlkit

from postroom.core.conversion.rewrite import rewrite
from postroom.sources.settings_file import load_settings_file
from postroom.sources.signatures import Refused, WebhookRequest

RECORD, *EXAMPLES = map(json.loads, (Path(__file__).parent / "0.1.0/settings.jsonl").read_text().splitlines())
CONVERTIBLE = [example for example in EXAMPLES if "allow" not in example["settings"].get("post", {})]


@pytest.mark.parametrize("example", CONVERTIBLE, ids=lambda example: example["page"])
def test_documented_settings_accept_the_same_requests_and_fill_the_same_queues(example, tmp_path, monkeypatch):
    file = tmp_path / "postroom.toml"
    file.write_text(tomlkit.dumps(example["settings"]))
    for name in re.findall(r'"([A-Z_]+)"', file.read_text()):
        monkeypatch.setenv(name, RECORD["secret"])
    for name in re.findall(r'_file = "([\w-]+)"', file.read_text()):
        (tmp_path / name).write_text(RECORD["secret"])
    rewrite(file, tmp_path)
    sources = load_settings_file(file).sources
    assert sources.keys() == example["deliveries"].keys()
    for name, source in sources.items():
        for old in example["deliveries"][name].values():
            lines = [*old["headers"].items(), *((f"?{key}", value) for key, value in parse_qsl(old["query"]))]
            headers = [(key.encode(), value.encode()) for key, value in lines]
            request = WebhookRequest.read(headers, old["body"].encode())
            todos = source.receive(request, RECORD["now"]).decision.todos
            own_rules = {rule.name for rule in source.rule} if source.preset else None
            found = [[todo.queue, todo.priority, todo.assignee] for rule, todo in todos if is_own(rule, own_rules)]
            expected = [todo for todo in old["todos"] if is_own(todo["rule"], own_rules)]
            assert found == [[todo["queue"], todo["priority"], todo["assignee"]] for todo in expected]
            with pytest.raises(Refused):
                source.model_copy(update={"secrets": ["whsec_b3RoZXI="]}).receive(request, RECORD["now"])


def is_own(rule, own_rules):
    """The built-in rules are the current ones, so only a source's own are compared."""
    return own_rules is None or rule in own_rules
