"""Guests, nodes and the web interface lead over background services, and requested stops are told as they were."""

from pathlib import Path

import pytest
from support.bundles.busy_nodes import GUESTS, BusyNodes, time_at
from support.checks.case_facts import leading_incident, leading_rows, missing_from
from support.shared_cases import shared_case

from pveforensics.case.document import make_document
from pveforensics.report.story.compose import tell_report
from pveforensics.report.story.statements import StatementKind

EPISODES = Path(__file__).parents[2] / "drills/episodes/customers-1"
KERNEL = "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4"
REBOOT = ("System is rebooting.", "reboot.target - System Reboot.")
POWER_OFF = ("System is powering down.", "poweroff.target - System Power Off.")
OOM_KILL = (
    "kernel: Out of memory: Killed process 4242 (kvm) total-vm:9000000kB, anon-rss:8000000kB, file-rss:0kB",
    "systemd[1]: 100.scope: A process of this unit has been killed by the OOM killer.",
    "systemd[1]: 100.scope: Failed with result 'oom-kill'.",
)
UNITS = {"pveproxy": "pveproxy.service - PVE API Proxy Server", "pvestatd": "pvestatd.service - PVE Status Daemon"}


@pytest.fixture
def nodes(tmp_path):
    return BusyNodes(tmp_path)


def shut_down(nodes, manner, started=tuple(GUESTS)):
    """Take alpha down at 3010, and let the boot at 3200 start these guests."""
    request, target = manner
    nodes.log(3010, f"systemd-logind[7]: {request}")
    for vmid in GUESTS:
        nodes.task(3012, "shutdown", vmid, program="pve-guests")
    nodes.log(3030, f"systemd[1]: Reached target {target}").log(3200, KERNEL)
    start_all = "UPID:alpha:00000C8A:000003E8:69B4B30A:startall::root@pam:"
    nodes.log(3210, f"pve-guests[7]: <root@pam> starting task {start_all}")
    for position, vmid in enumerate(started):
        nodes.task(3212 + 3 * position, "start", vmid, program="pve-guests")
    nodes.log(3230, f"pve-guests[7]: <root@pam> end task {start_all} OK")
    return nodes.log(3231, "systemd[1]: Started pvescheduler.service - Proxmox VE scheduler.")


def fail(nodes, at, unit):
    return nodes.log(
        at,
        f"systemd[1]: {unit}.service: Main process exited, code=killed, status=11/SEGV",
        f"systemd[1]: {unit}.service: Failed with result 'signal'.",
    )


def leading_kind(case):
    return min(case.summary.incidents, key=lambda incident: incident.rank).kind


def test_a_power_off_leads_over_a_background_service_that_failed_before_it(nodes):
    case = shut_down(fail(nodes, 2950, "pvescheduler"), POWER_OFF).analyze()
    assert leading_kind(case) == "orderly-shutdown"
    assert {row.subject for row in leading_rows(case)} == {"node:alpha", "vm:100", "vm:101", "ct:200"}


def test_a_power_off_answers_a_ticket_about_its_node(nodes):
    case = shut_down(fail(nodes, 2950, "pvescheduler"), POWER_OFF).analyze(at=time_at(3060), outages=("node:alpha",))
    assert leading_incident(case).kind == "orderly-shutdown"


def test_a_background_service_leads_over_a_reboot(nodes):
    assert leading_kind(shut_down(fail(nodes, 2950, "pvescheduler"), REBOOT).analyze()) == "daemon-crashed"


def test_a_background_service_that_is_still_down_leads_over_a_power_off(nodes):
    assert leading_kind(fail(shut_down(nodes, POWER_OFF), 3400, "pvescheduler").analyze()) == "daemon-crashed"


@pytest.mark.parametrize("is_back", [True, False])
def test_the_story_of_an_outage_names_a_background_service_that_is_still_down(nodes, is_back):
    fail(nodes, 2000, "pvestatd").log(3000, *OOM_KILL)
    nodes.task(3400, "start", 100)
    if is_back:
        nodes.log(2100, f"systemd[1]: Started {UNITS['pvestatd']}.")
    case = nodes.analyze()
    assert {row.subject for row in leading_rows(case)} == {"vm:100"}
    kinds = {statement.kind for statement in tell_report(make_document(case)).story.statements}
    assert (StatementKind.OTHER_PROBLEM not in kinds) is is_back


def test_a_power_off_during_an_outage_is_not_called_a_reboot(nodes):
    case = shut_down(fail(nodes, 2800, "pveproxy"), POWER_OFF).analyze()
    assert leading_kind(case) == "daemon-crashed"
    assert missing_from(case.summary.headline, "reboot", "shutdown") == ["reboot"]


def test_a_boot_shows_that_a_guest_was_skipped_although_its_option_has_been_corrected():
    case = shared_case(EPISODES / "31-autostart-dropped/cluster.tgz")
    assert leading_incident(case).kind == "guest-missed-boot"
    assert [finding.guests for finding in case.findings if finding.rule == "guest-missed-boot"] == [("ct:110",)]


def test_guests_that_a_boot_never_tried_to_start_were_not_down_on_request():
    case = shared_case(EPISODES.with_name("customers-4") / "23-autostart-service-left-disabled/cluster.tgz")
    assert (leading_incident(case).kind, case.summary.status) == ("guest-missed-boot", "recovered")
    assert [len(finding.guests) for finding in case.findings if finding.rule == "guest-missed-boot"] == [5]
    assert "Start at boot" not in case.summary.headline


def test_a_shutdown_that_blocked_stops_and_never_finished_is_a_failure_although_a_later_stop_worked():
    case = shared_case(EPISODES.with_name("customers-4") / "29-pending-shutdown-blocks-stop/cluster.tgz")
    assert (leading_incident(case).kind, case.summary.status) == ("lock-held-by-task", "recovered")


def test_the_web_interface_leads_the_daemons_that_were_stopped_with_it():
    case = shared_case(EPISODES / "20-maintenance-script-leaves-daemons-stopped/cluster.tgz")
    assert min(("pvestatd", "pvedaemon", "pveproxy"), key=case.summary.headline.index) == "pveproxy"


@pytest.mark.parametrize("restarted", [(), ("pveproxy",), ("pvestatd",)])
def test_a_headline_on_daemons_that_are_still_stopped_names_none_that_is_back(nodes, restarted):
    for unit in UNITS.values():
        nodes.log(3000, f"systemd[1]: Stopping {unit}...", f"systemd[1]: Stopped {unit}.")
    nodes.log(3900, *(f"systemd[1]: Started {UNITS[name]}." for name in restarted))
    assert missing_from(nodes.analyze().summary.headline, *UNITS) == list(restarted)


def test_the_status_does_not_doubt_that_guests_were_stopped_with_their_node():
    case = shared_case(EPISODES / "34-one-of-two-nodes-off/cluster.tgz")
    assert "CT 210 and VM 201 were stopped, and the logs show no restart." in case.at_end.brief
