"""A known problem gets one line, and decides neither the headline nor the displayed status."""

from datetime import UTC, datetime, timedelta
from functools import cache

import pytest
from msgspec.structs import replace
from support.bundles.pve import case_on_disk
from support.checks.case_facts import leading_incident, main_failure, other_problems
from support.shared_cases import recording_case
from support.simulations.fenced_cluster import fenced_cluster_case

from pveforensics.authoring.run_examples import case_of_example
from pveforensics.case.document import document_json, make_document
from pveforensics.case.restore import restore_case
from pveforensics.common.span_index import span_of_times
from pveforensics.incidents.linking import order_incidents
from pveforensics.migration.loading import load_document
from pveforensics.model import FailureHarm, RuleTraits
from pveforensics.outages.ages import FailureAges
from pveforensics.outages.known_problems import find_known_problems
from pveforensics.report.html import report_html
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.terminal import terminal_answer
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.clauses import Example

END = datetime(2026, 3, 14, 2, tzinfo=UTC)
CRASH = (
    (3, "systemd[1]: pveproxy.service: Main process exited, code=killed, status=11/SEGV"),
    (3, "systemd[1]: pveproxy.service: Failed with result 'signal'."),
    (2.9, "systemd[1]: Started pveproxy.service - PVE API Proxy Server."),
)
FAILED_UPDATE = (
    "pveupdate[31]: <root@pam> end task UPID:alpha:00001408:02FA9FE5:69A70000:aptupdate::root@pam: "
    "command 'apt-get update' failed: exit code 100"
)
shipped_pack = cache(lambda: load_pack(examples=False))


def failed_backups(nights, vmid=140):
    error = f"pvescheduler[900]: ERROR: Backup of VM {vmid} failed - backup owner check failed (a@pbs != b@pbs)"
    return tuple((5 + 24 * night, error) for night in nights)


def files_with(*messages):
    """Return the log of twelve days. Each message has its number of hours before the end."""
    routine = ((hours, "CRON[70]: (root) CMD (true)") for hours in range(12 * 24))
    ordered = sorted((*routine, *messages), key=lambda message: -message[0])
    log = "".join(f"{(END - timedelta(hours=hours)).isoformat()} alpha {text}\n" for hours, text in ordered)
    return {"alpha/var/log/syslog": log}


@cache
def analyze(*messages):
    return case_of_example(Example(name="weeks", fires=True, files=files_with(*messages)), shipped_pack())


def screen_of(case):
    return " ".join(terminal_answer(make_document(case)).split())


def test_without_news_the_headline_says_so_and_dates_the_failed_nights():
    screen = screen_of(analyze(*failed_backups(range(10))))
    assert screen.startswith("Nothing new was found.")
    assert "failed between 4 Mar 21:00 and 13 Mar 21:00" in " ".join(screen.split())
    assert "No new failure as of" in screen


def test_a_nightly_failure_does_not_make_an_old_error_look_new(tmp_path):
    errors = ((1 + 24 * day, FAILED_UPDATE) for day in range(10))
    case = case_on_disk(tmp_path, files_with(*failed_backups(range(10)), *errors))
    assert [error.count for error in case.unexplained] == [10]
    assert case.summary.headline == analyze(*failed_backups(range(10))).summary.headline


def test_a_nightly_failure_hides_no_error_between_its_runs(tmp_path):
    case = case_on_disk(tmp_path, files_with(*failed_backups(range(10)), (40, FAILED_UPDATE)))
    assert [error.program for error in case.unexplained] == ["pveupdate"]


def test_a_newer_failure_leads_with_its_own_status_and_the_trouble_gets_one_line():
    case = analyze(*failed_backups(range(10)), *CRASH)
    document = make_document(case)
    assert (main_failure(case).subject, case.summary.news_status or case.summary.status) == (
        "service:pveproxy@alpha",
        "recovered",
    )
    assert screen_of(case).count("VM 140") == 1
    assert "Known problems: - " in screen_of(case)
    assert ("VM 140" in report_html(document), "VM 140" in markdown_summary(document)) == (True, False)


def test_another_guest_that_fails_since_last_night_is_news():
    case = analyze(*failed_backups(range(10)), *failed_backups([0.1], vmid=141))
    assert (main_failure(case).guests, leading_incident(case).long_standing) == (("vm:141",), False)


@pytest.mark.parametrize("nights", [range(1), range(3, 11), [0, 10]], ids=["young", "stopped", "twice"])
def test_a_problem_is_known_only_if_it_is_old_and_unbroken(nights):
    incidents = analyze(*failed_backups(nights)).summary.incidents
    assert {incident.long_standing for incident in incidents} == {False}


def test_a_danger_to_data_is_never_played_down():
    case = analyze(*failed_backups(range(10)))
    grave = tuple(replace(finding, traits=RuleTraits(FailureHarm.OVERWRITES_DATA)) for finding in case.findings)
    logs = span_of_times(*case.nodes[0].coverage[0])
    for findings, is_known in ((case.findings, True), (grave, False)):
        assert [each.long_standing for each in order_incidents(findings, case.history, (), logs=logs)] == [is_known]


@pytest.mark.parametrize("was_share_offline", [True, False])
def test_a_share_that_is_offline_after_a_fence_belongs_to_it_only_if_it_worked_before(was_share_offline):
    case = fenced_cluster_case(was_share_offline=was_share_offline)
    rules = {finding.id: finding.rule for finding in case.findings}
    incidents = [{rules[key] for key in incident.findings} for incident in case.incidents]
    (of_share,) = (incident for incident in incidents if "storage-offline" in incident)
    assert ("self-fence" in of_share) is not was_share_offline


def offline(*periods):
    """Return the polls of a storage. Each period has its number of hours before the end, and its minutes."""
    error = "pvestatd[990]: storage 'vault' is not online"
    return tuple((hours - poll / 120, error) for hours, minutes in periods for poll in range(2 * minutes + 1))


def test_a_failure_of_the_weekend_is_known_only_beside_a_newer_one():
    alone = analyze(*failed_backups(range(3)))
    assert (leading_incident(alone).long_standing, alone.summary.news_status) == (False, None)
    beside = analyze(*failed_backups(range(3)), *CRASH).summary.incidents
    assert {incident.rank: incident.long_standing for incident in beside} == {1: False, 2: True}


def test_a_failure_that_leads_as_news_can_still_be_accepted():
    case = analyze((40, CRASH[0][1]), (40, CRASH[1][1]))
    assert not leading_incident(case).long_standing
    assert [incident.is_familiar for incident in case.incidents] == [True]


def test_a_stored_report_keeps_what_can_be_accepted():
    document = make_document(analyze((40, CRASH[0][1]), (40, CRASH[1][1])))
    (familiar,) = document.incidents
    new = replace(familiar, is_familiar=False)
    released = replace(new, long_standing=True, age="")
    restored = restore_case(load_document(document_json(replace(document, incidents=[familiar, released, new]))))
    assert [incident.is_familiar for incident in restored.incidents] == [True, True, False]


def test_a_habit_does_not_lead_and_needs_no_repair():
    case = analyze(*offline((49, 120), (25, 120), (1, 60)))
    assert [incident.long_standing for incident in case.summary.incidents] == [True]
    assert (case.summary.incident or None, case.summary.news_status) == (None, "no_failure")
    assert not any(advice.immediate for advice in (*case.steps, *case.repairs))


def backup_server_awake(hours, target):
    """Return 60 hours in which pbs1 is offline, except for a backup to `target` at each of these hours."""
    error = "pvestatd[90]: pbs1: error fetching datastores - 500 Can't connect to 192.0.2.20:8007 (No route to host)"
    polls = (minutes / 60 for minutes in range(0, 60 * 60, 2))
    lines = [(poll, error) for poll in polls if all(abs(poll - hour) > 0.6 for hour in hours)]
    for hour in hours:
        lines += [
            (hour, f"pvescheduler[900]: INFO: starting new backup job: vzdump 140 --storage {target}"),
            (hour - 0.01, "pvescheduler[900]: INFO: Starting Backup of VM 140 (qemu)"),
            (hour - 0.11, "pvescheduler[900]: INFO: Finished Backup of VM 140 (00:06:00)"),
        ]
    return analyze(*lines)


@pytest.mark.parametrize("target", ["pbs1", "local"])
def test_a_backup_server_that_sleeps_has_worked_only_if_it_took_the_backups(target):
    case = backup_server_awake((58, 34, 10), target)
    recovered = [each for each in case.findings if each.rule == "backup-server-offline" and each.recovered_by]
    assert len(recovered) == (3 if target == "pbs1" else 0)
    assert "since at least 2026-03-13 16:3" in case.summary.headline
    assert ("last successful backup" in case.summary.headline) == (target == "pbs1")


def test_a_backup_server_that_never_answers_is_unavailable_since_its_first_error():
    assert "since at least 2026-03-11 14:02" in backup_server_awake((), "pbs1").summary.headline


@pytest.mark.parametrize(
    "periods",
    [((54, 60), (6, 60)), ((36, 60), (6, 60)), ((54, 60), (30, 60), (6, 300))],
    ids=["not on consecutive days", "at other hours", "beyond the usual hours"],
)
def test_any_other_repetition_is_news(periods):
    leader = leading_incident(analyze(*offline(*periods)))
    assert not leader.long_standing
    assert leader.start.iso().startswith("2026-03-13T20:00")


@pytest.mark.parametrize(
    ("periods", "count"),
    [(((8, 3), (6, 20)), 1), (((8, 3), (6, 50)), 2), (((6.2, 3), (6, 50)), 1), (((10, 20), (8, 3), (6, 50)), 1)],
    ids=["somewhat longer", "ten times as long", "after a short pause", "not ten times each"],
)
def test_a_far_longer_relapse_is_an_incident_of_its_own(periods, count):
    assert len(analyze(*offline(*periods)).summary.incidents) == count


def boot(hours):
    return hours, "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4"


PANIC = (6.5, "kernel: Kernel panic - not syncing: Fatal exception")


def test_another_outage_ends_a_series_of_relapses():
    case = analyze(*offline((9, 20), (4, 20)), PANIC, boot(6.4))
    assert len({row.incident for row in case.outages if row.kind == "storage"}) == 2


@pytest.mark.parametrize(("second", "count"), [((), 2), (((3, PANIC[1]),), 1)], ids=["silent", "another panic"])
def test_a_reset_does_not_borrow_the_cause_of_an_earlier_one(second, count):
    case = analyze(boot(300), PANIC, boot(6.4), *second, boot(2.9))
    assert len({row.incident for row in case.outages if row.kind == "node"}) == count


def task(hours, kind, result="OK"):
    upid = f"UPID:alpha:00001408:02FA9FE5:{int((END - timedelta(hours=hours)).timestamp()):08X}:{kind}:150:root@pam:"
    prefix = "pvedaemon[31]: <root@pam>"
    return (hours, f"{prefix} starting task {upid}"), (hours - 0.001, f"{prefix} end task {upid} {result}")


REBOOT = (
    (2.5, "systemd-logind[96]: System is rebooting."),
    (2.49, "systemd[1]: Reached target reboot.target - System Reboot."),
    (2.49, "systemd-journald[52]: Journal stopped"),
    boot(2.47),
)


@pytest.mark.parametrize(("stopped", "is_planned"), [(100, True), (4.1, False)])
def test_a_reboot_belongs_to_a_failed_start_only_if_the_guest_was_in_use(stopped, is_planned):
    failed = task(4, "qmstart", "volume 'local:iso/tools.iso' does not exist")
    case = analyze(*task(200, "qmstart"), *task(stopped, "qmstop"), *failed, *REBOOT)
    assert [row.planned for row in case.outages if row.kind == "node"] == [is_planned]


def test_maintenance_leads_over_a_known_problem_with_all_its_downtimes():
    restart = (*task(2.3, "qmstart"), *task(2.2, "qmstop"), *task(2.19, "qmstart"))
    case = analyze(*failed_backups(range(10)), *REBOOT, *restart)
    assert (leading_incident(case).category, case.summary.news_status) == ("planned", "no_failure")
    assert {row.subject for row in case.outages if row.incident == case.summary.incident} == {"node:alpha", "vm:150"}
    assert "VM 140" in case.summary.headline
    assert not any(advice.immediate for advice in (*case.steps, *case.repairs))


@pytest.mark.parametrize(("hours_ago", "displayed"), [(300, "no_failure"), (60, "recovered")])
def test_maintenance_has_an_all_clear_only_if_the_last_failure_is_a_week_old(hours_ago, displayed):
    summary = analyze(boot(hours_ago + 1), boot(hours_ago), *REBOOT).summary
    assert (summary.status, summary.news_status or summary.status) == ("recovered", displayed)


def test_a_restart_of_a_guest_leads_over_a_known_problem_without_an_all_clear(tmp_path):
    logs = files_with(*failed_backups(range(10)), *task(200, "qmstart"), *task(2.2, "qmstop"), *task(2.1, "qmstart"))
    case = case_on_disk(tmp_path, logs | {"alpha/etc/pve/nodes/alpha/qemu-server/150.conf": "memory: 512\nonboot: 1\n"})
    assert main_failure(case).guests == ("vm:150",)
    assert case.summary.headline.startswith("VM 150")


@pytest.mark.parametrize("hours_ago", [2, 40])
def test_a_dropout_of_a_storage_leads_over_a_known_problem(hours_ago):
    server = "kernel: nfs: server 192.0.2.20"
    dropout = ((hours_ago, f"{server} not responding, still trying"), (hours_ago - 0.01, f"{server} OK"))
    case = analyze(*failed_backups(range(10)), *dropout)
    assert main_failure(case).class_ == "storage_failure"


@pytest.mark.parametrize("has_worked", [True, False])
def test_a_spare_storage_stays_a_known_problem_only_if_it_was_unmounted_after_its_use(has_worked):
    offline = ((minutes / 60, "pvestatd[90]: storage 'nas' is not online") for minutes in range(0, 30 * 60, 2))
    unmount = (1, "sudo[71]:     dana : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/bin/umount /mnt/pve/nas")
    storage = {"alpha/etc/pve/storage.cfg": "nfs: nas\n\tpath /mnt/pve/nas\n\tcontent backup\n"}
    case = case_of_example(
        Example(name="nas", fires=True, files=files_with(*offline, unmount) | storage), shipped_pack()
    )
    (lasting,) = (finding for finding in case.findings if finding.rule == "storage-offline")
    used = case.history.actions[-1].at.plus(-60) if has_worked else None
    failures = [replace(lasting, recovered_by=used), replace(lasting, start=lasting.start.plus(3600))]
    logs = (lasting.start.us, lasting.start.plus(30 * 3600).us)
    problems = find_known_problems(failures, lambda _: None, case.history, FailureAges(case.history), logs)
    assert bool(problems.known) == has_worked


@pytest.mark.parametrize(
    ("lost_hours_ago", "back_hours_ago", "is_one_incident"),
    [(72, 1, True), (72, 60, False), (48, 1, False)],
    ids=["back today", "back days ago", "lost later"],
)
def test_a_share_that_stays_offline_belongs_to_the_outage_of_its_server_while_that_is_news(
    lost_hours_ago, back_hours_ago, is_one_incident
):
    hours_offline = {"vault": (0, 72), "nas": (back_hours_ago, lost_hours_ago)}
    polls = (
        (minutes / 60, f"pvestatd[90]: storage '{name}' is not online")
        for name, (last, first) in hours_offline.items()
        for minutes in range(last * 60, first * 60)
    )
    shares = "".join(f"nfs: {name}\n\tserver 192.0.2.20\n\tcontent backup\n\n" for name in hours_offline)
    files = files_with(*polls) | {"alpha/etc/pve/storage.cfg": shares}
    case = case_of_example(Example(name="shares", fires=True, files=files), shipped_pack())
    assert len(case.incidents) == (1 if is_one_incident else 2)


def test_each_spare_storage_that_is_offline_is_named_once():
    case = recording_case("ordinary-night-with-clients")
    problems = " ".join((case.summary.headline, *(problem.text for problem in other_problems(case))))
    assert [problems.lower().count(f"storage {storage} ") for storage in ("rdx", "ds218")] == [1, 1]
