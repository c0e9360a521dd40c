"""When a network episode ended, how many separate outages it holds, and whether it duplicates another."""

import math
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import Span, SpanIndex, open_span
from pveforensics.history.network.carriers import carriers_of
from pveforensics.history.network.network_signs import NetworkSign
from pveforensics.index.by_node import last_end, sort_times_by_name
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import BootManner, ClosedBy, Interval
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant

_LASTING = ("link", "left")  # These signs last until a line shows the recovery. All others are single messages.
_REBOOT_US = 15 * MINUTE  # A node that stays down for longer is off, whatever the state of its network.
_QUIET_S = 120  # Token warnings and retransmits repeat more often than this while their cause lasts.
_SAME_OUTAGE_US = 2 * SECOND  # The nodes log one change up to this far apart.

_SAME_LOSS_US = 30 * SECOND


class EpisodeEnd(NamedTuple):
    """The end of an episode, and the value of `closed_by` that says what it stands for."""

    at: Instant | None
    closed_by: ClosedBy


def find_end(view: TimelineIndex, node: str, signs: Sequence[NetworkSign], *, is_explained: bool) -> EpisodeEnd:
    """Return when a network problem of a node ended: when connectivity returned, or when the node went down first.

    `signs` are the logged symptoms of the problem, such as lost links and late tokens. `is_explained` is set if the
    problem has a known explanation.
    """
    end = _end_of_signs(view, node, signs)
    if all(sign.is_apart for sign in signs):
        return end  # The peers still lack that link while the node is down, and would log its return.
    start_us = min(sign.at.us for sign in signs)
    end_us = FOREVER_US if end.at is None else end.at.us
    for boot in view.boots_by_end(node).between(start_us + 1, end_us - 1):
        if boot.manner not in (BootManner.CLEAN, BootManner.UNCLEAN) or boot.end is None:
            continue
        is_rebooted = boot.next_start is not None and boot.next_start.us - boot.end.us <= _REBOOT_US
        # An episode continues across a boot only if it is unexplained, the node was back soon, and a line shows the
        # recovery. Otherwise it ends with the boot.
        if is_explained or not is_rebooted or end.closed_by != ClosedBy.UP:
            return EpisodeEnd(boot.end, ClosedBy.BOOT_END)
    return end


def _end_of_signs(view: TimelineIndex, node: str, signs: Sequence[NetworkSign]) -> EpisodeEnd:
    """Return when the last symptom (sign) of a network problem ended, and what shows that end.

    `closed_by` is `stopped` if corosync stopped before a recovery, and `up` if a recovery was logged. It is `quiet` if
    the log continues without further symptoms, and `last_message` if nothing is known after the last one. The time is
    None if a symptom never ended.
    """
    returns = _returns(signs)
    ends = [_end_of_sign(sign, returns) for sign in signs]
    last = last_end([end.at for end in ends])
    if last is None:
        return EpisodeEnd(None, ClosedBy.NOTHING)
    reasons = {end.closed_by for end in ends}
    if ClosedBy.STOPPED in reasons:
        return EpisodeEnd(last, ClosedBy.STOPPED)
    # The return of a corosync link does not end a loss of carrier that came after it.
    ends_with_drop = any(sign.mark == "nic_link_down" and sign.at.us >= last.us for sign in signs)
    if ClosedBy.UP in reasons and not ends_with_drop:
        return EpisodeEnd(last, ClosedBy.UP)
    if any(sign.kind == "nic" for sign in signs):
        return _end_of_lost_carrier(view, signs, last)
    return EpisodeEnd(last, ClosedBy.QUIET if view.covered(node, last, last.plus(_QUIET_S)) else ClosedBy.LAST_MESSAGE)


def _end_of_lost_carrier(view: TimelineIndex, signs: Sequence[NetworkSign], last: Instant) -> EpisodeEnd:
    """Return when all NICs had their links again. A NIC logs a loss only once, so silence shows no recovery."""
    last_drops = {(sign.reporter, sign.card): sign.until or sign.at for sign in signs if sign.kind == "nic"}
    losses = {(node, card): carriers_of(view, node).loss_at(card, at) for (node, card), at in last_drops.items()}
    back = last_end([loss.end if loss and loss.has_returned else None for loss in losses.values()])
    if back is not None:
        return EpisodeEnd(max(back, last), ClosedBy.UP)
    still_down = (node for (node, _), loss in losses.items() if loss and loss.end is None and not loss.bond)
    if any(_would_show_return(view, node, last) for node in still_down):
        return EpisodeEnd(None, ClosedBy.NOTHING)
    return EpisodeEnd(last, ClosedBy.LAST_MESSAGE)


def _would_show_return(view: TimelineIndex, node: str, lost: Instant) -> bool:
    """Return whether the log of a node is complete from a loss to its end, which is not just afterward."""
    log_end = view.last_sign(node)
    return log_end is not None and log_end > lost.plus(_QUIET_S) and view.covered(node, lost, log_end)


def _connections(sign: NetworkSign) -> Iterator[str]:
    """Yield a key such as `pve1/pve2` for each pair of nodes that lost each other."""
    return ("/".join(pair) for pair in sign.pairs)


def _returns(signs: Sequence[NetworkSign]) -> Mapping[str, SortedTimes]:
    """Return when each link came up again, and when each pair of nodes shared a membership again."""
    return sort_times_by_name(
        (name, sign.until)
        for sign in signs
        if sign.kind in _LASTING and sign.until is not None and not sign.is_interrupted
        for name in ([sign.link] if sign.link else _connections(sign))
    )


def _end_of_sign(sign: NetworkSign, returns: Mapping[str, SortedTimes]) -> EpisodeEnd:
    """Return when one network symptom (sign) ended. `returns` holds the recovery times by link and by pair of nodes.

    A single message, such as a late token, ends with its last line. A lost link or member ends with the recovery that
    the reporting node logged, or else with the next one that any node logged for that link or pair. Without either, the
    result is `stopped`: at the stop of the reporter's corosync, or with no time if it kept running.
    """
    if sign.kind not in _LASTING:
        return EpisodeEnd(sign.until, ClosedBy.LAST_MESSAGE)
    if sign.until is not None and not sign.is_interrupted:
        return EpisodeEnd(sign.until, ClosedBy.UP)
    later = (returns[name].after(sign.at.us) for name in (sign.link, *_connections(sign)) if name in returns)
    back = min(filter(None, later), default=None)
    return EpisodeEnd(sign.until, ClosedBy.STOPPED) if back is None else EpisodeEnd(back, ClosedBy.UP)


def sign_ends_us(signs: Sequence[NetworkSign]) -> list[float]:
    """Return when each sign was over, as either end logged it; infinite if it never was."""
    returns = _returns(signs)
    ends = (_end_of_sign(sign, returns).at for sign in signs)
    return [math.inf if end is None else end.us for end in ends]


def starts_of_outages(signs: Sequence[NetworkSign]) -> list[Instant]:
    """Return the times at which connectivity was lost, with a recovery between each and the next."""
    returns = _returns(signs)
    starts = []
    outage_end_us = -math.inf
    for sign in sorted((sign for sign in signs if sign.kind in _LASTING), key=lambda sign: sign.at.us):
        # A sign begins a new outage only if all earlier signs were over by then.
        if sign.at.us > outage_end_us + _SAME_OUTAGE_US:
            starts.append(sign.at)
        end = _end_of_sign(sign, returns).at
        outage_end_us = max(outage_end_us, math.inf if end is None else end.us)
    return starts


def find_lasting_loss(signs: Sequence[NetworkSign], until: Instant | None) -> Instant | None:
    """Return when the last of several losses began, if it lasted longer than all before it together."""
    starts = starts_of_outages(signs)
    if len(starts) < 2 or until is None:
        return None
    is_lasting = until.us - starts[-1].us >= max(_SAME_LOSS_US, starts[-1].us - starts[0].us)
    return starts[-1] if is_lasting else None


def mark_mirrors(troubles: Sequence[Interval]) -> list[Interval]:
    """Return the network problems, with the field `mirror_of` set on those that are duplicates.

    If A and B lose each other and the logs do not show which is at fault, both nodes get an interval for the same loss.
    One is kept as the original, preferably that of a node that logged the loss itself. The other gets the name of that
    node in `mirror_of`, so that the loss is reported once.
    """
    undecided = (each for each in troubles if each.fields["decided"] == "no" and not each.fields["explained_by"])
    by_ends = group_by_key(((each.node, each.fields.get("peers", "")), each) for each in undecided)
    by_start = {ends: SpanIndex(losses, _span_of_start) for ends, losses in by_ends.items()}
    marked = []
    for trouble in troubles:
        peer = trouble.fields.get("peers", "")
        first_us, last_us = _span_of_start(trouble)
        opposite = by_start.get((peer, trouble.node))
        simultaneous = opposite.touching(first_us - _SAME_LOSS_US, last_us + _SAME_LOSS_US) if opposite else ()
        is_mirror = any(_is_duplicate_of(trouble, other) for other in simultaneous)
        marked.append(replace(trouble, fields={**trouble.fields, "mirror_of": peer}) if is_mirror else trouble)
    return marked


def _span_of_start(trouble: Interval) -> Span:
    """Return when a problem began, which may be at any time if that is unknown."""
    return open_span(trouble.start, trouble.start)


def _is_duplicate_of(trouble: Interval, other: Interval) -> bool:
    """Return whether both ends describe the same kind of loss, and the other end is the one that reports it."""
    if any(trouble.fields[key] != other.fields[key] for key in ("shape", "decided", "explained_by")):
        return False
    return _reporting_order(other) < _reporting_order(trouble)


def _reporting_order(trouble: Interval) -> tuple[bool, str]:
    """Return a sort key that prefers the end that logged the loss itself, and then the first name."""
    return trouble.node not in trouble.fields["reporters"].split(), trouble.node
