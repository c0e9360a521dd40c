"""What the tracked states show of guests, locks, storages, services and the QDevice."""

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.history.endings import ending_of_state
from pveforensics.history.storage.file_systems import UNWRITABLE
from pveforensics.model import LAPSED_AT, ClosedBy, Ending, Evidence, History, Interval
from pveforensics.model.outages import EMERGENCY_MODE, SPORADIC, Aspect, Capability, Effect, Observation, SeenIn
from pveforensics.timebase import Instant, Meaning


class _Loss(NamedTuple):
    """What a state means. `names` is the field that lists what failed, unless that always has the same `name`.

    `where` has the values that a field must have for the state to be a failure.
    """

    aspect: Aspect
    effect: Effect
    names: str = ""
    where: Mapping[str, tuple[str, ...]] = {}
    name: str = ""
    is_inferred: bool = False


_NO = ("", "no")
_TIMEOUTS = "guest.unresponsive"
_UNCLEAN_ENDS = ("crash", "failed", "hang", "silent", "start_limit", "unknown")
_LOSSES = {
    "backup.not_run": _Loss(Aspect.BACKUP, Effect.FAILING, "guest"),
    "backup.missed": _Loss(Aspect.BACKUP, Effect.FAILING, "guest"),
    "bridge.lost_guest": _Loss(Aspect.REACHABLE, Effect.UNREACHABLE, "guest"),
    "bridge.regained_guest": _Loss(Aspect.REACHABLE, Effect.UNREACHABLE, "guest", is_inferred=True),
    "bridge.cuts_off_guests": _Loss(Aspect.REACHABLE, Effect.UNREACHABLE, "guests"),
    "bridge.silent": _Loss(Aspect.REACHABLE, Effect.UNREACHABLE, "guests", is_inferred=True),
    "card.gap": _Loss(Aspect.REACHABLE, Effect.UNREACHABLE, "guests", is_inferred=True),
    "ceph.stalled": _Loss(Aspect.IO, Effect.HUNG, "ids"),
    "certificate.withdrawn": _Loss(Aspect.WEB, Effect.FAILING, is_inferred=True),
    "filesystem.full": _Loss(Aspect.SPACE, Effect.FAILING, "ids"),
    "guest.disconnected": _Loss(Aspect.REACHABLE, Effect.UNREACHABLE, "guest", is_inferred=True),
    "guest.frozen_by_backup": _Loss(Aspect.UNPAUSED, Effect.PAUSED, "guest"),
    "guest.halted": _Loss(Aspect.UNPAUSED, Effect.HUNG, "guest", is_inferred=True),
    "guest.kvm_error": _Loss(Aspect.UNPAUSED, Effect.HUNG, "guest"),
    "guest.left_paused": _Loss(Aspect.UNPAUSED, Effect.PAUSED, "guest"),
    "guest.reconnected": _Loss(Aspect.REACHABLE, Effect.UNREACHABLE, "guest"),
    _TIMEOUTS: _Loss(Aspect.UNPAUSED, Effect.HUNG, "guest", is_inferred=True),
    "guest.silenced": _Loss(Aspect.REACHABLE, Effect.UNREACHABLE, "guest", is_inferred=True),
    "guest.stalled": _Loss(Aspect.UNPAUSED, Effect.HUNG, "guest", is_inferred=True),
    "lock.held": _Loss(Aspect.UNLOCKED, Effect.FAILING, "guest"),
    "lock.set": _Loss(Aspect.UNLOCKED, Effect.FAILING, "guest", {"has_refused": ("yes",)}),
    "qdevice.lost": _Loss(Aspect.QDEVICE, Effect.UNREACHABLE, where={"at_start": _NO}),
    "service.down": _Loss(Aspect.SERVICE, Effect.DOWN, "unit", {"ended": _UNCLEAN_ENDS}),
    "service.blocked": _Loss(Aspect.PMXCFS, Effect.FAILING),
    "service.inactive": _Loss(Aspect.SERVICE, Effect.DOWN, "unit"),
    "service.stalled": _Loss(Aspect.WORK, Effect.HUNG, "unit"),
    "service.stopped": _Loss(Aspect.SERVICE, Effect.DOWN, name="pve-cluster"),
    "storage.offline": _Loss(Aspect.STORAGE, Effect.UNREACHABLE, "ids"),
    "storage.slow": _Loss(Aspect.IO, Effect.HUNG, "ids", {"how": ("stalled",)}),
    "storage.full": _Loss(Aspect.SPACE, Effect.FAILING, "ids"),
}
_REJECTS_WRITES = _Loss(Aspect.IO, Effect.FAILING, "ids")
_LOSSES_OF_POOLS = {
    "full": _REJECTS_WRITES,
    "metadata": _REJECTS_WRITES,
    "readonly": _REJECTS_WRITES,
    "suspended": _Loss(Aspect.IO, Effect.HUNG, "ids"),
    "damaged": _Loss(Aspect.IO, Effect.DOWN, "ids"),
}
"""What an offline storage means if its `how` is a fault of its pool."""
_OF_GUESTS = (Aspect.BACKUP, Aspect.REACHABLE, Aspect.UNLOCKED, Aspect.UNPAUSED)
"""A guest keeps these capabilities when it moves, so they name no node."""


def observe_states(history: History) -> Iterator[Observation]:
    """Yield the start and the end of each state in which something did not work."""
    for state in history.intervals:
        name = state.subject_name
        if state.fields.get("gap"):
            continue  # The gaps of its uplink date this storage.
        match state.subject_kind, state.state:
            case "guest", "down":
                yield from _of_downtime(Capability(Aspect.RUNNING, name), state)
            case "guest", "running" if state.start:
                yield worked(Capability(Aspect.RUNNING, name), state.start)
            case "storage", "offline":
                yield from of_lost_contact(Capability(Aspect.STORAGE, name), state)
            case "node", "proxy_restarted" if state.start:
                yield worked(Capability(Aspect.WEB, node=state.node), state.start, state.evidence)
            case "card", "gap" if state.fields["cuts_node"]:
                yield from _of_gap(state)
            case "filesystem", "damaged":
                for capability in capabilities_of_file_system(state):
                    yield from of_state(capability, Effect.FAILING, state)
        if loss := _meaning_of(state):
            yield from _of_loss(loss, state)


def _of_gap(gap: Interval) -> Iterator[Observation]:
    """Yield the edges of a gap for its node. One that has cost it a storage counts however short it was."""
    is_inferred, has_done_harm = gap.fields["basis"] == "inferred", bool(gap.fields["cuts_storage"])
    for seen in of_state(Capability(Aspect.REACHABLE, node=gap.node), Effect.UNREACHABLE, gap):
        yield replace(seen, is_inferred=is_inferred, has_done_harm=has_done_harm) if seen.effect else seen


def capabilities_of_file_system(fault: Interval) -> list[Capability]:
    """Return what a damaged file system has stopped: its container, its storages, or else only itself."""
    fields = fault.fields
    if fields.get("how") not in UNWRITABLE:
        return []
    if owner := fields.get("owner"):
        return [Capability(Aspect.WRITABLE, owner)]
    storages = [Capability(Aspect.IO, name, fault.node) for name in fields.get("ids", "").split()]
    return storages or [Capability(Aspect.WRITABLE, fields.get("mount") or fault.subject_name, fault.node)]


def capabilities_lost_in(fault: Interval) -> list[Capability]:
    """Return what a fault of a storage or file system has stopped."""
    if fault.is_about("filesystem"):
        return capabilities_of_file_system(fault)
    loss = _meaning_of(fault)
    return [seen.capability for seen in _of_loss(loss, fault) if seen.effect] if loss else []


def is_fault_of_pool(state: Interval) -> bool:
    """Return whether a thin pool or a ZFS pool did not complete I/O."""
    return state.qualified_state == "storage.offline" and state.fields.get("how") in _LOSSES_OF_POOLS


def _meaning_of(state: Interval) -> _Loss | None:
    if state.qualified_state == "service.down" and state.subject_name == "corosync":
        return None  # What matters is whether the node had quorum, and that has an observer of its own.
    if is_fault_of_pool(state) and not state.fields.get("phase"):
        return _LOSSES_OF_POOLS[state.fields["how"]]
    # A share is often not ready during a boot, but its server does not refuse the mount for that reason.
    is_part_of_boot = state.is_about("storage") and state.fields.get("phase") and not state.fields.get("refused")
    return None if is_part_of_boot else _LOSSES.get(state.qualified_state)


def worked(capability: Capability, at: Instant, lines: tuple[Evidence, ...] = ()) -> Observation:
    """Return the end of a tracked state. Without a line, it is an inference."""
    return Observation(capability, at, None, lines, SeenIn.STATE if lines else SeenIn.INFERENCE)


def failed(capability: Capability, effect: Effect, start: Instant, end: Instant | None) -> Observation:
    """Return a tracked state as one failure that lasts until just before its end."""
    return Observation(capability, start, effect, source=SeenIn.STATE, until_us=end.us - 1 if end else None)


def _last_poll_us(capability: Capability, state: Interval) -> int | None:
    """Return the last failed poll of an open state. It has lasted at least until then, if later output ends it."""
    polls = state.evidence if capability.is_polled else ()
    return max((line.at.us for line in polls if line.at), default=None)


def of_state(capability: Capability, effect: Effect, state: Interval) -> Iterator[Observation]:
    """Yield the failure that a dated state is, and its recovery if the tracker saw one."""
    if state.start is None:
        return
    closed_by = state.fields.get("closed_by", "")
    lapsed_us = int(state.fields[LAPSED_AT]) if LAPSED_AT in state.fields else None
    ending = ending_of_state(state.subject, state.state, closed_by, has_length=state.start != state.end)
    recovery = state.end if ending is Ending.RECOVERY else None
    start = state.start.meant_as(Meaning.DETECTED) if _is_noticed_late(capability, state) else state.start
    failure = failed(capability, effect, start, recovery)
    yield replace(
        failure,
        evidence=state.evidence[:1],
        node=state.node,
        until_us=failure.until_us or (state.end.us if state.end else lapsed_us or _last_poll_us(capability, state)),
        is_open=state.end is None and lapsed_us is None,
        guests=tuple(state.fields.get("guests", "").split()),
        condition=_condition_of(state),
    )
    if recovery:
        is_listed = closed_by == ClosedBy.DUMP and not recovery.meaning.is_latest
        yield worked(capability, recovery.meant_as(Meaning.OUTPUT) if is_listed else recovery, state.evidence[-1:])
    elif state.qualified_state == _TIMEOUTS and state.end and ending is Ending.SILENCE:
        # pvestatd queries every VM in each round, so a later restart is not what ended the hang.
        yield worked(capability, Instant(state.end.us + 1, meaning=Meaning.LAST_LINE))


def _is_noticed_late(capability: Capability, state: Interval) -> bool:
    """Return whether only a poll or a timeout shows a state, so that it may have begun earlier."""
    is_of_storage = capability.aspect in (Aspect.STORAGE, Aspect.SPACE) or state.subject_kind in ("storage", "ceph")
    return is_of_storage or state.qualified_state == _TIMEOUTS


def _condition_of(state: Interval) -> str:
    if state.is_about("ceph"):
        return "blocked"
    if state.qualified_state == "node.emergency":
        return EMERGENCY_MODE
    if state.is_about("backup") and state.state == "missed":
        return "missed"
    if state.fields.get("sporadic") == "yes":
        return SPORADIC
    how = state.fields.get("how", "") if state.subject_kind in ("storage", "filesystem") else ""
    return "read_only" if how == "readonly" else how


def _of_loss(loss: _Loss, state: Interval) -> Iterator[Observation]:
    if not all(state.fields.get(field, "") in values for field, values in loss.where.items()):
        return
    node = "" if loss.aspect in _OF_GUESTS else state.node
    names = state.fields.get(loss.names, "").split() if loss.names else [loss.name]
    for name in names:
        for seen in of_state(Capability(loss.aspect, name, node), loss.effect, state):
            yield replace(seen, is_inferred=True) if loss.is_inferred and seen.effect else seen


def _of_downtime(running: Capability, down: Interval) -> Iterator[Observation]:
    """Yield an unplanned stop, and the start that ended any downtime. HA's order to start is no proof of it."""
    if down.start and not down.is_planned:
        stop = failed(running, Effect.DOWN, down.start, down.end)
        # A guest that ended without a request may have been shut down from inside. After a request, only a start fails.
        is_in_doubt = not down.is_unplanned or bool(down.fields.get("request"))
        node = down.fields.get("node_before", "")
        yield replace(stop, evidence=down.evidence[:1], node=node, is_message=is_in_doubt)
    if down.end:
        basis = down.fields.get("end_basis")
        end = down.end.meant_as(Meaning.DETECTED) if basis == "seen_running" else down.end
        start = worked(running, end, () if basis == "handed_to_lrm" else down.evidence[-1:])
        yield start
        # The new process has none of the pauses and hangs of the old one.
        yield replace(start, capability=Capability(Aspect.UNPAUSED, running.name))


def of_lost_contact(capability: Capability, loss: Interval) -> Iterator[Observation]:
    """Yield the edges of a loss. The capability of a storage has no node, so its outage lasts until all have it back."""
    if loss.start is None:
        return
    end = None if loss.fields.get("closed_by") == ClosedBy.LAST_MESSAGE else loss.end
    failure = failed(capability, Effect.UNREACHABLE, loss.start, end)
    yield replace(failure, evidence=loss.evidence[:1], node=loss.node, is_open=end is None)
    if end:
        yield worked(capability, max(loss.start, end))
