"""Both ends together: `collect` runs on a mock node with planted faults, and `analyze` reads the archive."""

import json
import os
import sqlite3
import struct
import tarfile

import pytest
from fake_node import build

from pveforensics.bundle.inputs import open_bundles
from pveforensics.pipeline import make_case
from pveforensics.rulepack import load_pack
from pveforensics.sources.read import read_sources

NOW = 1773565800
CALM = "some avg10=0.00 avg60=0.00 avg300=0.00 total=1\nfull avg10=0.00 avg60=0.00 avg300=0.00 total=1\n"
CEPH_LOG = """\
2026-03-15T08:00:00.000000+0100 mon.alpha (mon.0) 100 : cluster [INF] overall HEALTH_OK
2026-03-15T08:10:00.000000+0100 mon.alpha (mon.0) 101 : cluster [ERR] Health check failed: 1 full osd(s) (OSD_FULL)
2026-03-15T08:40:00.000000+0100 mon.alpha (mon.0) 102 : cluster [INF] Health check cleared: OSD_FULL (was: 1 full osd(s))
"""
LOCK_LOG = """\
2026-03-15T09:50:00+01:00 alpha pvedaemon[1501]: can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout
2026-03-15T09:51:00+01:00 alpha pvedaemon[1501]: can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout
2026-03-15T09:52:00+01:00 alpha pvedaemon[1501]: can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout
2026-03-15T09:53:00+01:00 alpha pvedaemon[1501]: cfs-lock 'storage-nas' error: got lock request timeout
"""
REFERENCE_FILES = {
    "etc/os-release": 'PRETTY_NAME="Debian GNU/Linux 13 (trixie)"\nID=debian\n',
    "etc/debian_version": "13.1\n",
    "etc/resolv.conf": "search example.com\nnameserver 192.0.2.1\n",
    "etc/fstab": "proc /proc proc defaults 0 0\n",
    "etc/network/interfaces.d/wg0": "#version:3\n",
    "etc/systemd/timesyncd.conf": "[Time]\n#NTP=\n",
    "etc/chrony/chrony.conf": "pool ntp.example.com iburst\nmakestep 1 3\n",
    "etc/cron.d/pve-zsync": "SHELL=/bin/sh\n",
    "etc/multipath.conf": "defaults {\n  find_multipaths yes\n}\n",
    "etc/vzdump.conf": "# vzdump default settings\n#tmpdir: DIR\nbwlimit: 50000\n",
    "etc/pve/vzdump.cron": '# cluster wide vzdump cron schedule\n\nPATH="/usr/sbin:/usr/bin:/sbin:/bin"\n',
    "etc/pve/firewall/cluster.fw": "[OPTIONS]\n\nenable: 1\n",
    "etc/pve/nodes/alpha/host.fw": "[RULES]\n\nIN SSH(ACCEPT)\n",
    "etc/pve/status.cfg": "influxdb: metrics\n\tserver 192.0.2.7\n",
    "etc/pve/ha/crm_commands": "migrate vm:100 beta\n",
    "etc/pve/sdn/zones.cfg": "simple: lab\n\tipam pve\n",
    "etc/pve/virtual-guest/cpu-models.cfg": "cpu-model: own\n\tflags +aes\n",
    "var/lib/pve-zsync/sync_state": "{}\n",
    "proc/cmdline": "BOOT_IMAGE=/boot/vmlinuz-6.14.8-2-pve ro quiet\n",
    "proc/loadavg": "1.00 0.90 0.80 2/500 7100\n",
    "proc/self/mounts": "rpool/ROOT/pve-1 / zfs rw,relatime 0 0\n",
    "sys/class/watchdog/watchdog0/timeout": "10\n",
}
"""Files that no rule needs to read."""
READ_FILES = {
    "sys/class/watchdog/watchdog0/identity": "IPMI\n",
    "etc/machine-id": "5f2b8c1d9e3a47f6b0c4d8e2a6f1b3c7\n",
    "sys/class/dmi/id/bios_version": "2.11.0\n",
    "etc/default/pve-ha-manager": "WATCHDOG_MODULE=ipmi_watchdog\n",
    "etc/modprobe.d/ipmi.conf": "options ipmi_watchdog action=none\n",
    "etc/modprobe.d/pve-blacklist.conf": "# This file lists unsupported modules.\nblacklist nvidiafb\n",
    "etc/systemd/journald.conf": "[Journal]\n#Storage=auto\n",
    "etc/pve/ceph.conf": "[global]\n\tpublic_network = 192.0.2.0/24\n",
    "proc/meminfo": "MemTotal:       67108864 kB\nMemFree:          200000 kB\nMemAvailable:     300000 kB\n",
    "proc/pressure/cpu": CALM,
    "proc/pressure/memory": CALM,
    "proc/pressure/irq": CALM.partition("\n")[2],
    "proc/pressure/io": CALM.replace("0.00", "85.00"),
    "var/log/ceph/ceph.log": CEPH_LOG,
    "var/log/daemon.log": LOCK_LOG,
    "var/log/apt/term.log": "\nLog started: 2026-03-14  06:00:00\nSetting up corosync (3.1.9) ...\nLog ended: 2026-03-14  06:01:00\n",
}
OTHER_FILES = {
    "etc/ceph/ceph.conf": "[global]\n",
    "var/log/ceph/ceph.audit.log": "auth get-or-create\n",
    "var/log/pve-firewall.log": "0 5 - 15/Mar/2026:08:00:00 +0100 starting pvefw logger\n",
    "var/log/pve/replicate/-rf; touch pwned $(touch pwned)": None,
    "var/log/pve/replicate/100-0": "nothing to see\n",
    "etc/pve/priv/lock/ha_manager_lock/placeholder": "",
    "run/lock/lxc/pve-config-200.lock": "",
    "run/lock/qemu-server/lock-100.conf": "",
    "sys/class/net/eno1/device/vendor": "0x8086\n",
}
STORAGES = [
    {"id": f"storage/{node}/{name}", "storage": name, "node": node, "plugintype": kind, "type": "storage", **usage}
    for node, name, kind, usage in (
        ("alpha", "local-zfs", "zfspool", {"status": "available", "disk": 96 << 30, "maxdisk": 100 << 30}),
        ("alpha", "nas", "cifs", {"status": "unknown"}),
        ("beta", "nas", "cifs", {"status": "unknown"}),
    )
]


def prints(text):
    return f"cat <<'X'\n{text}\nX\n"


STUBS = {
    "pvecm": None,
    "pvesr": None,
    "systemctl": None,
    "pvesm": 'touch "$PVEFORENSICS_ROOT/activated"',
    "pvesh": prints(json.dumps(STORAGES, indent=3)),
    "ps": prints(
        "    PID    PPID STAT ELAPSED WCHAN                            COMMAND\n"
        "      1       0 Ss     90000 do_epoll_wait                    systemd\n"
        "   7001    6990 D      14400 rpc_wait_bit_killable            df"
    ),
    "ethtool": '[ "$1" != -S ] || { printf "NIC statistics:\\n     rx_packets: 10\\n"; exit; }\n'
    '[ "$1" != -i ] || { printf "driver: igb\\nfirmware-version: 1.63, 0x800009fa\\nbus-info: 0000:01:00.0\\n"; exit; }\n'
    + prints("Settings for eno1:\n\tSupported link modes: 1000baseT/Full\n\tSpeed: 100Mb/s\n\tDuplex: Half"),
    "openssl": prints("subject=OU=PVE Cluster Node, CN=alpha.example.com\nnotAfter=Feb  1 10:00:00 2026 GMT"),
    "chronyc": """case $* in
*tracking) printf '%s\\n' 'System time     : 42.310000000 seconds slow of NTP time' 'Leap status     : Not synchronised' ;;
*) printf '%s\\n' 'MS Name/IP address  Stratum Poll Reach LastRx Last sample' '^? 192.0.2.1  0  10  0  -  +0ns[ +0ns] +/- 0ns' ;;
esac""",
    "iscsiadm": '[ "$*" = "-m session -P 1" ] || exit 7\n'
    + prints("Target: iqn.2026-01.com.example:a\n\tCurrent Portal: 192.0.2.5:3260,1\n\t\tiSCSI Session State: FREE"),
    "ls": '[ "$3" = etc/pve/priv/lock ] || exec /bin/ls "$@"\n'
    + prints(
        "total 0\n"
        "drwx------ 2 root www-data 0 2026-03-15 10:09:55.000000000 +0100 ha_manager_lock\n"
        "drwx------ 2 root www-data 0 2026-03-15 10:09:30.000000000 +0100 storage-nas"
    ),
    "ceph": """case $* in
*tree) printf 'ID CLASS WEIGHT TYPE NAME STATUS REWEIGHT PRI-AFF\\n-3 1.0 host alpha\\n 0 ssd 1.0 osd.0 up 1.0 1.0\\n' ;;
*'pool ls detail') echo "pool 2 'vms' replicated size 3 min_size 2 crush_rule 0 pg_num 128" ;;
*) echo HEALTH_OK ;;
esac""",
    "smartctl": """case $* in
--scan) printf '%s # a disk\\n' '/dev/sda -d scsi' '/dev/bus/0 -d megaraid,0' '/dev/bus/0 -d megaraid,1'; exit ;;
*'-d megaraid,1 /dev/bus/0') health='FAILED!' ;;
*'-d megaraid,0 /dev/bus/0' | *'-l devstat /dev/sda') health=PASSED ;;
*) exit 2 ;;
esac
printf 'smartctl 7.4\\nSMART overall-health self-assessment test result: %s\\n' $health""",
}
OUTPUTS_FOR_PEOPLE = {"smartctl-scan"}


def lock_line(path, pid, arrow=""):
    """Return the line of /proc/locks for a process that holds the file, or with an arrow for one that waits."""
    file = path.stat()
    device = f"{os.major(file.st_dev):02x}:{os.minor(file.st_dev):02x}"
    return f"1: {arrow}FLOCK  ADVISORY  WRITE {pid} {device}:{file.st_ino} 0 EOF\n"


def metrics_file():
    """Return an RRD file with one sample, padded to the size that it has in Proxmox VE 9."""
    head = struct.pack("<24s3Q80x", b"RRD\x000003", 2, 1, 60)
    sources = struct.pack("<120s120s", b"memtotal", b"memused")
    archive = struct.pack("<24s2Q80x", b"AVERAGE", 1, 1)
    state = struct.pack("<q8x224x160xQ", NOW, 0)
    return (head + sources + archive + state + struct.pack("<2d", 100.0, 50.0)).ljust(1_500_000, b"\0")


@pytest.fixture(scope="module")
def collected(tmp_path_factory):
    """Return the node, the files of its archive, and the analysis."""
    metrics = {f"var/lib/rrdcached/db/{series}/alpha": metrics_file() for series in ("pve2-node", "pve-node-9.0")}
    files = REFERENCE_FILES | READ_FILES | OTHER_FILES | metrics
    node = build(tmp_path_factory.mktemp("round-trip"), files=files, stubs=STUBS)
    database = sqlite3.connect(node.root / "var/log/wtmp.db")
    database.executescript(
        "CREATE TABLE wtmp(ID INTEGER PRIMARY KEY, Type, User, Login, Logout, TTY, RemoteHost, Service);"
        f"INSERT INTO wtmp VALUES (1, 1, 'reboot', {(NOW - 86_400) * 10**6}, NULL, '~', '6.14.8-2-pve', NULL);"
    )
    database.close()
    (node.root / "var/lib/wtmpdb").mkdir()
    (node.root / "var/lib/wtmpdb/wtmp.db").symlink_to("../../log/wtmp.db")
    guest, container = node.root / "run/lock/qemu-server/lock-100.conf", node.root / "run/lock/lxc/pve-config-200.lock"
    locks = lock_line(container, 6000) + lock_line(guest, 7002, "-> ") + lock_line(guest, 7001)
    (node.root / "proc/locks").write_text(locks)
    path = node.bundle("alpha.tgz", "--command-limit", "20")
    with tarfile.open(path) as archive:
        contents = {
            each.name.removeprefix("alpha/"): archive.extractfile(each).read() for each in archive if each.isfile()
        }
    pack = load_pack()
    with open_bundles([str(path)]) as bundle:
        sources = read_sources(bundle, pack.signatures)
    return node, contents, sources, make_case(sources, pack)


def test_no_storage_is_activated(collected):
    node, *_ = collected
    assert not (node.root / "activated").exists()


def test_the_archive_has_what_the_readers_need(collected):
    _, contents, _, case = collected
    kinds = {source.path.removeprefix("alpha/"): source.kind for source in case.sources}
    assert kinds["var/log/wtmp.db"] == "wtmpdb"
    assert kinds["sys/class/watchdog/watchdog0/identity"] == "watchdog_identity"
    assert kinds["var/log/apt/term.log"] == "apt_term"
    assert kinds["var/lib/rrdcached/db/pve2-node/alpha"] == kinds["var/lib/rrdcached/db/pve-node-9.0/alpha"] == "load"
    assert kinds["commands/ceph-health-detail.txt"] == kinds["commands/ceph-osd-tree.txt"] == "ceph_status"
    assert kinds["commands/ceph-osd-pools.txt"] == "ceph_pools"
    for disk in ("sda", "bus-0-megaraid-0", "bus-0-megaraid-1"):
        assert kinds[f"commands/smartctl-{disk}.txt"] == "disk_health"
    assert b"pve-config-200.lock" in contents["commands/guest-locks.txt"]
    assert b"lock-100.conf" in contents["commands/guest-locks.txt"]
    assert "var/log/ceph/ceph.audit.log" not in contents


def test_the_archive_identifies_the_machine_and_its_firmware(collected):
    *_, case = collected
    node = next(each for each in case.nodes if each.name == "alpha")
    assert node.machine_id == "5f2b8c1d9e3a47f6b0c4d8e2a6f1b3c7"
    versions = {(each.component, each.device, each.version) for each in node.versions}
    assert versions >= {("bios", "", "2.11.0"), ("nic-firmware", "0000:01:00.0", "1.63")}


def test_every_collected_file_is_read_or_deliberately_listed(collected):
    _, contents, sources, case = collected
    kinds = {source.path.removeprefix("alpha/"): source.kind for source in case.sources}
    not_read = {each.path.removeprefix("alpha/"): each.reason for each in sources.not_read}
    assert contents.keys() >= REFERENCE_FILES.keys() | READ_FILES.keys()
    assert contents.keys() <= kinds.keys() | not_read.keys()
    assert not_read == {"var/log/pve/replicate/100-0": "a known log in which no line was recognized"}
    assert {path for path, kind in kinds.items() if kind == "reference_file"} <= REFERENCE_FILES.keys()
    outputs = {path for path, kind in kinds.items() if kind == "command_output"}
    assert outputs - {"commands/zfs-list.txt", "commands/df-local.txt"} == {
        f"commands/{name}.txt" for name in OUTPUTS_FOR_PEOPLE
    }
    assert kinds["etc/vzdump.conf"] == kinds["etc/pve/vzdump.cron"] == "reference_file"


@pytest.mark.parametrize(
    ("rule", "words"),
    [
        ("storage-hangs", "df"),
        ("memory-nearly-exhausted", "292 MiB of 65536 MiB"),
        ("pressure-high", "I/O for 85% of the time"),
        ("nic-link-degraded", "eno1 on alpha has a link at only 100 Mbit/s and half duplex"),
        ("watchdog-does-not-reset", "`action=none` for ipmi_watchdog"),
        ("watchdog-does-not-reset", "The driver of /dev/watchdog is “IPMI”"),
        ("certificate-expired", "pve-ssl.pem of alpha expired on 2026-02-01"),
        ("chrony-not-synchronized", "no valid reply to the recent requests from any listed source"),
        ("chrony-offset", "42.3 seconds behind NTP time"),
        ("iscsi-session-down", "no login to iqn.2026-01.com.example:a at 192.0.2.5:3260. None of"),
        ("lock-file-timeout", "this file was locked by PID 7001"),
        ("cfs-lock-timeout", "shows storage-nas as taken"),
        ("disk-unhealthy", "megaraid,1 (bus 0)"),
        ("storage-nearly-full", "local-zfs"),
        ("storage-offline", "nas"),
        ("ceph-unhealthy", "1 full osd(s)"),
    ],
)
def test_each_planted_fault_is_found_once(collected, rule, words):
    *_, case = collected
    (finding,) = (each for each in case.findings if each.rule == rule)
    assert finding.nodes == ("alpha",)
    assert words in finding.summary
