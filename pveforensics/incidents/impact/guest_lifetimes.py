"""The time over which a guest is measured: while it existed, and while the node that had it was logging."""

from collections.abc import Iterator, Sequence
from itertools import pairwise

from pveforensics.history.guests.records import GuestRecord
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.impact.guests_at_end import find_state_of_guest
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.model import GuestState, OutageRow
from pveforensics.model.actions import Action, Verb
from pveforensics.sources.logs.coverage import HOLE_US
from pveforensics.timebase import FOREVER_US, Instant, merge_spans

Span = tuple[Instant, Instant]


class GuestLifetime:
    """The last guest with an ID. It counts from its first start until its removal, if the logs have these."""

    def __init__(
        self, index: CaseIndex, record: GuestRecord, rows: Sequence[OutageRow], actions: Sequence[Action]
    ) -> None:
        self._index = index
        self.record = record
        self._state = find_state_of_guest(index, record.guest).state
        starts = (action for action in actions if action.verb is Verb.START and action.has_succeeded is not False)
        self._starts = TimeSequence(starts, _time_of)
        removals = [action.at for action in actions if _is_final_removal(action, rows)]
        successors = {at: self._starts.first_from(at.us) for at in removals}
        self.removed = next((at for at, successor in successors.items() if successor is None), None)
        successor = next(filter(None, reversed(successors.values())), None)
        self.began = _time_of(successor) if successor else self._find_first_start(rows)
        own = (row for row in rows if self.began is None or row.time_order >= self.began.us)
        self.rows = sorted(own, key=lambda row: row.time_order)

    @property
    def has_run(self) -> bool:
        """Whether anything shows that the guest was running, or that it went down."""
        if self.rows or self.began or self._starts.first_from(0) or self.record.first_run:
            return True
        return self.record.is_listed_as_running or self._state is GuestState.RUNNING

    @property
    def may_have_run(self) -> bool:
        """Whether it has run, or is configured and not known to be stopped."""
        is_configured = bool(self.record.configured_on) and not self.record.is_template
        return self.has_run or (is_configured and self._state is not GuestState.STOPPED)

    def _find_first_start(self, rows: Sequence[OutageRow]) -> Instant | None:
        """Return the start before which nothing shows the guest running or down."""
        started, first = self.record.first_start, self._starts.first_from(0)
        if started is None and first and not self.record.was_running_at(first.at):
            started = _time_of(first)
        has_earlier_row = started and any(row.effect != "unknown" and row.start_us < started.us for row in rows)
        return None if has_earlier_row else started

    def list_logged(self, period: Span) -> Iterator[Span]:
        """Yield the parts of a period that the logs of the guest's node at that time cover."""
        edges = (edge for stay in self.record.stays for edge in (stay.start, stay.end))
        moves = (edge for edge in edges if edge and period[0] < edge < period[1])
        for arrived, departed in pairwise(sorted((*period, *moves))):
            logs = self._index.node_series(self.record.node_at(arrived)).coverage.touching(arrived.us, departed.us)
            yield from ((max(start, arrived), min(end, departed)) for start, end in logs)

    def list_unlogged_stops(self) -> Iterator[Span]:
        """Yield the times from a gap in the logs, in which the guest may have stopped, to what shows it off.

        That is a start without a stop, or the end of its node. The target of a live migration starts a running guest.
        """
        record = self.record
        starts = self._starts.between(self.began.us + 1 if self.began else 0, FOREVER_US)
        own = (start for start in starts if start.has_succeeded and record.node_at(start.at) == start.node)
        unexpected = [_time_of(start) for start in own if record.was_running_at(start.at)]
        crashes = [row.start for row in self.rows if row.start and row.effect == "down" and row.start_bound != "exact"]
        for off in (*unexpected, *crashes):
            previous = self._starts.last_until(off.us - 1)
            logged = merge_spans(self.list_logged((previous.at if previous else Instant(0), off)), HOLE_US)
            if len(logged) > 1:
                yield logged[0][1], off

    def sum_clock_steps_s(self, period: Span) -> float:
        """Return by how much the steps of its nodes' clocks can have stretched or shortened a period."""
        clocks = (self._index.series(f"clock:{node}", "stepped") for node in self.record.nodes_between(*period))
        steps = (step for clock in clocks for step in clock.starts.touching(period[0].us, period[1].us))
        return sum(abs(float(step.fields["seconds"] or 0)) for step in steps if step.fields["at_boot"] != "yes")


def _time_of(start: Action) -> Instant:
    return start.end or start.at


def _is_final_removal(action: Action, rows: Sequence[OutageRow]) -> bool:
    """Return whether a task removed a guest for good. One that was restored has a row until its return."""
    is_removal = action.verb is Verb.REMOVE and bool(action.has_succeeded) and not action.part
    return is_removal and not any(row.end and row.start_us <= action.at.us < row.end_us for row in rows)
