"""Votes and quorum: which configuration counts, and which nodes could be quorate together (man votequorum.5)."""

from collections.abc import Collection
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.model import Cluster, Member, Snapshot, Timeline
from pveforensics.sources.readings import NodeNames


class QuorumByVotes(NamedTuple):
    """Whether votes make some nodes quorate (None: they do not decide); not `firm` where a flag depends on what was before."""

    quorate: bool | None
    firm: bool


UNDECIDED = QuorumByVotes(None, firm=False)


def votes_of(cluster: Cluster, nodes: Collection[str]) -> int:
    """The votes that these nodes bring; a node that the configuration does not name counts one."""
    votes = {member.name: member.votes for member in cluster.members}
    return sum(votes.get(node, 1) for node in nodes)


def needed_votes(expected: int, *, two_node: bool = False) -> int:
    """The votes that make a quorum of so many expected ones (corosync:exec/votequorum.c `calculate_quorum`)."""
    return 1 if two_node else expected // 2 + 1


def tie_breakers(cluster: Cluster, setting: str | None) -> frozenset[str] | None:
    """The nodes of which one decides an even split: `lowest` (the default), `highest`, or a list of ids; None if ids are unknown."""
    by_id = {member.nodeid: member.name for member in cluster.members if member.nodeid}
    if not by_id or len(by_id) < len(cluster.members):
        return None
    word = (setting or "lowest").strip().lower()
    if word in ("lowest", "highest"):
        return frozenset({by_id[min(by_id) if word == "lowest" else max(by_id)]})
    ids = word.split()
    if not all(each.isascii() and each.isdigit() and len(each) < 10 for each in ids):
        return None
    # the first one of the list that is still there decides; which that was, is not known here, unless it is one alone
    return frozenset({by_id.get(int(ids[0]), "")}) if len(ids) == 1 else None


def quorum_by_votes(
    cluster: Cluster, nodes: Collection[str], *, expected: int | None = None, breakers: frozenset[str] | None = None
) -> QuorumByVotes:
    """Whether these nodes, in one ring, can be quorate. `expected` stands for an expected-votes override (`pvecm expected`)."""
    votes = votes_of(cluster, nodes)
    total = expected if expected is not None else cluster.expected_votes
    if not nodes or (total is None and cluster.quorum is None):
        return UNDECIDED
    needed = cluster.quorum if expected is None else None
    if needed is None:
        needed = needed_votes(total or 0, two_node=cluster.two_node)
    if votes >= needed:
        return QuorumByVotes(
            True, firm=not cluster.wait_for_all
        )  # which counts only once all nodes have been seen together
    # a status dump names a device and not its votes: then they are not known
    if cluster.qdevice and (not cluster.qdevice_votes or votes + cluster.qdevice_votes >= needed):
        return UNDECIDED
    if cluster.auto_tie_breaker and total is not None and votes >= total // 2:
        if breakers is None:
            return UNDECIDED
        decides = bool(breakers & frozenset(nodes))
        if decides and 2 * votes < total:
            return UNDECIDED  # half of an odd number, less one half: it counts if so many had left before that nobody has more
        return QuorumByVotes(decides, firm=not decides and not cluster.last_man_standing)
    # with last_man_standing the expected votes follow the last quorate group
    return UNDECIDED if cluster.last_man_standing else QuorumByVotes(False, firm=True)


# --- the configuration -------------------------------------------------------------------------------

_FLAGS = {
    "qdevice": "Qdevice",
    "two_node": "2Node",
    "wait_for_all": "WaitForAll",
    "last_man_standing": "LastManStanding",
    "auto_tie_breaker": "AutoTieBreaker",
}
"""Settings of the quorum, and what status dumps call them."""


def choose_cluster_configuration(timeline: Timeline, naming: NodeNames) -> Cluster:
    """The cluster as its newest configuration says; without one as a status dump or the names say it, the votes None if none tells them."""
    if timeline.clusters:
        newest = max(timeline.clusters, key=lambda cluster: (cluster.config_version or -1, len(cluster.members)))
        return with_votes_counted(newest)
    dumps = [dump for dump in timeline.snapshots if "quorate" in dump.fields]
    members = tuple(Member(name, number) for number, name in sorted(naming.ids.items()))
    known = {member.name for member in members}
    members += tuple(Member(name) for name in naming.nodes if name not in known)
    if not dumps:
        return Cluster(members=members)
    dump = max(dumps, key=lambda dump: (number_in_dump(dump, "expected_votes") or 0, dump.at.us if dump.at else 0))
    expected, quorum, flags = (
        number_in_dump(dump, "expected_votes"),
        number_in_dump(dump, "quorum"),
        dump.fields.get("flags", "").split(),
    )
    stated = {field: True for field, flag in _FLAGS.items() if flag in flags}
    return with_votes_counted(
        Cluster(
            dump.fields.get("name", ""),
            members,
            expected_votes=expected,
            quorum=quorum,
            evidence=dump.evidence,
            **stated,
        )
    )


def with_votes_counted(cluster: Cluster) -> Cluster:
    """The cluster with expected votes and quorum filled in as votequorum counts them (corosync:exec/votequorum.c)."""
    expected, quorum = cluster.expected_votes, cluster.quorum
    if expected is None and cluster.members:
        expected = sum(member.votes for member in cluster.members) + (cluster.qdevice_votes if cluster.qdevice else 0)
    if quorum is None and expected:
        quorum = needed_votes(expected, two_node=cluster.two_node)
    return replace(cluster, expected_votes=expected, quorum=quorum)


def number_in_dump(dump: Snapshot, key: str) -> int | None:
    """A number that a status dump shows; None if it shows none."""
    word = dump.fields.get(key, "").partition(" ")[0]
    return int(word) if word.isascii() and word.isdigit() and len(word) < 6 else None
