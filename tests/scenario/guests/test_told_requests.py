"""A stop on request is told with what the logs show of it: who asked, in which way, and what kept the guest off."""

from datetime import UTC, datetime

import pytest
from support.bundles.pve import case
from support.checks.invariants import find_contradictions

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.summary.planned_stops import find_planned_stops

START = 1773482400
BOOT = "kernel: Linux version 6.8.12-13-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC"
CRON = "CRON[2302]: (root) CMD (true)"
UNIT_ENDED = "systemd[1]: pve-container@200.service: Deactivated successfully."


def task(first, last, kind, *, program="pvedaemon", caller=1500, user="root@pam", vmid=200):
    """The second in which a task starts is also its process ID."""
    upid = f"UPID:alpha:{first:08X}:{first * 100:08X}:{START + first:08X}:{kind}:{vmid}:{user}:"
    prefix = f"{program}[{caller}]: <{user}>"
    return [(first, f"{prefix} starting task {upid}"), (last, f"{prefix} end task {upid} OK")]


def case_of(*lines):
    lines = sorted([(0, BOOT), *task(20, 22, "vzstart"), *lines, (1800, CRON)], key=lambda line: line[0])
    log = "".join(f"{datetime.fromtimestamp(START + at, UTC).isoformat()} alpha {text}\n" for at, text in lines)
    configuration = "arch: amd64\nhostname: web\nonboot: 1\n"
    found = case({"alpha/syslog": log, "alpha/etc/pve/nodes/alpha/lxc/200.conf": configuration})
    assert find_contradictions(found) == []
    return found


@pytest.mark.parametrize(("kind", "deed"), [("vzstop", "hard-stopped it"), ("vzshutdown", "shut it down")])
def test_a_short_stop_has_its_account_and_its_manner(kind, deed):
    found = case_of(*task(600, 602, kind, user="ann@pve"), (602, UNIT_ENDED), *task(604, 606, "vzstart"))
    (stop,) = find_planned_stops(CaseIndex(found))
    assert (stop.purpose, stop.may_be_repair) == (f"ann@pve {deed}", True)
    assert stop.purpose in found.summary.headline
