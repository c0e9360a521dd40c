"""Finds the periods of a ticket while the logs are being dated, so that their routine lines are kept."""

from collections.abc import Mapping, Sequence

from pveforensics.clocks.dating.file_clock import FileClock
from pveforensics.clocks.dating.window import TicketTimes, parse_ticket_times
from pveforensics.errors import UsageError
from pveforensics.model import Options, WallClock
from pveforensics.model.tickets import LATE_US
from pveforensics.sources.logs.routine.line_times import TimeSpan
from pveforensics.sources.readings import ScannedLog
from pveforensics.timebase import HOUR, MINUTE, find_main_zone


def find_ticket_periods(
    options: Options, logs: Sequence[ScannedLog], clocks: Mapping[str, FileClock]
) -> list[TimeSpan]:
    """Return the time of a ticket with its lead-up. Of a long one, what began and what ended it are near its edges."""
    if not (options.outages and options.at):
        return []
    start, end, _ = _parse_times(options, logs, clocks)
    if start is None:
        return []
    if end is None or end.us - start.us > 2 * HOUR:
        last_hour = [TimeSpan(end.us - HOUR, end.us + MINUTE)] if end else []
        return [TimeSpan(start.us - LATE_US, start.us + HOUR), *last_hour]
    return [TimeSpan(start.us - LATE_US, end.us + MINUTE)]


def _parse_times(options: Options, logs: Sequence[ScannedLog], clocks: Mapping[str, FileClock]) -> TicketTimes:
    runs = ((clocks[log.path], run) for log in logs for run in log.runs)
    edges = [(clock.instant(run.first_line, run.first), clock.instant(run.last_line, run.last)) for clock, run in runs]
    times = [time for edge in edges for time in edge if time]
    wall_clock = WallClock(find_main_zone(clock.zone.name for clock in clocks.values()) or "UTC")
    try:
        return parse_ticket_times(options, max(times, default=None), wall_clock, min(times, default=None))
    except UsageError:
        return TicketTimes()  # The finished timeline decides whether the times are valid.
