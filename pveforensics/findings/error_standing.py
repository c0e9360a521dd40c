"""Decides whether an error that no rule explains still matters at the end of the logs. Only then can it head a report."""

from collections.abc import Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex
from pveforensics.model import Event, Facts, working_things
from pveforensics.model.findings import ErrorStanding
from pveforensics.timebase import DAY, HOUR, MINUTE, SECOND, Instant, longest_pause_us

STARTUP_US = 3 * MINUTE
"""Services log errors about each other for this long after the start of a boot."""
LINES_PER_TRANSITION = 10
"""One startup or shutdown explains this many equal lines. More may have another cause."""

_RECENT_US = HOUR
_SHORTEST_SILENCE_US = 2 * MINUTE
_POLLING = ("pvestatd", "pvescheduler", "pve-ha-crm", "pve-ha-lrm", "pve-firewall")
_WORK_OF_PROGRAM = {"pmxcfs": "pmxcfs", "corosync": "quorum"} | {name: f"service:{name}" for name in _POLLING}
"""These repeat their work at least every minute, and with it any error that persists."""


class ErrorJudge:
    """Compares the times of errors with the boots of their nodes, and with what was found working there."""

    def __init__(self, facts: Facts) -> None:
        self._working = working_things(facts.history.intervals)
        listings = (interval for interval in facts.history.intervals if interval.state == "listed")
        signs = [listing for listing in listings if listing.fields.get("status") == "running"]
        signs += (shown for thing, shown in self._working.items() if thing.startswith("service:pve"))
        found = ((line.node, shown.start.us) for shown in signs if shown.start for line in shown.evidence[:1])
        self._found_working_us = dict(sorted(found))
        self._first_line_us = dict(sorted(((span.node, span.start.us) for span in facts.coverage), reverse=True))
        starts = sorted((boot.node, boot.start.us) for boot in facts.history.boots if boot.start)
        self._last_boot_us = dict(starts)
        self._startups = {
            node: SpanIndex(times, lambda start_us: (start_us - SECOND, start_us + STARTUP_US))
            for node, times in group_by_key(starts).items()
        }
        self._last_task_us = {
            (event.program, event.node): event.at.us
            for event in facts.events
            if event.kind == "task.end" and event.at is not None and event.fields.get("status") == "OK"
        }

    def standing_of(self, lines: Sequence[Event]) -> ErrorStanding:
        """Return the standing of one kind of line on the node where it matters most."""
        by_node = group_by_key((line.node, line) for line in lines)
        standings = {self._standing_on(node, own) for node, own in by_node.items()}
        return next(standing for standing in ErrorStanding if standing in standings)

    def _standing_on(self, node: str, lines: Sequence[Event]) -> ErrorStanding:
        if any(line.at is None for line in lines):
            return ErrorStanding.OPEN
        if self.is_of_every_boot(lines):
            return ErrorStanding.HABITUAL
        first = min(line.at for line in lines if line.at)
        last = max(line.last or line.at for line in lines if line.at)
        found_us = self._found_working_us.get(node, 0)
        # A burst of a line that was rare before is an event of its own, and is news.
        onset = max((line.at for line in lines if line.at and line.count > LINES_PER_TRANSITION), default=first)
        recent_us = max(found_us - _RECENT_US, self._last_boot_us.get(node, 0))
        is_old = first.us < found_us and (onset.us < recent_us or self._begins_with_log(node, onset))
        if is_old and last > first and last.us >= recent_us and not self._begins_with_log(node, last):
            return ErrorStanding.RECURRING
        if is_old:
            return ErrorStanding.HABITUAL if self._begins_with_log(node, first) else ErrorStanding.PASSED
        return ErrorStanding.PASSED if all(map(self.has_worked_after, lines)) else ErrorStanding.OPEN

    def _begins_with_log(self, node: str, first: Instant) -> bool:
        """Return whether a line is too close to the start of the log to be called new, and not close to its end."""
        is_at_start = first.us <= self._first_line_us.get(node, 0) + STARTUP_US
        return is_at_start and first.us < self._found_working_us.get(node, 0) - STARTUP_US

    def is_of_every_boot(self, lines: Sequence[Event]) -> bool:
        """Return whether the lines of one node were logged at several startups, and apparently at no other time."""
        node = lines[0].node
        startups = self._startups.get(node)
        if startups is None or any(line.count > LINES_PER_TRANSITION * len(startups) for line in lines):
            return False
        boots = set()
        for moment in (moment for line in lines for moment in (line.at, line.last) if moment):
            starts = startups.around(moment)
            if not starts and not self._begins_with_log(node, moment):
                return False
            boots.add(max(starts, default=0))
        return len(boots) > 1

    def is_long_past(self, error: Event) -> bool:
        """Return whether the node was found working more than a day after the last line of an error."""
        last = error.last or error.at
        return last is not None and self._found_working_us.get(error.node, 0) - last.us > DAY

    def has_worked_after(self, error: Event) -> bool:
        """Return whether the program of an error worked at a time at which that error had stopped repeating."""
        if error.at is None or not error.program:
            return False
        last = error.last or error.at
        pause_us = longest_pause_us(error.at, last, error.count) if last > error.at else 0
        return self._last_work_us(error.program, error.node) > last.us + max(pause_us, _SHORTEST_SILENCE_US)

    def _last_work_us(self, program: str, node: str) -> int:
        shown = self._working.get(f"{_WORK_OF_PROGRAM.get(program)}@{node}")
        shown_us = shown.start.us if shown and shown.start else 0
        # A service that waits for requests may be active and silent only because nobody has tried again.
        quiet_us = self._found_working_us.get(node, 0) - _RECENT_US
        return max(self._last_task_us.get((program, node), 0), shown_us, quiet_us)
