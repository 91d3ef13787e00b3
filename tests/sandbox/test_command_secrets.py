"""The secrets that a shell command has in its own text."""

import pytest

from postroom.core.redaction import Redactor, find_in_command, redact_command
from postroom.terminal.checker.redaction import redact_fields


@pytest.mark.parametrize(
    ("command", "shown"),
    [
        ("CMD_TOKEN=abc-123 pytest", "CMD_TOKEN=[redacted] pytest"),
        ("A=1 PGPASSWORD='open sesame' pytest", "A=1 PGPASSWORD='[redacted]' pytest"),
        ('export API_KEY="abc-123"; pytest', 'export API_KEY="[redacted]"; pytest'),
        ("export API_KEY=abc-123&&pytest", "export API_KEY=[redacted]&&pytest"),
        ("env 'API_KEY=abc 123' pytest", "env 'API_KEY=[redacted]' pytest"),
        (r"API_KEY=abc\$123 pytest", "API_KEY=[redacted] pytest"),
        ("""sh -c "cd api; API_KEY='abc 123' pytest" """, """sh -c "cd api; API_KEY='[redacted]' pytest" """),
        ("sh -c 'API_KEY=abc-123 pytest -q'", "sh -c 'API_KEY=[redacted] pytest -q'"),
        ("OPTIONS='-q --token=abc-123' pytest", "OPTIONS='-q --token=[redacted]' pytest"),
        ("pytest --token=abc-123 -q", "pytest --token=[redacted] -q"),
        ("pytest --api-key abc-123 -q", "pytest --api-key [redacted] -q"),
        ("docker run --env=API_KEY=abc-123 tests", "docker run --env=API_KEY=[redacted] tests"),
        ("DB=postgres://shop:tr0ub4dor@db/shop pytest", "DB=postgres://shop:[redacted]@db/shop pytest"),
        ("curl -H 'Authorization: Bearer abc-123' localhost", "curl -H 'Authorization: Bearer [redacted]' localhost"),
        ("DB_PASSWORD=cart pytest cart", "[redacted] pytest cart"),
        ("pytest --password cart cart", "pytest [redacted] cart"),
    ],
)
def test_a_secret_in_a_command_is_redacted(command, shown):
    assert redact_command(command) == shown


@pytest.mark.parametrize(
    "command",
    [
        "CI=true PYTHONPATH=src/shop pytest -k test_token --maxfail=1",
        'API_KEY="$SHOP_KEY" OTHER_TOKEN=$(cat token.txt) pytest',
        "pytest --skip-secrets tests/unit --no-token -q",
        "echo 'unclosed",
    ],
)
def test_ordinary_words_are_no_secrets(command):
    assert find_in_command(command) == {}


def test_a_value_with_escapes_is_also_redacted_as_the_tests_print_it():
    assert Redactor(find_in_command(r"API_KEY=abc\$123 pytest")).text("got abc$123") == "got [redacted]"


def test_a_checker_redacts_every_text_but_no_identifier():
    body = {"work": {"branch": "shop-dev", "warnings": ["in shop-dev"]}, "new_field": ({"name": "shop-dev"},)}
    expected = {"work": {"branch": "shop-dev", "warnings": ["in [redacted]"]}, "new_field": [{"name": "[redacted]"}]}
    assert redact_fields(body, Redactor(["shop-dev"])) == expected
