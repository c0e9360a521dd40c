"""Changes that people made on a node come from task lists and logs. Automatic cluster actions are excluded."""

import pytest
from support.bundles.pve import EPOCH, case

BOOT = "Mar 1{day} 03:00:00 alpha kernel: DMI: Acme Inc. Server 500/0X1Y2Z, BIOS {version} 12/23/2023\n"


def upid(kind, about, rest="", start=EPOCH):
    return f"UPID:alpha:00001000:00002000:{start:08X}:{kind}:{about}:root@pam:{rest}"


def told(files):
    return [(each.kind, each.what) for each in case(files, rules=False).history.changes]


def test_settings_changed_by_a_task_are_reported_and_routine_work_is_not():
    kinds = (("qmconfig", "101"), ("qmstart", "101"), ("vzdump", "101"), ("srvreload", "networking"))
    tasks = [upid(*kind, start=EPOCH + k) for k, kind in enumerate(kinds)]
    files = {"alpha/var/log/pve/tasks/index": "".join(f"{task} {EPOCH + 9:08X} OK\n" for task in tasks)}
    assert sorted(told(files)) == [
        ("task", "the configuration of VM 101 was changed"),
        ("task", "the network configuration was applied"),
    ]


def test_a_task_that_failed_changed_nothing():
    log = "Mar 14 02:00:00 alpha pvedaemon[1501]: <root@pam> end task {}\n"
    line = log.format(upid("qmconfig", "101", " unable to parse value"))
    assert told({"alpha/var/log/syslog": line}) == []
    assert told({"alpha/var/log/syslog": log.format(upid("qmconfig", "101", " OK"))}) == [
        ("task", "the configuration of VM 101 was changed")
    ]


def test_new_firmware_is_reported_at_the_first_boot_that_uses_it():
    files = {
        "alpha/var/log/syslog": "".join(
            BOOT.format(day=day, version=version) for day, version in ((2, "2.1"), (3, "2.1"), (4, "2.3"))
        )
    }
    assert ("kernel", "the BIOS version changed from 2.1 to 2.3") in told(files)
    assert len([each for each in told(files) if "BIOS" in each[1]]) == 1


def test_a_login_with_a_password_is_a_persons_and_one_with_a_key_may_be_a_nodes():
    login = "Mar 14 02:0{k}:00 alpha sshd[900]: Accepted {how} for root from 192.0.2.80 port 51514 ssh2\n"
    assert told({"alpha/var/log/auth.log": login.format(k=1, how="publickey")}) == []
    assert told({"alpha/var/log/auth.log": "".join(login.format(k=k, how="password") for k in (1, 2))}) == [
        ("login", "user root logged in")
    ]


def test_a_container_is_called_one_by_the_type_of_its_task_or_by_its_configuration():
    log = "Mar 14 02:00:00 alpha pvedaemon[1501]: <root@pam> end task {}\n"
    config = {
        "alpha/etc/pve/nodes/alpha/lxc/105.conf": "arch: amd64\nhostname: mail\nrootfs: local:105/disk.raw,size=8G\n"
    }
    assert told({"alpha/var/log/syslog": log.format(upid("move_volume", "106", " OK"))}) == [
        ("task", "a disk of CT 106 was moved")
    ]
    assert told({"alpha/var/log/syslog": log.format(upid("resize", "105", " OK")), **config}) == [
        ("task", "a disk of CT 105 was resized")
    ]
    lines = log.format(upid("vzdump", "105", " job errors"))
    failed = [
        each
        for each in case({"alpha/var/log/syslog": lines, **config}, rules=False).history.intervals
        if each.state == "failed"
    ]
    assert [each.fields["guest"] for each in failed] == ["ct:105"]


@pytest.mark.parametrize(
    ("kind", "about", "what", "topic", "guest"),
    [
        ("qmrollback", "100", "VM 100 was rolled back to a snapshot", "rollback", "vm:100"),
        ("vzrollback", "200", "CT 200 was rolled back to a snapshot", "rollback", "ct:200"),
        ("clusterjoin", "", "the node joined the cluster", "cluster", ""),
        ("srvrestart", "corosync", "service corosync was restarted manually", "cluster", ""),
        ("srvrestart", "pveproxy", "service pveproxy was restarted manually", "routine", ""),
        ("srvstop", "", "a service was stopped manually", "", ""),
        ("cephdestroyosd", "112", "Ceph OSD 112 was removed", "", ""),
    ],
)
def test_a_task_has_its_topic_and_guest(kind, about, what, topic, guest):
    files = {"alpha/var/log/pve/tasks/index": f"{upid(kind, about)} {EPOCH + 9:08X} OK\n"}
    (change,) = case(files, rules=False).history.changes
    assert (change.what, change.topic, change.guest) == (what, topic, guest)


def test_two_runs_of_dpkg_on_one_day_keep_their_times_and_a_downgrade_is_called_one():
    log = (
        "2026-03-14 01:00:00 upgrade vim:amd64 1 2\n"
        "2026-03-14 01:00:05 upgrade corosync:amd64 3.1.9-pve1 3.1.7-pve3\n"
        "2026-03-14 09:00:00 install htop:amd64 <none> 3.2\n"
    )
    changes = case({"alpha/var/log/dpkg.log": log}, rules=False).history.changes
    assert [(each.at.iso()[11:16], each.topic, each.what) for each in changes] == [
        ("01:00", "bulk", "1 other package (vim) was changed"),
        ("01:00", "cluster", "corosync was downgraded from 3.1.9-pve1 to 3.1.7-pve3"),
        ("09:00", "bulk", "1 package (htop) was changed"),
    ]
