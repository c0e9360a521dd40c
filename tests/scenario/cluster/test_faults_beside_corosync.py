"""Faults in a cluster that keeps its quorum."""

import json

from support.checks.case_facts import explanation_of, headline_gives_cause
from support.simulations.edited_cluster import END, FAULT, EditedCluster


def test_the_only_corosync_link_is_not_blamed_for_a_pulled_guest_uplink():
    cluster = EditedCluster()
    cluster.files["gamma/etc/pve/nodes/gamma/qemu-server/100.conf"] = (
        "cores: 1\nmemory: 512\nnet0: virtio,bridge=vmbr0\n"
    )
    cluster.output(
        "gamma", "qm-list", "qm list", "VMID NAME STATUS MEM(MB) BOOTDISK(GB) PID", " 100 web running 512 1.00 77"
    )
    interfaces = (
        "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN",
        "2: nic0: <NO-CARRIER,BROADCAST,UP> mtu 1500 qdisc mq master vmbr0 state DOWN",
        "3: nic1: <BROADCAST,UP,LOWER_UP> mtu 1500 qdisc mq state UP",
        "    inet 192.0.2.13/24 scope global nic1",
        "4: vmbr0: <BROADCAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP",
        "5: tap100i0: <BROADCAST,UP,LOWER_UP> mtu 1500 qdisc mq master vmbr0 state UNKNOWN",
    )
    cluster.output("gamma", "ip-address", "ip address", *interfaces)

    case = cluster.analyze()

    assert [(need.needs, need.defect) for need in case.requirements] == [("nic:nic0@gamma", "down")]
    assert headline_gives_cause(case)
    assert not explanation_of(case, "contributing")


def test_a_failing_job_is_dated_by_its_failure_and_not_by_its_last_success():
    cluster = EditedCluster()
    failed = END - 200
    error = "command 'zfs snapshot tank/vm-100-disk-0@x' failed: exit code 255"
    times = {"last_sync": int(cluster.time(FAULT).timestamp()), "last_try": int(cluster.time(failed).timestamp())}
    state = {"100": {"local/gamma": {**times, "last_node": "beta", "fail_count": 1, "error": error}}}
    cluster.files["beta/var/lib/pve-manager/pve-replication-state.json"] = json.dumps(state)
    cluster.files["beta/etc/pve/replication.cfg"] = "local: 100-0\n\ttarget gamma\n\tsource beta\n"
    cluster.say("beta", failed, "pvescheduler", f"100-0: got unexpected replication job error - {error}")

    case = cluster.analyze()

    (failure,) = (incident for incident in case.summary.incidents if incident.category != "risk")
    assert {"job-failed", "job-failing-by-state"} <= {finding.rule for finding in case.findings}
    assert failure.start.us == cluster.time(failed).timestamp() * 1_000_000
