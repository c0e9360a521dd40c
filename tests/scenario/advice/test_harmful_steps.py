"""A step does not leave a guest down, hide its files, weaken it, or take it out of HA for an error that is over."""

import pytest
from support.bundles.storage_logs import BOOT, END, NODE, analyzed, epoch, periods, polls, procedures, stamp, task
from support.checks.case_facts import fields_of
from support.checks.invariants import find_contradictions

from pveforensics.advice.restarts import restarts_guest

CONTAINER = "hostname: b\nrootfs: thin:vm-201-disk-0,size=8G\n"
CONFIGURATION = f"{NODE}/lxc/201.conf"
LINKS = {
    "alpha/etc/network/interfaces": "auto vmbr0\niface vmbr0 inet manual\n\tbridge-ports none\n",
    "alpha/ip-address.txt": (
        "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN\n"
        "    inet 127.0.0.1/8 scope host lo\n"
        "2: vmbr0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UNKNOWN\n"
    ),
}
NO_QUORUM = [
    (900, "corosync[60]:   [QUORUM] Members[3]: 1 2 3"),
    (5000, "corosync[60]:   [QUORUM] This node is within the non-primary component and will NOT provide any services."),
    (5000, "corosync[60]:   [QUORUM] Members[1]: 1"),
    (5000, "pmxcfs[61]: [status] notice: node lost quorum"),
]


def steps_for_missing_share(options="", lines=(), other_files=()):
    failure = (-2990, "systemd[1]: mnt-docs.mount: Failed with result 'exit-code'.")
    files = {**LINKS, **dict(other_files), CONFIGURATION: f"{CONTAINER}mp0: /mnt/docs,mp=/docs\n{options}"}
    start = [(second, text.replace("pvedaemon", "pve-guests")) for second, text in task(-2980, "vzstart", 201)]
    report = analyzed((-3001, BOOT), failure, *start, *lines, files=files)
    return [f"{step.text} {step.command}" for repair in report.repairs for step in repair.steps]


def position_of(words, steps):
    return next(position for position, step in enumerate(steps) if words in step)


@pytest.mark.parametrize(
    ("options", "lines", "obstacle"),
    [
        ("lock: backup\n", (), "locked (backup)"),
        ("net0: name=eth0,bridge=vmbr9\n", (), "vmbr9"),
        ("mp1: gone:vm-201-disk-1,mp=/a\n", (), "gone"),
        ("hookscript: gone:snippets/hook.sh\n", (), "hookscript"),
        ("\n[pve:pending]\nnet0: name=eth0,bridge=vmbr9\n", (), "pending change"),
        ("", polls("storage 'thin' is not online", 5000, END), "storage thin"),
        ("", NO_QUORUM, "no quorum"),
    ],
    ids=["lock", "bridge", "volume", "hook", "pending change", "storage", "quorum"],
)
def test_a_known_obstacle_is_named_before_the_restart(options, lines, obstacle):
    steps = steps_for_missing_share(options, lines)
    warning = position_of("cannot start again", steps)
    assert obstacle in steps[warning]
    assert not any("pct reboot" in step for step in steps[:warning])


def test_a_healthy_container_is_only_checked_and_its_hidden_files_stay_within_reach():
    steps = steps_for_missing_share("net0: name=eth0,bridge=vmbr0\n", polls("storage 'thin' is not online", 100, 200))
    commands = ("mount --bind", "systemctl start", "pct pending 201", "pvesm status", "pct reboot 201", "-type f")
    positions = [position_of(command, steps) for command in commands]
    assert positions == sorted(positions)
    assert not any("cannot start again" in step for step in steps)


def test_a_stale_lock_is_removed_before_the_restart():
    backup = f"UPID:alpha:00001000:00002000:{epoch(900):X}:vzdump:201:root@pam: 1 {epoch(990):X} received interrupt\n"
    steps = steps_for_missing_share("lock: backup\n", other_files={"alpha/var/log/pve/tasks/active": backup})
    assert position_of("pct unlock 201", steps) < position_of("pct reboot 201", steps)


def with_namespace_error(error, options=""):
    lines = (
        (0, "systemd-journald[22]: Journal started"),
        (5, "systemd[1]: Started gitea.service - Gitea."),
        (600, f"(gitea)[70]: gitea.service: Failed to set up mount namespacing: {error}"),
        (600, "systemd[1]: gitea.service: Main process exited, code=exited, status=226/NAMESPACE"),
        (600, "systemd[1]: gitea.service: Failed with result 'exit-code'."),
        (END, "CRON[9]: (root) CMD (true)"),
    )
    log = "".join(f"{stamp(second).isoformat()} b {text}\n" for second, text in lines)
    return analyzed(files={"inside.log": log, CONFIGURATION: CONTAINER + options})


@pytest.mark.parametrize(
    ("error", "needs_nesting"),
    [
        ("Permission denied", True),
        ("/run/systemd/unit-root/proc: Permission denied", True),
        ("/run/systemd/unit-root/: Operation not permitted", True),
        ("/run/systemd/unit-root/var/log/gitea: No such file or directory", False),
        ("/srv/system/proc: Permission denied", False),
        ("No space left on device", False),
    ],
)
def test_only_a_refused_namespace_calls_for_nesting(error, needs_nesting):
    report = with_namespace_error(error)
    (fields,) = fields_of(report, "service_down")
    assert bool(fields["lacks_nesting"]) is needs_nesting
    assert any(restarts_guest(step.remedy) for step in report.steps) is needs_nesting


@pytest.mark.parametrize("unprivileged", [0, 1])
def test_the_remedy_warns_of_a_privileged_container_and_of_its_lock(unprivileged):
    report = with_namespace_error("Permission denied", f"unprivileged: {unprivileged}\nlock: backup\n")
    (remedy,) = (step.remedy for step in report.steps if restarts_guest(step.remedy))
    assert ("privileged container" in remedy.text) is not bool(unprivileged)
    assert "locked (backup)" in remedy.text


def lrm(second, text):
    return second, f"pve-ha-lrm[50]: {text}"


def ha_error(second):
    state = "is in an error state and needs manual intervention. Look up 'ERROR RECOVERY' in the documentation."
    return lrm(second, "unable to start service ct:201"), lrm(second + 20, f"service ct:201 {state}")


STARTED = lrm(900, "service status ct:201 started")
FAILED_STOP = (620, "pve-ha-crm[51]: service 'ct:201': state changed from 'request_stop' to 'error'")


@pytest.mark.parametrize(
    ("lines", "is_in_error"),
    [
        ((*ha_error(600), STARTED), False),
        ((FAILED_STOP, lrm(900, "service status ct:201 stopped")), False),
        ((*ha_error(600), lrm(900, "service status ct:200 started")), True),
        ((*ha_error(600), STARTED, *ha_error(1500)), True),
        ((FAILED_STOP,), True),
    ],
    ids=["started", "stopped", "another guest", "relapse", "failed stop"],
)
def test_the_error_state_ends_when_ha_acts_on_that_guest(lines, is_in_error):
    assert ("ha-error-state" in procedures(analyzed(*lines))) is is_in_error


def test_a_guest_is_down_from_its_failed_start_until_ha_starts_it():
    report = analyzed(*ha_error(600), STARTED)
    assert (periods(report, "ct:201"), report.summary.status) == ([(600, 900)], "recovered")
    assert not list(find_contradictions(report))


def test_a_guest_that_ha_moved_away_was_not_down_until_it_came_back():
    relocation = lrm(620, "service ct:201 - start relocate to node 'beta'")
    report = analyzed(lrm(600, "unable to start service ct:201"), relocation, STARTED)
    assert (600, 900) not in periods(report, "ct:201")
