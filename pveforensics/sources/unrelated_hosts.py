"""Refuses to analyze hosts as one cluster if their files show that they do not belong together.

`clusters.py` compares configurations. The checks here also use the logs, so they run once those are dated. A node
that was reinstalled, renamed, added or removed passes all of them.
"""

import itertools
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from functools import cached_property

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import Coverage, Timeline
from pveforensics.sources.clusters import DifferentClustersError
from pveforensics.sources.host_names import JOURNAL_DIRECTORY, short_host_name
from pveforensics.sources.host_traits import gather_traits
from pveforensics.sources.identity import UNKNOWN
from pveforensics.sources.logfiles import rotation_of
from pveforensics.sources.logs.coverage import HOLE_US
from pveforensics.sources.namesakes import find_namesakes
from pveforensics.sources.read import Sources
from pveforensics.sources.readings import NodeNames

_SYSTEM_DIRECTORY = LazyPattern(r"(?:^|/)(?:etc|var|journal)/")


@dataclass
class _Installation:
    """The files of one node that were copied from one root directory."""

    machine_ids: set[str] = field(default_factory=set)
    tasks: set[str] = field(default_factory=set)
    coverage: list[Coverage] = field(default_factory=list)


class GivenHosts:
    """The hosts of the bundles that are about to be analyzed together. Each check raises DifferentClustersError."""

    def __init__(self, sources: Sources, names: NodeNames, timeline: Timeline) -> None:
        self._sources = sources
        self._names = names
        self._timeline = timeline
        self._coverage = timeline.coverage
        self._configured = [(cluster, each.path) for each in sources.documents for cluster in each.clusters]
        self._traits = gather_traits(sources.logs, sources.documents, names) if len(names.nodes) > 1 else {}
        self._clustered = sorted(node for node, own in self._traits.items() if own.shows_cluster)
        # A name that comes only from a path can be a second name of any node.
        self._hosts = sorted(self._traits.keys() - {UNKNOWN, *names.name_bases})

    def require_one_cluster(self) -> None:
        """Refuse the logs of two clusters, two hosts with one name, and a standalone host beside a cluster."""
        self._require_one_logged_name()
        self._require_one_machine_per_name()
        for host in self._outsiders if self._clustered else ():
            if self._is_standalone(host):
                raise _disagreement(f"{host} is a standalone host, and the other files are from a cluster without it")

    def require_one_case(self) -> None:
        """Refuse what `require_one_cluster` does, and two unrelated hosts whose guests would be taken for one."""
        self.require_one_cluster()
        if self._clustered and not self._configured:
            return  # Without its list of nodes, any host may be a member whose log is quiet.
        for one, other in itertools.product(self._outsiders, self._hosts):
            shared = self._traits[one].guests & self._traits[other].guests
            if shared and one != other and not self._are_related(one, other):
                guest = min(shared, key=int)
                raise _disagreement(f"{one} and {other} each have a guest {guest}, and nothing shows a common cluster")

    def _require_one_logged_name(self) -> None:
        """Refuse logs that name different clusters, unless a node was in one after the other, as after a new name."""
        logged = list(dict.fromkeys(self._logged_names()))
        paths = {name: path for name, _, path in reversed(logged)}
        members = {short_host_name(member.name) for cluster, _ in self._configured for member in cluster.members}
        if logged and members and members.isdisjoint(node for _, node, _ in logged):
            paths = {cluster.name: path for cluster, path in reversed(self._configured) if cluster.name} | paths
        if len(paths) < 2:
            return
        first = min(paths)
        if other := min(paths.keys() - _reachable(first, self._link_names(logged)), default=None):
            raise _disagreement(f"{paths[first]} is from cluster {first!r} and {paths[other]} from cluster {other!r}")

    def _logged_names(self) -> Iterator[tuple[str, str, str]]:
        """Yield each cluster name that pmxcfs logged, with the node and the file."""
        for log in self._sources.logs:
            for line in log.records:
                if line.kind == "pmxcfs_cluster_info":
                    yield line.fields["name"], self._names.node_of_line(line.host, log.path), log.path

    def _link_names(self, logged: Iterable[tuple[str, str, str]]) -> list[set[str]]:
        """Return the sets of names that one cluster had."""
        # `find_cluster` has accepted all configurations as those of one cluster.
        links = [{cluster.name for cluster, _ in self._configured}]
        for (name, node, path), (other_name, other_node, other_path) in itertools.combinations(logged, 2):
            if name != other_name and node == other_node and self._are_one_log(path, other_path):
                links.append({name, other_name})
        return links

    def _are_one_log(self, path: str, other_path: str) -> bool:
        """Return whether two files with the same host name were written by one machine."""
        if path == other_path or (_SYSTEM_DIRECTORY.search(path) and _root_of(path) == _root_of(other_path)):
            return True
        spans, other_spans = ([span for span in self._coverage if span.path == each] for each in (path, other_path))
        return rotation_of(path)[0] == rotation_of(other_path)[0] and not _overlap(spans, other_spans)

    def _require_one_machine_per_name(self) -> None:
        """Refuse two machines that ran under one name at once. One that merely got a new ID logged the same tasks."""
        for node, namesakes in self._installations.items():
            for one, other in itertools.combinations((each for each in namesakes if each.machine_ids), 2):
                is_one_machine = one.machine_ids & other.machine_ids or one.tasks & other.tasks
                if not is_one_machine and _overlap(one.coverage, other.coverage):
                    raise _disagreement(
                        f"{one.coverage[0].path} and {other.coverage[0].path} are from two hosts named {node}, "
                        "because their machine IDs differ and their logs overlap in time"
                    )
        if spans := find_namesakes(self._timeline):
            raise _disagreement(
                f"{spans[0].path} and {spans[1].path} are from two hosts named {spans[0].node}, "
                "because their logs overlap in time and show different boots"
            )

    @cached_property
    def _outsiders(self) -> list[str]:
        """The hosts that show no cluster themselves, and have no tie to a node that does."""
        quiet = (host for host in self._hosts if not self._traits[host].shows_cluster)
        return [host for host in quiet if not any(self._are_related(host, node) for node in self._clustered)]

    def _is_standalone(self, host: str) -> bool:
        """Return whether a host without a sign of a cluster would have shown one.

        In a cluster, pmxcfs logs its connection to corosync at every start, and a verification of its data every hour.
        """
        if self._traits[host].reports_no_cluster or self._traits[host].has_started_pmxcfs:
            return True
        spans = (span for span in self._coverage if span.node == host and span.whole and "pvedaemon" in span.programs)
        kinds = (line.kind for log in self._sources.logs for line in log.records)
        return any(span.end.us - span.start.us > HOLE_US for span in spans) and "pmxcfs_data_verified" in kinds

    def _are_related(self, one: str, other: str) -> bool:
        """Return whether one node names the other, or both are names that one machine had in turn."""
        if other in self._traits[one].peers or one in self._traits[other].peers:
            return True
        pairs = itertools.product(self._installations.get(one, ()), self._installations.get(other, ()))
        return any(itertools.starmap(_is_renamed, pairs))

    @cached_property
    def _installations(self) -> dict[str, list[_Installation]]:
        """The installations by node name."""
        found: dict[tuple[str, str], _Installation] = {}

        def installation_of(path: str, node: str = "") -> _Installation:
            return found.setdefault((node or self._names.node_of_path[path], _root_of(path)), _Installation())

        for span in self._coverage:
            installation_of(span.path, span.node).coverage.append(span)
        for log in self._sources.logs:
            own = installation_of(log.path)
            own.tasks.update(line.fields["upid"] for line in log.records if "upid" in line.fields)
            if directory := JOURNAL_DIRECTORY.search(log.path):
                own.machine_ids.add(directory["machine_id"])
        for document in self._sources.documents:
            for dump in document.snapshots:
                if dump.kind == "machine_id" and dump.fields["machine_id"]:
                    installation_of(document.path).machine_ids.add(dump.fields["machine_id"])
        return group_by_key((node, each) for (node, _), each in found.items() if node != UNKNOWN)


def _disagreement(reason: str) -> DifferentClustersError:
    return DifferentClustersError(f"bundles disagree: {reason}. Analyze each bundle separately")


def _root_of(path: str) -> str:
    """Return the directory that holds `etc` and `var`, or else the directory of the file."""
    found = _SYSTEM_DIRECTORY.search(path)
    return path[: found.start()] if found else path.rpartition("/")[0]


def _overlap(spans: Iterable[Coverage], other_spans: Sequence[Coverage]) -> bool:
    return any(one.start <= other.end and other.start <= one.end for one in spans for other in other_spans)


def _reachable(name: str, links: Sequence[set[str]]) -> set[str]:
    """Return the names that a chain of links connects with one."""
    reached = {name}
    while more := {each for link in links if link & reached for each in link} - reached:
        reached |= more
    return reached


def _is_renamed(one: _Installation, other: _Installation) -> bool:
    """Return whether two installations are one under two names. Clones share an ID too, but run at the same time."""
    if _overlap(one.coverage, other.coverage):
        return False
    logs, other_logs = ({rotation_of(span.path)[0] for span in each.coverage} for each in (one, other))
    return bool(one.machine_ids & other.machine_ids or logs & other_logs)
