"""An error is followed to its owner: a PID to its VM, a device to its LUN, and a helper to the start that ran it."""

import pytest
from support.bundles.pve import case
from support.bundles.storage_logs import BOOT, CFG, END, SAN, THIN, analyzed, epoch, periods, reboot, rules, task
from support.checks.invariants import find_contradictions

KVM_ERROR = "QEMU[4711]: KVM internal error. Suberror: 3"
LISTING = "VMID NAME STATUS MEM(MB) BOOTDISK(GB) PID\n 100 c running 512 8.00 4711\n"


def start(second, pid=4711):
    return *task(second, "qmstart", 100), (second + 2, f"pvedaemon[81]: VM 100 started with PID {pid}.")


def end_of_process(second):
    return (second, "systemd[1]: 100.scope: Deactivated successfully."), (
        second,
        "qmeventd[9]: Starting cleanup for 100",
    )


def guests_of(report, rule):
    return [finding.guests for finding in report.findings if finding.rule == rule]


def test_a_vm_hangs_from_a_kvm_error_of_its_process_until_it_is_stopped():
    stop = (*task(2000, "qmstop", 100), *end_of_process(2002))
    report = analyzed(*start(100), (1000, KVM_ERROR), (1001, KVM_ERROR), *stop, *start(2010, 5000))
    assert guests_of(report, "guest-halted-by-kvm") == [("vm:100",)]
    assert (periods(report, "vm:100")[0][0], periods(report, "vm:100")[-1][1]) == (1000, 2012)
    assert (report.summary.status, len(report.incidents)) == ("recovered", 1)
    assert not find_contradictions(report)


def commands(report):
    return [step.remedy.command for step in report.steps]


def test_a_reset_leaves_the_vm_halted_until_it_is_resumed():
    report = analyzed(*start(100), (1000, KVM_ERROR), *task(2000, "qmreset", 100))
    assert (report.summary.status, periods(report, "vm:100")) == ("ongoing", [(1000, None)])
    assert "qm resume 100" in commands(report)
    assert not find_contradictions(report)


@pytest.mark.parametrize(("status", "outcome"), [("running", "recovered"), ("prelaunch", "ongoing")])
def test_the_collected_status_shows_whether_the_vm_was_resumed(status, outcome):
    metrics = f"pve2.3-vm/100:5900:c:{status}:0:{epoch(END)}:2:0:2147483648:1073741824:34359738368:0:10:10:10:10\n"
    lines = (*start(100), (1000, KVM_ERROR), *task(2000, "qmreset", 100))
    assert analyzed(*lines, files={"alpha/etc/pve/.rrd": metrics}).summary.status == outcome


def test_a_vm_that_was_not_reset_cannot_be_resumed():
    assert "qm resume 100" not in commands(analyzed(*start(100), (1000, KVM_ERROR)))


@pytest.mark.parametrize(
    ("lines", "end"),
    [
        (task(3000, "qmresume", 100), 3003),
        ((*task(3000, "qmstop", 100), *end_of_process(3002), *start(3010, 50)), 3012),
    ],
    ids=["resume", "stop and start"],
)
def test_the_halt_ends_when_the_vm_runs_after_its_reset(lines, end):
    report = analyzed(*start(100), (1000, KVM_ERROR), *task(2000, "qmreset", 100), *lines)
    assert (report.summary.status, periods(report, "vm:100")[-1][1]) == ("recovered", end)
    assert "qm resume 100" not in commands(report)


def test_a_process_that_aborts_after_the_error_leaves_its_vm_down_in_the_same_incident():
    report = analyzed(*start(100), (1000, KVM_ERROR), *end_of_process(1001))
    assert report.summary.status != "recovered"
    assert [(row.guest, row.effect) for row in report.impact] == [("vm:100", "down")]
    assert len(report.incidents) == 1
    assert not find_contradictions(report)


def test_a_listing_names_a_vm_that_was_started_before_the_log():
    report = analyzed((1000, KVM_ERROR), files={"alpha/qm-list.txt": LISTING})
    assert guests_of(report, "guest-halted-by-kvm") == [("vm:100",)]
    assert report.summary.status == "ongoing"


@pytest.mark.parametrize(
    ("lines", "files"),
    [
        (start(100, 4712), {}),
        ((*start(100), *reboot(500)), {}),
        (reboot(2000), {"alpha/qm-list.txt": LISTING}),
    ],
    ids=["another PID", "a start in an earlier boot", "a listing of a later boot"],
)
def test_no_vm_is_named_for_a_pid_that_was_not_its_own(lines, files):
    report = analyzed(*lines, (1000, KVM_ERROR), files=files)
    assert guests_of(report, "guest-stopped-by-kvm") == [()]
    assert "guest-halted-by-kvm" not in rules(report)


def test_a_failed_assertion_names_its_vm_and_leads_to_the_passed_device():
    error = "QEMU[4711]: kvm: ../hw/pci/pci.c:1654: pci_irq_handler: Assertion `0 <= irq_num' failed."
    report = analyzed(*start(100), (1000, error), *end_of_process(1001))
    assert guests_of(report, "guest-process-crashed") == [("vm:100",)]
    assert "crashed" in report.summary.headline
    assert any("hostpci" in step.remedy.command for step in report.steps)
    assert not find_contradictions(report)


def attached(second, driver, *disks):
    lines = (f"sd 9:0:0:{number}: [{disk}] Attached SCSI disk" for number, disk in enumerate(disks))
    return [(second, f"kernel: {line}") for line in (f"scsi host9: {driver}", *lines)]


def read_error(disk):
    return 1000, f"kernel: I/O error, dev {disk}, sector 2048 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2"


@pytest.mark.parametrize("driver", ["iSCSI Initiator over TCP/IP", "qla2xxx", "Emulex LPe32002-M2 32Gb PCIe"])
@pytest.mark.parametrize("disks", [["sdf"], ["sdf", "sdg", "sdh"]])
def test_the_errors_of_luns_lead_to_their_server_and_not_to_local_hardware(driver, disks):
    report = analyzed(*attached(10, driver, *disks), *map(read_error, disks), files={CFG: THIN + SAN})
    assert {finding.rule for finding in report.findings if finding.start} == {"lun-errors"}
    assert not any("smartctl" in step.remedy.command for step in report.steps)
    assert any("192.0.2.3" in step.remedy.text for step in report.steps) is driver.startswith("iSCSI")
    assert not find_contradictions(report)


@pytest.mark.parametrize(
    "lines",
    [
        attached(10, "iSCSI Initiator over TCP/IP", "sdg"),
        attached(10, "ahci", "sdf"),
        [*attached(10, "iSCSI Initiator over TCP/IP", "sdf"), (500, BOOT), *attached(501, "ahci", "sdf")],
    ],
    ids=["beside a LUN", "on SATA", "with the name of a former LUN"],
)
def test_a_local_disk_stays_one(lines):
    assert rules(analyzed(*lines, read_error("sdf"), files={CFG: THIN + SAN})) & {"disk-errors", "lun-errors"} == {
        "disk-errors"
    }


@pytest.mark.parametrize(
    ("command", "part"),
    [
        (
            "swtpm_setup --tpmstate file:///dev/mapper/a-long-name-of-a-group/vm-100-disk-3 --tpm2 --ecc",
            "vm-100-disk-3",
        ),
        (
            "/usr/bin/swtpm socket --tpmstate backend-uri=file:///dev/ssd/vm-100-disk-1,mode=0600 --tpm2",
            "vm-100-disk-1",
        ),
        ("/usr/bin/qemu-storage-daemon --blockdev driver=raw,file=/dev/ssd/vm-100-disk-2", "qemu-storage-daemon"),
    ],
)
def test_a_failed_helper_explains_the_start_that_ran_it(command, part):
    begun, (ended, result) = task(1000, "qmstart", 100)
    report = analyzed(begun, (ended, result.replace(" OK", f" start failed: command '{command}' failed: exit code 1")))
    (repair,) = report.repairs
    assert repair.procedure == "guest-start-error"
    assert any(part in step.text for step in repair.steps)


@pytest.mark.parametrize("command", ["/usr/bin/kvm -id 100", "/usr/bin/taskset --cpu-list 1 /usr/bin/kvm -id 100"])
def test_qemu_itself_is_no_helper(command):
    begun, (ended, result) = task(1000, "qmstart", 100)
    report = analyzed(begun, (ended, result.replace(" OK", f" start failed: command '{command}' failed: exit code 1")))
    assert [repair.procedure for repair in report.repairs] == ["guest-start-unexplained"]


def reason_of_pasted_start(*lines):
    (start,) = (
        each for each in case({"alpha/paste.txt": "\n".join(lines)}).findings if each.rule == "guest-start-failed"
    )
    return f"{start.headline.because} {start.headline.detail}"


def test_the_error_of_the_network_script_outranks_that_of_qemu():
    assert "vmbr1" in reason_of_pasted_start(
        "no physical interface on bridge 'vmbr1'",
        "/var/lib/qemu-server/pve-bridge: could not launch network script",
        "kvm: -netdev type=tap,id=net0,ifname=tap100i0: Device 'tap' could not be initialized",
        "TASK ERROR: start failed: QEMU exited with code 1",
    )


@pytest.mark.parametrize(("mounted", "is_explained"), [(105, True), (106, False)])
def test_a_typed_mount_shows_why_the_hook_of_that_container_failed(mounted, is_explained):
    reason = reason_of_pasted_start(
        "root@alpha:~# pct start 105",
        "run_buffer: 571 Script exited with status 32",
        'lxc_init: 845 Failed to run lxc.hook.pre-start for container "105"',
        "startup for container '105' failed",
        f"root@alpha:~# pct mount {mounted}",
        f"mount: /var/lib/lxc/{mounted}/rootfs: can't read superblock on /dev/loop0.",
        "mounting container failed",
        f"command 'mount /dev/loop0 /var/lib/lxc/{mounted}/rootfs//' failed: exit code 32",
    )
    assert ("superblock" in reason) is is_explained
