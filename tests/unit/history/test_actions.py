"""Each action is listed once, with the account that asked for it."""

import pytest
from support.bundles.repair_logs import RepairLog

from pveforensics.model.action_wording import describe_actions
from pveforensics.model.actions import Verb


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
        "rm user.yaml": "removed /root/user.yaml",
        "sh -c 'df -h; rm /mnt/ssd/export.*'": "removed /mnt/ssd/export.*",
        "sh -c 'echo tulip > /etc/hostname'": "changed /etc/hostname",
        "mv /etc/hosts /root/": "moved /etc/hosts to /root/",
        "mv /etc/hosts.bak /etc/hosts": "restored the earlier version of /etc/hosts",
        "cp /etc/hosts.bak /root/attic": "changed /root/attic",
        "mv /srv/data.old /srv/data": "moved /srv/data back into place",
        "ln -s /dev/zd0 /dev/zvol/tank/disk": "created the link /dev/zvol/tank/disk",
        "zfs destroy tank/vm-101-disk-0@old": "removed snapshot tank/vm-101-disk-0@old",
        "pvesr disable 101-0": "disabled replication job 101-0",
        "pvesm set nas --disable 1": "disabled storage nas",
        "ifdown eno2": "stopped interface eno2",
        "pkill -STOP pmxcfs": "paused pve-cluster",
        "unlock tulip": "ran `unlock [withheld]`",
        "systemctl stop nginx": "stopped nginx",
        "pct exec 200 -- df -h": "",
        "multipath -ll": "",
        "systemctl status pveproxy": "",
        "journalctl -b": "",
    }
    log = RepairLog()
    for number, command in enumerate(commands, 1):
        log.sudo(60 * number, command)
    assert sentences(log) == [f"kim {effect}" for effect in commands.values() if effect]


@pytest.mark.parametrize(
    ("options", "effect"),
    [("-revert cores", "the pending change to the cores option"), ("-delete cores", "the cores option")],
)
def test_a_revert_removes_only_the_pending_change(options, effect):
    log = RepairLog()
    log.update(100, 100, options)
    assert sentences(log) == [f"ada@pve removed {effect} of VM 100"]


@pytest.mark.parametrize(
    ("options", "named"),
    [
        ("-memory 512 -revert cores", ("memory", "512")),
        ("-memory 512 -onboot 1 -revert cores", ("memory", "onboot", "pending value of the cores option")),
        ("-delete balloon -revert cores,sockets", ("balloon", "pending value of the cores and sockets options")),
        ("-description x -revert cores", ("pending change to the cores option",)),
    ],
)
def test_a_revert_next_to_other_options_is_no_option_itself(options, named):
    log = RepairLog()
    log.update(100, 100, options)
    (sentence,) = sentences(log)
    assert "revert" not in sentence
    assert all(name in sentence for name in named)


def test_the_user_who_asked_ha_is_the_actor():
    log = RepairLog()
    log.task(100, "hastart", 100)
    log.say(105, "pve-ha-crm[600]: service 'vm:100': state changed from 'stopped' to 'request_start'  (node = alpha)")
    log.task(115, "qmstart", 100, "root@pam", "timeout", "pve-ha-lrm")
    log.task(125, "qmstart", 100, "root@pam", "OK", "pve-ha-lrm")
    assert sentences(log) == ["ada@pve tried to start VM 100", "HA started VM 100"]


def test_a_bulk_start_is_the_work_of_the_account_that_ran_it():
    log = RepairLog()
    log.sudo(100, "pvenode startall")
    log.task(101, "startall", "", "root@pam", program="pvenode")
    log.task(101, "qmstart", 100, "root@pam", program="pvenode")
    log.task(300, "qmstart", 101, "root@pam", program="qm")
    assert sentences(log) == ["kim started VM 100", "root@pam started VM 101"]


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
    assert [login.end.seconds_since(login.start) for login in logins if login.user == "kim"] == [1950]
    assert len(logins) < 300


def test_the_maintenance_mode_is_read_from_the_state_of_its_node():
    log = RepairLog()
    log.say(100, "pve-ha-crm[600]: node 'beta': state changed from 'online' => 'maintenance'")
    changes = log.analyze(rules=False).history.changes
    assert [(change.subject, change.what) for change in changes] == [
        ("ha:mode", "the maintenance mode of beta was enabled")
    ]


def actions(log):
    return [(action.verb, action.actor, action.is_automatic) for action in log.analyze(rules=False).history.actions]


def test_a_query_does_not_take_over_the_next_task_of_its_guest():
    log = RepairLog()
    log.sudo(100, "pct exec 200 -- /opt/probe", "zabbix")
    log.task(108, "vzreboot", 200, "root@pam", program="pct")
    assert actions(log) == [("run", "zabbix", False), ("reboot", "root@pam", False)]


def test_one_command_is_one_action_although_ha_notices_it_after_the_next():
    log = RepairLog()
    log.sudo(100, "ha-manager remove vm:100")
    log.sudo(105, "mv /etc/pve/nodes/beta/qemu-server/100.conf /etc/pve/nodes/alpha/qemu-server/")
    log.say(107, "pve-ha-crm[600]: removing stale service 'vm:100' (no config)")
    assert actions(log) == [("remove", "kim", False), ("move", "kim", False)]


def test_a_task_after_its_cron_line_is_automatic_and_that_line_alone_is_no_action():
    log = RepairLog()
    for second in (100, 700):
        log.say(second, "CRON[91]: (root) CMD (qm status 100 | grep -q running || /usr/sbin/qm start 100)")
    log.task(701, "qmstart", 100, "root@pam", program="qm")
    assert actions(log) == [("start", "a cron job", True)]


def test_only_the_tasks_at_fixed_intervals_are_automatic():
    log = RepairLog()
    seconds = (100, 700, 910, 1300, 1901, 2500)
    for second in seconds:
        log.task(second, "qmreboot", 100)
    assert [is_automatic for *_, is_automatic in actions(log)] == [second != 910 for second in seconds]


def test_a_migration_of_the_load_balancer_is_that_of_ha():
    log = RepairLog()
    log.login(50, 200)
    log.say(
        100, "pve-ha-crm[600]: auto rebalance - migrate vm:100 to beta (expected change for imbalance from 0.5 to 0.2)"
    )
    log.say(100, "pve-ha-crm[600]: got crm command: migrate vm:100 beta")
    assert actions(log) == [("migrate", "HA", True)]


@pytest.mark.parametrize(("login", "user"), [((50, 2900), "kim"), ((-9000, 2900), "root")])
def test_a_session_that_was_left_open_names_nobody(login, user):
    log = RepairLog()
    log.login(*login, user)
    log.restart(2000, "pveproxy")
    assert actions(log) == [("restart", "", False)]


@pytest.mark.parametrize(
    ("second", "command", "is_named"),
    [(95, "df -Pl", False), (20, "qm start 100", False), (95, "/usr/local/bin/repair", True), (20, "bash", True)],
    ids=["monitoring", "finished command", "running script", "shell"],
)
def test_an_open_session_is_named_only_if_it_can_have_had_the_rights_of_root(second, command, is_named):
    log = RepairLog()
    log.login(10, 200, "kim")
    log.sudo(second, command)
    log.restart(100, "pveproxy")
    assert log.analyze(rules=False).history.actions[-1].actor == ("kim" if is_named else "")


@pytest.mark.parametrize(("user", "later"), [("root@pam", []), ("bo@pve", [Verb.START])])
def test_an_edit_does_not_part_the_two_halves_of_a_reboot(user, later):
    log = RepairLog()
    log.task(100, "qmreboot", 100)
    log.update(105, 100, "-cores 4")
    log.task(110, "qmstart", 100, user, program="qm")
    assert [action.verb for action in log.analyze(rules=False).history.actions] == [Verb.REBOOT, Verb.SET, *later]


@pytest.mark.parametrize(("ending", "results"), [("Started", [True]), ("Failed to start", [False]), ("Starting", [])])
def test_a_restart_that_systemd_has_only_scheduled_is_no_action(ending, results):
    log = RepairLog()
    log.say(100, "systemd[1]: pve-cluster.service: Scheduled restart job, restart counter is at 3.")
    log.say(101, f"systemd[1]: {ending} pve-cluster.service - The Proxmox VE cluster filesystem.")
    assert [action.has_succeeded for action in log.analyze(rules=False).history.actions] == results
