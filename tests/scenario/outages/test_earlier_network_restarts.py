"""A restart of the network that detached guests stays an outage after a later reboot or restart."""

import pytest
from support.bundles.pve import case

STOPPED = "systemd[1]: Stopped networking.service - Network initialization."
STARTED = "systemd[1]: Finished networking.service - Network initialization."
START = "pct[9]: <root@pam> end task UPID:alpha:000F424{0}:05F5E100:{1:08X}:vzstart:200:root@pam: OK"
TWO_O_CLOCK = 1_773_453_600


def start(minute):
    return [(minute, "00", START.format(minute // 10, TWO_O_CLOCK + minute * 60))]


def restart(minute):
    return [(minute, "00", STOPPED), (minute, "05", STARTED)]


def reboot(minute):
    shutdown = [(minute, "00", "systemd-logind[5]: System is rebooting."), (minute, "10", STOPPED)]
    boot = [(minute, "40", "kernel: Linux version 6.14.8-2-pve (build@proxmox) (gcc 14.2.0) #1 SMP")]
    return [*shutdown, (minute, "11", "systemd-journald[3]: Journal stopped"), *boot, (minute, "45", STARTED)]


@pytest.mark.parametrize(
    ("later", "minutes"),
    [
        ([*start(12), *reboot(30), *start(31)], [10]),
        ([*start(12), *restart(30), *start(32)], [10, 30]),
        # It may have been attached by hand long before.
        ([*reboot(30), *start(31)], []),
    ],
    ids=["then a reboot", "twice", "not started until a reboot"],
)
def test_each_restart_counts_if_a_start_attached_the_guest_again(later, minutes):
    lines = [*start(1), *restart(10), *later, (50, "00", "CRON[22]: (root) CMD (true)")]
    files = {
        "alpha/etc/pve/nodes/alpha/lxc/200.conf": "hostname: web\nnet0: name=eth0,bridge=vmbr0\n",
        "alpha/var/log/syslog": "".join(f"2026-03-14T02:{m:02}:{s}+00:00 alpha {text}\n" for m, s, text in lines),
    }
    losses = [state for state in case(files).history.intervals if state.state == "lost_guest"]
    assert [loss.start.as_datetime().minute for loss in losses] == minutes
