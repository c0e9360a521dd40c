"""A guest that a cron job has stopped is started only after a look at the schedule of that job."""

from pathlib import Path

from support.bundles.pve import case, tree, vm
from support.bundles.repair_logs import RepairLog
from support.shared_cases import shared_case

EPISODE = Path(__file__).parents[2] / "drills/episodes/customers-3/30-cron-job-stops-wrong-container"


def commands_of(report):
    return [step.command for repair in report.repairs for step in repair.steps if step.command]


def test_the_job_is_checked_before_the_start():
    check, start, _ = commands_of(shared_case(EPISODE / "cluster.tgz"))
    assert ("/etc/cron.d" in check, start) == (True, "pct start 120")


def test_a_stop_by_a_user_needs_no_look_at_cron():
    log = RepairLog()
    log.say(0, "CRON[2302]: (root) CMD (true)")
    log.task(600, "qmstop", 100)
    log.say(1200, "CRON[2303]: (root) CMD (true)")
    commands = commands_of(case(log.files() | tree(vm(onboot=1))))
    assert commands
    assert not any("cron" in command for command in commands)
