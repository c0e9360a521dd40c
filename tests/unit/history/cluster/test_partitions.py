from factory import NAMES, isolation, quiet_start, seconds, view

from pveforensics.history.cluster import partitions, quorum


def parts(logs, **more):
    seen = view(logs, **more)
    found = partitions.find_partitions(seen, quorum.track(seen))
    return [
        (seconds(p.start), seconds(p.end), [(g.ring, g.nodes, g.votes, g.quorate) for g in p.groups]) for p in found
    ]


def test_split_and_merge():
    found = parts(isolation(3))
    assert [p for p in found if p[0] and 100 < p[0] < 150] == [
        (107.8, 144, [("1.11", ("alpha", "beta"), 2, True), ("3.11", ("gamma",), 1, False)]),
        (144, None, [("1.15", NAMES[:3], 3, True)]),
    ]


def test_nodes_without_a_log_are_placed_by_the_member_lists():
    found = parts({"alpha": isolation(3)["alpha"]})
    assert found[-2][2] == [("1.11", ("alpha", "beta"), 2, True)]
    assert found[-1][2] == [("1.15", NAMES[:3], 3, True)]


def test_stopped_node_is_in_no_group():
    log = [*quiet_start(1), (50, "announced 1"), (51, "stopped")]
    assert parts({"alpha": log})[-1][1] == 50


def test_a_node_whose_log_ends_with_its_stop_is_in_the_group_that_lists_it_later():
    leaves, comes = (
        [(50, "sync_members 1"), (50, "ring 1.d left 2")],
        [(90, "sync_members 1 2"), (90, "ring 1.11 joined 2")],
    )
    logs = {
        "alpha": [*quiet_start(1), *leaves, *comes],
        "beta": [*quiet_start(2), (49, "announced 2"), (50, "stopped")],
    }
    assert [groups[0][1] for _, _, groups in parts(logs, nodes=2)][-2:] == [("alpha",), ("alpha", "beta")]


def test_votes_decide_where_the_log_is_silent():
    log = [(50, "sync_members 1"), (50, "ring 1.d left 2 3")]
    assert parts({"alpha": log})[-1][2] == [("1.d", ("alpha",), 1, False)]
    assert parts({"alpha": log}, conf=False)[-1][2][0][3] is None


def test_a_node_whose_number_is_unknown_counts_once():
    log = [(50, "sync_members 1 2"), (50, "ring 1.d left 3")]
    assert parts({"alpha": log, "beta": log}, conf=False, named=False)[-1][2] == [("1.d", NAMES[:2], 2, None)]
    assert parts({"alpha": log}, conf=False, named=False)[-1][2] == [("1.d", ("node1", "node2"), 2, None)]


def test_beliefs_of_the_isolated_node():
    seen = view(isolation(3))
    held = [b for b in partitions.find_beliefs(seen, quorum.track(seen)) if b.node == "gamma"]
    told = [(round(seconds(b.start)), b.quorate, b.members) for b in held if b.start and seconds(b.start) > 3]
    assert told == [(108, False, ("gamma",)), (144, True, NAMES[:3])]
