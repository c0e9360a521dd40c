"""A finding names the file, server, volume or disk that its lines are about, and its steps act on that object."""

import pytest
from pve import findings_of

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
    assert "through corosync at 02:13:10" in finding.headline.consequence
