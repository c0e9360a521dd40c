"""An error that names its cause gets a sentence, also if another node logged it."""

import pytest
from support.bundles.pve import case
from support.bundles.repair_logs import START, RepairLog
from support.checks.case_facts import main_failure

SSH = (
    "command '/usr/bin/ssh -e none -o 'BatchMode=yes' -o 'HostKeyAlias=beta' "
    "-o 'UserKnownHostsFile=/etc/pve/nodes/beta/ssh_known_hosts' -o 'GlobalKnownHostsFile=none' root@192.0.2.2 -- "
    "pvesr prepare-local-job 100-0 --scan local-zfs local-zfs:vm-100-disk-0 --last_sync 1773453300' failed: "
)


def analyze_both(alpha, beta):
    peer_log = beta.files()["alpha/var/log/syslog"].replace("alpha", "beta")
    return case(alpha.files() | {"beta/var/log/syslog": peer_log}, rules=True)


def reason(log):
    return main_failure(log.analyze()).headline.because


def failed_replication(ending):
    log = RepairLog()
    log.say(400, f"pvescheduler[810]: 100-0: got unexpected replication job error - {SSH}{ending}")
    return log


def test_a_hook_script_is_the_cause_even_if_it_prints_nothing():
    log = RepairLog()
    error = "hookscript error for 100 on pre-start: command '/srv/check.sh 100 pre-start' failed: exit code 1"
    log.task(200, "qmstart", 100, status=error)
    assert "/srv/check.sh" in reason(log)


@pytest.mark.parametrize(
    ("second", "message", "is_cause"),
    [
        (400, "ROOT LOGIN REFUSED FROM 192.0.2.1 port 35680", True),
        (340, "ROOT LOGIN REFUSED FROM 192.0.2.1 port 35680", False),
        (400, "User root from 203.0.113.9 not allowed because not listed in AllowUsers", False),
    ],
)
def test_the_target_explains_a_failed_run_only_by_refusing_that_run(second, message, is_cause):
    beta = RepairLog()
    beta.say(second, f"sshd[70]: {message}")
    report = analyze_both(failed_replication("exit code 255"), beta)
    assert ("beta" in main_failure(report).headline.because) is is_cause


@pytest.mark.parametrize(
    ("message", "option"),
    [
        ("ROOT LOGIN REFUSED FROM 192.0.2.1 port 35680", "PermitRootLogin"),
        ("User root from 192.0.2.1 not allowed because not listed in AllowUsers", "AllowUsers"),
        ("User root from 192.0.2.1 not allowed because a group is listed in DenyGroups", "DenyGroups"),
    ],
)
def test_the_reason_names_the_option_by_which_the_target_refused_root(message, option):
    alpha, beta = failed_replication("exit code 255"), RepairLog()
    beta.say(400, f"sshd[70]: {message}")
    members = '{"nodename": "alpha", "version": 3, "nodelist": {"alpha": {"id": 1, "online": 1, "ip": "192.0.2.1"}}}'
    peer_log = beta.files()["alpha/var/log/syslog"].replace("alpha", "beta")
    report = case(alpha.files() | {"beta/var/log/syslog": peer_log, "alpha/etc/pve/.members": members})
    assert option in main_failure(report).headline.because


@pytest.mark.parametrize(
    ("client", "second", "is_admitted"),
    [("192.0.2.1", 500, True), ("192.0.2.1", 300, False), ("192.0.2.5", 500, False)],
)
def test_only_a_later_login_of_the_source_ends_the_refusal(client, second, is_admitted):
    beta = RepairLog()
    beta.say(400, "sshd[70]: ROOT LOGIN REFUSED FROM 192.0.2.1 port 35680")
    beta.login(second, second + 1, address=client)
    members = '{"nodename": "alpha", "version": 3, "nodelist": {"alpha": {"id": 1, "online": 1, "ip": "192.0.2.1"}}}'
    peer_log = beta.files()["alpha/var/log/syslog"].replace("alpha", "beta")
    files = {"beta/var/log/syslog": peer_log, "alpha/etc/pve/.members": members}
    failure = main_failure(case(failed_replication("exit code 255").files() | files, rules=True))
    assert any("PermitRootLogin" in remedy.text for remedy in failure.remedies) is not is_admitted


def test_a_long_command_does_not_hide_its_error():
    error = (
        'malformed JSON string, neither tag, array, object, number, string or atom, at character offset 0 (before "Hi")'
    )
    assert "SSH reply" in reason(failed_replication(error))


@pytest.mark.parametrize(("second", "is_cause"), [(203, True), (260, False)])
def test_a_migration_has_the_error_of_the_start_that_it_requested(second, is_cause):
    log = RepairLog()
    upid = f"UPID:alpha:00001000:00004E20:{START.us // 10**6 + 200:08X}:vzmigrate:200:root@pam:"
    log.say(200, f"pct[800]: <root@pam> starting task {upid}")
    log.say(210, f"pct[800]: <root@pam> end task {upid} migration problems")
    beta = RepairLog()
    beta.task(second, "vzstart", 200, "root@pam", "bridge 'vmbr30' does not exist", "pct")
    report = analyze_both(log, beta)
    migration = next(finding for finding in report.findings if finding.rule == "migration-failed")
    assert ("vmbr30 did not exist on beta" in migration.headline.because) is is_cause


@pytest.mark.parametrize(
    ("errors", "is_cause"),
    [
        (["ext4_lookup:1789: inode #8193: comm find: deleted inode referenced: 8223"], True),
        (["ext4_journal_check_start:83: comm find: Detected aborted journal", "x: bad entry in directory"], False),
    ],
)
def test_damaged_metadata_is_the_cause_only_as_the_first_error(errors, is_cause):
    log = RepairLog()
    for second, error in enumerate(errors, 400):
        log.say(second, f"kernel: EXT4-fs error (device sdb): {error}")
    log.say(405, "kernel: EXT4-fs (sdb): Remounting filesystem read-only")
    assert ("metadata" in reason(log)) is is_cause
