"""Each daemon of Proxmox VE is stopped, restarted, killed, hung until its restart, or left out by a boot."""

import tempfile
from pathlib import Path

import pytest
from support.bundles import daemon_logs
from support.bundles.collected_state import DAY, PACK
from support.bundles.daemon_logs import DESCRIPTIONS, DaemonLog
from support.checks.case_facts import leading_incident, time_of_day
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
    incident = leading_incident(case)
    text = " ".join((incident.headline, *(sentence.text for sentence in incident.narrative)))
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
        assert case.summary.status == "no_failure"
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
    assert case.summary.status == "no_failure"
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
    assert_told(case, unit, "not running" if unit == "pve-cluster" else "not started")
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
    assert case_of(log).summary.status == "no_failure"


@pytest.mark.parametrize("unit", OF_WEB_INTERFACE)
@pytest.mark.parametrize("compose", [daemon_logs.stopped, daemon_logs.killed, daemon_logs.hung])
def test_a_ticket_on_the_web_interface_gets_the_incident_of_its_daemon(unit, compose):
    case = case_of(compose(unit), outages=("web:oak",), at=f"{DAY} 10:01", ended=f"{DAY} 10:06")
    [own] = (row for row in case.outages if row.subject == f"service:{unit}@oak")
    assert case.summary.incident == own.incident
    assert NO_DOWNTIME in leading_incident(case).impact_reason
