"""A report gives the most specific detail that the bundle shows, and none that it does not."""

from datetime import UTC, datetime, timedelta

import pytest
from support.bundles.pve import case
from support.checks.case_facts import fields_of, listed_rows, missing_from, what_happened

START = datetime(2026, 3, 14, 2, tzinfo=UTC)
CRON = "CRON[22]: (root) CMD (true)"
BOOT = "Linux version 6.8.12-4-pve (build@proxmox)"
UNCLEAN = "systemd-journald[512]: File /var/log/journal/5c/system.journal corrupted or uncleanly shut down, renaming and replacing."
EXITED = "start failed: QEMU exited with code 1"


def at(second):
    return START + timedelta(seconds=second)


def log(second, *messages, node="alpha"):
    return "".join(f"{at(second).isoformat()} {node} {message}\n" for message in messages)


def kernel(second, *messages):
    return log(second, *(f"kernel: {message}" for message in messages))


def upid(second, kind, node="alpha"):
    return f"UPID:{node}:{4096 + second:08X}:{9999 + second * 100:08X}:{int(at(second).timestamp()):08X}:{kind}:300:root@pam:"


def task(second, kind, result, program="pvedaemon", node="alpha", takes=2):
    name = upid(second, kind, node)
    end = log(second + takes, f"{program}[900]: <root@pam> end task {name} {result}", node=node) if result else ""
    return log(second, f"{program}[900]: <root@pam> starting task {name}", node=node) + end


def journal(text):
    return case({"alpha/journal.txt": text})


@pytest.mark.parametrize(
    ("kind", "status", "error", "name"),
    [
        ("qmstart", EXITED, "bridge 'vmbr9' does not exist", "vmbr9"),
        ("vzstart", "startup for container '300' failed", "directory '/mnt/media' does not exist", "/mnt/media"),
    ],
)
def test_a_start_gets_the_error_of_a_later_attempt_in_the_same_outage(kind, status, error, name):
    results = (status, "OK", status, status, status)
    files = {
        "alpha/journal.txt": "".join(task(300 * number, kind, result) for number, result in enumerate(results)),
        f"alpha/var/log/pve/tasks/0/{upid(900, kind)}": f"{error}\nTASK ERROR: {status}\n",
    }
    assert [name in fields["reason"] for fields in fields_of(case(files), "failed")] == [False, True, True, False]


def test_the_story_of_a_failed_start_begins_with_the_stop():
    result = journal(task(30, "qmshutdown", "OK") + task(600, "qmstart", EXITED) + log(3000, CRON))
    assert "qmshutdown" in listed_rows(result)[0].evidence[0].text


@pytest.mark.parametrize(("kind", "guest", "program"), [("vzstart", "CT", "pct"), ("qmstart", "VM", "pve-ha-lrm")])
def test_the_start_of_a_running_guest_is_no_failure(kind, guest, program):
    assert journal(task(0, kind, f"{guest} 300 already running", program)).summary.status == "no_failure"


@pytest.mark.parametrize(
    ("kind", "program", "later", "count"),
    [
        ("vzstop", "pct", CRON, 1),
        ("qmshutdown", "pvedaemon", "pvedaemon[800]: worker 901 finished", 1),
        ("qmshutdown", "pvedaemon", "pvedaemon[800]: worker 900 finished", 0),
        ("qmshutdown", "qm", "systemd[1]: 300.scope: Deactivated successfully.", 0),
        ("qmsnapshot", "pvedaemon", CRON, 0),
    ],
)
def test_a_task_is_unfinished_once_its_end_should_have_been_logged(kind, program, later, count):
    result = journal(task(0, kind, "", program) + log(60, later) + log(1800, CRON))
    assert len(fields_of(result, "unfinished")) == count


@pytest.mark.parametrize(
    ("status", "exits", "down_on"),
    [
        ("migration problems", ("beta", "alpha"), ["beta"]),
        ("migration problems", ("alpha", "beta"), ["alpha"]),
        ("migration problems", ("alpha",), []),
        ("migration aborted", ("beta",), []),
    ],
)
def test_a_vm_is_down_if_its_migration_ends_both_processes(status, exits, down_on):
    logs = {"alpha": task(0, "qmigrate", status, takes=20), "beta": task(1, "qmstart", "OK", "qm", "beta")}
    for second, node in enumerate(exits, 15):
        logs[node] += log(second, "systemd[1]: 300.scope: Deactivated successfully.", node=node)
    result = case({f"{node}/journal.txt": text + log(900, CRON, node=node) for node, text in logs.items()})
    assert [fields["node_before"] for fields in fields_of(result, "down")] == down_on


@pytest.mark.parametrize(
    ("record", "part"),
    [
        (("fru_text: UncorrectedErr", "DIMM location: P0 DIMM_B1"), "DIMM_B1"),
        (("fru_text: A5", "DIMM location: not present. DMI handle: 0x0000"), "A5"),
        (("fru_text: PcieError", "device_id: 0000:c1:00.0"), "0000:c1:00.0"),
    ],
)
def test_the_part_in_an_error_record_is_named(record, part):
    lines = [f"[Hardware Error]: {line}" for line in record]
    source = "[Hardware Error]: Hardware error from APEI Generic Hardware Error Source: 1"
    panic = kernel(60, source, *lines, "Kernel panic - not syncing: Fatal hardware error!")
    assert part in journal(panic + kernel(400, BOOT)).summary.headline
    at_boot = kernel(400, BOOT, "BERT: Error records from previous boot:", *lines)
    assert part in what_happened(journal(log(0, CRON) + at_boot + log(401, UNCLEAN)))
    unrelated = kernel(-90_000, *lines) + log(0, CRON) + kernel(400, BOOT) + log(401, UNCLEAN)
    assert part not in what_happened(journal(unrelated))


@pytest.mark.parametrize(
    ("disks", "second", "is_told"),
    [(["nvme1"], 0, True), (["sdb", "sdc", "sdd"], 5990, True), (["sdb"], -200_000, False)],
)
def test_recent_disk_errors_are_told_with_a_hang(disks, second, is_told):
    devices = (disk.replace("nvme1", "nvme1n1") for disk in disks)
    errors = kernel(second, *(f"I/O error, dev {device}, sector 12 op 0x1:(WRITE)" for device in devices))
    result = journal(errors + log(6000, CRON) + kernel(9000, BOOT) + log(9001, UNCLEAN))
    assert all(disk in what_happened(result) for disk in disks) is is_told


@pytest.mark.parametrize(("pause", "places"), [(20_000, "3"), (30, "1")])
def test_oopses_of_one_boot_count_unless_they_follow_closely(pause, places):
    oopses = (
        kernel(pause * number, f"Oops: 0000 [#{number}] SMP NOPTI", f"RIP: 0010:{name}+0x5b/0xe0")
        for number, name in enumerate(("dput", "tcp_ack", "kfree"), 1)
    )
    assert {fields["places"] for fields in fields_of(journal("".join(oopses)), "kernel_fault")} == {places}


def pool(state, member):
    table = f"\tNAME STATE READ WRITE CKSUM\n\ttank {state} 0 0 0\n\t  sda ONLINE 0 0 0\n\t  {member}\n"
    return f"root@alpha:~# zpool status\n  pool: tank\n state: {state}\nconfig:\n\n{table}\n"


@pytest.mark.parametrize(
    ("member", "name"),
    [
        ("4711 FAULTED 0 0 0 was /dev/disk/by-id/nvme-SAMPLE_SER777-part3", "SER777"),
        ("sdb1 FAULTED 3 9 0 too many errors", "SER123"),
        ("4711 UNAVAIL 0 0 0 was /dev/sdb1", "/dev/sdb1"),
    ],
)
def test_a_failed_pool_disk_is_identified_but_never_by_a_reused_kernel_name(member, name):
    smart = "Serial Number:    SER123\nSMART overall-health self-assessment test result: PASSED\n"
    headline = case({"alpha/zpool.txt": pool("DEGRADED", member), "alpha/smart-sdb.txt": smart}).summary.headline
    assert name in headline
    assert ("SER123" in headline) is (name == "SER123")


@pytest.mark.parametrize("state", ["DEGRADED", "SUSPENDED"])
def test_the_last_status_of_a_session_decides_whether_a_pool_has_recovered(state):
    broken, healthy = pool(state, "sdb FAULTED 3 9 0"), pool("ONLINE", "sdb ONLINE 0 0 0")
    assert case({"terminal.txt": broken + healthy}).summary.status == "recovered"
    assert case({"terminal.txt": broken + healthy + broken}).summary.status == "ongoing"


@pytest.mark.parametrize(
    "line",
    [
        "ls: cannot access '/mnt/pve/{}': Stale file handle\n",
        log(0, "pvestatd[9]: unable to open file '/mnt/pve/{}/.tmp' - Stale file handle"),
    ],
)
def test_each_stale_mount_is_reported(line):
    result = journal("root@alpha:~# ls -l /mnt/pve\n" + "".join(map(line.format, ("iso", "nas", "old"))))
    assert {name for finding in result.findings for name in finding.storages} == {"iso", "nas", "old"}


@pytest.mark.parametrize("lost", [{"alpha": "3", "beta": "3", "gamma": "12"}, {"alpha": "1", "gamma": "234"}])
def test_the_node_that_lost_all_links_is_named_although_its_id_is_unknown(lost):
    lines = ("link: host: {} link: 0 is down", "host: host: {} has no active links")
    losses = {
        f"{node}/journal.txt": log(
            0, *(f"corosync[3]:   [KNET  ] {line.format(peer)}" for peer in peers for line in lines), node=node
        )
        for node, peers in lost.items()
    }
    assert [finding.nodes for finding in case(losses).findings] == [("gamma",)]


@pytest.mark.parametrize(("restarts", "uptime"), [(6, 400_000), (41, 900)])
def test_restarts_are_counted_over_weeks_and_beyond_the_limit_on_findings(restarts, uptime):
    rows = (
        f"{boot - restarts:3} {2**127 + boot:x} {at(boot * uptime + 70):%a %F %T} UTC {at((boot + 1) * uptime):%a %F %T} UTC\n"
        for boot in range(restarts + 1)
    )
    assert not missing_from(case({"alpha/boots.txt": "".join(rows)}).summary.headline, f"{restarts} times")


@pytest.mark.parametrize(
    ("command", "status"),
    [
        ("grep -iE 'chrony|fail' /var/log/syslog", "unknown"),
        ("journalctl -g 'error|failed|source'", "unknown"),
        ("grep -iE 'fail|start' /var/log/syslog", "ongoing"),
    ],
)
def test_a_search_for_errors_cannot_show_that_a_service_stayed_down(command, status):
    failure = log(0, "systemd[1]: Failed to start pvestatd.service - PVE Status Daemon.")
    later = log(2400, "chronyd[800]: Selected source 192.0.2.1")
    assert journal(f"root@alpha:~# {command}\n{failure}{later}").summary.status == status
