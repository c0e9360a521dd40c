"""An outage ends when a start is complete, and not when it begins."""

import pytest
from support.bundles.repair_logs import START, RepairLog
from support.checks.case_facts import leading_rows
from support.shared_cases import recording_case

PORT_UP = "kernel: vmbr0: port 2(veth{}i0) entered forwarding state"
UNIT = "pve-cluster.service - The Proxmox VE cluster filesystem"


def upid(second, kind, vmid=""):
    return f"UPID:alpha:{second:08X}:{second * 100:08X}:{START.us // 10**6 + second:08X}:{kind}:{vmid}:root@pam:"


def ends_of(log, subject):
    rows = (row for row in log.analyze().outages if row.subject == subject)
    return [(row.effect, row.end.seconds_since(START)) for row in rows]


@pytest.mark.parametrize(
    ("vmid", "port_up_at", "back_at"),
    [
        pytest.param(102, 470, 470, id="slow start"),
        pytest.param(103, 470, 475, id="port of another container"),
        pytest.param(102, 520, 475, id="link connected after the boot"),
    ],
)
def test_only_its_own_port_dates_the_start_of_a_container_at_boot(vmid, port_up_at, back_at):
    log = RepairLog()
    log.task(20, "vzstart", 102)
    log.task(100, "vzshutdown", 102)
    log.say(400, f"pve-guests[900]: <root@pam> starting task {upid(400, 'startall')}")
    log.say(401, f"pve-guests[901]: <root@pam> starting task {upid(401, 'vzstart', 102)}")
    log.say(port_up_at, PORT_UP.format(vmid))
    log.say(475, f"pve-guests[900]: <root@pam> end task {upid(400, 'startall')} OK")
    assert ends_of(log, "ct:102") == [("down", back_at)]


@pytest.mark.parametrize(
    "further_work",
    [
        f"pve-guests[902]: <root@pam> starting task {upid(405, 'qmstart', 101)}",
        "pvesh[899]: Waiting for 70 seconds (startup delay)",
    ],
    ids=["another guest", "startup delay"],
)
def test_the_end_of_the_start_at_boot_dates_only_the_container_that_it_waited_for(further_work):
    log = RepairLog()
    log.task(20, "vzstart", 102)
    log.task(100, "vzshutdown", 102)
    log.say(400, f"pve-guests[900]: <root@pam> starting task {upid(400, 'startall')}")
    log.say(401, f"pve-guests[901]: <root@pam> starting task {upid(401, 'vzstart', 102)}")
    log.say(405, further_work)
    log.say(475, f"pve-guests[900]: <root@pam> end task {upid(400, 'startall')} OK")
    assert ends_of(log, "ct:102") == [("down", 401)]


@pytest.mark.parametrize(("unit_starts_at", "back_at"), [(199, 202), (210, 200)], ids=["by systemd", "manually"])
def test_stopped_pmxcfs_is_down_until_it_serves_its_clients(unit_starts_at, back_at):
    log = RepairLog()
    log.say(100, "pmxcfs[900]: [main] notice: teardown filesystem")
    for second in range(105, back_at, 8):
        log.say(second, "pve-ha-lrm[1400]: updating service status from manager failed: Connection refused")
    log.say(200, "pmxcfs[950]: [main] notice: resolved node name 'alpha' to '10.0.0.1' for default node IP address")
    log.say(unit_starts_at, f"systemd[1]: Starting {UNIT}...")
    log.say(unit_starts_at + 3, f"systemd[1]: Started {UNIT}.")
    assert ends_of(log, "service:pve-cluster@alpha")[0] == ("down", back_at)


def test_clients_that_are_refused_during_the_start_of_pmxcfs_add_no_second_phase():
    rows = leading_rows(recording_case("pmxcfs-stopped-with-sudo"))
    phases = [(row.kind, row.effect, round(row.duration_s)) for row in rows]
    assert sorted(phases) == [("service", "down", 95), ("web", "failing", 95)]
