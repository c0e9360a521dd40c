"""What was measured of the subject of a ticket for which no outage was found."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from pveforensics.history.guests.unresponsive_guests import timeouts_of_vm
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.tickets.matching import TicketMatch
from pveforensics.incidents.tickets.needs import nodes_of_subject
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSample, MetricSubject, Quantity
from pveforensics.model import Event, Evidence, GoodBackup, Interval, OutageRow
from pveforensics.model.guest_logs import GUEST_SERVICE
from pveforensics.model.tickets import LATE_US
from pveforensics.timebase import MINUTE, SECOND, Instant

_COARSEST_S = 300
_LONGEST_GAP_US = 2 * MINUTE
_OF_OWN_LOG = ("rebooted_itself", "service_ignored")


class GuestActivity(NamedTuple):
    """What the metrics show of a guest in a period, with one of their samples."""

    sample: MetricSample
    kept_running: bool
    kept_receiving: bool


class StartedProcess(NamedTuple):
    """A service in a container that is much younger than that container."""

    name: str
    at: Instant
    evidence: tuple[Evidence, ...]


def searched_period(index: CaseIndex, match: TicketMatch) -> tuple[Instant, Instant]:
    """Return the period of a ticket as far as the logs reach, which is at least a minute."""
    start_us = match.rows[0].start_us if match.ticket.start else match.start_us - LATE_US
    end_us = min(match.rows[-1].end_us, index.end.us if index.end else start_us)
    return Instant(min(start_us, end_us - MINUTE)), Instant(end_us)


def find_guest_activity(index: CaseIndex, match: TicketMatch) -> GuestActivity | None:
    """Return what the metrics of the guest of a ticket show, or None if they have a gap in its period."""
    start, end = searched_period(index, match)
    subject = MetricSubject("guest", match.ticket.name)
    samples = index.case.metric_store.samples(subject, start, end.plus(60), coarsest_s=_COARSEST_S)
    if not samples or _has_gap(samples, start, end):
        return None
    # A busy guest receives something in each sample, and a quiet one still gets the broadcasts of each minute.
    receiving = [sample for sample in samples if sample.values.get(Quantity.NET_IN, 0) >= 1]
    is_long_enough = end.us - start.us > _LONGEST_GAP_US  # A shorter outage fits between two broadcasts.
    kept_receiving = is_long_enough and bool(receiving) and not _has_gap(receiving, start, end)
    return GuestActivity(samples[len(samples) // 2], all(sample.is_running for sample in samples), kept_receiving)


def _has_gap(samples: Sequence[MetricSample], start: Instant, end: Instant) -> bool:
    ends_us = [start.us, *(sample.at.us for sample in samples)]
    starts_us = [*(sample.start.us for sample in samples), end.us]
    return any(
        following_us - last_us > _LONGEST_GAP_US for last_us, following_us in zip(ends_us, starts_us, strict=True)
    )


def find_metric_server_error(index: CaseIndex, match: TicketMatch) -> Event | None:
    """Return an error of the time of a ticket because of which pvestatd stored no metrics of guests."""
    start, end = searched_period(index, match)
    kinds = ("service.status_error", "service.metrics_not_sent")
    errors = (error for node in nodes_of_subject(index, match) for error in index.events(node, *kinds))
    of_servers = (error for error in errors if _is_of_metric_server(error))
    return next((error for error in of_servers if _is_near(error, start, end)), None)


def _is_of_metric_server(error: Event) -> bool:
    return error.kind == "service.metrics_not_sent" or bool(error.fields.get("metric_server"))


def _is_near(error: Event, start: Instant, end: Instant) -> bool:
    return error.at is not None and error.at.us <= end.us and start.us - LATE_US <= (error.last or error.at).us


def find_started_processes(index: CaseIndex, view: TimelineIndex, match: TicketMatch) -> Iterator[StartedProcess]:
    """Yield the services of a container that were started around its ticket, as the list of processes dates them."""
    start, end = searched_period(index, match)
    for node in nodes_of_subject(index, match):
        monitors = (row for dump in view.snapshots_of(node, "guest_processes") for row in dump.rows)
        pids = {row.get("pid") for row in monitors if row.get("vmid") == match.ticket.name}
        for dump in view.snapshots_of(node, "container_services")[-1:]:
            listed_at = dump.at or dump.saved
            for row in (row for row in dump.rows if row["monitor"] in pids and listed_at):
                at_us = listed_at.us - int(row["age_s"]) * SECOND if listed_at else 0
                if start.us - LATE_US <= at_us <= end.us + MINUTE:
                    yield StartedProcess(row["name"], Instant(at_us), lines_of_rows(dump, row))


def find_unanswered_command(index: CaseIndex, view: TimelineIndex, match: TicketMatch) -> tuple[Instant, Event] | None:
    """Return the last command in the period of a ticket to which the QEMU process of its VM did not respond."""
    start, end = searched_period(index, match)
    nodes = nodes_of_subject(index, match)
    timeouts = (timeout for node in nodes for timeout in timeouts_of_vm(view, node, match.ticket.name))
    during = [(at, event) for at, event in timeouts if start.us <= at.us <= end.us]
    return max(during, key=lambda timeout: timeout[0].us, default=None)


def has_own_log(index: CaseIndex, view: TimelineIndex, match: TicketMatch) -> bool:
    """Return whether the guest of a ticket has a log that reaches from before its period into it."""
    start, _ = searched_period(index, match)
    logs = (log for log in view.timeline.guest_logs if log.guest == match.ticket.guest and not log.is_excerpt)
    current = (log for log in logs if log.until and start <= log.until)
    return any(source.first and source.first <= start for log in current for source in log.sources)


def find_own_signs(index: CaseIndex, match: TicketMatch) -> list[tuple[Instant, Interval]]:
    """Return the reboots from inside around a ticket, and the failures of units that are not known to have worked."""
    start, end = searched_period(index, match)
    subjects = (f"guest:{match.ticket.guest}@{node}" for node in nodes_of_subject(index, match))
    states = (state for subject in subjects for name in _OF_OWN_LOG for state in index.intervals(subject, name))
    near = [(state.start, state) for state in states if state.start and start.us - LATE_US <= state.start.us <= end.us]
    return sorted(near, key=lambda pair: pair[0].us)


def find_older_services(index: CaseIndex, match: TicketMatch) -> list[OutageRow]:
    """Return the rows of the services in the guest of a ticket that had failed too long before it to be meant."""
    prefix = f"{GUEST_SERVICE}:{match.ticket.guest}/"
    inside = (row for row in index.case.outages if row.subject.startswith(prefix))
    return [row for row in inside if row.start_us < match.start_us <= row.end_us]


def find_running_backup(index: CaseIndex, match: TicketMatch) -> GoodBackup | None:
    """Return the backup of the guest of a ticket that was in progress in the minute in which that begins."""
    own = (backup for backup in index.case.history.backups if backup.vmid == match.ticket.name and backup.end)
    begun = (backup for backup in own if backup.at.us < match.first_minute_us + MINUTE)
    return next((backup for backup in begun if backup.end and backup.end.us >= match.first_minute_us), None)
