"""Each divergence rule (a to l) has a fixture that triggers it, its finding, and a similar fixture that does not
trigger it.
"""

from __future__ import annotations

from typing import NamedTuple

import pytest
from support.bundles.pve import EPOCH, case, fired, job, state, tree, vm

ZFS = "local-zfs:vm-100-disk-0,size=32G"
DISK, SECOND = "rpool/data/vm-100-disk-0", "rpool/data/vm-100-disk-1"
STATE = "alpha/var/lib/pve-manager/pve-replication-state.json"
LOG = "alpha/var/log/pve/replicate/100-0"
DAY = 86_400
LATER = f"rpool/data/vm-9-disk-0@later\t4444444444444444444\t{EPOCH + DAY}\n"
G1, G2 = "1111111111111111111", "2222222222222222222"


class Letter(NamedTuple):
    """Return `lists` if the letter appears in an interval built from lists. Otherwise it comes from the logs."""

    rule: str
    fires: dict[str, str]
    neighbour: dict[str, str]
    lists: bool = True


def snap(epoch, guid=G1, dataset=DISK):
    return f"{dataset}@__replicate_100-0_{epoch}__\t{guid}\t{epoch + 1}\n"


def listed(alpha, beta, **more):
    guest = vm(scsi0=ZFS, scsi1=f"local-zfs:{SECOND.rpartition('/')[2]}")
    return {**tree(guest, jobs=job()), "alpha/zfs-snap.txt": alpha + LATER, "beta/zfs-snap.txt": beta + LATER, **more}


def dated(theirs):
    """Lists without GUIDs."""
    return listed("", "") | {
        "alpha/zfs-snap.txt": f"{DISK}@a\t{EPOCH}\n" * 2,
        "beta/zfs-snap.txt": f"{DISK}@a\t{theirs}\n" * 2,
    }


def written(size):
    command = "root@beta:~# zfs list -Hp -o name,used,written\n"
    return {
        **tree(vm(scsi0=ZFS), jobs=job()),
        "beta/zfs.txt": f"{command}{DISK}\t8715763712\t{size}\n{DISK}9\t8715763712\t0\n",
    }


def copied(dataset, **more):
    head = "NAME                       USED  AVAIL     REFER  MOUNTPOINT\n"
    return {
        **tree(vm(scsi0=ZFS), resources=None, **more),
        "beta/zfs-list.txt": f"{head}{dataset}  8.12G   120G     8.01G  -\n",
    }


def run(line, end="end replication job"):
    stamp = "2026-03-14 01:00:0"
    return {
        LOG: f"{stamp}2 100-0: start replication job\n{stamp}2 100-0: guest => VM 100, running => 2291\n{stamp}3 100-0: {line}\n{stamp}5 100-0: {end}\n"
    }


MANUAL = f"{DISK}@by_hand\t{G2}\t{EPOCH}\n"
FAILED = "end replication job with error: command 'set -o pipefail && pvesm export' failed: exit code 1"
SEEN = state(last=EPOCH - DAY, seen=EPOCH + 7200)

LETTERS = {
    "a": Letter("replica-diverged", listed(snap(EPOCH), snap(EPOCH - DAY, G2)), listed(snap(EPOCH), snap(EPOCH))),
    "b": Letter("replica-diverged", listed(snap(EPOCH), snap(EPOCH, G2)), listed(snap(EPOCH), snap(EPOCH))),
    "c": Letter("replica-diverged", dated(EPOCH + 50), dated(EPOCH)),
    "d": Letter(
        "replica-has-own-snapshot",
        listed(snap(EPOCH - DAY), snap(EPOCH - DAY) + MANUAL),
        listed(snap(EPOCH - DAY) + MANUAL, snap(EPOCH - DAY) + MANUAL),
    ),
    "e": Letter(
        "disks-of-different-times",
        listed(*(snap(EPOCH - DAY) + snap(EPOCH, G1, SECOND),) * 2),
        listed(*(snap(EPOCH) + snap(EPOCH, G1, SECOND),) * 2),
    ),
    "f": Letter(
        "recorded-run-is-missing",
        listed(snap(EPOCH) + snap(EPOCH - DAY), snap(EPOCH - DAY), **{STATE: state()}),
        listed(snap(EPOCH), snap(EPOCH), **{STATE: state()}),
    ),
    "g": Letter(
        "copy-newer-than-recorded",
        listed(snap(EPOCH), snap(EPOCH), **{STATE: SEEN}),
        listed(snap(EPOCH), snap(EPOCH), **{STATE: state(last=EPOCH - DAY)}),
    ),
    "h": Letter("orphan-volume", copied(DISK), copied(DISK, jobs=job())),
    "i": Letter(
        "no-common-snapshot",
        run("cannot receive incremental stream: most recent snapshot of rpool/data/vm-100-disk-0 does not", FAILED),
        run(
            "incremental sync 'local-zfs:vm-100-disk-0' (__replicate_100-0_1773449100__ => __replicate_100-0_1773450000__)"
        ),
        lists=False,
    ),
    "j": Letter(
        "copy-in-the-way",
        run("cannot receive new filesystem stream: destination 'rpool/data/vm-100-disk-0' exists", FAILED),
        run("full sync 'local-zfs:vm-100-disk-0' (__replicate_100-0_1773450000__)"),
        lists=False,
    ),
    "k": Letter("replica-was-written-to", written(57344), written(0)),
    "l": Letter(
        "newer-data-on-old-node",
        listed(snap(EPOCH - DAY), snap(EPOCH) + snap(EPOCH - DAY)),
        listed(snap(EPOCH), snap(EPOCH)),
    ),
}

SIGNS = {
    "repl-no-common-base": "100-0: got unexpected replication job error - No common base snapshot on volume(s) local-zfs:vm-100-disk-0",
    "repl-no-common-base-old": "100-0: got unexpected replication job error - No common base to restore the job state",
    "zfs-recv-not-match": "cannot receive incremental stream: most recent snapshot of rpool/data/vm-100-disk-0 does not",
    "zfs-send-no-incsource": "incremental source (__replicate_100-0_1__) does not exist",
    "pvesm-import-nobase": "base snapshot 'rpool/data/vm-100-disk-0@__replicate_100-0_1773449100__' doesn't exist",
    "repl-expected-missing": "expected snapshot __replicate_100-0_1773449100__ not present for local-zfs:vm-100-disk-0, not removing others",
}
"""Rule i has more texts than one: those of the tools, each alone in the log of a run."""


def letters(files):
    intervals = case(files, rules=False).history.intervals
    return {
        each.fields["rule"]
        for each in intervals
        if each.state in ("diverged", "orphan") and each.fields.get("present") != "unknown"
    }


def test_the_table_contains_every_letter():
    assert "".join(sorted(LETTERS)) == "abcdefghijkl"


@pytest.mark.parametrize("letter", LETTERS)
def test_a_letter_fires(letter):
    told = LETTERS[letter]
    assert not told.lists or letter in letters(told.fires)
    assert told.rule in fired(told.fires)


@pytest.mark.parametrize("letter", LETTERS)
def test_a_similar_fixture_does_not_trigger_the_rule(letter):
    told = LETTERS[letter]
    assert letter not in letters(told.neighbour)
    assert told.rule not in fired(told.neighbour)


@pytest.mark.parametrize("sign", SIGNS)
def test_the_tools_own_words_for_divergence(sign):
    assert "no-common-snapshot" in fired(run(SIGNS[sign], FAILED))


def test_the_only_copy_is_not_a_forgotten_copy():
    """The guest's own node lists its pool without the disk: then the copy elsewhere is what is left of it."""
    files = copied(DISK) | {
        "alpha/zfs-list.txt": "NAME  USED  AVAIL  REFER  MOUNTPOINT\nrpool/data  1G  1G  1G  /rpool/data\n"
    }
    assert letters(files) == set()


def test_a_forgotten_lvm_volume_is_reported_too():
    lvs = "  LV            VG  Attr       LSize\n  vm-100-disk-0 pve Vwi-aotz--  32.00g\n"
    files = tree(
        vm(scsi0="local-lvm:vm-100-disk-0"),
        resources=None,
        **{"alpha__lvs.txt": lvs + "  root pve -wi-ao---- 96.00g\n", "beta__lvs.txt": lvs},
    )
    assert letters(files) == {"h"}
    files["alpha/lvs.txt"] = "  LV            VG  Attr       LSize\n  root pve -wi-ao---- 96.00g\n"
    assert letters(files) == set()


@pytest.mark.parametrize(
    ("resources", "rule"),
    [("vm: 100\n\tstate started\n", "foreign-copy-would-start"), ("vm: 100\n\tstate ignored\n", "orphan-volume")],
)
def test_a_forgotten_copy_is_reported_once_whether_or_not_ha_would_start_it(resources, rule):
    files = {**copied(DISK), "alpha/etc/pve/ha/resources.cfg": resources}
    assert fired(files) & {"foreign-copy-would-start", "orphan-volume"} == {rule}


@pytest.mark.parametrize(
    ("settings", "failures", "expected"),
    [
        ("\tschedule */15\n", 0, ", scheduled for 2027-01-01 07:15:00 UTC,"),
        ("\tschedule mon 2:30\n", 0, ", scheduled for 2027-01-04 01:30:00 UTC,"),
        ("\tschedule mon 2:30\n", 2, ", scheduled for 2027-01-01 07:10:00 UTC,"),
        ("\tschedule *-*-01 2:30\n", 0, ""),
    ],
)
def test_without_pvesr_status_the_next_run_follows_from_the_state_file(settings, failures, expected):
    friday_at_7_utc = 1798786800
    files = {
        **LETTERS["d"].fires,
        STATE: state(last=EPOCH - DAY, seen=friday_at_7_utc, failures=failures),
        "alpha/etc/timezone": "Europe/Berlin\n",
    }
    (jobs,) = (path for path in files if path.endswith("replication.cfg"))
    files[jobs] = f"local: 100-0\n\ttarget beta\n\tsource alpha\n{settings}"
    (summary,) = (finding.summary for finding in case(files).findings if finding.rule == "replica-has-own-snapshot")
    assert f"The next replication run{expected} destroys it" in summary


def test_the_next_run_is_named_as_the_deadline_for_a_snapshot_on_the_replica():
    status = (
        "JobID      Enabled    Target                LastSync             NextSync   Duration  FailCount State\n"
        "100-0      Yes        local/beta  2026-01-01_06:30:05  2027-01-01_07:00:00   3.810000          0 OK\n"
    )
    files = {**LETTERS["d"].fires, STATE: SEEN, "alpha/pvesr-status.txt": status}
    findings = case(files).findings
    (summary,) = (each.summary for each in findings if each.rule == "replica-has-own-snapshot")
    assert "The next replication run, scheduled for 2027-01-01 07:00:00 UTC, destroys it" in summary
