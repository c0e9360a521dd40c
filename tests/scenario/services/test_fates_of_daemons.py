"""Each daemon of Proxmox VE is stopped, restarted, killed, hung until its restart, or left out by a boot."""

import tempfile
from pathlib import Path

import pytest
from support.bundles import daemon_logs, pve
from support.bundles.collected_state import DAY, PACK
from support.bundles.daemon_logs import DESCRIPTIONS, DaemonLog
from support.checks.case_facts import cause_rule, found_status, leading_incident, time_of_day, whole_story
from support.checks.invariants import find_contradictions
from support.simulations.cluster_simulation import write_tree

from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.summary.incident_summary import NO_DOWNTIME

EFFECTS = {
    **dict.fromkeys(("pveproxy", "pvedaemon", "pvestatd", "pve-cluster"), "web interface"),
    "corosync": "quorum",
    "pvescheduler": "backups",
    "qmeventd": "reboot",
    "pve-ha-crm": "HA manager",
    "pve-ha-lrm": "migrate",
}
OF_WEB_INTERFACE = ("pveproxy", "pvedaemon", "pvestatd", "pve-cluster")
each_daemon = pytest.mark.parametrize("unit", DESCRIPTIONS)


def case_of(log, **options):
    with tempfile.TemporaryDirectory() as folder:
        write_tree({path: text.encode() for path, text in log.files().items()}, Path(folder))
        case = analyze([folder], PACK, Options(**options))
    assert options or not find_contradictions(case)
    return case


def rows(case, unit):
    """Return the effect and the edges of each row of a daemon. That of corosync is normally the quorum of its node."""
    own = (row for row in case.outages if row.subject in (f"service:{unit}@oak", "quorum:oak"))
    return [(row.effect, time_of_day(row.start), time_of_day(row.end)) for row in own]


def edges(case, unit):
    return [row[1:] for row in rows(case, unit)]


def verbs(case):
    return [action.verb.value for action in case.history.actions if action.resource.kind == "service"]


def assert_told(case, unit, verb):
    """Check that the leading incident has the verb, and says what users lost."""
    text = whole_story(case)
    assert verb in text
    assert EFFECTS[unit] in text


def assert_ended_by_start(case):
    assert case.summary.status == "recovered"
    assert [step.result for step in leading_incident(case).response] == ["ended"]


@each_daemon
def test_a_stopped_daemon_is_down_until_its_start(unit):
    case = case_of(daemon_logs.stopped(unit))
    assert rows(case, unit) == [("down", "10:00:00", "10:05:02")]
    assert verbs(case) == ["stop", "start"]
    if unit in OF_WEB_INTERFACE:
        assert_told(case, unit, "was stopped")
        assert_ended_by_start(case)
    else:
        assert found_status(case) == "no_failure"
        assert case.outages[0].planned


@pytest.mark.parametrize("unit", [unit for unit in DESCRIPTIONS if unit != "corosync"])
def test_a_daemon_that_stays_stopped_is_to_be_started(unit):
    case = case_of(daemon_logs.left_stopped(unit))
    assert rows(case, unit) == [("down", "10:00:00", None)]
    assert case.summary.status == "ongoing"
    assert_told(case, unit, "stopped")
    assert unit in case.repairs[0].goal


@each_daemon
@pytest.mark.parametrize("compose", [daemon_logs.restarted, daemon_logs.restarted_slowly])
def test_a_restart_is_no_outage(unit, compose):
    case = case_of(compose(unit))
    assert found_status(case) == "no_failure"
    assert [row for row in case.outages if not (row.planned and unit == "corosync")] == []
    assert verbs(case) == ["restart"]


@each_daemon
def test_a_killed_daemon_is_down_until_its_start(unit):
    case = case_of(daemon_logs.killed(unit))
    assert edges(case, unit) == [("10:00:00", "10:05:02")]
    assert_told(case, unit, "was killed")
    assert_ended_by_start(case)


@each_daemon
def test_a_daemon_that_ignores_its_stop_had_hung_by_then(unit):
    case = case_of(daemon_logs.hung(unit))
    assert_told(case, unit, "hung")
    if unit == "corosync":  # Only its peers could show since when it had hung.
        assert edges(case, unit) == [("10:00:15", "10:00:17")]
        return
    assert rows(case, unit) == [("hung", "10:00:00", "10:00:17")]
    assert {row.start_bound for row in case.outages} == {"latest"}
    assert_ended_by_start(case)


@each_daemon
def test_a_daemon_that_a_boot_leaves_out_is_down_until_its_start(unit):
    case = case_of(daemon_logs.not_started(unit))
    assert rows(case, unit) == [("down", "09:00:30", "09:10:02")]
    assert_told(case, unit, "not started")
    assert_ended_by_start(case)


def test_a_start_can_wait_for_another_daemon_of_the_same_restart():
    log = DaemonLog()
    log.stop(0, "pveproxy")
    log.stop(1, "pvedaemon")
    log.start(1, "pvedaemon", takes_s=60)
    log.start(61, "pveproxy")
    assert not case_of(log).outages


def test_the_restart_of_another_daemon_hides_no_stop():
    log = daemon_logs.stopped("pveproxy")
    log.stop(290, "pvedaemon")
    log.start(290, "pvedaemon", takes_s=10)
    assert edges(case_of(log), "pveproxy") == [("10:00:00", "10:05:02")]


@pytest.mark.parametrize("unit", ["pvescheduler", "corosync"])
def test_a_daemon_that_never_ran_and_that_nothing_awaits_is_not_missed(unit):
    assert not case_of(DaemonLog(without=unit)).outages


def test_a_daemon_that_is_restarted_had_been_started():
    log = DaemonLog(without="pveproxy")
    log.stop(0, "pveproxy")
    log.start(0, "pveproxy")
    assert not case_of(log).outages


@pytest.mark.parametrize(("unit", "path"), [("pvescheduler", "jobs.cfg"), ("pve-ha-lrm", "ha/resources.cfg")])
def test_a_stopped_daemon_without_work_is_no_failure(unit, path):
    log = daemon_logs.left_stopped(unit)
    log.setup[path] = ""
    assert found_status(case_of(log)) == "no_failure"


@pytest.mark.parametrize("unit", OF_WEB_INTERFACE)
@pytest.mark.parametrize("compose", [daemon_logs.stopped, daemon_logs.killed, daemon_logs.hung])
def test_a_ticket_on_the_web_interface_gets_the_incident_of_its_daemon(unit, compose):
    case = case_of(compose(unit), outages=("web:oak",), at=f"{DAY} 10:01", ended=f"{DAY} 10:06")
    [own] = (row for row in case.outages if row.subject == f"service:{unit}@oak")
    assert case.summary.incident == own.incident
    assert NO_DOWNTIME in leading_incident(case).impact_reason


@pytest.mark.parametrize(
    ("compose", "ending", "is_stuck"),
    [
        (daemon_logs.stopped, "qmstop", True),
        (daemon_logs.killed, "qmreset", True),
        (daemon_logs.restarted, "qmstop", False),
        (daemon_logs.stopped, "qmshutdown", False),
        (daemon_logs.stopped, "vncproxy", False),
    ],
)
def test_a_reboot_without_qmeventd_is_an_outage_if_the_vm_then_had_to_be_forced(compose, ending, is_stuck):
    log = compose("qmeventd")
    del log.setup["ha/resources.cfg"]
    log.task(-600, -599, "qmstart")
    log.task(60, 120, "qmreboot", "VM quit/powerdown failed - got timeout")
    log.task(400, 401, ending)
    hangs = [row for row in case_of(log).outages if (row.subject, row.effect) == ("vm:100", "hung")]
    expected = [("10:02:00", "10:06:41", "inferred")] if is_stuck else []
    assert [(time_of_day(row.start), time_of_day(row.end), row.basis) for row in hangs] == expected


@pytest.mark.parametrize(
    ("unit", "resources", "status"),
    [("pve-ha-crm", "", "recovered"), ("pve-ha-crm", "vm: 100\n", "ongoing"), ("pvescheduler", "", "ongoing")],
)
def test_a_daemon_that_an_outage_left_down_keeps_it_open_only_if_it_is_used(unit, resources, status):
    log = daemon_logs.killed("pve-cluster")
    log.setup["ha/resources.cfg"] = resources
    log.say(10, f"systemd[1]: {unit}.service: Failed with result 'exit-code'.")
    case = case_of(log)
    assert (leading_incident(case).status, case.summary.status) == (status, "ongoing")
    assert unit in case.repairs[0].goal


def test_a_stopped_daemon_is_not_blamed_for_a_reset():
    log = daemon_logs.left_stopped("pve-ha-crm")
    log.say(100, "watchdog-mux[40]: client watchdog expired - disable watchdog updates")
    log.say(200, "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC")
    assert cause_rule(case_of(log)) != "inactive-daemon"


def test_a_lost_storage_comes_before_its_stopped_poller():
    log = daemon_logs.left_stopped("pvestatd")
    log.setup["storage.cfg"] += "\nnfs: nas\n\tserver 192.0.2.9\n\texport /vms\n\tcontent images\n"
    log.setup["nodes/oak/qemu-server/100.conf"] += "scsi0: nas:100/vm-100-disk-0.raw\n"
    for second in range(-300, 0, 10):
        log.say(second, "pvestatd[70]: storage 'nas' is not online")
    case = case_of(log)
    [storage] = (row for row in case.outages if row.kind == "storage")
    assert storage.end_bound == "earliest"
    assert [repair.procedure == "services-down" for repair in case.repairs] == [False, True]


@pytest.mark.parametrize(("regained_s", "is_credited"), [(303, True), (900, False)])
def test_the_start_of_corosync_on_a_peer_ends_a_loss_of_quorum_only_at_once(regained_s, is_credited):
    peer = daemon_logs.stopped("corosync")
    log = DaemonLog()
    member = " node {\n  name: elm\n  nodeid: 2\n  ring0_addr: 192.0.2.2\n }\n"
    log.setup["corosync.conf"] = log.setup["corosync.conf"].replace("nodelist {\n", f"nodelist {{\n{member}")
    log.say(0, "pmxcfs[50]: [status] notice: node lost quorum")
    log.say(regained_s, "pmxcfs[50]: [status] notice: node has quorum")
    log.peers["elm"] = peer
    credited = [step.text for step in leading_incident(case_of(log)).response if step.result == "ended"]
    assert any("elm" in text for text in credited) is is_credited


@pytest.mark.parametrize("sign", ["", "configuration", "log"])
def test_stopped_ha_daemons_are_a_fault_only_with_a_sign_of_ha(sign):
    log = daemon_logs.left_stopped("pve-ha-lrm")
    if sign != "configuration":
        log.setup = {}
    if sign == "log":
        log.say(-600, "pve-ha-lrm[70]: service status vm:100 started")
    assert (pve.case(log.files()).summary.status == "ongoing") is bool(sign)


def test_a_pvedaemon_that_has_just_started_a_task_had_not_hung():
    log = daemon_logs.hung("pvedaemon")
    log.task(-20, -2, "qmstart")
    assert rows(case_of(log), "pvedaemon") == []
