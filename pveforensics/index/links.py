"""Tracks the outages of knet links, as logged by the node at each end."""

from collections.abc import Collection, Iterable

from msgspec import Struct, field
from msgspec.structs import replace

from pveforensics.common.span_index import Span, SpanIndex, open_span
from pveforensics.index.by_node import for_every_node, remembered
from pveforensics.index.corosync_runs import CorosyncRun, corosync_runs
from pveforensics.index.logged_rings import RingMembership, logged_rings
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence, Interval
from pveforensics.timebase import MINUTE, SECOND, Instant

KINDS = (
    "knet_link_down",
    "knet_link_up",
    "knet_no_active_links",
    "knet_active_links",
    "knet_best_link",
    "knet_mtu_reset",
)

_JOIN_US = 5 * SECOND  # A peer joins within this time after its link came up.
_LEAVE_US = 30 * SECOND  # A peer leaves within this time after its last link failed.
_TOGETHER_US = 10 * SECOND  # Each link has its own heartbeat, so one fault takes them down a few seconds apart.

WAS_MISSED = "was_missed"
"""The field of a link that was already down when the last one to its peer failed."""
RECONNECTED = "reconnected"
"""The field of a last link that stayed down. It holds the time at which another link to its peer came up."""

TIMES, LAST_DROP = "times", "last_drop"
"""The fields of an outage that stands for several equal flaps: their number, and when the last one began."""

ALL = "*"
"""The link number of an outage that only the message `has no active links` shows."""


class _LinkReader(Struct):
    """Collects the link outages of one node while its log is read. `down` is keyed by peer ID and link number."""

    view: TimelineIndex
    node: str
    joins: TimeSequence[RingMembership]
    named_links: Collection[str]
    """The numbers of the links that went down or came up anywhere in the log."""
    down: dict[tuple[str, str], Interval] = field(default_factory=dict)
    connected: dict[str, Instant] = field(default_factory=dict)
    """When a link to each peer last came up since corosync started."""
    best: dict[str, str] = field(default_factory=dict)
    """The link in use for each peer."""
    cut_off: set[str] = field(default_factory=set)
    """The peers to which no link works."""
    done: list[Interval] = field(default_factory=list)

    def read(self, at: Instant, event: Event, *, starting: bool) -> None:
        """Apply one knet message. `starting` means that corosync has only just started."""
        number, link = event.fields.get("node", ""), event.fields.get("link") or "0"
        # A nonzero number of active links ends an outage in which no particular link was named.
        if event.kind == "knet_active_links" and (event.fields.get("n") or "0") != "0":
            self.end_outages([(number, ALL)], at, "up", event.evidence[:1])
        if not number:
            return
        match event.kind:
            case "knet_link_down":
                self.begin_outage(number, link, at, event)
            # If data arrives before the heartbeat, knet logs only that it resets the MTU of the returning link.
            case "knet_link_up" | "knet_mtu_reset":
                self.connected[number] = at
                self._reconnect(number, link, at, event.evidence[:1])
            case "knet_best_link":
                self._switch_link(number, link, at, event)
            case "knet_no_active_links":
                self._lose_last_link(number, at, event, starting=starting)

    def admit(self, ring: RingMembership) -> None:
        """End the outage of the link in use to each peer that has joined. Knet does not always log its return."""
        for number in [number for number in sorted(self.cut_off) if self.view.resolve(number) in ring.joined]:
            last_links = [link for _, link in self._last_links(number)]
            in_use = last_links[0] if len(last_links) == 1 else self.best.get(number, "0")
            self._reconnect(number, in_use, ring.at, ring.evidence[:1])

    def dismiss(self, ring: RingMembership) -> None:
        """Record that a link was the last one if its peer left right after it failed. An excerpt may lack knet's line."""
        for key, outage in list(self.down.items()):
            has_just_failed = outage.start is not None and ring.at.us - outage.start.us <= _LEAVE_US
            is_in_use = self.best.get(key[0], key[1]) == key[1]
            has_no_other_link = is_in_use and all((key[0], link) in self.down for link in self.named_links)
            if has_just_failed and has_no_other_link and self.view.resolve(key[0]) in ring.departed:
                self._isolate(key[0])

    def _last_links(self, number: str) -> list[tuple[str, str]]:
        """Return the links whose failure has cut a peer off."""
        of_peer = ((key, outage.fields) for key, outage in self.down.items() if key[0] == number)
        return [key for key, fields in of_peer if fields["last_link"] and RECONNECTED not in fields]

    def _mark(self, key: tuple[str, str], name: str, value: str) -> None:
        self.down[key] = replace(self.down[key], fields={**self.down[key].fields, name: value})

    def _isolate(self, number: str) -> None:
        """Record that no link to a peer is left. Only the links that failed last date that."""
        starts = {key: outage.start.us for key, outage in self.down.items() if key[0] == number and outage.start}
        for key, start_us in starts.items():
            is_last = max(starts.values()) - start_us <= _TOGETHER_US
            self._mark(key, "last_link" if is_last else WAS_MISSED, "yes")
        self.cut_off.add(number)

    def _reconnect(self, number: str, link: str, at: Instant, evidence: tuple[Evidence, ...]) -> None:
        """End the outage of a link, and with it the isolation of its peer. Any other link stays down."""
        self.end_outages([(number, link), (number, ALL)], at, "up", evidence)
        for key in self._last_links(number):
            self._mark(key, RECONNECTED, str(at.us))
        self.cut_off.discard(number)

    def _switch_link(self, number: str, link: str, at: Instant, event: Event) -> None:
        """Record that knet now uses `link` for the peer with the node ID `number`.

        If knet switches away from a link that still works, the new link must have recovered, so its outage ends. If the
        previous link is down, the choice proves nothing, because knet also picks a link when none works.
        """
        previous = self.best.get(number, link)
        if previous != link and (number, previous) not in self.down:
            self.end_outages([(number, link)], at, "up", event.evidence[:1])
        self.best[number] = link

    def _lose_last_link(self, number: str, at: Instant, event: Event, *, starting: bool) -> None:
        """Apply knet's message that no link to the peer with the node ID `number` is active.

        If no link has failed since one came up, an outage of all links begins. The exception is a corosync that is
        `starting` and has not reached this peer yet, for which the message is normal.
        """
        connected = self.connected.get(number)
        losses = (outage.start for key, outage in self.down.items() if key[0] == number and outage.start)
        if not any(connected is None or lost >= connected for lost in losses):
            if self._is_connecting(number, at) or (starting and number not in self.connected):
                return
            self.begin_outage(number, ALL, at, event)
        self._isolate(number)

    def _is_connecting(self, number: str, at: Instant) -> bool:
        """Return whether a link has just come up and its peer is about to join. Knet can still count no link then."""
        has_come_up = number in self.connected and at.us - self.connected[number].us <= SECOND
        rings = self.joins.between(at.us, at.us + _JOIN_US) if has_come_up else []
        return any(self.view.resolve(number) in ring.joined for ring in rings)

    def begin_outage(self, number: str, link: str, at: Instant, event: Event) -> None:
        """Begin an outage of a link, unless it is already down."""
        own = next((str(key) for key, name in self.view.naming.ids.items() if name == self.node), "")
        fields = {"from_id": own, "to_id": number, "ended": "", "last_link": "yes" if link == ALL else ""}
        if event.kind == "knet_link_down" and event.last is not None:
            fields |= {TIMES: str(event.count), LAST_DROP: str(event.last.us)}
        subject = f"link:{self.node}/{self.view.resolve(number)}/{link}"
        self.down.setdefault((number, link), Interval(subject, "down", at, None, fields, event.evidence[:1]))

    def end_outages(
        self, keys: Iterable[tuple[str, str]], at: Instant | None, why: str, evidence: tuple[Evidence, ...] = ()
    ) -> None:
        """Close the open outages of these links at `at`. Links that are not down are ignored.

        Each key is a peer's node ID and a link number. `why` is `up` if the link recovered, `stopped` if the local
        corosync stopped, or empty if the log ends first.
        """
        for key in list(keys):
            if key in self.down:
                outage = self.down.pop(key)
                fields = {**outage.fields, "ended": why}
                if RECONNECTED in fields and at is not None and at.us - int(fields[RECONNECTED]) <= _TOGETHER_US:
                    del fields[RECONNECTED]  # The links returned together.
                self.done.append(replace(outage, end=at, fields=fields, evidence=outage.evidence + evidence))


@remembered
def link_outages(view: TimelineIndex, node: str) -> tuple[Interval, ...]:
    """Return the outages that one node logged, sorted by start.

    The field `ended` is `up`, `stopped` (the node's own corosync stopped) or empty.
    """
    reader = _make_reader(view, node)
    runs = list(corosync_runs(view, node))
    messages: list[tuple[Instant, Event | RingMembership]] = [*view.dated_events(node, *KINDS)]
    messages += ((ring.at, ring) for ring in logged_rings(view, node))
    for at, message in sorted(messages, key=lambda dated: dated[0].us):
        while runs and _has_stopped_before(runs[0], at):
            reader.end_outages(reader.down, runs.pop(0).end, "stopped")
            reader.connected.clear()
            reader.cut_off.clear()
        if isinstance(message, RingMembership):
            reader.dismiss(message)
            reader.admit(message)
        # Messages after a stop of corosync result from that stop and not from the network.
        elif runs and (runs[0].start is None or runs[0].start.us <= at.us):
            reader.read(at, message, starting=_is_corosync_starting(view, node, runs[0].start, at))
    stopped_at = runs[0].end if runs else None
    reader.end_outages(reader.down, stopped_at, "stopped" if stopped_at is not None else "")
    return tuple(sorted(reader.done, key=lambda outage: outage.start.us if outage.start else 0))


def _make_reader(view: TimelineIndex, node: str) -> _LinkReader:
    """Return a reader that knows in advance when peers joined the node, and which links its log names."""
    joins = [ring for ring in logged_rings(view, node) if ring.joined]
    changes = view.dated_events(node, "knet_link_down", "knet_link_up")
    named_links = {event.fields.get("link") or "0" for _, event in changes}
    return _LinkReader(view, node, TimeSequence(joins, lambda ring: ring.at), named_links)


@remembered
def last_link_outages(view: TimelineIndex, node: str) -> TimeSequence[Interval]:
    """Return the outages that left a node without any link to a peer."""
    outages = (outage for outage in link_outages(view, node) if outage.fields["last_link"])
    return TimeSequence(outages, lambda outage: outage.start)


@remembered
def isolations_of(view: TimelineIndex, node: str) -> SpanIndex[Interval]:
    """Return the same outages by the time for which no link to their peer worked."""
    outages = (outage for outage in link_outages(view, node) if outage.fields["last_link"])
    return SpanIndex(outages, _span_of_isolation)


def _span_of_isolation(outage: Interval) -> Span:
    reconnected = outage.fields.get(RECONNECTED)
    return open_span(outage.start, Instant(int(reconnected)) if reconnected else outage.end)


def _has_stopped_before(run: CorosyncRun, at: Instant) -> bool:
    """Return whether a line is later than a run of corosync. One that ended with its boot includes its last line."""
    if run.end is None:
        return False
    return run.end.us <= at.us if run.ended in ("clean", "crash") else run.end.us < at.us


def _is_corosync_starting(view: TimelineIndex, node: str, started: Instant | None, at: Instant) -> bool:
    """Return whether corosync started, configured a link, or the node booted shortly before that time."""
    if started is not None and at.us - started.us <= MINUTE:
        return True
    if view.times_of(node, "knet_link_configured").any_between(at.us - 10 * SECOND, at.us):
        return True
    return view.starts_of_boots(node).any_between(at.us - 2 * MINUTE, at.us)


track = for_every_node(link_outages)
"""Return `link:<from>/<to>/<k>` down, which is the state of link k to node `<to>` as node `<from>` logged it."""
