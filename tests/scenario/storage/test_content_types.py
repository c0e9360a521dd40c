"""The content types `vm-vol` and `ct-vol` allow guest disks, as `images` and `rootdir` do."""

import pytest
from support.bundles.storage_logs import CFG, END, FILES, NFS, NODE, THIN, analyzed, polls, task

UNREACHABLE = "unable to activate storage 'nas' - directory '/mnt/pve/nas' does not exist or is unreachable"


def commands(report):
    return [step.command or "" for repair in report.repairs for step in repair.steps]


@pytest.mark.parametrize(
    ("content", "is_forced"),
    [
        ("images", False),
        ("vm-vol", False),
        ("iso,ct-vol", False),
        ("new-type", False),
        ("vm-state", True),
        ("iso", True),
    ],
)
def test_only_a_share_without_disks_is_unmounted_by_force(content, is_forced):
    files = dict.fromkeys(FILES, "") | {CFG: NFS.replace("backup", content)}
    report = analyzed(*polls(UNREACHABLE, END - 600, END), files=files)
    assert any("umount -f" in command for command in commands(report)) is is_forced


@pytest.mark.parametrize(
    ("content", "refused"),
    [
        ("vm-vol,ct-vol", set()),
        ("new-type", set()),
        ("vm-vol", {"ct:200", "ct:201"}),
        ("ct-vol", {"vm:100"}),
        ("vm-state", {"vm:100", "ct:200", "ct:201"}),
    ],
)
def test_each_type_allows_the_disks_of_its_own_guests(content, refused):
    files = {path: f"onboot: 1\n{text}" for path, text in FILES.items()}
    report = analyzed(files=files | {CFG: THIN.replace("rootdir,images", content)})
    unmet = (finding for finding in report.findings if finding.rule == "requirement-unmet")
    assert {guest for finding in unmet for guest in finding.guests} == refused


def test_a_saved_state_may_be_on_a_storage_for_states_alone():
    config = f"{NODE}/qemu-server/100.conf"
    files = {
        CFG: THIN + NFS.replace("backup", "vm-state"),
        config: f"{FILES[config]}onboot: 1\nlock: suspended\nvmstate: nas:100/vm-100-state-suspend.raw\n",
    }
    report = analyzed(*task(100, "qmsuspend", 100), files=files)
    assert "requirement-unmet" not in {finding.rule for finding in report.findings}
