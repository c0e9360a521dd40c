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


def test_only_the_full_status_repeats_the_headline():
    case = recording_case("qemu-process-killed")
    assert case.summary.headline.startswith("VM 103 (fileserver) has been down since")
    assert case.at_end.brief == "All 3 nodes are online, and 7 of 8 guests are running."
    assert case.at_end.statement == "VM 103 is down."


def test_the_failed_units_of_a_node_are_one_sentence():
    units = "pve-firewall, pve-guests, pve-ha-crm, pve-ha-lrm, pvescheduler and pvestatd"
    assert recording_case("hosts-entry-half-repaired").at_end.brief.startswith(
        f"On hv01, {units} are not running. All 3 nodes"
    )


def test_a_long_failure_does_not_displace_the_guest_that_is_down():
    case = one_guest_down(failure=replace(reset(), headline=Headline(says="was reset" + " again" * 23)))
    assert "VM 101 has been down" in case.summary.headline


@pytest.mark.parametrize(
    ("third", "homes", "total"),
    [
        ([listed("vm:103", "running")], HOMES, ", and 2 of 3 guests are running"),
        ([listed("vm:103", "stopped")], HOMES, ", and 1 of 2 active guests is running"),
        ([], HOMES, ""),
        ([listed("vm:103", "running")], {"vm:101": "alpha"}, ""),
    ],
)
def test_guests_are_counted_only_if_all_are_accounted_for(third, homes, total):
    case = with_history(one_guest_down(listed("vm:102", "running"), *third), guest_nodes=homes)
    assert case.at_end.brief == f"All 3 nodes are online{total}."


@pytest.mark.parametrize(("name", "label"), [("web", "VM 101 (web)"), ("VM101", "VM 101")])
def test_the_headline_has_a_name_that_is_useful(name, label):
    case = with_history(one_guest_down(), guest_names={"vm:101": name})
    assert case.summary.headline.endswith(f" {label} has been down for at least 50 min.")


def test_the_rest_of_the_first_screen_does_not_retell_the_leading_incident():
    reading = TeamReading(tell_report(make_document(recording_case("qemu-process-killed"))))
    assert reading.status().startswith("Ongoing")
    assert [state.text for state in reading.state] == ["All 3 nodes are online, and 7 of 8 guests are running."]
    (earlier,) = reading.other_matters
    assert "All 3 nodes were reset" in earlier.text
    assert "VM 103" not in earlier.text
    assert [row.what for row in reading.rows] == ["VM 103 (fileserver)"]
    assert "last_backup" not in reading.columns


def test_the_invariant_finds_a_column_of_only_unknown():
    rows = "<tr><th>A</th><th>B</th></tr><tr><td>Unknown</td><td>Unknown</td></tr><tr><td>1</td><td>Unknown</td></tr>"
    assert list(find_unknown_columns(f"<table>{rows}</table>")) == ["B"]
