"""Without the collected state, "ongoing" needs proof, and less evidence adds no failure, loss or repair."""

import pytest
from support.bundles.pve import case, job, tree, vm
from support.bundles.repair_logs import START, RepairLog
from support.checks.case_facts import explanation_of, found_status
from support.checks.less_evidence import find_added_claims, is_in_plain_bundle, write_reduced
from support.recordings.index import recording_path
from support.shared_cases import shared_case
from support.simulations.cluster_simulation import Simulation

from pveforensics.case.document import make_document
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.report.story.compose import StoryReport
from pveforensics.rulepack import load_pack

SHARES = "".join(
    f"nfs: {name}\n\tserver 192.0.2.{len(name)}\n\texport /a\n\tcontent images\n\n" for name in ("nas", "other")
)
DIVERGED = "No common base snapshot on volume(s) local-zfs:vm-100-disk-0"
TIMEOUT = "command 'zfs snapshot rpool/data/vm-100-disk-0@a' failed: got timeout"


@pytest.mark.parametrize(
    ("name", "keeps"),
    [
        ("nas-dies", is_in_plain_bundle),
        ("replica-snapshot-destroyed", is_in_plain_bundle),
        ("ordinary-night", is_in_plain_bundle),
        ("thin-pool-not-activated", is_in_plain_bundle),
        ("qdevice-dead-in-maintenance", is_in_plain_bundle),
        ("switch-reboots", lambda path: not path.startswith("hv1/")),
    ],
)
def test_less_evidence_adds_no_claim(name, keeps, tmp_path):
    archive = recording_path(name)
    bundle = write_reduced(archive, tmp_path / "reduced.tar", keeps)
    full, reduced = shared_case(archive), analyze([str(bundle)], load_pack(examples=False), Options(logs=False))
    assert 0 < len(reduced.sources) < len(full.sources)
    assert list(find_added_claims(full, reduced)) == []


def complete_log(until):
    """Return a log that is complete from two hours before second 0."""
    log = RepairLog()
    log.lines.clear()
    for second in range(-7200, until + 1, 100):
        for program in ("systemd[1]", "CRON[70]", "sshd[71]", "kernel"):
            log.say(second, f"{program}: routine message")
    return log


def changes_something(report):
    return any(step.role == "change" for repair in report.repairs for step in repair.steps)


def commands(report):
    return [step.remedy.command for step in report.steps if step.immediate]


def share_outage(until=800, later=(), files=None):
    log = complete_log(1000)
    for second in range(400, until + 1, 10):
        log.say(second, "pvestatd[900]: storage 'nas' is not online")
    for second, text in later:
        log.say(second, f"pvestatd[900]: {text}")
    return case({**log.files(), "alpha/etc/pve/storage.cfg": SHARES, **(files or {})})


def usage_at(second):
    return {"alpha/etc/pve/.rrd": f"pve-storage-9.0/alpha/nas:{START.plus(second).us // 10**6}:4000000:1000000\n"}


def end_of_share(report):
    (row,) = (row for row in report.outages if row.subject == "storage:nas@alpha")
    return row.end.seconds_since(START), row.end_bound


ROUNDS = [(second, "status update time (5.100 seconds)") for second in (830, 860)]


@pytest.mark.parametrize("proof", [{"later": ROUNDS}, {"files": usage_at(990)}])
def test_a_share_has_recovered_if_pvestatd_goes_on_without_its_error(proof):
    report = share_outage(**proof)
    assert (report.summary.status, report.repairs) == ("recovered", ())
    assert end_of_share(report) == (830, "latest")


def test_a_round_that_hung_is_part_of_the_outage():
    report = share_outage(later=[(950, "status update time (140.0 seconds)")], files=usage_at(990))
    assert end_of_share(report) == (980, "latest")


@pytest.mark.parametrize(
    "doubt",
    [
        {},
        {"files": usage_at(390)},
        {"later": ROUNDS, "files": {"alpha/etc/pve/storage.cfg": SHARES.replace("\texport", "\tdisable\n\texport")}},
    ],
)
def test_silence_proves_nothing_if_pvestatd_may_hang_or_skip_the_share(doubt):
    report = share_outage(**doubt)
    assert report.summary.status == "unknown"
    assert not changes_something(report)


def test_an_error_that_repeats_until_the_end_is_ongoing():
    report = share_outage(until=1000, files=usage_at(390))
    assert (report.summary.status, changes_something(report)) == ("ongoing", True)


def diverged_job(logins_of_source, target_logs_until=500, home="alpha"):
    """Return a job that last failed at second 300, after which somebody had a shell on its target."""
    source, target = complete_log(500), complete_log(target_logs_until)
    source.say(300, f"pvescheduler[950]: 100-0: got unexpected replication job error - {DIVERGED}")
    target.login(320, 340, address="198.51.100.9")
    for second in logins_of_source:
        target.login(second, second + 1, address="192.0.2.11")
    of_target = {"beta/var/log/syslog": target.files()["alpha/var/log/syslog"].replace(" alpha ", " beta ")}
    of_source = {"alpha/var/log/syslog": source.files()["alpha/var/log/syslog"]}
    return case(of_source | of_target | tree(vm(scsi0="local-zfs:vm-100-disk-0"), jobs=job(), home=home))


def test_a_diverged_job_is_ongoing_if_no_run_has_reached_its_target_since():
    report = diverged_job([297])
    (repair,) = report.repairs
    assert (report.summary.status, repair.procedure) == ("ongoing", "diverged-replica")
    assert [step.role for step in repair.steps[:3]] == ["check", "protect", "check"]
    assert not any("destroy" in step.command for step in repair.steps)


@pytest.mark.parametrize(
    "doubt",
    [([297, 400],), ([],), ([10],), ([297], 300), ([297], 500, "gamma")],
    ids=["later run", "no logins", "no login of the failed run", "short log", "another source"],
)
def test_a_diverged_job_that_can_have_been_repaired_is_compared_before_any_change(doubt):
    report = diverged_job(*doubt)
    (repair,) = report.repairs
    assert (report.summary.status, repair.procedure) == ("unknown", "diverged-replica-undecided")
    assert repair.steps[0].command == "pvesr status --guest 100"
    assert not changes_something(report)


def failing_job(error, seconds, until, command="", stops_scheduler=False):
    log = complete_log(until)
    for second in seconds:
        log.say(second, f"pvescheduler[950]: 100-0: got unexpected replication job error - {error}")
    if command:
        log.sudo(seconds[-1] + 50, command)
    if stops_scheduler:
        log.say(seconds[-1] + 50, "systemd[1]: Stopped pvescheduler.service - Proxmox VE scheduler.")
    return case(log.files() | tree(vm(scsi0="local-zfs:vm-100-disk-0"), jobs=job()))


@pytest.mark.parametrize(
    "history", [(TIMEOUT, [0], 200), (DIVERGED, [0, 300], 500, "zfs destroy -r rpool/data/vm-100-disk-0")]
)
def test_a_job_that_can_have_succeeded_gets_its_check_and_no_repair(history):
    report = failing_job(*history)
    assert (report.summary.status, report.repairs) == ("unknown", ())
    assert commands(report)[0] == "pvesr status --guest 100"
    assert any("pve-replication-state.json" in text for text in explanation_of(report))


@pytest.mark.parametrize("history", [(DIVERGED, [0, 300], 500), (TIMEOUT, [0, 300, 900, 1800], 2500)])
def test_a_job_that_needs_a_repair_or_fails_every_retry_is_ongoing(history):
    report = failing_job(*history)
    assert (report.summary.status, bool(report.repairs)) == ("ongoing", True)


@pytest.mark.parametrize(
    ("until", "stops_scheduler", "is_over"), [(800, False, False), (1300, False, True), (1300, True, False)]
)
def test_a_job_has_recovered_once_its_retry_passed_without_an_error(until, stops_scheduler, is_over):
    report = failing_job(TIMEOUT, [0, 300], until, stops_scheduler=stops_scheduler)
    assert (report.summary.status == "recovered") is is_over


@pytest.mark.parametrize("has_boot", [True, False])
def test_a_mistyped_command_is_no_failure_unless_an_excerpt_asks_about_it(has_boot):
    log = complete_log(400)
    log.lines = [line for line in log.lines if line[0] >= 0]
    if has_boot:
        log.say(-1, "kernel: Linux version 6.17.13-2-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.17.13-2")
    log.task(200, "qmstart", 999, status="Configuration file 'nodes/alpha/qemu-server/999.conf' does not exist")
    assert (found_status(case(log.files() | tree(vm()))) == "no_failure") is has_boot


def test_the_error_of_its_worker_is_the_result_of_a_start_in_a_bulk_action():
    log = complete_log(400)
    upid = f"UPID:alpha:00000370:00002AF3:{START.plus(200).us // 10**6:08X}:qmstart:100:root@pam:"
    log.say(200, f"pvenode[879]: <root@pam> starting task {upid}")
    log.say(201, "pvenode[880]: volume 'local:iso/setup.iso' does not exist")
    failed = [finding.guests for finding in case(log.files()).findings if finding.rule == "guest-start-failed"]
    assert failed == [("vm:100",)]


@pytest.mark.parametrize("has_stopped", [False, True])
def test_the_logs_alone_show_that_a_guest_still_runs_twice(has_stopped):
    simulation = Simulation("oak", "elm", "ash")
    simulation.start_all()
    simulation.quiet(100, 1200, every=20)
    simulation.lose((("oak", "elm"), ("ash",)), 600, quorate=("oak", "elm"))
    for node, second in (("ash", 200), ("oak", 800)):
        upid = f"UPID:{node}:00001000:00002000:69B4C378:qmstart:150:root@pam:"
        simulation.say(node, second, "qm", f"<root@pam> end task {upid} OK")
    if has_stopped:
        simulation.say("ash", 700, "qmeventd", "Starting cleanup for 150")
    report = case({path: content.decode() for path, content in simulation.tree().items()})
    ongoing = {finding.rule for finding in report.findings if finding.id in report.at_end.ongoing}
    assert ("running-on-two-nodes" in ongoing) is not has_stopped


@pytest.mark.parametrize(("has_restart", "status"), [(False, "recovered"), (True, "unknown")])
def test_the_return_of_a_share_is_no_all_clear_after_a_restart_of_the_network(has_restart, status):
    log = complete_log(1000)
    log.task(20, "qmstart", 100)
    if has_restart:
        log.restart(390, "networking")
    for second in range(400, 500, 10):
        log.say(second, "pvestatd[900]: storage 'nas' is not online")
    assert case({**log.files(), "alpha/etc/pve/storage.cfg": SHARES, **usage_at(990)}).summary.status == status


def test_the_fix_of_a_damaged_pool_is_not_shown_under_the_repair_of_a_share():
    log = complete_log(1000)
    log.say(900, "lvm[249]: Check of pool pve/data failed (status:64). Manual repair required!")
    for second in range(-3000, 1001, 10):
        log.say(second, "pvestatd[900]: storage 'nas' is not online")
    report = case({**log.files(), "alpha/etc/pve/storage.cfg": SHARES})
    rules = {finding.id: finding.rule for finding in report.findings}
    repairs = StoryReport(make_document(report)).repairs
    assert [rules[repair.findings[0]] for repair in repairs] == ["thin-pool-damaged", "storage-offline"]
    assert ["lvconvert" in str(repair.steps) for repair in repairs] == [True, False]
