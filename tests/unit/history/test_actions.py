"""Each action is listed once, with the account that asked for it."""

import pytest
from repair_logs import RepairLog

from pveforensics.model.action_wording import describe_actions


def sentences(log):
    return [describe_actions([action], names_node=False) for action in log.analyze(rules=False).history.actions]


def test_commands_are_worded_by_their_effect_and_without_private_arguments():
    commands = {
        "pct unlock 200": "unlocked CT 200",
        "ha-manager set vm:101 --state disabled": "disabled VM 101 in HA",
        "pvecm expected 1": "forced quorum by setting the expected votes to 1",
        "cp /root/tulip /etc/network/interfaces": "changed /etc/network/interfaces",
        "chown www-data /var/log/pveproxy/access.log": "changed the owner or mode of /var/log/pveproxy/access.log",
        "mv /etc/pve/lxc/201.conf /etc/pve/nodes/beta/lxc/": "moved the configuration of CT 201 to beta",
        "rm /mnt/pve/nas/dump/tulip": "removed a file of storage nas",
        "rm -f /var/lock/qemu-server/lock-102.conf": "removed the lock file of VM 102",
        "ip link set tap103i0 master vmbr1": "attached VM 103 to vmbr1",
        "cp tulip /root/tulip": "ran `cp [withheld]`",
        "systemctl restart tulip": "ran `systemctl restart [withheld]`",
        "systemctl status pveproxy": "",
        "journalctl -b": "",
    }
    log = RepairLog()
    for number, command in enumerate(commands, 1):
        log.sudo(60 * number, command)
    assert sentences(log) == [f"kim {effect}" for effect in commands.values() if effect]


def test_the_user_who_asked_ha_is_the_actor():
    log = RepairLog()
    log.task(100, "hastart", 100)
    log.say(105, "pve-ha-crm[600]: service 'vm:100': state changed from 'stopped' to 'request_start'  (node = alpha)")
    log.task(115, "qmstart", 100, "root@pam", "timeout", "pve-ha-lrm")
    log.task(125, "qmstart", 100, "root@pam", "OK", "pve-ha-lrm")
    assert sentences(log) == ["ada@pve tried to start VM 100", "HA started VM 100"]


def test_a_command_and_the_lines_of_its_units_are_one_action_each():
    log = RepairLog()
    log.sudo(100, "systemctl restart corosync pve-cluster")
    log.restart(100, "corosync")
    log.restart(103, "pve-cluster")
    assert sentences(log) == ["kim restarted corosync", "kim restarted pve-cluster"]


@pytest.mark.parametrize(
    ("logins", "ending"),
    [
        ([(50, 200)], " while root was logged in from 192.0.2.5"),
        ([(50, 90)], ""),
        ([(50, 200), (60, 200, "kim")], ""),
    ],
)
def test_only_a_single_open_login_gives_the_actor(logins, ending):
    log = RepairLog()
    log.restart(100, "pveproxy")
    for login in logins:
        log.login(*login)
    assert sentences(log) == [f"pveproxy was restarted{ending}"]


def test_a_start_that_the_boot_reports_twice_is_no_action():
    log = RepairLog()
    for second in (0, 3):
        log.say(second, "systemd[1]: Started systemd-journald.service - Journal Service.")
    assert sentences(log) == []


def test_the_login_of_a_collection_does_not_count():
    log = RepairLog()
    log.login(90, 130)
    log.say(92, "systemd[1]: Started systemd-timedated.service - Time & Date Service.")
    log.restart(100, "pveproxy")
    assert sentences(log) == ["pveproxy was restarted"]


def test_a_person_is_found_among_thousands_of_automated_logins():
    log = RepairLog()
    for second in range(1, 3000):
        log.login(second, second, address="192.0.2.12")
    log.login(50, 2000, "kim")
    logins = log.analyze(rules=False).history.logins
    assert [(login.user, login.end.seconds_since(login.start)) for login in logins] == [("kim", 1950)]


def test_the_maintenance_mode_is_read_from_the_state_of_its_node():
    log = RepairLog()
    log.say(100, "pve-ha-crm[600]: node 'beta': state changed from 'online' => 'maintenance'")
    changes = log.analyze(rules=False).history.changes
    assert [(change.subject, change.what) for change in changes] == [
        ("ha:mode", "the maintenance mode of beta was enabled")
    ]
