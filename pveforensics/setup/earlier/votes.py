"""The members and votes that corosync.conf had at a time."""

from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import whole_number
from pveforensics.index.rings import ring_memberships
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Cluster, Event, Member, Snapshot
from pveforensics.setup.basis import Basis, Dated
from pveforensics.setup.quorum_votes import cluster_of_status, number_in_dump, with_votes_counted
from pveforensics.setup.versions.file_times import written_at
from pveforensics.timebase import MINUTE, SECOND, Instant

_LAG_US = 2 * SECOND
"""Corosync can act on a new configuration this long before pmxcfs logs that it has written it."""
_REQUEST_US = 5 * SECOND
"""The request to add or remove a node is logged at most this long before the file is written."""
_ADDED = "change.node_added"


def votes_at(view: TimelineIndex, at: Instant | None) -> Dated[Cluster]:
    """Return the cluster from its collected file, an earlier copy, an earlier status, or the logged changes of nodes."""
    since = collected_since(view)
    if since is None or at is None:
        return Dated(view.cluster, Basis.ASSUMED, view.cluster.evidence)
    if since.us - _LAG_US <= at.us:
        return Dated(view.cluster, Basis.SHOWN, view.cluster.evidence)
    version = _version_at(view, at)
    cluster = (
        _copy_of_version(view, version)
        or _by_status(view, version, at)
        or _by_node_changes(view, version, at)
        or _by_joins(view, version, at)
    )
    if cluster is None:
        return Dated(None, Basis.UNKNOWN, rewritten=since)
    return Dated(cluster, Basis.SHOWN, cluster.evidence, since)


@remembered
def collected_since(view: TimelineIndex) -> Instant | None:
    """Return when the collected corosync.conf took effect, or at least a time before which it had not."""
    version = view.cluster.config_version
    if version is None:
        return None
    copies = (copy for copy in view.timeline.clusters if copy.config_version == version and copy.evidence)
    saved = min(filter(None, (written_at(view, copy.evidence[0]) for copy in copies)), default=None)
    logged = _first_writes(view).get(version)
    if logged and (saved is None or saved.us - logged.us <= MINUTE):
        return logged
    # A node that is cut off keeps an old version, so a status counts only if no node has the collected one.
    statuses = {} if version in _statuses(view) else _statuses(view)
    outdated = (status.at for number, status in statuses.items() if number < version)
    return saved or max(filter(None, (*outdated, *(event.at for event in _node_changes(view)))), default=None)


@remembered
def _first_writes(view: TimelineIndex) -> Mapping[int, Instant]:
    """Return when each version first reached any node."""
    writes = sorted(view.events_of_all("pmxcfs_corosync_conf_written"), key=lambda write: -write[0].us)
    return {whole_number(event.fields.get("version")): at for at, event in writes}


@remembered
def _statuses(view: TimelineIndex) -> Mapping[int, Snapshot]:
    """Return a dated status for each version. `pvecm expected` only lowers the votes, so the highest count is taken."""
    dated = (dump for dump in view.dumps("quorum_status") if dump.at)
    ranked = sorted(dated, key=lambda dump: number_in_dump(dump, "expected_votes") or 0)
    return {version: dump for dump in ranked if (version := number_in_dump(dump, "config_version"))}


@remembered
def _version_sightings(view: TimelineIndex) -> TimeSequence[tuple[Instant, int]]:
    """Return times at which a version was in effect. Each write replaces the version with the number before it."""
    replaced = ((at, version - 1) for version, at in _first_writes(view).items())
    listed = ((status.at, version) for version, status in _statuses(view).items() if status.at)
    return TimeSequence(sorted((*replaced, *listed)), lambda sighting: sighting[0])


def _version_at(view: TimelineIndex, at: Instant) -> int | None:
    """Return the version that was last written before a time, or else the next one that was seen."""
    written = (version for version, since in _first_writes(view).items() if since.us <= at.us + _LAG_US)
    sighting = _version_sightings(view).first_from(at.us)
    return max(written, default=sighting[1] if sighting else None)


def _copy_of_version(view: TimelineIndex, version: int | None) -> Cluster | None:
    if version in (None, view.cluster.config_version):
        return None
    return next((with_votes_counted(copy) for copy in view.timeline.clusters if copy.config_version == version), None)


def _by_status(view: TimelineIndex, version: int | None, at: Instant) -> Cluster | None:
    status = _statuses(view).get(version or 0)
    is_collected_version = version == view.cluster.config_version
    if status is None or (is_collected_version and version not in _first_writes(view)):
        return None
    listed = {view.resolve(row.get("nodeid", "")): whole_number(row.get("votes")) for row in status.rows}
    members = tuple(replace(member, votes=listed.get(member.name) or 1) for member in earlier_members(view, at))
    cluster = cluster_of_status(status, members)
    node_votes = sum(member.votes for member in members)
    # Fewer expected votes than the members have were forced.
    return cluster if (cluster.expected_votes or 0) >= node_votes else None


def _by_node_changes(view: TimelineIndex, version: int | None, at: Instant) -> Cluster | None:
    """Return the cluster before nodes were added or removed, if that accounts for every later version."""
    cluster = view.cluster
    changes = _node_changes_since(view, at)
    has_plain_votes = cluster.expected_votes == len(cluster.members) and not cluster.two_node
    if not version or not changes or not has_plain_votes or version + len(changes) != cluster.config_version:
        return None
    lines = tuple(line for change in changes for line in change.evidence[:1])
    earlier = replace(cluster, members=_undo(view, changes), config_version=version, evidence=lines)
    return with_votes_counted(replace(earlier, expected_votes=None, quorum=None))


def _by_joins(view: TimelineIndex, version: int | None, at: Instant) -> Cluster | None:
    """Return the default votes if the file had one version for each member, which leaves none for any other edit."""
    members = earlier_members(view, at)
    were_all_seen = all(member.name in _last_rings_before_edit(view) for member in members)
    if version != len(members) or not were_all_seen or any(member.votes != 1 for member in members):
        return None
    return with_votes_counted(Cluster(view.cluster.name, members, config_version=version))


@remembered
def _node_changes(view: TimelineIndex) -> Sequence[Event]:
    """Return the last addition or removal of each node, if the collected file shows that it succeeded."""
    requests = sorted(view.events_of_all(_ADDED, "change.node_removed"), key=lambda request: request[0].us)
    last = {event.fields["node"]: event for _, event in requests}
    names = {member.name for member in view.members}
    return [event for name, event in last.items() if (name in names) == (event.kind == _ADDED)]


def _node_changes_since(view: TimelineIndex, at: Instant) -> list[Event]:
    return [event for event in _node_changes(view) if event.at and event.at.us > at.us + _LAG_US]


def _undo(view: TimelineIndex, changes: Sequence[Event]) -> tuple[Member, ...]:
    added = {change.fields["node"] for change in changes if change.kind == _ADDED}
    removed = (Member(change.fields["node"]) for change in changes if change.kind != _ADDED)
    return (*(member for member in view.members if member.name not in added), *removed)


def earlier_members(view: TimelineIndex, at: Instant) -> tuple[Member, ...]:
    """Return the members before the collected file: those that were in a ring by then, unless they were added later."""
    members = {member.name: member for member in _undo(view, _node_changes_since(view, at))}
    last_seen = _last_rings_before_edit(view)
    configured = {member.name for member in view.members}
    # A node that has since been removed without a log line was a member at least until its last ring.
    removed = (Member(name) for name, until in last_seen.items() if until >= at and name not in {*members, *configured})
    seen = [member for name, member in members.items() if name in last_seen]
    return (*(seen or members.values()), *removed)


@remembered
def _last_rings_before_edit(view: TimelineIndex) -> Mapping[str, Instant]:
    """Return until when each node was in a ring before the collected file took effect."""
    since = collected_since(view)
    if since is None:
        return {}
    rings = (ring for node in view.nodes for ring in ring_memberships(view, node) if ring.members and ring.at < since)
    last_seen: dict[str, Instant] = {}
    for ring in sorted(rings, key=lambda ring: ring.at.us):
        last_seen |= dict.fromkeys(ring.departed, ring.at) | dict.fromkeys(ring.members, since)
    return last_seen


def earlier_clusters(view: TimelineIndex) -> Iterator[tuple[Instant, Cluster]]:
    """Yield each configuration before the collected one, with the time until which it held."""
    since = collected_since(view)
    if since is None:
        return
    for until in sorted({since, *(at for at in _first_writes(view).values() if at < since)}):
        before = Instant(until.us - _REQUEST_US)
        yield until, votes_at(view, before).value or Cluster(members=earlier_members(view, before))
