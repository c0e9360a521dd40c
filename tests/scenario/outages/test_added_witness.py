"""A new witness is one observer. What it reports about a guest reaches the row, and from there every output."""

import csv

import pytest
from msgspec.structs import replace
from support.checks.case_facts import leading_impact, leading_rows
from support.checks.laws_of_rows import LAWS_OF_ROWS
from support.recordings.index import recording_path
from support.shared_cases import recording_case, shared_case

from pveforensics.case.document import make_document
from pveforensics.incidents.length_words import describe_length
from pveforensics.incidents.totals import sum_rows
from pveforensics.model import Options
from pveforensics.model.outages import Aspect, Capability, Effect, Observation
from pveforensics.outages import observe
from pveforensics.outages.observers.states import failed, worked
from pveforensics.pipeline import analyze
from pveforensics.report.downtime_table import downtime_csv
from pveforensics.report.drawing.lanes import find_lanes
from pveforensics.report.story.compose import StoryReport
from pveforensics.rulepack import load_pack
from pveforensics.timebase import FOREVER_US, MINUTE

CABLE = recording_path("cable-pulled-twice")
BRIDGE = recording_path("bridge-port-corrected-by-reload")


def rows_of(case, guest):
    return [row for row in leading_rows(case) if row.subject == guest]


def with_witness(monkeypatch, recording, *observations, at=None):
    monkeypatch.setattr(observe, "OBSERVERS", (*observe.OBSERVERS, lambda _view, _intervals: observations))
    return analyze([str(recording)], load_pack(examples=False), Options(logs=False, at=at))


def outage(capability, effect, start, end, lines):
    failure = failed(capability, effect, start, end)
    return replace(failure, evidence=lines, node=lines[0].node), worked(capability, end, lines)


def bars_of(case, lane_name):
    lanes, _ = find_lanes(StoryReport(make_document(case)), (0, FOREVER_US), to_scale_us=MINUTE)
    return next(lane.bars for lane in lanes if lane.name == lane_name)


def assert_outputs_have(case, guest, lane_name, periods):
    """Check the rows, the impact, the chart, the CSV and the headline against pairs of a start and an end."""
    assert [(row.start_us, row.end_us) for row in rows_of(case, guest)] == [
        (start.us, end.us) for start, end in periods
    ]
    assert [fault for law in LAWS_OF_ROWS for fault in law(case)] == []

    impact = leading_impact(case)[guest]
    assert impact.total.seconds == pytest.approx(sum(end.seconds_since(start) for start, end in periods))

    edges_ms = [(start.us // 1000, end.us // 1000) for start, end in periods]
    assert [(bar.start // 1000, bar.end // 1000) for bar in bars_of(case, lane_name)] == edges_ms

    table = csv.DictReader(downtime_csv(StoryReport(make_document(case))).splitlines())
    unplanned = [(line["start"], line["end"]) for line in table if (line["guest"], line["planned"]) == (guest, "no")]
    assert unplanned == [(start.iso(), end.iso()) for start, end in periods]

    assert describe_length(sum_rows(leading_rows(case)).guests) in case.summary.headline


def test_a_later_recovery_prolongs_the_row(monkeypatch):
    before = shared_case(CABLE)
    first, second = rows_of(before, "vm:501")
    later = second.end.plus(45)
    seen = outage(
        Capability(Aspect.REACHABLE, "vm:501"), Effect.UNREACHABLE, second.start.plus(5), later, second.evidence
    )
    case = with_witness(monkeypatch, CABLE, *seen)
    assert_outputs_have(case, "vm:501", "VM 501", [(first.start, first.end), (second.start, later)])
    assert case.summary.headline != before.summary.headline
    assert rows_of(case, "ct:601") == rows_of(before, "ct:601")


def test_a_further_outage_adds_a_row(monkeypatch):
    before = shared_case(CABLE)
    first, second = rows_of(before, "vm:501")
    start, end = first.end.plus(20), first.end.plus(100)
    seen = outage(Capability(Aspect.REACHABLE, "vm:501"), Effect.UNREACHABLE, start, end, first.evidence)
    case = with_witness(monkeypatch, CABLE, *seen)
    assert_outputs_have(case, "vm:501", "VM 501", [(first.start, first.end), (start, end), (second.start, second.end)])
    assert case.summary.headline != before.summary.headline


@pytest.mark.parametrize(("aspect", "effect"), [(Aspect.UNPAUSED, Effect.HUNG), (Aspect.RUNNING, Effect.DOWN)])
def test_an_outage_that_nothing_else_shows_gets_its_incident(monkeypatch, aspect, effect):
    first, _ = rows_of(shared_case(CABLE), "vm:501")
    start, end = first.end.plus(20), first.end.plus(100)
    seen = outage(Capability(aspect, "vm:502"), effect, start, end, first.evidence[-1:])
    case = with_witness(monkeypatch, CABLE, *seen, at=start.plus(30).iso())
    assert [row.effect for row in rows_of(case, "vm:502")] == [effect]
    assert_outputs_have(case, "vm:502", "VM 502", [(start, end)])


def test_a_sign_of_work_replaces_an_end_that_was_only_a_bound(monkeypatch):
    before = shared_case(BRIDGE)
    (row,) = rows_of(before, "vm:100")
    assert row.end_bound == "latest"
    earlier = row.start.plus(70)
    signs = (
        Observation(Capability(Aspect.REACHABLE, guest), earlier, None, row.evidence) for guest in ("vm:100", "ct:201")
    )
    case = with_witness(monkeypatch, BRIDGE, *signs)
    assert_outputs_have(case, "vm:100", "VM 100", [(row.start, earlier)])
    assert case.summary.headline != before.summary.headline


def test_a_sign_of_work_does_not_move_a_logged_recovery(monkeypatch):
    before = rows_of(shared_case(CABLE), "vm:501")
    sign = Observation(Capability(Aspect.REACHABLE, "vm:501"), before[0].start.plus(30), None, before[0].evidence)
    assert rows_of(with_witness(monkeypatch, CABLE, sign), "vm:501") == before


def test_the_chart_shows_each_hang_and_the_stop_of_a_guest():
    case = recording_case("nas-drops-three-times")
    bars = bars_of(case, "VM 330")
    assert [bar.shorter_labels[-1] for bar in bars] == ["Hung", "Hung", "Hung", "Down"]
    assert bars[0].end < bars[1].start
