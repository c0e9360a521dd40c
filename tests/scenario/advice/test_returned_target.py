"""A replication that failed while its target was down needs no repair of the network once that node is back."""

import pytest
from support.bundles.pve import case, job, state, tree, vm
from support.bundles.repair_logs import START, RepairLog

UNREACHABLE = "ssh: connect to host 192.0.2.12 port 22: No route to host"
BOOT = "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP"


@pytest.mark.parametrize(("booted", "has_network_step"), [(700, False), (100, True)])
def test_the_network_is_checked_only_if_the_target_has_not_returned_since(booted, has_network_step):
    source, target = RepairLog(), RepairLog()
    source.say(600, f"pvescheduler[950]: 100-0: got unexpected replication job error - {UNREACHABLE}")
    target.say(booted, BOOT)
    target.say(
        booted + 20, "corosync[1532]:   [QUORUM] This node is within the primary component and will provide service."
    )
    files = {
        "beta/var/log/syslog": target.files()["alpha/var/log/syslog"].replace(" alpha ", " beta "),
        "alpha/var/lib/pve-manager/pve-replication-state.json": state(last=START.us // 10**6, failures=1),
    }
    report = case(source.files() | files | tree(vm(scsi0="local-zfs:vm-100-disk-0"), jobs=job()))
    (repair,) = (repair for repair in report.repairs if repair.procedure.startswith("failing-replication"))
    assert any("192.0.2.12" in step.text for step in repair.steps) is has_network_step
