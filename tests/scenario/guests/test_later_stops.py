"""The story of an outage cites a requested stop of its guest that came soon after the recovery."""

import pytest
from msgspec.structs import replace
from support.bundles.repair_logs import TOO_MANY_CORES, RepairLog, failed_start
from support.checks.case_facts import cited_lines, leading_incident
from support.shared_cases import recording_case

from pveforensics.model.actions import HA, TIMER
from pveforensics.model.response import ActionResult


def _cites_stop_by_cy(log):
    return any("cy@pve" in line.text for line in cited_lines(log.analyze()))


@pytest.mark.parametrize(
    ("second", "vmid", "is_told"),
    [
        pytest.param(1000, 100, True, id="soon after the recovery"),
        pytest.param(9000, 100, False, id="hours later"),
        pytest.param(1000, 101, False, id="another guest"),
    ],
)
def test_only_an_early_stop_of_the_affected_guest_is_told(second, vmid, is_told):
    log = failed_start()
    log.task(second, "qmstop", vmid, "cy@pve")
    log.task(second + 30, "qmstart", vmid)
    assert _cites_stop_by_cy(log) is is_told


def test_a_stop_is_not_told_if_the_guest_may_have_hung_until_then():
    """The node was shut down while its storage was still offline."""
    case = recording_case("flaky-nas-dies")
    stops = {stop.interval.evidence[0] for stop in case.guest_outages if stop.kind_of_stop == "node_shutdown"}
    (hang,) = (row for row in case.impact if row.guest == "vm:105" and row.end_bound == "earliest")
    (incident,) = (each for each in case.summary.incidents if each.incident == hang.incident)
    assert stops
    assert stops.isdisjoint(line for sentence in incident.narrative for line in sentence.evidence)


@pytest.mark.parametrize(
    ("purpose", "actor", "moved", "is_for_migration"),
    [
        pytest.param("migration", "cy@pve", "", True, id="requested migration that failed"),
        pytest.param("stop", HA, "migration", True, id="relocation without the log of the master"),
        pytest.param("stop", HA, "recovery", False, id="recovery after a stop by HA"),
        pytest.param("stop", "cy@pve", "migration", False, id="migration of a guest that a person had stopped"),
    ],
)
def test_a_later_migration_shows_the_purpose_only_of_a_stop_by_ha(purpose, actor, moved, is_for_migration):
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.task(180, "qmshutdown", 100)
    (stop,) = log.analyze().guest_outages
    interval = replace(stop.interval, fields={"request": purpose, "moved": moved})
    assert replace(stop, interval=interval, actor=actor).is_for_migration is is_for_migration


def test_a_stop_of_a_few_seconds_is_not_told():
    log = failed_start()
    log.task(1000, "qmstop", 100, "cy@pve")
    log.task(1003, "qmstart", 100)
    assert not _cites_stop_by_cy(log)


@pytest.mark.parametrize(("mode", "is_told"), [("stop", False), (None, True)])
def test_the_stop_for_a_backup_is_not_told(mode, is_told):
    log = failed_start()
    if mode:
        log.say(995, f"pvescheduler[950]: INFO: starting new backup job: vzdump 100 --mode {mode}")
        log.say(996, "pvescheduler[950]: INFO: Starting Backup of VM 100 (qemu)")
        log.say(1030, "pvescheduler[950]: VM 100 started with PID 4242.")
        log.say(1100, "pvescheduler[950]: INFO: Finished Backup of VM 100 (00:01:44)")
    else:
        log.task(1030, "qmstart", 100)
    log.task(1000, "qmshutdown", 100, "root@pam", program="qm")
    case = log.analyze()
    stop = case.guest_outages[-1]
    cited = cited_lines(case)
    assert stop.kind_of_stop == ("stop" if is_told else "backup")
    assert (stop.interval.evidence[0] in cited) is is_told


@pytest.mark.parametrize(("options", "is_fix"), [("-cores 2", True), ("-description later", False)])
def test_an_edit_that_fits_the_error_is_the_fix_although_a_timer_started_the_guest(options, is_fix):
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.task(180, "qmshutdown", 100)
    log.task(200, "qmstart", 100, status=TOO_MANY_CORES)
    log.update(900, 100, options)
    log.say(910, "systemd[1]: Started start-lab.timer.")
    log.say(959, "systemd[1]: Starting start-lab.service...")
    log.task(960, "qmstart", 100, "root@pam", program="qm")
    log.say(961, "systemd[1]: Finished start-lab.service.")
    steps = leading_incident(log.analyze()).response
    assert [step.actor for step in steps if step.result == ActionResult.ENDED] == [TIMER]
    assert any(step.result == ActionResult.PREPARED for step in steps) is is_fix
