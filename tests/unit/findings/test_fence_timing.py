"""The fencing timing check compares the logged times with those expected for the cluster's size and token timeout."""

import pytest

from pveforensics.findings.fence_timing import TokenTimeout, add_fence_timing
from pveforensics.history.network.carriers import CarrierLoss, Carriers
from pveforensics.model import Cluster, Criticality, Event, Facts, Finding, History, Interval, Member
from pveforensics.timebase import SECOND, Instant

HOUR = 1_780_000_000 * SECOND
NAMES = tuple(f"pve{number}" for number in range(1, 40))


def at(seconds, error=0.0):
    return Instant(HOUR + round(seconds * SECOND), round(error * SECOND))


def cluster(nodes, **more):
    return Cluster("demo", tuple(Member(name, k) for k, name in enumerate(NAMES[:nodes], 1)), **more)


def facts(*events, intervals=(), nodes=3, **more):
    return Facts(tuple(events), History(cluster(nodes, **more), tuple(intervals)), nodes=NAMES[:nodes])


def event(kind, when, node="pve1", **fields):
    return Event(kind, node, at(when), fields)


def fencing(node="pve1", start=70, **more):
    return Finding(
        "self-fence",
        more.pop("class_", "fencing"),
        Criticality.CATASTROPHIC,
        0.9,
        "",
        "",
        (node,),
        start=at(start),
        **more,
    )


def loss(interface, when, **more):
    return CarrierLoss(interface, at(when), event("nic_link_down", when), **more)


def steps(finding, known, losses=()):
    timed = add_fence_timing((finding,), known, lambda _: Carriers(losses))
    return {measure.step: measure for measure in timed[0].stopwatch}


LOST_NIC = (loss("eno1", 0),)


@pytest.mark.parametrize(
    ("nodes", "more", "token", "formed"),
    [
        (2, {"token_ms": 3000}, 3.0, 6.6),
        (3, {"token_ms": 3000}, 3.65, 8.03),
        (5, {"token_ms": 3000}, 4.95, 10.89),
        (32, {"token_ms": 3000}, 22.5, 49.5),
        (3, {"token_ms": 3000, "token_coefficient_ms": 125}, 3.125, 6.875),
        (3, {"token_ms": 1000}, 1.65, 3.63),
    ],
)
def test_the_token_grows_with_the_cluster_and_a_membership_takes_token_and_consensus(nodes, more, token, formed):
    told = TokenTimeout(facts(nodes=nodes, **more))
    assert told.low == told.high == pytest.approx(token)
    assert told.new_ring[0] == pytest.approx(formed, abs=0.01)


def test_corosyncs_own_word_goes_before_the_configuration():
    told = TokenTimeout(facts(event("totem_token_lost", 0, token_ms="4950"), token_ms=3000))
    assert (told.low, told.high) == (4.95, 4.95)


def test_without_any_word_both_defaults_hold():
    told = TokenTimeout(facts())
    assert (told.low, told.high) == (1.65, 3.65)


@pytest.mark.parametrize(
    ("nodes", "expected"), [(2, (43, 53)), (3, (42, 52)), (4, (41, 51)), (5, (39, 49)), (16, (23, 33)), (32, (0, 10))]
)
def test_the_time_to_expiry_shrinks_as_the_cluster_grows(nodes, expected):
    measure = steps(fencing(), facts(nodes=nodes, token_ms=3000))["Quorum loss to watchdog expiry"]
    assert measure.expected_s == pytest.approx(expected, abs=1)
    assert measure.measured_s is None


def fence_history(acknowledged=125, expired=56, last=58, master="", fence=70):
    claim = {"acknowledged": "yes", "to_unknown": at(18).iso(), "to_fence": at(fence).iso(), "master": "pve2"}
    intervals = [
        Interval("node:pve1", "inquorate", at(8), at(last), {"opened_by": "lost"}),
        Interval("node:pve1", "ended", at(last), at(170), {"manner": "unclean"}),
        Interval("node:pve1", "fence_claimed", at(18), at(acknowledged), claim),
    ]
    if master:
        intervals.append(Interval("ha:master", master, None, None))
    events = (
        event("knet_link_down", 1.5),
        event("totem_token_warning", 2.74),
        event("totem_membership_changed", 8.03),
        event("watchdog_about_to_expire", expired - 10),
        event("watchdog_expired", expired),
    )
    return facts(*events, intervals=intervals, token_ms=3000)


def test_a_fence_by_the_book_is_measured_step_by_step_without_remarks():
    told = steps(fencing(), fence_history(), LOST_NIC)
    assert told["NIC link down to new membership"].measured_s == 8.0
    assert told["Quorum loss to watchdog expiry"].measured_s == 48.0
    assert told["Watchdog warning to expiry"].measured_s == 10.0
    assert told["Watchdog expiry to last log line"].measured_s == 2.0
    assert told["HA node state unknown to fence"].measured_s == 52.0
    assert told["NIC link down to fence acknowledged"].measured_s == 125.0
    assert not any("clock" in measure.note for measure in told.values())


@pytest.mark.parametrize(
    ("losses", "measured_s"),
    [
        ([loss("eno1", -30, bond="bond0"), loss("eno2", 0, bond="bond0"), loss("bond0", 0, is_bond=True)], 8.0),
        ([loss("eno3", -30), loss("eno4", 0)], 8.0),
        ([loss("eno1", 0, bond="bond0")], None),
        ([loss("eno1", -30, end=at(-25))], None),
        ([loss("eno1", -3000)], None),
    ],
    ids=["bond", "two links", "redundant port", "earlier flap", "old loss"],
)
def test_a_fence_is_timed_from_the_loss_that_cut_off_its_node(losses, measured_s):
    assert steps(fencing(), fence_history(), losses)["NIC link down to new membership"].measured_s == measured_s


def test_a_fenced_masters_own_lock_runs_out_first():
    assert steps(fencing(), fence_history(acknowledged=185, master="pve1"), LOST_NIC)[
        "NIC link down to fence acknowledged"
    ].expected_s == (
        180,
        190,
    )
    assert steps(fencing(), fence_history(master="pve2"), LOST_NIC)[
        "NIC link down to fence acknowledged"
    ].expected_s == (
        110,
        130,
    )


def test_a_deviation_is_measured_without_speculation():
    step = steps(fencing(), fence_history(acknowledged=75), LOST_NIC)["NIC link down to fence acknowledged"]
    assert (step.measured_s, step.note) == (75.0, "")


def test_the_rejoin_of_another_node_is_not_taken_for_the_loss_of_the_fenced_one():
    intervals = [
        Interval("node:pve1", "unreachable", at(0), None, {"manner": "vanished"}),
        Interval("node:pve1", "fence_claimed", at(500), at(580), {"acknowledged": "yes"}),
    ]
    rings = [event("totem_membership_changed", when, "pve2") for when in (0, 490)]
    measured = steps(fencing(start=0), facts(*rings, intervals=intervals))
    assert measured["Membership loss to fence acknowledged"].measured_s == 580.0


def test_other_findings_and_findings_without_a_time_keep_their_peace():
    known = fence_history()
    other = fencing(class_="unclean_boot")
    undated = Finding("self-fence", "fencing", Criticality.HIGH, 0.5, "", "", ("pve1",))
    assert add_fence_timing((other,), known, lambda _: Carriers(())) == (other,)
    assert all(measure.measured_s is None for measure in steps(undated, known).values())


def test_the_death_of_a_watchdog_client_is_not_an_expiry():
    ended = Interval("node:pve1", "ended", at(71), None)
    told = steps(fencing(), facts(event("watchdog_client_died", 70), intervals=[ended]))
    assert told["Loss of the watchdog client to last log line"].measured_s == 1.0
    assert not any("expiry" in step for step in told)


def test_a_step_is_not_measured_between_the_logs_of_two_peers():
    gone = Interval("node:pve1", "unreachable", at(77), None, {"manner": "vanished"})
    peers = (("pve2", 70), ("pve3", 70.9))
    links = [event("knet_link_down", second, node) for node, second in peers]
    warnings = [event("totem_token_warning", second + 1, node) for node, second in peers]
    told = steps(fencing(), facts(*links, *warnings, intervals=[gone]))
    assert told["Corosync link down to token warning on another node"].measured_s == 1.0
