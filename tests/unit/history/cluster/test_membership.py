import pytest
from factory import NAMES, event, isolation, naming, quiet_start, spans, timeline, view
from msgspec.structs import replace

from pveforensics.history.cluster import membership
from pveforensics.index.rings import orderly_leaves, ring_memberships
from pveforensics.index.timeline_index import index_timeline
from pveforensics.model import Event


def test_isolated_node_is_unreachable_for_the_others():
    found = membership.track(view(isolation(3)))
    [(start, end, fields)] = spans(found, "node:gamma", "unreachable")
    assert (start, end) == (107.8, 144)
    assert (fields["manner"], fields["seen_by"], fields["side"]) == ("vanished", "alpha beta", "quorate")


def test_the_view_of_an_isolated_node_on_its_peers_is_marked_as_its_own():
    found = membership.track(view({"gamma": isolation(3)["gamma"]}))
    assert [f["side"] for _, _, f in spans(found, "node:alpha", "unreachable")] == ["inquorate"]


def test_clean_leave():
    log = [
        *quiet_start(1),
        (50, "announced 2"),
        (50, "sync_members 1 3"),
        (50, "sync_left 2"),
        (50, "ring 1.d left 2"),
        (50, "members 1 3"),
    ]
    log += [(80, "sync_members 1 2 3"), (80, "ring 1.11 joined 2"), (80, "members 1 2 3")]
    [(start, end, fields)] = spans(membership.track(view({"alpha": log})), "node:beta", "unreachable")
    assert (start, end, fields["manner"]) == (50, 80, "clean")


def test_announced_node_left_in_order_even_if_its_leave_message_was_missed():
    log = [*quiet_start(1), (50, "announced 2"), (50.1, "ring 1.d left 2"), (50.1, "unheard 2")]
    assert spans(membership.track(view({"alpha": log})), "node:beta", "unreachable")[0][2]["manner"] == "clean"


def test_leave_by_signal_is_clean_without_an_announcement():
    log = [*quiet_start(1), (50, "ring 1.d left 2"), (50.1, "members 1 3"), (51, "down 2 0")]
    assert [node for node, _ in orderly_leaves(view({"alpha": log}))] == ["beta"]


@pytest.mark.parametrize(
    ("changes", "is_clean"),
    [
        ([(39, "down 2 0"), (39, "down 2 1")], False),
        ([(15, "down 2 1"), (44, "down 2 0")], False),
        ([(39, "down 2 0"), (39, "down 3 1")], True),
        ([(20, "down 2 1"), (25, "up 2 1"), (39, "down 2 0")], True),
    ],
)
def test_a_node_that_had_lost_all_links_did_not_leave_cleanly(changes, is_clean):
    log = [*quiet_start(1), *changes, (50, "ring 1.d left 2")]
    assert bool(orderly_leaves(view({"alpha": log}))) == is_clean


@pytest.mark.parametrize(("later", "end"), [([], 90), ([(200, "down 1 0")], None)])
def test_a_join_ends_a_loss_unless_another_log_continues_without_it(later, end):
    loss = [(50, "ring 1.d left 3"), (50, "unheard 3")]
    found = membership.track(view({"alpha": [*loss, (90, "ring 1.11 joined 3")], "beta": [*loss, *later]}))
    assert [span[:2] for span in spans(found, "node:gamma", "unreachable")] == [(50, end)]


def test_wrapped_member_list_is_one_list():
    log = [
        (9, "sync_members 1 2\\"),
        (9, "sync_members 3"),
        (9, "ring 1.9 joined 2 3"),
        (9, "members 1 2\\"),
        (9, "members 3"),
    ]
    [ring] = ring_memberships(view({"alpha": log}), "alpha")
    assert ring.members == NAMES[:3]


def test_ring_without_lists_follows_from_who_joined_and_left():
    log = [(9, "members 1 2 3"), (50, "ring 1.d left 3"), (50, "unheard 3"), (90, "ring 1.11 joined 3")]
    assert [ring.members for ring in ring_memberships(view({"alpha": log}), "alpha")] == [
        NAMES[:3],
        NAMES[:2],
        NAMES[:3],
    ]


def test_a_member_list_logged_long_after_the_ring_formed_belongs_to_it():
    log = [(9, "sync_members 1"), (9, "sync_left 2"), (9, "ring 1.d left 2"), (13, "members 1")]
    assert len(ring_memberships(view({"alpha": log}), "alpha")) == 1


def test_unknown_ids_are_named_by_number_and_a_nodes_own_id_is_learned_from_its_lists():
    logs = {
        "alpha": [
            (0, "sync_members 7"),
            (0, "ring 7.5 joined 7"),
            (3, "sync_members 7 8"),
            (3, "ring 7.9 joined 8"),
            (9, "down 8 0"),
        ]
    }
    seen = view(logs, conf=False, named=False)
    assert ring_memberships(seen, "alpha")[-1].members == ("alpha", "node8")


def test_the_one_id_that_left_is_that_of_the_node_that_was_removed():
    events = (
        *timeline({"alpha": [(50, "ring 1.d left 9")]}).events,
        Event("change.node_removed", "alpha", None, {"node": "omega"}),
    )
    seen = index_timeline(replace(timeline({}), events=events), naming(["alpha"]))
    assert seen.resolve("9") == "omega"


def test_a_node_that_alone_never_comes_back_was_gone_and_not_the_way_to_it():
    lonely = [
        (1, "ring 1.5 joined 1 2 3"),
        (1, "members 1 2 3"),
        (40, "ring 1.9 left 2"),
        (40, "members 1 3"),
        (50, "ring 1.d left 3"),
        (50, "unheard 3"),
        (50, "members 1"),
    ]
    for back, side in (
        (((90, "ring 1.11 joined 2"), (90, "members 1 2")), "quorate"),
        (((90, "ring 1.11 joined 2 3"), (90, "members 1 2 3")), "inquorate"),
    ):
        found = spans(membership.track(view({"alpha": [*lonely, *back]})), "node:gamma", "unreachable")
        assert [fields["side"] for _, _, fields in found] == [side]


def test_pmxcfs_lists_its_own_process_next_to_the_node_id():
    logs = {name: [(3, "sync_members 1 2"), (4, "pmembers 1/38, 2/37")] for name in ("alpha", "beta")}
    seen = timeline(logs)
    pids = {"alpha": 37, "beta": 38}
    events = tuple(
        replace(each, evidence=(replace(each.evidence[0], text=f"{each.node} pmxcfs[{pids[each.node]}]: members"),))
        for each in seen.events
    )
    found = index_timeline(replace(seen, events=events), naming(logs, named=False))
    assert [found.resolve(number) for number in ("1", "2")] == ["beta", "alpha"]


def test_pmxcfs_lists_serve_where_corosync_is_silent():
    log = [(1, "pmembers 1/38, 2/37, 3/38"), (60, "pmembers 1/38, 2/37"), (90, "pmembers 1/38, 2/37, 3/39")]
    [(start, end, fields)] = spans(membership.track(view({"alpha": log})), "node:gamma", "unreachable")
    assert (start, end, fields["manner"]) == (60, 90, "unknown")


def test_views_end_with_the_reporters_own_stop():
    log = [*quiet_start(1), (50, "ring 1.d left 3"), (50, "unheard 3"), (70, "announced 1")]
    assert spans(membership.track(view({"alpha": log})), "node:gamma", "unreachable")[0][1] == 70


def test_corosync_lifecycle():
    log = [*quiet_start(1), (50, "announced 1"), (51, "stopped"), (80, "started"), (83, "gained")]
    found = membership.track(view({"alpha": log}))
    assert [(s, e, f["ended"]) for s, e, f in spans(found, "service:corosync@alpha", "running")] == [
        (0, 50, "clean"),
        (80, None, ""),
    ]
    assert [(s, e, f["ended"]) for s, e, f in spans(found, "service:corosync@alpha", "down")] == [(50, 80, "clean")]


def test_corosync_counts_as_running_from_the_first_line_that_shows_it():
    found = membership.track(view({"alpha": [*quiet_start(1), (51, "stopped"), (300, "members 1 2 3")]}))
    assert [end for _, end, _ in spans(found, "service:corosync@alpha", "down")] == [300]


def test_crash_by_the_units_word():
    found = membership.track(view({"alpha": [*quiet_start(1), (50, "failed_unit"), (60, "started")]}))
    assert [(s, e, f["ended"]) for s, e, f in spans(found, "service:corosync@alpha", "down")] == [(50, 60, "crash")]


def test_a_start_in_the_second_of_the_crash_comes_after_it():
    found = membership.track(
        view({"alpha": [*quiet_start(1), (50, "failed_unit"), (50, "started"), (51, "members 1 2 3")]})
    )
    assert [(s, e, f["ended"]) for s, e, f in spans(found, "service:corosync@alpha", "down")] == [(50, 50, "crash")]


def test_failure_of_another_unit_is_not_corosyncs():
    other = event("alpha", 50, "failed_unit")
    assert other.signature == "corosync.unit_failed"
    log = [*quiet_start(1), (50, "nicdown")]
    assert not spans(membership.track(view({"alpha": log})), "service:corosync@alpha", "down")


def test_crash_by_the_units_word_in_a_log_without_a_line_of_corosync():
    found = membership.track(view({"alpha": [(50, "failed_unit"), (50.2, "failed_unit"), (51, "cut")]}))
    ((start, end, fields),) = spans(found, "service:corosync@alpha", "down")
    assert (start, end, fields["ended"]) == (50, None, "crash")
