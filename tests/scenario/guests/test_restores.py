"""A restore from a backup has a line about lost data, unless that backup ended as the guest stopped."""

import pytest
from support.bundles.busy_nodes import BEGIN, BusyNodes
from support.checks.case_facts import leading_impact

from pveforensics.case.document import make_document
from pveforensics.report.story.compose import ToldReport


@pytest.fixture
def nodes(tmp_path):
    return BusyNodes(tmp_path)


def story_of(case):
    return ToldReport(make_document(case)).story


def warnings_of(case):
    """Return the number of lines about lost data, and that of the checks for it."""
    statements = story_of(case).statements
    checks = [repair for repair in case.repairs if repair.procedure == "leftover-restored-guest"]
    checks += (step for step in case.steps if "missing data" in step.remedy.text)
    return sum(statement.kind == "data_loss" for statement in statements), len(checks)


def restore_after_failed_start(nodes, archive=""):
    """VM 100 is stopped at 5000 s. It does not start again until it has been restored."""
    nodes.task(5000, "stop", 100).task(5020, "start", 100, "start failed: QEMU exited with code 1")
    if archive:
        upid = f"UPID:alpha:{5200:08X}:{520000:08X}:{int(BEGIN.timestamp()) + 5200:08X}:qmrestore:100:root@pam:"
        command = f"zstd -q -d -c /mnt/pve/nas/dump/vzdump-qemu-100-{archive}.vma.zst | vma extract"
        nodes.files[f"alpha/var/log/pve/tasks/{upid[-26]}/{upid}"] = f"restore vma archive: {command}\nTASK OK\n"
    return nodes.task(5200, "restore", 100).task(5230, "start", 100).analyze()


@pytest.mark.parametrize(
    ("backup_at", "lasts", "archive", "is_lost"),
    [
        (None, 0, "", True),
        (600, 2, "", True),
        (4399, 600, "", True),
        (4997, 2, "", False),
        (5100, 60, "", False),
        (4997, 2, "2026_03_14-01_23_17", False),
        (4997, 2, "2026_03_13-01_23_17", True),
    ],
    ids=["no backup", "old", "ran during it", "ends with the stop", "after the stop", "that archive", "older archive"],
)
def test_a_restore_loses_what_the_guest_wrote_since_its_backup_began(nodes, backup_at, lasts, archive, is_lost):
    case = restore_after_failed_start(nodes.backup(backup_at, 100, lasts) if backup_at else nodes, archive)
    assert leading_impact(case)["vm:100"].lost_by_restore is is_lost
    assert warnings_of(case) == ((1, 1) if is_lost else (0, 0))


def test_the_backup_of_a_crashed_guest_need_not_be_the_restored_one(nodes):
    nodes.crash(3000, 3100)
    nodes.lines["alpha"] = [line for line in nodes.lines["alpha"] if not (line[0] > 3100 and ":100:" in line[1])]
    nodes.task(3120, "start", 100, "start failed: QEMU exited with code 1").backup(3200, 100)
    assert warnings_of(nodes.task(3300, "restore", 100).task(3330, "start", 100).analyze()) == (1, 1)


@pytest.mark.parametrize(("backup_at", "warnings"), [(600, (1, 1)), (4997, (0, 0))])
def test_a_deleted_guest_has_lost_data_unless_it_had_just_been_saved(nodes, backup_at, warnings):
    nodes.backup(backup_at, 100).task(5000, "stop", 100).task(5009, "destroy", 100)
    nodes.task(5100, "start", 100, "Configuration file '100.conf' does not exist")
    case = nodes.task(5200, "restore", 100).task(5230, "start", 100).analyze()
    assert "guest-deleted-and-restored" in {finding.rule for finding in case.findings}
    assert warnings_of(case) == warnings
    assert ("lost" in case.summary.headline + case.summary.impact_reason) is any(warnings)


@pytest.mark.parametrize("back", [5040, 5400], ids=["within a minute", "after minutes"])
@pytest.mark.parametrize(("backup_at", "is_lost"), [(600, True), (4997, False)])
def test_a_restore_on_request_is_no_failure_but_tells_what_it_discarded(nodes, back, backup_at, is_lost):
    nodes.backup(backup_at, 100).task(5000, "stop", 100).task(5010, "restore", 100)
    case = nodes.task(back, "start", 100).analyze()
    text = " ".join(statement.text for statement in story_of(case).statements)
    assert case.summary.status == "no_failure"
    assert "restored from a backup" in text
    assert ("discarded" in text) is is_lost
