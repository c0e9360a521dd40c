"""When each node, guest and storage was out and worked again. This is settled before findings are merged or linked.

A recovery only separates. Where the history shows none, as for a pasted excerpt, the times of the findings decide.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import takewhile

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex
from pveforensics.findings.time_order import start_us
from pveforensics.model import NODE_ENDING_CLASSES, ClosedBy, Course, Finding, Interval, NodePeriod, NodeState
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant

RELAPSE_US = 90 * SECOND
"""A resource that fails again within this time had not recovered. A watchdog can still fire until then."""

_LEAD_UP_US = MINUTE  # The first messages about an outage precede the loss of its resource by up to this time.
_FAILOVER_US = 3 * MINUTE  # HA may still be recovering the guests of a node this long after its return.
_SAME_END_US = 5 * SECOND  # The nodes log one recovery up to this far apart.
_BRIEF_US = MINUTE
_LOSSES_OF_NODES = NODE_ENDING_CLASSES | {"quorum_loss"}


class ResourceOutage(Struct, frozen=True):
    """A period in which a resource, such as `node:pve1`, did not work. Without a recovery, it lasts forever."""

    resource: str
    start_us: int
    noticed_us: int
    """When the peers of a node lost it, or else the start. A reset starts at a last line, which can be much earlier."""
    end_us: int
    node: str
    has_stopped: bool = False
    """Whether a node or guest went down unexpectedly, as opposed to being out of reach or shut down."""

    @property
    def is_of_node(self) -> bool:
        """Whether the resource is a node."""
        return self.resource.startswith("node:")

    @property
    def is_dropout(self) -> bool:
        """Whether contact was lost only briefly. Such losses come in series, so their ends are no repair."""
        return not self.has_stopped and self.end_us - self.start_us < _BRIEF_US


class OutageHistory:
    """The outages of all resources, for lookups by finding."""

    def __init__(self, intervals: Sequence[Interval], node_periods: Mapping[str, Sequence[NodePeriod]]) -> None:
        outages = list(filter(None, map(_read_outage, intervals)))
        removed_us = {state.node: state.start.us for state in intervals if state.state == "removed" and state.start}
        for node, periods in node_periods.items():
            outages += _outages_of_node(node, periods, removed_us.get(node, FOREVER_US))
        outages.sort(key=lambda outage: outage.start_us)
        self._by_resource = {
            resource: SpanIndex(_join_relapses(own), lambda outage: (outage.start_us - _LEAD_UP_US, outage.end_us))
            for resource, own in group_by_key((outage.resource, outage) for outage in outages).items()
        }

    def reported_by(self, finding: Finding) -> list[ResourceOutage]:
        """Return the outages that a finding certainly belongs to. A cause or a side effect belongs to none by itself."""
        if finding.class_ in _LOSSES_OF_NODES:
            return self._at_start(finding, "node", finding.nodes)
        if finding.class_ == "storage_failure":
            return self._at_start(finding, "storage", finding.storages) if finding.course is Course.OUTAGE else []
        downtimes = self._at_start(finding, "guest", finding.guests)
        return list(filter(None, (self._origin(down, finding) for down in downtimes)))

    def around(self, finding: Finding) -> list[ResourceOutage]:
        """Return the outages in which a finding began: those of its storages, or else its guests, or else its nodes."""
        return (
            self._at_start(finding, "storage", finding.storages)
            or self._at_start(finding, "guest", finding.guests)
            or self._at_start(finding, "node", finding.nodes)
        )

    def recovered_us(self, finding: Finding) -> int:
        """Return when everything worked again that was out as a finding began, or FOREVER_US if nothing shows that."""
        return max((outage.end_us for outage in self.around(finding) if not outage.is_dropout), default=FOREVER_US)

    def was_repaired_before(self, node: str, ended: Instant | None, later: Instant) -> bool:
        """Return whether something `ended` with an outage of a node that had recovered well before a later time."""
        outage = self._at(f"node:{node}", ended.us - _SAME_END_US) if ended else None
        return outage is not None and not outage.is_dropout and outage.end_us + RELAPSE_US < later.us

    def _at_start(self, finding: Finding, kind: str, names: Iterable[str]) -> list[ResourceOutage]:
        if finding.start is None:
            return []
        return list(filter(None, (self._at(f"{kind}:{name}", finding.start.us) for name in names)))

    def _at(self, resource: str, at_us: int) -> ResourceOutage | None:
        """Return the outage that a resource was in at a time, or else one that was about to begin."""
        near = self._by_resource[resource].touching(at_us, at_us) if resource in self._by_resource else []
        begun = [outage for outage in near if outage.start_us <= at_us]
        return (begun or near)[-1] if near else None

    def _origin(self, down: ResourceOutage, finding: Finding) -> ResourceOutage | None:
        """Return the outage that took a guest down, unless the finding is about what was left of it much later."""
        of_node = self._at(f"node:{down.node}", down.start_us)
        if of_node is not None:
            return of_node if down.start_us <= start_us(finding) <= of_node.end_us + _FAILOVER_US else None
        return down if start_us(finding) <= down.start_us + _LEAD_UP_US else None


def is_series_of_outages(finding: Finding) -> bool:
    """Return whether a finding is about what several ends of nodes have in common, and so spans their recoveries."""
    return finding.class_ in NODE_ENDING_CLASSES and finding.intermittent


def _read_outage(state: Interval) -> ResourceOutage | None:
    """Return the outage that a state stands for, if it is the unplanned loss of a guest, a storage or a member."""
    if state.start is None or state.state not in ("down", "offline", "unreachable"):
        return None
    resource = state.subject.partition("@")[0]
    has_ended = state.fields.get("closed_by") != ClosedBy.LAST_MESSAGE
    end_us = max(state.start.us, state.end.us) if state.end and has_ended else FOREVER_US
    outage = ResourceOutage(resource, state.start.us, state.start.us, end_us, state.node)
    match resource.partition(":")[0], state.state:
        case "guest", "down" if state.fields.get("planned") != "yes":
            return replace(outage, node=state.fields.get("node_before", ""), has_stopped=True)
        case "storage", "offline":
            return outage
        # A node with forced quorum considers itself online, although the cluster misses it.
        case "node", "unreachable" if state.fields.get("side") == "quorate" and state.end:
            return outage
    return None


def _outages_of_node(node: str, periods: Sequence[NodePeriod], removed_us: int) -> Iterator[ResourceOutage]:
    """Yield each time from a bad state of a node until it was online again or was removed."""
    bad: list[NodePeriod] = []
    for period in periods:
        if period.start is None:
            continue
        if period.absent or period.state not in (NodeState.ONLINE, NodeState.UNKNOWN):
            bad.append(period)
        elif bad and period.state is NodeState.ONLINE:
            yield _outage_of_periods(node, bad, period.start.us)
            bad = []
    if bad:
        yield _outage_of_periods(node, bad, removed_us)


def _outage_of_periods(node: str, bad: Sequence[NodePeriod], end_us: int) -> ResourceOutage:
    first_us = min(period.start.us for period in bad if period.start)
    down = takewhile(lambda period: period.state is NodeState.DOWN, bad)
    noticed_us = next((period.start.us for period in down if period.absent and period.start), first_us)
    has_stopped = any(period.state is NodeState.DOWN for period in bad)
    return ResourceOutage(f"node:{node}", first_us, noticed_us, max(first_us, end_us), node, has_stopped)


def _join_relapses(outages: Sequence[ResourceOutage]) -> Iterator[ResourceOutage]:
    """Yield the outages of one resource, which are in order of time, with those that overlap or adjoin as one."""
    current = outages[0]
    for outage in outages[1:]:
        if outage.noticed_us > current.end_us + RELAPSE_US:
            yield current
            current = outage
            continue
        has_stopped = current.has_stopped or outage.has_stopped
        current = replace(current, end_us=max(current.end_us, outage.end_us), has_stopped=has_stopped)
    yield current
