"""The traces of a repair, from the files of a fake node to the rows that the analysis reads."""

import gzip
import json
import os
import shutil
import tarfile

import pytest
from fake_node import QUIET, build, tree

from pveforensics.sources.documents import read_document

RUN = "var/log/ifupdown2/network_config_ifupdown2_{0}_Mar-15-2026_09:{0:02}:00.000001"
OLD_NETWORK = """iface vmbr0 inet manual
\tbridge-ports eno9
\tpost-up ip -4 xfrm state add src 10.0.0.1 proto esp enc aes tulip
\tpost-up ip link add gre1 type gre ikey tulip
"""
REQUEST = '::ffff:10.6.0.20 - {} [15/{}/2026:05:40:00 -0330] "{} HTTP/1.1" 200 1\n'
SDN = {
    "zones": {"ids": {"dmz": {"type": "vlan", "bridge": "vmbr0", "nodes": {"beta": 1, "alpha": 1}}}},
    "vnets": {"ids": {"web": {"zone": "dmz", "tag": 7, "alias": "tulip"}}},
    "controllers": {"ids": {"bgp": {"word": "tulip"}}},
}


def cluster_log(entries):
    message = 'update VM 100: -cores 2 -description my "tulip" -memory tulip'
    rows = ({"uid": uid, "time": 1773565000, "node": "beta", "msg": message} for uid in range(entries))
    return '{\n"data": [\n' + ",\n".join(map(json.dumps, rows)) + "\n]\n}\n"


def debug_log(action, arguments):
    return f"ifupdown2: main.py:273:run_{action}(): debug: args = Namespace({arguments})\ntulip\ninfo: exit status 1\n"


FILES = {
    "proc/self/mounts": "/dev/a / ext4 rw 0 0\nsystemd-1 /etc/auto autofs rw 0 0\n",
    "etc/auto/tulip": "",
    "etc/subuid": "tulip",
    "etc/systemd/system/nas.service": "ExecStart=/usr/local/bin/mount-nas tulip\n",
    "usr/local/bin/mount-nas": "tulip",
    "usr/local/bin/tulip": "",
    "root/100.conf.~1~": "tulip",
    "root/tulip.txt": "",
    "root/.bash_history": "tulip",
    "var/log/pveproxy/access.log": (
        REQUEST.format("ada@pve", "03", "DELETE /api2/extjs//nodes/alpha/lxc/201?word=tulip")
        + REQUEST.format("ada@pve", "03", "GET /api2/json/tulip")
        + REQUEST.format("ada@pve", "03", "POST /api2/json/access/ticket")
        + REQUEST.format("ada@pve", "13", "PUT /api2/json/storage/tulip")
        + REQUEST.format("-", "03", "POST /api2/json/tulip")
    ),
    "var/log/pveproxy/access.log.2.gz": gzip.compress(
        REQUEST.format("bo@pve", "Mar", "PUT /api2/json/storage/nas").encode()
    ),
    **{f"{RUN.format(number)}/interfaces": OLD_NETWORK for number in (9, 10)},
    f"{RUN.format(8)}/ifupdown2.debug.log": debug_log("reload", "syntaxcheck=True"),
    f"{RUN.format(9)}/ifupdown2.debug.log": debug_log("query", "iflist=[]"),
    f"{RUN.format(10)}/ifupdown2.debug.log": debug_log("up", "iflist=['vmbr0', 'eno9'], noact=False"),
    "etc/lvm/archive/my_vg_00007-123.vg": (
        "description = \"Created *before* executing '/sbin/lvextend --addtag tulip -L+5G my_vg/data'\"\n"
        "creation_time = 1773565800\t# Sun Mar 15\n"
    ),
    "etc/pve/local/pve-ssl.pem": "",
    "etc/pve/sdn/zones.cfg": "simple: dmz\n",
    "etc/pve/sdn/.running-config": json.dumps(SDN),
    "etc/pve/user.cfg": "user:root@pam:1:0:::mail@example.invalid:::\nuser:ada@pve:1:0:::tulip@example.com:::\n",
    "etc/pve/notifications.cfg": (
        "gotify: a\n\tserver tulip\n\nwebhook: b\n\tdisable true\n\nsmtp: tulip\n\tmailto-user ada@pve\n\n"
        "matcher: c\n\ttarget b\n\ttarget tulip\n\nmatcher: d\n\tdisable true\n\ttarget a\n"
    ),
    "etc/pve/.clusterlog": cluster_log(50),
    "modules/PVE/IPCC.pm": f"sub PVE::IPCC::ipcc_send_rec {{ '{cluster_log(60)}' }} 1;",
    "sys/module/zfs/version": "2",
    "sys/block/dm-8/dm/name": "pve-vm--200--disk--0\n",
    "sys/block/dm-8/slaves/dm-4": "",
    "sys/block/loop0/loop/backing_file": "/mnt/hdd/images/201/vm-201-disk-0.raw\n",
    "sys/bus/rbd/devices/0/pool": "vmpool\n",
    "sys/bus/rbd/devices/0/name": "vm-202-disk-0\n",
    **{f"sys/block/{device}/size": "1" for device in ("rbd0", "sda", "zd16")},
    "history": "".join(
        f"2026-03-15.09:00:00 zfs {command} [user 0 (root) on a]\n"
        for command in (
            "snapshot -o a:b=my tulip tank@old",
            "rollback -r tank@old",
            *(f"destroy tank@__replicate_100-0_{number}__" for number in range(600)),
        )
    ),
}
STUBS = {"perl": f'exec {shutil.which("perl")} -I modules "$@"', "zpool": "[ $1 != history ] || cat history"}


@pytest.fixture(scope="module")
def files(tmp_path_factory):
    node = build(tmp_path_factory.mktemp("traces"), files=FILES, stubs=QUIET | STUBS)
    os.utime(node.root / RUN.format(10), (1773562200, 1773562200))
    (node.root / "dev/zvol/tank").mkdir(parents=True)
    (node.root / "dev/zvol/tank/vm-100-disk-0").symlink_to("../../zd16")
    before = tree(node.root)
    with tarfile.open(node.bundle("alpha.tgz", "--command-limit", "30")) as archive:
        assert tree(node.root) == before
        members = (member for member in archive if member.isfile())
        return {member.name.removeprefix("alpha/"): archive.extractfile(member).read() for member in members}


def rows_of(files, query, *columns):
    path = f"commands/{query}.txt"
    (dump,) = read_document(path, files[path], None).snapshots
    assert "is_cut" not in dump.fields
    return [" ".join(row[column] for column in columns) for row in dump.rows]


def test_content_keys_notes_private_names_and_client_addresses_stay_on_the_node(files):
    assert [path for path, data in files.items() if b"tulip" in data or b"10.6.0.20" in data] == []


def test_changed_files_are_listed_in_etc_and_where_a_unit_or_repair_refers_to_them(files):
    expected = {f"{path} 1773565800" for path in ("/etc/subuid", "/usr/local/bin/mount-nas", "/root/100.conf.~1~")}
    assert expected <= set(rows_of(files, "changed-files", "path", "modified"))


def test_numbered_block_devices_are_listed_with_what_they_stand_for(files):
    (dump,) = read_document("commands/block-devices.txt", files["commands/block-devices.txt"], None).snapshots
    columns = ("mapped", "below", "path", "dataset", "pool", "image")
    assert {row["dev"]: " ".join(filter(None, map(row.get, columns))) for row in dump.rows} == {
        "dm-8": "pve-vm--200--disk--0 dm-4",
        "loop0": "/mnt/hdd/images/201/vm-201-disk-0.raw",
        "rbd0": "vmpool vm-202-disk-0",
        "zd16": "tank/vm-100-disk-0",
    }


def test_only_requests_that_change_something_are_listed(files):
    expected = ["1773565800 bo@pve PUT storage/nas", "1773565800 ada@pve DELETE nodes/alpha/lxc/201"]
    assert rows_of(files, "web-changes", "time", "user", "method", "path") == expected


def test_queries_and_dry_runs_of_ifupdown_are_left_out(files):
    assert rows_of(files, "network-runs", "time", "program", "interfaces", "exit") == ["1773562200 ifup vmbr0 eno9 1"]


def test_the_last_copy_of_an_earlier_network_file_does_not_pass_for_the_current_one(files):
    (path,) = (path for path in files if "ifupdown2" in path)
    (dump,) = read_document(path, files[path], None).snapshots
    assert (dump.kind, dump.fields["copied"]) == ("other_version", "2026-03-15 09:10:00")
    assert dump.rows[0]["bridge-ports"] == "eno9"


def test_the_cluster_log_is_whole_and_readable_without_its_notes(files):
    assert rows_of(files, "cluster-log", "msg") == ["update VM 100: -cores 2 -description (notes left out)"] * 60


def test_the_snapshots_of_jobs_displace_no_other_command(files):
    rows = rows_of(files, "zpool-history", "action", "arguments", "of_job")
    assert rows[:2] == ["zfs snapshot tank@old ", "zfs rollback tank@old "]
    assert rows[-1] == "zfs destroy tank@__replicate_100-0_599__ yes"
    assert len(rows) == 102


def test_lvm_commands_come_from_the_archived_metadata(files):
    assert rows_of(files, "lvm-commands", "vg", "program", "arguments") == ["my_vg lvextend -L+5G my_vg/data"]


def test_the_applied_sdn_configuration_is_listed(files):
    assert rows_of(files, "sdn-running", "section", "name", "nodes", "tag") == ["zone dmz alpha,beta ", "vnet web  7"]


def test_each_notification_target_says_whether_it_can_reach_anybody(files):
    expected = ["gotify no_matcher", "webhook disabled", "sendmail no_recipient", "smtp usable"]
    assert rows_of(files, "notification-targets", "type", "state") == expected
