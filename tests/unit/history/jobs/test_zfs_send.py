"""Transfers of syncoid, znapzend, pve-zsync and `zfs send`: what failed, whether it is over, and the advice."""

import re

import pytest
from support.bundles.pve import findings_of

DIVERGED, FAILED = "zfs-send-diverged", "zfs-send-failed"
NO_COMMON = "CRITICAL ERROR: Target cold/vm-120-disk-0 exists but has no snapshots matching with tank/vm-120-disk-0!"
MODIFIED = "cannot receive incremental stream: destination cold/vm-120-disk-0 has been modified"
ZSYNC = (
    "Job --source 120 --name daily got an ERROR!!!",
    "COMMAND:",
    "zfs send -- tank/vm-120-disk-0@rep_daily_2 | ssh -o 'BatchMode=yes' root@vault -- zfs recv -F -- cold/vm-120-disk-0",
    "GET ERROR:",
    "cannot receive new filesystem stream: destination has snapshots (eg. cold/vm-120-disk-0@rep_daily_1)",
)
ZNAPZEND = (
    "sending snapshots from tank/vm-120-disk-0 to root@vault:cold/vm-120-disk-0",
    "ERROR: snapshot(s) exist on destination, but no common found on source and destination clean up destination",
)


def logged(time, program, *messages):
    return "".join(f"2026-03-14T{time}+00:00 alpha {program}[900]: {message}\n" for message in messages)


def syslog(*parts):
    return {"alpha/var/log/syslog": "".join(parts) + logged("09:00:00", "CRON", "(root) CMD (true)")}


def sending(vmid):
    return f"Sending incremental tank/vm-{vmid}-disk-0@hourly_1 ... hourly_2 (~ 4 KB):"


@pytest.mark.parametrize(
    "files",
    [
        syslog(logged("02:00:00", "syncoid", NO_COMMON)),
        syslog(logged("02:00:00", "znapzend", *ZNAPZEND)),
        syslog(logged("02:00:00", "pve-zsync", *ZSYNC)),
        syslog(logged("02:00:00", "nightly.sh", MODIFIED)),
        {"paste.txt": f"root@alpha:~# zfs send -i @1 tank/vm-120-disk-0@2 | zfs recv cold/vm-120-disk-0\n{MODIFIED}\n"},
    ],
)
def test_every_tool_gives_one_finding_with_safe_advice(files):
    (finding,) = findings_of(DIVERGED, files)
    assert finding.guests == ("vm:120",)
    assert "cold/vm-120-disk-0" in finding.summary
    assert not any(re.search("pvesr|destroy|rollback|recv|force", remedy.command) for remedy in finding.remedies)


@pytest.mark.parametrize("rule", ["zsync-failed", "copy-in-the-way"])
def test_a_diverged_replica_is_not_reported_twice(rule):
    assert not findings_of(rule, syslog(logged("02:00:00", "pve-zsync", *ZSYNC)))


def test_the_built_in_replication_keeps_its_finding_next_to_a_tool():
    files = syslog(
        logged("02:00:00", "syncoid", NO_COMMON), logged("02:00:00", "pvescheduler", MODIFIED.replace("120", "130"))
    )
    assert [finding.guests for finding in findings_of("no-common-snapshot", files)] == [("vm:130",)]


@pytest.mark.parametrize(
    ("time", "later", "is_over"),
    [
        ("03:00:00", [sending(120)], True),
        ("03:00:00", [sending(121)], False),
        ("03:00:00", [sending(120), MODIFIED], False),
        ("02:00:09", [sending(120)], False),
    ],
)
def test_only_a_later_run_of_the_same_dataset_ends_the_failure(time, later, is_over):
    files = syslog(logged("02:00:00", "syncoid", NO_COMMON), logged(time, "syncoid", *later))
    (finding,) = findings_of(DIVERGED, files)
    assert (finding.end is not None) == is_over


def test_a_failed_transfer_quotes_the_receiver_and_not_the_broken_pipe():
    errors = (
        "warning: cannot send 'tank/vm-120-disk-0@2': Broken pipe",
        "cannot receive incremental stream: out of space",
    )
    (finding,) = findings_of(FAILED, syslog(logged("02:00:00", "syncoid", sending(120), *errors)))
    assert "out of space" in finding.summary


@pytest.mark.parametrize(("runs", "guests"), [(2, []), (3, [("vm:120",)])])
def test_a_busy_target_is_a_failure_only_if_it_stays_busy(runs, guests):
    busy = "WARNING: Cannot sync now: cold/vm-120-disk-0 is already target of a zfs receive process."
    files = syslog(*(logged(f"0{6 + run}:00:00", "syncoid", busy) for run in range(runs)))
    assert [finding.guests for finding in findings_of(FAILED, files)] == guests
