"""Which runs fire, also across daylight-saving changes."""

from datetime import UTC, datetime

import pytest

from postroom.errors import Invalid
from postroom.queue.schedules.firing import advance
from postroom.queue.schedules.model import Definition, Stored

MINUTE, HOUR = 60_000, 3_600_000


def fire(start, ticks, **timing):
    """Set a schedule at `start` (UTC), tick at these offsets, and return the planned times that fired."""
    now = int(datetime.fromisoformat(f"{start}Z").timestamp() * 1000)
    definition = Definition(queue="q", title="t", **timing)
    stored = Stored("s", definition, "", "", next(definition.timing.after(now)), None, None, None, None, False, False)
    return [
        f"{datetime.fromtimestamp(run / 1000, UTC):%d %H:%M}" for tick in ticks for run in advance(stored, now + tick)
    ]


@pytest.mark.parametrize(
    ("zone", "cron", "start", "hours", "expected"),
    [
        ("Europe/Berlin", "30 2 * * *", "2026-03-28T00:00", 60, ["28 01:30", "29 01:00", "30 00:30"]),
        ("Europe/Berlin", "30 2 * * *", "2026-10-24T00:00", 60, ["24 00:30", "25 00:30", "26 01:30"]),
        ("America/New_York", "30 2 * * *", "2026-03-07T00:00", 60, ["07 07:30", "08 07:00", "09 06:30"]),
        ("America/New_York", "30 1 * * *", "2026-10-31T00:00", 60, ["31 05:30", "01 05:30", "02 06:30"]),
        ("Europe/Berlin", "0,30 2,3 * * *", "2026-03-29T00:00", 4, ["29 01:00", "29 01:30"]),
        ("Europe/Berlin", "15 * * * *", "2026-10-24T23:00", 4, ["24 23:15", "25 00:15", "25 01:15", "25 02:15"]),
        ("Europe/Berlin", "30 2 * * *", "2026-10-25T01:10", 30, ["26 01:30"]),
    ],
)
def test_daylight_saving_changes(zone, cron, start, hours, expected):
    assert fire(start, range(0, hours * HOUR, MINUTE), cron=cron, timezone=zone, missed="skip") == expected
    assert fire(start, [hours * HOUR], cron=cron, timezone=zone, missed="all") == expected


@pytest.mark.parametrize("timing", [{"cron": " @Hourly"}, {"cron": "0  *\t* * sun-sat"}, {"every_s": 3600}], ids=str)
def test_missed_runs(timing):
    def after_downtime(missed, *ticks):
        return fire("2026-01-01T00:00", ticks or [210 * MINUTE, 0, 4 * HOUR], missed=missed, **timing)

    assert after_downtime("skip") == ["01 04:00"]
    assert after_downtime("one") == ["01 03:00", "01 04:00"]
    assert after_downtime("all") == ["01 01:00", "01 02:00", "01 03:00", "01 04:00"]
    caught_up = after_downtime("all", 365 * 24 * HOUR)
    assert (len(caught_up), caught_up[-1]) == (100, "01 00:00")


@pytest.mark.parametrize(("hours", "runs"), [(24 + 36, ["05 00:00"]), (31 * 24, ["02 00:00"])])
def test_one_makes_one_late_run_however_long_the_outage_was(hours, runs):
    assert fire("2026-01-04T00:00", [hours * HOUR], cron="0 0 * * mon") == runs


@pytest.mark.parametrize(
    ("timing", "cause"),
    [
        ({"cron": "0 0 30 2 *"}, "day-of-month"),
        ({"cron": "0 0 0 * * *"}, "five fields"),
        ({"cron": "*/0 * * * *"}, "minute"),
        ({"cron": "@daily", "timezone": "Berlin"}, "did you mean 'Europe/Berlin'"),
        ({"cron": "@daily", "timezone": "Europe/Berln"}, "did you mean 'Europe/Berlin'"),
        ({"cron": "@daily", "timezone": "CEST"}, "use a name such as"),
        ({"every_s": 5, "timezone": "../Mars"}, "no time zone '../Mars'"),
        ({"cron": "@daily", "every_s": 5}, "either"),
        ({}, "either"),
    ],
)
def test_a_wrong_timing_is_refused(timing, cause):
    with pytest.raises(Invalid, match=cause):
        fire("2026-01-01T00:00", [], **timing)
