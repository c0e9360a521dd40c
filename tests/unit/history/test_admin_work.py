"""What people changed on a node: from lists of tasks, from logs, and nothing that a cluster does by itself."""

from pve import EPOCH, case

BOOT = "Mar 1{day} 03:00:00 alpha kernel: DMI: Acme Inc. Server 500/0X1Y2Z, BIOS {version} 12/23/2023\n"


def upid(kind, about, rest="", start=EPOCH):
    return f"UPID:alpha:00001000:00002000:{start:08X}:{kind}:{about}:root@pam:{rest}"


def told(files):
    return [(each.kind, each.what) for each in case(files, rules=False).history.changes]


def test_settings_that_a_task_changed_are_told_and_daily_work_is_not():
    kinds = (("qmconfig", "101"), ("qmstart", "101"), ("vzdump", "101"), ("srvreload", "networking"))
    tasks = [upid(*kind, start=EPOCH + k) for k, kind in enumerate(kinds)]
    files = {"alpha/var/log/pve/tasks/index": "".join(f"{task} {EPOCH + 9:08X} OK\n" for task in tasks)}
    assert sorted(told(files)) == [("task", "network settings applied"), ("task", "settings of vm 101 changed")]


def test_a_task_that_failed_changed_nothing():
    log = "Mar 14 02:00:00 alpha pvedaemon[1501]: <root@pam> end task {}\n"
    line = log.format(upid("qmconfig", "101", " unable to parse value"))
    assert told({"alpha/var/log/syslog": line}) == []
    assert told({"alpha/var/log/syslog": log.format(upid("qmconfig", "101", " OK"))}) == [
        ("task", "settings of vm 101 changed")
    ]


def test_new_firmware_is_told_by_the_boot_that_has_it():
    files = {
        "alpha/var/log/syslog": "".join(
            BOOT.format(day=day, version=version) for day, version in ((2, "2.1"), (3, "2.1"), (4, "2.3"))
        )
    }
    assert ("kernel", "firmware (BIOS) 2.3 (before: 2.1)") in told(files)
    assert len([each for each in told(files) if "firmware" in each[1]]) == 1


def test_a_login_with_a_password_is_a_persons_and_one_with_a_key_may_be_a_nodes():
    login = "Mar 14 02:0{k}:00 alpha sshd[900]: Accepted {how} for root from 192.0.2.80 port 51514 ssh2\n"
    assert told({"alpha/var/log/auth.log": login.format(k=1, how="publickey")}) == []
    assert told({"alpha/var/log/auth.log": "".join(login.format(k=k, how="password") for k in (1, 2))}) == [
        ("login", "root logged in")
    ]


def test_a_container_is_called_one_by_the_type_of_its_task_or_by_its_configuration():
    log = "Mar 14 02:00:00 alpha pvedaemon[1501]: <root@pam> end task {}\n"
    config = {
        "alpha/etc/pve/nodes/alpha/lxc/105.conf": "arch: amd64\nhostname: mail\nrootfs: local:105/disk.raw,size=8G\n"
    }
    assert told({"alpha/var/log/syslog": log.format(upid("move_volume", "106", " OK"))}) == [
        ("task", "disk of ct 106 moved")
    ]
    assert told({"alpha/var/log/syslog": log.format(upid("resize", "105", " OK")), **config}) == [
        ("task", "disk of ct 105 resized")
    ]
    lines = log.format(upid("vzdump", "105", " job errors"))
    failed = [
        each
        for each in case({"alpha/var/log/syslog": lines, **config}, rules=False).history.intervals
        if each.state == "failed"
    ]
    assert [each.fields["guest"] for each in failed] == ["ct:105"]
