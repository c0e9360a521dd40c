"""The headline names the guests, and the status below it adds only what is new."""

import pytest
from msgspec.structs import replace
from small_cases import account, downtime, interval, rebooted, reset
from support.checks.invariants import find_unknown_columns
from support.shared_cases import recording_case

from pveforensics.case.document import make_document
from pveforensics.model import Headline
from pveforensics.report.story.compose import tell_report
from pveforensics.report.story.reading import TeamReading
from pveforensics.summary.assemble import add_summary

HOMES = {"vm:101": "alpha", "vm:102": "beta", "vm:103": "gamma"}


def with_history(case, **keys):
    return add_summary(replace(case, history=replace(case.history, **keys)))


def listed(guest, status):
    return interval(f"guest:{guest}", "listed", 3590, 3590, node=HOMES[guest], status=status)


def one_guest_down(*intervals, failure=None):
    down = [*downtime("vm:101", 600, None, state="node"), listed("vm:101", "stopped")]
    return account(failure or reset(), intervals=[*down, *intervals], nodes=[rebooted("alpha")])


def test_a_long_failure_does_not_displace_the_guest_that_is_down():
    case = one_guest_down(failure=replace(reset(), headline=Headline(says="was reset" + " again" * 23)))
    assert "VM 101 has been down" in case.summary.headline


@pytest.mark.parametrize(("name", "label"), [("web", "VM 101 (web)"), ("VM101", "VM 101")])
def test_the_headline_has_a_name_that_is_useful(name, label):
    case = with_history(one_guest_down(), guest_names={"vm:101": name})
    assert case.summary.headline.endswith(f" {label} has been down for at least 50 min.")


def test_the_rest_of_the_first_screen_does_not_retell_the_leading_incident():
    reading = TeamReading(tell_report(make_document(recording_case("qemu-process-killed"))))
    assert reading.status().startswith("Ongoing")
    assert [state.text for state in reading.state] == ["VM 103 is down.", "All 3 nodes are online."]
    (earlier,) = reading.other_matters
    assert "All 3 nodes were reset" in earlier.text
    assert "VM 103" not in earlier.text
    assert [row.what for row in reading.rows] == ["VM 103 (fileserver)"]
    assert "last_backup" not in reading.columns


def test_the_invariant_finds_a_column_of_only_unknown():
    rows = "<tr><th>A</th><th>B</th></tr><tr><td>Unknown</td><td>Unknown</td></tr><tr><td>1</td><td>Unknown</td></tr>"
    assert list(find_unknown_columns(f"<table>{rows}</table>")) == ["B"]


def test_many_lasting_failures_are_counted():
    assert "4 other problems are still unresolved." in recording_case("hosts-entry-half-repaired").at_end.brief
