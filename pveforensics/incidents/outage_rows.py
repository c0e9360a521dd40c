"""The table of what was unavailable: one row for each outage, including planned ones."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from itertools import groupby

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex
from pveforensics.findings.time_order import end_us, start_us, time_order
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.state_lines import prove_row
from pveforensics.incidents.edges import bound_edges, with_times
from pveforensics.incidents.failures import interrupts_web_interface
from pveforensics.incidents.impact.guest_reports import effects_as_downtime
from pveforensics.incidents.impact.overlaps import list_free_parts
from pveforensics.incidents.impact.web_rows import join_web_rows
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.start_times import first_seen
from pveforensics.model import (
    Case,
    Criticality,
    Finding,
    FindingKind,
    NodePeriod,
    NodeState,
    OutageRow,
)
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.guest_logs import GUEST_SERVICE
from pveforensics.model.outages import RELAPSE_US, Aspect, Capability, Effect, Outage
from pveforensics.outages.depths import has_stopped_something
from pveforensics.outages.groups import OutageGroup
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant, Meaning

_SUBJECTS = {
    Aspect.PRESENT: "node:{node}",
    Aspect.REACHABLE: "node:{node}",
    Aspect.QUORUM: "quorum:{node}",
    Aspect.QDEVICE: "qdevice:{node}",
    Aspect.WEB: "web:{node}",
    Aspect.PMXCFS: "service:pve-cluster@{node}",
    Aspect.SERVICE: "service:{name}@{node}",
    Aspect.WORK: "service:{name}@{node}",
    Aspect.STORAGE: "storage:{name}@{node}",
    Aspect.SPACE: "storage:{name}@{node}",
    Aspect.IO: "storage:{name}@{node}",
    Aspect.WRITABLE: "filesystem:{name}@{node}",
    Aspect.PROCESSES: "{name}",
    Aspect.DISK_SPACE: "{name}",
    Aspect.BIND_MOUNTS: "{name}",
    Aspect.JOB: "replication:{name}",
    Aspect.BACKUP: "backup:{name}",
    Aspect.BACKUPS: "backup:node:{node}",
    Aspect.UNLOCKED: "lock:{name}",
}
_CONDITIONS = {(Aspect.SPACE, Effect.FAILING): "full", (Aspect.PRESENT, Effect.UNREACHABLE): "left_cluster"}
_WITH_ONE_STATE = ("node", "quorum", "storage")
_AS_LOGGED = (Meaning.ITSELF, Meaning.DETECTED)
_RESTART_S = 5  # Corosync restarts within this time, which nothing notices.
_LINK_SETUP_S = 30  # Every boot takes up to this long to bring up the network.
_PLANNED_SUBJECTS = {NodeState.SHUT_DOWN: "node", NodeState.CLUSTER_STOPPED: "quorum"}


class OutageTable:
    """The rows of all incidents, and of the planned work between them."""

    def __init__(self, rows: Iterable[OutageRow], possible_downtimes: Iterable[OutageRow] = ()) -> None:
        self.rows = tuple(rows)
        self.possible_downtimes = tuple(possible_downtimes)
        self._by_incident = group_by_key((row.incident, row) for row in self.rows)

    def with_rows(self, rows: Iterable[OutageRow]) -> "OutageTable":
        """Return the table with other outages."""
        return OutageTable(rows, self.possible_downtimes)

    def rows_of(self, incident: str) -> Sequence[OutageRow]:
        """Return the rows of the incident with this ID in order of time."""
        return self._by_incident.get(incident, ())

    def guests_out(self, first_us: int, last_us: int) -> set[str]:
        """Return the guests that were or may have been out in a period, for whatever reason."""
        return {row.subject for row in self._downtimes_by_time.touching(first_us, last_us)}

    @cached_property
    def _downtimes_by_time(self) -> SpanIndex[OutageRow]:
        downtimes = (*(row for row in self.rows if row.is_downtime), *self.possible_downtimes)
        return SpanIndex(downtimes, lambda row: (row.start_us, max(row.start_us, row.end_us)))


def tabulate_outages(index: CaseIndex, views: Sequence[IncidentView], downtimes: Sequence[OutageRow]) -> OutageTable:
    """Return the rows of these incidents and of the planned work in order of time. `downtimes` are those of the guests."""
    owners = _find_owners(index.case, views)
    observed = (row for group in index.reported.groups for row in _rows_of_group(index, group, owners))
    rows = list(_join_overlaps(index, (*observed, *_rows_of_collected_state(index, owners))))
    rows += _with_shared_losses(_planned_rows(index, owners), rows)
    by_subject = group_by_key((row.subject, row) for row in rows)
    rows = [part for own in by_subject.values() for part in _one_state_at_a_time(index, own)]
    rows = join_web_rows(index, rows)
    known = (row for row in downtimes if row.effect != "unknown")
    rows += (replace(row, incident=row.incident or owners.get(row.facts.finding)) for row in known)
    rows = _mark_close_bounds([replace(row, proof=prove_row(index, row)) for row in rows])
    rows = [bound_edges(index, row) for row in rows]
    rows.sort(key=lambda row: row.time_order)
    return OutageTable(rows, (row for row in downtimes if row.effect == "unknown"))


def _find_owners(case: Case, views: Sequence[IncidentView]) -> dict[str, str]:
    """Return the ID of the incident to which the rows of each finding belong."""
    owners = {key: incident.id for incident in case.incidents for key in incident.findings}
    for view in views:
        # Planned work that leads a report is an incident of its own.
        owners |= {finding.id: view.incident.id for finding in view.findings if finding.id not in owners}
    earlier = (stop for view in views for stop in view.findings if view.is_earlier_shutdown(stop))
    for shutdown in earlier:
        owners.pop(shutdown.id, None)  # Only the boot after it has a part in its incident.
    return owners


def find_rows_of_outages(index: CaseIndex, outages: Iterable[Outage], table: Sequence[OutageRow]) -> list[OutageRow]:
    """Return the row of each outage in order of time. One that the table lacks or has cut gets an unpublished row."""
    by_subject = group_by_key((row.subject, row) for row in table if row.start and not row.planned)
    by_time = {subject: SpanIndex(own, lambda row: (row.start_us, row.end_us)) for subject, own in by_subject.items()}
    rows = []
    for outage in outages:
        subject = _subject_of(outage.capability) or outage.resource.name
        near = by_time[subject].touching(outage.start_us, outage.last_sign_us) if subject in by_time else ()
        effects = list(effects_as_downtime(outage.capability)) or [Effect.FAILING]
        own = [row for row in near if row.kind != "guest" or row.effect in effects]
        is_whole = len(own) == 1 and own[0].end_us + MINUTE >= outage.last_sign_us
        rows.append(own[0] if is_whole else _row_of_outage(index, outage, subject, is_ongoing=outage.is_open))
    return sorted(dict.fromkeys(rows), key=lambda row: row.start_us)


def _rows_of_group(index: CaseIndex, group: OutageGroup, owners: Mapping[str, str]) -> Iterator[OutageRow]:
    """Yield the outages of a group that stopped something or that a finding reports, other than those of guests."""
    reported = index.reported
    of_group = reported.findings_of(group)
    for outage in group.outages:
        reporters = reported.reporters_of(outage)
        subject = _subject_of(outage.capability)
        if subject and (reporters or has_stopped_something(outage) or _is_share_in_gap(outage, of_group)):
            related = (*reporters, *of_group, *reported.mentions_of(outage))
            incident = next(filter(None, (owners.get(finding.id) for finding in related)), None)
            row = _row_of_outage(index, outage, subject, is_ongoing=_is_ongoing(index, outage, reporters))
            # A job that is still failing has outlasted the work that had explained its first error.
            is_expected = reported.is_expected(outage) and not of_group and not row.ongoing
            row = replace(row, incident=incident, planned=is_expected)
            reports = reporters or [finding for finding in of_group if end_us(finding) >= outage.start_us]
            is_of_repair = any(finding.id in index.during_repair for finding in _first_reports(outage, reports))
            row = _as_reported(index, outage, replace(row, during_repair=is_of_repair))
            yield from _split_at_end_of_hang(index, outage, row)
            if down := outage.time_down:
                row = _row_of_outage(index, down, subject, is_ongoing=down.is_open)
                yield replace(row, incident=incident, during_repair=is_of_repair)


def _is_share_in_gap(outage: Outage, of_group: Sequence[Finding]) -> bool:
    """Return whether a reported gap of an uplink dates an outage. However short, that belongs in the count."""
    return outage.capability.aspect is Aspect.STORAGE and outage.failures[0].is_inferred and bool(of_group)


def _split_at_end_of_hang(index: CaseIndex, outage: Outage, row: OutageRow) -> list[OutageRow]:
    """Return the parts of a row. A backup hangs only as long as its task runs, and then has failed until the next one."""
    hang = outage.failures[0]
    if row.kind != "backup" or hang.effect is not Effect.HUNG or hang.is_open:
        return [row]
    until_us = hang.last_us + 1
    has_result = any(failure.at.us == until_us for failure in outage.failures)
    # A hung task logs nothing when somebody stops it, so the end of its boot is only the latest time.
    ended = Instant(until_us, meaning=Meaning.ITSELF if has_result else Meaning.DETECTED)
    hung = with_times(index, row, hang.at, ended)
    if row.end_us <= until_us + SECOND:
        return [hung]
    failed = replace(row, effect=Effect.FAILING.value, condition="", basis="logged" if has_result else row.basis)
    return [hung, with_times(index, failed, ended, row.end)]


def _as_reported(index: CaseIndex, outage: Outage, row: OutageRow) -> OutageRow:
    """Return the row of a service as that of its guest if a ticket names that. Only people know what a guest is for."""
    guest = outage.resource.name
    tickets = (ticket for ticket in index.case.history.tickets if ticket.guest == guest)
    if row.kind != GUEST_SERVICE or all(ticket.is_unrelated_to_service(row.start, row.end) for ticket in tickets):
        return row
    return replace(row, subject=guest, effect=Effect.FAILING.value, condition="service_down")


def _is_ongoing(index: CaseIndex, outage: Outage, reporters: Sequence[Finding]) -> bool:
    """Return whether an outage lasts. That of a replication job is proven by its state file, not by its errors."""
    if outage.worked_again is not None:
        return False
    if any(finding.id in index.ongoing for finding in reporters):
        return True
    if outage.capability.aspect is Aspect.BACKUP and outage.effect is Effect.HUNG:
        return outage.is_open  # Only its storage has a finding.
    job = outage.capability
    last = index.outages.latest(job, FOREVER_US) if job.aspect is Aspect.JOB else None
    if last is None or last.start_us > outage.last_sign_us:
        return False
    lasting = (failure for failure in index.look_up(index.case.at_end.ongoing) if job.name in failure.jobs)
    return any(failure.class_ == "replication_failure" for failure in lasting)


def _first_reports(outage: Outage, reporters: Sequence[Finding]) -> list[Finding]:
    """Return the first finding about an outage, unless that outage had begun well before it."""
    first = sorted(reporters, key=time_order)[:1]
    return [finding for finding in first if start_us(finding) - outage.start_us <= RELAPSE_US]


def _rows_of_collected_state(index: CaseIndex, owners: Mapping[str, str]) -> Iterator[OutageRow]:
    """Yield the services that only command output shows to be out. No observer has seen when that began."""
    for failure in index.look_up(index.case.at_end.ongoing):
        # A setting that blocks the web interface can cite the line of its change.
        is_web_setting = failure.kind is FindingKind.STATE and interrupts_web_interface(failure)
        if (index.is_from_logs(failure) and not is_web_setting) or index.reported.of_finding(failure):
            continue
        for capability in _stopped_services(failure):
            row = OutageRow(
                _subject_of(capability), Effect.FAILING.value, basis="logged", ongoing=True, evidence=failure.proof
            )
            row = replace(row, incident=owners.get(failure.id))
            since = first_seen(index, failure)
            yield with_times(index, row, since, None) if since else row


def _stopped_services(failure: Finding) -> Iterator[Capability]:
    for node in failure.nodes:
        if interrupts_web_interface(failure):
            yield Capability(Aspect.WEB, node=node)
        elif failure.is_about("service") and failure.criticality.rank >= Criticality.MEDIUM.rank:
            yield Capability(Aspect.SERVICE, failure.subject_name, node)


def _subject_of(capability: Capability) -> str:
    """Return the subject of a row, or nothing for a guest that was unavailable, which has its downtimes as rows."""
    if effects_as_downtime(capability):
        return ""
    if capability.aspect is Aspect.GUEST_SERVICE:
        return f"{GUEST_SERVICE}:{capability.name}"
    return _SUBJECTS[capability.aspect].format(name=capability.resource.name, node=capability.node)


def _row_of_outage(index: CaseIndex, outage: Outage, subject: str, *, is_ongoing: bool) -> OutageRow:
    first = outage.failures[0]
    resource = outage.resource
    row = OutageRow(
        subject,
        outage.effect.value,
        basis="inferred" if first.is_inferred else "logged",
        evidence=outage.evidence,
        condition=_CONDITIONS.get((outage.capability.aspect, outage.effect), first.condition),
        start_close=_is_noticed_at_once(outage),
        name=_name_of_guest(index, resource),
    )
    end = None if is_ongoing else outage.end or _last_known(index, outage)
    is_lock = outage.capability.aspect is Aspect.UNLOCKED
    return with_times(index, row, _start_of_lock(index, resource.name, first.at) if is_lock else first.at, end)


def _name_of_guest(index: CaseIndex, resource: Resource) -> str:
    """Return the name of a guest, or of the one that a job replicates. The ID of a job does not have its type."""
    if resource.kind is ResourceKind.JOB:
        vmid = resource.name.partition("-")[0]
        return index.name_of_guest(f"vm:{vmid}") or index.name_of_guest(f"ct:{vmid}")
    return index.name_of_guest(resource.name) if resource.kind is ResourceKind.GUEST else ""


def _last_known(index: CaseIndex, outage: Outage) -> Instant:
    """Return until when an open outage is known to have lasted. Corosync would have logged the return of quorum."""
    last = Instant(outage.last_sign_us)
    if outage.capability.aspect is Aspect.QUORUM:
        logs = index.node_series(outage.node).coverage.around(last)
        last = max((end for _, end in logs), default=last)
    return last.meant_as(Meaning.LAST_LINE)


def _start_of_lock(index: CaseIndex, guest: str, noticed: Instant) -> Instant:
    """Return when a backup stopped a guest, which it had locked by then. Another lock shows only when it refuses a task."""
    for down in index.downtimes_of(guest).around(noticed):
        if down.down_from and down.interval.fields.get("request") == "backup":
            return down.down_from
    return noticed.meant_as(Meaning.DETECTED) if noticed.meaning is Meaning.ITSELF else noticed


def _join_overlaps(index: CaseIndex, rows: Iterable[OutageRow]) -> Iterator[OutageRow]:
    """Yield one row where several capabilities of a subject were out at once. A node has one for each effect."""
    keyed = (((row.subject, row.effect if row.subject.startswith("node:") else ""), row) for row in rows)
    for alike in group_by_key(keyed).values():
        current, *later = sorted(alike, key=lambda row: row.start.us if row.start else 0)
        for row in later:
            if current.start and _prolongs_outage_of_services(row, current):
                current = with_times(index, current, current.start, row.end)
            elif not _is_within(row, current):
                yield current
                current = row
            elif row.effect == Effect.DOWN and (row.duration_s or 0) >= (current.duration_s or 0) - _RESTART_S:
                current = replace(current, effect=row.effect)  # Its other errors only follow from that.
        yield current


def _prolongs_outage_of_services(row: OutageRow, current: OutageRow) -> bool:
    """Return whether another service of a guest failed before the first was back, and stayed down for longer."""
    are_of_services = row.condition == current.condition == "service_down"
    return are_of_services and row.start_us <= current.end_us < row.end_us


def _one_state_at_a_time(index: CaseIndex, rows: Sequence[OutageRow]) -> Iterator[OutageRow]:
    """Yield the rows of one subject without overlaps. A node that is down is not also unreachable."""
    taken: SpanIndex[OutageRow] = SpanIndex((), lambda row: (row.start_us, row.end_us))
    is_node = rows[0].kind == "node"
    for row in sorted(rows, key=lambda row: (is_node and row.effect != Effect.DOWN, row.planned, row.start_us)):
        if row.start is None or row.start_us >= row.end_us or row.kind not in _WITH_ONE_STATE:
            yield row
            continue
        for part in list_free_parts(row, taken, _RESTART_S):
            if part is row or not _is_link_setup(part, rows):
                taken.add(part)
                yield part if part is row or part.start is None else with_times(index, part, part.start, part.end)


def _is_link_setup(part: OutageRow, rows: Sequence[OutageRow]) -> bool:
    """Return whether a node was unreachable only while its boot brought up the network."""
    if (
        part.kind != "node"
        or part.effect != Effect.UNREACHABLE
        or part.end_us - part.start_us >= _LINK_SETUP_S * SECOND
    ):
        return False
    return any(row.effect == Effect.DOWN and row.end == part.start for row in rows)


def _is_within(row: OutageRow, earlier: OutageRow) -> bool:
    """Return whether a row can have ended with an earlier one. An end that something later shows is a mere bound."""
    if earlier.end is None or row.end is None:
        return earlier.end is None
    has_begun_within = row.start is not None and row.start < earlier.end
    return row.end.us <= earlier.end.us or (has_begun_within and row.end.meaning.is_latest)


def _planned_rows(index: CaseIndex, owners: Mapping[str, str]) -> Iterator[OutageRow]:
    """Yield the times for which a node was shut down, or its corosync was stopped while it kept running."""
    for node in index.case.nodes:
        runs = _runs_of_states(node.periods)
        for run, following in zip(runs, (*runs[1:], ()), strict=False):
            has_gone_down = any(period.state.is_off for period in following[:1])
            is_own_work = run[0].state is NodeState.SHUT_DOWN or not has_gone_down
            if run[0].planned and run[0].state in _PLANNED_SUBJECTS and is_own_work:
                rows = _planned_row(index, node.name, run, owners)
                noticeable = (row for row in rows if row.ongoing or (row.duration_s or 0) >= _RESTART_S)
                yield from (_until_quorum(index, node.name, row) for row in noticeable)


def _runs_of_states(periods: Sequence[NodePeriod]) -> list[list[NodePeriod]]:
    """Return the periods of each state in turn. A boot without a log has no period, but separates two shutdowns."""
    runs = groupby(periods, key=lambda period: (period.state, period.since if period.state.is_off else None))
    return [list(run) for _, run in runs]


def _until_quorum(index: CaseIndex, node: str, stop: OutageRow) -> OutageRow:
    """Return a stop of corosync with the wait for quorum after it. A wait that has a row of its own is cut off later."""
    if stop.kind != "quorum" or stop.start is None or stop.end is None:
        return stop
    for wait in index.intervals(f"node:{node}", "inquorate"):
        if wait.start and wait.end and wait.start.us <= stop.end.us < wait.end.us:
            return with_times(index, stop, stop.start, wait.end)
    return stop


def _with_shared_losses(planned: Iterable[OutageRow], failures: Sequence[OutageRow]) -> list[OutageRow]:
    """Return the rows of requested stops. A stop of corosync that cost the peers their quorum is part of that outage."""
    unplanned = (row for row in failures if row.kind == "quorum" and row.incident and not row.planned)
    losses = SpanIndex(unplanned, lambda loss: (loss.start_us, loss.start_us))

    def is_shared(stop: OutageRow) -> bool:
        near = losses.around(stop.start, _RESTART_S * SECOND) if stop.start and stop.kind == "quorum" else ()
        return any(loss.incident == stop.incident for loss in near)

    return [replace(stop, planned=False) if is_shared(stop) else stop for stop in planned]


def _planned_row(
    index: CaseIndex, node: str, periods: Sequence[NodePeriod], owners: Mapping[str, str]
) -> Iterator[OutageRow]:
    first = periods[0]
    start = first.since or first.start
    if start is None:
        return
    stops = (stop for stop in index.dated_findings.around(start) if stop.class_ == "planned_shutdown")
    request = next((stop.id for stop in stops if node in stop.nodes), "")
    is_of_repair = request in index.during_repair
    subject = f"{_PLANNED_SUBJECTS[first.state]}:{node}"
    row = OutageRow(subject, Effect.DOWN.value, basis="logged", incident=owners.get(request), evidence=first.evidence)
    row = replace(row, planned=not is_of_repair, during_repair=is_of_repair)
    is_cut_short = (node, start.us) in index.ends_of_logs_with_guests
    yield with_times(index, row, start.meant_as(Meaning.LAST_LINE) if is_cut_short else start, periods[-1].end)


def _is_noticed_at_once(outage: Outage) -> bool:
    """Return whether pvestatd or the kernel logged the failure of a storage. A lack of space shows much later."""
    first = outage.failures[0]
    is_logged = first.at.meaning in _AS_LOGGED and not any(line.derived for line in first.evidence)
    return is_logged and outage.capability.aspect in (Aspect.STORAGE, Aspect.IO)


def _mark_close_bounds(rows: Sequence[OutageRow]) -> list[OutageRow]:
    """Return the rows with all marks. What was noticed at once also dates its own end, and the guests that needed it."""
    edges = (edge for row in rows if row.start_close for edge in (row.start, row.end))
    polls = {edge for edge in edges if edge and edge.meaning in _AS_LOGGED}
    returns = {row.end for row in rows if row.start_close and row.end_bound == "exact"}
    starts = polls - (returns - {row.start for row in rows if row.start_close})  # A return dates no failure.
    return [replace(row, start_close=_is_close(row.start, starts), end_close=_is_close(row.end, polls)) for row in rows]


def _is_close(edge: Instant | None, polls: Collection[Instant]) -> bool:
    return edge is not None and (edge.meaning is Meaning.LAST_LINE_BEFORE_LOSS or edge in polls)
