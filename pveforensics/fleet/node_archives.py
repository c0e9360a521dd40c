"""Finds the bundles that different nodes of one cluster sent for the same period. It opens no file."""

import itertools
from collections.abc import Iterator, Mapping, Sequence

from pveforensics.case.schema import Document, Node
from pveforensics.common.grouping import group_by_key
from pveforensics.common.prefixes import shared_length
from pveforensics.fleet.tasks import BundleSource, ClusterShare
from pveforensics.model import Event
from pveforensics.report.phrases import time_us
from pveforensics.sources.logs.coverage import HOLE_US
from pveforensics.timebase import SECOND

# Many clusters have a node named pve1, so a bundle is compared only with those whose logs end at a similar time.
_NEIGHBORS_COMPARED = 50
_NEWEST_MARKS = 50


def find_share(document: Document, events: Sequence[Event]) -> ClusterShare | None:
    """Return which part of its cluster a report is about, or None if it shows none or lacks no node."""
    present = [node for node in document.nodes if node.in_bundle]
    times = list(filter(None, map(time_us, _edges_of_logs(present))))
    is_configured = any(node.addresses for node in document.nodes)
    marks = [] if is_configured else list(dict.fromkeys(_find_marks(events)))[-_NEWEST_MARKS:]
    cluster = document.cluster.name or _logged_name(events)
    may_lack_nodes = len(present) < len(document.nodes) or (not is_configured and (cluster or marks))
    if not times or not may_lack_nodes:
        return None
    return ClusterShare(
        cluster=cluster,
        nodes=tuple(node.name for node in present),
        addresses={node.name: next(iter(node.addresses), "") for node in document.nodes},
        marks=tuple(marks),
        start_us=min(times),
        end_us=max(times),
    )


def _edges_of_logs(nodes: Sequence[Node]) -> Iterator[str | None]:
    return (edge for node in nodes for span in node.coverage for edge in (span.start, span.end))


def _logged_name(events: Sequence[Event]) -> str:
    return next((event.fields["name"] for event in reversed(events) if event.kind == "pmxcfs_cluster_info"), "")


def _find_marks(events: Sequence[Event]) -> Iterator[str]:
    """Yield the ID of each membership and the second of each hourly verification, which all members log."""
    for event in events:
        if event.kind == "totem_membership_changed":
            yield f"ring {event.fields.get('ring_rep')}.{event.fields.get('ring_seq')}"
        elif event.kind == "pmxcfs_data_verified" and event.at:
            yield f"verified {event.at.us // SECOND}"


def group_shares(shares: Mapping[BundleSource, ClusterShare]) -> list[list[BundleSource]]:
    """Return the groups of bundles that form one case. Of several bundles of a node, the nearest in time is taken."""
    groups = {source: [source] for source in shares}
    for one, other in _related_pairs(shares):
        pairs = itertools.product(groups[one], groups[other])
        if not any(_exclude_each_other(shares[first], shares[second]) for first, second in pairs):
            united = sorted([*groups[one], *groups[other]], key=lambda source: source.location)
            groups.update(dict.fromkeys(united, united))
    return [group for source, group in groups.items() if len(group) > 1 and source == group[0]]


def join_sources(parts: Sequence[BundleSource]) -> BundleSource:
    """Return the case with the files of all parts, under a location such as `acme/elm.tgz + oak.tgz`."""
    first, *others = (part.location for part in parts)
    shared = min(shared_length(first, part.location) for part in parts)
    common = first[:shared].rpartition("/")[0]
    location = " + ".join([first, *(other.removeprefix(f"{common}/") for other in others)])
    files = tuple(file for part in parts for file in part.files)
    ticket = next((part.ticket for part in parts if part.ticket), None)
    return BundleSource(location, files, parts[0].customer, ticket)


def _related_pairs(shares: Mapping[BundleSource, ClusterShare]) -> list[tuple[BundleSource, BundleSource]]:
    """Return the pairs of one customer's bundles that may belong together, those that end closest first."""
    by_end = sorted(shares, key=lambda source: (shares[source].end_us, source.location))
    sharing = group_by_key(((each.customer, name), each) for each in by_end for name in _names_in(shares[each]))
    pairs = dict.fromkeys(
        (earlier, source)
        for sources in sharing.values()
        for index, source in enumerate(sources)
        for earlier in sources[max(0, index - _NEIGHBORS_COMPARED) : index]
        if _are_related(shares[earlier], shares[source])
    )
    return sorted(pairs, key=lambda pair: shares[pair[1]].end_us - shares[pair[0]].end_us)


def _names_in(share: ClusterShare) -> Iterator[str]:
    yield from share.addresses
    yield from share.marks
    if share.cluster:
        yield share.cluster


def _are_related(one: ClusterShare, other: ClusterShare) -> bool:
    """Return whether the logs are of one period, and one names a node of the other or both show one cluster."""
    if max(one.start_us, other.start_us) > min(one.end_us, other.end_us) + HOLE_US:
        return False
    if one.addresses.keys() & other.nodes or other.addresses.keys() & one.nodes or set(one.marks) & set(other.marks):
        return True
    is_configured = any((*one.addresses.values(), *other.addresses.values()))
    return one.cluster == other.cluster != "" and not is_configured


def _exclude_each_other(one: ClusterShare, other: ClusterShare) -> bool:
    """Return whether two bundles have logs of the same node, or differ in the cluster's name or a node's address."""
    values = [(one.cluster, other.cluster)]
    values += [(address, other.addresses.get(node, "")) for node, address in one.addresses.items()]
    differ = any(first and second and first != second for first, second in values)
    return differ or not set(one.nodes).isdisjoint(other.nodes)
