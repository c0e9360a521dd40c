"""A guest that is shut down and then migrated stays down only as far as the log of its new node shows."""

import pytest
from support.bundles.busy_nodes import BEGIN, BusyNodes
from support.bundles.pve import corosync
from support.checks.case_facts import missing_from

from pveforensics.model import GuestState

VM = "vm:100"


@pytest.fixture
def nodes(tmp_path):
    """A cluster in which VM 100 is shut down on alpha. beta has no log."""
    cluster = BusyNodes(tmp_path).task(3000, "shutdown", 100)
    cluster.files["alpha/etc/pve/corosync.conf"] = corosync(("alpha", "beta"))
    return cluster


def migrate(nodes, result="OK", *, keeps_configuration=True):
    upid = f"UPID:alpha:00000C1C:0004BAF0:{int(BEGIN.timestamp()) + 3100:08X}:qmigrate:100:root@pam:"
    nodes.log(3100, f"pvedaemon[7]: <root@pam> starting task {upid}")
    nodes.log(3105, f"pvedaemon[7]: <root@pam> end task {upid} {result}")
    if result == "OK":
        configuration = nodes.files.pop("alpha/etc/pve/nodes/alpha/qemu-server/100.conf")
        nodes.files |= {"alpha/etc/pve/nodes/beta/qemu-server/100.conf": configuration} if keeps_configuration else {}
    return nodes


def last_row(case):
    return [row for row in case.outages if row.subject == VM][-1]


def stopped_on(case):
    return [guest.node for guest in case.at_end.guests if (guest.guest, guest.state) == (VM, GuestState.STOPPED)]


@pytest.mark.parametrize("keeps_configuration", [True, False])
def test_without_the_log_of_the_target_its_state_is_unknown(nodes, keeps_configuration):
    case = migrate(nodes, keeps_configuration=keeps_configuration).analyze()
    row = last_row(case)
    assert (row.planned, row.ongoing, row.duration_s, stopped_on(case)) == (True, False, None, [])
    assert missing_from(case.summary.headline, "unknown", "VM 100", "another node") == []
    assert case.summary.status == "unknown"
    assert not [repair for repair in case.repairs if VM in repair.guests]


def test_the_log_of_the_target_shows_that_it_is_still_stopped_there(nodes):
    case = migrate(nodes).log(10, "CRON[21]: (root) CMD (true)", node="beta").analyze()
    assert (last_row(case).ongoing, stopped_on(case)) == (True, ["beta"])
    starts = [step for repair in case.repairs for step in repair.steps if step.command == "qm start 100"]
    assert [step.node for step in starts] == ["beta"]


def test_after_a_failed_migration_it_is_still_stopped_on_its_node(nodes):
    case = migrate(nodes, "migration aborted").analyze()
    assert (last_row(case).ongoing, stopped_on(case)) == (True, ["alpha"])
