"""An unmount that systemd logged is the trigger of a failure only if the error names its directory."""

import pytest
from support.bundles.repair_logs import RepairLog
from support.checks.case_facts import leading_incident, marked_rows
from support.shared_cases import recording_case
from support.simulations.cluster_simulation import KERNEL

NOT_MOUNTED = "unable to activate storage 'data' - directory is expected to be a mount point but is not mounted: '{}'"


def triggers(unit, path, *, is_rebooted=False):
    log = RepairLog()
    log.say(300 if is_rebooted else 590, f"systemd[1]: {unit}.mount: Deactivated successfully.")
    if is_rebooted:
        log.say(400, "systemd-logind[700]: System is rebooting.")
        log.say(500, f"kernel: {KERNEL}")
    for second in range(600, 900, 10):
        log.say(second, f"pvestatd[900]: {NOT_MOUNTED.format(path)}")
    return marked_rows(log.analyze(), "trigger")


@pytest.mark.parametrize(
    ("unit", "path"),
    [("mnt-data", "/mnt/data"), ("srv-vm-disks", "/srv/vm/disks"), (r"media-usb\x2d1", "/media/usb-1")],
)
def test_the_unmount_of_the_missing_directory_is_the_trigger(unit, path):
    [trigger] = triggers(unit, path)
    assert f"{unit}.mount" in trigger.evidence[0].text


def test_the_unmount_of_another_directory_is_a_bystander():
    assert triggers("mnt-iso", "/mnt/data") == []


def test_an_unmount_before_a_reboot_does_not_explain_a_directory_that_the_boot_left_unmounted():
    assert triggers("mnt-data", "/mnt/data", is_rebooted=True) == []


def test_the_unmount_for_a_check_of_the_file_system_is_not_its_repair():
    steps = leading_incident(recording_case("damaged-inode")).response
    assert [step.result for step in steps if "unmounted" in step.text] in ([], ["unknown"])
