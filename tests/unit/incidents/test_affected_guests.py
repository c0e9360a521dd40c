"""Which guests the impact table lists, and their states at the end of the logs."""

import pytest
from msgspec.structs import replace
from small_cases import account, downtime, finding, interval, node, rebooted, reset

from pveforensics.model import Course, Criticality, GuestEffect
from pveforensics.summary.assemble import add_summary


def with_guests_on(case, **homes):
    """Return the case summarized again, with a configuration that has the VM `vm:101` where `_101` says."""
    nodes = {f"vm:{number.lstrip('_')}": home for number, home in homes.items()}
    history = replace(case.history, guest_nodes=nodes, templates=frozenset({"vm:900"}))
    return add_summary(replace(case, history=history))


def test_every_guest_of_a_reset_node_has_a_row_and_no_other_guest():
    case = with_guests_on(account(reset(), nodes=[rebooted("alpha")]), _101="alpha", _102="beta", _900="alpha")
    assert [(row.guest, row.effect) for row in case.impact] == [("vm:101", "unknown")]


def test_an_isolated_node_does_not_put_the_guests_of_its_peers_into_the_impact():
    losses = [interval(f"node:{name}", "unreachable", 600, None, manner="vanished") for name in ("beta", "gamma")]
    case = account(finding(end=None), intervals=losses, nodes=[node("beta", None), node("gamma", None)])
    assert not with_guests_on(case, _102="beta").impact


def test_the_status_line_omits_the_guest_of_an_unrelated_failed_task():
    keys = {"rule": "backup", "class_": "task_failure", "course": Course.EVENT, "criticality": Criticality.LOW}
    backup = finding("beta", 100, 110, guests=("vm:102",), **keys)
    listing = interval("guest:vm:102", "listed", 3590, 3590, "beta", node="beta", status="stopped")
    at_end = account(backup, finding(start=3000, end=None), intervals=[listing]).at_end
    assert "VM 102" not in at_end.statement + at_end.brief


@pytest.mark.parametrize(("planned", "state"), [("no", "down"), ("yes", "stopped")])
def test_a_listing_does_not_make_an_unplanned_downtime_a_planned_stop(planned, state):
    listing = interval("guest:vm:101", "listed", 3590, 3590, node="alpha", status="stopped")
    intervals = [*downtime("vm:101", 600, None, state="node", planned=planned), listing]
    case = account(reset(guests=("vm:101",)), intervals=intervals, nodes=[rebooted("alpha")])
    assert case.at_end.guests[0].state == state


@pytest.mark.parametrize(("target", "is_hung"), [("beta", False), ("gamma", True)])
def test_a_guest_no_longer_hangs_once_it_has_left_the_nodes_of_a_failed_storage(target, is_hung):
    outage = finding(end=None, class_="storage_failure", guests=("vm:101",), impact=GuestEffect("hung"))
    stays = [
        interval("guest:vm:101", "hosted", 100, 900, node="alpha", arrived_by="start", came_from=""),
        interval("guest:vm:101", "hosted", 900, None, node=target, arrived_by="migration", came_from="alpha"),
    ]
    case = account(replace(outage, nodes=("alpha", "gamma")), intervals=stays)
    assert (case.at_end.guests[0].state == "hung") is is_hung


@pytest.mark.parametrize(("restart", "effects"), [(None, []), (630, ["hung"])])
def test_a_stopped_guest_does_not_hang_on_its_storage(restart, effects):
    stall = finding(class_="storage_failure", guests=("vm:101",), impact=GuestEffect("hung"))
    case = account(stall, intervals=downtime("vm:101", 100, restart, state="stopped", planned="yes"))
    assert [row.effect for row in case.impact] == effects


def test_the_impact_says_why_a_guest_stays_down():
    listing = interval("guest:vm:101", "listed", 3590, 3590, node="alpha", status="stopped")
    intervals = [*downtime("vm:101", 600, None, state="node", stays_down="no_onboot"), listing]
    case = account(reset(), intervals=intervals, nodes=[rebooted("alpha")])
    assert [(row.guest, row.ongoing, row.stays_down) for row in case.impact] == [("vm:101", True, "no_onboot")]
    assert "start at boot" in case.impact[0].text
