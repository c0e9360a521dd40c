"""Reboots, backups and migrations stop and start their guests without tasks for that."""

import pytest
from support.bundles.busy_guests import BUSY, BusyNode, Load, between, second_of
from support.bundles.repair_logs import START
from support.bundles.task_logs import TaskLog, downtimes_of
from support.checks.case_facts import fields_of, guests_out, main_failure

TIMEOUT = "VM quit/powerdown failed - got timeout"


def test_a_container_is_down_until_its_reboot_is_done():
    log = TaskLog()
    log.run(200, 220, "vzreboot", 200)
    log.container_ends(208)
    log.container_starts(210)
    found = log.analyze()
    assert downtimes_of(found) == [(208, 220, True)]
    assert found.summary.status == "no_failure"


def test_a_reboot_that_was_refused_stops_nothing():
    log = TaskLog()
    log.run(200, 210, "vzreboot", 200, "can't lock file '/run/lock/lxc/pve-config-200.lock' - got timeout")
    assert not downtimes_of(log.analyze())


def test_a_container_is_down_for_a_migration_that_fails():
    log = TaskLog()
    log.run(200, 1100, "vzmigrate", 200, "migration aborted")
    log.container_ends(205)
    log.container_starts(1098)
    assert downtimes_of(log.analyze()) == [(205, 1100, False)]


def test_a_container_that_moved_to_a_node_without_a_log_is_not_left_down():
    log = TaskLog()
    log.run(200, 300, "vzmigrate", 200)
    log.container_ends(205)
    assert not downtimes_of(log.analyze())


def test_a_reboot_whose_start_fails_leaves_its_container_down():
    log = TaskLog()
    log.run(200, 212, "vzreboot", 200, "startup for container '200' failed")
    log.container_ends(208)
    log.container_starts(210, fails=True)
    found = log.analyze()
    assert downtimes_of(found) == [(208, None, False)]
    assert main_failure(found).rule == "guest-start-failed"


def test_a_reboot_from_inside_is_planned_even_under_ha():
    log = TaskLog()
    log.say(20, "pve-ha-lrm[700]: service status ct:200 started")
    log.run(18, 20, "vzstart", 200, program="pve-ha-lrm")
    log.container_ends(300)
    log.container_starts(301)
    assert downtimes_of(log.analyze()) == [(300, 301, True)]


def test_a_reboot_from_inside_whose_start_fails_is_an_outage():
    log = TaskLog()
    log.run(18, 20, "vzstart", 200)
    log.container_ends(300)
    log.container_starts(301, fails=True)
    assert downtimes_of(log.analyze()) == [(300, None, False)]


@pytest.mark.parametrize("kind", ["vzdestroy", "vzrollback"])
def test_a_forced_removal_or_a_rollback_stops_a_running_container(kind):
    log = TaskLog()
    log.run(200, 210, kind, 200)
    log.container_ends(202)
    assert downtimes_of(log.analyze()) == [(202, None, True)]


def stopped_for_backup(mode="stop"):
    log = TaskLog()
    log.back_up(200, 260, 200, mode)
    log.container_ends(205)
    return log


def test_a_backup_whose_restart_fails_leaves_its_container_down():
    log = stopped_for_backup()
    log.container_starts(255, fails=True)
    found = log.analyze()
    assert downtimes_of(found) == [(205, None, False)]
    assert main_failure(found).rule == "guest-not-restarted-by-backup"


@pytest.mark.parametrize(("mode", "is_blamed"), [("stop", True), ("snapshot", False)])
def test_a_later_start_shows_that_a_backup_in_stop_mode_left_its_container_down(mode, is_blamed):
    log = stopped_for_backup(mode)
    log.run(900, 902, "vzstart", 200)
    rules = {finding.rule for finding in log.analyze().findings}
    assert ("guest-not-restarted-by-backup" in rules) is is_blamed


def test_a_missing_line_alone_does_not_show_that_a_backup_left_its_container_down():
    assert stopped_for_backup().analyze().summary.status == "no_failure"


def powered_off_late(kind):
    log = TaskLog()
    log.run(200, 260, kind, 100, TIMEOUT)
    log.vm_ends(500)
    return log


def test_a_vm_that_powers_off_after_its_reboot_has_timed_out_stays_down():
    found = powered_off_late("qmreboot").analyze()
    assert main_failure(found).rule == "guest-powered-off-late"
    assert guests_out(found) == {"vm:100"}


def test_a_late_power_off_is_no_outage_if_ha_starts_the_vm():
    log = powered_off_late("qmreboot")
    log.run(508, 510, "qmstart", 100, program="pve-ha-lrm")
    assert downtimes_of(log.analyze()) == [(500, 510, True)]


def test_a_late_power_off_completes_a_shutdown():
    found = powered_off_late("qmshutdown").analyze()
    assert downtimes_of(found) == [(500, None, True)]
    assert found.summary.status == "no_failure"


def test_a_stop_after_a_reboot_has_timed_out_is_no_late_power_off():
    log = powered_off_late("qmreboot")
    log.run(499, 501, "qmstop", 100)
    assert not fields_of(log.analyze(), "powered_off_late")


@pytest.mark.parametrize(("boot", "is_from_inside"), [(1020, False), (2000, True)])
def test_the_boot_of_a_vm_for_its_backup_is_no_reboot_from_inside(boot, is_from_inside):
    log = TaskLog()
    log.back_up(1000, 2500, 100, "stop")
    log.run(1001, 1010, "qmshutdown", 100, program="qm")
    log.say(1012, "vzdump[8192]: VM 100 started with PID 77.")
    kernel = "kernel: Linux version 6.1.0-18-amd64 (debian-kernel@lists.debian.org)"
    lines = [(10, kernel), (boot - 15, "systemd-logind[390]: System is rebooting."), (boot, kernel)]
    log.others["inside.log"] = "".join(f"{START.plus(second).iso()} web {text}\n" for second, text in lines)
    assert bool(fields_of(log.analyze(), "rebooted_itself")) is is_from_inside


def test_a_shutdown_that_times_out_is_not_blamed_on_the_guest():
    """The process also remains if the guest has powered off and qmeventd is not running."""
    log = TaskLog()
    log.run(200, 260, "qmreboot", 100, TIMEOUT)
    assert main_failure(log.analyze()).headline.because == "the VM did not stop in time"


@pytest.mark.parametrize("kind", ["qmreboot", "qmshutdown"])
def test_a_request_that_timed_out_explains_no_exit_after_a_reset(kind):
    log = powered_off_late(kind)
    log.run(10, 12, "qmstart", 100)
    log.run(300, 301, "qmreset", 100)
    found = log.analyze()
    assert not fields_of(found, "powered_off_late")
    assert downtimes_of(found) == [(500, None, False)]


@pytest.mark.parametrize(("vmid", "is_late"), [(100, False), (101, True)])
def test_a_later_shutdown_through_the_agent_is_not_that_of_the_reboot(vmid, is_late):
    log = powered_off_late("qmreboot")
    log.sudo(490, f"qm guest cmd {vmid} shutdown")
    found = log.analyze()
    assert bool(fields_of(found, "powered_off_late")) is is_late
    assert (found.guest_outages[0].actor == "ada@pve") is is_late


@pytest.mark.parametrize(("load", "is_halted"), [(BUSY, False), (Load(netin=0, netout=0, diskwrite=0), True)])
def test_a_vm_that_works_after_its_reboot_has_timed_out_is_not_waiting_for_qmeventd(tmp_path, load, is_halted):
    node = BusyNode().guest("vm:100", between(10.2, 25, load))
    node.log(1, "rsyslogd[410]: rsyslogd was HUPed")
    for minute, verb in ((5, "Stopping"), (5.1, "Stopped")):
        node.log(minute, f"systemd[1]: {verb} qmeventd.service - PVE Qemu Event Daemon.")
    upid = f"UPID:alpha:00001000:000BE618:{second_of(10):X}:qmreboot:100:ops@pve:"
    node.log(10, f"pvedaemon[731]: <ops@pve> starting task {upid}")
    node.log(11, f"pvedaemon[731]: <ops@pve> end task {upid} {TIMEOUT}")
    node.task(25, "vm:100", "qmreset")
    assert bool(fields_of(node.analyze(tmp_path), "halted")) is is_halted
