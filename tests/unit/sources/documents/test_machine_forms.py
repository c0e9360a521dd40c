"""Machine-readable output, localized output and output below a prompt give the same result as the usual text."""

from __future__ import annotations

import json

import pytest

from pveforensics.sources.documents import read_document

CEPH = {
    "health": {
        "status": "HEALTH_ERR",
        "checks": {
            "OSD_FULL": {
                "severity": "HEALTH_ERR",
                "summary": {"message": "1 full osd(s)"},
                "detail": [{"message": "osd.3 is full"}],
            },
            "OSDMAP_FLAGS": {"summary": {"message": "noout flag(s) set"}, "muted": True},
        },
    }
}
SMART = {
    "smartctl": {"version": [7, 4]},
    "device": {"name": "/dev/sdb", "protocol": "ATA"},
    "serial_number": "S1",
    "smart_status": {"passed": False},
    "ata_smart_attributes": {
        "table": [
            {"id": 5, "name": "Reallocated_Sector_Ct", "when_failed": "now", "raw": {"value": 1912}},
            {"id": 197, "name": "Current_Pending_Sector", "when_failed": "", "raw": {"value": 16}},
        ]
    },
}
UPID = "UPID:alpha:00001F2A:00037B2A:69B4B200:qmstart:101:root@pam:"
TASKS = [
    {
        "upid": UPID,
        "node": "alpha",
        "starttime": 0x69B4B200,
        "endtime": 0x69B4B203,
        "status": "got timeout",
        "type": "qmstart",
    }
]


def document(text, path="x/output.txt"):
    return read_document(path, text.encode(), None)


def below_prompt(text):
    return f"root@beta:~# some command\n{text}\nroot@beta:~# \n"


@pytest.mark.parametrize(
    "save", [json.dumps, lambda value: json.dumps(value, indent=2), lambda value: below_prompt(json.dumps(value))]
)
def test_json_of_ceph_smartctl_and_tasks(save):
    (ceph,) = document(save(CEPH)).snapshots
    assert (ceph.kind, ceph.fields["health"]) == ("ceph_status", "HEALTH_ERR")
    assert [row["what"] for row in ceph.rows] == ["OSD_FULL: 1 full osd(s)", "osd.3 is full"]
    (disk,) = document(save(SMART)).snapshots
    assert disk.kind == "disk_health"
    assert disk.fields == {
        "dev": "sdb",
        "serial": "S1",
        "health": "FAILED!",
        "failing": "Reallocated_Sector_Ct",
        "reallocated": "1912",
        "pending": "16",
    }
    (tasks,) = document(save(TASKS)).snapshots
    assert [(row["type"], row["tid"], row["end"], row["status"]) for row in tasks.rows] == [
        ("qmstart", "101", "69B4B203", "got timeout")
    ]


def test_a_node_of_which_nothing_is_known_is_not_offline():
    listed = [
        {"type": "node", "node": node, "status": status, "cpu": 0.1}
        for node, status in (("alpha", "offline"), ("beta", "unknown"))
    ]
    (dump,) = document(json.dumps(listed)).snapshots
    assert [(row["name"], row["online"]) for row in dump.rows] == [("alpha", "no"), ("beta", "")]


def test_yaml_of_pvesh_is_read_and_never_grows():
    text = "---\n- id: quorum\n  status: OK\n  type: quorum\n- id: service:vm:101\n  node: alpha\n  sid: vm:101\n  state: error\n  type: service\n"
    (status,) = document(below_prompt(text)).snapshots
    assert (status.kind, status.fields["quorate"], status.rows[1]["state"]) == ("ha_status", "yes", "error")
    grows = "---\n- type: quorum\n  a: &a [x, x]\n  b: &b [*a, *a]\n"
    assert document(grows) is None
    for deep in (
        "- type: " + "[" * 100_000,
        "- type: " + "{a: " * 50_000,
        "---\n" + "? " * 100_000,
    ):  # libyaml hangs or crashes the process
        assert document(deep) is None


@pytest.mark.parametrize(
    "heading",
    ["Dateisystem Größe Benutzt Verf. Verw% Eingehängt auf", "Filesystem Inodes IUsed IFree IUse% Mounted on"],
)
def test_df_in_another_language_and_of_inodes(heading):
    found = document(f"{heading}\n/dev/mapper/pve-root 94G 94G 0 100% /\n")
    assert (found.kind, found.snapshots[0].rows[0]["percent"]) == ("df", "100")


def test_files_that_a_session_shows_are_read_as_such():
    found = document(
        "root@alpha:~# cat /etc/timezone\nEurope/Berlin\nroot@alpha:~# cat /etc/hosts\n127.0.0.1 localhost\n192.0.2.12 beta.lan beta\n"
        "root@alpha:~# qm config 101\ncores: 2\nname: web\nlock: backup\nscsi0: local:101/vm-101-disk-0.qcow2\n"
        "root@alpha:~# ha-manager config\nvm:101\n\tstate started\n\nroot@alpha:~# free\n   total used free\nMem: 1 1 0\n"
    )
    assert (found.timezone, found.aliases["192.0.2.12"]) == ("Europe/Berlin", "beta")
    guest = next(each for each in found.snapshots if each.kind == "guest_config")
    assert (guest.fields["vmid"], guest.fields["lock"], guest.node, guest.line) == ("101", "backup", "alpha", 8)
    assert [row["_id"] for each in found.snapshots if each.kind == "ha_resources" for row in each.rows] == ["101"]


@pytest.mark.parametrize(
    "text",
    [
        "root@alpha:~# zpool status -x\nall pools are healthy\n",
        "all pools are healthy\n",
        "lo               UNKNOWN        127.0.0.1/8 ::1/128 \neno1             DOWN           \n",
        "driver: igb\nversion: 6.8.12\n",
        "               total        used        free      shared  buff/cache   available\nMem:            62Gi        58Gi       1.1Gi\n",
    ],
)
def test_outputs_that_show_no_failure_are_recognized(text):
    assert document(text).kind == "command_output"


def test_uptime_gives_the_boot_time():
    found = document(" 07:14:02 up 1 day,  9:01,  2 users,  load average: 0.42, 0.31, 0.28\n")
    assert found.kind == "uptime"
    assert [snapshot.kind for snapshot in found.snapshots] == ["uptime"]


def test_a_text_that_no_command_prints_stays_unknown():
    assert document("Dear colleague,\nthe total used free of charge is $ 5.\n") is None


POOL = "  pool: rpool\n state: DEGRADED\nconfig:\n\n\tNAME   STATE     READ WRITE CKSUM\n\trpool  DEGRADED     0     0     0\n\nerrors: No known data errors\n"


@pytest.mark.parametrize(
    ("above", "node"),
    [
        ("root@alpha.example.org:~# zpool status", "alpha.example.org"),
        ("alpha:~# zpool status", "alpha"),
        ("$ ssh root@alpha zpool status", "alpha"),
        ("alpha | CHANGED | rc=0 >>", "alpha"),
        ("===== alpha =====", "?alpha"),
        ("==> alpha <==", "?alpha"),
        ("A few words above", ""),
    ],
)
def test_the_line_above_an_output_names_its_node(above, node):
    (pool,) = document(f"{above}\n{POOL}").snapshots
    assert pool.node == node


def test_headings_of_a_loop_name_the_disks():
    report = "smartctl 7.3 2022-02-28 r5338\nSMART overall-health self-assessment test result: PASSED\n"
    assert [each.fields["dev"] for each in document(f"=== sda ===\n{report}=== nvme0 ===\n{report}").snapshots] == [
        "sda",
        "nvme0",
    ]


LISTS = {
    "unit_status": (
        {"service": "pvestatd", "desc": "x", "state": "failed"},
        {"unit": "pvestatd.service", "active": "failed"},
    ),
    "disk_health": (
        {"devpath": "/dev/sdb", "health": "FAILED", "wearout": 3},
        {"dev": "sdb", "health": "FAILED", "used": "97"},
    ),
    "zpool_list": ({"name": "tank", "health": "DEGRADED", "frag": 1}, {"pool": "tank", "state": "DEGRADED"}),
    "pvesm_status": (
        {"storage": "nas", "type": "nfs", "active": 0, "enabled": 1},
        {"storage": "nas", "status": "inactive"},
    ),
    "replication_state": (
        {"id": "101-0", "guest": 101, "jobnum": 0, "target": "beta", "fail_count": 3},
        {"vmid": "101", "fail_count": "3"},
    ),
    "qm_list": ({"vmid": 101, "status": "running"}, {"vmid": "101", "status": "running"}),
}


@pytest.mark.parametrize("kind", LISTS)
def test_lists_of_the_api_say_what_the_usual_command_says(kind):
    entry, row = LISTS[kind]
    found = document(below_prompt(json.dumps([entry], indent=1)))
    (dump,) = found.snapshots
    assert (found.kind, dump.kind, dump.node) == (kind, kind, "beta")
    assert row.items() <= dump.rows[0].items() if dump.rows else row.items() <= dump.fields.items()


def test_the_cluster_log_gives_last_messages_and_failed_tasks():
    entry = {
        "uid": 1,
        "time": 0x69B4B203,
        "pri": 3,
        "tag": "pvedaemon",
        "pid": 7,
        "node": "alpha",
        "msg": f"end task {UPID} got timeout",
    }
    log, tasks = document(json.dumps({"data": [entry]})).snapshots
    assert (log.kind, log.rows[0]["node"]) == ("clusterlog", "alpha")
    assert (tasks.kind, tasks.node, tasks.rows[0]["status"]) == ("task_list", "alpha", "got timeout")
