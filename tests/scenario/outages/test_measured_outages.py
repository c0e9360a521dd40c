"""The table of outages and the leading incident agree with what a probe measured from outside the nodes."""

import re

import pytest
from drill.scoring import timing
from support.checks.case_facts import leading_rows
from support.checks.invariants import find_contradictions
from support.recordings.measured_recordings import EPISODES
from support.shared_cases import recording_case

from pveforensics.case.document import make_document
from pveforensics.report.html import report_html
from pveforensics.report.terminal import terminal_summary

TOLERANCE_S = 20
"""pvestatd polls every 10 s, and corosync needs about as long to notice a loss."""
LOOSEST_BOUND_S = 120


def agrees(edge, bound, measured):
    return timing.agrees(edge.us / 1e6, bound, measured.timestamp(), TOLERANCE_S, LOOSEST_BOUND_S)


@pytest.mark.parametrize("name", EPISODES)
def test_each_measured_outage_is_in_the_leading_incident_with_its_times(name):
    rows = leading_rows(recording_case(name))
    for measured in EPISODES[name].outages:
        own = [row for row in rows if row.subject == measured.subject and row.end.us / 1e6 > measured.start.timestamp()]
        assert own, measured
        assert agrees(own[0].start, own[0].start_bound, measured.start), (measured, own[0])
        assert agrees(own[-1].end, own[-1].end_bound, measured.end), (measured, own[-1])


@pytest.mark.parametrize("name", EPISODES)
def test_the_incident_is_dated_by_its_main_outage_and_is_over(name):
    episode, case = EPISODES[name], recording_case(name)
    main = next(
        row for row in leading_rows(case) if row.subject == episode.main and row.start.us > case.summary.at.us - 10**9
    )
    assert abs(case.summary.at.seconds_since(main.start)) <= 1
    assert case.summary.status == episode.status
    assert [repair.procedure for repair in case.repairs if repair.stage != "leftovers"] == []
    assert find_contradictions(case) == []


def test_only_the_guests_that_the_probe_lost_are_listed():
    for name, episode in EPISODES.items():
        listed = {row.guest for row in recording_case(name).impact if row.has_known_effect}
        assert listed <= {outage.subject for outage in episode.outages}, name


def test_a_guest_behind_a_dead_uplink_has_the_times_of_that_outage_as_an_inference():
    rows = {row.subject: row for row in leading_rows(recording_case("switch-reboots"))}
    uplink, guest = rows["node:hv2"], rows["vm:101"]
    assert (guest.effect, guest.basis) == ("unreachable", "inferred")
    assert (guest.start.us, guest.end.us) == (uplink.start.us, uplink.end.us)


def test_a_qdevice_that_is_retried_during_a_boot_is_no_incident():
    case = recording_case("wrong-guest-stopped")
    assert [finding.criticality for finding in case.findings if finding.rule == "qdevice-lost"] == ["info", "info"]
    assert {incident.category for incident in case.summary.incidents} <= {"planned", "risk"}


def test_the_terminal_lists_what_was_unavailable():
    screen = terminal_summary(make_document(recording_case("switch-reboots")), width=120)
    assert "Nodes hv1 and hv2" in screen.partition("IMPACT")[2].partition("\n\n")[0]


def test_the_page_says_once_what_ended_the_outage_and_that_its_cause_is_open():
    document = make_document(recording_case("pvestatd-hangs"))
    first_screen = report_html(document).partition(">Timeline<")[0]
    text = re.sub(r"<[^>]+>", "", first_screen.partition("<h1")[2])
    assert text.count("pvestatd was restarted on hv1") == 1
    assert text.lower().count("why pvestatd hung") == 1


def test_a_headline_gives_the_duration_once():
    assert recording_case("switch-reboots").summary.headline.count("86 s") == 1


def test_a_name_that_does_not_resolve_while_its_node_is_off_is_no_finding():
    case = recording_case("qdevice-dead-in-maintenance")
    assert "node-name-unresolved" not in {finding.rule for finding in case.findings}


def test_a_hang_of_pvestatd_has_no_impact_on_guests():
    assert recording_case("pvestatd-hangs").summary.impact_level == "none"
