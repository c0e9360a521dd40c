"""The index through which trackers query events, log coverage, command output, node names and boots."""

from __future__ import annotations

import re
from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping, Sequence
from typing import Any, TypeVar

from msgspec import Struct, field
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import index_intervals
from pveforensics.index.evidence import whole_number
from pveforensics.index.process_owners import with_owning_vms
from pveforensics.index.sorted_times import SortedTimes, TimeSequence
from pveforensics.index.wrapped_errors import with_failed_backups
from pveforensics.model import Boot, BootManner, Cluster, Coverage, Event, Member, Snapshot, Timeline, is_id_name
from pveforensics.sources.readings import NodeNames
from pveforensics.timebase import SECOND, Instant, is_in_one_span, merge_spans

# A fence is attributed to a node that left the membership only if it follows within this range.
_SHORTEST_FENCE_DELAY_S = 50
_LONGEST_FENCE_DELAY_S = 200


class NodeEvents(Struct, frozen=True):
    """The events of one node in timeline order, with their positions by kind and by lowercase program name."""

    events: list[Event] = field(default_factory=list)
    kinds: dict[str, list[int]] = field(default_factory=dict)
    programs: dict[str, list[int]] = field(default_factory=dict)

    def add(self, event: Event) -> None:
        """Append an event and index it."""
        for positions, key in ((self.kinds, event.kind), (self.programs, event.program.lower())):
            positions.setdefault(key, []).append(len(self.events))
        self.events.append(event)

    def of_kinds(self, kinds: Iterable[str] = (), programs: Iterable[str] = ()) -> tuple[Event, ...]:
        """Return the events that have one of these kinds or come from one of these programs, in order."""
        lists = [self.kinds[kind] for kind in kinds if kind in self.kinds]
        if programs:
            lists += [self.programs[name] for name in programs if name in self.programs]
        if not lists:
            return ()
        positions = lists[0] if len(lists) == 1 else sorted(set().union(*lists))
        return tuple(map(self.events.__getitem__, positions))


class DumpsByKind:
    """Dumps with their positions by kind. A bundle has thousands of task logs, which most queries must skip."""

    def __init__(self, dumps: Sequence[Snapshot] = ()) -> None:
        self.dumps = dumps
        self._positions = group_by_key((dump.kind, position) for position, dump in enumerate(dumps))

    def of_kinds(self, kinds: Iterable[str]) -> Iterator[Snapshot]:
        """Return the dumps that have one of these kinds, in their original order."""
        positions = [position for kind in self._positions.keys() & kinds for position in self._positions[kind]]
        return map(self.dumps.__getitem__, sorted(positions))


_LISTS = frozenset({"corosync_members", "corosync_sync_members"})
_MEMBERSHIP = "totem_membership_changed"
_LOSSES = (
    ("pacemaker_peer_state", 5 * SECOND, {"state": "lost"}),
    ("crm_node_state_changed", 40 * SECOND, {"from": "online", "to": "unknown"}),
)
"""The events that report a lost node by name: their kind, longest delay after corosync, and required fields.

The HA manager checks the nodes only every ten seconds, so it needs the longer delay.
"""


_FENCED_NODE_FIELDS = {"node_fence_acknowledged": "node", "ha_service_recovered": "from"}


def find_node_ids(logs: Mapping[str, NodeEvents], known: Mapping[int, str]) -> dict[int, str]:
    """Return the node names that the logs imply for corosync IDs. `known` holds the IDs from the configuration.

    Three methods are used in turn. First, messages that mention a node by name are matched to an ID (`stated`).
    Second, a node's own log may reveal its ID (`self_identified`). Third, a single unmatched ID is assigned by
    elimination, either to the only node that has logs but no ID or, if there is none, to the only node that was
    removed from the cluster.
    """
    stated = _add_fenced_id(_ids_beside_names(logs), logs, known)
    # A name such as `node3` is only a placeholder for the ID.
    named = {number: name for number, name in {**stated, **known}.items() if name != f"node{number}"}
    without_id = [node for node in logs if node not in named.values() and not is_id_name(node)]
    nodes_by_own_id = group_by_key((_own_id(logs[node]), node) for node in without_id)
    # An ID that the logs of several nodes point to identifies none of them.
    self_identified = {
        number: nodes[0]
        for number, nodes in nodes_by_own_id.items()
        if number and number not in named and len(nodes) == 1
    }
    taken_ids = {*named, *self_identified}
    if remaining := [node for node in without_id if node not in self_identified.values()]:
        return stated | self_identified | _id_of_remaining_node(logs, remaining, taken_ids)
    return stated | self_identified | _id_of_removed_node(logs, set(named.values()), taken_ids)


def _events_of_all_logs(logs: Mapping[str, NodeEvents], *kinds: str) -> Iterator[Event]:
    return (event for log in logs.values() for event in log.of_kinds(kinds))


def _id_of_remaining_node(logs: Mapping[str, NodeEvents], nodes: Sequence[str], taken_ids: set[int]) -> dict[int, str]:
    """Match the only node without an ID to the only ID without a name, if there are as many IDs as nodes with logs."""
    member_lists = _events_of_all_logs(logs, *_LISTS)
    listed = {whole_number(word) for event in member_lists for word in event.fields.get("ids", "").split()} - {0}
    free_ids = listed - taken_ids
    if len(free_ids) == len(nodes) == 1 and len(listed) == len(logs):
        return {free_ids.pop(): nodes[0]}
    return {}


def _id_of_removed_node(logs: Mapping[str, NodeEvents], taken_names: set[str], taken_ids: set[int]) -> dict[int, str]:
    """Match the only unnamed ID that left to the only node that `pvecm delnode` removed from the configuration."""
    removed = {event.fields["node"] for event in _events_of_all_logs(logs, "change.node_removed")} - taken_names
    changes = _events_of_all_logs(logs, _MEMBERSHIP)
    departed = {whole_number(event.fields.get("left", "").strip()) for event in changes} - {0} - taken_ids
    if len(departed) == len(removed) == 1:
        return {departed.pop(): removed.pop()}
    return {}


def _ids_beside_names(logs: Mapping[str, NodeEvents]) -> dict[int, str]:
    """Return the names that cluster manager messages link to an ID. An ID with several names is omitted."""
    names_of: dict[int, set[str]] = defaultdict(set)
    for log in logs.values():
        for event in log.of_kinds(("pacemaker_peer_named", "pacemaker_peer_state")):
            names_of[whole_number(event.fields.get("nodeid"))].add(event.fields.get("node", "").partition(".")[0])
        for loss in _LOSSES:
            for departed, name in _id_lost_with_name(log, *loss):
                names_of[departed].add(name)
    return {
        number: next(iter(names)) for number, names in names_of.items() if number and len(names) == 1 and names != {""}
    }


def _id_lost_with_name(log: NodeEvents, kind: str, soon_us: int, lost: Mapping[str, str]) -> Iterator[tuple[int, str]]:
    """Yield pairs of a corosync ID and a node name, found by matching two reports of the same lost node.

    Corosync reports by ID that a node left, and the cluster manager reports the loss by name shortly afterward. The
    second report is an event of `kind` with the field values in `lost`. It must follow within `soon_us` and before the
    next membership change. A pair is yielded only if exactly one ID left and exactly one name was reported.
    """
    dated = [(event.at.us, event) for event in log.of_kinds((_MEMBERSHIP, kind)) if event.at is not None]
    for index, (at_us, event) in enumerate(dated):
        # The ID is 0 if no node or several nodes left.
        departed_id, names = whole_number(event.fields.get("left", "").strip()), set()
        for report_us, report in dated[index + 1 :] if departed_id else ():
            if report.kind != kind or report_us - at_us > soon_us:
                break
            if lost.items() <= report.fields.items():
                names.add(report.fields.get("node", "").partition(".")[0])
        if len(names) == 1:
            yield departed_id, names.pop()


def _add_fenced_id(stated: dict[int, str], logs: Mapping[str, NodeEvents], known: Mapping[int, str]) -> dict[int, str]:
    """Return `stated`, which maps corosync IDs to node names, extended by the ID of the node that HA fenced.

    That ID is inferred only from the timing of the fence. It is therefore not used if the node already has an ID in
    `stated`, in the configuration (`known`) or from its own log.
    """
    taken = {*stated.values(), *known.values(), *(node for node, log in logs.items() if _own_id(log))}
    return {number: name for number, name in _find_fenced_ids(logs).items() if name not in taken} | stated


def _find_fences(logs: Mapping[str, NodeEvents]) -> list[tuple[Instant | None, str]]:
    """Return the time and the fenced node's name for each HA message that confirms a fence or recovers a guest."""
    events = (event for log in logs.values() for event in log.of_kinds(_FENCED_NODE_FIELDS))
    return [(event.at, name) for event in events if (name := event.fields.get(_FENCED_NODE_FIELDS[event.kind]))]


def _find_fenced_ids(logs: Mapping[str, NodeEvents]) -> dict[int, str]:
    """Return the ID and name of the fenced node, if only one node left and HA fenced only one at a matching time."""
    changes = [event for log in logs.values() for event in log.of_kinds((_MEMBERSHIP,)) if event.fields.get("left")]
    departed = {word for event in changes for word in event.fields["left"].split()}
    fences = _find_fences(logs)
    if len(departed) != 1 or len({name for _, name in fences}) != 1:
        return {}
    fenced_at, name = fences[0]
    delays = (fenced_at.seconds_since(event.at) for event in changes if event.at is not None and fenced_at is not None)
    if not any(_SHORTEST_FENCE_DELAY_S <= delay <= _LONGEST_FENCE_DELAY_S for delay in delays):
        return {}
    return {whole_number(departed.pop()): name}


def _own_id(log: NodeEvents) -> int:
    """Return the corosync ID of the node that wrote this log, or 0 if it is ambiguous.

    A node's own ID appears in all of its member lists and next to the PID of its own pmxcfs. It never appears as the
    peer of a link.
    """
    id_sets = [*_ids_of_member_lists(log), *_ids_next_to_own_pid(log)]
    if not id_sets:
        return 0
    link_kinds = [kind for kind in log.kinds if kind.startswith("knet_link_")]
    peers = {event.fields.get("node") for event in log.of_kinds(link_kinds)}
    possible = set.intersection(*id_sets) - peers
    # While it starts, knet may report even its own node as having no links, so this only settles a tie.
    if len(possible) > 1:
        possible -= {event.fields.get("node") for event in log.of_kinds(("knet_no_active_links",))}
    return whole_number(possible.pop()) if len(possible) == 1 else 0


def _ids_of_member_lists(log: NodeEvents) -> list[set[str]]:
    """Return the IDs of each member list that fits on one line."""
    id_sets = []
    is_continuation = False
    for event in log.of_kinds(_LISTS):
        is_continued = bool(event.fields.get("more"))
        if not is_continued and not is_continuation:
            id_sets.append(set(event.fields.get("ids", "").split()))
        is_continuation = is_continued
    return id_sets


def _ids_next_to_own_pid(log: NodeEvents) -> list[set[str]]:
    """Return the IDs that pmxcfs lists with its own PID, such as 2 in `pmxcfs[812]: … members: 1/990, 2/812`."""
    id_sets = []
    for event in log.of_kinds(("pmxcfs_members",)):
        writer = re.search(r"\bpmxcfs\[(?P<pid>\d+)\]", event.text)
        if writer is None:
            continue
        if ids := re.findall(rf"(\d+)/{writer['pid']}\b", event.fields.get("members", "")):
            id_sets.append(set(ids))
    return id_sets


Answer = TypeVar("Answer")


class TimelineIndex(Struct, frozen=True):  # Cached results may refer back to the index.
    """The evidence of a bundle, indexed for trackers. `index_timeline` creates it.

    `nodes` lists the nodes that have any evidence. `boots` is empty until `with_boots` has been called.
    """

    timeline: Timeline
    naming: NodeNames
    cluster: Cluster = field(default_factory=Cluster)
    boots: tuple[Boot, ...] = ()
    nodes: tuple[str, ...] = ()
    _logs: Mapping[str, NodeEvents] = field(default_factory=dict)
    _learned: Mapping[int, str] = field(default_factory=dict)
    _remembered: dict[Hashable, Any] = field(default_factory=dict)
    outdated_nodes: frozenset[str] = frozenset()
    """The nodes whose /etc/pve is outdated. They are determined before the configuration is built."""

    def remember(self, key: Hashable, make: Callable[[], Answer]) -> Answer:
        """Return the result of `make`, cached under `key` because several trackers need the same results."""
        if key not in self._remembered:
            self._remembered[key] = make()
        answer: Answer = self._remembered[key]
        return answer

    def forget(self) -> None:
        """Drop the remembered results. Some refer back to this index, which would keep all of them in memory."""
        self._remembered.clear()

    def events_of(self, node: str, *kinds: str) -> tuple[Event, ...]:
        """Return a node's events of these kinds, or of all kinds, in timeline order with undated ones last."""
        log = self._logs.get(node, NodeEvents())
        return log.of_kinds(kinds) if kinds else tuple(log.events)

    def events_of_program(self, node: str, *programs: str, kinds: Iterable[str] = ()) -> tuple[Event, ...]:
        """Return a node's events that come from one of these programs or have one of these kinds, in order.

        Program names are lowercase. An empty name selects lines without a program.
        """
        return self._logs.get(node, NodeEvents()).of_kinds(kinds, programs)

    def dated_events(self, node: str, *kinds: str) -> Iterator[tuple[Instant, Event]]:
        """Yield the events of `events_of` that have a timestamp, each with that timestamp."""
        for event in self.events_of(node, *kinds):
            if event.at is not None:
                yield event.at, event

    def events_with(self, node: str, name: str, value: str, *kinds: str) -> Sequence[tuple[Instant, Event]]:
        """Return the events of `dated_events` whose field `name` has this value, such as those of one guest or job."""
        by_value = self.remember(
            ("by field", node, name, kinds),
            lambda: group_by_key(
                (event.fields.get(name), (at, event)) for at, event in self.dated_events(node, *kinds)
            ),
        )
        return by_value.get(value, ())

    def events_of_all_with(self, name: str, value: str, *kinds: str) -> Iterator[tuple[Instant, Event]]:
        """Yield the events of `events_with`, one node after another."""
        return (dated for node in self.nodes for dated in self.events_with(node, name, value, *kinds))

    def times_of(self, node: str, *kinds: str) -> SortedTimes:
        """Return the times of a node's events of these kinds."""
        return self.remember(
            ("times", node, kinds), lambda: SortedTimes.build(at for at, _ in self.dated_events(node, *kinds))
        )

    def events_between(self, node: str, first: int, last: int, *kinds: str) -> Sequence[tuple[Instant, Event]]:
        """Return a node's events of these kinds from `first` to `last` (microseconds, inclusive), by time."""
        known = self.remember(
            ("by time", node, kinds), lambda: sorted(self.dated_events(node, *kinds), key=lambda each: each[0].us)
        )
        start = bisect_left(known, first, key=lambda each: each[0].us)
        stop = bisect_right(known, last, key=lambda each: each[0].us)
        return known[start:stop]

    def events_of_all(self, *kinds: str) -> Iterator[tuple[Instant, Event]]:
        """Yield the dated events of these kinds, one node after another."""
        return (dated for node in self.nodes for dated in self.dated_events(node, *kinds))

    def coverage_of(self, node: str) -> tuple[Coverage, ...]:
        """Return the time spans of all logs of a node, including excerpts, sorted by start."""
        return self.remember("coverage by node", self._coverage_by_node).get(node, ())

    def coverage_between(self, node: str, first_us: int, last_us: int) -> list[Coverage]:
        """Return the spans of `coverage_of` that share a time with a period, including its edges."""
        spans = self.remember(("coverage by span", node), lambda: index_intervals(self.coverage_of(node)))
        return spans.touching(first_us, last_us)

    def _coverage_by_node(self) -> dict[str, tuple[Coverage, ...]]:
        spans = sorted(self.timeline.coverage, key=lambda span: (span.start.us, span.end.us))
        return {node: tuple(own) for node, own in group_by_key((span.node, span) for span in spans).items()}

    def is_glimpse(self, node: str) -> bool:
        """Return whether the node's logs are only excerpts that span at most a minute.

        In such an excerpt, one line may represent many similar lines.
        """
        spans = self.coverage_of(node)
        return (
            bool(spans)
            and not any(c.whole for c in spans)
            and max(c.end.us for c in spans) - spans[0].start.us <= 60 * SECOND
        )

    def is_cut(self, node: str) -> bool:
        """Return whether all logs of the node have many truncated lines, so that missing text proves nothing."""
        return self.remember(("is cut", node), lambda: self._are_logs_cut(node))

    def _are_logs_cut(self, node: str) -> bool:
        coverage = self.coverage_of(node)
        logs = [log for log in coverage if log.whole] or coverage
        return bool(logs) and all(log.is_cut for log in logs)

    def whole_coverage(self, node: str) -> tuple[tuple[Instant, Instant], ...]:
        """Return the sorted spans that complete system logs of the node cover, bridging gaps of up to a second."""
        return self.remember(("whole coverage", node), lambda: self._merge_whole_logs(node))

    def _merge_whole_logs(self, node: str) -> tuple[tuple[Instant, Instant], ...]:
        return merge_spans(((log.start, log.end) for log in self.coverage_of(node) if log.whole), gap_us=SECOND)

    def covered(self, node: str, start: Instant, end: Instant) -> bool:
        """Return whether complete logs of the node cover the span without a gap."""
        return is_in_one_span(self.whole_coverage(node), start, end)

    def last_sign(self, node: str) -> Instant | None:
        """Return the latest time in any log of the node."""
        ends = (c.end for c in self.timeline.coverage if c.node == node)
        return self.remember(
            ("last sign", node), lambda: max((*(at for at, _ in self.dated_events(node)), *ends), default=None)
        )

    def boots_of(self, node: str) -> tuple[Boot, ...]:
        """Return the boots of a node in chronological order."""
        own = (boot for boot in self.boots if boot.node == node)
        return self.remember(("boots", node, len(self.boots)), lambda: tuple(own))

    def boots_by_end(self, node: str) -> TimeSequence[Boot]:
        """Return the boots of a node whose last sign of life is known, for queries by that time."""
        return self.remember(
            ("boots by end", node, len(self.boots)), lambda: TimeSequence(self.boots_of(node), lambda boot: boot.end)
        )

    def starts_of_boots(self, node: str) -> SortedTimes:
        """Return the known start times of a node's boots."""
        starts = (boot.start for boot in self.boots_of(node))
        return self.remember(
            ("starts of boots", node, len(self.boots)), lambda: SortedTimes.build(filter(None, starts))
        )

    def ends_of_boots(self, node: str, *manners: BootManner) -> SortedTimes:
        """Return the end times of a node's boots. If manners are given, only boots that ended that way count."""
        ends = (boot.end for boot in self.boots_of(node) if not manners or boot.manner in manners)
        return self.remember(
            ("ends of boots", node, manners, len(self.boots)), lambda: SortedTimes.build(filter(None, ends))
        )

    def boot_at(self, node: str, moment: Instant) -> Boot | None:
        """Return the node's boot that includes the time. Bounds are inclusive, and unknown bounds are open."""
        boots = self.remember(("boots by span", node, len(self.boots)), lambda: index_intervals(self.boots_of(node)))
        begun = (boot for boot in boots.around(moment) if boot.start is None or boot.start.us <= moment.us)
        return next((boot for boot in begun if boot.end is None or moment.us <= boot.end.us), None)

    def booted_us(self, node: str, moment: Instant) -> int:
        """Return when the node's boot that includes the time began, or 0 if that is unknown."""
        boot = self.boot_at(node, moment)
        return boot.start.us if boot and boot.start else 0

    def dumps(self, *kinds: str) -> Iterator[Snapshot]:
        """Yield the command outputs and configuration files (dumps) of these kinds from all nodes."""
        return self.remember("dumps", lambda: DumpsByKind(self.timeline.snapshots)).of_kinds(kinds)

    def collecting_node(self, dump: Snapshot) -> str:
        """Return the node on which a file was collected. A file of /etc/pve may describe another node."""
        return self.naming.node_of_path.get(dump.evidence[0].path, "") if dump.evidence else ""

    def uncut_dumps(self, *kinds: str) -> Iterator[Snapshot]:
        """Return the dumps that were read in full. Only these prove that an entry is absent."""
        return (dump for dump in self.dumps(*kinds) if "is_cut" not in dump.fields)

    def dumps_of_known_nodes(self, kind: str) -> Iterator[Snapshot]:
        """Yield the dumps of a kind whose node is known."""
        return (dump for dump in self.dumps(kind) if dump.node not in ("", "unknown"))

    def snapshots_of(self, node: str, *kinds: str) -> tuple[Snapshot, ...]:
        """Return a node's dumps of these kinds, or all of its dumps if no kind is given."""
        own = self.remember("dumps by node", self._index_dumps_by_node).get(node, DumpsByKind())
        return tuple(own.of_kinds(kinds) if kinds else own.dumps)

    def _index_dumps_by_node(self) -> dict[str, DumpsByKind]:
        by_node = group_by_key((dump.node, dump) for dump in self.timeline.snapshots)
        return {node: DumpsByKind(dumps) for node, dumps in by_node.items()}

    def is_former_name(self, name: str) -> bool:
        """Return whether a short node name, as HA lists it, now stands for a node with another name."""
        return self.resolve(name).lower() != name.lower()

    def resolve(self, who: str | int) -> str:
        """Return the node name for a corosync ID (`3`, `0x3`), an address, or a long or short host name.

        An unknown ID gives `node<id>`.
        """
        text, members = str(who).strip(), self.cluster.members
        if re.fullmatch(r"0[xX][0-9a-fA-F]{1,10}|0|[1-9]\d{0,9}", text, re.ASCII):
            number = int(text, 0)
            known = self._learned.get(number) or self.naming.ids.get(number)
            return known or next((each.name for each in members if number and each.nodeid == number), f"node{number}")
        if text in self.naming.nodes:
            return text
        first_label, _, rest = text.partition(".")
        # The domain is removed from a host name, but an IPv4 address is kept whole.
        short_name = first_label if rest and not first_label.isdigit() else text
        return self.naming.aliases.get(text) or next(
            (each.name for each in members if text in (each.name, *each.addresses)), short_name
        )

    @property
    def members(self) -> tuple[Member, ...]:
        """The nodes by which names, IDs and addresses are resolved. `Setup.members` has those of a time."""
        return self.cluster.members

    @property
    def numbered(self) -> frozenset[str]:
        """The names of the nodes whose corosync ID is known."""
        return frozenset(
            (
                *self._learned.values(),
                *self.naming.ids.values(),
                *(each.name for each in self.cluster.members if each.nodeid),
            )
        )

    def without_doubles(self, names: Iterable[str]) -> set[str]:
        """Return the names without counting a node twice, once by its name and once as `node<id>`.

        For example, `pve3` and `node3` may be the same node if the ID of pve3 is unknown. The names with an unknown ID
        and the placeholders `node<id>` form two groups that may overlap in this way. The smaller group is dropped, or
        the placeholders if both have the same size.
        """
        found = set(names)
        known_by_id_only = {name for name in found if name not in self.nodes and is_id_name(name)}
        known_by_name_only = found - known_by_id_only - self.numbered
        return found - (known_by_name_only if len(known_by_name_only) < len(known_by_id_only) else known_by_id_only)

    def setting(self, node: str, key: str) -> str | None:
        """Return the value that was read last for a node's setting, such as `totem.token`, or None."""
        settings = self.timeline.settings
        values = self.remember("settings", lambda: {setting.subject: setting.state for setting in settings})
        return values.get(f"setting:{node}/{key}")

    def with_boots(self, boots: Iterable[Boot]) -> TimelineIndex:
        """Return a copy with the boots. It shares the cache, because no earlier result depends on boots."""
        return replace(self, boots=tuple(boots))


def _with_newest_output_last(snapshots: Sequence[Snapshot]) -> tuple[Snapshot, ...]:
    """Sort the dated status outputs of each kind and node by time, because file names do not show which is newest."""
    outputs = (
        ((dump.kind, dump.node), (dump.at.us, position))
        for position, dump in enumerate(snapshots)
        if dump.at is not None and dump.kind.endswith(("_status", "_health", "_usage", "qm_list", "pct_list"))
    )
    ordered = list(snapshots)
    # The outputs of one kind and node swap positions only among themselves, so all other dumps keep theirs.
    for alike in group_by_key(outputs).values():
        for (_, position), (_, source) in zip(alike, sorted(alike), strict=True):
            ordered[position] = snapshots[source]
    return tuple(ordered)


def index_timeline(
    timeline: Timeline, naming: NodeNames, cluster: Cluster | None = None, boots: Iterable[Boot] = ()
) -> TimelineIndex:
    """Build the index of a timeline."""
    chosen = cluster or Cluster()
    logs: dict[str, NodeEvents] = defaultdict(NodeEvents)
    for event in with_owning_vms(with_failed_backups(timeline.events), timeline.snapshots):
        logs[event.node].add(event)
    seen = {*logs, *(c.node for c in timeline.coverage), *(s.node for s in timeline.snapshots)} - {""}
    return TimelineIndex(
        replace(timeline, snapshots=_with_newest_output_last(timeline.snapshots)),
        naming,
        chosen,
        tuple(boots),
        (*(node for node in naming.nodes if node in seen), *sorted(seen - set(naming.nodes))),
        logs,
        find_node_ids(
            logs, {**{member.nodeid: member.name for member in chosen.members if member.nodeid}, **naming.ids}
        ),
    )
