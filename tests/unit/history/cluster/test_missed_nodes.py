"""Nodes that the others miss, in whatever a status command prints."""

from __future__ import annotations

import pytest
from msgspec.structs import replace

from pveforensics.history.cluster import membership
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Cluster, Member, Snapshot, Timeline
from pveforensics.sources.readings import NodeNames

MEMBERS = tuple(Member(name, number) for number, name in enumerate(("alpha", "beta", "gamma"), 1))
TWO = ({"nodeid": "2", "name": "beta"}, {"nodeid": "3", "name": "gamma"})


def missed(kind, fields, *rows):
    timeline = Timeline((), snapshots=(Snapshot(kind, "beta", None, fields, rows),))
    view = TimelineIndex(timeline, NodeNames(("alpha", "beta", "gamma"), frozenset(), {}), Cluster("lab", MEMBERS))
    return [each.subject for each in membership.track(view) if each.state == "missed"]


@pytest.mark.parametrize(
    ("kind", "fields", "rows"),
    [
        ("cluster_status", {"quorate": "yes"}, ({"name": "alpha", "online": "no"}, {"name": "beta", "online": "yes"})),
        ("node_list", {}, ({"name": "alpha", "online": "no"},)),
        ("quorum_status", {"quorate": "yes", "total": "2", "expected_votes": "3"}, TWO),
        ("ha_status", {"quorate": "yes"}, ({"type": "service", "node": "alpha", "status": "fence"},)),
    ],
)
def test_a_node_that_is_not_there_is_missed(kind, fields, rows):
    assert missed(kind, fields, *rows) == ["node:alpha"]
    assert not missed(kind, {**fields, "quorate": "no"}, *rows)


def test_a_vote_removed_by_configuration_is_not_a_missing_node():
    assert not missed("quorum_status", {"quorate": "yes", "total": "2", "expected_votes": "2"}, *TWO)


def test_without_a_configuration_the_votes_show_a_missing_node_and_an_earlier_status_names_it():
    rows = tuple({"nodeid": str(number), "votes": "1", "name": f"192.0.2.{number}"} for number in (1, 2, 3))
    whole = Snapshot("quorum_status", "beta", None, {"quorate": "yes", "total": "3", "expected_votes": "3"}, rows)
    short = Snapshot("quorum_status", "beta", None, {"quorate": "yes", "total": "2", "expected_votes": "3"}, rows[1:])

    def found(*dumps):
        view = TimelineIndex(Timeline((), snapshots=dumps), NodeNames(("beta",), frozenset(), {}), Cluster())
        return [(each.subject, each.state) for each in membership.track(view)]

    assert found(short) == [("node:beta", "short_of_votes")]
    assert found(whole, short) == [("node:192.0.2.1", "missed")]
    assert found(short, whole) == []
    device = {"nodeid": "0", "votes": "0", "name": "Qdevice"}
    assert found(replace(short, rows=(*rows[1:], device))) == []
