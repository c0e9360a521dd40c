"""Partitions, quorum and lost storages follow votequorum, qnetd and the subnets of the links."""

import pytest
from msgspec.structs import replace
from support.bundles.whatif_clusters import STORAGE_CFG, SampleCluster

from pveforensics.whatif.connectivity import ConnectivityDoubtKind, StorageLossCause
from pveforensics.whatif.failures import parse_failures, read_failure
from pveforensics.whatif.partitions import partition_cluster

ON_LINK_0 = "10.0.10.5"
TIE_BREAKER = {"auto_tie_breaker": 1}
CEPH_ON_NODES = "rbd: ceph\n\tpool vms\n\tcontent images\n"


def play(state, failures):
    return partition_cluster(state, parse_failures(state, failures.split()))


def letters(nodes):
    return "".join(sorted(nodes))


def doubt_kinds(connectivity):
    return [doubt.kind for doubt in connectivity.doubts]


def losses(connectivity):
    return {
        (node, storage): loss.cause
        for node, lost in connectivity.lost_storages.items()
        for storage, loss in lost.items()
    }


@pytest.fixture
def build(tmp_path):
    """Return a function that builds a cluster with one node for each letter."""
    return lambda nodes, **options: SampleCluster(nodes=tuple(nodes), **options).state(tmp_path)


@pytest.mark.parametrize(
    ("nodes", "options", "quorate_after"),
    [
        ("abc", {}, {"node:a": "bc", "cut:a": "bc", "link:0@a": "bc", "link:0": "", "reboot:a node:b": ""}),
        ("abc", {"links": 2}, {"link:0": "abc", "link:0 link:1": "", "link:0 link:1@c": "ab"}),
        ("abc", {"offline": ("c",)}, {"storage:nas": "ab", "reboot:a": ""}),
        ("abc", {"votes": {"a": 3}}, {"node:a": "", "cut:a": "a", "link:0": "a"}),
        ("abc", {"quorum": {"expected_votes": 1}}, {"cut:a": "bc"}),
        ("ab", {}, {"node:a": ""}),
        ("ab", {"quorum": {"two_node": 1}}, {"node:a": "b", "link:0": "ab"}),
        ("abc", {"quorum": {"two_node": 1}}, {"cut:a": "abc"}),
        ("ab", {"quorum": {"two_node": 1, **TIE_BREAKER}}, {"link:0": "a", "node:a": ""}),
        ("abcd", {"quorum": TIE_BREAKER}, {"node:c node:d": "ab", "node:a node:b": "", "reboot:a node:d": "bc"}),
        (
            "abcd",
            {"quorum": {**TIE_BREAKER, "auto_tie_breaker_node": "4 3"}},
            {"cut:a cut:d": "", "reboot:d cut:a": "bc"},
        ),
        ("abc", {"quorum": TIE_BREAKER}, {"reboot:c node:b": ""}),
        ("abc", {"quorum": {**TIE_BREAKER, "wait_for_all": 1}}, {"reboot:c node:b": "a", "cut:a": "bc"}),
        ("abcde", {"quorum": {"last_man_standing": 1}}, {"reboot:a reboot:b node:c": "de", "node:a node:b node:c": ""}),
        (
            "ab",
            {"qdevice": "ffsplit"},
            {"node:a": "b", "cut:a": "b", "link:0": "a", "qdevice": "ab", "qdevice node:a": ""},
        ),
        ("ab", {"qdevice": "ffsplit", "qdevice_host": ON_LINK_0}, {"link:0": "", "link:0@a": "b"}),
        ("abcd", {"qdevice": "ffsplit"}, {"node:a node:b": "cd", "link:0": "", "node:a node:b node:c": ""}),
        ("abcd", {"qdevice": "ffsplit", "qdevice_host": ON_LINK_0, "links": 2}, {"node:a node:b link:0@c": "d"}),
        ("abc", {"qdevice": "lms"}, {"node:a node:b": "c", "qdevice": "abc", "qdevice node:a": "", "link:0@a": "bc"}),
        ("abc", {"qdevice": "lms"}, {"link:0": "a", "link:0 node:a": "b", "reboot:a qdevice": ""}),
        ("abc", {"qdevice": "lms", "quorum": {"wait_for_all": 1}}, {"reboot:a qdevice": "bc"}),
    ],
)
def test_who_keeps_quorum(build, nodes, options, quorate_after):
    state = build(nodes, **options)
    results = {failures: play(state, failures) for failures in quorate_after}
    assert {failures: letters(result.quorate) for failures, result in results.items()} == quorate_after
    assert not any(result.undecided for result in results.values())


def test_the_votes_of_each_partition(build):
    result = play(build("ab", qdevice="ffsplit"), "link:0")
    assert (result.expected_votes, result.needed_votes) == (3, 2)
    assert [(each.nodes, each.votes, each.qdevice_votes, each.by_tie_breaker) for each in result.partitions] == [
        (("a",), 2, 1, True),
        (("b",), 1, 0, False),
    ]


def test_nodes_that_were_shut_down_have_no_vote(build):
    result = play(build("abc"), "node:a shutdown:b")
    assert (letters(result.down), letters(result.inquorate)) == ("ab", "c")


@pytest.mark.parametrize(("tie_breaker", "winner"), [("lowest", "a"), ("highest", "b"), ("2", "b"), ("7", "")])
def test_the_tie_breaker_of_the_qdevice(build, tie_breaker, winner):
    state = build("ab", qdevice="ffsplit")
    state = replace(state, qdevice=replace(state.qdevice, tie_breaker=tie_breaker))
    assert letters(play(state, "link:0").quorate) == winner


def test_heuristics_leave_only_a_contested_vote_open(build):
    state = build("ab", qdevice="ffsplit")
    state = replace(state, qdevice=replace(state.qdevice, has_heuristics=True))
    split = play(state, "link:0")
    assert (letters(split.undecided), doubt_kinds(split)) == ("ab", [ConnectivityDoubtKind.QDEVICE_HEURISTICS])
    assert letters(play(state, "node:a").quorate) == "b"


def test_an_unresolved_qdevice_may_be_behind_the_link(build):
    result = play(build("ab", qdevice="ffsplit", qdevice_host="qnetd.example"), "link:0")
    assert (letters(result.undecided), letters(result.inquorate)) == ("a", "b")
    assert ConnectivityDoubtKind.QDEVICE_ROUTE in doubt_kinds(result)


def test_a_routed_qdevice_counts_but_is_doubted(build):
    result = play(build("ab", qdevice="ffsplit", qdevice_host="192.0.2.5"), "link:0")
    assert (letters(result.quorate), doubt_kinds(result)) == ("a", [ConnectivityDoubtKind.QDEVICE_ROUTE])


def test_another_node_shows_the_subnet_of_a_link(build):
    state = build("ab", qdevice="ffsplit", qdevice_host=ON_LINK_0, files={"a/etc/network/interfaces": None})
    assert letters(play(state, "link:0").inquorate) == "ab"


def test_two_nodes_without_a_common_link_leave_the_membership_open(build):
    result = play(build("abcde", links=2), "link:0@a link:1@b")
    assert (letters(result.quorate), letters(result.undecided)) == ("cde", "ab")
    assert result.doubts[0].kind is ConnectivityDoubtKind.PARTIAL_MESH


def test_a_second_link_may_share_hardware(build):
    assert doubt_kinds(play(build("abc", links=2), "link:0")) == [ConnectivityDoubtKind.SHARED_HARDWARE]


def test_a_storage_is_lost_with_the_link_in_whose_subnet_its_server_is(build):
    state = build("abc", links=2, storages=STORAGE_CFG.replace("10.0.2.2", ON_LINK_0))
    assert losses(play(state, "link:0@a")) == {("a", "nas"): StorageLossCause.LINK}
    assert set(play(state, "link:0").lost_storages) == set("abc")
    assert losses(play(state, "link:1 cut:a")) == {}


def test_a_server_with_an_unresolved_name_is_a_doubt(build):
    result = play(build("abc", storages=STORAGE_CFG.replace("10.0.2.2", "nas.example")), "link:0")
    assert (losses(result), doubt_kinds(result)) == ({}, [ConnectivityDoubtKind.STORAGE_ROUTE])


def test_a_failed_storage_takes_those_on_top_of_it_from_the_nodes_that_use_them(build):
    storages = (
        "iscsi: san\n\tportal 10.0.2.3\n\ttarget iqn.2026-01.example:san\n\tnodes a,b\n\n"
        "lvm: vms\n\tvgname vms\n\tbase san:0.0.0.scsi-1\n\tshared 1\n\tnodes a,b\n"
    )
    result = play(build("abc", storages=storages), "storage:san node:b")
    assert losses(result) == {("a", "san"): StorageLossCause.FAILED, ("a", "vms"): StorageLossCause.FAILED}


def test_ceph_on_the_nodes_survives_the_loss_of_one_node_and_is_open_after_two(build):
    state = build("abcde", storages=CEPH_ON_NODES)
    one_cut = play(state, "cut:a")
    assert (losses(one_cut), one_cut.doubts) == ({("a", "ceph"): StorageLossCause.CEPH_MONITORS}, ())
    (doubt,) = play(state, "cut:a reboot:b").doubts
    assert (doubt.kind, doubt.nodes) == (ConnectivityDoubtKind.CEPH_ON_NODES, ("a", "b"))


def test_a_failure_is_read_back_from_its_notation(build):
    notations = ("node:a", "cut:b", "shutdown:a", "link:0", "link:0@b", "qdevice")
    assert tuple(map(read_failure, notations)) == parse_failures(build("ab", qdevice="ffsplit"), notations)
