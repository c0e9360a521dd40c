"""The last good backup of each guest, and jobs that stop silently, are killed, or fail only after their backups."""

from datetime import UTC, datetime

import pytest
from support.bundles.pve import case, corosync
from support.bundles.query_outputs import query_output
from support.checks.case_facts import printed_headline

LAST_NIGHT = int(datetime(2026, 3, 14, 1, tzinfo=UTC).timestamp())
DAY_S = 86_400
NIGHTLY = "vzdump: nightly\n\tschedule 01:00\n\tall 1\n\tstorage nas\n"
FULL = "vma_queue_write: write error - No space left on device"
PRUNE = "error pruning backups - check log"


def task(days_ago, status="OK", log=(), kind="vzdump", vmid=""):
    start = LAST_NIGHT - days_ago * DAY_S
    upid = f"UPID:alpha:{4096 + days_ago:08X}:{(200 - days_ago) * DAY_S * 100:08X}:{start:08X}:{kind}:{vmid}:root@pam:"
    return upid, f"{start + 300:08X} {status}" if status else "", log


def run(days_ago, status="OK", results=("ok", "ok", "ok"), storage="nas"):
    """Return a run for the guests from 100 on. A result is `ok`, an error, or empty if the log ends there."""
    day = datetime.fromtimestamp(LAST_NIGHT - days_ago * DAY_S, UTC).date()
    log = [f"INFO: starting new backup job: vzdump --all 1 --storage {storage}"]
    for vmid, result in enumerate(results, 100):
        log += [f"INFO: Starting Backup of VM {vmid} (qemu)", f"INFO: Backup started at {day} 01:0{vmid - 100}:00"]
        if result == "ok":
            log.append(f"INFO: Finished Backup of VM {vmid} (00:00:30)")
        elif result:
            log += [f"ERROR: Backup of VM {vmid} failed - {result}", f"INFO: Failed at {day} 01:0{vmid - 100}:30"]
    if all(results):
        log.append("TASK OK" if status == "OK" else f"TASK ERROR: {status}")
    return task(days_ago, status, log)


def bundle(*tasks, jobs=NIGHTLY, guests=(100, 101, 102)):
    files = {f"etc/pve/nodes/alpha/qemu-server/{vmid}.conf": "cores: 1\nmemory: 512\nostype: l26\n" for vmid in guests}
    files["etc/pve/jobs.cfg"] = jobs
    files["var/log/pve/tasks/index"] = "".join(f"{upid} {end}\n" for upid, end, _ in tasks if end)
    files["var/log/syslog"] = "".join(
        f"2026-03-14T0{hour}:17:00+00:00 alpha CRON[9]: (root) CMD (true)\n" for hour in (6, 7)
    )
    files |= {f"var/log/pve/tasks/0/{upid}": "\n".join(log) + "\n" for upid, _, log in tasks if log}
    return {f"alpha/{path}": text for path, text in files.items()}


def backups(result):
    return [(row.state, row.at and row.at.iso()[5:10]) for row in result.history.guest_backups]


def failures(result):
    return {finding.rule: finding for finding in result.findings if finding.class_ == "task_failure"}


def test_a_job_that_stopped_months_ago_leads_with_the_date_of_its_first_missed_run():
    result = case(bundle(run(94)))
    assert backups(result) == [("not_run", "12-10")] * 3
    assert result.summary.status == "ongoing"
    assert "has not run since 2025-12-11" in result.summary.headline


def test_a_backup_from_before_the_collected_logs_is_known_from_the_query():
    files = bundle(task(94), guests=[100])
    row = {"vmid": 100, "at": "2025-12-10 01:00:00", "storage": "nas"}
    files["alpha/commands/last-backups.txt"] = query_output("alpha", "last_backups", [row], "2026-03-14T07:17:00+0000")
    assert backups(case(files, rules=False)) == [("not_run", "12-10")]


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        (bundle(run(0)), ("succeeded", "03-14")),
        (bundle(run(1)), ("succeeded", "03-13")),
        (bundle(run(94), task(0)), ("succeeded", "12-10")),
        (bundle(run(6), jobs=NIGHTLY.replace("01:00", "sun 01:00")), ("succeeded", "03-08")),
        (bundle(), ("not_logged", None)),
        (bundle(task(94, kind="qmstart", vmid=100)), ("not_logged", None)),
        (bundle(run(1), task(0, kind="qmcreate", vmid=100)), ("not_logged", None)),
        (bundle(run(3), jobs=NIGHTLY + "\tenabled 0\n"), ("job_disabled", "03-11")),
        (bundle(jobs=NIGHTLY + "\texclude 100\n"), ("no_job", None)),
    ],
    ids=["current", "one run", "run without log", "weekly", "short logs", "new job", "reused ID", "off", "excluded"],
)
def test_a_gap_that_is_harmless_or_unproven_gets_a_reason_and_no_alarm(files, expected):
    result = case(files, rules=False)
    assert backups(result)[0] == expected
    assert not [state for state in result.history.intervals if state.subject.startswith("backup:")]


def test_a_job_to_another_storage_does_not_hide_one_that_has_stopped():
    assert "scheduled-backup-not-run" in failures(case(bundle(run(9), run(0, storage="local"))))


def test_a_job_in_the_old_cron_file_counts():
    files = bundle(run(9), jobs=NIGHTLY + "\tenabled 0\n")
    files["alpha/etc/pve/vzdump.cron"] = "0 1 * * 1,4         root vzdump 100 --quiet 1 --storage nas\n"
    assert [state for state, _ in backups(case(files, rules=False))] == ["not_run", "job_disabled", "job_disabled"]


def test_a_run_that_never_ends_blocks_its_job():
    result = case(bundle(run(5), run(4, "", ["ok", ""])))
    assert "an earlier run has not finished" in failures(result)["scheduled-backup-not-run"].summary


def test_a_node_that_is_off_every_night_misses_its_job():
    day = (
        "Mar {0} 08:00:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox)\n"
        "Mar {0} 20:00:00 alpha systemd[1]: Reached target shutdown.target - System Shutdown.\n"
        "Mar {0} 20:00:01 alpha systemd-journald[400]: Journal stopped\n"
    )
    files = bundle(run(4)) | {"alpha/var/log/syslog": "".join(map(day.format, range(10, 15)))}
    assert "alpha was off" in failures(case(files))["scheduled-backup-not-run"].summary
    files["alpha/var/log/syslog"] = day.format(10) + day.format(14)
    assert not failures(case(files))


@pytest.mark.parametrize(("first", "state"), [("ok", ("succeeded", "03-14")), ("no such volume", ("failed", "03-13"))])
def test_a_killed_job_is_dated_and_names_the_guests_that_it_skipped(first, state):
    result = case(bundle(run(1), run(0, "unexpected status", [first, ""])))
    killed = failures(result)["backup-task-aborted"]
    assert (killed.guests, killed.start.iso()[:19]) == (("vm:101", "vm:102"), "2026-03-14T01:05:00")
    assert backups(result) == [state, ("aborted", "03-13"), ("aborted", "03-13")]


def test_the_next_run_makes_up_for_a_killed_job():
    result = case(bundle(run(1, "unexpected status", [""]), run(0)))
    assert (result.summary.status, result.repairs) == ("recovered", ())


def test_a_job_that_fails_before_its_first_guest_names_all_of_them():
    result = case(bundle(run(1), task(0, "could not activate storage 'nas': storage 'nas' is not online")))
    assert failures(result)["backup-task-failed"].guests == ("vm:100", "vm:101", "vm:102")


def test_only_the_backup_that_was_not_written_has_failed():
    hook = "command '/opt/hook backup-end snapshot 101' failed: exit code 1"
    result = case(bundle(run(0, "job errors", [PRUNE, hook, "no such volume"])))
    assert {rule: finding.guests for rule, finding in failures(result).items()} == {
        "backup-task-not-pruned": ("vm:100",),
        "backup-task-hook-failed": ("vm:101",),
        "backup-task-failed": ("vm:102",),
    }
    assert backups(result) == [("succeeded", "03-14"), ("succeeded", "03-14"), ("failed", None)]


def test_the_journal_alone_shows_that_only_the_pruning_failed():
    line = f"Mar 14 01:02:00 alpha pvescheduler[77]: ERROR: Backup of VM 100 failed - {PRUNE}\n"
    assert list(failures(case({"alpha/var/log/syslog": line}))) == ["backup-task-not-pruned"]


def test_the_failed_backup_of_a_guest_that_was_deleted_since_is_over():
    failed = run(2, "job errors", ["ok", "ok", "no such volume"])
    result = case(bundle(failed, task(1, kind="qmdestroy", vmid=102), run(0, results=["ok", "ok"]), guests=[100, 101]))
    assert (result.summary.status, backups(result)) == ("recovered", [("succeeded", "03-14")] * 2)


@pytest.mark.parametrize(
    ("option", "default", "is_risk"),
    [("", "#script: /h", True), ("\tscript /h\n", "#", False), ("", "script: /h", False)],
)
def test_a_hook_script_may_enable_the_storage_of_its_job(option, default, is_risk):
    files = bundle(run(0), jobs=NIGHTLY + option)
    files["alpha/etc/pve/storage.cfg"] = "dir: nas\n\tdisable\n\tpath /mnt/usb\n\tcontent backup\n"
    files["alpha/etc/vzdump.conf"] = f"{default}\n"
    states = case(files, rules=False).history.intervals
    assert any(state.fields.get("what") == "no_storage" for state in states) == is_risk


@pytest.mark.parametrize(("second", "is_shared"), [(FULL, True), ("VM is locked (snapshot)", False)])
def test_a_cause_is_stated_for_several_guests_only_if_they_share_it(second, is_shared):
    result = case(bundle(run(0, "job errors", [FULL, second, "ok"])))
    assert ("because storage nas was full" in result.summary.headline) == is_shared


def test_a_hook_script_that_prevents_the_backup_is_the_cause():
    result = case(bundle(task(0, "command '/opt/hook job-start' failed: exit code 1")))
    assert "hook script /opt/hook failed" in result.summary.headline


@pytest.mark.parametrize("jobs", [NIGHTLY + "\tscript /opt/mount-disk\n", NIGHTLY.replace("\tstorage nas\n", "")])
def test_no_command_is_given_that_could_write_the_backups_to_the_root_file_system(jobs):
    steps = [step for repair in case(bundle(run(3), jobs=jobs)).repairs for step in repair.steps]
    assert any("Run now" in step.text for step in steps)
    assert not any((step.command or "").startswith("vzdump") for step in steps)


def test_the_lock_of_a_killed_job_is_dated_by_that_job():
    killed = run(0, "unexpected status", [""])
    files = bundle(run(1), killed)
    files["alpha/var/log/pve/tasks/active"] = f"{killed[0]} 1 {killed[1]}\n"
    files["alpha/etc/pve/nodes/alpha/qemu-server/100.conf"] += "lock: backup\n"
    assert "locked (backup) since at least 01:05" in printed_headline(case(files))


def test_a_killed_run_also_skipped_the_member_of_its_pool_that_another_node_backed_up_the_night_before():
    files = bundle(
        run(1, results=("ok", "ok")), run(0, "unexpected status", results=("",)), guests=range(100, 104), jobs=""
    )
    for path, text in bundle(run(1, results=("ok",)), guests=(), jobs="").items():
        files[path.replace("alpha", "beta")] = text.replace("alpha", "beta").replace("VM 100", "VM 102")
    files["alpha/etc/pve/corosync.conf"] = corosync(("alpha", "beta"))
    result = case({path: text.replace("--all 1", "--pool shop") for path, text in files.items()})
    assert failures(result)["backup-task-aborted"].guests == ("vm:100", "vm:101", "vm:102")
