"""The loss of quorum during `pvecm add` is planned, unless the new node fails to join."""

import pytest
from support.bundles.pve import case

PRIMARY = "corosync[700]:   [QUORUM] This node is within the primary component and will provide service."
ALONE = "corosync[700]:   [QUORUM] This node is within the non-primary component and will NOT provide any services."
RING = "corosync[700]:   [TOTEM ] A new membership (1.{}) was formed. Members {}"
ADDING = ("10:00", "pvedaemon[900]: <root@pam> adding node elm to cluster")
CREATED = [
    ("00:00", "corosync[700]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up"),
    ("00:00", RING.format(5, "joined: 1")),
    ("00:00", "corosync[700]:   [QUORUM] Members[1]: 1"),
    ("00:00", PRIMARY),
]
RELOADED = [("10:01", "corosync[700]:   [CFG   ] Config reload requested by node 1"), ("10:01", ALONE)]


def joined(time):
    return [(time, RING.format("d", "joined: 2")), (time, PRIMARY)]


def losses(lines):
    log = "".join(f"Mar 14 02:{time} oak {text}\n" for time, text in [*CREATED, *lines])
    return [finding for finding in case({"oak/var/log/syslog": log}).findings if finding.rule == "lost-quorum"]


@pytest.mark.parametrize("adding", [[ADDING], []], ids=["system log", "corosync log"])
def test_a_prompt_join_is_no_loss_of_quorum(adding):
    assert losses([*adding, *RELOADED, *joined("10:12")]) == []


@pytest.mark.parametrize("outcome", [[], joined("40:00"), [("10:50", PRIMARY)]], ids=["never", "late", "votes lowered"])
def test_a_node_that_does_not_join_promptly_is_named_as_the_reason(outcome):
    (loss,) = losses([ADDING, *RELOADED, *outcome])
    assert loss.headline.because == "elm had been added to the cluster but had not joined"


def test_a_member_that_drops_out_during_a_join_is_a_failure():
    second_member = [("05:00", RING.format(7, "joined: 2")), ("05:00", "corosync[700]:   [QUORUM] Members[2]: 1 2")]
    (loss,) = losses([*second_member, ADDING, ("10:01", RING.format(9, "left: 2")), *RELOADED, *joined("10:12")])
    assert not loss.headline.because
