"""The settings of release 0.1, against what `scripts/release_settings_0_1.py` recorded from that release."""

import json
import re
from pathlib import Path
from typing import get_args
from urllib.parse import parse_qsl

import pytest
import tomlkit

from postroom.compat.settings.file import OldOpencode, OldReceiver, OldSettings, enable
from postroom.compat.settings.rules import Condition, OldRule
from postroom.compat.settings.samples import samples
from postroom.compat.settings.sources import OldSource
from postroom.core import settings_loader
from postroom.sources.settings_file import load_sources
from postroom.sources.signatures import Refused, WebhookRequest

RECORD, *EXAMPLES = map(json.loads, (Path(__file__).parent / "0.1.0/settings.jsonl").read_text().splitlines())


def test_every_key_is_known():
    models = {"": OldSettings, "opencode.": OldOpencode, "webhook.": OldReceiver, "source.": OldSource}
    models["source.rule."] = OldRule
    known = {prefix + key for prefix, model in models.items() for key in settings_loader._list_keys(model)}
    known |= {f"source.rule.match.{name}" for name in get_args(Condition)}
    assert set(RECORD["keys"]) - known == set()


@pytest.mark.parametrize("variable", RECORD["variables"])
def test_every_variable_has_an_effect(variable, tmp_path):
    enable()
    (file := tmp_path / "other.toml").touch()
    value = {"PORT": "99", "HOST": "::1", "URL": "postgresql:///old"}.get(variable.rpartition("_")[2], str(file))
    loaded = settings_loader.load(
        {}, {"POSTROOM_DATA": str(tmp_path), "XDG_CONFIG_HOME": str(tmp_path), variable: value}
    )
    assert value in map(str, vars(loaded).values())


@pytest.mark.parametrize("example", EXAMPLES, ids=lambda example: example["page"])
def test_documented_settings_verify_the_same_requests_and_create_the_same_todos(example, tmp_path, monkeypatch):
    enable()
    (file := tmp_path / "postroom.toml").write_text(tomlkit.dumps(example["settings"]))
    for name in re.findall(r'"([A-Z_]+)"', file.read_text()):
        monkeypatch.setenv(name, RECORD["secret"])
    for name in re.findall(r'_file = "([\w-]+)"', file.read_text()):
        (tmp_path / name).write_text(RECORD["secret"])
    sources = load_sources(file)
    assert sources.keys() == example["deliveries"].keys()
    for name, source in sources.items():
        for kind, old in example["deliveries"][name].items():
            lines = [*old["headers"].items(), *((f"?{key}", value) for key, value in parse_qsl(old["query"]))]
            body = samples(source, id=RECORD["id"], now=RECORD["now"])[kind].body
            request = WebhookRequest.read([(key.encode(), value.encode()) for key, value in lines], body)
            event = source.receive(request, RECORD["now"])
            assert event.key == re.sub("^sha256:(.+)@", r"\1 ", old["key"])  # as the import rewrites it
            for (rule, todo), expected in zip(event.decision.todos, old["todos"], strict=True):
                payload = {key: todo.payload.get(key) for key in expected["payload"]}
                found = vars(todo) | {"rule": rule, "payload": payload}
                assert {key: found[key] for key in expected} == expected
            with pytest.raises(Refused):
                source.model_copy(update={"secrets": ["whsec_b3RoZXI="]}).receive(request, RECORD["now"])
