"""A node without its corosync key rejoins only with a copy of /etc/pve, and only a single node gets a new key."""

import pytest
from support.bundles.storage_logs import analyzed
from support.checks.invariants import find_contradictions

NO_KEY = "Could not open /etc/corosync/authkey: No such file or directory"
LOCAL_MODE = (1000, "pmxcfs[880]: [main] notice: forcing local mode (although corosync.conf exists)")
STARTED = (1500, "systemd[1]: Started pve-cluster.service - The Proxmox VE cluster filesystem.")
CLUSTER = ("alpha", "beta", "gamma")


def steps_after(error, members, *lines):
    """Return the steps that start corosync, each as its role and its command or text."""
    nodes = "".join(
        f"  node {{\n    name: {name}\n    nodeid: {number}\n    ring0_addr: 192.0.2.{number}\n  }}\n"
        for number, name in enumerate(members, 1)
    )
    report = analyzed(
        *lines,
        (3000, f"corosync[910]:   [MAIN  ] {error}"),
        (3000, "corosync[910]:   [MAIN  ] Corosync Cluster Engine exiting with status 8 at main.c:1428."),
        (3000, "systemd[1]: corosync.service: Failed with result 'exit-code'."),
        files={"alpha/etc/pve/corosync.conf": f"nodelist {{\n{nodes}}}\n"} if members else {},
    )
    assert not find_contradictions(report)
    (repair,) = (each for each in report.repairs if each.procedure == "corosync-down")
    return [(step.role, step.command or step.text) for step in repair.steps]


def saves_database_first(steps):
    first_change = [role for role, _ in steps].index("change")
    return any(role == "protect" and "/var/lib/pve-cluster/config.db" in text for role, text in steps[:first_change])


@pytest.mark.parametrize("members", [CLUSTER, ()], ids=["cluster", "only the log"])
@pytest.mark.parametrize("error", [NO_KEY, "parse error in config: No interfaces defined"])
def test_the_database_is_saved_before_a_node_rejoins_from_local_mode(members, error):
    steps = steps_after(error, members, LOCAL_MODE, STARTED)
    assert steps[0][0] == "check"
    assert "pmxcfs -l" in steps[0][1]
    assert saves_database_first(steps)


@pytest.mark.parametrize(("group", "is_saved"), [("1/900, 2/700, 3/800", False), ("1/900", True)])
def test_a_local_mode_is_over_once_pmxcfs_has_reached_its_peers(group, is_saved):
    joined = (1510, f"pmxcfs[900]: [dcdb] notice: members: {group}")
    assert saves_database_first(steps_after(NO_KEY, CLUSTER, LOCAL_MODE, STARTED, joined)) is is_saved


def test_a_missing_key_alone_gets_only_the_question():
    steps = steps_after(NO_KEY, CLUSTER)
    assert steps[0][0] == "check"
    assert "should rejoin" in steps[0][1]
    assert not saves_database_first(steps)


@pytest.mark.parametrize("lines", [(), (LOCAL_MODE, STARTED)], ids=["deleted", "local mode"])
def test_a_cluster_of_one_node_gets_a_new_key(lines):
    steps = steps_after(NO_KEY, ["alpha"], *lines)
    assert next(text for role, text in steps if role == "change") == "corosync-keygen"
    assert not any("should rejoin" in text or "working node" in text for _, text in steps)


@pytest.mark.parametrize(("members", "is_offered"), [(CLUSTER, False), ((), True)])
def test_no_key_is_generated_if_there_can_be_other_members(members, is_offered):
    steps = steps_after(NO_KEY, members)
    assert ("change", "corosync-keygen") not in steps
    assert any("corosync-keygen" in text for _, text in steps) is is_offered
