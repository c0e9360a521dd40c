"""Compares a ticket with the measured rows of its subject, and gives the time that they leave open a reported row."""

import enum
from collections.abc import Container, Iterator, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.durations import bound_so_far
from pveforensics.incidents.log_context import LogContext
from pveforensics.model import Interval, OutageRow
from pveforensics.model.incidents import LITTLE_TRAFFIC, NOT_RESTARTED, REPORTED, STILL_STOPPED
from pveforensics.model.outages import Effect
from pveforensics.model.tickets import EARLY_US, LATE_US, OVERNIGHT_US, Ticket
from pveforensics.timebase import DAY, FOREVER_US, MINUTE, SECOND, Instant, Meaning

SHORTEST_STOP_US = 5 * MINUTE
"""A shorter requested stop, such as a reboot, is rather an attempt to repair an outage without a stated end."""
_SHORTEST_EARLIER_STOP_US = 15 * MINUTE
"""Nobody reports a shorter requested stop hours later."""
_JUST_BEFORE_US = 5 * MINUTE
"""Whoever asked for a stop knows that it is over, so a ticket about one is less late than one about a failure."""
_AFTERMATH_US = 2 * MINUTE
"""A stop this soon after a failure is rather a part of its repair."""
_SHORTEST_REST_US = MINUTE
"""People state times in minutes, so less than this beside a measured row is only their rounding."""


class TicketVerdict(enum.IntEnum):
    """What the bundle shows of a ticket, the best answer first."""

    CONFIRMED = enum.auto()
    SHORTER_FAILURE = enum.auto()
    RELATED_FAILURE = enum.auto()
    """Something else failed at that time, which the subject needs or contains, or which can affect it."""
    EARLIER_OUTAGE = enum.auto()
    """Nothing failed at that time, but the subject had been out well before."""
    UNCONFIRMED = enum.auto()


class TicketMatch(Struct, frozen=True, eq=False):
    """A ticket with the `measured` rows that answer it, and the `reported` rows for the rest of its time."""

    ticket: Ticket
    verdict: TicketVerdict
    start: Instant | None
    """The stated start, or else that of the outage that is meant, or else the end of the logs."""
    measured: Sequence[OutageRow] = ()
    reported: Sequence[OutageRow] = ()
    recent_stops: Sequence[OutageRow] = ()
    """The requested stops that were over a few minutes before it, and are long enough to be meant."""
    earlier: Sequence[OutageRow] = ()
    """The last outage of its subject before its time."""
    since_earlier: Sequence[OutageRow] = ()
    """The rows between that outage and its time, which are too short to be meant."""

    @property
    def start_us(self) -> int:
        """The time of its start, or 0 in a bundle without any times."""
        return self.start.us if self.start else 0

    @property
    def first_minute_us(self) -> int:
        """The beginning of the minute of its start. Nobody knows the second."""
        return self.start_us - self.start_us % MINUTE

    @property
    def end_us(self) -> int:
        """The time of its stated end, or FOREVER_US. If both times are in the same minute, it has all of that."""
        return max(self.ticket.end.us, self.start_us + MINUTE - 1) if self.ticket.end else FOREVER_US

    @property
    def latest_start_us(self) -> int:
        """The last time that its start can stand for."""
        return self.ticket.day_end.us if self.ticket.day_end else self.start_us

    @property
    def last_stated_us(self) -> int:
        """The last time about which it says anything: its end, the end of its day, or shortly after its start."""
        if self.ticket.is_only_day:
            return self.latest_start_us
        return self.end_us if self.ticket.end else self.start_us + LATE_US

    @property
    def earliest_end_us(self) -> int:
        """When a failure must have ended at the earliest to be meant. A later stop of the subject is nearer."""
        after_stops = (stop.start_us - _AFTERMATH_US for stop in self.recent_stops)
        return max((self.start_us - LATE_US, *after_stops))

    @property
    def rows(self) -> Sequence[OutageRow]:
        """The rows that give an incident without a failure its times."""
        return self.measured or self.reported


def match_ticket(
    ticket: Ticket, own: Sequence[OutageRow], end_of_logs: Instant | None, old: Container[str | None] = ()
) -> TicketMatch:
    """Return what the rows of its `own` subject say to a ticket. They are in order of time.

    `old` has the IDs of the known problems and of the failures of unknown age, whose rows give way to others.
    """
    own = [as_missed(row, end_of_logs) for row in own]
    if ticket.start is not None:
        return _match_times(ticket, own, end_of_logs, old)
    if latest := _find_latest(own, end_of_logs.us if end_of_logs else 0):
        return TicketMatch(ticket, TicketVerdict.CONFIRMED, latest[0].start, latest)
    return _with_reported_rows(TicketMatch(ticket, TicketVerdict.UNCONFIRMED, end_of_logs), (), end_of_logs)


def _match_times(
    ticket: Ticket, own: Sequence[OutageRow], end_of_logs: Instant | None, old: Container[str | None]
) -> TicketMatch:
    now_us = end_of_logs.us if end_of_logs else 0
    match = TicketMatch(ticket, TicketVerdict.UNCONFIRMED, ticket.start)
    match = replace(match, recent_stops=[row for row in own if _is_recent_stop(row, match)])
    near = [row for row in own if bears_on(row, match, now_us)]
    if confirming := _find_confirming(match, near, now_us):
        return replace(match, verdict=TicketVerdict.CONFIRMED, measured=_select_nearest(match, confirming, now_us, old))
    if failures := [row for row in near if not row.planned]:
        nearest = _select_nearest(match, failures, now_us, old)
        match = replace(match, verdict=TicketVerdict.SHORTER_FAILURE, measured=nearest)
    else:
        match = _with_earlier(match, own, old, now_us)
    return _with_reported_rows(match, near, end_of_logs)


def _with_earlier(match: TicketMatch, own: Sequence[OutageRow], old: Container[str | None], now_us: int) -> TicketMatch:
    """Return a match with the last outage before its ticket, and with the stops between the two."""
    earlier = _find_earlier(match, [row for row in own if row.incident not in old], now_us)
    over_us = max((known_span_us(row, now_us)[1] for row in earlier), default=FOREVER_US)
    since = [row for row in own if row not in earlier and over_us <= row.start_us < match.start_us]
    return replace(match, earlier=earlier, since_earlier=since)


def as_missed(row: OutageRow, end_of_logs: Instant | None) -> OutageRow:
    """Return a row as the author of a ticket sees it. A requested stop that lasts is ongoing once somebody minds."""
    if row.condition not in (STILL_STOPPED, NOT_RESTARTED) or row.start is None or end_of_logs is None:
        return row
    return replace(
        row, ongoing=True, duration_s=end_of_logs.seconds_since(row.start), bound=bound_so_far(row.start_bound)
    )


def is_outside_logs(logs: LogContext, match: TicketMatch) -> bool:
    """Return whether no log has a line from the time of a ticket. One that is a little late means the end of the logs.

    A ticket without an end states only its start, so logs that begin well after that do not cover it.
    """
    if logs.end and 0 <= match.start_us - logs.end.us <= LATE_US:
        return False
    spans = (span for node in logs.nodes.values() for span in node.coverage)
    return not any(first.us <= match.last_stated_us and match.start_us <= last.us for first, last in spans)


def bears_on(row: OutageRow, match: TicketMatch, now_us: int) -> bool:
    """Return whether a row overlaps a ticket, or is a failure that had ended shortly before."""
    last_us = known_span_us(row, now_us)[1]
    has_begun = earliest_start_us(row, now_us) <= (match.end_us if match.ticket.end else _last_onset_us(match))
    # What is still out at the end of the logs says nothing about a much later time.
    may_be_reported_late = row.ongoing or (_is_failure(row) and not _is_mere_restart(row))
    # A time without seconds may have been rounded up.
    typed_us = match.first_minute_us - (MINUTE // 2 if match.start_us == match.first_minute_us else 0)
    return has_begun and last_us >= (match.earliest_end_us if may_be_reported_late else typed_us)


def _last_onset_us(match: TicketMatch) -> int:
    """Return until when the outage of a ticket without an end can have begun."""
    return max(match.latest_start_us, match.start_us + EARLY_US)


def _is_failure(row: OutageRow) -> bool:
    # Without a start or an incident, a row shows only that its subject came up, as after a boot before the logs.
    return not row.planned and bool(row.start or row.incident)


def _is_mere_restart(row: OutageRow) -> bool:
    """Return whether a subject was back within a minute, and no failure was found that had stopped it."""
    return row.incident is None and row.effect == Effect.DOWN.value and row.end_us - row.start_us < MINUTE


def known_span_us(row: OutageRow, now_us: int) -> tuple[int, int]:
    """Return the period in which the subject of a row is known to have been out. With one edge, that is a moment."""
    if row.ongoing:
        return row.start_us, max(now_us, row.start_us)
    edges_us = [edge.us for edge in (row.start, row.end) if edge]
    return min(edges_us, default=0), max(edges_us, default=0)


def earliest_start_us(row: OutageRow, now_us: int) -> int:
    """Return the start of a row, or 0 if only the collection dates it, so that it can have begun at any time."""
    is_only_collected = row.start is not None and row.start.meaning is Meaning.OUTPUT
    return 0 if is_only_collected else known_span_us(row, now_us)[0]


def _find_latest(rows: Sequence[OutageRow], now_us: int) -> list[OutageRow]:
    """Return the open rows, or else the last outage of the last day. A failure goes before a requested stop."""
    if lasting := [row for row in rows if row.ongoing]:
        return [row for row in lasting if row.incident in (lasting[0].incident, None)]
    recent = [row for row in rows if known_span_us(row, now_us)[1] >= now_us - DAY]
    outages = [row for row in recent if not _is_short_stop(row, now_us)]
    return sorted(outages, key=lambda row: (not row.planned, row.start_us))[-1:]


def _is_recent_stop(row: OutageRow, match: TicketMatch) -> bool:
    """Return whether a ticket can be a few minutes late for a requested stop that was no part of a repair."""
    if not row.planned or row.during_repair or row.step_of or match.ticket.day_end:
        return False
    has_just_ended = match.start_us - _JUST_BEFORE_US <= row.end_us < match.first_minute_us
    if not match.ticket.has_length:
        return has_just_ended and row.end_us - row.start_us >= MINUTE
    # Both stated times must be about equally late.
    has_just_begun = row.start_us >= match.start_us - LATE_US
    return has_just_ended and has_just_begun and 2 * (row.end_us - row.start_us) >= match.end_us - match.start_us


def _find_earlier(match: TicketMatch, rows: Sequence[OutageRow], now_us: int) -> Sequence[OutageRow]:
    """Return the rows of the last outage for which a ticket can be late."""
    if match.recent_stops:
        return match.recent_stops[-1:]
    over = [row for row in rows if 0 < match.start_us - known_span_us(row, now_us)[1] <= OVERNIGHT_US]
    outages = [row for row in over if _is_failure(row) or _total_length_us([row], now_us) >= _SHORTEST_EARLIER_STOP_US]
    if not outages:
        return ()
    last = max(outages, key=lambda row: known_span_us(row, now_us)[1])
    return [row for row in rows if row.incident == last.incident] if last.incident else [last]


def _find_confirming(match: TicketMatch, near: Sequence[OutageRow], now_us: int) -> Sequence[OutageRow]:
    """Return the rows if they are long enough to be what was reported."""
    end = match.ticket.end
    if end is None or not match.ticket.has_length:
        return [row for row in near if not _is_short_stop(row, now_us) or _begins_ticket(row, match, now_us)]
    # Any failure fits a ticket within one minute, whereas people do not report every restart of some seconds.
    last_us = match.end_us if all(row.planned for row in near) else end.us
    if any(row.ongoing for row in near):
        last_us = min(last_us, max(now_us, match.start_us))  # It may well have lasted until the stated end.
    return near if 2 * _total_length_us(near, now_us) >= last_us - match.latest_start_us else ()


def _select_nearest(
    match: TicketMatch, rows: Sequence[OutageRow], now_us: int, old: Container[str | None]
) -> list[OutageRow]:
    """Return the rows of the incident that fits a ticket best. A failure also has those that belong to none."""
    until_us = match.end_us if match.ticket.end else match.latest_start_us

    def misfit(group: Sequence[OutageRow]) -> tuple[bool, bool, int, bool, int]:
        is_requested = all(row.planned for row in group)
        is_only_step = is_requested and not _find_confirming(match, group, now_us)
        spans = [known_span_us(row, now_us) for row in group]
        distance_us = min(max(0, first_us - until_us, match.start_us - last_us) for first_us, last_us in spans)
        overlap_us = sum(min(last_us, match.end_us) - max(first_us, match.start_us) for first_us, last_us in spans)
        if match.ticket.is_only_day and any(row.ongoing for row in group):
            overlap_us = FOREVER_US  # Of the outages of a day, the one that lasts matters most.
        return is_only_step, group[0].incident in old, distance_us // MINUTE, is_requested, -overlap_us

    best = min(group_by_key(((row.incident, row.incident or row.planned), row) for row in rows).values(), key=misfit)
    has_failed = best[0].incident is not None and not all(row.planned for row in best)
    return [row for row in rows if row in best or (has_failed and row.incident is None)]


def _is_short_stop(row: OutageRow, now_us: int) -> bool:
    return row.planned and not row.ongoing and _total_length_us([row], now_us) < SHORTEST_STOP_US


def _begins_ticket(stop: OutageRow, match: TicketMatch, now_us: int) -> bool:
    """Return whether a stop that people can notice had begun in the first minute of a ticket, too early for a repair."""
    return stop.start_us < match.start_us + MINUTE and _total_length_us([stop], now_us) >= MINUTE


def _total_length_us(rows: Sequence[OutageRow], now_us: int) -> int:
    """Return for how long any of the rows was open. Those of a web interface and its daemons overlap."""
    total_us = reached_us = 0
    for first_us, last_us in sorted(known_span_us(row, now_us) for row in rows):
        total_us += max(0, last_us - max(first_us, reached_us))
        reached_us = max(reached_us, last_us)
    return total_us


def _with_reported_rows(match: TicketMatch, measured: Sequence[OutageRow], end_of_logs: Instant | None) -> TicketMatch:
    """Return a match with a row for each part of its period that no measured row covers."""
    ticket = match.ticket
    now_us = end_of_logs.us if end_of_logs else 0
    end_of_day = ticket.day_end if match.latest_start_us < now_us else None
    whole = OutageRow(ticket.subject, Effect.FAILING.value, REPORTED, match.start, ticket.end or end_of_day)
    if ticket.start is None:
        whole = replace(whole, start_bound="latest")
    if ticket.is_only_day:
        whole = replace(whole, start_bound="earliest", end_bound="latest")
    if fall := ticket.dating_fall:
        whole = replace(whole, condition=LITTLE_TRAFFIC, evidence=fall.evidence)
        whole = replace(whole, start=fall.start, start_bound="about", bound="about")
        whole = replace(whole, end=fall.end, end_bound="about") if fall.end else whole
    elif defect := ticket.defect:
        whole = _with_edges_of(defect, whole)
    parts = list(_outside(whole, measured, now_us))
    if match.verdict is TicketVerdict.UNCONFIRMED:
        parts = parts or [whole]
    return replace(match, reported=[_with_duration(part, end_of_logs) for part in parts])


def _with_edges_of(defect: Interval, row: OutageRow) -> OutageRow:
    """Return a reported row with those edges of a defect that came shortly before the stated ones."""
    row = replace(row, evidence=defect.evidence)
    if defect.start and abs(row.start_us - defect.start.us) <= LATE_US:
        row = replace(row, start=defect.start, start_bound="about", bound="about")
    if defect.end and row.start_us < defect.end.us and (row.end is None or abs(row.end_us - defect.end.us) <= LATE_US):
        row = replace(row, end=defect.end, end_bound="about", bound="about")
    return row


def _outside(whole: OutageRow, measured: Sequence[OutageRow], now_us: int) -> Iterator[OutageRow]:
    """Yield the parts of a row before, between and after the measured ones, which are in order of time."""
    rest = whole
    for row in measured:
        first_us, last_us = known_span_us(row, now_us)
        if row.end_bound == "earliest" and not row.end_close:
            last_us = FOREVER_US  # Only its last error is known, so the stated time may be a part of it.
        if last_us <= rest.start_us or first_us >= rest.end_us:
            continue
        if first_us - rest.start_us >= _least_rest_us(row):
            yield replace(rest, end=Instant(first_us), end_bound="exact")
        if row.ongoing or rest.end_us - last_us < _least_rest_us(row):
            return
        rest = replace(rest, start=Instant(last_us), start_bound="exact")
    yield rest


def _least_rest_us(row: OutageRow) -> int:
    """Return the shortest time beside a row that is reported. A requested stop is only a step, and changes no edge."""
    return 1 if row.planned else _SHORTEST_REST_US


def _with_duration(row: OutageRow, end_of_logs: Instant | None) -> OutageRow:
    if row.start_bound == "earliest":
        return replace(row, ongoing=row.end is None)  # A date says nothing about the length.
    if row.end is not None:
        return replace(row, duration_s=(row.end_us - row.start_us) / SECOND or None)
    so_far_s = end_of_logs.seconds_since(row.start) if end_of_logs and row.start else 0
    row = replace(row, ongoing=True)
    return replace(row, duration_s=so_far_s, bound=bound_so_far(row.start_bound)) if so_far_s > 0 else row
