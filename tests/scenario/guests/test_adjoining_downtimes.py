"""The report on one guest heads its adjoining downtimes as one, with the cause of the first."""

import pytest
from support.checks.case_facts import missing_from
from support.recordings.index import recording_bundles

from pveforensics.incidents.durations import bounded_duration
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack


def case_about(name, guest):
    return analyze(list(map(str, recording_bundles(name))), load_pack(examples=False), Options(guest=guest))


@pytest.mark.parametrize(
    ("name", "guest", "cause"),
    [
        ("networking-restarted", "ct:200", "vmbr0"),
        ("networking-restarted", "vm:101", "vmbr0"),
        ("wrong-bridge-port-reset", "vm:310", "vmbr0"),
    ],
)
def test_the_stop_that_ends_an_outage_is_part_of_it(name, guest, cause):
    case = case_about(name, guest)
    rows = [row for row in case.outages if row.subject == guest and row.incident == case.summary.incident]
    assert [row.effect for row in rows] == ["unreachable", "down"]
    seconds = rows[-1].end.seconds_since(rows[0].start)
    assert missing_from(case.summary.headline, bounded_duration(seconds, "exact").removeprefix("about "), cause) == []
    assert case.summary.headline.count("VM ") + case.summary.headline.count("CT ") == 1
    (period,) = (row for row in case.impact if row.incident == case.summary.incident)
    assert (period.start, period.end) == (rows[0].start, rows[-1].end)
