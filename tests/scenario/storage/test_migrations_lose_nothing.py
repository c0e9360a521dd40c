"""A migration takes the current data along, whichever logs are missing."""

import random
from pathlib import Path

import pytest
from support.shared_cases import shared_case
from support.simulations.changing_cluster import FAULT, PEERS, ChangingCluster
from support.simulations.random_histories import log_task

EPISODES = Path(__file__).parents[2] / "drills/episodes/customers-4"
VMID = 100


def replicated_guest():
    cluster = ChangingCluster()
    cluster.add_guest(VMID, "gamma", "tank")
    cluster.task("gamma", 150, "qmstart", VMID)
    cluster.replicate(VMID, "gamma", 170)
    cluster.write("replication.cfg", "local: 100-0\n\ttarget alpha\n\nlocal: 100-1\n\ttarget beta\n")
    return cluster


def migrate(cluster, source, target, at, *, is_live):
    if not is_live:
        cluster.task(source, at - 60, "qmshutdown", VMID)
    cluster.task(source, at, "qmigrate", VMID)
    cluster.task(target, at - 1 if is_live else at + 30, "qmstart", VMID)
    cluster.move_file(VMID, target, at + 4)


def losses_of(case):
    return [
        state
        for state in case.history.intervals
        if state.state in ("restored", "left_over") or "data_age_s" in state.fields
    ]


@pytest.mark.parametrize("seed", range(20))
def test_no_data_loss_appears(seed):
    """Gamma loses power and returns, and the guest migrates before and after that. One log ends early or is missing."""
    chance = random.Random(seed)
    cluster = replicated_guest()
    cluster.lose((PEERS,), FAULT, quorate=PEERS)
    cluster.rejoin("gamma", FAULT + 240, dirty=True)
    node = "gamma"
    ends_of_logs = [0]
    for at in sorted(chance.sample((400, 700, 1500, 1800, 2100, 2400), chance.randint(1, 3))):
        target = chance.choice([other for other in cluster.names if other != node])
        migrate(cluster, node, target, at, is_live=chance.random() < 0.4)
        ends_of_logs.append(at - 20)
        node = target
    shortened = chance.choice(("gamma", *cluster.names))
    end = chance.choice(ends_of_logs)
    cluster.lines[shortened] = [line for line in cluster.lines[shortened] if line[0] < end]

    assert losses_of(cluster.analyze(() if end else (shortened,), rules=False)) == []


def test_a_start_elsewhere_while_the_node_is_down_is_no_migration():
    cluster = replicated_guest()
    cluster.lose((PEERS,), FAULT, quorate=PEERS)
    cluster.move_file(VMID, "alpha", FAULT + 100)
    cluster.task("alpha", FAULT + 120, "qmstart", VMID)
    cluster.rejoin("gamma", FAULT + 240, dirty=True)

    assert {state.state for state in losses_of(cluster.analyze(rules=False))} == {"down", "restored"}


@pytest.mark.parametrize(("kind", "has_lost_data"), [("qmsnapshot", True), ("qmigrate", False)])
def test_the_task_list_rules_out_a_migration_unless_it_has_an_attempt(kind, has_lost_data):
    cluster = replicated_guest()
    cluster.lose((PEERS,), FAULT, quorate=PEERS)
    cluster.rejoin("gamma", FAULT + 240, dirty=True)
    cluster.lines["gamma"] = [line for line in cluster.lines["gamma"] if line[0] < FAULT + 300]
    cluster.move_file(VMID, "alpha", 1800)
    cluster.task("alpha", 1820, "qmstart", VMID)
    cluster.replicate(VMID, "alpha", 2000)
    cluster.replicate(VMID + 1, "gamma", 2500)
    cluster.files["gamma/var/log/pve/tasks/index"] = "".join(
        f"UPID:gamma:0000A1B2:{at:08X}:{cluster.epoch(at):08X}:{task}:100:root@pam: {cluster.epoch(at + 5):08X} {status}\n"
        for at, task, status in ((150, "qmstart", "OK"), (1790, kind, "unexpected status"))
    )

    assert bool(losses_of(cluster.analyze(rules=False))) is has_lost_data


@pytest.mark.parametrize(
    ("result", "has_lost_data"),
    [("migration aborted", True), ("could not get migration ip", True), ("migration problems", False)],
)
def test_an_earlier_migration_that_failed_does_not_hide_a_rollback(result, has_lost_data):
    cluster = replicated_guest()
    log_task(cluster, "gamma", FAULT - 300, "qmigrate", VMID, result)
    cluster.lose((PEERS,), FAULT, quorate=PEERS)
    cluster.move_file(VMID, "alpha", FAULT + 100)
    cluster.task("alpha", FAULT + 120, "qmstart", VMID)
    cluster.rejoin("gamma", FAULT + 240, dirty=True)

    assert bool(losses_of(cluster.analyze(rules=False))) is has_lost_data


def test_runs_after_a_manual_return_do_not_show_that_the_old_node_was_overwritten():
    cluster = replicated_guest()
    cluster.say("gamma", 300, "pvescheduler", "100-0: got unexpected replication job error - got timeout")
    for source, target, at in (("gamma", "alpha", 600), ("alpha", "gamma", 700)):
        cluster.task(source, at, "qmshutdown", VMID)
        cluster.move_file(VMID, target, at + 10)
        cluster.task(target, at + 20, "qmstart", VMID)
    cluster.replicate(VMID, "gamma", 1500)

    states = {state.subject: state for state in losses_of(cluster.analyze(rules=False))}
    assert states["guest:vm:100@alpha"].fields["overwritten"] == "possibly"
    assert states["guest:vm:100@alpha"].end == states["guest:vm:100@gamma"].start


NO_BASE = "100-0: got unexpected replication job error - No common base snapshot on volume(s) tank:vm-100-disk-0"


def returned_from_replica(*refusals):
    """Return a cluster whose guest ran on beta from its recovery until 1700, and was then moved back by hand."""
    cluster = ChangingCluster()
    cluster.add_guest(VMID, "gamma", "tank")
    cluster.add_job(VMID, "gamma", "beta")
    cluster.fence_gamma(VMID)
    cluster.write("ha/resources.cfg", "# none\n", 1650)
    for node, at in refusals:
        cluster.say(node, at, "pvescheduler", NO_BASE)
    cluster.task("beta", 1700, "qmshutdown", VMID)
    cluster.move_file(VMID, "gamma", 1720)
    cluster.task("gamma", 1740, "qmstart", VMID)
    return cluster


def test_a_guest_that_returns_to_its_intact_disks_loses_only_its_time_away():
    cluster = returned_from_replica(("gamma", 300), ("gamma", 1800))
    cluster.replicate(VMID, "gamma", 2000)
    case = cluster.analyze()

    failover, move_back = case.guest_outages
    away_s = move_back.down_from.seconds_since(failover.down_to)
    assert [row.data_age_s for row in case.impact] == [pytest.approx(away_s, abs=1)]
    assert case.summary.status == "recovered"


def test_no_warning_places_newer_data_on_the_node_to_which_the_guest_has_returned():
    case = shared_case(EPISODES / "24-failback-to-outdated-disk/cluster.tgz")
    (hazard,) = (each.hazard for each in case.summary.incidents if each.hazard)
    assert "node2" not in hazard
    assert "newer data of VM 111 on node1" in hazard
    checks = [remedy.text for finding in case.findings for remedy in finding.remedies if "missing data" in remedy.text]
    assert checks
    assert not [text for text in checks if "node2" in text]


def test_a_guest_that_ha_recovers_back_has_no_newer_data_to_lose_on_the_node_where_it_runs():
    cluster = ChangingCluster()
    cluster.add_guest(VMID, "gamma", "tank")
    cluster.add_job(VMID, "gamma", "beta")
    cluster.fence_gamma(VMID)
    formed = cluster.lose((("alpha", "gamma"), ("beta",)), 1700, quorate=("alpha", "gamma"))
    cluster.expire("beta", formed, 1696)
    cluster.fence_seen("alpha", "beta", formed, 1700, guest="vm:100", target="gamma")
    cluster.move_file(VMID, "gamma", 1825)
    analyzed = cluster.analyze()
    failovers = {finding.id for finding in analyzed.findings if finding.rule == "came-back-with-old-data"}
    assert not any(failovers.issubset(incident.findings) for incident in analyzed.incidents)
    hazards = " ".join(each.hazard for each in analyzed.summary.incidents)
    assert "any replication to beta overwrites them" in hazards
    assert "newer data of VM 100 on gamma" not in hazards


def test_the_writes_on_the_replica_stay_protected_after_the_return():
    case = returned_from_replica(("gamma", 300), ("gamma", 1800)).analyze()
    assert [each.nodes for each in case.findings if each.rule == "came-back-with-old-data"] == [("gamma",)]


@pytest.mark.parametrize(
    ("refusals", "last_run", "is_intact"),
    [
        ([("gamma", 300), ("beta", 1502)], "failed", True),
        ([("gamma", 300), ("beta", 1502)], "unknown", False),
        ([("gamma", 1800)], "unknown", False),
        ([("gamma", 300), ("gamma", 1800)], "succeeded", False),
    ],
)
def test_the_original_disks_are_intact_only_if_no_run_can_have_succeeded(refusals, last_run, is_intact):
    cluster = returned_from_replica(*refusals)
    if last_run != "unknown":
        cluster.replicate(VMID, "beta", 1500)
    if last_run == "failed":
        path = "beta/var/log/pve/replicate/100-0"
        start = cluster.files[path].splitlines(keepends=True)[0]
        cluster.files[path] = start + start.replace("start replication job", "end replication job with error: failed")

    states = {
        state.state for state in cluster.analyze(rules=False).history.intervals if state.subject == "guest:vm:100@beta"
    }
    assert states & {"ran_on_replica", "restored"} == {"ran_on_replica" if is_intact else "restored"}
