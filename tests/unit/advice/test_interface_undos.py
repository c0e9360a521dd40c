"""When the edit of a network interface is undone, and which repair the undo replaces."""

import pytest

from pveforensics.advice.needs import Need
from pveforensics.advice.states.undo import prefer_undos
from pveforensics.incidents.causes.prerequisites import prerequisites_of_need
from pveforensics.model import Change, Criticality, Finding, RequirementRow

FAILURE = Finding("no-route-out", "network_failure", Criticality.HIGH, 0.9, "", "", nodes=("alpha",))


@pytest.mark.parametrize(("former", "is_cause"), [("192.0.2.42/24", True), ("192.2.0.12/24", False)])
def test_a_new_address_explains_only_a_hosts_entry_with_the_former_one(former, is_cause):
    entry = RequirementRow(
        "node:alpha", "file:/etc/hosts@alpha", "reach", defect="mismatch", expected="192.0.2.12", actual="192.0.2.42"
    )
    edit = Change(
        None, "alpha", "", "config", old=former, new="192.0.2.12/24", subject="interface:vmbr0", key="address"
    )

    assert prerequisites_of_need(entry, FAILURE).is_explained_by(edit) == is_cause


@pytest.mark.parametrize(("edited", "others"), [("vmbr0", []), ("vmbr1", ["default-route"])])
def test_an_undo_replaces_the_other_repair_of_its_interface(edited, others):
    route = {"node": "alpha", "route.fields.iface": "vmbr0", "route.fields.needs": "route:default@alpha"}
    correction = Need("default-route", "alpha", route, (FAILURE,))
    undo = Need("undo-interface", edited, {"node": "alpha", "name": edited, "needs": ""}, (FAILURE,))

    assert [need.procedure for need in prefer_undos([undo], [correction])] == ["undo-interface", *others]
