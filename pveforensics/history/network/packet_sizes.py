"""Finds the network paths on which only small packets arrive.

Either the MTU of a NIC is too large for the path to a peer, or no retransmit delivers a corosync message. The results
of path MTU discovery then locate the loss.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import only_name
from pveforensics.history.network.network_signs import NetworkSign
from pveforensics.index import links
from pveforensics.index.by_node import boot_end_after, first_lines, for_every_node, group_neighbours, last_end
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence, Interval
from pveforensics.timebase import MINUTE, SECOND, Instant

REFUSED, SET = "knet_mtu_misconfigured", "change.mtu"

_PMTUD = "knet_pmtud_link_change"
_STUCK_US = 20 * SECOND
_OVERDUE_US = 2 * SECOND  # A retransmit normally succeeds within one rotation of the token, which takes milliseconds.
_SLOW_PROBE_US = 20 * SECOND  # Discovery ends within seconds unless its large probes time out.
_AFTERMATH_US = 15 * MINUTE  # This covers the reboots that follow a fence.


class _Fix(NamedTuple):
    """The time at which an MTU problem ended, and the change of the MTU if that is what ended it."""

    at: Instant
    events: tuple[Event, ...]


@for_every_node
def track(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield `node:<n>` mtu_refused, from corosync's first warning until an MTU is lowered or the boot ends."""
    changes = view.dated_events(node, SET)
    reductions = [_Fix(at, (event,)) for at, event in changes if int(event.fields["new"]) < int(event.fields["old"])]
    warnings = [(at, event, _next_fix(view, node, reductions, at)) for at, event in view.dated_events(node, REFUSED)]
    for group in group_neighbours(warnings, lambda group, warning: warning[2] == group[0][2]):
        start, first, fix = group[0]
        end, fixed_by = fix or (None, ())
        events = [event for _, event, _ in group]
        fields = {
            "mtu": first.fields["kernel_mtu"],
            "peers": " ".join(sorted({_address(view, event) for event in events} - {""})),
        }
        yield Interval(f"node:{node}", "mtu_refused", start, end, fields, first_lines((*events[:4], *fixed_by), 5))


def _next_fix(view: TimelineIndex, node: str, reductions: list[_Fix], since: Instant) -> _Fix | None:
    """Return the next reduction of an MTU or the end of the boot, whichever comes first."""
    fixes = [fix for fix in reductions if fix.at.us > since.us]
    boot_end = boot_end_after(view, node, since)
    if boot_end is not None:
        fixes.append(_Fix(boot_end, ()))
    return min(fixes, key=lambda fix: fix.at.us, default=None)


def _address(view: TimelineIndex, event: Event) -> str:
    """Return the configured address at the other end of the link, or the empty text if it is unknown."""
    link, number = int(event.fields["link"]), int(event.fields["node"])
    member = next((each for each in view.members if each.nodeid == number), None)
    return member.addresses[link] if member is not None and link < len(member.addresses) else ""


class StuckMessage(NamedTuple):
    """The sequence number of a message that stayed on the retransmit list, and the lines that show it."""

    number: str
    evidence: tuple[Evidence, ...]


class PathProbe(NamedTuple):
    """The node that all paths with a poor discovery share, if any, and when they all had their full MTU again."""

    suspect: str = ""
    restored: Instant | None = None
    evidence: tuple[Evidence, ...] = ()


class _PoorPath(NamedTuple):
    ends: frozenset[str]
    restored: Instant | None
    result: Event


def find_stuck_message(view: TimelineIndex, storm: NetworkSign) -> StuckMessage | None:
    """Return a corosync message that a burst of retransmits (storm) failed to deliver, or None if there is none.

    Each `Retransmit List` line names the sequence numbers that are still missing, but only the first such line of each
    minute is known. A message is stuck if it stays listed for `_STUCK_US`. If it is still on the last known list and
    the storm lasted for `_STUCK_US` after its first listing, the shorter `_OVERDUE_US` is enough.
    """
    if storm.until is None or storm.until.us - storm.at.us < _STUCK_US:
        return None
    if not view.events_of(storm.reporter, _PMTUD, *links.KINDS):
        return None  # Without knet, the same lists also come from lost multicast.
    lists = view.events_between(storm.reporter, storm.at.us, storm.until.us, "totem_retransmit")
    first_seen: dict[str, tuple[Instant, Event]] = {}
    for at, event in lists:
        numbers = event.fields.get("seqs", "").split()
        # A number that is no longer listed was delivered, so it is forgotten.
        first_seen = {number: first_seen.get(number, (at, event)) for number in numbers}
        for number, (since, first) in first_seen.items():
            is_never_delivered = event is lists[-1][1] and storm.until.us - since.us >= _STUCK_US
            if at.us - since.us >= (_OVERDUE_US if is_never_delivered else _STUCK_US):
                return StuckMessage(number, first_lines((first, event), 2))
    return None


def probe_path_mtu(view: TimelineIndex, storms: Sequence[NetworkSign]) -> PathProbe:
    """Return what knet's path MTU discovery shows about bursts of corosync retransmits (storms).

    Knet probes each link again when it comes up. A path is poor if that probe was slow or found a smaller MTU than
    before. The suspect is the one node that all poor paths share, if there is one. `restored` is when all of them had
    their former MTU again, provided that this was not before the storms ended.
    """
    last = max(storm.until or storm.at for storm in storms)
    poor = [path for node in view.nodes for path in _poor_paths(view, node, storms[0].at, last)]
    if not poor:
        return PathProbe()
    common = frozenset.intersection(*(path.ends for path in poor))
    restored = last_end([path.restored for path in poor])
    return PathProbe(
        suspect=only_name(common),
        restored=restored if restored is not None and restored.us >= last.us else None,
        evidence=first_lines((path.result for path in poor), 4),
    )


def _poor_paths(view: TimelineIndex, node: str, start: Instant, end: Instant) -> Iterator[_PoorPath]:
    """Yield the links of a node whose discovery was slow, or found a smaller MTU than before the storm."""
    mtu_before_storm: dict[tuple[str, str], int] = {}
    up_since: dict[str, int] = {}
    for at, event in view.dated_events(node, _PMTUD, "knet_link_up", "knet_mtu_reset", "totem_membership_changed"):
        if at.us > end.us + _AFTERMATH_US:
            return
        if event.kind != _PMTUD:
            # Knet does not always log the first link that comes up, but the peer then joins the membership.
            peers = event.fields.get("node") or event.fields.get("joined", "")
            up_since.update(dict.fromkeys(peers.split(), at.us))
            continue
        peer, size = event.fields["node"], int(event.fields["new"])
        link = (peer, event.fields["link"])
        if at.us < start.us:
            mtu_before_storm[link] = size
            continue
        is_smaller = size < mtu_before_storm.get(link, 0)
        is_slow = start.us <= up_since.get(peer, 0) <= at.us - _SLOW_PROBE_US
        if is_smaller or is_slow:
            has_former_mtu = link in mtu_before_storm and not is_smaller
            yield _PoorPath(frozenset({node, view.resolve(peer)}), at if has_former_mtu else None, event)
