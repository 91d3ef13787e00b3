"""Record the settings of release 0.1, its sample events, and the todos that its documented sources make of them.

Run it with that release's Python: `CHECKOUT/.venv/bin/python scripts/release_settings_0_1.py CHECKOUT`.
"""

import json
import re
import sys
import tomllib
from importlib import import_module
from pathlib import Path
from types import SimpleNamespace
from typing import Any

ROOT = Path(__file__).parents[1]
NOW_S, ID, SECRET = 1_790_000_000, "delivery-1", "whsec_" + "c2VjcmV0" * 4
NUMBER = 31_000
"""Stands for the issue number in the samples."""


class Hash:
    """Turns each slice of the delivery's hash into a placeholder."""

    def __getitem__(self, part: slice) -> str:
        return f"<hash {part.start or 0} {part.stop}>"


def old(module: str) -> Any:
    return import_module(f"postroom.{module}")


def keys() -> list[str]:
    """List every key that the release reads."""
    config, post = old("config"), old("config_post")
    folder = Path(config.__file__).parent
    asked = re.compile(r'(?:options|self)\.(?:texts?|choice|header|number|flag|has)\("(\w+)"')
    found = {file.stem: asked.findall(file.read_text()) for file in folder.glob("sources/*.py")}
    rule = set(found.pop("rule_tables")) - (of_source := {"logins", "preset", "rule"})
    tables = {
        "": {*config._TOP, *config._TABLES, "http.hosts", "gita.required", "post.allow.from", "post.allow.to"},
        "queue.": config._QUEUE,
        "post.": {*post._POLICY, *post._SENDING},
        "opencode.": re.findall(r'one\.get\("(url|password\w+)"', (folder / "config_post.py").read_text()),
        "webhook.": old("config_webhook")._KEYS,
        "source.": of_source.union(*found.values()),
        "source.rule.": rule,
        "source.rule.match.": old("sources.rule_tables").MATCHES,
    }
    return sorted(prefix + key for prefix, names in tables.items() for key in names)


def samples() -> str:
    """Return one JSON line for each sample, with placeholders for what differs between deliveries."""
    moment = SimpleNamespace(now_ms="<ms>", seconds="<s>", time="<time>", id="<id>", hash=Hash(), number=NUMBER)
    lines = [
        json.dumps([provider, kind, *sample], ensure_ascii=False, separators=(",", ":"))
        for provider, make in old("sources.sample_bodies").BODIES.items()
        for kind, sample in make(moment).items()
    ]
    text = re.sub(r'"(<m?s>)"', r"\1", "\n".join(lines))
    return text.replace(f"{NUMBER:06}", "<padded>").replace(str(NUMBER), "<number>") + "\n"


def deliveries(table: dict[str, Any]) -> dict[str, Any]:
    """Return, for each sample, the headers that the release signs it with and the todos that it creates."""
    if table.pop("secrets_file", None):
        table["secrets"] = [SECRET]
    environment = dict.fromkeys(table.get("secrets_env", []), SECRET)
    source, found = old("sources.settings").build_sources([table], environment, ROOT).get(table["name"]), {}
    for kind in old("sources.samples").kinds(source.provider):
        sample = old("sources.samples").sample(
            source.provider, kind, NOW_S * 1000, source.secrets[0], ID, source.sender
        )
        headers = [(name.encode(), value.encode()) for name, value in sample.headers]
        event = source.receive(headers, sample.body, NOW_S * 1000, sample.query.encode())
        decision = old("services.rules").decide(event, source.rules, source.queue, source.ignore_authors)
        names = ("queue", "title", "kind", "priority", "assignee", "idempotency_key", "payload")
        todos = [{"rule": each.rule, **{name: getattr(each.new, name) for name in names}} for each in decision.todos]
        found[kind] = {
            "headers": dict(sample.headers),
            "query": sample.query,
            "key": event.delivery_key,
            "todos": todos,
        }
    return found


def main(checkout: Path) -> None:
    variables = re.findall(r"POSTROOM_\w+", Path(old("config").__file__).read_text())
    lines = [{"keys": keys(), "variables": sorted(set(variables)), "now": NOW_S, "id": ID, "secret": SECRET}]
    for page in [checkout / "README.md", *sorted(checkout.glob("docs/**/*.md"))]:
        for text in re.findall(r"```toml\n(.*?)```", page.read_text(), re.DOTALL):
            tables = tomllib.loads(text)
            if tables.keys() <= set(keys()) and isinstance(sources := tables.get("source", []), list):
                sent = {table["name"]: deliveries(dict(table)) for table in sources}
                lines.append({"page": str(page.relative_to(checkout)), "settings": tables, "deliveries": sent})
    (ROOT / "tests/release/0.1.0/settings.jsonl").write_text("".join(json.dumps(line) + "\n" for line in lines))
    (ROOT / "src/postroom/compat/settings/samples.txt").write_text(samples())


if __name__ == "__main__":
    main(Path(sys.argv[1]))
