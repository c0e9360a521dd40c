"""The downtime at boots whose earlier log is missing or incomplete."""

from itertools import zip_longest

import pytest
from support.bundles.repair_logs import START
from support.bundles.task_logs import TaskLog

BOOT = "kernel: Linux version 6.8.12-13-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC"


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
