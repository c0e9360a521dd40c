"""A story, a step or a piece of advice claims no more than its bundle shows."""

import pytest
from support.bundles.pve import case
from support.bundles.query_outputs import query_output
from support.bundles.repair_logs import START, failed_start
from support.checks.case_facts import leading_incident, list_text, time_of_day, what_happened
from support.shared_cases import recording_case

from pveforensics.case.document import make_document
from pveforensics.report.brief.privacy import Anonymizer
from pveforensics.report.story.compose import StoryReport

STALL = "disk-stall-hung-tasks"
POWER_CUT = "power-cut-one-node-returns"


def story(name):
    return what_happened(recording_case(name))


@pytest.mark.parametrize(("name", "is_unconfirmed"), [(STALL, True), (POWER_CUT, False)])
def test_a_reboot_needs_the_end_of_its_shutdown(name, is_unconfirmed):
    reboots = [
        action for action in recording_case(name).history.actions if action.verb == "reboot" and not action.guest
    ]
    assert reboots[-1].is_unconfirmed_reboot == is_unconfirmed


@pytest.mark.parametrize(
    ("last_line", "is_unconfirmed"),
    [
        ("corosync[1686]:   [MAIN  ] Corosync Cluster Engine exiting normally", False),
        ("systemd[1]: Stopping pve-guests.service - PVE guests...", True),
    ],
)
def test_a_text_log_shows_a_reboot_once_corosync_has_stopped(last_line, is_unconfirmed):
    log = f"""\
Mar 14 02:00:00 alpha systemd-logind[700]: System is rebooting.
Mar 14 02:00:10 alpha {last_line}
Mar 14 02:00:11 alpha systemd[1]: Stopping rsyslog.service - System Logging Service...
Mar 14 02:03:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP
"""
    actions = case({"alpha/var/log/syslog": log}).history.actions
    assert [action.is_unconfirmed_reboot for action in actions if action.verb == "reboot"] == [is_unconfirmed]


@pytest.mark.parametrize(("second", "status", "failures"), [(500, 500, 2), (500, 596, 1), (200, 500, 1)])
def test_a_refused_request_is_one_failed_attempt(second, status, failures):
    request = {"user": "ada@pve", "method": "POST", "path": "nodes/alpha/qemu/100/status/start", "status": status}
    output = query_output("alpha", "web_changes", [{"time": START.us // 10**6 + second, **request}])
    report = case({**failed_start().files(), "alpha/commands/web-changes.txt": output})
    assert sum(action.has_succeeded is False for action in report.history.actions) == failures


@pytest.mark.parametrize(("regained", "lacked_quorum"), [(550, True), (450, False)])
def test_a_refused_request_names_a_lack_of_quorum_only_at_its_time(regained, lacked_quorum):
    log = failed_start()
    log.say(400, "pmxcfs[900]: [status] notice: node lost quorum")
    log.say(regained, "pmxcfs[900]: [status] notice: node has quorum")
    request = {"user": "ada@pve", "method": "POST", "path": "nodes/alpha/qemu/100/status/start", "status": 500}
    output = query_output("alpha", "web_changes", [{"time": START.us // 10**6 + 500, **request}])
    report = case({**log.files(), "alpha/commands/web-changes.txt": output})
    steps = [step.text for incident in report.summary.incidents for step in incident.response]
    assert any("failed while alpha had no quorum" in step for step in steps) == lacked_quorum


@pytest.mark.parametrize(("second", "lacked_quorum"), [(2900, True), (9000, False)])
def test_a_lack_of_quorum_is_not_presumed_beyond_the_end_of_the_log(second, lacked_quorum):
    log = failed_start()
    log.say(2800, "pmxcfs[900]: [status] notice: node lost quorum")
    request = {"user": "ada@pve", "method": "POST", "path": "nodes/alpha/qemu/100/status/start", "status": 500}
    output = query_output("alpha", "web_changes", [{"time": START.us // 10**6 + second, **request}])
    later = f"{START.plus(9500).iso()} beta pvestatd[900]: status update time (5.100 seconds)\n"
    report = case({**log.files(), "alpha/commands/web-changes.txt": output, "beta/var/log/syslog": later})
    assert (report.history.actions[-1].has_succeeded, report.history.actions[-1].lacked_quorum) == (
        False,
        lacked_quorum,
    )


def test_a_refused_start_is_the_first_action():
    assert time_of_day(leading_incident(recording_case(POWER_CUT)).milestones.first_action) == "23:06:37"


def test_the_failed_starts_at_boot_include_the_first():
    step = leading_incident(recording_case("networking-disabled")).response[0]
    assert (time_of_day(step.at), step.result) == ("08:43:06", "no_effect")


@pytest.mark.parametrize(("name", "count"), [("vm-killed", 1), ("installer-stops-containers", 0)])
def test_the_end_of_a_guest_is_an_open_question_only_without_a_trigger(name, count):
    assert story(name).count("crashed") == count


@pytest.mark.parametrize(
    ("name", "command"),
    [
        (STALL, "zpool"),
        (POWER_CUT, "getent hosts"),
        (POWER_CUT, "/dev/kvm"),
        ("firewall-drops-corosync", "ip -s -s link"),
    ],
)
def test_advice_needs_its_premise(name, command):
    assert [step for step in recording_case(name).steps if command in step.remedy.command] == []


def test_a_stalled_zfs_pool_is_checked():
    log = failed_start()
    log.say(2000, "kernel: INFO: task txg_sync:612 blocked for more than 122 seconds.")
    remedies = (remedy for finding in log.analyze().findings for remedy in finding.remedies)
    assert any("zpool iostat" in remedy.command for remedy in remedies)


@pytest.mark.parametrize(
    ("name", "fact"),
    [
        ("root-full-of-backups", "disabled"),
        ("qdevice-dead-corosync-restarted", "5403"),
    ],
)
def test_the_story_has_the_fact(name, fact):
    assert fact in story(name)


def test_the_headline_names_guests_with_different_outcomes():
    headline = recording_case("thin-pool-full").summary.headline
    assert all(guest in headline for guest in ("CT 200", "CT 201", "VM 101"))


def test_a_counter_of_the_oom_report_is_no_lead():
    assert not leading_incident(recording_case("oom-in-container")).leads


def test_the_brief_shows_the_management_address_of_a_node_but_no_other():
    anonymizer = Anonymizer(StoryReport(make_document(recording_case("wrong-bridge-port-reset"))))
    assert anonymizer.log_line("172.22.4.11 and 172.22.4.90") == "172.22.4.11 and [address]"


def test_the_list_says_why_guests_stayed_cut_off_after_the_uplink_returned():
    assert "ports were detached" in list_text(recording_case("nic-renamed"))
