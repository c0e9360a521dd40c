"""Newer data that a rename has saved is read through a clone, and a return to it is left to the administrator."""

import re
import shlex

import pytest
from msgspec.structs import replace
from support.shared_cases import recording_case

from pveforensics.authoring.run_examples import case_of_example
from pveforensics.rulepack import load_pack

SAVE, READ, RETURN = "newer-data-on-replica", "read-saved-data", "return-to-saved-data"
PACK = load_pack()
# Replication treats every volume with such a name as a disk of that guest.
OWNED = re.compile(r"/(vm|subvol)-\d+-[^/]*$")
VM_AND_CONTAINER = {
    "beta/var/log/daemon.log": (
        "Mar 14 01:10:50 beta pve-ha-crm[2061]: service 'ct:200': state changed from 'started' to 'fence'\n"
        "Mar 14 01:12:00 beta pve-ha-crm[2061]: recover service 'ct:200' from fenced node 'alpha' to node 'beta'\n"
        "Mar 14 01:12:00 beta pve-ha-crm[2061]: service 'ct:200': state changed from 'recovery' to 'started'  (node = beta)\n"
    ),
    "alpha/etc/pve/ha/resources.cfg": "vm: 100\n\tstate started\n\nct: 200\n\tstate started\n",
    "alpha/etc/pve/nodes/beta/qemu-server/100.conf": (
        "efidisk0: local-zfs:vm-100-disk-1,size=1M\nscsi0: local-zfs:vm-100-disk-0,size=1G\n"
    ),
    "alpha/etc/pve/nodes/beta/lxc/200.conf": (
        "rootfs: local-zfs:subvol-200-disk-0,size=1G\nmp0: local-zfs:subvol-200-disk-1,mp=/srv,size=1G\n"
    ),
    "alpha/etc/pve/replication.cfg": (
        "local: 100-0\n\ttarget alpha\n\tsource beta\n\nlocal: 100-1\n\ttarget gamma\n\tsource beta\n\n"
        "local: 200-0\n\ttarget alpha\n\tsource beta\n"
    ),
}
LAST_SYNC = "__replicate_100-0_1773450000__\t1111111111111111111\t1773450001"
FULL_SYNC = "__replicate_100-0_1773453600__\t2222222222222222222\t1773453601"


def recovered(files):
    example = next(procedure for procedure in PACK.procedures if procedure.id == READ).examples[0]
    return case_of_example(replace(example, files=files), PACK)


def renamed(*saved, files=None):
    """Return the case of VM 100 after a full sync to alpha, which also has these volumes."""
    snapshots = [f"{name}@{LAST_SYNC}" for name in saved] + [f"vm-100-disk-{n}@{FULL_SYNC}" for n in (0, 1)]
    config = "alpha/etc/pve/nodes/beta/qemu-server/100.conf"
    return recovered(
        {
            config: VM_AND_CONTAINER[config],
            "alpha/etc/pve/replication.cfg": "local: 100-0\n\ttarget alpha\n\tsource beta\n",
            "alpha/zfs-snapshots.txt": "".join(f"rpool/data/{snapshot}\n" for snapshot in snapshots),
            **(files or {}),
        }
    )


def repairs_of(case, procedure):
    return [repair for repair in case.repairs if repair.procedure == procedure]


def commands(repair, beginning):
    """Return the node and the words of each command with this beginning."""
    parts = ((step.node, part) for step in repair.steps for part in (step.command or "").split(" && "))
    return [(node, shlex.split(part)) for node, part in parts if part.startswith(beginning)]


@pytest.fixture(scope="module")
def case():
    return recovered(VM_AND_CONTAINER)


def test_reading_follows_the_steps_that_protect_the_data(case):
    (save,), (read,) = repairs_of(case, SAVE), repairs_of(case, READ)
    assert case.repairs[0] is save
    assert save.id in read.requires
    saved = [(node, f"{words[-1]}@rescue") for node, words in commands(save, "zfs rename")]
    assert len(saved) == 4
    assert sorted((node, words[-2]) for node, words in commands(read, "zfs clone")) == sorted(saved)


def test_reading_destroys_only_what_it_has_created_and_replication_owns_none_of_that(case):
    (read,) = repairs_of(case, READ)
    created = {words[-1] for _, words in commands(read, "zfs snapshot") + commands(read, "zfs clone")}
    assert len(created) == 8
    assert sorted(words[2:] for _, words in commands(read, "zfs destroy")) == [[name] for name in sorted(created)]
    assert not any(map(OWNED.search, created))


def test_only_the_clone_of_a_container_is_read_only_because_a_vm_must_replay_its_journal(case):
    (read,) = repairs_of(case, READ)
    clones = {(words[-1].split("-")[2], "readonly=on" in words) for _, words in commands(read, "zfs clone")}
    assert clones == {("100", False), ("200", True)}


def test_a_guest_is_stopped_only_in_an_alternative_of_its_own(case):
    stopping = [repair for repair in case.repairs if commands(repair, ("qm shutdown", "pct shutdown"))]
    assert sorted(repair.guests for repair in stopping) == [("ct:200",), ("vm:100",)]
    assert {repair.alternative_to for repair in stopping} == {repairs_of(case, READ)[0].goal}
    assert not any(repair.immediate for repair in stopping)
    assert not any("shutdown" in step.remedy.command for step in case.steps)


def test_a_return_holds_every_job_and_keeps_the_current_disks_on_every_node(case):
    (back,) = (repair for repair in repairs_of(case, RETURN) if repair.guests == ("vm:100",))
    assert [words[-1] for _, words in commands(back, "pvesr disable")] == ["100-0", "100-1"]
    assert [(node, words[-1]) for node, words in commands(back, "pvesr enable")] == [
        ("alpha", "100-0"),
        ("alpha", "100-1"),
    ]
    renames = [
        (node, *(bool(OWNED.search(name)) for name in words[2:])) for node, words in commands(back, "zfs rename")
    ]
    assert renames == 2 * [("alpha, beta and gamma", True, False)] + 2 * [("alpha", False, True)]
    assert not commands(back, "zfs destroy")


@pytest.mark.parametrize("prefix", ["old-", "old-2-"])
def test_after_the_rename_the_efi_disk_returns_with_the_data(prefix):
    case = renamed(f"{prefix}vm-100-disk-0", f"{prefix}vm-100-disk-1", "old-3-vm-100-disk-1")
    assert not repairs_of(case, SAVE)
    assert len(repairs_of(case, READ)) == 1
    (back,) = repairs_of(case, RETURN)
    returned = [words[2:] for node, words in commands(back, "zfs rename") if node == "alpha"]
    assert returned == [[f"rpool/data/{prefix}vm-100-disk-{n}", f"rpool/data/vm-100-disk-{n}"] for n in (0, 1)]


@pytest.mark.parametrize("saved", [(), ("copy-of-vm-100-disk-0",), ("old-vm-100-disk-0-replaced",)])
def test_no_steps_are_given_for_data_that_is_gone_or_has_a_name_of_unknown_meaning(saved):
    case = renamed(*saved)
    assert any(finding.rule == "newer-data-set-aside" for finding in case.findings) == bool(saved)
    assert not repairs_of(case, READ) + repairs_of(case, RETURN)


def test_a_recorded_rename_gets_both_ways_to_use_its_data():
    case = recording_case("manual-recovery")
    assert repairs_of(case, READ)
    assert repairs_of(case, RETURN)


def test_saved_data_does_not_hold_up_the_return_of_its_guest_to_ha():
    files = {
        "alpha/etc/pve/ha/resources.cfg": "vm: 101\n\tstate started\n",
        "beta/var/log/daemon.log": "Mar 14 01:13:00 beta pve-ha-crm[2061]: removing stale service 'vm:100' (no config)\n",
    }
    case = renamed("old-vm-100-disk-0", files=files)
    assert repairs_of(case, READ)
    assert repairs_of(case, "leftover-ha-guest")
