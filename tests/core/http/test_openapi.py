"""Any request that `/openapi.json` allows is understood, and any other is refused."""

import json
import os
import re
from pathlib import Path
from typing import Any

import pytest
import schemathesis
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st
from jsonschema_rs import is_valid
from schemathesis import GenerationMode

from patience import PATIENCE_S
from postroom.core.address import ADMIN_TOKEN
from postroom.core.version import VERSION, VERSION_HEADER
from processes import free_port, serve

NOT_TRIED = {"/v1/stream", "/v1/tokens", "/v1/tokens/{name}"}
"""The first one has no end, and the others could take away the token that the test uses."""
RULES = "no provider|no adapter|name one recipient|either to or channel|cannot be the name|cannot hold|can hold|9999"
RULES += '|"(cron|timezone|after)"|which is not a step|names a queue|(two|several) steps|path of the application'
RULES += "|give the name of a test|give at least one step|a requirement is a sentence|stands for a requirement"
RULES += '|whole id of a commit|Unexpected keyword argument","field":"work'  # responses share that open schema
"""What no JSON schema can say."""
LOOSE = '"type": ["number", "boolean", "string"]'
"""A body may also have "5" or true for a number, and "no" or 0 for a boolean."""
EXAMPLES = int(os.environ.get("POSTROOM_TEST_EXAMPLES", 5))
"""How many requests each operation gets. With more than usual, SQLite is also tried, and each run has others."""


def without_nulls(fields):
    return {key: value for key, value in fields.items() if value is not None}


@pytest.mark.matrix
@pytest.mark.timeout(600 + 10 * EXAMPLES)
@pytest.mark.parametrize(  # PostgreSQL refuses more than SQLite
    "database_url", ["postgresql", "sqlite"][: 1 + (EXAMPLES > 5)], indirect=True
)
def test_the_document_is_true(database_url: str, tmp_path: Path) -> None:
    port = str(free_port())
    with serve(tmp_path, POSTROOM_PORT=port, POSTROOM_DATABASE=database_url):
        headers = {"authorization": f"Bearer {(tmp_path / ADMIN_TOKEN).read_text()}", VERSION_HEADER: VERSION}
        schema = schemathesis.openapi.from_url(f"http://127.0.0.1:{port}/openapi.json")
        operations: list[Any] = [found.ok() for found in schema.get_all_operations()]  # type: ignore[union-attr]
        assert len(operations) > 40
        loose = json.loads(re.sub('"type": "(integer|number|boolean)"', LOOSE, json.dumps(schema.raw_schema)))

        def check(case: schemathesis.Case[Any]) -> None:
            for part in (case.query, case.body):
                if isinstance(part, dict) and isinstance(wait_s := part.get("wait_s"), float | int):
                    part["wait_s"] = min(wait_s, 0) if wait_s <= 50 else wait_s
            answer = case.call(headers=headers, timeout=PATIENCE_S)
            assert answer.status_code < 500 or answer.json()["error"]["code"] == "unavailable", answer.text
            modes: Any = {kind.value: part.mode for kind, part in case.meta.components.items()} if case.meta else {}
            if GenerationMode.NEGATIVE not in modes.values():
                assert answer.status_code != 400 or re.search(RULES, answer.text), answer.text
            elif modes.get("body") is GenerationMode.NEGATIVE and answer.status_code < 400:
                content = loose["paths"][case.operation.path][case.operation.method]["requestBody"]["content"]
                body = json.loads(json.dumps(case.body), object_hook=without_nulls)
                assert is_valid({**loose, **content["application/json"]["schema"]}, body), (case.body, answer.text)

        for operation in operations:
            if operation.path not in NOT_TRIED:
                modes = [GenerationMode.POSITIVE, *([GenerationMode.NEGATIVE] if operation.body else [])]
                cases = st.one_of([operation.as_strategy(generation_mode=mode) for mode in modes])
                few = settings(
                    max_examples=EXAMPLES,
                    derandomize=EXAMPLES == 5,
                    deadline=None,
                    phases=[Phase.generate],
                    suppress_health_check=list(HealthCheck),
                )
                few(given(cases)(check))()
