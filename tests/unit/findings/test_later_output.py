"""Command output from after the last message of a failure ends it, and nothing less does."""

import pytest
from support.bundles.collected_state import case_of, log, manifest, output

from pveforensics.case.document import make_document
from pveforensics.case.restore import restore_case


def zpool(state, *, pool="vault", disk="ONLINE", errors=0):
    return (
        f"  pool: {pool}\n state: {state}\nconfig:\n\n\tNAME STATE READ WRITE CKSUM\n\t{pool} {state} 0 0 0\n"
        f"\t  sdb {disk} {errors} 0 0\n\nerrors: No known data errors\n"
    )


def pvesm(status):
    return f"Name Type Status Total Used Available %\nattic nfs {status} 1000 100 900 10.00%\n"


def unit(active, name="pveproxy"):
    return f"● {name}.service - A service\n   Loaded: loaded (/x; enabled)\n   Active: {active}\n"


def df(percent):
    return f"Filesystem Type 1K-blocks Used Available Use% Mounted on\n/dev/sda1 ext4 1000 900 100 {percent}% /\n"


def pvecm(quorate):
    return (
        f"Quorum information\n------------------\nNodes: 2\nNode ID: 0x00000001\nQuorate: {quorate}\n\n"
        "Membership information\n----------------------\n    Nodeid      Votes Name\n"
        "0x00000001          1 10.0.0.1 (local)\n0x00000002          1 10.0.0.2\n"
    )


SUSPENDED = [
    "10:00:00 kernel: WARNING: Pool 'vault' has encountered an uncorrectable I/O failure and has been suspended."
]
OFFLINE = [f"10:28:{second}0 pvestatd[9]: storage 'attic' is not online" for second in range(4)]
CRASHED = ["10:00:00 systemd[1]: pveproxy.service: Main process exited, code=killed, status=11/SEGV"]
FULL = [f"10:00:0{second} pveproxy[9]: unable to write '/var/log/x': No space left on device" for second in range(4)]
INQUORATE = [
    "09:10:00 pmxcfs[7]: [status] notice: node has quorum",
    "10:00:00 pmxcfs[7]: [status] notice: node lost quorum",
]
STOPPED = [
    "10:00:00 pmxcfs[7]: [main] notice: teardown filesystem",
    *(
        f"10:00:{second}5 pve-ha-lrm[9]: updating service status from manager failed: Connection refused"
        for second in range(5)
    ),
]
FAILURES = {
    "pmxcfs": (
        STOPPED,
        "systemctl status",
        unit("active (running)", "pve-cluster"),
        unit("inactive (dead)", "pve-cluster"),
    ),
    "pool": (SUSPENDED, "zpool status", zpool("ONLINE"), zpool("SUSPENDED")),
    "storage": (OFFLINE, "pvesm status", pvesm("active"), pvesm("inactive")),
    "service": (CRASHED, "systemctl status pveproxy", unit("active (running)"), unit("inactive (dead)")),
    "disk": (FULL, "df -lT", df(40), df(98)),
    "quorum": (INQUORATE, "pvecm status", pvecm("Yes"), pvecm("No")),
}
COROSYNC = (
    "totem {\n cluster_name: wood\n}\nnodelist {\n"
    + "".join(
        f" node {{\n  name: {name}\n  nodeid: {number}\n  ring0_addr: 10.0.0.{number}\n }}\n"
        for number, name in enumerate(("oak", "elm"), 1)
    )
    + "}\n"
)


def analyzed(folder, lines, *outputs):
    files = {f"oak/commands/output-{number}.txt": text for number, text in enumerate(outputs)}
    files["oak/etc/pve/corosync.conf"] = COROSYNC
    return case_of(folder, {"oak/var/log/syslog": log(*lines, until="10:29:10"), **files})


@pytest.mark.parametrize("name", FAILURES)
def test_later_output_ends_a_failure(name, tmp_path):
    lines, command, healthy, _ = FAILURES[name]
    case = analyzed(tmp_path, lines, output(command, healthy))
    assert case.summary.status == "recovered"
    # The output does not show when the failure ended, so it only bounds the duration.
    assert " min" not in case.summary.headline.replace("up to 29 min", "")
    assert all(node.state != "no_quorum" for node in case.at_end.nodes)
    [ended] = [finding for finding in restore_case(make_document(case)).findings if finding.recovered_by]
    assert ended.recovered_by.iso() == "2026-05-04T10:29:00.000Z"
    assert ended.recovery_proof[0].path.endswith("output-0.txt")


@pytest.mark.parametrize("name", FAILURES)
def test_output_that_shows_the_fault_ends_nothing(name, tmp_path):
    lines, command, _, faulty = FAILURES[name]
    case = analyzed(tmp_path, lines, output(command, faulty))
    assert case.summary.status in ("ongoing", "unknown")
    assert not any(finding.recovered_by for finding in case.findings)


@pytest.mark.parametrize(
    "outputs",
    [
        pytest.param([output("zpool status", zpool("ONLINE"), at="09:59:00")], id="older"),
        pytest.param([zpool("ONLINE")], id="undated"),
        pytest.param([output("zpool status", zpool("ONLINE", pool="rpool"))], id="another pool"),
        pytest.param([output("zpool status", zpool("ONLINE"), node="elm")], id="another node"),
        pytest.param([output("zpool status", zpool("ONLINE", errors=7))], id="device errors"),
        pytest.param([output("zpool status", zpool("ONLINE")), zpool("SUSPENDED")], id="disputed"),
    ],
)
def test_a_pool_stays_suspended_without_proof(outputs, tmp_path):
    assert analyzed(tmp_path, SUSPENDED, *outputs).summary.status == "ongoing"


def test_a_message_after_the_output_keeps_the_failure(tmp_path):
    lines = [*OFFLINE, "10:29:05 pvestatd[9]: storage 'attic' is not online"]
    assert analyzed(tmp_path, lines, output("pvesm status", pvesm("active"))).summary.status == "ongoing"


def test_a_cached_storage_status_does_not_end_a_recent_failure(tmp_path):
    entry = (
        '[{"id": "storage/oak/attic", "storage": "attic", "node": "oak", "plugintype": "nfs", "status": "available"}]\n'
    )
    cached = output("pvesh get /cluster/resources --type storage --output-format json", entry)
    older = [line.replace("10:28", "10:20") for line in OFFLINE]
    assert analyzed(tmp_path / "recent", OFFLINE, cached).summary.status == "ongoing"
    assert analyzed(tmp_path / "older", older, cached).summary.status == "recovered"


def test_an_earlier_report_of_pvestatd_limits_the_age_of_a_cached_status(tmp_path):
    entry = (
        '[{"id": "storage/oak/attic", "storage": "attic", "node": "oak", "plugintype": "nfs", "status": "available"}]'
    )
    files = {
        "oak/var/log/syslog": log(*(line.replace("10:28", "10:27") for line in OFFLINE), until="10:29:10"),
        "oak/commands/usage.txt": output(
            "pvesh get /cluster/resources --type storage --output-format json", f"{entry}\n"
        ),
    }
    without_report = case_of(tmp_path / "without", files)
    sent = without_report.at_end.at.us // 1_000_000 - 30
    files["oak/etc/pve/.rrd"] = f"pve2-node/oak:1305::{sent}:0.21:2:1:0:2000:1000:0:0:2000:1000:0:0\n"

    assert without_report.summary.status != "recovered"
    assert case_of(tmp_path / "with", files).summary.status == "recovered"


@pytest.mark.parametrize(("lock", "has_recovered"), [("", True), ("lock: backup\n", False)])
def test_a_refused_action_is_over_once_the_lock_is_gone(lock, has_recovered, tmp_path):
    files = {
        "oak/var/log/syslog": log("10:00:00 pvedaemon[9]: VM 105 is locked (backup)"),
        "oak/etc/pve/nodes/oak/qemu-server/105.conf": f"memory: 512\nname: web\ncores: 1\n{lock}",
        "oak/collect/manifest.tsv": manifest(),
    }
    [refusal] = [finding for finding in case_of(tmp_path, files).findings if finding.rule == "guest-locked"]
    assert (refusal.recovered_by is not None) == has_recovered


@pytest.mark.parametrize(("collected_at", "is_absent"), [("10:29:00", False), ("10:20:00", True)])
def test_a_node_that_ran_commands_after_its_peer_lost_it_is_not_absent(collected_at, is_absent, tmp_path):
    loss = [
        "10:28:20 corosync[5]:   [TOTEM ] A new membership (2.9) was formed. Members left: 1",
        "10:28:20 corosync[5]:   [TOTEM ] Failed to receive the leave message. failed: 1",
        "10:28:20 corosync[5]:   [QUORUM] Members[2]: 2 3",
    ]
    files = {
        "elm/var/log/syslog": log(*loss, node="elm", until="10:29:10"),
        "oak/var/log/syslog": log(until="10:28:50"),
        "oak/commands/zpool.txt": output("zpool status", zpool("ONLINE"), at=collected_at),
        "oak/etc/pve/corosync.conf": COROSYNC,
    }
    [oak] = (node for node in case_of(tmp_path, files).at_end.nodes if node.name == "oak")
    assert oak.absent is is_absent


@pytest.mark.parametrize(("storage", "status"), [("attic", "recovered"), ("cellar", "unknown")])
def test_a_failed_backup_is_over_once_the_guest_was_backed_up_to_the_same_storage(storage, status, tmp_path):
    lines = [
        "10:00:00 vzdump[70]: INFO: starting new backup job: vzdump 105 --storage attic --mode snapshot",
        "10:00:01 vzdump[70]: INFO: Starting Backup of VM 105 (qemu)",
        "10:00:09 vzdump[70]: ERROR: Backup of VM 105 failed - interrupted by signal",
        "10:00:10 vzdump[69]: <root@pam> end task UPID:oak:00000046:00001000:69F86E20:vzdump:105:root@pam: job errors",
        f"10:10:00 vzdump[80]: INFO: starting new backup job: vzdump 105 --storage {storage} --mode snapshot",
        "10:10:01 vzdump[80]: INFO: Starting Backup of VM 105 (qemu)",
        "10:11:01 vzdump[80]: INFO: Finished Backup of VM 105 (00:01:00)",
    ]
    assert analyzed(tmp_path, lines).summary.status == status


def test_free_space_does_not_end_write_errors_that_continue_until_the_collection(tmp_path):
    lines = [line.replace("10:00:0", "10:28:5") for line in FULL]
    assert analyzed(tmp_path, lines, output("df -lT", df(40))).summary.status != "recovered"


@pytest.mark.parametrize(("lock", "status"), [("lock: snapshot\n", "ongoing"), ("", "recovered")])
def test_a_killed_snapshot_is_over_after_the_unlock_and_its_remains_can_be_deleted(lock, status, tmp_path):
    config = f"cores: 1\nhostname: web\n{lock}memory: 512\n\n[friday]\nmemory: 512\nsnapstate: prepare\n"
    task = "UPID:oak:00001000:00002000:69F86E20:vzsnapshot:105:root@pam: 1 69F86E25 unable to read tail (got 0 bytes)\n"
    files = {
        "oak/var/log/syslog": log(),
        "oak/etc/pve/nodes/oak/lxc/105.conf": config,
        "oak/var/log/pve/tasks/active": task,
        "oak/collect/manifest.tsv": manifest(),
    }
    case = case_of(tmp_path, files)
    assert case.summary.status == status
    changes = [step.remedy.command for step in case.steps if step.remedy.command.startswith(("pct un", "pct del"))]
    assert changes == [*(["pct unlock 105"] if lock else []), "pct delsnapshot 105 friday"]


def test_replication_has_recovered_only_by_the_end_of_the_successful_run(tmp_path):
    error = "got unexpected replication job error - No common base snapshot on volume(s) tank:vm-100-disk-0"
    status = (
        "JobID Enabled Target LastSync NextSync Duration FailCount State\n"
        "100-0 Yes local/elm 2026-05-04_10:20:00 2026-05-04_10:35:00 22.3 0 OK\n"
    )
    files = {
        "oak/var/log/syslog": log(f"10:00:00 pvescheduler[9]: 100-0: {error}"),
        "oak/commands/pvesr-status.txt": output("pvesr status", status),
    }
    (failure,) = (found for found in case_of(tmp_path, files).findings if found.rule == "no-common-snapshot")
    assert failure.recovered_by.iso()[11:19] == "10:20:23"
