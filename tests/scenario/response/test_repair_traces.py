"""The actions that only the traces of `collect` show."""

import pytest
from support.bundles.edited_node import START, EditedNode, stamp
from support.bundles.query_outputs import query_output
from support.recordings.repaired_recordings import recorded_case

from pveforensics.model import Options
from pveforensics.model.action_wording import describe_actions
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

AT = START + 600
FILE = {"type": "file", "mode": "0644", "uid": 33, "changed": AT, "modified": AT}
REQUEST = {"time": AT, "user": "ada@pve", "method": "PUT", "status": 200}
ROWS = {
    "changed_files": [
        FILE | {"path": "/etc/written.conf"},
        FILE | {"path": "/etc/owned.conf", "modified": START, "user": "www-data"},
        FILE | {"path": "/etc/written.conf.bak", "modified": START},
        FILE | {"path": "/root/101.conf.~1~"},
        FILE | {"path": "/etc/renamed.conf.bak", "modified": START},
        FILE | {"path": "/etc/installed.conf", "changed": START - 9000},
        FILE | {"path": "/etc/set-at-boot.conf", "changed": START + 2, "modified": START - 9000},
    ],
    "referenced_paths": [
        FILE | {"path": "/srv/media", "type": "directory", "modified": START},
        FILE | {"path": "/ssd/images/101/vm-101-disk-0.raw", "volume": "ssd:101/vm-101-disk-0.raw"},
    ],
    "web_changes": [
        REQUEST | {"path": "nodes/alpha/lxc/200/config"},
        REQUEST | {"path": "nodes/alpha/lxc/200/config", "time": AT + 1},
        REQUEST | {"path": "nodes/alpha/lxc/201/config", "status": 403},
        REQUEST | {"path": "cluster/ha/resources/vm%3A102", "method": "DELETE"},
    ],
    "network_runs": [{"time": AT, "program": "ifreload", "exit": 1}, {"time": AT + 50, "program": "ifup", "exit": 0}],
    "lvm_commands": [
        {"time": AT, "vg": "pve", "program": "lvextend", "arguments": "-L+5G pve/data"},
        {"time": AT, "vg": "pve", "program": "vgs", "arguments": "--noheadings"},
    ],
    "zpool_history": [
        {"at": stamp(AT), "action": "zfs destroy", "arguments": "tank@old"},
        {"at": stamp(AT), "action": "zfs destroy", "arguments": "tank@vzdump", "of_job": "yes"},
    ],
}
CLUSTER_LOG = """{{"data": [
{{"uid": 2, "time": {0}, "node": "beta", "user": "bo@pve", "msg": "update VM 300: -cores 2"}},
{{"uid": 1, "time": {1}, "node": "alpha", "user": "bo@pve", "msg": "update VM 103: -cores 2"}}
]}}
"""


def test_each_trace_becomes_one_action_and_routine_work_becomes_none(tmp_path):
    node = EditedNode()
    node.now = AT + 100
    node.update(103, "cores", 2, "bo@pve")
    for kind, rows in ROWS.items():
        node.write(f"commands/{kind}.txt", query_output("alpha", kind, rows, began=stamp(node.now)))
    node.write("etc/pve/.clusterlog", CLUSTER_LOG.format(AT, node.now))
    case = analyze([node.collect(tmp_path)], load_pack(examples=False), Options(logs=False))
    actions = (
        action
        for action in case.history.actions
        if action.guest not in ("vm:101", "vm:102", "vm:103") or action.at.us >= AT * 10**6
    )
    assert sorted(
        describe_actions([action], names_node=False)
        for action in actions
        if action.verb != "boot" and not action.is_routine
    ) == [
        "/etc/written.conf was changed",
        "Snapshot tank@old was removed",
        "The metadata of /etc/owned.conf was changed (now owner www-data, mode 0644)",
        "The metadata of /etc/renamed.conf.bak was changed (now owner UID 33, mode 0644)",
        "The metadata of /srv/media was changed (now owner UID 33, mode 0644)",
        "The network was reloaded",
        "`lvextend -L+5G pve/data` was run",
        "ada@pve changed the configuration of CT 200",
        "ada@pve removed VM 102 from HA",
        "bo@pve changed the configuration of VM 300",
        "bo@pve set the number of CPU cores of VM 103 to 2",
    ]


@pytest.mark.parametrize(
    ("recording", "actor", "phrase"),
    [
        ("pct-set", "root@pam", "changed the configuration of CT 201"),
        ("chown-and-ifreload", "root", "vmbr1 was added"),
        ("chown-and-ifreload", "root", "network was reloaded"),
        ("chown-and-ifreload", "root", "owner www-data"),
        ("access-log-owned-by-root", "root", "owner or mode of /var/log/pveproxy/access.log"),
    ],
)
def test_a_repair_that_left_no_log_line_is_told(recording, actor, phrase):
    steps = [step for incident in recorded_case(recording).summary.incidents for step in incident.response]
    assert [step.actor for step in steps if phrase in step.text] == [actor]


def test_the_copies_of_ifupdown_show_an_edit_that_was_undone():
    changes = recorded_case("chown-and-ifreload").history.changes
    (cause,) = (change for change in changes if change.role == "cause" and change.subject == "interface:vmbr1")
    assert (cause.at.iso()[11:19], cause.reverted_at.iso()[11:19]) == ("03:44:05", "03:44:20")
    assert cause.old_source == "ifupdown_copy"
