"""What the report says about a guest that was paused, was left stopped, or did not start."""

import pytest
from support.bundles.collected_state import DAY, case_of, log, output
from support.checks.case_facts import headline_gives_cause, leading_incident, missing_from, other_problems
from support.checks.invariants import SUMMARY_CHECKS

from pveforensics.case.document import make_document
from pveforensics.report.story.compose import StoryReport
from pveforensics.report.terminal import terminal_answer
from pveforensics.timebase import SECOND, parse_moment

START = parse_moment(f"{DAY}T09:30:00Z")
CONFIGURATION = "cores: 1\nmemory: 512\nonboot: 1\nscsi0: ssd:100/vm-100-disk-0.qcow2,size=8G\n"
ISO = "local:iso/setup.iso"


def clock(second):
    return START.plus(second).iso()[11:19]


def task(second, kind, result="OK", user="root@pam", vmid=100):
    began = START.us // SECOND + second
    upid = f"UPID:oak:{began % 65536:08X}:{(second + 9000) * 100:08X}:{began:08X}:{kind}:{vmid}:{user}:"
    messages = (f"starting task {upid}", f"end task {upid} {result}")
    return [(second, f"pvedaemon[900]: <{user}> {message}") for message in messages]


def collection(second):
    return [
        (second, f"sshd[{second + 2000}]: Accepted publickey for root from 192.0.2.9 port 40022 ssh2"),
        (second + 2, "systemd[1]: Started systemd-timedated.service - Time & Date Service."),
        (second + 20, f"sshd[{second + 2000}]: pam_unix(sshd:session): session closed for user root"),
    ]


def requests(*calls):
    rows = (
        f"time={START.us // SECOND + second}\tuser=ops@pve\tmethod={method}\tpath=nodes/oak/{path}\tstatus=200\n"
        for second, method, path in calls
    )
    return {"oak/commands/web-changes.txt": output("query web_changes", "".join(rows), at=clock(900))}


def analyzed(folder, lines, files=()):
    logged = (f"{clock(second)} {text}" for second, text in (*task(-900, "qmstart"), *lines))
    listing = "      VMID NAME  STATUS     MEM(MB)    BOOTDISK(GB) PID\n       100 web   running    512   8.00 0\n"
    bundle = {
        "oak/var/log/syslog": log(*logged, until=clock(900)),
        "oak/etc/pve/nodes/oak/qemu-server/100.conf": CONFIGURATION,
        "oak/commands/qm-list.txt": output("qm list", listing, at=clock(900)),
    }
    case = case_of(folder, bundle | dict(files))
    assert [(check.__name__, fault) for check in SUMMARY_CHECKS for fault in check(case)] == []
    return case


def screen_of(case):
    return " ".join(terminal_answer(make_document(case), width=100).split())


STOP_AND_START = [*task(300, "qmstop", user="ci@pve"), *task(600, "qmstart", user="ops@pve")]
OUTAGE = [*task(-500, "qmshutdown"), *task(-495, "qmstart", "bridge 'vmbr7' does not exist"), *task(-300, "qmstart")]


@pytest.mark.parametrize("before", [[], collection(0), collection(400)])
def test_an_undone_stop_leads_if_nothing_failed(tmp_path, before):
    case = analyzed(tmp_path, sorted([*before, *STOP_AND_START], key=lambda line: line[0]))
    assert (leading_incident(case).kind, case.downtimes[-1].duration_s) == ("guest-started-again", 300)
    assert missing_from(case.summary.headline, "5 min", "ci@pve") == []
    assert "ops@pve" in screen_of(case)
    assert [state.guest for state in case.at_end.guests if state.state != "running"] == []
    assert other_problems(case) == []
    assert (case.repairs, case.summary.status) == ((), "no_failure")
    assert (case.downtimes[-1].planned, case.downtimes[-1].incident) == (True, case.summary.incident)


def test_the_row_of_an_undone_stop_does_not_claim_that_it_was_planned(tmp_path):
    report = StoryReport(make_document(analyzed(tmp_path, STOP_AND_START)))
    assert [row.effect for row in report.story.impact] == ["Down (requested)"]


def test_service_is_not_restored_before_the_start_that_ended_the_outage(tmp_path):
    failed_reboot = task(300, "qmreboot", "VM quit/powerdown failed - got timeout")
    case = analyzed(tmp_path, [*failed_reboot, *task(400, "qmstop"), *task(420, "qmstart")])
    incident = leading_incident(case)
    assert incident.milestones.restored.us == incident.end.us == START.plus(420).us


@pytest.mark.parametrize("collected", [[], collection(-400), collection(0), collection(400)])
def test_an_undone_stop_displaces_no_outage_whenever_bundles_were_collected(tmp_path, collected):
    case = analyzed(tmp_path, sorted([*OUTAGE, *collected, *STOP_AND_START], key=lambda line: line[0]))
    kinds = {incident.rank: incident.kind for incident in case.summary.incidents}
    assert kinds == {1: "guest-start-failed", 2: "guest-started-again"}
    assert "ci@pve" not in screen_of(case).partition("Other downtime")[0]


def test_a_guest_that_the_boot_left_out_leads_after_its_manual_start(tmp_path):
    stop = [(second, text.replace("pvedaemon", "pve-guests")) for second, text in task(2, "qmshutdown")]
    lines = [(0, "systemd-logind[700]: System is rebooting."), *stop, (20, "systemd-journald[3]: Journal stopped")]
    lines += [(60, "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP"), *collection(300)]
    files = {"oak/etc/pve/nodes/oak/qemu-server/100.conf": CONFIGURATION.replace("onboot: 1", "onboot: 0")}
    case = analyzed(tmp_path, [*lines, *task(602, "qmstart", user="ops@pve")], files)
    assert (leading_incident(case).kind, case.downtimes[-1].duration_s) == ("guest-started-again", 600)
    assert "Start at boot" in leading_incident(case).cause.brief
    assert headline_gives_cause(case)
    assert "ops@pve" in screen_of(case)


def test_the_deletion_of_a_missing_image_is_the_cause_and_an_unrelated_edit_is_none(tmp_path):
    lines = [*task(0, "qmshutdown"), (3, "pvedaemon[900]: <root@pam> update VM 100: -memory 512")]
    lines += [*task(5, "qmstart", f"volume '{ISO}' does not exist"), *task(100, "qmstart")]
    deletions = ((-60, "DELETE", f"storage/local/content/{volume}") for volume in (ISO, "local:iso/other.iso"))
    case = analyzed(tmp_path, lines, requests(*deletions))
    relevant = [(change.subject, change.actor, change.role) for change in case.history.changes if change.incident]
    assert relevant == [(f"volume:{ISO}", "ops@pve", "cause")]


def test_the_edit_that_named_a_missing_bridge_is_the_cause(tmp_path):
    lines = [*task(0, "qmshutdown"), (3, "pvedaemon[900]: <ops@pve> update VM 100: -net1 virtio,bridge=vmbr7")]
    lines += [*task(5, "qmstart", "bridge 'vmbr7' does not exist"), *task(100, "qmstart")]
    case = analyzed(tmp_path, lines)
    assert [(change.key, change.role) for change in case.history.changes if change.incident] == [("net1", "cause")]


def test_both_edges_of_a_lock_that_was_left_behind_are_bounds(tmp_path):
    failed = task(100, "qmdelsnapshot", "zfs error: cannot destroy snapshot tank/vm-100-disk-0@a: dataset is busy")
    refused = task(300, "qmstart", "VM is locked (snapshot-delete)")
    repair = [*task(400, "qmdelsnapshot"), *task(500, "qmstart")]
    case = analyzed(tmp_path, [*task(50, "qmstop"), *failed, *refused, *repair])
    (lock,) = (row for row in case.outages if row.subject == "lock:vm:100")
    assert (lock.start.us, lock.end.us) == (START.plus(300).us, START.plus(400).us)
    assert (lock.start_bound, lock.end_bound, lock.bound) == ("latest", "latest", "about")


@pytest.mark.parametrize(("vmids", "pronoun"), [([100], "it"), ([100, 101], "them")])
def test_the_reason_of_a_stop_agrees_with_the_number_of_guests(tmp_path, vmids, pronoun):
    steps = [(second + vmid, kind, vmid) for second, kind in ((0, "qmstop"), (400, "qmstart")) for vmid in vmids]
    lines = [line for second, kind, vmid in steps for line in task(second, kind, vmid=vmid)]
    files = {f"oak/etc/pve/nodes/oak/qemu-server/{vmid}.conf": "cores: 1\nmemory: 512\nonboot: 1\n" for vmid in vmids}
    assert missing_from(leading_incident(analyzed(tmp_path, lines, files)).headline, f"stopped {pronoun}") == []


@pytest.mark.parametrize(("off_since", "is_of_lock"), [(280, True), (-800, False)])
def test_a_lock_owns_the_downtime_of_a_guest_whose_restart_it_refused(tmp_path, off_since, is_of_lock):
    killed = task(-850, "qmsnapshot", "unexpected status")
    ended = (off_since, "systemd[1]: 100.scope: Deactivated successfully.")
    refused = task(300, "qmstart", "VM is locked (snapshot)")
    files = {"oak/etc/pve/nodes/oak/qemu-server/100.conf": CONFIGURATION.replace("onboot: 1\n", "")}
    case = analyzed(tmp_path, [*killed, ended, *refused, *task(500, "qmstart")], files)
    rows = {row.subject: row for row in case.outages}
    assert (rows["vm:100"].incident == rows["lock:vm:100"].incident) is is_of_lock


@pytest.mark.parametrize(
    ("lock", "holder"),
    [
        ("snapshot", task(200, "qmsnapshot", "unexpected status")),
        (
            "backup",
            [
                (200, "pvescheduler[950]: INFO: Starting Backup of VM 100 (qemu)"),
                (330, "pvescheduler[950]: INFO: Finished Backup of VM 100 (00:02:10)"),
            ],
        ),
    ],
)
def test_a_lock_that_is_younger_than_a_downtime_does_not_own_it(tmp_path, lock, holder):
    ended = (-400, "systemd[1]: 100.scope: Deactivated successfully.")
    refused = task(300, "qmstart", f"VM is locked ({lock})")
    files = {"oak/etc/pve/nodes/oak/qemu-server/100.conf": CONFIGURATION.replace("onboot: 1\n", "")}
    case = analyzed(tmp_path, [ended, *holder, *refused, *task(800, "qmstart")], files)
    assert [row.incident for row in case.outages if row.subject == "vm:100"] == [None]
