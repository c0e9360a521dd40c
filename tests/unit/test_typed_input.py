"""What remains of commands and failed logins. The parts between « and » are left out."""

import re

import pytest

from pveforensics.common.masking import MASK, MAY_HOLD_SECRET, mask_secrets, secrets_in

SUDO = "ops : TTY=pts/0 ; PWD=/root ; USER=root ; "
LINES = [
    SUDO + "COMMAND=/usr/sbin/qm stop 105",
    SUDO + "COMMAND=/usr/sbin/qm guest exec 105 «-- net user Administrator tulip»",
    SUDO + "COMMAND=/usr/sbin/pct exec 105 «4711»",
    SUDO + "COMMAND=/usr/local/bin/unlock «4711 start»",
    SUDO + "COMMAND=/usr/bin/systemctl restart corosync.service",
    SUDO + "COMMAND=/usr/bin/pvecm expected 1",
    SUDO + "COMMAND=/usr/sbin/ip link set eno1 down",
    SUDO + "COMMAND=/usr/sbin/iptables -A INPUT -p udp --dport 5405 -j DROP",
    SUDO + "COMMAND=/usr/bin/date -s 2026-03-14 02:24:30",
    SUDO + "COMMAND=/usr/sbin/shutdown -r +5 «call Ann»",
    SUDO + "ENV=«PIN=4711» ; COMMAND=/usr/bin/id",
    "ops : (command continued) «tulip»",
    "(root) CMD (   cd / && run-parts --report /etc/cron.hourly)",
    "(root) CMD («PIN='a b'» pg_dump «sales» | gzip «> x»)",
    "(root) CMD (notify «'one; tulip | rose (red)'»)",
    "(root) CMD (test «-f /run/x» && /sbin/reboot)",
    "(root) CMD (notify «a line that was cut»",
    "Invalid user «far from home» from 192.0.2.9 port 5",
    "Connection closed by invalid user «tulip» 192.0.2.9 port 5 [preauth]",
    "Failed password for «ann» from 192.0.2.9 port 5 ssh2",
    "Failed password for root from 192.0.2.9 port 5 ssh2",
    "authentication failure; rhost=::1 user=«tulip@pve» msg=no such user ('«tulip@pve»')",
    "FAILED LOGIN (1) on '/dev/tty1' FOR '«tulip»', Authentication failure",
]


@pytest.mark.parametrize("header", ["", "Mar 14 02:12:11 alpha app[7]: "])
@pytest.mark.parametrize("marked", LINES)
def test_only_known_parts_are_shown(marked, header):
    line = header + re.sub("[«»]", "", marked)
    shown = header + re.sub("«.*?»", MASK, marked)
    assert mask_secrets(line) == shown
    assert mask_secrets(shown) == shown
    assert re.search(MAY_HOLD_SECRET, line)


def test_only_a_recognized_password_is_removed_from_other_lines():
    assert secrets_in(SUDO + "COMMAND=/opt/tool vm-105-disk-0 --password Xk7pLq92") == {"Xk7pLq92"}
