"""All outputs have the figures of `outages`. The golden reports and the rewrites apply the same check."""

from pathlib import Path

import pytest
from msgspec.structs import replace
from support.checks.same_figures import compare_outputs, find_differing_figures
from support.recordings.index import recording_path
from support.shared_cases import recording_case
from support.simulations import compose

from pveforensics.case.document import make_document
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.report.downtime_table import downtime_csv
from pveforensics.report.story.compose import tell_report
from pveforensics.rulepack import load_pack

BULK_SHUTDOWN = Path(__file__).parents[2] / "drills/episodes/customers-1/09-bulk-shutdown-on-wrong-node/cluster.tgz"
LATER = "2030-01-01T00:00:00.000Z"


@pytest.mark.parametrize("name", compose.SCENARIOS)
def test_the_outputs_of_a_scenario_have_the_same_figures(name, scenario_case):
    assert find_differing_figures(tell_report(make_document(scenario_case(name)))) == []


def report_about(bundle, guest):
    case = analyze([str(bundle)], load_pack(examples=False), Options(guest=guest))
    return tell_report(make_document(case))


@pytest.mark.parametrize(
    ("bundle", "guest", "has_alert"),
    [(BULK_SHUTDOWN, "ct:210", False), (recording_path("iso-deleted"), "vm:101", True)],
)
def test_a_guest_that_is_off_has_an_open_row_and_an_alert_unless_that_was_requested(bundle, guest, has_alert):
    report = report_about(bundle, guest)
    assert find_differing_figures(report) == []
    assert (report.doc.impact[-1].ongoing, report.doc.downtimes[-1].ongoing) == (True, True)
    assert any(statement.kind == "still_affected" for statement in report.story.statements) is has_alert


@pytest.fixture(scope="module")
def outputs():
    report = tell_report(make_document(recording_case("nas-drops-three-times")))
    document, table = report.with_stories(report.doc), downtime_csv(report)
    assert compare_outputs(document, table) == []
    return document, table


@pytest.mark.parametrize(
    ("key", "changes", "output"),
    [
        ("downtimes", {"duration_s": 1.0}, "downtimes"),
        ("downtimes", {"incident": ""}, "downtimes"),
        ("impact", {"uptime_s": 0.0}, "impact"),
        ("impact", {"end": LATER}, "impact"),
    ],
)
def test_another_figure_in_a_table_is_found(outputs, key, changes, output):
    document, table = outputs
    changed = replace(document, **{key: [replace(row, **changes) for row in getattr(document, key)]})
    assert {fault.split()[0] for fault in compare_outputs(changed, table)} == {output}


def test_a_row_that_the_csv_lacks_is_found(outputs):
    document, table = outputs
    header = table.splitlines()[0]
    assert {fault[:13] for fault in compare_outputs(document, header)} == {"the CSV lacks"}


@pytest.mark.parametrize("change", ["length", "end"])
def test_another_figure_in_a_story_is_found(outputs, change):
    document, table = outputs
    story = document.stories[0]
    line = next(line for line in story.impact if line.is_of_guests)
    line = replace(line, subjects=line.subjects[:1])
    if change == "length":
        line = replace(line, duration="about 9 h")
    else:
        line = replace(line, periods=[replace(period, end=LATER) for period in line.periods])
    faults = compare_outputs(replace(document, stories=[replace(story, impact=[line])]), table)
    assert any(("for about 9 h" if change == "length" else f"to {LATER}") in fault for fault in faults)
