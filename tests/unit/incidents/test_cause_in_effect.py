"""Being close in time is not being the cause, for failures and for changes."""

import pytest
from support.shared_cases import recording_case

from pveforensics.incidents.causes.candidate_changes import ChangeIndex
from pveforensics.incidents.health import is_shown_working
from pveforensics.incidents.linking import order_incidents
from pveforensics.incidents.linking.links import units_of
from pveforensics.model import AtEnd, Cause, Change, Cluster, Criticality, Ending, Finding, History, Interval
from pveforensics.outages.fold import outages_of
from pveforensics.rulepack import load_pack
from pveforensics.timebase import SECOND, Instant

PACK = load_pack(examples=False)
RULES = {rule.id: rule for rule in PACK.rules}


def at(second):
    return None if second is None else Instant((1_773_453_600 + second) * SECOND, 0)


def finding(rule, start, end=None, node="alpha", unit="", **more):
    more.setdefault("ending", Ending.OPEN if end is None else Ending.RECOVERY)
    more.update(start=at(start), end=at(end), course=RULES[rule].course, subject=unit and f"service:{unit}@{node}")
    criticality = Criticality.INFO if rule == "orderly-shutdown" else Criticality.HIGH
    return Finding(rule, RULES[rule].class_, criticality, 0.9, rule, "", (node,), traits=RULES[rule].traits, **more)


def quorate_at(second):
    return Interval("node:alpha", "inquorate", at(second - 5), at(second), {"closed_by": "gained"})


def are_joined(first, second, *others, states=()):
    incidents = order_incidents([first, second, *others], History(Cluster(), states), PACK.consequences)
    return any({first.id, second.id} <= set(incident.findings) for incident in incidents)


def are_linked(cause, effect, states=()):
    incidents = order_incidents([cause, effect], History(Cluster(), states), PACK.consequences)
    return any(incident.links for incident in incidents)


@pytest.mark.parametrize(
    ("cause", "effect", "shared"),
    [
        ("storage-offline", "backup-task-failed", {"storages": ("nas",)}),
        ("guest-locked", "task-failed", {"guests": ("vm:1",)}),
        ("lost-quorum", "self-fence", {}),
        ("cluster-split", "storage-offline", {}),
        ("retransmits-never-arrive", "storage-offline", {}),
    ],
)
def test_a_recovered_cause_explains_nothing_later(cause, effect, shared):
    recovered = finding(cause, 0, 100, **shared)
    assert are_joined(recovered, finding(effect, 90, **shared))
    assert not are_joined(recovered, finding(effect, 200, **shared))


@pytest.mark.parametrize(("reported_at", "is_joined"), [(380, True), (3600, False)])
def test_the_late_result_of_a_path_mtu_discovery_belongs_to_the_lost_messages(reported_at, is_joined):
    assert are_joined(finding("path-mtu", reported_at), finding("retransmits-never-arrive", 0, 300)) is is_joined


def test_a_quorum_loss_that_ended_in_a_reset_lasts_until_quorum_returns():
    lost, waiting = finding("lost-quorum", 0, 60, ending=Ending.INTERRUPTED), finding("start-without-quorum", 500)
    assert are_linked(lost, waiting)
    assert not are_linked(lost, waiting, states=(quorate_at(100),))
    assert not are_linked(finding("lost-quorum", 0, 100), waiting)


def test_a_crash_stays_in_effect_for_a_guest_that_is_still_down():
    crash, start = finding("boot-without-shutdown", 0, 60), finding("start-fails", 500, guests=("vm:1",))
    assert not are_joined(crash, start)
    assert are_joined(crash, start, states=(Interval("guest:vm:1", "down", at(0), None),))


def test_a_common_node_or_time_is_no_link():
    assert not are_joined(finding("storage-offline", 0), finding("pmxcfs-stopped", 30))
    assert not are_joined(finding("daemon-crashed", 0, unit="pvestatd"), finding("self-fence", 30))
    assert not are_joined(finding("boot-without-shutdown", 0), finding("lrm-dead", 200, node="beta"))
    assert not are_joined(finding("proxy-without-certificate", 0, 900), finding("orderly-shutdown", 100, 160))


def test_a_setting_does_not_join_two_outages():
    setting = finding("two-nodes-without-qdevice", None)
    old, new = (
        finding("lost-quorum", start, start + 60, causes=(Cause("configuration", 0.6),)) for start in (0, 90_000)
    )
    assert not are_joined(old, new, setting)
    assert are_joined(setting, new, old)


def test_a_reset_stays_recovered_whatever_the_state_of_its_node_at_the_end():
    away = Interval("node:alpha", "unreachable", at(0), at(100), {"closed_by": "joined"})
    outages = outages_of(History(Cluster(), (away,)))
    assert is_shown_working(finding("boot-without-shutdown", 0, 90), outages, AtEnd())
    assert not is_shown_working(finding("boot-without-shutdown", 500), outages, AtEnd())


@pytest.mark.parametrize(
    ("subject", "second", "is_candidate"),
    [
        ("file:/etc/pve/firewall/cluster.fw", -20, True),
        ("file:/etc/pve/firewall/cluster.fw", 20, False),
        ("file:/etc/pve/storage.cfg", -20, False),
        ("service:networking", -20, False),  # It was applied on another node.
        ("cluster:members", -20, True),
        ("cluster:members", -3600, False),
    ],
)
def test_a_change_is_a_candidate_only_for_what_it_touches(subject, second, is_candidate):
    history = History(Cluster(), changes=(Change(at(second), "beta", "it changed", subject=subject),))
    faults = [finding("node-cut-off", 0)]
    assert bool(ChangeIndex(history, faults).candidates_for(faults)) is is_candidate


def test_the_time_of_storage_cfg_does_not_explain_a_storage_that_stopped_responding():
    edit = Change(at(-20), "", "it changed", "config", subject="file:/etc/pve/storage.cfg")
    faults = [finding("storage-offline", 0, subject="storage:nas@alpha")]
    assert ChangeIndex(History(Cluster(), changes=(edit,)), faults).candidates_for(faults) == []


def test_a_crash_and_the_units_that_failed_in_the_next_boot_are_one_incident():
    case = recording_case("hosts-entry-half-repaired")
    (crash,) = (found for found in case.findings if found.rule == "boot-without-shutdown")
    (incident,) = (incident for incident in case.incidents if crash.id in incident.findings)
    units = {found.id: unit for found in case.findings if found.rule.startswith("daemon-") for unit in units_of(found)}
    dependents = ["pvestatd", "pve-firewall", "pve-ha-crm", "pve-ha-lrm", "pve-guests", "pvescheduler"]
    links = {(units.get(link.cause), units[link.effect]) for link in incident.links if link.effect in units}
    assert links == {("pve-cluster", unit) for unit in dependents}


def test_each_unit_recovers_with_its_own_start_and_the_cluster_setup_explains_nothing():
    case = recording_case("qemu-process-killed")
    (pvestatd,) = (found for found in case.findings if found.subject == "service:pvestatd@hv01")
    assert pvestatd.end.iso().startswith("2026-12-27T08:59:07")
    assert any(change.subject == "file:/etc/hosts" for change in case.history.changes)
    outages = [found for found in case.findings if found.criticality is Criticality.CATASTROPHIC]
    assert ChangeIndex(case.history, case.findings).candidates_for(outages) == []


@pytest.mark.parametrize(("stopped", "started", "has_recovered"), [(0, 60, True), (0, None, False), (500, 560, False)])
def test_an_oom_kill_is_over_when_its_victim_runs_again(stopped, started, has_recovered):
    killed = Interval("guest:vm:1", "down", at(stopped), at(started), {"state": "killed", "planned": "no"})
    outages = outages_of(History(Cluster(), (killed,)))
    assert is_shown_working(finding("out-of-memory", 0, 0, guests=("vm:1",)), outages, AtEnd()) is has_recovered
