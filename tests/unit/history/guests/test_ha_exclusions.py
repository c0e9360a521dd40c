"""A failed HA recovery names the reason against each node."""

import pytest
from support.bundles.pve import findings_of, tree, vm

APART = "resource-affinity: split\n\taffinity negative\n\tresources vm:100,vm:101\n\n"
PINNED = "node-affinity: pinned\n\tresources vm:100\n\tnodes alpha,beta\n\tstrict 1\n"
FAILURE = "Mar 14 02:14:20 beta pve-ha-crm[2061]: recovering service 'vm:100' from fenced node 'alpha' failed, no recovery node found\n"
MAINTENANCE = "Mar 14 02:00:00 beta pve-ha-lrm[2094]: status change active => maintenance\n"


def failed_recovery(rules, log=""):
    files = tree(vm(), resources="vm: 100\n\tstate started\n\nvm: 101\n\tstate started\n")
    files["alpha/etc/pve/nodes/beta/qemu-server/101.conf"] = vm()
    files["alpha/etc/pve/ha/rules.cfg"] = rules
    files["beta/syslog"] = log + FAILURE
    (finding,) = findings_of("recovery-without-node", files)
    return finding


@pytest.mark.parametrize(
    ("rules", "log", "reasons"),
    [
        (
            APART + PINNED,
            "",
            ["rule split keeps the guest apart from VM 101 on beta", "rule pinned does not allow gamma"],
        ),
        (
            APART + PINNED.replace("strict 1", "strict 0"),
            "",
            ["rule split", "rule pinned gives gamma a lower priority"],
        ),
        (PINNED, MAINTENANCE, ["rule pinned does not allow gamma", "beta was in maintenance mode"]),
    ],
)
def test_each_node_has_its_reason(rules, log, reasons):
    summary = failed_recovery(rules, log).summary
    assert [reason for reason in reasons if reason not in summary] == []


def test_a_rule_that_leaves_a_node_is_not_blamed():
    finding = failed_recovery(APART)
    assert "split" not in finding.summary
    assert finding.headline.because == "no eligible node was available"
