"""Guests that were down: from their node's end, HA's word, an ordered stop or the end of their process, to started again."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise

from msgspec import Struct, field
from msgspec.structs import replace

from pveforensics.grouping import group_by_key
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.guest_changes import DOWN, ENDED, ORDER_HOLDS_US, GuestWord, guest_changes
from pveforensics.history.trackers.links import link_outages
from pveforensics.history.trackers.membership import is_off_on_purpose, unreachable_nodes
from pveforensics.history.trackers.quorum import windows_without_quorum
from pveforensics.model import Evidence, Interval, Snapshot, join_names
from pveforensics.timebase import SECOND, Instant


class _GuestState(Struct):
    """What holds for one guest while the words are read. `down` says that it is, `since` from when (None: before the log)."""

    name: str
    deaths: Sequence[NodeDeath]
    home: str = ""
    up: bool = False
    down: bool = False
    since: Instant | None = None
    state: str = ""
    planned: str = ""
    before: str = ""
    after: str = ""
    handed: Instant | None = None
    orders: dict[str, Instant] = field(default_factory=dict)
    evidence: list[Evidence] = field(default_factory=list)
    found: list[Interval] = field(default_factory=list)

    def goes_down(self, at: Instant | None, state: str, planned: str, evidence: tuple[Evidence, ...]) -> None:
        """It is down from here on."""
        self.down, self.up, self.since, self.state, self.planned = True, False, at, state, planned
        self.before, self.after, self.handed, self.evidence = self.home, "", None, list(evidence[:1])

    def comes_up(self, at: Instant | None, closed_by: str, evidence: tuple[Evidence, ...] = ()) -> None:
        """It runs again, or nobody knows when it did (None)."""
        if self.down:
            self.evidence.extend(evidence[:1])
            nodes = {"node_before": self.before, "node_after": self.after if at is not None else ""}
            fields = {**nodes, "state": self.state, "closed_by": closed_by, "planned": self.planned}
            end = at if at is None or self.since is None or at.us >= self.since.us else self.since
            self.found.append(
                Interval(f"guest:{self.name}", "down", self.since, end, fields, tuple(dict.fromkeys(self.evidence))[:4])
            )
        self.down, self.handed = False, None

    def starts_unseen(self) -> None:
        """The manager says `started` as it hands the service to an LRM; where no line shows the start itself, that moment is the end."""
        if self.handed is not None:
            self.up = True
            self.comes_up(self.handed, "started")

    def ordered(self, at: Instant) -> str:
        """The order from which an end of the guest at that moment follows: stop, move, backup, or empty."""
        return next((to for to, when in self.orders.items() if 0 <= at.us - when.us <= ORDER_HOLDS_US[to]), "")


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """`guest:<vm|ct>:<id>` down, and `node:<n>` bearing guests that cannot run before it is back."""
    deaths, configured = find_node_deaths(view), configured_guests(view)
    ends = [death for death in deaths if death.sure]
    changes = [word for word in guest_changes(view) if word.what != "unit_ended"]
    guests = {name: _GuestState(name, deaths) for name in (*(word.guest for word in changes), *configured)}
    marks: list[GuestWord | NodeDeath] = sorted((*changes, *ends), key=lambda mark: mark.at.us)
    for mark in marks:
        if isinstance(mark, NodeDeath):
            for guest in guests.values():
                if guest.up and guest.home == mark.node and not guest.down:
                    guest.goes_down(mark.at, "node", "no", mark.evidence)
        else:
            guest = guests[mark.guest]
            if mark.what == "failed" and guest.handed is not None:  # what was off on purpose ought to run by then
                guest.handed, guest.state, guest.planned = None, "error", "no"
            if guest.handed is not None and (mark.what != "started" or mark.at.us - guest.handed.us > 15 * 60 * SECOND):
                guest.starts_unseen()
            _take_word(guest, mark)
    for name, guest in guests.items():
        guest.starts_unseen()
        if name in configured:
            _left_behind(guest, configured[name])
        guest.comes_up(None, "")
    found = tuple(_planned_with_node(view, interval) for guest in guests.values() for interval in guest.found)
    return (*found, *_waiting_guests(guests, configured, ends), *_fallen_in_turn(view, found, ends))


def _fallen_in_turn(view: TimelineIndex, downs: Sequence[Interval], deaths: Sequence[NodeDeath]) -> Iterator[Interval]:
    """Nodes that went down within the hour after a guest had come from one that had gone down too; what lost quorum had another reason."""
    alone = [
        death
        for death in deaths
        if not any(_is_over_before(each, death) for each in windows_without_quorum(view, death.node))
    ]
    pairs = (
        (off, end)
        for off in downs
        for end in alone
        if end.node == off.fields["node_before"] and off.start and end.holds(off.start)
    )
    for subject, moves in group_by_key((down.subject, (down, end)) for down, end in pairs).items():
        for (move, end), (_, later) in pairwise(moves):
            came = move.end if move.fields["node_after"] == later.node != end.node else None
            if came is not None and 0 <= later.at.seconds_since(came) <= 3600:
                turn = {"guest": subject.partition(":")[2]}
                yield from (
                    Interval(f"node:{each.node}", "fallen_in_turn", each.at, each.at, turn, each.evidence)
                    for each in (end, later)
                )


def _is_over_before(window: Interval, death: NodeDeath) -> bool:
    """True if the node went down within minutes after it had lost quorum."""
    lost = window.start if window.fields["opened_by"] == "lost" else None
    return lost is not None and lost.us <= death.at.us <= (window.end or death.at).us + 180 * SECOND


def _planned_with_node(view: TimelineIndex, down: Interval) -> Interval:
    """HA fences a node that is off, also one that was shut down on purpose: then its guests were off on purpose too, unless HA failed to start them elsewhere."""
    if (
        down.fields["planned"] != "no"
        or down.fields["state"] == "error"
        or not is_off_on_purpose(view, down.fields["node_before"], down.start)
    ):
        return down
    return replace(down, fields={**down.fields, "planned": "yes"})


def configured_guests(view: TimelineIndex) -> dict[str, Snapshot]:
    """The configurations of guests that are in the bundle, by `vm:100`."""
    dumps = (dump for dump in view.dumps("guest_config") if dump.fields.get("vmid"))
    return {f"{dump.fields.get('type', 'vm')}:{dump.fields['vmid']}": dump for dump in dumps}


def _waiting_guests(
    guests: Mapping[str, _GuestState], configured: Mapping[str, Snapshot], deaths: Sequence[NodeDeath]
) -> Iterator[Interval]:
    """Guests on a node that never came back, of which nothing tells whether they ran: nobody starts them elsewhere."""
    for death in {death.node: death for death in deaths if death.back is None}.values():
        here = {
            name: dump
            for name, dump in configured.items()
            if dump.fields.get("node") == death.node
            and not guests[name].found
            and guests[name].home in ("", death.node)
        }
        own = {
            name: {row["key"]: row["value"] for row in dump.rows if not row["section"]} for name, dump in here.items()
        }
        labels = [
            f"{name} ({keys['name']})" if keys.get("name") else name
            for name, keys in own.items()
            if keys.get("template") != "1"
        ]
        if labels:
            lines = tuple(line for dump in here.values() for line in dump.evidence[:1])
            yield Interval(
                f"node:{death.node}", "bearing", death.at, None, {"guests": join_names(labels, 9)}, lines[:4]
            )


def _left_behind(guest: _GuestState, configuration: Snapshot) -> None:
    """A guest that still belongs to a node that went down and never came back is down since then."""
    node = configuration.fields.get("node", "")
    if guest.down:
        if guest.state == "fence" and not guest.before:
            guest.before = node
            _start_at_node_end(guest)
        return
    own = {row["key"]: row["value"] for row in configuration.rows if not row["section"]}
    starts_with_node = own.get("onboot") == "1" and own.get("template", "0") == "0"
    death = next(
        (each for each in reversed(guest.deaths) if each.node == node and each.sure and each.back is None), None
    )
    if death is not None and starts_with_node and not guest.found and guest.home in ("", death.node):
        guest.home = death.node
        guest.goes_down(death.at, "node", "no", death.evidence)


def _was_off_with_node(guest: _GuestState, started: GuestWord) -> None:
    """A guest of which nothing was said before starts with its node: it had been off as long as the node."""
    ends = (
        death
        for death in guest.deaths
        if death.node == started.node and death.back is not None and death.at.us < started.at.us
    )
    last = max(ends, key=lambda death: death.at.us, default=None)
    # so long after the beginning of a boot the last of many guests may start
    if (
        last is not None
        and last.back is not None
        and started.at.us - last.back.us <= 1800 * SECOND
        and guest.home in ("", last.node)
    ):
        guest.home = last.node
        guest.goes_down(last.at, "node", "no", last.evidence)


def _start_at_node_end(guest: _GuestState) -> None:
    """HA says `fence` a minute after the node was lost, a new master much later: the guest was down from the node's last sign of life."""
    since = guest.since
    if since is not None:
        gone = next(
            (death for death in reversed(guest.deaths) if death.node == guest.before and death.holds(since)), None
        )
        guest.since = gone.at if gone is not None else since


def _take_word(guest: _GuestState, word: GuestWord) -> None:
    """Let one thing that was said of the guest count."""
    match word.what:
        case "state":
            _take_state(guest, word)
        case "recovered":
            if not guest.down:
                guest.goes_down(None, "recovery", "no", word.evidence)
            guest.before, guest.after = word.was or guest.before, word.to
            guest.evidence.extend(word.evidence)
            _start_at_node_end(guest)
        case "placed":
            guest.home = word.node
        case "started":
            if word.to == "boot" and not guest.down:
                _was_off_with_node(guest, word)
            guest.after = word.node
            guest.comes_up(word.at, "started", word.evidence)
            guest.home, guest.up = word.node, True
            guest.orders.clear()
        case "stopped" if not guest.down:
            guest.home = word.node
            guest.goes_down(word.at, "stopped", "yes", word.evidence)
        case "stopped" if guest.state == "ended":  # of one that failed, or is down already, it tells nothing new
            guest.state, guest.planned = "stopped", "yes"
        case "ended":
            # a shutdown from inside and a crash look alike
            order = guest.ordered(word.at)
            if not guest.down and order != "move" and guest.home in ("", word.node):
                guest.home = word.node
                guest.goes_down(word.at, "ended", "yes" if order else "", word.evidence)
        case "order":
            guest.orders[word.to] = word.at
        case "moved":
            if guest.home == word.node:
                guest.home, guest.up = "", False
            guest.orders.pop("move", None)


def _take_state(guest: _GuestState, word: GuestWord) -> None:
    """What HA's manager says of the service."""
    if word.was in DOWN and not guest.down:
        guest.goes_down(None, word.was, "no", word.evidence)
    if word.to in DOWN:
        if not guest.down:
            guest.home = guest.home or word.node
            guest.goes_down(word.at, word.to, "no", word.evidence)
            if word.to == "fence":
                _start_at_node_end(guest)
        guest.state = word.to
        guest.evidence.extend(word.evidence)
        return
    if word.to in ENDED and guest.down and guest.state in (*DOWN, "node"):
        guest.after = word.node or guest.after
        guest.evidence.extend(word.evidence)
        if word.to == "started":
            guest.handed = word.at
        else:
            guest.comes_up(word.at, word.to)
    guest.home = word.node or guest.home


_BEFORE_RING_US = 60 * SECOND
"""The links to a dead node go down before the others form a ring without it."""
_HOLDS_US = 600 * SECOND
"""HA takes the guests of a node for down within this time, even if the node is up again by then."""


class NodeDeath(Struct, frozen=True):
    """`at` is the last sign of life, `back` when it was there again. `sure` if it was off and not only cut off."""

    at: Instant
    node: str
    back: Instant | None
    evidence: tuple[Evidence, ...]
    sure: bool = True

    def holds(self, at: Instant) -> bool:
        """True if what is said of the node's guests at that moment follows from this end."""
        return self.at.us <= at.us and (self.back is None or at.us <= max(self.back.us, self.at.us + _HOLDS_US))


def find_node_deaths(view: TimelineIndex) -> list[NodeDeath]:
    """When nodes went down without a shutdown: by their own logs, or, where those are missing, by the last that their peers heard."""
    own = [
        NodeDeath(boot.end, boot.node, boot.next_start, boot.evidence[-1:])
        for boot in view.boots
        if boot.manner == "unclean" and boot.end is not None
    ]
    deaths = filter(None, (_as_peers_tell(view, gone, own) for gone in unreachable_nodes(view)))
    return sorted((*own, *deaths), key=lambda death: (death.at.us, death.node))


def _as_peers_tell(view: TimelineIndex, gone: Interval, own: list[NodeDeath]) -> NodeDeath | None:
    """The end of a node whose own log does not tell it; None if that log does, or goes on: then the node was only cut off."""
    node, start, end = gone.node, gone.start, gone.end
    if (
        start is None
        or gone.fields["manner"] != "vanished"
        or any(d.node == node and abs(d.at.us - start.us) <= _HOLDS_US for d in own)
    ):
        return None
    written = [
        at
        for at, _ in view.dated_events(node)
        if start.us - _BEFORE_RING_US <= at.us and (end is None or at.us < end.us)
    ]
    # a node that lost its peers and is reset by its watchdog writes for so much longer at most
    if any(at.us > start.us + 180 * SECOND for at in written):
        return None
    heard = []  # by each peer, when its last link to the node went down, before the ring was formed anew
    for peer in gone.fields.get("seen_by", "").split():
        outages = [outage for outage in link_outages(view, peer) if outage.subject.split("/")[1] == node]
        downs = [(outage.start, outage.evidence[:1]) for outage in outages if outage.start is not None]
        if near := [down for down in downs if 0 <= start.us - down[0].us <= _BEFORE_RING_US]:
            heard.append(max(near, key=lambda down: down[0].us))
    last, evidence = min(heard, key=lambda sign: sign[0].us, default=(start, gone.evidence[:1]))
    # HA got its lock while it was away: its watchdog has reset it, if nothing else had ended it
    fences = [
        at
        for at, event in view.events_of_all("node_fence_acknowledged")
        if view.resolve(event.fields.get("node", "")) == node
    ]
    sure = any(start.us <= at.us and (end is None or at.us <= end.us) for at in fences)
    return NodeDeath(max((last, *written), key=lambda at: at.us), node, end, evidence, sure=sure)
