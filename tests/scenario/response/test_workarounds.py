"""A guest that starts because it gave up what it lacked is not repaired."""

import pytest
from support.bundles.edited_node import EditedNode
from support.bundles.pve import case as analyze_files
from support.bundles.pve import pack
from support.bundles.repair_logs import GUEST, TOO_MANY_CORES, RepairLog
from support.checks.case_facts import leading_incident
from support.shared_cases import recording_case

from pveforensics.pipeline import analyze

NO_KVM = "KVM virtualisation configured, but not available. Either disable in VM configuration or enable in BIOS."
CONTAINER = "etc/pve/nodes/alpha/lxc/200.conf"


def removed_maps(case):
    return [action.guest for action in case.history.actions if "lxc.idmap" in action.options]


def test_the_removal_of_a_refused_id_map_prepared_the_start():
    case = recording_case("idmap-not-delegated-after")
    assert removed_maps(case) == ["ct:201"]
    assert [step.result for step in leading_incident(case).response[-2:]] == ["prepared", "ended"]


@pytest.mark.parametrize(
    ("first_id", "saved_lines", "later_task", "expected"),
    [
        (44, "", "", ["ct:200"]),
        (44, "lxc.idmap: g 44 44 1\n", "", []),
        (44, "lxc.include: /etc/lxc/maps.conf\n", "", []),
        (44, "", "vzstart", []),
        (44, "", "vzrestore", []),
        (44, "", "vzrollback", []),
        (100000, "", "", []),
    ],
)
def test_a_map_was_removed_only_if_the_file_lacks_what_its_last_start_had(
    tmp_path, first_id, saved_lines, later_task, expected
):
    node = EditedNode()
    node.task("vzstart", 200, f"newgidmap: gid range [44-45) -> [{first_id}-{first_id + 1}) not allowed")
    if later_task:
        node.task(later_task, 200)
    node.now += 60
    node.write(CONTAINER, f"hostname: media\nunprivileged: 1\n{saved_lines}")
    node.task("vzstart", 200)
    assert removed_maps(analyze([node.collect(tmp_path)], pack())) == expected


@pytest.mark.parametrize(
    ("error", "edit", "is_left_over"),
    [(NO_KVM, "-kvm 0", True), (NO_KVM, "-cpu qemu64", False), (TOO_MANY_CORES, "-cores 1 -kvm 0", False)],
)
def test_kvm_is_to_be_enabled_again_only_if_it_was_given_up_for_lack_of_it(error, edit, is_left_over):
    log = RepairLog()
    log.task(200, "qmstart", 100, status=error)
    log.update(500, 100, edit)
    log.task(600, "qmstart", 100)
    case = analyze_files({**log.files(), "alpha/etc/pve/nodes/alpha/qemu-server/100.conf": f"{GUEST}kvm: 0\n"})
    assert any(repair.procedure == "leftover-emulation" for repair in case.repairs) == is_left_over
