"""The rows have what the evidence shows, and the sentences have only the numbers of the rows."""

import pytest
from msgspec.structs import replace
from small_cases import account, chain, downtime, reset
from support.bundles.storage_logs import CFG, NODE, THIN, analyzed, polls, task
from support.checks.case_facts import leading_incident, leading_rows
from support.checks.laws_of_rows import LAWS_OF_ROWS
from support.shared_cases import recording_case

from pveforensics.case.document import make_document
from pveforensics.incidents.durations import bounded_duration
from pveforensics.report.drawing.lanes import guest_spans
from pveforensics.report.impact_table import duration_text
from pveforensics.report.story.compose import StoryReport
from pveforensics.timebase import SECOND

ON_SHARE = {
    CFG: THIN + "nfs: nas\n\tserver 192.0.2.3\n\texport /a\n\tcontent images\n\n",
    f"{NODE}/qemu-server/101.conf": "name: d\nscsi0: nas:101/vm-101-disk-0.qcow2,size=8G\n",
    f"{NODE}/qemu-server/102.conf": "name: e\nscsi0: nas:102/vm-102-disk-0.qcow2,size=8G\n",
}
STARTS = [*task(0, "qmstart", 100), *task(10, "qmstart", 101), *task(20, "qmstart", 102)]
OFFLINE = polls("storage 'nas' is not online", 1000, 1600)
INTERFACES = """auto vmbr0
iface vmbr0 inet static
\taddress 192.0.2.1/24
\tgateway 192.0.2.254
\tbridge-ports eno1
"""


@pytest.mark.parametrize(("timed_out", "has_hung"), [(101, True), (100, False)])
def test_without_metrics_only_a_vm_on_the_same_share_shows_that_its_neighbor_hung(timed_out, has_hung):
    error = (
        f"VM {timed_out} qmp command failed - VM {timed_out} qmp command 'query-proxmox-support' failed - got timeout"
    )
    report = analyzed(*STARTS, *OFFLINE, *polls(error, 1100, 1200), files=ON_SHARE)
    assert any(row.subject == "vm:102" for row in report.outages) is has_hung


@pytest.mark.parametrize(
    ("network", "status"), [({"alpha/etc/network/interfaces": INTERFACES}, "recovered"), ({}, "unknown")]
)
def test_a_share_shows_the_repair_of_a_bridge_only_if_it_is_reached_through_that(network, status):
    error = (990, "networking[811]: error: vmbr0: bridge port eno1 does not exist")
    report = analyzed(*STARTS[:4], error, *OFFLINE, *task(1700, "qmstart", 102), files=ON_SHARE | network)
    assert leading_incident(report).status == status


def test_the_lock_of_a_killed_backup_and_its_incident_begin_with_the_stop_of_the_guest():
    report = recording_case("killed-backup-and-reboot")
    starts = {row.subject: row.start for row in leading_rows(report)}
    incident = leading_incident(report)
    assert starts["ct:162"] == starts["lock:ct:162"] == incident.start == incident.milestones.first_sign


def test_the_impact_stores_the_sum_of_the_rows():
    report = recording_case("nas-drops-three-times")
    rows = [row for row in leading_rows(report) if row.subject == "vm:310"]
    (impact,) = (row for row in report.impact if (row.guest, row.incident) == ("vm:310", report.summary.incident))
    assert (len(impact.total.periods), impact.total.seconds) == (3, pytest.approx(sum(row.duration_s for row in rows)))


def test_a_node_whose_log_ends_with_a_guest_still_running_went_down_then_or_later():
    *_, complete, hung = (row for row in recording_case("disk-stall-hung-tasks").outages if row.kind == "node")
    assert (complete.start_bound, hung.start_bound) == ("exact", "earliest")


def test_service_is_not_restored_before_the_last_guest_is_attached_to_its_bridge():
    report = recording_case("network-edit-after")
    (attached,) = (finding for finding in report.findings if finding.rule == "guest-ports-attached-again")
    (incident,) = (each for each in report.summary.incidents if each.head == attached.id)
    assert incident.milestones.restored.us == attached.end.us


def without_downtimes(report):
    return replace(report, outages=tuple(row for row in report.outages if not row.is_downtime))


def without_ends(report):
    return replace(report, outages=tuple(replace(row, end=None, ongoing=True) for row in report.outages))


def with_each_row(**changes):
    return lambda report: replace(report, outages=tuple(replace(row, **changes) for row in report.outages))


def with_guests_in_no_incident(report):
    rows = (replace(row, incident=None) if row.kind == "guest" else row for row in report.outages)
    return replace(report, outages=tuple(rows))


def with_earlier_starts(report):
    return replace(report, outages=tuple(replace(row, start=row.start.plus(-5)) for row in report.outages if row.start))


@pytest.mark.parametrize(
    ("name", "damage", "law"),
    [
        ("fenced-three-times", without_downtimes, "a_guest_is_down_with_its_node"),
        ("nas-drops-three-times", without_downtimes, "a_guest_is_affected_while_its_disk_is_out"),
        ("nas-drops-three-times", without_ends, "each_subject_has_one_state_at_a_time"),
        ("nas-drops-three-times", without_ends, "a_logged_recovery_ends_the_row_of_its_storage"),
        ("fenced-three-times", with_guests_in_no_incident, "a_guest_that_ha_recovered_has_a_row"),
        ("pmxcfs-hosts-entry", without_ends, "a_successful_use_ends_the_row_of_its_storage"),
        ("pmxcfs-hosts-entry", with_each_row(stopped_at=None), "a_guest_is_shown_from_the_stop_of_its_restart"),
        ("busy-snapshot-unlocked", with_each_row(subject="node:pve1"), "a_failed_start_at_boot_has_a_row"),
        ("root-login-disabled", with_each_row(step_of=()), "a_reboot_among_the_steps_gives_its_guests_a_row"),
        ("shutdown-holds-lock-during", with_each_row(ongoing=False), "an_ongoing_failure_has_an_open_row"),
        ("killed-backup-and-reboot", with_earlier_starts, "an_incident_begins_with_its_first_row"),
    ],
)
def test_each_law_finds_the_rows_that_break_it(name, damage, law):
    damaged = damage(recording_case(name))
    assert law in {check.__name__ for check in LAWS_OF_ROWS if any(check(damaged))}


@pytest.mark.parametrize(("ages", "is_earlier"), [(("300", ""), True), (("", "300"), False)])
def test_an_age_is_that_of_the_last_start_only_if_that_was_on_the_old_data(ages, is_earlier):
    resets = reset("alpha", 600, 720), reset("beta", 1000, 1120)
    first = downtime("vm:100", 600, 750, data_age_s=ages[0])[0]
    second = downtime("vm:100", 1000, 1150, node_before="beta", data_age_s=ages[1])
    (row,) = account(*resets, intervals=[first, *second], incidents=chain(*resets)).impact
    assert (row.data_age_s, row.data_lost_earlier) == (300, is_earlier)


def test_only_a_shutdown_that_ran_to_its_end_is_completed():
    intervals = recording_case("disk-stall-hung-tasks").history.intervals
    shutdowns = [end for end in intervals if end.qualified_state == "node.ended" and end.fields["carried_out"]]
    *earlier, hung = (bool(end.fields["completed"]) for end in shutdowns)
    assert (set(earlier), hung) == ({True}, False)


def test_every_view_includes_the_stop_for_a_restart_that_failed():
    case = recording_case("data-disk-not-mounted")
    (unplanned,) = (row for row in case.downtimes if row.incident == case.summary.incident and not row.planned)
    document = make_document(case)
    (span,) = guest_spans(StoryReport(document))[unplanned.subject]
    (impact,) = (row for row in document.impact if (row.guest, row.incident) == (unplanned.subject, unplanned.incident))
    assert impact.duration_s > unplanned.duration_s + 30
    assert (span.end - span.start) / SECOND == pytest.approx(impact.duration_s, abs=0.01)
    assert duration_text(impact) == bounded_duration(impact.duration_s, unplanned.bound)
