"""Finds what the options and the other files add to the selection of routine lines, while the logs are being dated."""

from collections.abc import Mapping, Sequence

from pveforensics.clocks.dating.file_clock import FileClock
from pveforensics.clocks.dating.window import TicketTimes, parse_ticket_times, parse_window
from pveforensics.common.grouping import group_by_key
from pveforensics.errors import UsageError
from pveforensics.model import Options, WallClock
from pveforensics.model.tickets import LATE_US
from pveforensics.sources.logs.routine.line_times import TimeSpan
from pveforensics.sources.logs.routine.select_lines import KnownFacts
from pveforensics.sources.logs.routine.sessions import NodeAddresses
from pveforensics.sources.readings import Document, ScannedLog
from pveforensics.timebase import FOREVER_US, HOUR, MINUTE, Instant, find_main_zone, load_zone


def find_known_facts(
    documents: Sequence[Document], options: Options, logs: Sequence[ScannedLog], clocks: Mapping[str, FileClock]
) -> KnownFacts:
    """Return the locked guests, the listed tasks, the addresses of the nodes, and the times in the options."""
    dumps = group_by_key((dump.kind, dump) for document in documents for dump in document.snapshots)
    locked = {dump.fields.get("vmid", "") for dump in dumps.get("guest_config", ()) if dump.fields.get("lock")}
    tasks = [row for dump in dumps.get("task_list", ()) for row in dump.rows]
    tasks += (dump.fields for dump in dumps.get("task_log", ()))
    listed = {row["ip"] for dump in dumps.get("members", ()) for row in dump.rows if row.get("ip")}
    ticket, until = _parse_times(options, logs, clocks)
    has_jobs = any(dump.rows for kind in ("replication_cfg", "pvesr_list") for dump in dumps.get(kind, ()))
    peers = _find_addresses(documents, listed, has_jobs=has_jobs)
    return KnownFacts(locked, _periods_of_ticket(ticket), peers, tasks, until.us if until else FOREVER_US)


def _find_addresses(documents: Sequence[Document], listed: set[str], *, has_jobs: bool) -> NodeAddresses:
    members = (member for document in documents for cluster in document.clusters for member in cluster.members)
    every = listed.union(*(member.addresses for member in members))
    return NodeAddresses(every, every if has_jobs else ())


def _periods_of_ticket(times: TicketTimes) -> list[TimeSpan]:
    """Return the time of a ticket with its lead-up. Of a long one, what began and what ended it are near its edges."""
    start, end, _ = times
    if start is None:
        return []
    if end is None or end.us - start.us > 2 * HOUR:
        last_hour = [TimeSpan(end.us - HOUR, end.us + MINUTE)] if end else []
        return [TimeSpan(start.us - LATE_US, start.us + HOUR), *last_hour]
    return [TimeSpan(start.us - LATE_US, end.us + MINUTE)]


def _parse_times(
    options: Options, logs: Sequence[ScannedLog], clocks: Mapping[str, FileClock]
) -> tuple[TicketTimes, Instant | None]:
    """Return the times of the ticket and that of `--until`."""
    has_ticket = bool(options.outages and options.at)
    if not (has_ticket or options.until):
        return TicketTimes(), None
    runs = ((clocks[log.path], run) for log in logs for run in log.runs)
    edges = [(clock.instant(run.first_line, run.first), clock.instant(run.last_line, run.last)) for clock, run in runs]
    times = [time for edge in edges for time in edge if time]
    first, last = min(times, default=None), max(times, default=None)
    zone = find_main_zone(clock.zone.name for clock in clocks.values()) or "UTC"
    try:
        ticket = parse_ticket_times(options, last, WallClock(zone), first) if has_ticket else TicketTimes()
        return ticket, parse_window(options, last, load_zone(zone), first)[1]
    except UsageError:
        return TicketTimes(), None  # The finished timeline decides whether the times are valid.
