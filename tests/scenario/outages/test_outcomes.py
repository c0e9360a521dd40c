"""Each incident has one outcome, which later routine work and the analyzed period do not change."""

import msgspec
import pytest
from support.bundles.pve import case_on_disk
from support.bundles.storage_logs import BOOT, CFG, NFS, NODE, THIN, analyzed, polls, reboot, stamp, task, task_of_boot
from support.checks.case_facts import leading_incident, leading_rows, time_of_day
from support.recordings.index import recording_path
from support.recordings.rewrite_trials import analyze_bundle
from support.shared_cases import recording_case, ticket_case

from pveforensics.case.document import case_document
from pveforensics.migration.loading import parse_document
from pveforensics.timebase import Instant

QUORATE = "[QUORUM] This node is within the primary component and will provide service."
NETWORKED = {
    f"{NODE}/qemu-server/{vmid}.conf": f"name: vm{vmid}\nnet0: virtio=BC:24:11:00:01:0{vmid % 10},bridge=vmbr0\n"
    for vmid in (100, 101)
}


def at(second):
    return Instant.of_datetime(stamp(second))


def failed_task(second, kind, vmid, error):
    began, (ended_at, ended) = task(second, kind, vmid)
    return began, (ended_at, ended.removesuffix("OK") + error)


def downtimes(case, guest):
    return [(row.start, row.end, row.planned) for row in case.outages if row.subject == guest and row.effect == "down"]


def test_until_ends_no_outage_at_one_of_its_errors():
    case = analyze_bundle(recording_path("nas-dies-and-start-fails"), until="2026-12-31T06:41:58Z")
    leader = leading_incident(case)
    assert (time_of_day(leader.outcome.end), leader.outcome.end_bound) == ("06:48:29", "latest")
    assert leader.end == leader.outcome.end
    assert {(time_of_day(row.end)[:5], row.end_bound) for row in leading_rows(case)} == {("06:41", "earliest")}
    assert "00:41" not in leader.headline


def test_until_does_not_repair_a_rename_that_the_collection_shows_undone():
    case = analyze_bundle(recording_path("node-renamed"), until="2026-12-31T11:07:46Z")
    assert "guests-under-former-name" not in {finding.rule for finding in case.findings}
    assert time_of_day(leading_incident(case).outcome.end) == "11:13:14"


@pytest.mark.parametrize(
    ("name", "since"), [("wrong-vlan-tag", "2027-01-01T16:04Z"), ("root-login-disabled", "2026-12-31T10:26Z")]
)
def test_since_does_not_make_a_forgotten_guest_the_news(name, since):
    case = analyze_bundle(recording_path(name), since=since)
    assert case.summary.incident == recording_case(name).summary.incident


@pytest.mark.parametrize(("since", "is_reported"), [("01:25", True), ("01:35", False)])
def test_a_remaining_risk_does_not_carry_a_past_outage_into_the_range(since, is_reported):
    case = analyze_bundle(recording_path("network-edit-during"), since=f"2026-12-29T{since}Z")
    rules = {finding.rule for finding in case.findings}
    assert ("self-fence" in rules) is is_reported
    assert "device-in-the-way" in rules


@pytest.mark.parametrize(("since", "starts"), [(500, [1000, 3000]), (1100, [1000, 3000]), (2000, [3000]), (4000, [])])
def test_since_leaves_out_what_was_over_and_keeps_the_start_of_what_was_not(tmp_path, since, starts):
    lines = [(second, "CRON[70]: (root) CMD (true)") for second in range(0, 6000, 100)]
    lines += polls("storage 'nas' is not online", 1000, 1200)
    lines += failed_task(3000, "qmstart", 100, "start failed: QEMU exited with code 1")
    lines += task(3100, "qmstart", 100)
    log = "".join(f"{stamp(second).isoformat()} alpha {text}\n" for second, text in sorted(lines))
    case = case_on_disk(tmp_path, {CFG: NFS, "alpha/var/log/syslog": log}, since=stamp(since).isoformat())
    assert sorted(finding.start for finding in case.findings) == list(map(at, starts))
    assert {check.rule for check in case.checks if check.outcome == "found"} == {each.rule for each in case.findings}
    assert case.nodes[0].coverage[0][0] == at(since)
    assert all(row.end is None or row.end >= at(since) for row in case.outages)
    assert all((event.last or event.at) >= at(since) for event in case.events)


@pytest.mark.parametrize(("guest", "prefix", "label"), [("ct:200", "vz", "CT"), ("vm:100", "qm", "VM")])
def test_a_stop_after_a_locked_guest_ran_again_is_no_part_of_its_outage(guest, prefix, label):
    vmid = guest[3:]
    case = analyzed(
        *task(-2500, f"{prefix}start", vmid),
        *task(-2000, f"{prefix}stop", vmid),
        *failed_task(-1950, f"{prefix}snapshot", vmid, "unexpected status"),
        *failed_task(-1900, f"{prefix}start", vmid, f"{label} is locked (snapshot)"),
        *failed_task(1090, f"{prefix}start", vmid, f"{label} is locked (snapshot)"),
        *task(1100, f"{prefix}start", vmid),
        *task(1125, f"{prefix}stop", vmid),
        *task(1140, f"{prefix}start", vmid),
    )
    assert leading_incident(case).outcome.end == at(1103)
    assert downtimes(case, guest)[-1] == (at(1128), at(1143), True)


def test_a_restart_of_corosync_is_not_charged_with_the_reboot_of_a_guest_before_it():
    case = analyzed(
        (-3001, BOOT),
        *task(-2500, "qmstart", 100),
        *task(900, "qmstop", 100),
        *task(904, "qmstart", 100),
        (-2990, "corosync[60]:   [MAIN  ] Corosync Cluster Engine 3.1.9 starting up"),
        (-2989, f"corosync[60]:   {QUORATE}"),
        (1000, "corosync[60]:   [MAIN  ] Corosync Cluster Engine exiting normally"),
        (1003, "corosync[61]:   [MAIN  ] Corosync Cluster Engine 3.1.9 starting up"),
        (1004, f"corosync[61]:   {QUORATE}"),
    )
    assert leading_incident(case).kind == "corosync-stopped"
    assert "VM 100" not in f"{case.summary.headline} {case.summary.impact}"


def test_a_restart_soon_after_the_boot_does_not_extend_the_downtime_of_a_crash():
    start_all, end_of_all = task_of_boot(1100, "startall", "")
    case = analyzed(
        (-3001, BOOT),
        *task(0, "vzstart", 200),
        (1050, BOOT),
        start_all,
        task_of_boot(1101, "vzstart", 200)[0],
        end_of_all,
        *task(1130, "vzstop", 200),
        *task(1200, "vzstart", 200),
    )
    assert [(end, planned) for _, end, planned in downtimes(case, "ct:200")] == [(at(1103), False), (at(1203), True)]


@pytest.mark.parametrize(("seconds", "is_counted"), [((1010, 4010), True), ((1010,), False)])
def test_each_reboot_of_a_node_is_counted(seconds, is_counted):
    case = analyzed(*(line for second in seconds for line in reboot(second)))
    assert ("twice" in case.summary.headline) is is_counted


@pytest.mark.parametrize(("restarted", "end"), [((100, 101), at(1423)), ((100,), None)])
def test_a_restart_of_the_network_is_over_only_when_all_guests_were_restarted(restarted, end):
    lines = [*task(0, "qmstart", 100), *task(10, "qmstart", 101)]
    lines += (
        (second, f"systemd[1]: {verb} networking.service - Network initialization.")
        for second, verb in ((1000, "Stopping"), (1001, "Stopped"), (1002, "Starting"), (1003, "Finished"))
    )
    for second, vmid in zip((1300, 1400), restarted, strict=False):
        lines += (*task(second, "qmstop", vmid), *task(second + 20, "qmstart", vmid))
    case = analyzed(*lines, files={CFG: THIN, **NETWORKED, f"{NODE}/lxc/200.conf": "hostname: a\n"})
    outcomes = [incident.outcome.end for incident in case.summary.incidents if incident.category == "outage"]
    assert outcomes == ([end] if end else [])


@pytest.mark.parametrize("name", ["nas-dies", "vm-killed", "emergency-mode-during"])
def test_the_report_of_an_earlier_release_gets_the_same_outcome_from_its_rows(name):
    stored = case_document(recording_case(name))
    outcomes = [incident.pop("outcome") for incident in stored["summary"]["incidents"]]
    assert [msgspec.to_builtins(each.outcome) for each in parse_document(stored).summary.incidents] == outcomes


def test_an_outage_that_only_a_ticket_states_ends_when_the_ticket_says():
    case = ticket_case("deployment-loses-page")
    outcome = leading_incident(case).outcome
    assert (outcome.status, outcome.basis, time_of_day(outcome.end)) == ("reported_over", "reported", "02:06:00")
