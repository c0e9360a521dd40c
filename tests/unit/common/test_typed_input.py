"""What remains of commands and failed logins. The parts between « and » are left out."""

import re

import pytest

from pveforensics.common.marks import WITHHELD
from pveforensics.common.masking import MASK, MAY_HOLD_SECRET, mask_secrets
from pveforensics.common.structure_masking import secrets_in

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
    SUDO + "COMMAND=/usr/sbin/lvremove -y /dev/pve/vm-105-disk-0 pve/vm-105-disk-1",
    SUDO + "COMMAND=/usr/sbin/lvremove pve/data «--config tulip»",
    SUDO + "COMMAND=/usr/sbin/zfs destroy -r tank/vm-105-disk-0@old",
    SUDO + "COMMAND=/usr/bin/rm -f /var/lib/vz/snippets/user.yaml",
    SUDO + "COMMAND=/usr/bin/kill -9 -- -1250",
    SUDO + "COMMAND=/usr/bin/sh -c 'rm /mnt/ssd/export.*'",
    SUDO + "COMMAND=/usr/bin/sh -c 'echo «tulip» > /etc/motd && systemctl restart nginx'",
    SUDO + "COMMAND=/usr/bin/sh -c 'unlock «\"$1\"' sh tulip»",
    SUDO + "COMMAND=/usr/sbin/qm set 100 --net0 virtio,bridge=vmbr9 «--cipassword tulip»",
    SUDO + "COMMAND=/usr/sbin/pvesm set nas --server 192.0.2.7 «--username tulip»",
    SUDO + "COMMAND=/usr/sbin/ha-manager rules set node-affinity a --nodes beta,gamma «--comment tulip»",
    SUDO + "COMMAND=/usr/bin/mount «-o user=tulip //nas/iso» /mnt/pve/nas",
    SUDO + "COMMAND=/usr/bin/sed «-i s/tulip/rose/» /etc/hosts",
    SUDO + "COMMAND=/usr/bin/sed «-i /etc/pve/priv/token.cfg -e /etc/d»",
    SUDO + "COMMAND=/usr/bin/sed «-n /tulip/p»",
    SUDO + "COMMAND=/usr/sbin/zfs load-key -L «https://keys.example.com/tulip tank»",
    SUDO + "COMMAND=/usr/bin/umount «bob:tulip@nas»",
    SUDO + "COMMAND=/usr/bin/sed -i 's|address 192.0.2.20/|address 192.0.3.20/|' /etc/network/interfaces",
    SUDO + r"COMMAND=/usr/bin/sed -i.bak '\,\s/mnt/ssd\s,s/^/#/' /etc/fstab",
    SUDO + "COMMAND=/usr/bin/sed «-i 's/eno1/eno2 wpa-psk tulip/'» /etc/network/interfaces",
    SUDO + "COMMAND=/usr/bin/sed «-i s/12345678/87654321/» /etc/network/interfaces",
    SUDO + r"COMMAND=/usr/bin/sed «-i s/192\.0\.2/192.0.3/» /etc/hosts",
    SUDO + "COMMAND=/usr/bin/sed «-i s/4711/4712/» /etc/pin",
    SUDO + "COMMAND=/usr/bin/sh -c 'echo «4711» > /etc/pin'",
    SUDO + "COMMAND=/usr/sbin/ip route add 192.0.2.0/24 dev tun0 table 52",
    SUDO + "COMMAND=/usr/sbin/ip «xfrm state add auth sha1 tulip»",
    SUDO + "COMMAND=/usr/bin/pvesh create /cluster/firewall/rules --type in --action DROP «--comment tulip»",
    SUDO + "COMMAND=/usr/sbin/zfs set «com:pin=tulip tank»",
    SUDO + "COMMAND=/usr/bin/systemctl «set-environment PIN=4711»",
    SUDO + "ENV=«PIN=4711» ; COMMAND=/usr/bin/id",
    "ops : (command continued) «tulip»",
    "(root) CMD (   cd / && run-parts --report /etc/cron.hourly)",
    "(root) CMD («PIN='a b'» pg_dump «sales» | gzip «> x»)",
    "(root) CMD (notify «'one; tulip | rose (red)'»)",
    "(root) CMD (test «-f /run/x» && /sbin/reboot)",
    "(root) CMD (notify «a line that was cut»",
    "<root@pam> update VM 105: -cores 2 -description «Login -u admin -name is tulip» -memory 4096",
    "<root@pam> update VM 105: -args «-cpu host -fw tulip» -net0 virtio,bridge=vmbr7",
    "INFO: starting new backup job: vzdump 105 --notes-template «'a tulip'» --storage nas",
    "command '/opt/hook.sh «'a b' tulip»' failed: open3: exec of 'x' failed",
    "command '/opt/hook.sh 105 pre-start' failed: exit code 1",
    "command 'zfs snapshot tank/vm-105-disk-0@a' failed: got timeout",
    "start failed: command '/usr/bin/kvm -id 105 «-smbios tulip»' failed: got timeout",
    "The task failed with “command '/opt/hook.sh «tul…»”, and 'nas' is full.",
    "kvm: -smbios «tulip»: Invalid parameter",
    "Started run-u12.service - /opt/cycle «pdu2 tulip».",
    "ansible-command Invoked with «_raw_params=mc tulip»",
    'EXECVE argc=2 a0="mc" «a1="tulip"»',
]
FAILED_LOGINS = [
    "Invalid user «far from home» from 192.0.2.9 port 5",
    "Connection closed by invalid user «tulip» 192.0.2.9 port 5 [preauth]",
    "Failed password for «ann» from 192.0.2.9 port 5 ssh2",
    "Failed password for root from 192.0.2.9 port 5 ssh2",
    "authentication failure; rhost=::1 user=«tulip@pve» msg=no such user ('«tulip@pve»')",
    "FAILED LOGIN (1) on '/dev/tty1' FOR '«tulip»', Authentication failure",
]


@pytest.mark.parametrize("header", ["", "Mar 14 02:12:11 alpha app[7]: "])
@pytest.mark.parametrize("marked", LINES + FAILED_LOGINS)
def test_only_known_parts_are_shown(marked, header):
    line = header + re.sub("[«»]", "", marked)
    shown = header + re.sub("«.*?»", MASK if marked in FAILED_LOGINS else WITHHELD, marked)
    assert mask_secrets(line) == shown
    assert mask_secrets(shown) == shown
    assert re.search(MAY_HOLD_SECRET, line)


def test_only_a_recognized_password_is_removed_from_other_lines():
    assert secrets_in(SUDO + "COMMAND=/opt/tool vm-105-disk-0 --password Xk7pLq92") == {"Xk7pLq92"}
