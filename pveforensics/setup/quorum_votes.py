"""Selects the cluster configuration, and calculates its quorum and timeouts (see votequorum(5), corosync.conf(5))."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.index.backup_servers import find_backup_servers
from pveforensics.model import Cluster, Event, Member, Snapshot, Timeline
from pveforensics.sources.readings import NodeNames

DEFAULT_TOKEN_MS, DEFAULT_COEFFICIENT_MS = 3000, 650
"""The defaults of corosync 3.1 and later (corosync:exec/totemconfig.c)."""

CONSENSUS_PER_TOKEN = 1.2
"""The consensus timeout is this multiple of the runtime token unless corosync.conf sets it."""

NEW_COEFFICIENT_MS = 125
"""The token coefficient that new clusters get, and that the manual recommends for large ones."""

LONG_MEMBERSHIP_MS, SAFE_MEMBERSHIP_MS = 45_000, 30_000
"""HA fences after 50 to 60 s without a membership. The advice aims at the second value, which leaves a margin."""


class QuorumByVotes(NamedTuple):
    """Whether a partition's votes make it quorate. `quorate` is None if the votes alone do not decide.

    `firm` is false if an option such as wait_for_all makes the result depend on earlier memberships.
    """

    quorate: bool | None
    firm: bool


UNDECIDED = QuorumByVotes(None, firm=False)

_OPTIONS_AGAINST_QDEVICE = ("two_node", "last_man_standing", "auto_tie_breaker", "allow_downscale")


def options_against_qdevice(cluster: Cluster) -> list[str]:
    """Return the cluster's quorum options with which corosync refuses a QDevice (corosync:exec/votequorum.c)."""
    return [option for option in _OPTIONS_AGAINST_QDEVICE if getattr(cluster, option)]


def options_that_stop_corosync(cluster: Cluster) -> list[str]:
    """Return the quorum options that make corosync exit at its next start, because a QDevice is configured too."""
    if not cluster.qdevice or not cluster.is_from_corosync_conf:
        return []
    options = options_against_qdevice(cluster)
    # Corosync disables a tie breaker that cannot work before it looks for this conflict.
    return [option for option in options if option != "auto_tie_breaker" or _can_break_ties(cluster)]


def _can_break_ties(cluster: Cluster) -> bool:
    """Return whether auto_tie_breaker can work. With an odd number of votes, it requires wait_for_all."""
    return sum(member.votes for member in cluster.members) % 2 == 0 or cluster.wait_for_all


def without_options_against_qdevice(cluster: Cluster) -> Cluster:
    """Return the cluster without the quorum options that exclude a QDevice."""
    return replace(cluster, **dict.fromkeys(_OPTIONS_AGAINST_QDEVICE, False))


def votes_of(cluster: Cluster, nodes: Collection[str]) -> int:
    """Return the total votes of the nodes. A node that is not in the configuration has one vote."""
    votes = {member.name: member.votes for member in cluster.members}
    return sum(votes.get(node, 1) for node in nodes)


def needed_votes(expected: int, *, two_node: bool = False) -> int:
    """Return the number of votes required for quorum (corosync:exec/votequorum.c `calculate_quorum`)."""
    return 1 if two_node else expected // 2 + 1


def tie_breakers(cluster: Cluster, setting: str | None, among: Collection[str] | None = None) -> frozenset[str] | None:
    """Return the node that decides an even split, as a set, or None if it is unknown.

    `setting` is the value of auto_tie_breaker_node or of a QDevice's tie_breaker: `lowest` (the default), `highest` or
    a list of node IDs. `among` limits the choice to these nodes, such as the members before the split.
    """
    members = [member for member in cluster.members if among is None or member.name in among]
    by_id = {member.nodeid: member.name for member in members if member.nodeid}
    if not by_id or len(by_id) < len(members):
        return None
    choice = (setting or "lowest").strip().lower()
    if choice in ("lowest", "highest"):
        return frozenset({by_id[min(by_id) if choice == "lowest" else max(by_id)]})
    return _first_listed_node(choice.split(), by_id, are_members_known=among is not None)


def _first_listed_node(
    ids: Sequence[str], by_id: Mapping[int, str], *, are_members_known: bool
) -> frozenset[str] | None:
    """Return the first listed node that was still a member, as a set, or None if it is unknown."""
    if not ids or not all(each.isascii() and each.isdigit() and len(each) < 10 for each in ids):
        return None
    if len(ids) > 1 and not are_members_known:
        return None
    listed = [by_id[int(each)] for each in ids if int(each) in by_id]
    return frozenset(listed[:1])


def quorum_by_votes(
    cluster: Cluster, nodes: Collection[str], *, breakers: frozenset[str] | None = None
) -> QuorumByVotes:
    """Return whether a partition of these nodes can be quorate. `breakers` is the result of `tie_breakers`."""
    votes = votes_of(cluster, nodes)
    total = cluster.expected_votes
    if not nodes or (total is None and cluster.quorum is None):
        return UNDECIDED
    needed = cluster.quorum
    if needed is None:
        needed = needed_votes(total or 0, two_node=cluster.two_node)
    if votes >= needed:
        # With wait_for_all, the votes count only after all nodes have been online together.
        return QuorumByVotes(True, firm=not cluster.wait_for_all)
    if _may_qdevice_supply(cluster, needed - votes):
        return UNDECIDED
    if cluster.auto_tie_breaker and total is not None and votes >= total // 2:
        return _break_tie(cluster, nodes, breakers, is_below_half=2 * votes < total)
    # With last_man_standing, the expected votes shrink to those of the last quorate partition.
    return UNDECIDED if cluster.last_man_standing else QuorumByVotes(False, firm=True)


def _may_qdevice_supply(cluster: Cluster, missing_votes: int) -> bool:
    """Return whether a QDevice may supply the missing votes. Status output can list a QDevice without its votes."""
    return cluster.qdevice and (not cluster.qdevice_votes or cluster.qdevice_votes >= missing_votes)


def _break_tie(
    cluster: Cluster, nodes: Collection[str], breakers: frozenset[str] | None, *, is_below_half: bool
) -> QuorumByVotes:
    """Return whether auto_tie_breaker gives quorum to a partition that has half of the votes, rounded down."""
    if breakers is None:
        return UNDECIDED
    if breakers.isdisjoint(nodes):
        return QuorumByVotes(False, firm=not cluster.last_man_standing)
    if is_below_half:
        # For example, 2 of 5 votes suffice only if so many nodes had left earlier that no partition has more.
        return UNDECIDED
    return QuorumByVotes(True, firm=False)


# --- a split whose circumstances are known -----------------------------------------------------------


def as_corosync_runs(cluster: Cluster) -> Cluster:
    """Return the cluster without the options that corosync disables (corosync:exec/votequorum.c).

    The expected votes are at least those of all members, because corosync raises a lower setting.
    """
    if cluster.qdevice and cluster.qdevice_votes:
        cluster = without_options_against_qdevice(cluster)
    node_votes = sum(member.votes for member in cluster.members)
    two_node = cluster.two_node and not cluster.auto_tie_breaker
    auto_tie_breaker = cluster.auto_tie_breaker and _can_break_ties(cluster)
    all_votes = node_votes + (cluster.qdevice_votes if cluster.qdevice else 0)
    expected = max(cluster.expected_votes or 0, all_votes)
    return _expecting(replace(cluster, two_node=two_node, auto_tie_breaker=auto_tie_breaker), expected)


def after_last_man_standing(cluster: Cluster, nodes: Collection[str]) -> Cluster:
    """Return the cluster once these nodes have been quorate for a while, which may lower its expected votes."""
    return _expecting(cluster, votes_of(cluster, nodes)) if cluster.last_man_standing else cluster


def _expecting(cluster: Cluster, expected: int) -> Cluster:
    return replace(cluster, expected_votes=expected, quorum=needed_votes(expected, two_node=cluster.two_node))


def is_quorate_after_split(
    cluster: Cluster, nodes: Collection[str], *, previous: Collection[str], qdevice_votes: int = 0
) -> bool | None:
    """Return whether these nodes keep the quorum of the `previous` members, or None if that is unknown.

    Unlike in `quorum_by_votes`, the votes that the QDevice casts and the earlier membership are given. wait_for_all
    plays no part, because it only keeps nodes from regaining quorum.
    """
    if not cluster.expected_votes:
        return None
    votes = votes_of(cluster, nodes) + qdevice_votes
    # A two_node flag that is left over in a larger cluster still applies to every partition of one or two nodes.
    needed = needed_votes(cluster.expected_votes, two_node=cluster.two_node and len(nodes) <= 2)
    if votes >= needed:
        return True
    may_others_be_quorate = len(previous) - len(nodes) >= needed
    if not cluster.auto_tie_breaker or votes != cluster.expected_votes // 2 or may_others_be_quorate:
        return False
    breakers = tie_breakers(cluster, cluster.auto_tie_breaker_node, among=previous)
    return None if breakers is None else not breakers.isdisjoint(nodes)


class QDeviceVote(NamedTuple):
    """The partitions that a QDevice may vote for. It votes for only one, so several mean that its choice is unknown."""

    candidates: tuple[frozenset[str], ...] = ()
    by_tie_breaker: bool = False


def choose_qdevice_vote(
    cluster: Cluster,
    partitions: Sequence[frozenset[str]],
    clients: frozenset[str],
    *,
    algorithm: str,
    tie_breaker: str,
    has_heuristics: bool,
) -> QDeviceVote:
    """Return the partition that a QDevice votes for (corosync-qdevice:qdevices/qnetd-algo-{ffsplit,lms}.c).

    `clients` are the nodes that reach it. ffsplit considers only partitions with at least half of the nodes.
    """
    is_lms = algorithm == "lms"
    eligible = [nodes for nodes in partitions if nodes & clients and (is_lms or 2 * len(nodes) >= len(cluster.members))]
    if len(eligible) < 2 or has_heuristics:
        return QDeviceVote(tuple(eligible))
    most_clients = max(len(nodes & clients) for nodes in eligible)
    largest = [nodes for nodes in eligible if len(nodes & clients) == most_clients]
    if len(largest) == 1:
        return QDeviceVote(tuple(largest))
    # ffsplit takes the tie breaker from the configured nodes, and lms from those that are connected.
    breakers = tie_breakers(cluster, tie_breaker, among=clients if is_lms else None)
    if breakers is None:
        return QDeviceVote(tuple(largest))
    return QDeviceVote(tuple(nodes for nodes in eligible if nodes & breakers), by_tie_breaker=True)


# --- the configuration -------------------------------------------------------------------------------

_FLAGS = {
    "qdevice": "Qdevice",
    "two_node": "2Node",
    "wait_for_all": "WaitForAll",
    "last_man_standing": "LastManStanding",
    "auto_tie_breaker": "AutoTieBreaker",
    "allow_downscale": "AllowDownscale",
}
"""The quorum options and their names in the `Flags` line of `pvecm status`."""


def choose_cluster_configuration(timeline: Timeline, naming: NodeNames) -> Cluster:
    """Return the cluster according to its newest corosync.conf.

    Without that file, use the known node names and the quorum status. The votes are None if neither source shows them.
    """
    dumps = [dump for dump in timeline.snapshots if "quorate" in dump.fields]
    if timeline.clusters:
        newest = max(timeline.clusters, key=lambda cluster: (cluster.config_version or -1, len(cluster.members)))
        return _with_conflict_settled(with_votes_counted(newest), dumps)
    members = tuple(Member(name, number) for number, name in sorted(naming.ids.items()))
    known = {member.name for member in members} | find_backup_servers(timeline)
    members += tuple(Member(name) for name in naming.nodes if name not in known)
    if not dumps:
        return Cluster(members=members)
    # `pvecm expected` can lower the expected votes at runtime, so the highest value is closest to the configuration.
    dump = max(dumps, key=lambda dump: (number_in_dump(dump, "expected_votes") or 0, dump.at.us if dump.at else 0))
    return cluster_of_status(dump, members)


def cluster_of_status(dump: Snapshot, members: tuple[Member, ...]) -> Cluster:
    """Return the cluster of these members with the votes and options that `pvecm status` shows."""
    expected = number_in_dump(dump, "expected_votes")
    quorum = number_in_dump(dump, "quorum")
    flags = dump.fields.get("flags", "").split()
    enabled_options = {field: True for field, flag in _FLAGS.items() if flag in flags}
    cluster = Cluster(dump.fields.get("name", ""), members, expected, quorum, evidence=dump.evidence)
    return with_votes_counted(replace(cluster, **enabled_options))


def _with_conflict_settled(cluster: Cluster, dumps: Sequence[Snapshot]) -> Cluster:
    """Return the cluster with the votes that a running corosync counts if a quorum option excludes its QDevice.

    Such a configuration can only have been reloaded, and corosync then keeps whichever of the two it already used.
    That is the option unless the status shows otherwise, because `pvecm qdevice setup` leaves the options in place.
    """
    options = options_that_stop_corosync(cluster)
    if not options or cluster.expected_votes is None:
        return cluster
    newest = max(dumps, key=lambda dump: dump.at.us if dump.at else 0, default=None)
    flags = set(newest.fields.get("flags", "").split()) if newest else set()
    is_qdevice_in_use = _FLAGS["qdevice"] in flags and flags.isdisjoint(_FLAGS[option] for option in options)
    if is_qdevice_in_use:
        return replace(cluster, quorum=needed_votes(cluster.expected_votes))
    node_votes = sum(member.votes for member in cluster.members)
    expected = max(cluster.expected_votes - cluster.qdevice_votes, node_votes)
    return _expecting(replace(cluster, qdevice_votes=0), expected)


def with_votes_counted(cluster: Cluster) -> Cluster:
    """Return the cluster with its expected votes and quorum filled in (corosync:exec/votequorum.c)."""
    expected, quorum = cluster.expected_votes, cluster.quorum
    if expected is None and cluster.members:
        expected = sum(member.votes for member in cluster.members) + (cluster.qdevice_votes if cluster.qdevice else 0)
    if quorum is None and expected:
        quorum = needed_votes(expected, two_node=cluster.two_node)
    return replace(cluster, expected_votes=expected, quorum=quorum)


def number_in_dump(dump: Snapshot, key: str) -> int | None:
    """Return the number at the start of a status field, or None if there is none."""
    word = dump.fields.get(key, "").partition(" ")[0]
    return int(word) if word.isascii() and word.isdigit() and len(word) < 6 else None


class TotemTimeouts(NamedTuple):
    """The timeouts in milliseconds. `runtime` is `token` plus `coefficient` for each node beyond two."""

    token: int
    coefficient: int
    runtime: int
    consensus: int

    @property
    def membership(self) -> int:
        """The time from the loss of a node until a new membership has formed."""
        return self.runtime + self.consensus

    @property
    def is_long(self) -> bool:
        """Whether HA may fence healthy nodes before a new membership has formed."""
        return self.membership >= LONG_MEMBERSHIP_MS


def totem_timeouts(cluster: Cluster) -> TotemTimeouts:
    """Return the timeouts of a cluster, with the defaults for those that it does not set."""
    token = cluster.token_ms if cluster.token_ms is not None else DEFAULT_TOKEN_MS
    coefficient = cluster.token_coefficient_ms if cluster.token_coefficient_ms is not None else DEFAULT_COEFFICIENT_MS
    runtime = token + max(0, len(cluster.members) - 2) * coefficient
    return TotemTimeouts(token, coefficient, runtime, cluster.consensus_ms or round(CONSENSUS_PER_TOKEN * runtime))


def logged_membership_us(token_losses: Iterable[Event]) -> int:
    """Return the longest sum of the token and consensus timeouts that these messages state, or 0 if none does."""
    longest_us = 0
    for event in token_losses:
        timeouts_ms = (event.fields.get("token_ms", "0"), event.fields.get("consensus_ms", "0"))
        if all(text.isdecimal() and len(text) < 7 for text in timeouts_ms):
            longest_us = max(longest_us, sum(map(int, timeouts_ms)) * 1000)
    return longest_us
