"""Each configuration risk has a rule with a reason, a fix and a reference to the Proxmox documentation."""

from __future__ import annotations

import pytest
from support.bundles.pve import case, corosync, findings_of, fired, pack, tree, vm

from pveforensics.authoring.remedy_lint import why_dangerous
from pveforensics.authoring.rule_page import show_entry
from pveforensics.model import Criticality

RULE_OF_RISK = {
    "two nodes without QDevice": "two-nodes-without-qdevice",
    "even votes": "even-number-of-votes",
    "one node decides": "one-node-decides",
    "one link": "one-corosync-link",
    "two links in one network": "links-share-a-network",
    "corosync on the storage or backup network": "corosync-beside-storage",
    "corosync on the migration network": "corosync-beside-migration",
    "HA without working replication": "replica-not-kept",
    "HA without shared storage": "no-disk-on-candidate",
    "HA with nowhere to go": "ha-without-another-node",
    "HA rule that contradicts another": "ha-rule-ignored",
    "HA resource of a guest that is gone": "ha-names-missing-guest",
    "HA group of nodes that are gone": "ha-names-strangers",
    "HA with priorities that block": "higher-class-blocks",
    "guests not under HA": "guests-not-under-ha",
    "orphan volumes of the same name": "orphan-volume",
    "orphan volume that HA would start": "foreign-copy-would-start",
    "expected votes forced down at run time": "expected-votes-override",
    "expected votes in the file": "expected-votes-in-configuration",
    "two_node in a larger cluster": "two-node-flag-left-over",
    "QDevice with an option that excludes it": "qdevice-with-quorum-option",
    "version mix": "versions-differ",
    "corosync.conf mix": "corosync-conf-differs",
    "softdog only": "software-watchdog-only",
    "volatile journal": "volatile-journal",
    "time sync off": "time-not-synchronized",
    "token too small for the size": "token-too-small",
    "token near the fence time": "token-near-fence-time",
    "full root": "root-nearly-full",
    "full storage": "storage-nearly-full",
    "directory that may not be mounted": "directory-not-marked-as-mount",
    "no backup": "guest-without-backup",
    "backup to nowhere": "backup-storage-missing",
    "replication switched off": "replication-switched-off",
    "replication behind its schedule": "replica-is-stale",
    "unsafe cache": "unsafe-disk-cache",
    "lock that blocks HA": "lock-blocks-recovery",
}

RULES = {rule.id: rule for rule in pack().rules}


def test_every_configuration_risk_has_a_rule():
    assert set(RULE_OF_RISK.values()) <= set(RULES)


@pytest.mark.parametrize("name", RULE_OF_RISK)
def test_a_configuration_risk_gives_its_reason_and_fix(name):
    rule = RULES[RULE_OF_RISK[name]]
    assert rule.why.strip()
    assert any(each.step in ("press", "later") for each in rule.remedies) or "**Repair**" in show_entry(rule.id)
    assert all(each.caution for each in rule.remedies if why_dangerous(each.command))
    assert any("pve.proxmox.com" in each or "freedesktop.org" in each for each in rule.references)


@pytest.mark.parametrize(
    "rule", [rule for rule in RULES.values() if rule.class_ == "misconfiguration"], ids=lambda rule: rule.id
)
def test_a_risk_that_has_done_no_harm_is_at_most_medium_severity(rule):
    """A condition may raise it where harm is shown."""
    assert rule.criticality.rank <= Criticality.MEDIUM.rank


def conf(nodes, **more):
    return {"alpha/etc/corosync/corosync.conf": corosync(nodes, second_link=True, **more)}


@pytest.mark.parametrize(
    ("nodes", "token", "coefficient", "small"),
    [
        (3, 1000, 650, False),
        (3, 400, 650, True),
        (20, 1000, 0, True),
        (20, 3000, 125, False),
        (16, None, 0, False),
        (3, None, None, False),
    ],
)
def test_a_token_is_small_for_the_size_of_the_cluster(nodes, token, coefficient, small):
    extra = "".join(
        f"  {key}: {value}\n"
        for key, value in (("token", token), ("token_coefficient", coefficient))
        if value is not None
    )
    names = tuple(f"n{number}" for number in range(nodes))
    assert ("token-too-small" in fired(conf(names, extra=extra))) is small


QDEVICE = "  device {\n    model: net\n    votes: 1\n  }\n"


@pytest.mark.parametrize("option", ["two_node", "last_man_standing", "allow_downscale"])
def test_the_advice_to_add_a_qdevice_first_removes_an_option_that_excludes_it(option):
    findings = case(conf(("alpha", "beta"), quorum=f"  {option}: 1\n")).findings
    [advice] = [step.text for finding in findings for step in finding.remedies if "qdevice setup" in step.text]
    assert advice.startswith(f"Remove {option} from")


@pytest.mark.parametrize("option", ["two_node", "last_man_standing", "auto_tie_breaker", "allow_downscale"])
def test_a_qdevice_that_an_option_excludes_is_reported_and_has_no_vote(option):
    analyzed = case(conf(("alpha", "beta"), quorum=f"  {option}: 1\n{QDEVICE}"))
    assert "qdevice-with-quorum-option" in {finding.rule for finding in analyzed.findings}
    assert analyzed.history.cluster.expected_votes == 2


NAS = "nas:100/a.qcow2"
HEALTHY = {
    **tree(
        vm(scsi0=NAS),
        **{
            "alpha__etc__pve__corosync.conf": corosync(second_link=True),
            "alpha__etc__corosync__corosync.conf": corosync(second_link=True),
            "alpha__etc__pve__jobs.cfg": "vzdump: backup-1\n\tschedule 02:00\n\tenabled 1\n\tall 1\n\tstorage nas\n",
            "alpha__etc__pve__datacenter.cfg": "keyboard: de\nmigration: secure,network=203.0.113.0/24\n",
            "alpha__etc__systemd__journald.conf": "[Journal]\n#Storage=auto\n",
            "alpha__df.txt": "Filesystem           Type  Size  Used Avail Use% Mounted on\n/dev/mapper/pve-root ext4   94G   30G   60G  33% /\n",
        },
    )
}


def test_a_healthy_cluster_has_none():
    assert fired(HEALTHY) == {"node-without-log"}


def cluster_with_totem(size, *settings):
    text = corosync(tuple(f"n{number}" for number in range(size)))
    return {"n0/etc/pve/corosync.conf": text.replace("totem {", "\n  ".join(("totem {", *settings)))}


@pytest.mark.parametrize(
    ("size", "settings", "seconds", "advised"),
    [
        (32, (), 50, ["`token_coefficient: 125`"]),
        (3, ("token: 25000",), 56, ["`token`"]),
        (30, ("token: 5000",), 51, ["`token`", "`token_coefficient: 125`"]),
        (3, ("consensus: 55000",), 59, ["`consensus`"]),
        (3, ("token: 30000", "consensus: 36000"), 67, ["`token`", "`consensus`"]),
    ],
)
def test_only_the_timeouts_that_are_too_high_are_to_be_lowered(size, settings, seconds, advised):
    (finding,) = findings_of("token-near-fence-time", cluster_with_totem(size, *settings))
    steps = " ".join(each.text for each in finding.remedies if each.step == "later")
    assert f"about {seconds} s" in finding.summary
    assert [each for each in ("`token`", "`token_coefficient: 125`", "`consensus`") if each in steps] == advised


def test_a_short_consensus_keeps_a_long_token_below_the_limit():
    assert findings_of("token-near-fence-time", cluster_with_totem(3, "token: 21000", "consensus: 10000")) == []


CONF_PATH = "alpha/etc/pve/corosync.conf"


def corosync_conf(votes=(1, 1, 1), totem="", quorum=""):
    nodes = "".join(
        f"node {{\nname: {name}\nnodeid: {number}\nquorum_votes: {vote}\nring0_addr: 10.0.0.{number}\n}}\n"
        for number, (name, vote) in enumerate(zip(("alpha", "beta", "gamma", "delta"), votes, strict=False), 1)
    )
    return (
        f"nodelist {{\n{nodes}}}\nquorum {{\nprovider: corosync_votequorum\n{quorum}\n}}\n"
        f"totem {{\ncluster_name: test\nconfig_version: 3\n{totem}\n}}\n"
    )


def risks(files, topic):
    intervals = case({"alpha/etc/hostname": "alpha\n", **files}, rules=False).history.intervals
    return [each for each in intervals if each.subject.startswith(f"config:{topic}")]


TWO_NODE_STATUS = """Votequorum information
----------------------
Expected votes:   3
Total votes:      3
Quorum:           2
Flags:            2Node Quorate

Membership information
----------------------
    Nodeid      Votes Name
0x00000001          1 alpha (local)
0x00000002          1 beta
0x00000003          1 gamma
"""
SHARED_NETWORK = {
    CONF_PATH: corosync_conf(),
    "alpha/etc/pve/storage.cfg": "nfs: nas\n\texport /srv\n\tserver 10.0.0.50\n",
    "alpha/etc/network/interfaces": "auto vmbr0\niface vmbr0 inet static\n\taddress 10.0.0.1/24\n",
}
CEPH = {CONF_PATH: corosync_conf(), "alpha/etc/pve/ceph.conf": "[global]\nfsid = 1\npublic_network = 10.0.0.0/24\n"}
GROUP = {CONF_PATH: corosync_conf(), "alpha/etc/pve/ha/groups.cfg": "group: old\n\tnodes alpha,omega\n"}
DF = "Filesystem Size Used Avail Use% Mounted on\nudev 8G 0 8G 0% /dev\n/dev/sda2 90G 87G 3G 97% /\n"


@pytest.mark.parametrize(
    ("files", "topic", "lines"),
    [
        ({CONF_PATH: corosync_conf()}, "links", [f"ring0_addr: 10.0.0.{number}" for number in (1, 2, 3)]),
        ({CONF_PATH: corosync_conf(totem="token: 30000")}, "token", ["token: 30000"]),
        ({CONF_PATH: corosync_conf(quorum="two_node: 1")}, "flags", ["two_node: 1"]),
        ({CONF_PATH: corosync_conf(quorum="expected_votes: 1")}, "flags", ["expected_votes: 1"]),
        ({CONF_PATH: corosync_conf((1, 3, 1))}, "votes", ["quorum_votes: 3"]),
        ({CONF_PATH: corosync_conf((1, 1))}, "votes", ["provider: corosync_votequorum", "name: alpha", "name: beta"]),
        ({"alpha/pvecm-status.txt": TWO_NODE_STATUS}, "flags", ["Flags:            2Node Quorate"]),
        (SHARED_NETWORK, "network", ["ring0_addr: 10.0.0.1", "server 10.0.0.50", "address 10.0.0.1/24"]),
        (CEPH, "ceph", ["ring0_addr: 10.0.0.1", "public_network = 10.0.0.0/24"]),
        (GROUP, "groups", ["nodes alpha,omega", "group: old"]),
        (
            {"alpha/etc/pve/replication.cfg": "local: 100-0\n\ttarget beta\n\tdisable\n"},
            "replication",
            ["disable", "local: 100-0"],
        ),
        (
            {"alpha/etc/systemd/journald.conf": "[Journal]\nCompress=yes\nStorage=volatile\n"},
            "journal",
            ["Storage = volatile"],
        ),
        ({"alpha/df.txt": DF}, "root", ["/dev/sda2 90G 87G 3G 97% /"]),
    ],
)
def test_a_risk_quotes_the_lines_that_prove_it(files, topic, lines):
    quoted = [line.text for line in risks(files, topic)[0].evidence]
    assert quoted in (lines, [*lines, "totem {"])  # The line that identifies corosync.conf follows the settings.


@pytest.mark.parametrize(
    ("section", "is_shared"),
    [
        ("iscsi: san\n\tportal 10.0.0.50:3260\n", True),
        ("rbd: san\n\tmonhost 10.0.0.50:6789 10.0.0.51:6789\n", True),
        ("iscsi: san\n\tportal 10.0.9.50:3260\n", False),
    ],
)
def test_a_storage_server_with_a_port_counts_by_its_address(section, is_shared):
    found = risks({**SHARED_NETWORK, "alpha/etc/pve/storage.cfg": section}, "network")
    assert [risk.fields["user"] for risk in found] == (["storage san"] if is_shared else [])


@pytest.mark.parametrize("votes", [(1, 1), (1, 1, 1, 1)])
def test_auto_tie_breaker_is_a_tie_breaker(votes):
    assert risks({CONF_PATH: corosync_conf(votes, quorum="auto_tie_breaker: 1")}, "votes") == []


def test_only_one_of_two_nodes_with_unequal_votes_is_needed():
    risk = risks({CONF_PATH: corosync_conf((1, 2))}, "votes")[0]
    assert (risk.fields["what"], risk.fields["decisive"]) == ("two_nodes_one_decides", "beta")


@pytest.mark.parametrize(
    ("flags", "first"), [("Quorate", "Flags:"), ("", "provider:"), ("Quorate Qdevice", "provider:")]
)
def test_a_missing_qdevice_is_shown_by_the_flags_that_lack_it(flags, first):
    files = {
        CONF_PATH: corosync_conf((1, 1)),
        "alpha/pvecm-status.txt": TWO_NODE_STATUS.replace("2Node Quorate", flags),
    }
    assert risks(files, "votes")[0].evidence[0].text.startswith(first)
