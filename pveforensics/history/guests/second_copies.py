"""Finds the guests that were started a second time across a forced split, and which of the two instances remained."""

from collections.abc import Iterator, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.cluster.forced_splits import MERGE_US, ForcedSplit, forced_splits
from pveforensics.history.cluster.membership import losses_of_node
from pveforensics.history.guests.first_instances import unlogged_first_instances
from pveforensics.history.guests.guest_changes import (
    PROCESS_ENDED,
    SAME_END_US,
    GuestChange,
    GuestChangeKind,
    changes_by_guest,
    start_after_recovery,
)
from pveforensics.history.nodes.states import WATCHDOG_S, ends_of_node, state_at, unproven_fence
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.rings import rings_by_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Interval, join_names
from pveforensics.timebase import SECOND, Instant, duration_words

_FENCE_STATES = ("fence", "recovery")
_ENDS = (*PROCESS_ENDED, GuestChangeKind.STOPPED)


class _Instance(Struct, frozen=True):
    """One process of a guest, with its end and the line that shows it, if the logs have one."""

    node: str
    end: Instant | None = None
    evidence: tuple[Evidence, ...] = ()


class _SecondCopy(Struct, frozen=True):
    """A guest that HA took from a node that was not known to be down. `start` is None if no line shows the start."""

    split: ForcedSplit
    taken: GuestChange
    start: GuestChange | None
    remaining: _Instance
    surplus: _Instance


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `guest:<sid>@<second node>` doubled, `by` `forced` or, if one instance is not shown, `forced_unseen`."""
    return tuple(_doubled(view, copy) for copy in _second_copies(view))


def _doubled(view: TimelineIndex, copy: _SecondCopy) -> Interval:
    """Return the `doubled` interval of a guest that HA recovered from a node which may have kept running it.

    It lasts from the second start, or from the recovery if no start is logged, until the surplus instance ended. `by`
    is `forced` if the logs show both instances, and otherwise `forced_unseen`. `other` is the node that the guest was
    taken from. `forced` names the nodes that forced quorum, unless the split is only inferred.
    """
    recovery = copy.taken
    second_start = copy.start or recovery
    are_both_shown = copy.start is not None and _is_shown_running(view, copy.split, recovery.was, second_start.at)
    by = "forced" if are_both_shown else "forced_unseen"
    fields = {
        "guest": recovery.guest,
        "vmid": recovery.guest.partition(":")[2],
        "other": recovery.was,
        "by": by if recovery.what == GuestChangeKind.RECOVERED else "",
        "forced": "" if copy.split.is_inferred else join_names(copy.split.members),
        "basis": "inferred" if copy.split.is_inferred else "logged",
        "kept": copy.remaining.node,
        "surplus": copy.surplus.node,
        "wait": _wait_for_recovery(copy),
        "rejoined": "no" if copy.split.healed is None else "yes",
    }
    lines = distinct_lines(*recovery.evidence, *second_start.evidence, *copy.split.evidence, *copy.surplus.evidence)
    subject = f"guest:{recovery.guest}@{recovery.node}"
    return Interval(subject, "doubled", second_start.at, copy.surplus.end, fields, lines)


def _wait_for_recovery(copy: _SecondCopy) -> str:
    """Return how long after its loss of quorum the forced side started a guest. Empty if that loss is not logged."""
    is_loss_logged = copy.split.cut != copy.split.start
    if copy.start is None or not is_loss_logged or copy.taken.node not in copy.split.members:
        return ""
    return duration_words(copy.start.at.seconds_since(copy.split.cut))


def _is_shown_running(view: TimelineIndex, split: ForcedSplit, node: str, at: Instant) -> bool:
    """Return whether a node was still running at `at`, during a network split in which one side forced quorum.

    Any log of a boot that lasted from before the split until `at` can show this: the node's own log, or that of a peer
    whose corosync membership still included the node. For a node without a log, it is also enough that the forced side
    lost its HA locks when the split ended, because the other side must then have kept writing.
    """
    for observer in view.nodes:
        boot = view.boot_at(observer, at)
        if boot is None or boot.end is None or (boot.start is not None and boot.start.us > split.cut.us):
            continue
        # A boot with an unknown start may have followed a reset, unless it is shown before the watchdog could expire.
        if state_at(view, observer, min(at, split.cut.plus(WATCHDOG_S))).boot is not boot:
            continue
        ring = rings_by_time(view, observer).last_until(at.us)
        if observer == node or (ring and node in ring.members):
            return True
    return view.last_sign(node) is None and _has_lost_merge(view, split)


def _has_lost_merge(view: TimelineIndex, split: ForcedSplit) -> bool:
    """Return whether the forced side lost its locks when it rejoined, which takes another side that kept writing."""
    if split.healed is None:
        return False
    first, last = split.healed.us, split.healed.us + MERGE_US
    return any(view.events_between(node, first, last, "ha_lock_lost") for node in split.members)


@remembered
def _second_copies(view: TimelineIndex) -> tuple[_SecondCopy, ...]:
    """Return every recovery of a guest from a node that may have kept running it."""
    if not forced_splits(view):
        return ()
    by_guest = changes_by_guest(view)
    finders = (_copies_of_guest, _manual_copies)
    return tuple(copy for changes in by_guest.values() for find in finders for copy in find(view, changes))


def _manual_copies(view: TimelineIndex, changes: list[GuestChange]) -> Iterator[_SecondCopy]:
    """Yield each second instance that a user started across a forced split and that ended before the first one.

    While both run, the lists of processes show them. If the first one ends before the second, that end does.
    """
    running: dict[str, GuestChange] = {}
    for change in changes:
        if change.what in (*_ENDS, GuestChangeKind.MOVED):
            running.pop(change.node, None)
        elif change.what == GuestChangeKind.RECOVERED:
            running.clear()
        elif change.what == GuestChangeKind.STARTED:
            if change.node not in running:
                copies = (_manual_copy(view, changes, first, change) for first in running.values())
                yield from filter(None, copies)
            running[change.node] = change


def _manual_copy(
    view: TimelineIndex, changes: Sequence[GuestChange], first: GuestChange, second: GuestChange
) -> _SecondCopy | None:
    """Return the `second` start as a copy if the log of the first node shows that its instance outlived it."""
    split = unproven_fence(view, second.node, first.node, second.at)
    if split is None:
        return None
    old = _instance(view, changes, first.node, first.at)
    new = _instance(view, changes, second.node, second.at)
    if new.end is None or (old.end is not None and old.end <= new.end):
        return None
    is_logged = view.covered(first.node, first.at, new.end)
    return _SecondCopy(split, replace(second, was=first.node), second, old, new) if is_logged else None


def _copies_of_guest(view: TimelineIndex, changes: list[GuestChange]) -> Iterator[_SecondCopy]:
    """Yield each time that HA recovered a guest from a node that may still have been running it.

    That happens in a forced split, in which one side of a divided cluster forced quorum. `changes` are those of one
    guest. In a recovery, `was` is the old node and `node` the new one. A recovery is skipped if the old node had logged
    the end of the guest before.
    """
    for taken in changes:
        is_recovery = taken.what == GuestChangeKind.RECOVERED
        split = unproven_fence(view, taken.node, taken.was, taken.at) if is_recovery else None
        if split is None:
            continue
        start = start_after_recovery(changes, taken)
        begin = (start or taken).at
        if _has_stopped(changes, taken.was, begin):
            continue
        old, new = (_instance(view, changes, node, begin) for node in (taken.was, taken.node))
        # The instance that ends first is the surplus one. While both run, it is the one on the forced side.
        surplus, remaining = sorted((old, new), key=lambda each: _order_of_ends(each, split))
        yield _SecondCopy(split, taken, start, remaining, surplus)


def _order_of_ends(instance: _Instance, split: ForcedSplit) -> tuple[float, bool]:
    """Return a sort key that puts the surplus instance first: the one that ends first, or is on the forced side."""
    return instance.end.us if instance.end else float("inf"), instance.node not in split.members


def _has_stopped(changes: Sequence[GuestChange], node: str, at: Instant) -> bool:
    """Return whether the last thing that a node logged of a guest before a time is its end or its migration."""
    own = [
        word.what
        for word in changes
        if word.node == node
        and word.at.us <= at.us
        and word.what in (*_ENDS, GuestChangeKind.MOVED, GuestChangeKind.STARTED)
    ]
    return bool(own) and own[-1] != GuestChangeKind.STARTED


def _instance(view: TimelineIndex, changes: Sequence[GuestChange], node: str, since: Instant) -> _Instance:
    """Return the instance on a node, which ends with its process or with the node."""
    ends = [(word.at, word.evidence) for word in changes if word.node == node and word.what in _ENDS]
    later = [end for end in (*ends, *_ends_of_node(view, node)) if end[0].us >= since.us]
    return _Instance(node, *min(later, key=lambda end: end[0].us)) if later else _Instance(node)


def _ends_of_node(view: TimelineIndex, node: str) -> list[tuple[Instant, tuple[Evidence, ...]]]:
    """Return when a node went down or, if it has no log, when it dropped out of the cluster."""
    if view.last_sign(node) is None:
        losses = (loss for loss in losses_of_node(view, node) if loss.fields["manner"] == "vanished")
        return [(loss.start, loss.evidence[:1]) for loss in losses if loss.start is not None]
    return [(down.since, down.evidence[:1]) for down in ends_of_node(view, node) if down.since is not None]


def without_second_copies(view: TimelineIndex, changes: Sequence[GuestChange]) -> list[GuestChange]:
    """Return the guest changes without those that a split-brain with forced quorum made misleading.

    Two kinds are dropped: HA's fencing steps against a node that is not known to have gone down, and the changes of the
    surplus instance of a guest that ran on two nodes at once. Where no line shows the start of the remaining instance,
    its recovery is kept as a placement, so that the end of the surplus instance is not taken for an outage.
    """
    if not forced_splits(view):
        return list(changes)
    copies = group_by_key((copy.taken.guest, copy) for copy in _second_copies(view))
    placements = [
        replace(copy.taken, what=GuestChangeKind.PLACED, was="")
        for copy in _second_copies(view)
        if copy.start is None and copy.surplus.end is not None and copy.remaining.node == copy.taken.node
    ]
    reliable = [
        word
        for word in changes
        if not _is_step_of_unproven_fence(view, word, changes)
        and not any(_is_about_surplus(word, copy) for copy in copies.get(word.guest, ()))
    ]
    return sorted((*reliable, *placements), key=lambda change: change.at.us)


def _is_step_of_unproven_fence(view: TimelineIndex, word: GuestChange, changes: Sequence[GuestChange]) -> bool:
    """Return whether a change is a step in the fencing of a node that is not known to have gone down."""
    is_fence_step = word.what == GuestChangeKind.RECOVERED or (
        word.what == GuestChangeKind.STATE and (word.to in _FENCE_STATES or word.was == "recovery")
    )
    if not is_fence_step or not word.evidence:
        return False
    manager = word.evidence[0].node
    guest_history = [each for each in changes if each.guest == word.guest]
    # If no line shows which node the step is about, an unproven fence of any node counts.
    return any(
        unproven_fence(view, manager, node, word.at) for node in _fenced_nodes(word, guest_history) or view.nodes
    )


def _fenced_nodes(step: GuestChange, own: Sequence[GuestChange]) -> list[str]:
    """Return the node that a guest's HA fencing `step` is about, as a list of one, or an empty list if unknown.

    `own` are all changes of that guest. The node is the one from which the same HA manager next recovered the guest or,
    without such a recovery, the one on which the guest was last started or placed.
    """
    recoveries = (each for each in own if each.what == GuestChangeKind.RECOVERED and each.at.us >= step.at.us - SECOND)
    sources = [each.was for each in recoveries if each.evidence[0].node == step.evidence[0].node]
    homes = [
        each.node
        for each in own
        if each.at.us <= step.at.us and each.what in (GuestChangeKind.STARTED, GuestChangeKind.PLACED)
    ]
    return sources[:1] or homes[-1:]


def _is_about_surplus(word: GuestChange, copy: _SecondCopy) -> bool:
    """Return whether a change belongs to the surplus instance, by its node and its time."""
    if word.node != copy.surplus.node or word.at.us < copy.taken.at.us:
        return False
    margin_us = 0 if word.what == GuestChangeKind.STARTED else SAME_END_US
    return copy.surplus.end is None or word.at.us <= copy.surplus.end.us + margin_us


def remaining_starts(view: TimelineIndex, changes: Sequence[GuestChange]) -> dict[str, GuestChange]:
    """Return, for each guest that ran twice, the last start on the node of the instance that remained."""
    remaining = {guest: instance.second_node for guest, instance in unlogged_first_instances(view).items()}
    remaining |= {copy.taken.guest: copy.remaining.node for copy in _second_copies(view)}
    return {
        word.guest: word
        for word in changes
        if word.what == GuestChangeKind.STARTED and remaining.get(word.guest) == word.node
    }
