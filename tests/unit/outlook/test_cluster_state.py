"""The last known state of a cluster is read from its files, and the end of its logs supersedes older files."""

import json
from dataclasses import replace
from datetime import UTC, datetime

import pytest
from support.bundles.pve import case
from support.bundles.whatif_clusters import NOW, STORAGE_CFG, SampleCluster, SampleGuest, reconstruct_bundle

GIB = 1024**3
ETC_PVE = "pve1/etc/pve"
MANAGER_STATUS = f"{ETC_PVE}/ha/manager_status"
DB = SampleGuest("vm:100", "pve2", "db")
REPLICATED = replace(DB, storage="local-zfs", replicas={"pve1": 40 * 86_400})


def log_of(node, *lines):
    """Return the syslog of a node. Each line is the seconds after the HA status, and a message."""
    stamps = ((datetime.fromtimestamp(NOW + seconds, UTC).isoformat(), text) for seconds, text in lines)
    return {f"{node}/var/log/syslog": "".join(f"{stamp} {node} {text}\n" for stamp, text in stamps)}


def fence_of_pve2(start_s):
    return log_of(
        "pve1",
        (start_s, "pve-ha-crm[900]: node 'pve2': state changed from 'online' => 'unknown'"),
        (start_s + 60, "pve-ha-crm[900]: service 'vm:100': state changed from 'started' to 'fence'"),
        (start_s + 120, "pve-ha-crm[900]: recover service 'vm:100' from fenced node 'pve2' to node 'pve1'"),
        (start_s + 120, "pve-ha-crm[900]: service 'vm:100': state changed from 'recovery' to 'started'  (node = pve1)"),
        (start_s + 125, "pve-ha-lrm[901]: status change wait_for_agent_lock => active"),
        (start_s + 130, "pve-ha-lrm[902]: service status vm:100 started"),
    )


def test_nodes_have_their_votes_links_lrm_and_memory(tmp_path):
    cluster = SampleCluster(guests=(DB,), links=2, votes={"pve2": 2}, memory_gib={"pve2": 16}, maintenance=("pve3",))
    state = cluster.state(tmp_path)
    idle, busy, in_maintenance = state.nodes.values()
    assert state.as_of.us == NOW * 1_000_000
    assert (busy.votes, busy.evidence.text) == (2, "quorum_votes: 2")
    assert (str(busy.links[1].subnet), busy.links[1].address.evidence.text) == (
        "10.0.11.0/24",
        "ring1_addr: 10.0.11.12",
    )
    assert (idle.lrm.state, busy.lrm.state) == ("wait_for_agent_lock", "active")
    assert (busy.memory_bytes, busy.memory_evidence.text) == (16 * GIB, "MemTotal: 16777216 kB")
    assert (busy.in_maintenance, in_maintenance.in_maintenance) == (False, True)


def test_what_the_bundle_lacks_is_none(tmp_path):
    lacking = ("proc/meminfo", "etc/network/interfaces", "qm-list.txt")
    files = dict.fromkeys((*(f"pve2/{path}" for path in lacking), f"{ETC_PVE}/nodes/pve2/lrm_status", MANAGER_STATUS))
    state = SampleCluster(guests=(DB,), files=files).state(tmp_path)
    node = state.nodes["pve2"]
    assert (node.lrm, node.memory_bytes, node.subnets, node.links[0].subnet) == (None, None, None, None)
    assert (state.ha.master, state.ha.services, state.guests["vm:100"].is_running) == (None, None, None)


def test_ha_settings_and_guests(tmp_path):
    guests = (
        replace(DB, ha_options={"group": "east", "max_relocate": 0}, options={"memory": "current=4096"}),
        SampleGuest("ct:200", "pve3", ha="stopped", ha_options={"max_restart": 3}),
    )
    state = SampleCluster(
        guests=guests,
        groups="group: east\n\tnodes pve2\n\tnofailback 1\n",
        datacenter="ha: shutdown_policy=migrate\ncrs: ha=static,ha-rebalance-on-start=1\n",
        disarmed=True,
    ).state(tmp_path)
    ha = state.ha
    assert (ha.shutdown_policy, ha.scheduler) == ("migrate", "static")
    assert (ha.master, ha.disarm_mode, ha.version) == ("pve1", "freeze", (5, 1, 0))
    limits = [(each.max_restart, each.max_relocate, each.failback) for each in state.configuration.resources]
    assert limits == [(1, 0, False), (3, 1, True)]
    runtimes = {sid: (guest.is_running, guest.memory_bytes) for sid, guest in state.guests.items()}
    assert runtimes == {"vm:100": (True, 4 * GIB), "ct:200": (False, GIB)}


def test_servers_of_the_qdevice_and_of_shared_storages(tmp_path):
    storages = (
        f"{STORAGE_CFG}\nrbd: own\n\tpool rbd\n\nrbd: external\n\tmonhost 10.9.0.1:6789 10.9.0.2\n\n"
        "iscsi: san\n\tportal 10.0.2.9:3260\n\nlvm: luns\n\tbase san:0.0.0.scsi-1\n\tshared 1\n"
    )
    hosts = {"pve1/etc/hosts": "127.0.0.1 localhost\n10.0.1.5 arbiter.example.com arbiter\n"}
    state = SampleCluster(qdevice="lms", qdevice_host="arbiter", storages=storages, files=hosts).state(tmp_path)
    assert (state.qdevice.algorithm, state.qdevice.votes, str(state.qdevice.host.ip)) == ("lms", 2, "10.0.1.5")
    servers = {name: [str(server.ip) for server in each.servers] for name, each in state.shared_storages.items()}
    assert servers["external"] == ["10.9.0.1", "10.9.0.2"]
    assert servers["luns"] == servers["san"] == ["10.0.2.9"]
    assert [name for name, each in state.shared_storages.items() if each.is_ceph_on_nodes] == ["own"]


def test_a_qdevice_that_refuses_connections_until_the_log_ends_is_offline(tmp_path):
    refused = "corosync-qdevice[800]: Can't connect to qnetd host. (-5986): Network address not available (in use?)"
    files = log_of("pve1", *((seconds, refused) for seconds in (0, 8, 16)))
    assert SampleCluster(qdevice="ffsplit", files=files).state(tmp_path).qdevice.is_offline


def test_the_newest_copy_of_manager_status_counts(tmp_path):
    status = {
        "master_node": "pve3",
        "node_status": {"pve1": "unknown", "pve2": "online", "pve3": "online"},
        "service_status": {"vm:100": {"node": "pve3", "state": "started"}},
        "timestamp": NOW + 600,
    }
    files = {"pve3/etc/pve/ha/manager_status": json.dumps(status)}
    state = SampleCluster(guests=(replace(DB, node="pve1"),), files=files).state(tmp_path)
    assert (state.ha.master, state.nodes["pve1"].is_offline) == ("pve3", True)
    assert state.guests["vm:100"].node == state.configuration.guests["vm:100"].node == "pve3"


def test_logs_after_the_status_move_guests_and_take_nodes_offline(tmp_path):
    state = SampleCluster(guests=(REPLICATED,), files=fence_of_pve2(start_s=60)).state(tmp_path)
    guest, service = state.guests["vm:100"], state.ha.services["vm:100"]
    assert (guest.node, guest.is_running, service.node, service.state) == ("pve1", True, "pve1", "started")
    assert (state.nodes["pve2"].is_offline, state.nodes["pve1"].lrm.state) == (True, "active")
    assert [(job.source, job.target) for job in state.configuration.jobs] == [("pve1", "pve2")]
    assert state.as_of.us == (NOW + 190) * 1_000_000


@pytest.mark.parametrize(
    "last_line",
    [
        "watchdog-mux[700]: client watchdog expired - disable watchdog updates",
        "kernel: Kernel panic - not syncing: Fatal exception in interrupt",
    ],
)
def test_a_node_whose_log_ends_in_a_fatal_line_is_offline(tmp_path, last_line):
    node = SampleCluster(files=log_of("pve2", (60, last_line))).state(tmp_path).nodes["pve2"]
    assert node.is_offline


@pytest.mark.parametrize("is_started_again", [False, True])
def test_a_node_is_offline_while_its_corosync_has_crashed(tmp_path, is_started_again):
    lines = [(60, "systemd[1]: corosync.service: Main process exited, code=killed, status=11/SEGV")]
    if is_started_again:
        lines.append((90, "corosync[800]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up"))
    state = SampleCluster(files=log_of("pve2", *lines)).state(tmp_path)
    assert state.nodes["pve2"].is_offline != is_started_again


def test_a_lost_node_does_not_return_because_its_observer_stops(tmp_path):
    files = log_of(
        "pve1",
        (60, "corosync[800]:   [TOTEM ] A new membership (1.2a) was formed. Members left: 2"),
        (60, "corosync[800]:   [QUORUM] Members[2]: 1 3"),
        (65, "pve-ha-crm[900]: node 'pve2': state changed from 'online' => 'unknown'"),
        (90, "corosync[800]:   [MAIN  ] Corosync Cluster Engine exiting normally"),
    )
    assert SampleCluster(files=files).state(tmp_path).nodes["pve2"].is_offline


def test_a_guest_whose_start_only_a_missing_log_would_show_has_an_unknown_state(tmp_path):
    files = log_of(
        "pve1",
        (60, "pve-ha-crm[900]: service 'vm:100': state changed from 'started' to 'fence'"),
        (180, "pve-ha-crm[900]: recover service 'vm:100' from fenced node 'pve2' to node 'pve3'"),
        (180, "pve-ha-crm[900]: service 'vm:100': state changed from 'recovery' to 'started'  (node = pve3)"),
    )
    guest = SampleCluster(guests=(DB,), files=files).state(tmp_path).guests["vm:100"]
    assert (guest.node, guest.is_running) == ("pve3", None)


def test_logs_before_the_status_change_nothing(tmp_path):
    state = SampleCluster(guests=(DB,), files=fence_of_pve2(start_s=-3600)).state(tmp_path)
    assert (state.guests["vm:100"].node, state.guests["vm:100"].is_running) == ("pve2", True)
    assert not state.nodes["pve2"].is_offline


def test_the_output_of_ha_manager_status_stands_in_for_the_files(tmp_path):
    output = (
        "quorum OK\nmaster pve3 (active, Mon Mar  2 14:07:00 2026)\nlrm pve1 (idle, Mon Mar  2 14:07:00 2026)\n"
        "lrm pve2 (maintenance mode, Mon Mar  2 14:07:00 2026)\nservice vm:100 (pve2, disabled)\n"
    )
    files = dict.fromkeys((MANAGER_STATUS, *(f"{ETC_PVE}/nodes/pve{number}/lrm_status" for number in (1, 2, 3))))
    state = SampleCluster(guests=(DB,), files={**files, "pve1/ha-status.txt": output}).state(tmp_path)
    assert (state.ha.master, state.ha.services["vm:100"].state) == ("pve3", "stopped")
    assert (state.nodes["pve1"].lrm.state, state.nodes["pve2"].in_maintenance) == ("wait_for_agent_lock", True)


@pytest.mark.parametrize(
    ("name", "text", "size"),
    [
        ("free-m.txt", "  total used free shared buff/cache available\nMem: 32768 900 31000 60 868 31000\n", 32 * GIB),
        ("out.txt", "root@pve2:~# free\n  total used free shared buff/cache available\nMem: 1048576 9 8 6 8 3\n", GIB),
        ("out.txt", "  total used free shared buff/cache available\nMem: 62Gi 9Gi 50Gi 60Mi 3Gi 53Gi\n", 62 * GIB),
        ("top.txt", "MiB Mem :  16384.0 total,   9000.1 free,   7000.2 used,    383.7 buff/cache\n", 16 * GIB),
        ("out.txt", "  total used free shared buff/cache available\nMem: 32768 900 31000 60 868 31000\n", None),
    ],
)
def test_free_and_top_give_the_memory_if_their_unit_is_known(tmp_path, name, text, size):
    state = SampleCluster(files={"pve2/proc/meminfo": None, f"pve2/{name}": text}).state(tmp_path)
    assert state.nodes["pve2"].memory_bytes == size


@pytest.mark.parametrize(("is_dated", "age_s"), [(True, 40 * 86_400), (False, None)])
def test_without_logs_a_replica_is_never_aged_from_its_own_last_run(tmp_path, is_dated, age_s):
    stamped = (MANAGER_STATUS, *(f"{ETC_PVE}/nodes/pve{number}/lrm_status" for number in (1, 2, 3)))
    cluster = SampleCluster(guests=(REPLICATED,), files={} if is_dated else dict.fromkeys(stamped))
    history = reconstruct_bundle(cluster.write(tmp_path)).history
    assert [each.age_s for each in history.placement if each.node == "pve1"] == [age_s]
    assert any(each.state == "stale" for each in history.intervals) == is_dated


NOT_QUORATE = """Quorum information
------------------
Date:             Sat Mar 14 02:14:20 2026
Quorum provider:  corosync_votequorum
Nodes:            1
Node ID:          0x00000001
Quorate:          No
"""


def test_listed_guests_are_not_counted_as_a_node():
    status = "quorum OK\nmaster beta (active, Sat Mar 14 02:14:20 2026)\n"
    status += "".join(f"lrm {node} (idle, Sat Mar 14 02:14:18 2026)\n" for node in ("alpha", "beta"))
    guests = "VMID       Status     Lock         Name\n201        stopped                 web\n"
    result = case({"alpha/out.txt": f"root@alpha:~# pct list\n{guests}root@alpha:~# ha-manager status\n{status}"})
    assert result.summary.node_count == 2


def test_a_status_output_dates_a_case_without_logs():
    assert case({"alpha/pvecm-status.txt": NOT_QUORATE}).summary.at is not None
