"""One incident lasts from the first sign to the last recovery, and the known problems stay outside of it."""

import json
from datetime import UTC, datetime, timedelta

import pytest
from support.bundles.pve import case_on_disk
from support.checks.case_facts import (
    leading_impact,
    leading_incident,
    leading_rows,
    listed_rows,
    main_failure,
    missing_from,
    other_problems,
    printed_headline,
    time_of_day,
)
from support.checks.invariants import find_contradictions
from support.recordings.index import all_archives
from support.recordings.text_episodes import KERNEL_START
from support.shared_cases import recording_case, shared_case
from support.variations import sample

from pveforensics.case.document import make_document
from pveforensics.fleet.rows import rows_of_document
from pveforensics.incidents.assess import assess_case, findings_of_outages
from pveforensics.incidents.selection import find_asked_period, find_incident_in
from pveforensics.model import Options
from pveforensics.report.html import report_html
from pveforensics.report.incidents import at_option
from pveforensics.report.problems import list_problems
from pveforensics.report.story.compose import StoryReport
from pveforensics.report.terminal import terminal_answer, terminal_summary

TICKETS = ("killed-backup-and-reboot", "fenced-three-times", "repair-causes-fence")
BEGIN = datetime(2026, 3, 2, tzinfo=UTC)
HOUR, DAY = 3600, 86400
STORAGES = "".join(
    f"nfs: {name}\n\texport /{name}\n\tpath /mnt/pve/{name}\n\tserver 192.0.2.{host}\n\tcontent {content}\n\n"
    for name, host, content in (("nas", 20, "images"), ("vault", 21, "backup"))
)


@pytest.fixture
def analyze(tmp_path):
    """Return a function that analyzes rows of seconds and text, among ordinary lines up to the second `end`."""

    def analyze(rows, end, vmids=(100,), more_files=None):
        routine = ((second, "CRON[21]: (root) CMD (true)") for second in range(0, end + 1, 300))
        in_order = sorted((*routine, *rows), key=lambda row: row[0])
        log = "".join(f"{(BEGIN + timedelta(seconds=second)).isoformat()} alpha {text}\n" for second, text in in_order)
        files = {f"alpha/etc/pve/nodes/alpha/qemu-server/{vmid}.conf": "onboot: 1\n" for vmid in vmids}
        files["alpha/etc/pve/nodes/alpha/qemu-server/100.conf"] += "scsi0: nas:100/vm-100-disk-0.qcow2\n"
        files |= more_files or {}
        case = case_on_disk(tmp_path, {"alpha/var/log/syslog": log, "alpha/etc/pve/storage.cfg": STORAGES, **files})
        assert find_contradictions(case) == []
        return case

    return analyze


def offline(storage, start, seconds):
    return [(at, f"pvestatd[1100]: storage '{storage}' is not online") for at in range(start, start + seconds + 1, 10)]


def stalled(start, seconds):
    """Return the lines of an NFS server that holds up the I/O of its guests."""
    server = "kernel: nfs: server 192.0.2.20"
    return [
        (start, f"{server} not responding, still trying"),
        *offline("nas", start, seconds - 10),
        (start + seconds, f"{server} OK"),
    ]


def task(second, kind, vmid, result="OK", user="ops@pve"):
    started_s = int(BEGIN.timestamp()) + second
    upid = f"UPID:alpha:{second + vmid:08X}:{second * 100 + 9000:08X}:{started_s:08X}:{kind}:{vmid}:{user}:"
    return [
        (second, f"pvedaemon[900]: <{user}> starting task {upid}"),
        (second + 2, f"pvedaemon[900]: <{user}> end task {upid} {result}"),
    ]


def known(case):
    return [incident for incident in case.summary.incidents if incident.long_standing]


@pytest.mark.parametrize("archive", sample(all_archives().values()), ids=lambda path: path.name)
def test_the_printed_time_selects_its_incident(archive):
    case = shared_case(archive)
    incidents = assess_case(case).incidents
    report = StoryReport(make_document(case))
    values = {entry.incident: value for entry in report.summary.incidents if (value := at_option(entry, report))}
    selected = [find_incident_in(incidents, find_asked_period(Options(at=value))).id for value in values.values()]
    assert selected == list(values)


@pytest.mark.parametrize("name", TICKETS)
def test_each_chronic_problem_is_one_line_beside_a_recovered_outage(name):
    case = recording_case(name)
    news = [incident for incident in case.summary.incidents if incident.category in ("outage", "warning")]
    assert [incident for incident in news if not incident.long_standing] == [leading_incident(case)]
    assert (case.summary.status, case.summary.news_status) == ("ongoing", "recovered")
    kinds = {incident.incident: incident.kind for incident in known(case)}
    listed = [kinds[problem.incident] for problem in other_problems(case)]
    assert listed[0] == "no-common-snapshot"
    assert sorted(listed[1:]) == ["guest-start-failed", "metrics-not-sent", "storage-offline"]
    assert findings_of_outages(case).isdisjoint(incident.head for incident in known(case))
    assert find_contradictions(case) == []


def test_a_reboot_is_part_of_the_repair_only_during_the_outage():
    case = recording_case("killed-backup-and-reboot")
    rows = leading_rows(case)
    assert {row.subject for row in rows if row.during_repair} == {"node:torre", "quorum:nuc", "ct:161", "vm:151"}
    assert [row.subject for row in rows if row.planned] == []
    assert main_failure(case).guests == ("ct:162",)
    assert any("reboot" in step.text for step in leading_incident(case).response)
    maintenance = [row for row in case.outages if row.start.iso().startswith("2026-12-30T22:39")]
    assert {(row.subject, row.planned) for row in maintenance} == {
        (subject, True) for subject in ("node:nuc", "quorum:torre", "vm:150", "ct:160")
    }


def test_three_fences_are_one_incident_with_the_restart_between_them():
    case = recording_case("fenced-three-times")
    (incident,) = (incident for incident in assess_case(case).incidents if incident.rank == 1)
    assert [time_of_day(row.start) for row in incident.main.rows] == ["23:23:34", "23:31:11", "23:37:22"]
    assert [step.result for step in leading_incident(case).response if time_of_day(step.at) == "23:34:56"] == [
        "unknown"
    ]
    assert [row.during_repair for row in leading_rows(case) if row.subject == "ct:430"] == [False, True] * 3
    assert missing_from(printed_headline(case), "three times", "00:23", "00:37") == []


def test_a_repair_that_causes_a_fence_is_told_after_the_first_failure():
    case = recording_case("repair-causes-fence")
    assert main_failure(case).class_ == "fencing"
    assert [row.subject for row in leading_rows(case) if not row.during_repair] == ["web:prox02"]
    failed = [step for step in leading_incident(case).response if step.result == "no_effect"]
    assert [time_of_day(step.at) for step in failed] == ["23:47:27"]
    assert next(time_of_day(row.at) for row in listed_rows(case) if row.kind == "failure") == "23:39:55"


def test_guests_that_lose_their_ports_during_the_repair_have_one_outage():
    case = recording_case("nic-renamed")
    row = leading_impact(case)["vm:100"]
    assert (main_failure(case).rule, time_of_day(row.start), row.ongoing) == ("bridge-without-port", "20:58:10", True)


def test_a_guest_is_reachable_again_when_its_second_instance_starts():
    rows = leading_rows(recording_case("guests-run-twice"))
    ends = {row.subject: time_of_day(row.end) for row in rows if row.effect == "unreachable"}
    assert (ends["ct:160"], ends["vm:150"]) == ("23:08:11", "23:09:46")


def test_a_flapping_storage_and_its_guest_have_their_true_periods(analyze):
    flaps = (row for number in range(18) for row in stalled(HOUR + 1200 * number, 300))
    case = analyze([*task(60, "qmstart", 100), *flaps], 8 * HOUR)
    for subject in ("storage:nas@alpha", "vm:100"):
        assert [round(row.duration_s / 60) for row in leading_rows(case) if row.subject == subject] == [5] * 18
    assert "18 times" in case.summary.headline


@pytest.mark.parametrize(("pause_s", "periods"), [(11 * HOUR, 2), (13 * HOUR, 1)])
def test_a_relapse_comes_within_twelve_hours_of_the_recovery(analyze, pause_s, periods):
    case = analyze([*offline("nas", HOUR, 2 * HOUR), *offline("nas", 3 * HOUR + pause_s, HOUR)], 18 * HOUR)
    assert len(leading_rows(case)) == periods


def sleeping_server(last_night_s=HOUR):
    return [*offline("vault", HOUR, HOUR), *offline("vault", DAY + HOUR, last_night_s)]


@pytest.mark.parametrize(("last_night_s", "is_known"), [(HOUR, True), (11 * HOUR, False)])
def test_a_sleeping_server_is_no_news_unless_it_stays_away_far_longer(analyze, last_night_s, is_known):
    case = analyze(sleeping_server(last_night_s), DAY + 13 * HOUR)
    assert (leading_incident(case) is None, case.summary.news_status == "no_failure") == (is_known, is_known)


def test_a_sleeping_server_that_misses_its_backup_leads_with_that_night(analyze):
    backup = task(DAY + HOUR + 600, "vzdump", 100, "could not activate storage 'vault': storage 'vault' is not online")
    case = analyze([*sleeping_server(), *backup], DAY + 8 * HOUR)
    assert not leading_incident(case).long_standing
    assert [row.start.iso()[:16] for row in leading_rows(case) if "vault" in row.subject] == ["2026-03-03T01:00"]


NO_VOLUME = "volume 'nas:100/vm-100-disk-0.qcow2' does not exist"


@pytest.mark.parametrize(
    ("has_run", "days", "is_tried_again", "leads"),
    [(True, 3, False, True), (True, 9, False, False), (False, 3, False, False), (False, 3, True, True)],
    ids=["since Friday", "for over a week", "never seen running", "somebody is working on it"],
)
def test_a_guest_that_stays_down_leads_over_a_weekend_if_it_had_worked(analyze, has_run, days, is_tried_again, leads):
    end = days * DAY
    rows = [*task(HOUR + 20, "qmstart", 100, NO_VOLUME), *offline("vault", end - 3 * HOUR, 600)]
    rows += (*task(60, "qmstart", 100), *task(HOUR, "qmstop", 100)) if has_run else ()
    rows += task(end - 2 * HOUR, "qmstart", 100, NO_VOLUME) if is_tried_again else ()
    case = analyze(rows, end)
    assert bool(known(case)) is not leads
    assert main_failure(case).guests == ("vm:100",) or not leads


def test_failed_starts_with_the_same_pid_are_both_found(analyze):
    rows = []
    for second in (HOUR, 3 * HOUR):
        upid = f"UPID:alpha:000004D2:{second * 100:08X}:{int(BEGIN.timestamp()) + second:08X}:qmstart:100:root@pam:"
        rows += [
            (second, f"pve-guests[1200]: <root@pam> starting task {upid}"),
            (second + 1, f"pve-guests[1234]: {NO_VOLUME}"),
        ]
    tasks = [task for task in analyze(rows, 4 * HOUR).history.intervals if task.subject == "task:qmstart:100@alpha"]
    assert [time_of_day(task.start) for task in tasks] == ["01:00:00", "03:00:00"]


@pytest.mark.parametrize(("delay_s", "steps"), [(120, 1), (10 * HOUR, 0)])
def test_work_long_after_the_last_retry_is_no_repair_of_a_replication(analyze, delay_s, steps):
    error = (
        "pvescheduler[700]: 100-0: got unexpected replication job error - command 'zfs snapshot' failed: got timeout"
    )
    reboot = ("systemd-logind[107]: System is rebooting.", "systemd-journald[58]: Journal stopped", KERNEL_START)
    rows = [(HOUR, error), *((HOUR + delay_s + 20 * number, text) for number, text in enumerate(reboot, 1))]
    synced_s = int(BEGIN.timestamp()) + DAY - 600
    state = {
        "100": {"local/beta": {"last_sync": synced_s, "last_try": synced_s, "fail_count": 0, "last_node": "alpha"}}
    }
    files = {
        "alpha/etc/pve/replication.cfg": "local: 100-0\n\ttarget beta\n\tsource alpha\n",
        "alpha/var/lib/pve-manager/pve-replication-state.json": json.dumps(state),
    }
    incidents = analyze(rows, DAY, more_files=files).summary.incidents
    (failure,) = (incident for incident in incidents if incident.kind == "job-failed")
    assert (failure.status, len(failure.response)) == ("recovered", steps)


@pytest.mark.parametrize("hours", [23, 25, 70])
def test_a_stop_that_was_just_undone_leads_however_long_it_lasted(analyze, hours):
    started = (1 + hours) * HOUR
    case = analyze(
        [*task(60, "qmstart", 100), *task(HOUR, "qmstop", 100), *task(started, "qmstart", 100)], started + HOUR
    )
    assert [(row.subject, round(row.duration_s / HOUR)) for row in leading_rows(case)] == [("vm:100", hours)]


@pytest.mark.parametrize("hours_ago", [1, 18])
def test_a_restart_of_the_last_day_precedes_a_habit(analyze, hours_ago):
    end = DAY + 8 * HOUR
    stopped = end - hours_ago * HOUR
    restart = (*task(60, "qmstart", 100), *task(stopped, "qmstop", 100), *task(stopped + 100, "qmstart", 100))
    assert leading_incident(analyze([*sleeping_server(), *restart], end)).kind == "guest-started-again"


def test_what_fails_among_400_guests_joins_an_outage_only_through_a_dependency(analyze):
    vmids = range(100, 500)
    rows = [row for vmid in vmids for row in task(vmid, "qmstart", vmid)]
    rows += stalled(HOUR, 2 * HOUR)
    rows += task(HOUR + 600, "qmreboot", 100, "VM quit/powerdown failed - got timeout")
    rows += task(2 * HOUR, "qmsnapshot", 317, "snapshot feature is not available")
    rows += (
        *task(2 * HOUR + 900, "qmstop", 422),
        *task(2 * HOUR + 910, "qmstart", 422, "bridge 'vmbr7' does not exist"),
    )
    rows += task(2 * HOUR + 1500, "qmstart", 422)
    case = analyze(rows, 4 * HOUR, vmids)
    own = [finding for finding in case.findings if finding.id in case.summary.findings]
    assert {(finding.class_, finding.guests) for finding in own} == {
        ("storage_failure", ("vm:100",)),
        ("task_failure", ("vm:100",)),
    }
    assert {row.subject for row in case.outages if row.incident not in (None, case.summary.incident)} == {"vm:422"}


def test_the_row_of_a_job_lasts_while_its_state_file_shows_a_failure():
    case = recording_case("scheduler-stopped")
    assert [row.subject for row in case.outages if row.ongoing] == ["replication:202-0", "service:pvescheduler@pve2"]


@pytest.mark.parametrize(
    ("user", "stopped", "started"),
    [
        pytest.param("ops@pve", 6 * HOUR + 300, 8 * HOUR, id="forgotten"),
        pytest.param("dev@pve", 6 * HOUR + 300, 8 * HOUR, id="other account"),
        pytest.param("ops@pve", 6 * HOUR + 300, 6 * HOUR + 500, id="back before the repair"),
        pytest.param("ops@pve", 3 * HOUR, 8 * HOUR, id="hours before the work"),
        pytest.param("ops@pve", 6 * HOUR + 1200, 8 * HOUR, id="after the repair"),
        pytest.param("ci@pve!deploy", 6 * HOUR + 300, 8 * HOUR, id="script"),
    ],
)
@pytest.mark.parametrize("onboot", [0, 1])
def test_the_stop_of_a_healthy_guest_during_an_outage_is_neither_a_row_nor_a_step(
    analyze, user, stopped, started, onboot
):
    error = "storage 'nas' does not support content-type 'images'"
    fault = [*task(600, "qmstart", 100), *task(HOUR, "qmshutdown", 100), *task(HOUR + 30, "qmstart", 100, error)]
    repair = [*task(6 * HOUR, "qmstart", 100, error), *task(6 * HOUR + 900, "qmstart", 100)]
    other = [*task(700, "qmstart", 101), *task(stopped, "qmshutdown", 101, user=user), *task(started, "qmstart", 101)]
    files = {"alpha/etc/pve/nodes/alpha/qemu-server/101.conf": f"onboot: {onboot}\n"}
    case = analyze([*fault, *repair, *other], max(started, 8 * HOUR) + 600, more_files=files)
    assert main_failure(case).guests == ("vm:100",)
    assert "vm:101" not in {row.subject for row in leading_rows(case)}
    steps = leading_incident(case).response
    assert [step.result for step in steps] == ["no_effect", "ended"]
    assert not any("VM 101" in step.text for step in steps)


@pytest.mark.parametrize(("has_task", "failed_at"), [(True, ["02:00:05"]), (False, [])])
def test_the_error_of_a_bulk_start_is_the_result_of_its_own_task_alone(analyze, has_task, failed_at):
    earlier = [task(HOUR, "startall", 0)[0], task(HOUR + 1, "qmstart", 100)[0]]
    later = [task(2 * HOUR, "startall", 0)[0], *task(2 * HOUR + 1, "qmstart", 100)[:has_task]]
    case = analyze([*earlier, *later, (2 * HOUR + 5, "pvesh[900]: Starting VM 100 failed: the disk is odd")], 3 * HOUR)
    assert [time_of_day(start.end) for start in case.findings if start.rule == "guest-start-failed"] == failed_at


@pytest.mark.parametrize("pause_s", [2 * HOUR, DAY], ids=["relapse", "known problem"])
def test_a_fleet_counts_each_period_of_one_incident(analyze, pause_s):
    case = analyze([row for turn in range(3) for row in offline("vault", HOUR + turn * pause_s, 900)], 3 * pause_s)
    faults = [row for row in rows_of_document(make_document(case)).findings if row.is_fault]
    assert (len(faults), len({fault.incident_id for fault in faults})) == (3, 1)


def start_at_boot(second, *, has_process=True):
    """Return the lines of a start of VM 100 by pve-guests, which logs no result."""
    (_, begin), _ = task(second, "qmstart", 100, user="root@pam")
    process = [(second + 2, "pve-guests[901]: VM 100 started with PID 950.")] if has_process else []
    return [(second, begin.replace("pvedaemon", "pve-guests")), *process]


@pytest.mark.parametrize("has_process", [True, False])
def test_a_start_at_boot_shows_that_the_storage_of_the_vm_worked(analyze, has_process):
    boot = [(HOUR + 620, "systemd-logind[90]: System is rebooting."), (HOUR + 700, KERNEL_START)]
    rows = [*offline("nas", HOUR, 610), *boot, *start_at_boot(HOUR + 720, has_process=has_process)]
    case = analyze([*rows, *offline("nas", HOUR + 900, 900)], HOUR + 1800)
    assert sum(row.subject == "storage:nas@alpha" for row in make_document(case).outages) == 1 + has_process


@pytest.mark.parametrize("was_in_use", [True, False])
def test_the_headline_names_a_removed_guest_that_had_started_at_boot(analyze, was_in_use):
    start = start_at_boot(60) if was_in_use else task(60, "qmstart", 100)
    case = analyze([*start, *task(HOUR, "qmstop", 100), *task(HOUR + 10, "qmdestroy", 100)], 2 * HOUR)
    assert (case.summary.status, "VM 100" in case.summary.headline) == ("no_failure", was_in_use)


@pytest.mark.parametrize("name", TICKETS)
def test_the_terminal_has_the_time_of_each_known_problem_or_counts_them(name):
    report = StoryReport(make_document(recording_case(name)))
    at_top = {each.incident for each in report.story.statements if each.part == "other_matters"}
    known = (each for each in list_problems(report.doc) if each.long_standing and each.incident not in at_top)
    times = [at_option(report.summaries[problem.incident], report) for problem in known]
    assert missing_from(terminal_summary(report, 100), *times) == []
    answer = " ".join(terminal_answer(report, 100).split())
    assert missing_from(answer, *times) == [] or f"{len(times)} known problem" in answer


def test_planned_downtime_is_stated_without_a_level_that_denies_it():
    report = StoryReport(make_document(recording_case("routed-nat")))
    assert report.summary.impact_level == "none"
    story = " ".join(statement.text for statement in report.story.statements)
    assert "6 guests were down for 2 to 4 min." in story
    assert "Impact level" not in report_html(report)


@pytest.mark.parametrize("has_result", [True, False])
def test_a_hanging_start_after_a_shutdown_is_found_in_a_large_log(analyze, has_result):
    chores = (row for second in range(100, 3000, 5) for row in task(second, "qmsnapshot", 101))
    shutdown = [*task(HOUR, "qmshutdown", 100), (HOUR + 1, "qmeventd[902]: Starting cleanup for 100")]
    start = task(HOUR + 30, "qmstart", 100)[: 1 + has_result]
    case = analyze([*chores, *shutdown, *start], 2 * HOUR)
    assert case.summary.status == ("no_failure" if has_result else "ongoing")
