"""Statements of the top of the report for which the report has no other key than their sentence. Each is here once."""

from typing import NamedTuple

import pytest
from support.checks.case_facts import leading_incident, what_happened
from support.recordings.drill_recordings import first_screen
from support.shared_cases import recording_case


class Wording(NamedTuple):
    """A phrase, a drill whose report has it at the top, and drills for which it would be false.

    A rewording fails on the first drill, so the check of the others cannot become empty unnoticed.
    """

    phrase: str
    drill: str
    not_in: tuple[str, ...] = ()


CAUSES = (
    Wording("did not resolve", "loopback-node-name"),
    Wording("file attributes", "backup-without-acls"),
    Wording("had left the cluster cleanly", "two-nodes-shut-down"),
    Wording("all nodes lost corosync connectivity at once", "corosync-switch-rebooted"),
    Wording("likely because", "failing-lxc-hook", ("corosync-nic-renamed",)),
)
EFFECTS = (
    Wording("created no backup", "backup-deadlock-stopped"),
    Wording("cut off the web interface and SSH", "bridge-port-corrected-by-reload"),
    Wording("/etc/pve", "pmxcfs-not-started-at-boot"),
    Wording("keeps the guest locked", "share-hangs-in-backup"),
    Wording("regained its link once", "ipv6-only-with-few-services"),
    Wording("unknown whether pve1 can be reached", "lan-renumbered"),
    Wording("the management of the node", "nftables-without-web-port"),
    Wording("scheduled backups and replication", "scheduler-stopped", ("nftables-without-web-port",)),
    Wording("twice between", "corosync-switch-rebooted"),
)
RECOVERIES = (
    Wording("likely fixed when /etc/hosts was changed", "hosts-entry-restored"),
    Wording("likely fixed when /etc/network/interfaces was changed", "wrong-bridge-port-corrected"),
)
BESIDE_LONG_REPAIRS = (
    Wording("an interrupted backup left the lock behind", "backup-lock-removed", ("busy-snapshot-unlocked",)),
    Wording("VM 100", "new-router"),
    Wording("may be affected too", "new-router"),
    Wording("/etc/resolv.conf", "new-router"),
    Wording("last responded to a time request", "new-router"),
)
ADVICE = (
    Wording("suspend mode interrupts running guests", "backup-without-acls"),
    Wording("has started VM 102", "collected-before-fence"),
    Wording("is not intended", "nftables-without-web-port"),
    Wording("set kvm to 0", "no-kvm"),
    Wording("Do not unlock CT 200", "share-hangs-in-backup"),
    Wording("Power on pve2 and pve3", "two-nodes-shut-down"),
    Wording("Check the cable", "collected-before-fence", ("two-nodes-shut-down",)),
)
OUTSIDE_OF_THE_STORY = (Wording("Shut down the guests of pve1 yourself", "iso-ejected-after-startall"),)


@pytest.mark.parametrize(
    "wording", [*CAUSES, *EFFECTS, *RECOVERIES, *BESIDE_LONG_REPAIRS, *ADVICE], ids=lambda wording: wording.phrase
)
def test_the_first_screen_says_it_where_it_is_true(wording):
    assert wording.phrase in first_screen(wording.drill)
    assert [name for name in wording.not_in if wording.phrase in first_screen(name)] == []


@pytest.mark.parametrize("wording", OUTSIDE_OF_THE_STORY, ids=lambda wording: wording.phrase)
def test_the_json_report_says_it_where_it_is_true(wording):
    assert wording.phrase in stored_sentences(wording.drill)
    assert [name for name in wording.not_in if wording.phrase in stored_sentences(name)] == []


def stored_sentences(name):
    """Return the sentences on the leading incident, the key facts and the goals of all repairs."""
    case = recording_case(name)
    incident = leading_incident(case)
    sentences = [what_happened(case), *(step.text for step in incident.response)]
    sentences += (fact.detail for fact in case.summary.facts)
    sentences += (repair.goal for repair in case.repairs)
    return " ".join(sentences)
