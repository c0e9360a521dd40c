"""Clusters are identified by their machines, and by their configuration only where machine IDs decide nothing."""

import pytest

from pveforensics.compare.identity import ClusterIdentity, NodeIdentity, same_cluster


def cluster(ids, name="prod", network="192.0.2"):
    """Return a cluster with one node for each letter, which is its machine ID. A node with `-` has none."""
    nodes = (
        NodeIdentity(f"pve{number}", number, (f"{network}.{number}",) if network else (), letter.strip("-"))
        for number, letter in enumerate(ids, 1)
    )
    return ClusterIdentity(name, tuple(nodes))


@pytest.mark.parametrize(
    ("first", "second", "sure", "why"),
    [
        (cluster("abc"), cluster("abc"), 1, "All 3 machine IDs"),
        (cluster("abc"), cluster("axy", network="198.51.100"), 1, "1 of 3"),
        (cluster("abcd"), cluster("abxy", name="main"), 1, "names differ"),
        (cluster("abc"), cluster("a--", name="lab"), 0, "Only 1 of 3"),
        (cluster("abc"), cluster("xyz"), 0, "different machine IDs"),
        (cluster("aaa"), cluster("aaa"), 0.8, "addresses match"),
        (cluster("aaa"), cluster("a--", network="198.51.100"), 0, "addresses differ"),
        (cluster("a--"), cluster("-b-"), 0.8, "addresses match"),
        (cluster("---"), cluster("---", name="lab"), 0, "names differ"),
        (cluster("---"), cluster("----"), 0, "node names differ"),
        (cluster("---", network=""), cluster("---", network=""), 0, "no corosync addresses"),
    ],
)
def test_same_cluster(first, second, sure, why):
    for match in (same_cluster(first, second), same_cluster(second, first)):
        assert (match.same, match.sure) == (sure > 0, sure)
        assert why in match.why
    assert not sure or first.machine_ids & second.machine_ids or first.configuration_key == second.configuration_key
