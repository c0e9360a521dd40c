"""A finding names the file, server, volume or disk that its lines are about, and its steps act on that object."""

import pytest
from support.bundles.pve import findings_of

from pveforensics.timebase import Meaning


def log(*messages, node="alpha"):
    lines = (f"Mar 14 02:13:{second:02} {node} {message}\n" for second, message in enumerate(messages, 10))
    return {f"{node}/var/log/syslog": "".join(lines)}


@pytest.mark.parametrize(
    ("file", "error", "is_regenerated"),
    [
        ("/etc/pve/local/pve-ssl.pem", "use local certificate chain", True),
        ("/etc/pve/local/pve-ssl.key", "load local private key", True),
        ("/etc/pve/local/pveproxy-ssl.pem", "use local certificate chain", False),
        ("/etc/pve/local/pveproxy-ssl.key", "load local private key", False),
        ("/root/own.key", "load local private key", False),
    ],
)
def test_only_the_default_certificate_is_regenerated(file, error, is_regenerated):
    (finding,) = findings_of("proxy-without-certificate", log(f"pveproxy[900]: {file}: failed to {error}"))
    commands = " ".join(remedy.command for remedy in finding.remedies)
    assert file in finding.headline.says
    assert ("updatecerts" in commands) is is_regenerated
    assert (file in commands) is not is_regenerated


@pytest.mark.parametrize(
    ("reason", "because"),
    [
        ("No route to host", "pbs.example was unreachable on port 8007 (No route to host)"),
        ("Connection refused", "pbs.example refused the connection to port 8007"),
    ],
)
def test_the_backup_server_is_named_with_the_reason(reason, because):
    error = f"error trying to connect: error connecting to https://pbs.example:8007/ - tcp connect error: {reason}"
    (finding,) = findings_of(
        "backup-server-offline", log(f"pvedaemon[900]: proxmox-backup-client failed: Error: {error}")
    )
    assert finding.headline.because == because


@pytest.mark.parametrize(
    ("error", "volume"),
    [
        ("volume 'nas:310/vm-310-disk-1.raw' does not exist", "nas:310/vm-310-disk-1.raw"),
        ("no such logical volume vg0/vm-310-disk-0", "vg0/vm-310-disk-0"),
    ],
)
def test_failed_ha_starts_name_every_node_and_the_volume(error, volume):
    files = {}
    for node in ("alpha", "beta"):
        end = (
            f"pve-ha-lrm[901]: <root@pam> end task UPID:{node}:000008FE:01EB9DE4:69B4C435:qmstart:310:root@pam: {error}"
        )
        files |= log(end, "pve-ha-lrm[900]: unable to start service vm:310", node=node)
    (finding,) = findings_of("ha-start-without-disk", files)
    assert finding.title == f"HA could not start VM 310 on alpha and beta because volume {volume} was not found"


def test_a_hung_daemon_is_detected_after_pmxcfs_failed():
    files = log(
        "pmxcfs[800]: [status] notice: cpg_send_message retry 10",
        "kernel: INFO: task pvestatd:911 blocked for more than 120 seconds.",
        "kernel:  request_wait_answer+0x133/0x210",
    )
    (finding,) = findings_of("daemon-waits-for-etc-pve", files)
    assert finding.start.meaning is Meaning.DETECTED
    assert "failed to send messages through corosync on alpha" in finding.headline.consequence


IO_ERROR = "kernel: I/O error, dev {}, sector 2048 op 0x1:(WRITE) flags 0x0 phys_seg 1 prio class 2"
ZIO = "kernel: zio pool=data vdev=/dev/disk/by-id/ata-SAMPLE_4-part1 error=5 type=2 offset=8192 size=8192 flags=1"
SUSPENDED = "kernel: WARNING: Pool 'data' has encountered an uncorrectable I/O failure and has been suspended."


@pytest.mark.parametrize(
    ("disks", "name"), [(["sdc"], "disk sdc (ata-SAMPLE_4)"), (["sdb", "sdc"], "ata-SAMPLE_4"), ([], "ata-SAMPLE_4")]
)
def test_a_pool_member_gets_its_kernel_name_only_if_one_disk_can_be_meant(disks, name):
    (finding,) = findings_of("pool-suspended", log(*map(IO_ERROR.format, disks), ZIO, SUSPENDED))
    assert finding.headline.because == f"{name} became unusable"


@pytest.mark.parametrize(("lines", "disk"), [([ZIO], "ata-SAMPLE_4"), ([IO_ERROR.format("sdc"), ZIO], "sdc")])
def test_a_disk_is_named_with_its_pool_and_without_its_partition(lines, disk):
    (finding,) = findings_of("disk-errors", log(*lines))
    assert finding.headline.subject == f"Disk {disk} of ZFS pool data on alpha"


@pytest.mark.parametrize(("disk", "subject"), [("sdc", "Disk sdc (osd.3) on alpha"), ("sde", "Disk sde on alpha")])
def test_a_disk_is_named_with_its_osd(disk, subject):
    listing = "====== osd.2 =======\n  devices  /dev/sdb\n====== osd.3 =======\n  devices  /dev/sdd,/dev/sdc1\n"
    (finding,) = findings_of("disk-errors", {**log(IO_ERROR.format(disk)), "alpha/osds.txt": listing})
    assert finding.headline.subject == subject


@pytest.mark.parametrize(
    ("ending", "has_core_dump"),
    [("Main process exited, code=dumped, status=11/SEGV", True), ("Failed with result 'timeout'.", False)],
)
def test_only_a_crash_asks_for_a_core_dump(ending, has_core_dump):
    (finding,) = findings_of("daemon-crashed", log(f"systemd[1]: pvestatd.service: {ending}"))
    assert any("coredumpctl" in cause.decided_by for cause in finding.causes) is has_core_dump


def test_every_pool_member_that_fails_within_a_minute_is_named():
    disks = ("SAMPLE_4", "SAMPLE_5", "SAMPLE_6")
    (finding,) = findings_of("several-disks-fail", log(*(ZIO.replace("SAMPLE_4", disk) for disk in disks)))
    assert all(disk in finding.summary for disk in disks)
