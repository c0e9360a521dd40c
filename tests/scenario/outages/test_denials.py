"""A report denies a downtime only after it has checked all logs and all rows."""

import pytest
from support.bundles.pve import case
from support.bundles.repair_logs import RepairLog
from support.checks.case_facts import leading_incident

from pveforensics.summary.incident_summary import NO_DOWNTIME

NODE = "  node {{\n    name: {1}\n    nodeid: {0}\n    ring0_addr: 192.0.2.{0}\n  }}\n"


def crashed_daemon():
    log = RepairLog()
    log.say(1, "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC")
    log.say(2, "CRON[700]: (root) CMD (true)")
    log.task(20, "qmstart", 101)
    log.say(700, "systemd[1]: pvestatd.service: Main process exited, code=killed, status=11/SEGV")
    log.say(700, "systemd[1]: pvestatd.service: Failed with result 'signal'.")
    log.say(1500, "systemd[1]: Started pvestatd.service - PVE Status Daemon.")
    return log


def denies_downtime(log, nodes=("alpha",)):
    entries = (NODE.format(number, name) for number, name in enumerate(nodes, 1))
    cluster = f"nodelist {{\n{''.join(entries)}}}\ntotem {{\n  cluster_name: lab\n  version: 2\n}}\n"
    report = case(log.files() | {"alpha/etc/pve/corosync.conf": cluster})
    return NO_DOWNTIME in leading_incident(report).impact_reason


@pytest.mark.parametrize(("stopped", "is_denied"), [(100, True), (1000, False)])
def test_the_planned_stop_of_any_guest_in_that_time_rules_out_a_denial(stopped, is_denied):
    log = crashed_daemon()
    log.task(stopped, "qmshutdown", 101)
    log.task(stopped + 20, "qmstart", 101)
    assert denies_downtime(log) is is_denied


def test_a_node_without_a_log_rules_out_a_denial():
    assert not denies_downtime(crashed_daemon(), ("alpha", "beta"))
