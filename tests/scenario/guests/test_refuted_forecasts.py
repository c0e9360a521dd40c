"""A start is forecast to fail only if no start refutes that, and a forecast blames no change that merely preceded it."""

import pytest
from support.bundles.edited_node import DAY, VMIDS, EditedNode, guest_file, stamp
from support.bundles.query_outputs import query_output

from pveforensics.incidents.failures import REQUIREMENT_RULE, role_of_requirement
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

NO_KVM = "KVM virtualisation configured, but not available."


@pytest.fixture(scope="module")
def pack():
    return load_pack((), examples=False)


@pytest.fixture
def node():
    node = EditedNode()
    node.now += DAY
    return node


@pytest.fixture
def examine(node, pack, tmp_path):
    def without(path):
        row = {"path": path, "state": "missing", "parent": path.rpartition("/")[0]}
        node.write("commands/referenced-paths.txt", query_output("alpha", "referenced_paths", [row], stamp(node.now)))
        return analyze([node.collect(tmp_path)], pack, Options(logs=False))

    return without


def roles(case):
    unmet = (finding for finding in case.findings if finding.rule == REQUIREMENT_RULE)
    return {guest: role_of_requirement(finding) for finding in unmet for guest in finding.guests}


def stop(node, vmid):
    node.task("qmshutdown", vmid)
    node.running.remove(vmid)


def test_running_vms_refute_the_lack_of_kvm(examine):
    case = examine("/dev/kvm")
    assert set(roles(case).values()) == {"refuted"}
    assert (case.summary.incident, case.repairs) == (None, ())


@pytest.mark.parametrize(("stopped", "vms_run"), [((), "yes"), (VMIDS, None)])
def test_custom_rules_can_read_whether_vms_run_without_kvm(node, examine, stopped, vms_run):
    for vmid in stopped:
        stop(node, vmid)
    unmet = (finding for finding in examine("/dev/kvm").findings if finding.rule == REQUIREMENT_RULE)
    assert {finding.facts[0].first.fields.get("vms_run") for finding in unmet} == {vms_run}


def test_a_start_in_this_boot_refutes_it_after_all_vms_are_stopped(node, examine):
    for vmid in VMIDS:
        stop(node, vmid)
    case = examine("/dev/kvm")
    assert set(roles(case).values()) == {"refuted"}
    assert "requirement-kvm" not in [repair.procedure for repair in case.repairs]


def test_a_later_start_that_failed_for_it_confirms_it(node, examine):
    stop(node, 101)
    node.task("qmstart", 101, NO_KVM)
    assert roles(examine("/dev/kvm")) == {"vm:101": "cause", "vm:102": "risk", "vm:103": "risk"}


def test_a_start_in_emulation_refutes_nothing(node, examine):
    for vmid in VMIDS:
        node.update(vmid, "kvm", "0")
        node.start(vmid)
    stop(node, 101)
    node.now += 60
    node.update(101, "kvm", "1")
    assert roles(examine("/dev/kvm")) == {"vm:101": "cause"}


def test_a_device_can_vanish_after_the_start_and_an_edit_nearby_is_not_blamed(node, examine):
    node.edit(guest_file(101), "memory", "scsi1: /dev/sdz\nmemory")
    node.start(101)
    node.now += 600
    node.write("etc/udev/rules.d/60-other.rules", "# nothing\n")
    node.edit(guest_file(101), "name: db101", "name: web")
    case = examine("/dev/sdz")
    assert roles(case) == {"vm:101": "risk"}
    assert [change.what for change in case.history.changes if change.incident] == []
