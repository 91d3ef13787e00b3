"""At the daemon's start, store what the conversion of old settings yields."""

import json
import logging
from pathlib import Path

import tomlkit
from pydantic import ValidationError
from tomlkit.items import AoT

from postroom.core import settings_loader
from postroom.core.auth.model import Caller
from postroom.core.conversion.model import Table
from postroom.core.conversion.rewrite import rewrite
from postroom.core.conversion.settings import FORMAT
from postroom.core.conversion.sources import convert_rule
from postroom.core.db import Database
from postroom.core.files import write_atomically
from postroom.core.text import explain
from postroom.core.toml_editing import inline, update
from postroom.errors import Invalid, Misconfigured
from postroom.queue.queues.model import QueueChanges
from postroom.queue.queues.service import Queues
from postroom.sources.settings_file import edit_sources

logger = logging.getLogger(__name__)


class SettingsUpgrade:
    """Writes the converted file, moves its `[queue.NAME]` tables to the database, and the rules stored there to it."""

    def __init__(self, file: Path, data: Path, *, database: Database, queues: Queues) -> None:
        self.file = file
        self.data = data
        self.database = database
        self.queues = queues
        self._steps = [self._convert_file, self._adopt_stored_rules]

    async def tick(self) -> None:
        """Take each step once, as soon as the database answers. Raise Misconfigured if a setting would be lost."""
        while self._steps:
            await self._steps[0]()
            del self._steps[0]

    async def _convert_file(self) -> None:
        conversion = settings_loader.read_converted(self.file)
        for name, table in conversion.queues.items():
            await self.queues.update(Caller(name="admin", role="admin"), name, self._read_queue(name, table))
        for note in conversion.notes:
            logger.warning("%s: %s", self.file, note)
        try:
            copy = rewrite(self.file, self.data)
        except OSError as error:
            logger.warning("%s cannot be written (%s), so it is converted at each start", self.file, error.strerror)
            return
        if copy:
            logger.warning("%s was converted to format %s; the old file is kept as %s", self.file, FORMAT, copy)

    def _read_queue(self, name: str, table: Table) -> QueueChanges:
        if not isinstance(table, dict):
            raise Misconfigured(f"{self.file}: queue.{name}: write [queue.NAME], with the name of a queue")
        values = {"max_running" if key == "max_in_flight" else key: value for key, value in table.items()}
        for key in ("lease_s", "keep_done_s", "keep_dead_s"):
            if isinstance(values.get(key), float):
                values[key] = round(values[key])
        try:
            return QueueChanges(**values)
        except ValidationError as error:
            mistake = error.errors()[0]
            raise Misconfigured(f"{self.file}: queue.{name}.{mistake['loc'][0]}: {explain(mistake)}") from None

    async def _adopt_stored_rules(self) -> None:
        """The rows stay, since each machine of a team has a file of its own. A record keeps this one from repeating."""
        record = self.data / settings_loader.ADOPTED_RULES
        if record.exists():
            return
        stored = {source: json.loads(rules) for source, rules in await self.database.run("settings_upgrade.rule_sets")}
        if not stored:
            return
        missing = self._find_missing_rules(stored)
        if missing:
            self._add_rules(missing)
        write_atomically(record, json.dumps(stored, indent=2), durable=True)

    def _find_missing_rules(self, stored: dict[str, list[Table]]) -> dict[str, list[Table]]:
        """Return the converted rules by source, except those whose names the file has already."""
        sources = {source["name"]: source for source in settings_loader.read(self.file).get("source", [])}
        missing: dict[str, list[Table]] = {}
        for name, rules in stored.items():
            if name not in sources:
                logger.warning("the database has rules for the source %s, which %s does not have", name, self.file)
                continue
            written = {rule.get("name") for rule in sources[name].get("rule", [])}
            for rule in rules:
                if rule["name"] not in written:
                    missing.setdefault(name, []).append(self._convert_rule(name, rule))
        return missing

    def _convert_rule(self, source: str, stored: Table) -> Table:
        rule = dict(stored)
        try:
            convert_rule(rule)
        except ValueError as error:
            raise self._refuse({source: [stored]}, error) from None
        return rule

    def _add_rules(self, rules: dict[str, list[Table]]) -> None:
        def prepend(sources: AoT) -> None:
            for source in sources:
                if source["name"] in rules:
                    _prepend_rules(source, rules[source["name"]])

        try:
            edit_sources(self.file, self.data, prepend)
        except Invalid as error:
            raise self._refuse(rules, error) from None
        logger.warning("the rules that were stored in the database are now in %s", self.file)

    def _refuse(self, rules: dict[str, list[Table]], cause: Exception) -> Misconfigured:
        lines = [f"{source}: {inline(rule).as_string()}" for source in rules for rule in rules[source]]
        return Misconfigured(
            "\n".join([f"rules in the database cannot be moved to {self.file}: {cause}", *lines]),
            hint="write these rules, under the same names, before their source's own [[source.rule]] tables",
        )


def _prepend_rules(source: Table, rules: list[Table]) -> None:
    own = source.get("rule")
    if not isinstance(own, AoT):
        source["rule"] = inline([*rules, *(own or [])])
        return
    for position, rule in enumerate(rules):
        table = tomlkit.table()
        update(table, rule)
        own.insert(position, table)
