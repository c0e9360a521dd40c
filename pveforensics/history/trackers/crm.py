"""The cluster resource manager of HA: its states on each node, who was master, and the nodes that it declared lost."""

from collections.abc import Iterable, Iterator

from msgspec import Struct, field

from pveforensics.grouping import group_by_key
from pveforensics.history.by_node import first_lines, for_every_node
from pveforensics.history.evidence import distinct_lines, evidence_of_row
from pveforensics.history.rings import orderly_leaves
from pveforensics.history.sorted_times import SortedTimes
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.forced_splits import unproven_fence
from pveforensics.history.trackers.ha_daemons import DaemonStates, events_and_boot_ends
from pveforensics.model import Event, Evidence, Interval
from pveforensics.timebase import SECOND, Instant

_ONE_ROUND_US = 3 * SECOND
_LEAVE_US = 150 * SECOND
_RECOVERIES = ("ha_service_recovered", "ha_service_recovery_failed")
"""A guest is taken from a node only after its fence succeeded: the acknowledgement may not be among the lines."""
_FENCES = ("node_fence_acknowledged", *_RECOVERIES)
_OWN_LOG_US = 600 * SECOND
_FENCE_TAKES_US = 600 * SECOND
"""A fence is done two minutes after the node's lock ran out; a new master may begin anew."""


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """`crm:<n>` with the CRM's states, `ha:master` with its name, `ha:cluster` disarmed, `node:<n>` fence_claimed and kept_fenced."""
    states = _states(view)
    terms = sorted((s for s in states if s.state == "master"), key=lambda s: s.start.us if s.start is not None else 0)
    masters = []  # by their own word, until they leave, end, or another takes over
    for index, term in enumerate(terms, 1):
        end = min(filter(None, (term.end, *(later.start for later in terms[index:]))), default=None)
        masters.append(
            Interval("ha:master", term.subject.partition(":")[2], term.start, end, term.fields, term.evidence)
        )
    return (*states, *masters, *_times_disarmed(view), *_nodes_declared_lost(view), *_kept_fences(view))


@for_every_node
def _states(view: TimelineIndex, node: str) -> list[Interval]:
    states = DaemonStates(f"crm:{node}")
    for at, event in events_and_boot_ends(view, node, "crm_status_changed", "ha_daemon_stopped"):
        if at is None or event is None:
            states.leave(at, "boot_end")
        elif event.kind == "crm_status_changed":
            states.change(at, event)
        elif event.program.lower() == "pve-ha-crm" or event.fields.get("daemon") == "crm":
            states.leave(at, "stopped")
    states.leave(None, "")
    return states.found


def _times_disarmed(view: TimelineIndex) -> Iterable[Interval]:
    """From the master's word that HA is disarmed on all nodes to the one that it is armed again."""
    armed = SortedTimes.build(at for at, _ in view.events_of_all("ha_rearmed"))
    found: dict[Instant | None, Interval] = {}
    for at, event in sorted(view.events_of_all("ha_disarmed"), key=lambda line: line[0].us):
        end = armed.after(at.us)
        found.setdefault(end, Interval("ha:cluster", "disarmed", at, end, {}, event.evidence[:1]))
    return found.values()


# --- nodes that were declared lost -------------------------------------------------------------------


class _LostNode(Struct):
    """A node that the master misses, until its lock is taken over or it is back."""

    node: str
    unknown: Instant | None = None
    fence: Instant | None = None
    acknowledged: Instant | None = None
    events: list[Event] = field(default_factory=list)

    def acknowledge(self, at: Instant, event: Event) -> None:
        """Its fence succeeded, at the latest now."""
        self.acknowledged = self.acknowledged or at
        self.events.append(event)


def _nodes_declared_lost(view: TimelineIndex) -> Iterator[Interval]:
    """Each claim as one interval; one that never came to the state `fence` is none: the node was only away."""
    claims: dict[str, _LostNode] = {}
    fenced: set[str] = set()
    lines = view.events_of_all("crm_node_state_changed", *_FENCES)
    for at, event in sorted(lines, key=lambda line: (line[0].us, line[1].node)):
        node, before, after = _node_of(view, event), event.fields.get("from"), event.fields.get("to")
        claim = claims.setdefault(node, _LostNode(node))
        if event.kind in _RECOVERIES:
            if node not in fenced and claim.acknowledged is None:
                claim.acknowledge(at, event)
        elif event.kind == "node_fence_acknowledged":
            if claim.acknowledged is not None and at.us - claim.acknowledged.us > _ONE_ROUND_US:
                yield from _claim_interval(view, claim)
                claim = claims[node] = _LostNode(node)
            claim.acknowledge(at, event)
        elif before == "fence" and after == "unknown":
            # only a fence that succeeded brings the node from `fence` to `unknown` (pve-ha-manager:src/PVE/HA/NodeStatus.pm)
            claim.acknowledge(at, event)
            fenced.add(node)
            yield from _claim_interval(view, claims.pop(node))
        elif after in ("online", "maintenance", "gone"):
            yield from _claim_interval(view, claims.pop(node))
        elif after == "unknown":
            fenced.discard(node)
            yield from _claim_interval(view, claim)
            claims[node] = _LostNode(node, unknown=at, events=[event])
        elif after == "fence":
            fenced.discard(node)
            if claim.acknowledged is not None:
                yield from _claim_interval(view, claim)
                claim = claims[node] = _LostNode(node)
            claim.fence = claim.fence or at
            claim.events.append(event)
    for claim in claims.values():
        yield from _claim_interval(view, claim)
    # fences that only lines without a stamp acknowledge, such as the mail that HA sends
    undated = (event for reporter in view.nodes for event in view.events_of(reporter, *_FENCES) if event.at is None)
    quoted = group_by_key((_node_of(view, event), event) for event in undated)
    for node in quoted.keys() - claims.keys() - fenced:
        fields = {"acknowledged": "yes", "planned": "no", "own_log": "no"}
        yield Interval(f"node:{node}", "fence_claimed", None, None, fields, first_lines(quoted[node], 4))


def _node_of(view: TimelineIndex, event: Event) -> str:
    return view.resolve(event.fields.get("node") or event.fields.get("from", ""))


def _is_valid_claim(view: TimelineIndex, claim: _LostNode) -> bool:
    """Return whether a claim came to a fence, and not to one across a forced split, which proves nothing."""
    at = claim.acknowledged or claim.fence
    return at is not None and unproven_fence(view, claim.events[-1].node, claim.node, at) is None


def _claim_interval(view: TimelineIndex, claim: _LostNode) -> Iterator[Interval]:
    if not _is_valid_claim(view, claim):
        return
    seconds = (
        claim.acknowledged.seconds_since(claim.unknown)
        if claim.acknowledged is not None and claim.unknown is not None
        else None
    )
    master = claim.events[-1].node
    # whether the node's own log reaches to the time at which it was lost
    lost = (
        claim.unknown or claim.fence or (claim.acknowledged.plus(-60) if claim.acknowledged is not None else Instant(0))
    ).us
    reaches = any(c.start.us <= lost and c.end.us >= lost - _OWN_LOG_US for c in view.coverage_of(claim.node))
    reaches = reaches or view.times_of(claim.node).any_between(lost - _OWN_LOG_US, lost)
    fields = {
        "acknowledged": "yes" if claim.acknowledged is not None else "no",
        "master": master,
        "seconds": f"{seconds:.0f}" if seconds is not None else "",
        "to_unknown": claim.unknown.iso() if claim.unknown is not None else "",
        "to_fence": claim.fence.iso() if claim.fence is not None else "",
        "planned": "yes" if _went_down_in_order(view, claim, master) else "no",
        "own_log": "yes" if reaches else "no",
    }
    lines = tuple(line for event in claim.events for line in event.evidence[:1])[:4]
    yield Interval(
        f"node:{claim.node}", "fence_claimed", claim.unknown or claim.fence, claim.acknowledged, fields, lines
    )


def _went_down_in_order(view: TimelineIndex, claim: _LostNode, master: str) -> bool:
    """True if the node went down in order: by its own log, by its peers' leave message, or because its lock was free at once.

    A lock that its holder did not release expires 120 s after its last renewal (pve-cluster:src/pmxcfs/memdb.c), which is later
    than the 60 s to the state `fence`; it is taken in the same round only if it was released. A new master finds it expired too.
    """
    since = claim.unknown or claim.fence or claim.acknowledged
    if since is None:
        return False
    for boot in view.boots_of(claim.node):
        if (
            boot.end is not None
            and -_LEAVE_US <= boot.end.us - since.us <= 60 * SECOND
            and boot.manner in ("clean", "unclean")
        ):
            return boot.manner == "clean"
    if any(node == claim.node and -_LEAVE_US <= at.us - since.us <= 10 * SECOND for node, at in orderly_leaves(view)):
        return True
    taken = claim.acknowledged
    if claim.fence is None or taken is None or taken.us - claim.fence.us > _ONE_ROUND_US:
        return False
    changes = view.events_between(master, taken.us - 200 * SECOND, taken.us, "crm_status_changed")
    return not any(event.fields.get("to") == "master" for _, event in changes)


def _kept_fences(view: TimelineIndex) -> Iterator[Interval]:
    """Nodes that HA keeps in the state `fence` although they have long been back, with an open end: it gives them no guest."""
    last: dict[str, tuple[Instant, Event]] = {}
    for at, event in view.events_of_all("crm_node_state_changed"):
        node = view.resolve(event.fields.get("node", ""))
        if node not in last or at.us >= last[node][0].us:
            last[node] = at, event
    for node, (since, change) in last.items():
        alive = view.last_sign(node)
        is_back = change.fields.get("to") == "fence" and alive is not None and alive.us - since.us >= _FENCE_TAKES_US
        if is_back and (lines := [*_signs_of_kept_fence(view, node, since.us + _FENCE_TAKES_US)]):
            yield Interval(f"node:{node}", "kept_fenced", since, None, {}, distinct_lines(*change.evidence[:1], *lines))


def _signs_of_kept_fence(view: TimelineIndex, node: str, since_us: int) -> Iterator[Evidence | None]:
    """Later states of the manager that still hold the node for one to be fenced, and guests that HA would not move there."""
    for dump in view.dumps("manager_status"):
        for row in dump.rows if dump.at is not None and dump.at.us >= since_us else ():
            if row.get("type") == "node" and row.get("status") == "fence" and view.resolve(row.get("name", "")) == node:
                yield evidence_of_row(dump, row)
    for at, event in view.events_of_all("crm_command_error"):
        target = event.fields.get("command", "").rpartition(" ")[2]
        if at.us >= since_us and event.fields.get("reason") == "node not online" and view.resolve(target) == node:
            yield from event.evidence[:1]
