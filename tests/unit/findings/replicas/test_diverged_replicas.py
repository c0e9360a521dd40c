"""Replicas and their sources: divergence rules a to l, jobs that do not keep up, data that came back old."""

from __future__ import annotations

import pytest
from support.bundles.pve import EPOCH, case, job, state, tree, vm

from pveforensics.setup.schedules import longest_interval

ZFS = "local-zfs:vm-100-disk-0,size=32G"
DISK, SECOND = "rpool/data/vm-100-disk-0", "rpool/data/vm-100-disk-1"
STATE = "alpha/var/lib/pve-manager/pve-replication-state.json"
DAY = 86_400
LATER = f"rpool/data/vm-9-disk-0@later\t4444444444444444444\t{EPOCH + DAY}\n"
"""Shows that a list was made a day later."""

G1, G2 = "1111111111111111111", "2222222222222222222"


def snap(epoch, guid=G1, dataset=DISK):
    return f"{dataset}@__replicate_100-0_{epoch}__\t{guid}\t{epoch + 1}\n"


def lists(alpha, beta, *, later=LATER, **more):
    return {
        **tree(vm(scsi0=ZFS, scsi1=f"local-zfs:{SECOND.rpartition('/')[2]}"), jobs=job()),
        "alpha/zfs-snap.txt": alpha + later,
        "beta/zfs-snap.txt": beta + later,
        **more,
    }


def rules(files):
    found = [each for each in case(files, rules=False).history.intervals if each.state == "diverged"]
    return {(each.fields["rule"], each.fields["present"]) for each in found}


NEVER = {STATE: state(last=0, seen=EPOCH)}

RULES = {
    "a": (lists(snap(EPOCH), snap(EPOCH - DAY, G2)), {("a", "yes")}),
    "a: the target has a dataset and no snapshot": (
        lists(snap(EPOCH), f"{DISK}@manual\t{G2}\t{EPOCH - DAY}\n"),
        {("a", "yes")},
    ),
    "a, lists of different times": (lists(snap(EPOCH), snap(EPOCH - 900, G2), later=""), {("a", "unknown")}),
    "a, the first run is still to come": (lists(snap(EPOCH), f"{DISK}@manual\t{G2}\t{EPOCH - DAY}\n", **NEVER), set()),
    "a, one in common": (lists(snap(EPOCH), snap(EPOCH)), set()),
    "b": (lists(snap(EPOCH), snap(EPOCH, G2)), {("b", "yes")}),
    "b, one of two is the same": (lists(snap(EPOCH) + snap(EPOCH - DAY), snap(EPOCH, G2) + snap(EPOCH - DAY)), set()),
    "d": (lists(snap(EPOCH - DAY), snap(EPOCH - DAY) + f"{DISK}@by_hand\t{G2}\t{EPOCH}\n"), {("d", "yes")}),
    "d, which the source has too": (
        lists(
            snap(EPOCH - DAY) + f"{DISK}@by_hand\t{G2}\t{EPOCH}\n",
            snap(EPOCH - DAY) + f"{DISK}@by_hand\t{G2}\t{EPOCH}\n",
        ),
        set(),
    ),
    "e": (
        lists(snap(EPOCH - DAY) + snap(EPOCH, G1, SECOND), snap(EPOCH - DAY) + snap(EPOCH, G1, SECOND)),
        {("e", "yes")},
    ),
    "e, a run may be under way": (
        lists(snap(EPOCH - DAY) + snap(EPOCH, G1, SECOND), snap(EPOCH - DAY) + snap(EPOCH, G1, SECOND), later=""),
        {("e", "unknown")},
    ),
    "f": (lists(snap(EPOCH) + snap(EPOCH - DAY), snap(EPOCH - DAY), **{STATE: state()}), {("f", "yes")}),
    "f, the recorded run arrived": (lists(snap(EPOCH), snap(EPOCH), **{STATE: state()}), set()),
    "g: a newer copy than recorded is usable": (
        lists(snap(EPOCH), snap(EPOCH), **{STATE: state(last=EPOCH - DAY)}),
        set(),
    ),
    "l": (lists(snap(EPOCH - DAY), snap(EPOCH) + snap(EPOCH - DAY)), {("l", "yes")}),
    "l, lists of different times": (lists(snap(EPOCH - 900), snap(EPOCH), later=""), {("l", "unknown")}),
}


@pytest.mark.parametrize("rule", RULES)
def test_rule(rule):
    files, expected = RULES[rule]
    assert rules(files) == expected


def test_rule_c_needs_exact_times():
    files = {**lists("", "", later="")}
    files |= {"alpha/zfs-snap.txt": f"{DISK}@a\t{EPOCH}\n" * 2, "beta/zfs-snap.txt": f"{DISK}@a\t{EPOCH + 50}\n" * 2}
    assert rules(files) == {("c", "yes")}


@pytest.mark.parametrize(("written", "found"), [("57344", {("k", "yes")}), ("0", set())])
def test_rule_k(written, found):
    command = "root@beta:~# zfs list -Hp -o name,used,written\n"
    files = {
        **tree(vm(scsi0=ZFS), jobs=job()),
        "beta/zfs.txt": f"{command}{DISK}\t8715763712\t{written}\n{DISK}9\t8715763712\t0\n",
    }
    assert rules(files) == found


def test_a_job_without_lists_or_state_claims_nothing():
    intervals = case(tree(vm(scsi0=ZFS), jobs=job()), rules=False).history.intervals
    assert not [each for each in intervals if each.state in ("diverged", "orphan", "stale", "failing")]


@pytest.mark.parametrize(
    ("last", "schedule", "level"),
    [
        (EPOCH - 3600, "*/15", "late"),
        (EPOCH - 3 * DAY, "*/15", "old"),
        (EPOCH - 1500, "*/15", None),
        (EPOCH - DAY, "22:00", None),
        (EPOCH - 3 * DAY, "22:00", "old"),
    ],
)
def test_a_job_that_is_late_for_its_schedule(last, schedule, level):
    files = {**tree(vm(scsi0=ZFS), jobs=job("beta", 0, f"schedule {schedule}")), STATE: state(last=last, seen=EPOCH)}
    found = [each.fields["level"] for each in case(files, rules=False).history.intervals if each.state == "stale"]
    assert found == ([level] if level else [])


@pytest.mark.parametrize(
    ("schedule", "seconds"),
    [
        ("*/15", 900),
        ("*:0/30", 1800),
        ("*/2:00", 7200),
        ("22:00", DAY),
        ("mon..fri 22:00", 3 * DAY),
        ("sat 22:00", 7 * DAY),
        ("2026-03-14", None),
        ("8..17,22:0/15", 9.25 * 3600),
        ("mon..fri 8:00", 3 * DAY),
        ("mon,thu 30", 3 * DAY + 3600),
        ("fri..mon 12:00", 4 * DAY),
        ("30/10", 2400),
        ("*", 60),
        ("sat", 7 * DAY),
        ("*/15:00:00", 15 * 3600),
        ("monthly", 31 * DAY),
        ("25:00", None),
        ("*-*-1 02:00", None),
        ("5/0", None),
    ],
)
def test_schedules(schedule, seconds):
    assert longest_interval(schedule) == seconds


CRM = """\
Mar 14 01:10:00 beta pve-ha-crm[2061]: node 'alpha': state changed from 'online' => 'unknown'
Mar 14 01:10:50 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
Mar 14 01:12:00 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'fence' to 'recovery'
Mar 14 01:12:00 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
Mar 14 01:12:00 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'recovery' to 'started'  (node = beta)
"""


def test_a_recovered_guest_has_data_of_the_last_run_before_its_node_was_lost():
    files = {
        **tree(vm(scsi0=ZFS), jobs=job(), home="beta"),
        STATE: state(last=EPOCH - 260, seen=EPOCH - 260),
        "beta/var/log/syslog": CRM,
    }
    history = case(files, rules=False).history
    (down,) = [each for each in history.intervals if each.state == "down" and each.subject.startswith("guest:")]
    (back,) = [each for each in history.intervals if each.state == "restored"]
    # The sync was 860 s before the loss, and a node that was only cut off runs for another minute.
    assert (down.fields["data_age_s"], down.fields["name"]) == ("920", "web")
    assert (back.fields["age"], back.fields["node_before"], back.fields["returned"]) == ("15 min 20 s", "alpha", "no")


@pytest.mark.parametrize(("seconds", "words"), [(3, "64 s"), (6, "67 s")])
def test_the_age_of_the_data_is_rounded_up_once_for_the_table_and_the_finding(seconds, words):
    synced = EPOCH + 600 - seconds
    files = {
        **tree(vm(scsi0=ZFS), jobs=job(), home="beta"),
        STATE: state(last=synced, seen=synced),
        "beta/var/log/syslog": CRM.replace("01:10:00", "01:10:00.300000"),
    }
    history = case(files, rules=False).history
    (down,) = [span for span in history.intervals if span.state == "down" and span.subject.startswith("guest:")]
    (back,) = [span for span in history.intervals if span.state == "restored"]
    assert (f"{down.fields['data_age_s']} s", back.fields["age"]) == (words, words)


def test_the_age_of_the_data_includes_the_time_for_which_the_node_may_have_run_after_its_last_line():
    boot = "Mar 14 01:20:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP\n"
    files = {
        **tree(vm(scsi0=ZFS), jobs=job(), home="beta"),
        STATE: state(last=EPOCH - 260, seen=EPOCH - 260),
        "alpha/var/log/syslog": "Mar 14 01:05:00 alpha CRON[77]: (root) CMD (true)\n" + boot,
        "beta/var/log/syslog": CRM,
    }
    (back,) = [span for span in case(files, rules=False).history.intervals if span.state == "restored"]
    assert back.fields["age"] == "14 min 20 s"


def test_a_run_after_the_loss_is_not_data_of_the_recovered_guest():
    files = {
        **tree(vm(scsi0=ZFS), jobs=job(), home="beta"),
        STATE: state(last=EPOCH + 9000),
        "beta/var/log/syslog": CRM,
    }
    (back,) = [each for each in case(files, rules=False).history.intervals if each.state == "restored"]
    assert back.fields["age"] == ""


def test_a_later_run_that_finds_no_common_snapshot_is_a_fault_of_its_own():
    error = "alpha pvescheduler[1501]: 100-0: got unexpected replication job error - "
    log = (
        f"Mar 14 01:00:05 {error}command 'pvesm export tank:vm-100-disk-0 zfs -' failed: got signal 9\n"
        f"Mar 14 01:05:05 {error}No common base snapshot on volume(s) tank:vm-100-disk-0\n"
    )
    found = case({"alpha/var/log/syslog": log})
    ongoing = [finding for finding in found.findings if finding.id in found.at_end.ongoing]
    assert [(finding.rule, finding.start.iso()[11:19]) for finding in ongoing] == [("no-common-snapshot", "01:05:05")]


@pytest.mark.parametrize(
    ("columns", "sizes", "snapshots"),
    [
        ("refer,written", "73728\t16384", f"{DISK}9@daily\t1111111111111111111\t{EPOCH}\n" * 2),
        ("refer,written", "3210253\t3152909", None),
        ("used,written", "8715763712\t2715763712", None),
    ],
)
def test_a_replica_without_snapshots_shows_no_writes_of_its_own(columns, sizes, snapshots):
    listing = f"root@beta:~# zfs list -Hp -o name,{columns}\n{DISK}\t{sizes}\n{DISK}9\t8715763712\t0\n"
    assert rules(tree(vm(scsi0=ZFS), jobs=job(), beta__zfs=listing, beta__snapshots=snapshots)) == set()
