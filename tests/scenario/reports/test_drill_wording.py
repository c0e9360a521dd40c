"""Statements of the first screen for which the report has no other key than their sentence. Each is here once."""

from typing import NamedTuple

import pytest
from support.recordings.drill_recordings import first_screen, verbose_summary


class Wording(NamedTuple):
    """A phrase, a drill whose first screen has it, and drills for which it would be false.

    A rewording fails on the first drill, so the check of the others cannot become empty unnoticed.
    """

    phrase: str
    drill: str
    not_in: tuple[str, ...] = ()


CAUSES = (
    Wording("did not resolve", "loopback-node-name"),
    Wording("file attributes", "backup-without-acls"),
    Wording("enabled by default", "no-kvm"),
    Wording("new disks without snapshots", "restored-guest-replica-renamed"),
    Wording("had left the cluster as planned", "two-nodes-shut-down"),
    Wording("the whole corosync network failed", "corosync-switch-rebooted"),
    Wording("of a later failure", "perl-module-reinstalled", ("iso-ejected-after-startall",)),
    Wording("likely because", "failing-lxc-hook", ("corosync-nic-renamed",)),
    Wording("for a reason that is not in the logs", "damaged-disk-after-power-loss"),
    Wording("may have been reset manually", "share-hangs-until-reset", ("power-cut",)),
)
EFFECTS = (
    Wording("created no backup", "backup-deadlock-stopped"),
    Wording("cut off the web interface and SSH", "bridge-port-corrected-by-reload"),
    Wording("Without pve-cluster, /etc/pve was unavailable", "pmxcfs-not-started-at-boot"),
    Wording("keeps the guest locked", "share-hangs-in-backup"),
    Wording("kept the guest locked", "share-hangs-until-reset"),
    Wording("regained its link once", "ipv6-only-with-few-services"),
    Wording("unknown whether pve1 can be reached", "lan-renumbered"),
    Wording("the management of the node", "nftables-without-web-port"),
    Wording("scheduled backups and replication", "scheduler-stopped", ("nftables-without-web-port",)),
    Wording("logged repeatedly before", "open-vswitch-in-userspace", ("link-flaps-then-stays-down",)),
    Wording("twice between", "corosync-switch-rebooted"),
)
RECOVERIES = (
    Wording("Now: Nothing. The logs show the recovery.", "power-cut"),
    Wording("Service was restored", "power-cut", ("restored-guest-replica-renamed",)),
    Wording("Also in these logs", "cluster-faults-repaired"),
    Wording("has been up again since", "reverse-proxy"),
    Wording("/etc/hosts now has a correct entry", "hosts-entry-restored"),
    Wording("had an uplink again by 21:08:44", "wrong-bridge-port-corrected"),
)
BEHIND_LONG_REPAIRS = (
    Wording("was interrupted", "backup-lock-removed", ("busy-snapshot-unlocked",)),
    Wording("VM 100", "new-router"),
    Wording("may be affected too", "new-router"),
    Wording("/etc/resolv.conf", "new-router"),
    Wording("last responded to a time request", "new-router"),
)
ADVICE = (
    Wording("suspend mode interrupts running guests", "backup-without-acls"),
    Wording("has started VM 102", "collected-before-fence"),
    Wording("Shut down the guests of pve1 yourself", "iso-ejected-after-startall"),
    Wording("is not intended", "nftables-without-web-port"),
    Wording("set kvm to 0", "no-kvm"),
    Wording("Do not unlock CT 200", "share-hangs-in-backup"),
    Wording("Power on pve2 and pve3", "two-nodes-shut-down"),
    Wording("Check the cable", "collected-before-fence", ("two-nodes-shut-down",)),
)


@pytest.mark.parametrize("wording", [*CAUSES, *EFFECTS, *RECOVERIES, *ADVICE], ids=lambda wording: wording.phrase)
def test_the_first_screen_says_it_where_it_is_true(wording):
    assert wording.phrase in first_screen(wording.drill)
    assert [name for name in wording.not_in if wording.phrase in first_screen(name)] == []


@pytest.mark.parametrize("wording", BEHIND_LONG_REPAIRS, ids=lambda wording: wording.phrase)
def test_a_story_that_yields_to_the_checks_before_a_restart_is_told_on_request(wording):
    assert "Add -v for what happened" in first_screen(wording.drill)
    assert wording.phrase in verbose_summary(wording.drill)
    assert [name for name in wording.not_in if wording.phrase in verbose_summary(name)] == []
