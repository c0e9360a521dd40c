"""The story begins with what was done just before the failure, and leaves out what cannot have to do with it."""

import pytest
from support.bundles.repair_logs import START, RepairLog
from support.checks.case_facts import leading_incident

DROP = "iptables -I INPUT -p udp --dport 5405 -j DROP"
ISO = "/var/lib/vz/template/iso/tools.iso"
MISSING_ISO = "volume 'local:iso/tools.iso' does not exist"
MISSING_SHARE = "unable to activate storage 'nas' - directory '/mnt/pve/nas' does not exist or is unreachable"


def log_with_lost_quorum():
    log = RepairLog()
    log.say(2000, "corosync[800]:   [KNET  ] link: host: 2 link: 0 is down")
    log.say(2000, "corosync[800]:   [KNET  ] host: host: 2 has no active links")
    log.say(2005, "pmxcfs[900]: [status] notice: node lost quorum")
    log.say(2500, "pmxcfs[900]: [status] notice: node has quorum")
    return log


def causes(report):
    return [change.at.seconds_since(START) for change in report.history.changes if change.role == "cause"]


def told_seconds(report):
    """Return the times of the lines that the story cites."""
    narrative = leading_incident(report).narrative
    return {line.at.seconds_since(START) for sentence in narrative for line in sentence.evidence if line.at}


@pytest.mark.parametrize(
    ("script", "runs", "triggers"),
    [
        (DROP, [1999], [1999]),
        ("/usr/sbin/ip link set eno1 down", [1999], [1999]),
        (DROP, [799, 1999], []),
        (DROP, [799], []),
        (f"ping -c 1 192.0.2.1 || {DROP}", [1999], []),
        ("iptables -L -n", [1999], []),
    ],
)
def test_a_command_of_cron_is_a_trigger_unless_it_is_conditional_or_has_been_harmless(script, runs, triggers):
    log = log_with_lost_quorum()
    for second in runs:
        log.say(second, f"CRON[991]: (root) CMD ({script})")
    assert causes(log.analyze()) == triggers


@pytest.mark.parametrize(
    ("unit", "second", "is_told"), [("pveproxy", 1990, True), ("pveproxy", 900, False), ("chrony", 1990, False)]
)
def test_the_restart_of_what_failed_opens_the_story(unit, second, is_told):
    log = RepairLog()
    log.restart(second, unit)
    for later in range(2000, 2100, 5):
        log.say(later, "pveproxy[820]: unable to open log file '/var/log/pveproxy/access.log' - Permission denied")
    report = log.analyze()
    assert (second in told_seconds(report)) is is_told
    assert not causes(report)


def test_the_restart_of_another_daemon_does_not_open_a_loss_of_quorum():
    log = log_with_lost_quorum()
    log.restart(1980, "pve-ha-crm")
    assert 1980 not in told_seconds(log.analyze())


@pytest.mark.parametrize(
    ("script", "runs", "triggers"),
    [
        ("pkill -9 pvestatd", [1999], [1999]),
        ("pkill -9 pvestatd", [799, 1999], []),
        ("pkill -HUP pvestatd", [1999], []),
        ("pkill -9 spiceproxy", [1999], []),
    ],
)
def test_a_signal_from_cron_is_a_trigger_if_it_ended_the_failed_daemon(script, runs, triggers):
    log = RepairLog()
    for second in runs:
        log.say(second, f"CRON[991]: (root) CMD ({script})")
    log.say(2000, "systemd[1]: pvestatd.service: Main process exited, code=killed, status=9/KILL")
    log.say(2000, "systemd[1]: pvestatd.service: Failed with result 'signal'.")
    assert causes(log.analyze()) == triggers


@pytest.mark.parametrize(
    ("script", "error", "triggers"),
    [
        (f"rm {ISO}", MISSING_ISO, [1990]),
        (f"mv {ISO} /srv/old.iso", MISSING_ISO, [1990]),
        ("rm /var/lib/vz/template/iso/other.iso", MISSING_ISO, []),
        ("umount -l /mnt/pve/nas", MISSING_SHARE, [1990]),
        ("umount /mnt/usb", MISSING_SHARE, []),
        ("rm -f /mnt/pve/nas/dump/old.log", MISSING_SHARE, []),
        ("rm -f /mnt/pve/nas/dump/old.log", "storage 'nas' is not online", []),
    ],
)
def test_a_removal_by_cron_is_a_trigger_if_the_error_misses_its_object(script, error, triggers):
    log = RepairLog()
    log.say(1990, f"CRON[991]: (root) CMD ({script})")
    log.task(2000, "qmstart", 100, status=error)
    assert causes(log.analyze()) == triggers


@pytest.mark.parametrize(("pid", "triggers"), [(4321, [1999]), (4322, [])])
def test_cron_has_killed_a_vm_only_if_it_named_its_process(pid, triggers):
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.say(21, "pvedaemon[4098]: VM 100 started with PID 4321.")
    log.say(1999, f"CRON[991]: (root) CMD (kill -9 {pid})")
    log.say(2000, "qmeventd[998]: Starting cleanup for 100")
    log.task(2300, "qmstart", 100)
    assert causes(log.analyze()) == triggers
