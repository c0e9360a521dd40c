"""The status of an LRM is outdated until its node has finished booting, which needs no repair."""

import json
from datetime import timedelta

import pytest
from support.bundles.pve import case
from support.shared_cases import recording_case
from support.simulations.cluster_simulation import Simulation

CRASH, BOOT = 1800, 1900


def command_output(written, now):
    rows = (
        f"master beta (active, {now:%c})\nlrm alpha (old timestamp - dead?, {written:%c})\nlrm beta (active, {now:%c})"
    )
    return {"beta/ha.txt": f"quorum OK\n{rows}\nservice vm:100 (alpha, started)\n"}


def status_files(written, now):
    manager = {"master_node": "beta", "node_status": {"alpha": "online", "beta": "online"}, "service_status": {}}
    lrm = {"state": "active", "mode": "active", "results": {}}
    return {
        "beta/etc/pve/ha/manager_status": json.dumps({**manager, "timestamp": int(now.timestamp())}),
        "beta/etc/pve/nodes/alpha/lrm_status": json.dumps({**lrm, "timestamp": int(written.timestamp())}),
    }


@pytest.mark.parametrize("show_status", [command_output, status_files])
@pytest.mark.parametrize(("booted", "uptime_s", "repairs"), [("alpha", 20, 0), ("alpha", 400, 1), ("gamma", 20, 1)])
def test_an_lrm_needs_a_repair_unless_its_own_node_has_just_booted(show_status, booted, uptime_s, repairs):
    cluster = Simulation("alpha", "beta", "gamma")
    cluster.start_all(0, ha=("beta",), master="beta")
    cluster.quiet(100, CRASH)
    cluster.boot(booted, BOOT, dirty=True)
    cluster.quiet(BOOT + uptime_s - 5, BOOT + uptime_s, every=4)
    files = {path: content.decode() for path, content in cluster.tree().items()}
    written, now = (cluster.begin + timedelta(seconds=second) for second in (CRASH, BOOT + uptime_s))

    report = case(files | show_status(written, now))

    assert [repair.procedure for repair in report.repairs] == ["services-down"] * repairs
    assert sum(finding.class_ == "ha_failure" for finding in report.findings) == repairs


def test_an_lrm_whose_start_failed_is_dead_although_its_node_has_just_booted():
    findings = recording_case("hosts-entry-half-repaired").findings
    assert [finding.subject for finding in findings if finding.rule == "lrm-dead"] == ["node:hv01"]
