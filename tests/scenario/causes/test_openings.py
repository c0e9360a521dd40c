"""The story begins with what was done just before the failure, and leaves out what cannot have to do with it."""

import pytest
from support.bundles.repair_logs import START, RepairLog
from support.checks.case_facts import cited_lines, leading_incident, marked_rows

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
    return {line.at.seconds_since(START) for line in cited_lines(report) if line.at}


@pytest.mark.parametrize(
    ("script", "runs", "triggers"),
    [
        (DROP, [1999], [1999]),
        ("/usr/sbin/ip link set eno1 down", [1999], [1999]),
        (DROP, [799, 1999], []),
        (DROP, [799], []),
        (DROP, range(55, 3000, 60), []),
        (DROP, range(1975, 2400, 60), [1975]),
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


@pytest.mark.parametrize(
    ("vmid", "second", "is_listed"), [(100, 1980, True), (100, 900, True), (100, 100, False), (101, 1980, False)]
)
def test_the_attachment_of_what_a_start_misses_opens_the_story_and_is_no_trigger(vmid, second, is_listed):
    log = RepairLog()
    log.update(second, vmid, "-ide2 local:iso/tools.iso,media=cdrom")
    log.task(2000, "qmstart", 100, status=MISSING_ISO)
    report = log.analyze()
    assert (second in told_seconds(report)) is is_listed
    assert not marked_rows(report, "trigger")


@pytest.mark.parametrize(("unit", "is_told"), [("pvestatd", True), ("chrony", False)])
def test_the_trigger_of_a_relapse_is_told(unit, is_told):
    log = RepairLog()
    for second, target in ((1000, "pvestatd"), (1400, unit)):
        log.sudo(second - 1, f"pkill -9 {target}")
        log.say(second, "systemd[1]: pvestatd.service: Main process exited, code=killed, status=9/KILL")
        log.say(second, "systemd[1]: pvestatd.service: Failed with result 'signal'.")
        log.say(second + 200, "systemd[1]: Started pvestatd.service - PVE Status Daemon.")
    assert (1399 in told_seconds(log.analyze())) is is_told


@pytest.mark.parametrize(
    ("error", "reason"),
    [
        ("Can't locate HTTP/Accept.pm in @INC (@INC contains: /etc/perl)", "HTTP::Accept was missing"),
        ("syntax error", "PVE/API2/Nodes.pm had a syntax error"),
        ("Compilation failed in require", ""),
    ],
)
def test_only_the_module_that_perl_blames_is_the_reason(error, reason):
    log = RepairLog()
    log.say(2000, f"pveproxy[820]: {error} at /usr/share/perl5/PVE/API2/Nodes.pm line 41.")
    failure = next(finding for finding in log.analyze().findings if finding.rule == "perl-modules-broken")
    assert failure.headline.because == reason


@pytest.mark.parametrize(("seconds", "is_told"), [(20589593, True), (-20589593, False), (3, False)])
def test_only_a_clock_that_fell_far_behind_points_to_a_loss_of_power(seconds, is_told):
    log = RepairLog()
    log.say(3100, "kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP")
    log.say(3101, "kernel: [    1.100000] EXT4-fs (dm-1): recovery complete")
    log.say(3120, f"chronyd[900]: System clock wrong by {seconds}.000000 seconds")
    ends = [finding for finding in log.analyze().findings if finding.rule == "boot-without-shutdown"]
    assert [bool(end.headline.lead) for end in ends] == [is_told]


@pytest.mark.parametrize(("device", "is_told"), [("sdb", True), ("sdc", False)])
def test_a_mount_with_unrepaired_errors_is_told_for_the_failed_file_system(device, is_told):
    log = RepairLog()
    log.say(2000, "kernel: EXT4-fs (sdb): Remounting filesystem read-only")
    log.say(2200, f"kernel: EXT4-fs ({device}): warning: mounting fs with errors, running e2fsck is recommended")
    faults = [finding for finding in log.analyze().findings if finding.rule == "filesystem-damaged"]
    assert any(fault.headline.lead for fault in faults) is is_told


@pytest.mark.parametrize(("removal", "is_listed"), [("-delete net1", False), ("-delete net2", True)])
def test_an_edit_that_was_taken_back_untried_is_no_step(removal, is_listed):
    log = RepairLog()
    error = "hookscript error for 100 on pre-start: command '/var/lib/vz/snippets/a.sh 100 pre-start' failed"
    log.task(2000, "qmstart", 100, status=error)
    log.update(2030, 100, "-net1 virtio,bridge=vmbr0")
    log.update(2040, 100, removal)
    log.update(2100, 100, "-delete hookscript")
    log.task(2110, "qmstart", 100)
    steps = leading_incident(log.analyze()).response
    assert (2030 in [step.at.seconds_since(START) for step in steps]) is is_listed
