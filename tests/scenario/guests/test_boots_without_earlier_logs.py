"""The downtime at boots whose earlier log is missing or incomplete."""

from itertools import zip_longest

import pytest
from support.bundles.repair_logs import START
from support.bundles.task_logs import TaskLog

BOOT = "kernel: Linux version 6.8.12-13-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC"
OPEN_JOURNAL = (
    "systemd-journald[300]: File /var/log/journal/0123456789abcdef0123456789abcdef/system.journal"
    " corrupted or uncleanly shut down, renaming and replacing."
)


def log_from_boot(second):
    log = TaskLog()
    log.lines = [(second, BOOT), (3000, "pvestatd[900]: status update time (5.100 seconds)")]
    return log


@pytest.mark.parametrize("stops", [[500], [500, 1500]])
def test_each_reboot_before_the_log_is_a_period_of_its_own(stops):
    def clock(second):
        return f"Sat Mar 14 {START.plus(second).iso()[11:19]} 2026"

    records = [f"reboot   system boot  6.8.12-13-pve    {clock(0)} - {clock(stops[0])}  (00:08)"]
    for stop, following in zip_longest(stops, stops[1:]):
        until = f"- {clock(following)}  (00:15)" if following else "  still running"
        records.append(f"shutdown system down  6.8.12-13-pve    {clock(stop)} - {clock(stop + 60)}  (00:01)")
        records.append(f"reboot   system boot  6.8.12-13-pve    {clock(stop + 60)} {until}")
    log = log_from_boot(stops[-1] + 60)
    log.others["alpha/commands/last.txt"] = "\n".join(reversed(records)) + "\n"
    rows = [row for row in log.analyze().outages if row.subject == "node:alpha"]
    assert [(row.start.seconds_since(START), row.duration_s) for row in rows] == [(stop, 60) for stop in stops]


def guest_rows(log):
    rows = (row for row in log.analyze().outages if row.kind == "guest")
    return [(row.subject, row.basis, row.duration_s, row.end and row.end.seconds_since(START)) for row in rows]


@pytest.mark.parametrize(
    ("has_crashed", "status", "rows"),
    [
        (True, "OK", [("vm:100", "inferred", None, 935)]),
        (False, "OK", []),
        (True, "storage 'nas' is disabled", [("vm:100", "logged", 2065, None)]),
    ],
    ids=["crash", "no sign of a crash", "older defect"],
)
def test_a_guest_that_the_first_logged_boot_starts_went_down_with_the_crash(has_crashed, status, rows):
    log = log_from_boot(900)
    if has_crashed:
        log.say(902, OPEN_JOURNAL)
    log.run(930, 950, "startall", "", program="pve-guests")
    log.run(932, 935, "qmstart", 100, status, program="pve-guests")
    assert guest_rows(log) == rows


@pytest.mark.parametrize(("user", "rows"), [("root@pam", [("vm:100", "inferred", 435, 935)]), ("ada@pve", [])])
def test_the_task_list_shows_which_guests_the_boot_after_a_crash_started(user, rows):
    log = TaskLog()
    log.say(500, "CRON[2302]: (root) CMD (true)")
    log.say(900, BOOT)
    log.say(902, OPEN_JOURNAL)
    log.list_task(930, 950, "startall", "", user=user)
    log.list_task(932, 935, "qmstart", 100, user=user)
    assert guest_rows(log) == rows
