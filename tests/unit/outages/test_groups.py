"""Outages are one event if they overlap and one needs the other. The deepest is the main one."""

import pytest

from pveforensics.model import Cluster, History
from pveforensics.model.outages import Capability, Effect, Health, Observation, SeenIn
from pveforensics.outages.fold import fold_outages
from pveforensics.outages.groups import group_outages
from pveforensics.timebase import SECOND, Instant

HISTORY = History(Cluster(), guest_storages={"vm:100": ("nas",), "vm:101": ("local",)})


def out(capability, first_s, last_s, effect=Effect.DOWN):
    """Return the observations of something on the node oak that failed, and worked again unless `last_s` is None."""
    parsed = Capability.parse(capability)
    until_us = None if last_s is None else last_s * SECOND - 1
    start = Instant(first_s * SECOND)
    failure = Observation(
        parsed, start, effect, (), SeenIn.STATE, until_us=until_us, is_open=last_s is None, node="oak"
    )
    return (
        [failure]
        if last_s is None
        else [failure, Observation(parsed, Instant(last_s * SECOND), None, (), SeenIn.STATE)]
    )


def groups_of(*outages):
    """Return the main outage of each group, with the number of its outages."""
    groups = group_outages(fold_outages(seen for outage in outages for seen in outage), HISTORY)
    return [(str(group.main.capability) if group.main else None, len(group.outages)) for group in groups]


@pytest.mark.parametrize(
    ("cause", "effect"),
    [
        ("present@oak", "running:vm:101"),
        ("reachable@oak", "storage:nas@oak"),
        ("reachable@oak", "quorum@oak"),
        ("storage:nas@oak", "unpaused:vm:100"),
        ("storage:nas@oak", "web@oak"),
        ("service:pve-cluster@oak", "service:pvestatd@oak"),
    ],
)
def test_what_was_needed_is_the_main_outage_although_its_effect_was_noticed_first(cause, effect):
    assert groups_of(out(effect, 995, 1400), out(cause, 1000, 1300)) == [(cause, 2)]


@pytest.mark.parametrize(
    ("one", "other"),
    [
        ("storage:nas@oak", "unpaused:vm:101"),
        ("space:nas@oak", "web@oak"),
        ("service:pveproxy@oak", "running:vm:100"),
        ("running:vm:100", "running:vm:101"),
        ("running:vm:100", "backup:vm:100:nas"),
    ],
)
def test_outages_that_only_overlap_stay_apart(one, other):
    assert groups_of(out(one, 1000, 1300), out(other, 1100, 1900)) == [(one, 1), (other, 1)]


@pytest.mark.parametrize(
    ("storage", "web_fails_s", "sizes"), [("nas", 1020, [1, 2]), ("nas", 990, [3]), ("local", 1020, [3])]
)
def test_a_storage_is_no_part_of_an_outage_that_pmxcfs_explains(storage, web_fails_s, sizes):
    stall = out(f"io:{storage}@oak", 100, None)
    groups = groups_of(stall, out("service:pve-cluster@oak", 1000, 1300), out("web@oak", web_fails_s, 1300))
    assert [size for _, size in groups] == sizes


def test_an_effect_after_the_recovery_is_another_event():
    assert len(groups_of(out("storage:nas@oak", 1000, 1300), out("unpaused:vm:100", 2000, 2300))) == 2


def test_an_interruption_of_seconds_stopped_nothing_unless_it_stopped_a_guest():
    assert groups_of(out("qdevice@oak", 1000, 1008)) == [(None, 1)]
    assert groups_of(out("running:vm:100", 1000, 1008)) == [("running:vm:100", 1)]


def test_the_newest_decisive_observation_gives_the_health():
    job = Capability.parse("job:100-0")
    repaired = out("job:100-0", 1000, 1300)
    error = Observation(job, Instant(2000 * SECOND), Effect.FAILING)
    assert fold_outages(repaired).health(job, 1000 * SECOND) is Health.WORKING
    assert fold_outages(repaired).health(job, 1500 * SECOND) is Health.UNKNOWN
    assert fold_outages([*repaired, error]).health(job, 1000 * SECOND) is Health.UNKNOWN
    assert fold_outages([*repaired, *out("job:100-0", 2000, None)]).health(job, 1000 * SECOND) is Health.FAILING


def test_guests_that_hang_together_on_one_node_are_one_event():
    assert groups_of(out("unpaused:vm:100", 1000, 1300), out("unpaused:vm:101", 1005, 1310)) == [("unpaused:vm:100", 2)]
