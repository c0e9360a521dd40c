"""A name is learned and replaced wherever a fixed message or a column identifies it, even if it is an ordinary word."""

import re

import pytest

from pveforensics.bundle.inputs import open_bundles
from pveforensics.redaction.name_map import read_map
from pveforensics.redaction.redactor import Redactor
from pveforensics.rulepack import load_pack
from pveforensics.sources.read import read_sources

UPID = "UPID:localhost:0000088E:0001AACF:6B391BD7"
MESSAGES = {
    "cluster": [
        "[status] notice: update cluster info (cluster name  {}, version = 3)",
        f"end task {UPID}:clustercreate:{{}}:root@pam: OK",
        "Cluster name:           {}",
        "Client ::1:50122 (cluster {}, node_id 2) disconnect",
        "pvecm create {}",
    ],
    "vm105": [
        "start failed: command '/usr/bin/kvm -id 105 -name '{},debug-threads=on' -no-shutdown",
        "       105 {}                 running    2048              32.00 1234",
    ],
    "ct201": ["201 running {}", "201        stopped    snapshot     {}   "],
    "guest1": [
        "pve-vm-9.0/100:28873:{}:running:0:1799507814:1:0:134217728",
        "pve2.3-vm/103:0:{}:stopped:0:1798362443:1:U:134217728",
    ],
    "user1": [
        "Started session-c6.scope - Session c6 of User {}.",
        "account {} has password changed in future",
        "pam_unix(passwd:chauthtok): password changed for {}",
    ],
    "host1": [
        "got crm command: relocate vm:121 {}",
        "command 'ha-manager migrate ct:301 {}' failed: exit code 255",
        "recovery policy for service vm:100 failed, entering error state. Failed nodes: localhost, {}",
        "state changed from 'started' to 'migrate'  (node = localhost, target = {})",
        "starting new backup job: vzdump 161 --node {} --mode snapshot",
        "Configuration file 'nodes/{}/qemu-server/200.conf' does not exist",
        "Host key for {} has changed and you have requested strict checking.",
        f"{UPID}:cephcreatemon:mon.{{}}:root@pam:",
        "100-0      Yes        local/{}      2026-03-14_02:00:01",
        "lrm {} (idle, Sat Mar 14 02:13:08 2026)",
        "service vm:100 ({}, started)",
    ],
    "storage1": [
        f"{UPID}:imgdel:100@{{}}:root@pam:",
        rf"{UPID}:00000001:backup:{{}}\x3avm-100:root@pam:",
        "trying to acquire cfs lock 'storage-{}' ...",
        "failed to open encryption key: /etc/pve/priv/storage/{}.enc: Input/output error",
        "file /etc/pve/storage.cfg line 12 (section '{}') - unable to parse value of 'sparse'",
        "starting garbage collection on store {}",
        "RRDC update error /var/lib/rrdcached/db/pve-storage-9.0/localhost/{}: -1",
        "{}           nfs     active      1000 500 500 50.00%",
    ],
    "pool1": [
        f"{UPID}:zfscreate:{{}}:root@pam:",
        "cannot import '{}': no such pool available",
        "WARNING: Cannot sync now: {}/data is already target of a zfs receive process.",
        "  root {} -wi-ao---- 96.00g",
        "  /dev/sda3  {}  lvm2 a--  <1.82t 16.00g",
    ],
    "group1": ["Drop rule '{}', because it conflicts with another."],
}
TABLES = [
    ("VMID NAME STATUS MEM(MB) BOOTDISK(GB) PID\n105 quokka io-error 2048 32.00 1234", "vm105"),
    ("VMID Status Lock Name\n201 running quokka", "ct201"),
    ("JobID Target Schedule Rate Enabled\n100-0 quokka */15 - yes", "host1"),
    ("NAME MAJ:MIN RM SIZE RO TYPE MOUNTPOINTS\npve-quokka 252:4 0 8G 0 lvm", "name1"),
    ("ID 256 gen 41 top level 5 path images/quokka", "name1"),
]
UNPLACED_SAMPLES = ("proto kernel scope link", "task UPID:alpha[", "VM 610 - Reboot")
"""Nothing around the node in these samples shows that it is one, so an ordinary word stays."""


def redacted(line):
    redactor = Redactor(read_map(None))
    redactor.collector.read_text(line)
    return redactor.rewriter.quote(line)


@pytest.mark.parametrize(("pseudonym", "line"), [(key, line) for key, lines in MESSAGES.items() for line in lines])
def test_a_line_alone_reveals_its_name(pseudonym, line):
    assert [redacted(line.format(name)) for name in ("quokka-dc1", "office")] == [line.format(pseudonym)] * 2


@pytest.mark.parametrize(
    "line",
    [
        "Garbage collection failed: unexpected error on datastore traversal",
        "command 'lvcreate --size 4g --name vm-100-disk-0 --thinpool pve/data' failed",
        "[status] notice: update cluster info failed",
        "migrate vm:100 failed because the guest is locked",
        "cluster [WRN] mon.2 clock skew 0.31s > max 0.05s",
        "Node is not online",
        "pve-vm-9.0/200:86:CT200:running:0:1799507814:1:0:134217728",
        "find run/lock -name 'lock-*' -o -name 'pve-config-*.lock'",
        f"{UPID}:srvrestart:corosync:root@pam:",
        f"{UPID}:download:debian-12-standard.tar.zst:root@pam:",
    ],
)
def test_a_similar_line_without_a_name_stays(line):
    assert redacted(line) == line


def test_an_ordinary_word_stays_beside_the_name():
    line = "backup of the backup failed: lock 'storage-backup' timed out"
    assert redacted(line) == "backup of the backup failed: lock 'storage-storage1' timed out"


def test_a_kernel_release_in_the_place_of_a_host_is_no_domain():
    redactor = Redactor(read_map(None))
    redactor.collector.read_field("host", "6.8.12-4-pve")
    assert redactor.rewriter.quote("Linux version 6.8.12-4-pve") == "Linux version 6.8.12-4-pve"


@pytest.mark.parametrize(("table", "pseudonym"), TABLES)
def test_a_column_reveals_its_name(tmp_path, table, pseudonym):
    (tmp_path / "output.txt").write_text(f"{table}\n")
    redactor = Redactor(read_map(None))
    with open_bundles([str(tmp_path / "output.txt")]) as bundle:
        redactor.learn_sources(read_sources(bundle, ()))
    assert redactor.rewriter.quote("quokka is slow") == f"{pseudonym} is slow"


def test_the_samples_of_all_signatures_show_where_their_nodes_are():
    redactor = Redactor(read_map(None))
    redactor.collector.add_node("quota", 1)
    samples = [sample.line for signature in load_pack().signatures for sample in signature.samples]
    with_node = [line for line in samples if "quota" not in line and not any(map(line.__contains__, UNPLACED_SAMPLES))]
    lines = [redactor.rewriter.quote(re.sub("alpha|beta|gamma", "quota", line)) for line in with_node]
    assert sum("node1" in line for line in lines) > 500
    assert [line for line in lines if "quota" in line] == []
