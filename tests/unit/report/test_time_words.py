"""The examples of times and durations that `tests/scripts/times.test.js` holds the editor to."""

import json
from pathlib import Path

import pytest

from pveforensics.incidents.durations import bounded_duration
from pveforensics.model import WallClock
from pveforensics.report.clock import ReportClock
from pveforensics.report.phrases import time_us
from pveforensics.report.zones import list_zones

EXAMPLES = json.loads((Path(__file__).parents[2] / "fixtures" / "time_words.json").read_text())
CLOCK = ReportClock(WallClock(zone=EXAMPLES["zone"]), time_us(EXAMPLES["day"]))


def test_the_editor_gets_the_changes_of_the_time_zone_and_the_same_day():
    assert list_zones(CLOCK) == EXAMPLES["zones"]
    assert CLOCK.day_line == EXAMPLES["day_line"]


@pytest.mark.parametrize("example", EXAMPLES["times"], ids=lambda example: example["at"])
def test_times(example):
    us = time_us(example["at"])
    written = CLOCK.stamp(us), CLOCK.with_preposition("at", us, has_zone=True), CLOCK.utc.stamp(us)
    assert written == (example["stamp"], example["moment"], example["utc"])


@pytest.mark.parametrize("example", EXAMPLES["durations"], ids=lambda example: example["seconds"])
@pytest.mark.parametrize("bound", ["exact", "about"])
def test_durations(example, bound):
    assert bounded_duration(example["seconds"], bound) == example[bound]
