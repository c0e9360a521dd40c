"""Running, recovered and ongoing are claims that need evidence. Without it the answer is unknown."""

import pytest
from msgspec.structs import replace
from small_cases import (
    NIC_HANG,
    NO_QUORUM,
    account,
    at,
    downtime,
    finding,
    interval,
    line,
    meant,
    node,
    rebooted,
    reset,
)
from support.checks.case_facts import leading_incident, missing_from, printed_headline

from pveforensics.incidents.impact.impact_level import UNKNOWN_EFFECT
from pveforensics.model import Boot, Change, Course, Criticality, Ending, Event, GuestEffect, Headline, Interval
from pveforensics.timebase import Meaning

FULL = Headline(subject="Ceph", about="thing", says="blocked writes", now="is blocking writes")


def states(rows):
    return [each.state for each in rows]


@pytest.mark.parametrize(
    ("course", "ending", "end", "expected"),
    [
        (Course.OUTAGE, Ending.RECOVERY, 660, "recovered"),
        (Course.OUTAGE, Ending.OPEN, None, "ongoing"),
        (Course.OUTAGE, Ending.SILENCE, 660, "unknown"),
        (Course.OUTAGE, Ending.LAST_MESSAGE, 660, "unknown"),
        (Course.OUTAGE, Ending.LAST_MESSAGE, 3500, "unknown"),
        (Course.FAULT, Ending.SILENCE, 660, "unknown"),
        (Course.FAULT, Ending.OPEN, None, "ongoing"),
        (Course.EVENT, Ending.LAST_MESSAGE, 600, "unknown"),
    ],
)
def test_the_status_follows_from_course_and_ending(course, ending, end, expected):
    assert account(finding(end=end, course=course, ending=ending)).summary.status == expected


def test_an_outage_whose_only_witness_stopped_logging_is_not_ongoing():
    case = account(finding(end=None), nodes=[node("alpha", log_end=700)])
    assert (case.summary.status, case.at_end.ongoing) == ("unknown", ())
    assert NO_QUORUM.says in case.summary.headline
    assert states(case.at_end.nodes) == ["unknown", "online", "online"]


def test_online_nodes_do_not_hide_an_ongoing_failure():
    at_end = account(finding(end=None, class_="storage_failure", headline=FULL)).at_end
    assert states(at_end.nodes) == ["online"] * 3
    assert FULL.now in at_end.statement


def test_an_outage_that_persists_leads_over_one_that_recovered():
    headline = Headline(subject="Ceph", about="thing", says="blocked writes", since="has been blocking writes")
    full = finding("beta", 3000, None, class_="storage_failure", headline=headline, criticality=Criticality.HIGH)
    case = account(reset(), full, nodes=[rebooted("alpha")])
    assert (case.summary.status, case.at_end.ongoing) == ("ongoing", (full.id,))
    assert (leading_incident(case).head, case.summary.at) == (full.id, at(3000))
    assert headline.since in case.summary.headline


def test_a_node_whose_log_ends_with_its_reset_is_not_online():
    fence = interval("node:alpha", "fence_claimed", 3540, 3600, "beta", acknowledged="yes")
    case = account(reset(start=3590, end=3590), intervals=[fence], nodes=[node("alpha", log_end=3590)])
    assert (case.summary.status, case.at_end.nodes[0].state) == ("unknown", "unknown")


def test_a_fence_is_ongoing_while_the_node_has_not_rejoined():
    lost = interval("node:alpha", "unreachable", 600, None, "beta", side="quorate", seen_by="beta")
    case = account(reset(), intervals=[lost], nodes=[node("alpha", log_end=None)])
    assert (case.summary.status, case.findings[0].end) == ("ongoing", None)
    assert [state.name for state in case.at_end.nodes if state.absent] == ["alpha"]
    assert "alpha" in case.at_end.statement


@pytest.mark.parametrize(("corosync_end", "expected"), [(None, "online"), (900, "unknown")])
def test_a_node_without_a_log_is_online_only_while_a_peer_still_sees_it(corosync_end, expected):
    lost = interval("node:alpha", "unreachable", 600, 900, "beta", side="quorate", seen_by="beta")
    witness = interval("service:corosync@beta", "running", 0, corosync_end, "beta")
    case = account(reset(), intervals=[lost, witness], nodes=[node("alpha", log_end=None)])
    assert case.at_end.nodes[0].state == expected


def test_a_node_that_only_an_isolated_node_misses_is_online():
    lost = interval("node:beta", "unreachable", 3550, None, side="inquorate", seen_by="alpha")
    assert account(intervals=[lost]).at_end.nodes[1].state == "online"


def test_a_node_with_stopped_corosync_is_not_called_online():
    at_end = account(finding(), intervals=[interval("service:corosync@alpha", "down", 3000, None)]).at_end
    assert states(at_end.nodes) == ["cluster_stopped", "online", "online"]
    assert missing_from(at_end.statement.lower(), "corosync", "alpha") == []


def test_a_planned_shutdown_leaves_the_node_shut_down_and_is_not_a_failure():
    boot = Boot("alpha", None, at(600), "clean", evidence=(line("alpha", 600),))
    keys = {"class_": "planned_shutdown", "criticality": Criticality.INFO, "course": Course.EVENT}
    stop = finding(end=None, headline=Headline(says="was shut down"), **keys)
    case = account(stop, nodes=[node("alpha", 600, boots=(boot,))])
    assert (case.summary.status, case.at_end.nodes[0].state) == ("no_failure", "shut_down")
    assert (case.summary.findings, case.summary.at) == ((stop.id,), at(600))
    assert stop.headline.says in case.summary.headline


def test_an_unrecognized_error_is_never_no_failure():
    error = Event("", "alpha", at(600), {"text": "bad thing", "nodes": "alpha", "weight": "3"}, (line("alpha", 600),))
    summary = account(unexplained=(error,)).summary
    assert (summary.status, summary.at) == ("unknown", at(600))
    assert missing_from(summary.headline, "alpha", "bad thing") == []


@pytest.mark.parametrize(
    ("end", "beta_log_end", "state", "status"),
    [(681, 3600, "running", "recovered"), (681, 700, "unknown", "recovered"), (None, 3600, "unknown", "unknown")],
)
def test_a_guest_is_running_only_after_a_start_on_a_node_that_still_logs(end, beta_log_end, state, status):
    nodes = [rebooted("alpha"), node("beta", beta_log_end)]
    case = account(reset(), intervals=downtime("vm:105", 600, end), nodes=nodes)
    assert (states(case.at_end.guests), case.summary.status) == ([state], status)


def test_a_guest_that_a_finding_only_names_is_listed_without_a_duration():
    failed = finding(
        class_="task_failure", course=Course.EVENT, guests=("vm:7",), impact=GuestEffect(text="Backup failed")
    )
    (row,) = account(failed).impact
    assert (row.effect, row.text, row.start, row.total.seconds) == ("unknown", "Backup failed", at(660), None)


def test_a_guest_hangs_until_the_end_of_the_logs_if_its_finding_is_ongoing():
    case = account(finding(end=None, class_="storage_failure", guests=("vm:7",), impact=GuestEffect("hung", "Hung")))
    assert [(row.ongoing, row.total.seconds, row.total.bound) for row in case.impact] == [(True, 3000, "at_least")]
    assert states(case.at_end.guests) == ["hung"]


def test_no_known_guest_is_not_reported_as_no_impact():
    summary = account(finding(class_="storage_failure")).summary
    assert summary.impact_level == "unknown"
    assert summary.impact == UNKNOWN_EFFECT


def test_a_candidate_cause_is_a_real_change_before_the_incident():
    def change(seconds, what, **keys):
        return Change(at(seconds), "alpha", what, evidence=(line("alpha", seconds),), **keys)

    changes = [
        change(100, "corosync was upgraded", subject="package:corosync"),
        change(200, "vim was upgraded", subject="package:vim"),
        change(500, "root logged in", kind="login", topic="login"),
        change(700, "corosync.conf was edited", subject="file:/etc/pve/corosync.conf"),
    ]
    case = account(finding(), changes=changes)
    assert [(each.what, each.role) for each in case.history.changes if each.role] == [(changes[0].what, "candidate")]
    activity = " ".join(row.text for row in case.sequences[0].activity)
    assert missing_from(activity, "corosync was upgraded", "vim", "corosync.conf") == []


def test_a_relapse_is_counted_and_has_its_rows_in_the_timeline():
    case = account(finding(), finding(start=2400, end=2460))
    assert case.summary.at == at(600)
    assert "twice" in case.summary.headline
    assert [row.at for row in case.story] == [at(600), at(660), at(2400), at(2460)]
    assert {row.incident for row in case.story} == {each.incident for each in case.summary.incidents}


@pytest.mark.parametrize(("listed_at", "expected"), [(3700, "online"), (100, "unknown"), (None, "unknown")])
def test_recent_command_output_shows_a_node_without_a_log_as_online(listed_at, expected):
    listing = Interval("node:alpha", "listed", at(listed_at), at(listed_at), evidence=(line("beta", 0, "pvecm.txt"),))
    assert account(intervals=[listing], nodes=[node("alpha", log_end=None)]).at_end.nodes[0].state == expected


def test_a_node_that_is_cut_off_is_not_called_online():
    at_end = account(finding(end=None)).at_end
    assert NO_QUORUM.now in at_end.statement
    assert "beta and gamma are online." in at_end.statement


def test_a_loss_that_ended_with_its_observer_is_not_a_recovery():
    lost = interval("node:alpha", "unreachable", 600, 900, "beta", side="quorate", seen_by="beta", closed_by="stopped")
    assert account(reset(), intervals=[lost], nodes=[node("alpha", log_end=None)]).at_end.nodes[0].state == "unknown"


def test_each_hung_guest_has_its_own_times():
    hung = finding(end=900, class_="service_failure", guests=("vm:7", "vm:8"), impact=GuestEffect("hung", "Hung"))
    spans = [
        interval("guest:vm:7@alpha", "unresponsive", 600, 800, guest="vm:7"),
        interval("guest:vm:8@alpha", "unresponsive", 650, 900, guest="vm:8"),
    ]
    assert [(row.start.us, row.total.seconds) for row in account(hung, intervals=spans).impact] == [
        (at(600).us, 200),
        (at(650).us, 250),
    ]


def test_a_year_that_only_the_file_time_suggests_is_declared_as_assumed():
    nodes = [node(name, year_sources=("file_time",)) for name in ("alpha", "beta", "gamma")]
    assert account(nodes=nodes).summary.clock.year_assumed


def test_a_guest_that_an_ongoing_failure_describes_gets_no_second_sentence():
    queued = Headline(subject="{guests}", about="guests", says="stayed queued", now="is queued in HA")
    case = account(finding(end=None, class_="ha_failure", course=Course.FAULT, headline=queued, guests=("vm:100",)))
    assert f"VM 100 {queued.now}" in case.at_end.statement
    assert "VM 100" not in case.at_end.detail


@pytest.mark.parametrize(
    ("witness", "meaning", "bound", "note"),
    [
        ("alpha", Meaning.LAST_LINE, "earliest", "This is the last record of the node before it went down."),
        ("beta", Meaning.PEER_REPORT, "detected", "The time is approximate. It is taken from another node's message."),
    ],
)
def test_the_timeline_says_whose_line_dates_an_unclean_shutdown(witness, meaning, bound, note):
    lines = (line("alpha", 720), line(witness, 600))
    crash = finding(end=720, class_="unclean_boot", course=Course.EVENT, evidence=lines, proof=lines[:1])
    row = account(meant(crash, meaning), nodes=[rebooted("alpha")]).story[0]
    assert row.bound == bound
    assert (row.why, row.evidence[0]) == (note, lines[1])


def test_an_undated_panic_takes_its_day_and_its_recovery_from_the_reset_on_the_same_line():
    console = (line("alpha", None, "console"),)
    keys = {"course": Course.EVENT, "evidence": console, "proof": console}
    panic = finding(start=None, end=None, rule="panic", class_="kernel_crash", **keys)
    crash = finding(end=720, class_="unclean_boot", **(keys | {"evidence": (*console, line("alpha", 600))}))
    case = account(panic, crash, nodes=[rebooted("alpha")])
    assert (case.summary.at, case.summary.status, case.at_end.nodes[0].state) == (at(600), "recovered", "online")


def test_a_fault_in_undated_log_lines_is_not_ongoing():
    assert account(finding(start=None, end=None, course=Course.FAULT)).summary.status == "unknown"


def test_a_storage_failure_may_be_older_than_its_first_line():
    assert "since at least 02:10" in printed_headline(account(finding(end=None, class_="storage_failure")))
    assert "since 02:10" in printed_headline(account(finding(end=None)))


def test_the_timeline_of_a_fence_has_no_step_of_the_fence_before_it():
    expiries = tuple(
        Event("watchdog_expired", "alpha", at(second), evidence=(line("alpha", second),)) for second in (400, 599)
    )
    boots = (Boot("alpha", at(450), at(600), "unclean", next_start=at(720)), Boot("alpha", at(720), at(3600)))
    case = account(reset(), nodes=[node("alpha", boots=boots)], events=expiries)
    assert [row.at for row in case.story if "expired" in row.text] == [at(599)]


@pytest.mark.parametrize(("class_", "is_ongoing"), [("replication_failure", False), ("hardware_error", True)])
def test_a_job_stops_failing_with_its_node_but_damage_remains(class_, is_ongoing):
    fault = finding(start=100, end=None, class_=class_, course=Course.FAULT, headline=FULL)
    down = node("alpha", log_end=600, boots=(Boot("alpha", None, at(600), "unclean", evidence=(line("alpha", 600),)),))
    assert (fault.id in account(fault, nodes=[down]).at_end.ongoing) is is_ongoing


def test_a_number_of_guests_does_not_read_as_the_total():
    intervals = [each for vmid in range(1, 5) for each in downtime(f"vm:{vmid}", 600, 700)]
    case = account(reset(), intervals=intervals, nodes=[rebooted("alpha")])
    assert "4 affected guests are running on beta." in case.at_end.statement


def test_the_timeline_reports_the_return_of_quorum_once():
    boot = interval("node:alpha", "running", 720, None)
    wait = interval("node:alpha", "inquorate", 730, 900, closed_by="gained")
    findings = (
        finding("alpha", 590, 595, class_="network_failure", rule="nic", headline=NIC_HANG),
        reset(),
        finding(start=730, end=900),
    )
    case = account(*findings, intervals=[boot, wait], nodes=[rebooted("alpha")])
    assert [NO_QUORUM.recovered in row.text for row in case.story if row.at == at(900)] == [True]


def test_a_guest_that_is_down_is_not_followed_by_doubt_that_the_problem_persists():
    failure = finding(class_="resource_exhaustion", guests=("vm:100",), course=Course.EVENT, end=600)
    case = account(failure, intervals=downtime("vm:100", 600, None, state="ended"))
    assert (case.summary.status, case.at_end.statement) == ("ongoing", "VM 100 is down. All 3 nodes are online.")


def test_a_task_on_a_guest_is_a_candidate_cause_only_for_an_incident_of_that_guest():
    changes = [
        Change(at(100), "alpha", "VM 7 was restored", "task", guest="vm:7", actor="ada@pve", subject="guest:vm:7")
    ]
    own, other = (replace(finding(guests=(guest,)), class_="task_failure") for guest in ("vm:7", "vm:8"))
    assert [change.role for change in account(other, changes=changes).history.changes] == [""]
    case = account(own, changes=changes)
    assert [change.role for change in case.history.changes] == ["candidate"]


def test_a_node_whose_pmxcfs_is_offline_is_not_called_online():
    offline = finding(end=None, rule="pmxcfs-offline-by-status", class_="service_failure")
    assert "beta and gamma are online." in account(offline).at_end.statement


def test_a_known_bug_is_not_called_an_undetermined_reason():
    case = account(finding(headline=Headline(says="lost quorum", known="This matches a known bug")))
    assert case.summary.headline.endswith("This matches a known bug.")


def test_the_loss_of_a_node_is_not_its_own_root_cause():
    case = account(finding(class_="node_lost", headline=Headline(says="stopped responding", logged=True)))
    assert leading_incident(case).cause.basis == "unknown"
    assert "because" not in case.summary.headline


@pytest.mark.parametrize(("criticality", "is_major"), [(Criticality.LOW, False), (Criticality.HIGH, True)])
def test_a_small_failure_of_ha_does_not_disrupt_it(criticality, is_major):
    fault = finding(start=100, end=None, class_="ha_failure", course=Course.FAULT, ending=Ending.OPEN, headline=FULL)
    case = account(replace(fault, criticality=criticality))
    assert (case.summary.impact_level == "major") is is_major
