"""A listed loss has its return, and a change without an actor mentions only a login that stands out."""

import pytest
from support.bundles.repair_logs import START, RepairLog
from support.checks.case_facts import listed_row, listed_rows, sequence_of

QUORUM = "corosync[196]:   [QUORUM] This node is within the "
CLIENT = "192.0.2.5"


def lost_quorum():
    """Return a log in which alpha loses its peers at second 2000, and has quorum again at 2200."""
    log = RepairLog()
    for host in (2, 3):
        log.say(2000, f"corosync[196]:   [KNET  ] link: host: {host} link: 0 is down")
        log.say(2000, f"corosync[196]:   [KNET  ] host: host: {host} has no active links")
        log.say(2198, f"corosync[196]:   [KNET  ] rx: host: {host} link: 0 is up")
    log.say(2005, "corosync[196]:   [TOTEM ] A new membership (1.16) was formed. Members left: 2 3")
    log.say(2005, "corosync[196]:   [TOTEM ] Failed to receive the leave message. failed: 2 3")
    log.say(2005, f"{QUORUM}non-primary component and will NOT provide any services.")
    log.say(2200, "corosync[196]:   [TOTEM ] A new membership (1.1a) was formed. Members joined: 2 3")
    log.say(2200, f"{QUORUM}primary component and will provide service.")
    return log


@pytest.mark.parametrize(("returned", "is_listed"), [("eno2", True), ("eno3", False)])
def test_the_return_of_a_link_is_listed_for_the_nic_that_lost_it(returned, is_listed):
    log = lost_quorum()
    log.say(1999, "kernel: igb 0000:01:00.1 eno2: igb: eno2 NIC Link is Down")
    log.say(2190, f"kernel: igb 0000:01:00.1 {returned}: igb: {returned} NIC Link is Up 1000 Mbps Full Duplex")
    case = log.analyze()
    rows = [(row.at.seconds_since(START), row.kind) for row in listed_rows(case, "NIC")]
    assert rows == [(1999, "failure"), (2190, "recovery")][: 1 + is_listed]
    assert [(row.at.seconds_since(START), row.kind) for row in listed_rows(case)][-1] == (2200, "recovery")


def test_the_login_of_root_just_before_a_change_without_an_actor_is_in_its_row():
    log = lost_quorum()
    log.login(1998, 2001)
    onset = listed_row(log.analyze(), CLIENT, "2 s earlier")
    assert (onset.at.seconds_since(START), onset.kind, onset.mark) == (2000, "failure", "")
    assert CLIENT not in onset.short


@pytest.mark.parametrize(
    ("seconds", "user"),
    [
        pytest.param(range(18, 1999, 60), "root", id="recurring"),
        pytest.param([1940], "root", id="a minute earlier"),
        pytest.param([2003], "root", id="later"),
        pytest.param([1998], "monitor", id="unprivileged"),
    ],
)
def test_any_other_login_is_one_row_of_other_activity(seconds, user):
    log = lost_quorum()
    for second in seconds:
        log.login(second, second + 1, user)
    case = log.analyze()
    assert not listed_rows(case, CLIENT)
    assert not any(row.actor for row in listed_rows(case))
    (logins,) = (row for row in sequence_of(case).activity if row.kind == "login")
    assert (logins.actor, logins.count) == (user, sum(second >= 200 for second in seconds))
