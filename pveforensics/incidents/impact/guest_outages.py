"""Attributes each downtime of a guest to the finding that caused it. The incident of that finding owns the outage.

The cause is the end of the guest's node or process, or else a loss of quorum before a fence, or a failure that was
affecting the guest.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex, open_span
from pveforensics.findings.matched_facts import matches_of
from pveforensics.history.jobs.stuck_locks import TAKEN_AT
from pveforensics.history.nodes.states import WATCHDOG_S
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_failure, is_lasting_stop, is_refused_by_lock, withholds_quorum
from pveforensics.incidents.impact.downtime import RESTART_US
from pveforensics.incidents.impact.guest_surroundings import (
    find_obstacles,
    has_delayed_start,
    has_failed_to_start,
    index_failures,
    may_block_any_guest,
)
from pveforensics.incidents.impact.guests_at_end import SPARE_RUNNING_GUESTS, is_left_shut_down
from pveforensics.incidents.impact.hung_guests import word_as_hang
from pveforensics.incidents.impact.last_backups import backups_by_guest, last_backups, lasting_losses
from pveforensics.incidents.requested_stops import EARLY_S, RequestedStops, with_forgotten_guests, with_moves_back
from pveforensics.model import (
    NODE_ENDING_CLASSES,
    Case,
    Course,
    Evidence,
    FailureHarm,
    Finding,
    GuestImpact,
    GuestOutage,
    Incident,
    Interval,
)
from pveforensics.model.actions import SHUTDOWN_TIMEOUT_US
from pveforensics.timebase import MINUTE, SECOND

_OWN_ENDS = ("killed", "crashed", "ended", "stopped")
"""The states of a downtime that began with a line about the guest's process, so that its node was still running."""

_SHUTDOWNS = frozenset({"planned_shutdown"})
_OUT_OF_MEMORY = "resource_exhaustion"
_SAME_END_S = 60.0
_SAME_END_US = round(_SAME_END_S * SECOND)


_RECOVERY_S = 600.0
"""The time that fence delay, lock expiry and recovery can take together."""
_SAME_START_US = 15 * MINUTE
"""An LRM starts a guest within this time after the CRM's order."""


def add_guest_outages(case: Case) -> Case:
    """Return the case with the outages of all guests, and each incident with its guests and their last backups."""
    index = CaseIndex(case)
    finder = _OutageFinder(index)
    outages = finder.find_all()
    owned = group_by_key((outage.incident, _as_impact(outage)) for outage in outages)
    backups = backups_by_guest(case.history.backups)
    losses = lasting_losses(case.history)
    incidents = []
    left_off = finder.find_left_off(outages)
    for incident in case.incidents:
        stops = tuple(left_off[incident.id])
        with_guests = replace(
            incident,
            guests=tuple(owned[incident.id]),
            findings=tuple(dict.fromkeys((*incident.findings, *stops))),
            during_repair=(*incident.during_repair, *stops),
        )
        incidents.append(replace(with_guests, backups=last_backups(with_guests, index.findings, backups, losses)))
    findings = tuple(word_as_hang(index, finder.stops.without_plan(finding)) for finding in case.findings)
    return replace(case, findings=findings, guest_outages=outages, incidents=tuple(incidents))


def restore_outages(case: Case) -> Case:
    """Return a case from a JSON report with its outages. They stay in the incidents to which that report gave them."""
    index = CaseIndex(case)
    outages = {
        (found.guest, found.down_from, found.down_to): replace(found, incident="")
        for found in _OutageFinder(index).find_all()
    }
    for incident in case.incidents:
        for stored in incident.guests:
            key = (stored.guest, stored.down_from, stored.down_to)
            # A report keeps only a limited number of intervals.
            bare = GuestOutage(guest=stored.guest, interval=Interval("", "down", stored.down_from, stored.down_to))
            stop = replace(outages.get(key, bare), incident=incident.id, name=stored.name, planned=stored.planned)
            stop = replace(stop, node_before=stored.node_before, node_after=stored.node_after)
            outages[key] = replace(stop, data_age_s=stored.data_age_s)
    presumed = {(outage.incident, outage.guest) for outage in outages.values() if outage.presumed}
    impact = (
        replace(row, presumed=True) if row.ongoing and (row.incident, row.guest) in presumed else row
        for row in case.impact
    )
    return replace(case, guest_outages=tuple(outages.values()), impact=tuple(impact))


def _as_impact(outage: GuestOutage) -> GuestImpact:
    return GuestImpact(*(getattr(outage, name) for name in GuestImpact.__struct_fields__))


def _without_successor(down: Interval) -> Interval:
    """Return the last downtime of a removed guest without an end. The next start under its ID is that of another."""
    if "id_reused" not in down.fields:
        return down
    fields = {**down.fields, "node_after": "", "end_basis": "", "stays_down": "removed", "removed": "yes"}
    return replace(down, end=None, fields=fields, evidence=down.evidence[:-1])


def _read_downtime(index: CaseIndex, down: Interval) -> GuestOutage:
    """Return a downtime with what its own lines show."""
    age = down.fields.get("data_age_s", "")
    outage = GuestOutage(
        guest=down.guest,
        name=down.fields.get("name", ""),
        data_age_s=float(age) if age.isdecimal() else None,
        node_before=down.fields.get("node_before", ""),
        node_after=down.fields.get("node_after", ""),
        planned={"yes": True, "no": False}.get(down.fields.get("planned", "")),
        interval=down,
        state=down.fields.get("state", ""),
        actor=down.fields.get("actor") or None,
        removed=down.fields.get("removed") == "yes",
        removed_by=down.fields.get("removed_by") or None,
        stays_down=down.fields.get("stays_down", ""),
        explanations=_explanations_of(index, down),
    )
    if down.end is None:
        return outage
    doubled = index.series(f"{down.subject}@{outage.node_after}", "doubled").starts.around(down.end, _SAME_START_US)
    return replace(outage, kept_running=any(twice.fields.get("other") == outage.node_before for twice in doubled))


def _explanations_of(index: CaseIndex, down: Interval) -> tuple[Interval, ...]:
    begun = index.series(f"downtime:{down.guest}", "explained").starts.touching(*open_span(down.start, down.end))
    return tuple(state for state in begun if state.end == down.end)


class _OutageFinder:
    """Finds the downtimes of guests with their causes. It indexes the findings that can concern any guest once."""

    def __init__(self, index: CaseIndex) -> None:
        self._index = index
        findings = index.case.findings
        ends = [finding for finding in findings if finding.class_ in _SHUTDOWNS | NODE_ENDING_CLASSES]
        self._ends_by_incident = group_by_key((owner.id, end) for end in ends if (owner := index.incident_of(end.id)))
        self._ends = SpanIndex(ends, lambda end: open_span(end.start or end.end, end.end))
        self._blockers = index_failures(index, filter(may_block_any_guest, filter(is_failure, findings)))
        self._quorum_losses = index_failures(index, filter(withholds_quorum, findings))
        self.stops = RequestedStops(index, self._quorum_losses)

    @cached_property
    def _requested_stops(self) -> Mapping[str, Sequence[Finding]]:
        stops = filter(is_lasting_stop, self._index.case.findings)
        return group_by_key((guest, stop) for stop in stops for guest in stop.guests)

    @cached_property
    def _linked(self) -> set[str]:
        links = (link for incident in self._index.case.incidents for link in incident.links)
        return {key for link in links for key in (link.cause, link.effect)}

    @cached_property
    def _fatal_by_line(self) -> Mapping[Evidence, Sequence[Finding]]:
        naming = (finding for finding in self._index.case.findings if finding.guests)
        fatal = (finding for finding in naming if _can_be_fatal(finding, is_killed=True))
        return group_by_key((line, finding) for finding in fatal for line in set(finding.evidence))

    def find_all(self) -> tuple[GuestOutage, ...]:
        """Return the downtimes of all guests."""
        downtimes = [outage for guest in sorted(self._index.guests) for outage in self._of_guest(guest)]
        return tuple(with_moves_back(list(with_forgotten_guests(self._index, downtimes))))

    def find_left_off(self, outages: Sequence[GuestOutage]) -> Mapping[str, Sequence[str]]:
        """Return, by incident, the IDs of the findings about guests that were stopped during it and left off."""
        left_off = (outage for outage in outages if outage.is_left_off)
        stops = ((outage.incident, stop.id) for outage in left_off for stop in self._requested_stops[outage.guest])
        owned = ((incident, stop, self._index.incident_of(stop)) for incident, stop in stops)
        return group_by_key((incident, stop) for incident, stop, owner in owned if not owner or owner.id == incident)

    def _of_guest(self, guest: str) -> Iterator[GuestOutage]:
        """Yield every downtime of a guest in order of time, including those that are planned or in no incident."""
        naming = index_failures(self._index, self._index.failures_naming(guest))
        previous = None
        for down in self._index.record_of(guest).downtimes:
            if down.is_planned and "id_reused" in down.fields:
                continue  # It is only the time between two guests.
            outage = _read_downtime(self._index, _without_successor(down))
            node_ends = _node_ends(self._index, outage, self._ends, previous)
            node_ends = [end for end in node_ends if not _had_failed_to_start(outage, end, naming)]
            outage = self._attribute(outage, [*node_ends, *self._guest_ends(outage, naming)], naming)
            previous = self._with_obstacles(outage, naming)
            yield previous

    def _attribute(self, outage: GuestOutage, ends: Sequence[Finding], naming: SpanIndex[Finding]) -> GuestOutage:
        """Return a downtime with its cause and its incident. `naming` holds the failures that name the guest."""
        outage, blocker = self.stops.reconsider(outage, _shutdown_among(ends), naming)
        if any(map(has_failed_to_start, ends)):
            outage = replace(outage, planned=False)
        # If a planned shutdown became an outage, the cause is what kept the guest down.
        cause = next(filter(is_failure, ends), blocker) or next(iter(ends), None)
        if cause is None and not outage.planned:
            cause = self._quorum_loss_before_fence(outage) or _failure_in_effect(outage, naming)
        during = naming.touching(*open_span(outage.down_from, outage.down_to))
        incident = self._incident_of(
            self._loss_at_stop(outage, cause) or _failure_in_effect(outage, naming) or _kept_down_by(outage, during)
        )
        of_incident = self._ends_by_incident[incident.id] if incident else []
        during += (end for end in of_incident if _is_on_node(end, outage))
        return replace(
            outage,
            incident=incident.id if incident else "",
            caused_by=cause.id if cause else None,
            ended_by=tuple(end.id for end in ends),
            presumed=_is_presumed([*ends, *during], outage) or _is_collected_before_reset(self._index, outage),
        )

    def _incident_of(self, cause: Finding | None) -> Incident | None:
        """Return the incident of a cause, unless that is a planned shutdown which merely overlaps it."""
        incident = self._index.incident_of(cause.id) if cause else None
        if cause is None or incident is None:
            return None
        is_context = cause.class_ in _SHUTDOWNS and cause.id != incident.root and cause.id not in self._linked
        return None if is_context else incident

    def _loss_at_stop(self, stop: GuestOutage, cause: Finding | None) -> Finding | None:
        """Return the loss of quorum in which a guest was stopped on request, and so cannot start, or else its cause."""
        if not stop.planned or stop.down_from is None or not stop.is_stop_without_quorum:
            return cause
        return next((loss for loss in self._quorum_losses.around(stop.down_from) if _is_on_node(loss, stop)), cause)

    def _quorum_loss_before_fence(self, outage: GuestOutage) -> Finding | None:
        """Return the loss of quorum that made HA give up the node of a guest, if no finding reports that node's end."""
        moment = outage.first_known
        if moment is None or outage.state in (*_OWN_ENDS, "error"):
            return None
        near = self._quorum_losses.around(moment, round(_RECOVERY_S * SECOND))
        losses = (loss for loss in near if _is_on_node(loss, outage) and _coincides(loss, outage))
        return min(losses, key=lambda loss: _distance_s(loss, outage), default=None)

    def _with_obstacles(self, outage: GuestOutage, naming: SpanIndex[Finding]) -> GuestOutage:
        """Return an outage with the failures that can have kept the guest down."""
        # After a stop on request, nothing has to start the guest, unless it was stopped with its node.
        is_with_node = _shutdown_among(self._index.look_up(outage.ended_by)) is not None
        awaits_start = not outage.planned or (is_with_node and outage.down_to is None)
        if not awaits_start:
            return outage
        obstacles = list(find_obstacles(self._index, outage, (naming, self._blockers)))
        delays = (obstacle for obstacle in obstacles if has_delayed_start(obstacle, outage))
        prolonged_by = tuple(delay.id for delay in delays if not self._has_led_to(delay, outage))
        return replace(outage, obstacles=tuple(obstacle.id for obstacle in obstacles), prolonged_by=prolonged_by)

    def _has_led_to(self, failure: Finding, outage: GuestOutage) -> bool:
        """Return whether a failure is part of what took a guest down, such as the loss of quorum before a fence."""
        incident = self._index.incident_of(failure.id)
        is_own_loss = failure.class_ == "quorum_loss" and incident is not None and incident.id == outage.incident
        if is_own_loss and failure.start and failure.end and outage.down_from:
            has_ended_with_node = failure.end.seconds_since(outage.down_from) <= _SAME_END_S
            return failure.start.us <= outage.down_from.us and has_ended_with_node
        return failure.id in outage.ended_by

    def _guest_ends(self, outage: GuestOutage, naming: SpanIndex[Finding]) -> list[Finding]:
        """Return the findings that name a guest and took it down: those that cite its end, then those of that time."""
        if outage.planned:
            return [stop for stop in self._requested_stops[outage.guest] if _distance_s(stop, outage) <= EARLY_S]
        is_killed = outage.state == "killed"
        with_line = (failure for line in outage.interval.evidence[:1] for failure in self._fatal_by_line[line])
        citing = [failure for failure in with_line if outage.guest in failure.guests]
        fatal = [failure for failure in citing if _can_be_fatal(failure, is_killed=is_killed)]
        if not fatal:
            simultaneous = self._failures_at_start(outage, naming)
            fatal = [failure for failure in simultaneous if _can_be_fatal(failure, is_killed=is_killed)]
        return sorted(fatal, key=lambda failure: _distance_s(failure, outage))

    def _failures_at_start(self, outage: GuestOutage, naming: SpanIndex[Finding]) -> list[Finding]:
        """Return the failures that name a guest and began with its downtime. Any dated one fits an undated downtime."""
        moment = outage.first_known
        near = naming.around(moment, _SAME_END_US) if moment else self._index.failures_naming(outage.guest)
        return [failure for failure in near if failure.start and _distance_s(failure, outage) <= _SAME_END_S]


def _had_failed_to_start(outage: GuestOutage, node_end: Finding, naming: SpanIndex[Finding]) -> bool:
    """Return whether somebody wanted a stopped guest to run before its node shut down, so that it was not off for that."""
    stopped, requested = outage.down_from, node_end.start
    if stopped is None or requested is None or node_end.class_ not in _SHUTDOWNS:
        return False
    starts = filter(has_failed_to_start, naming.touching(stopped.us, requested.us))
    return any(start.start and stopped < start.start < requested for start in starts)


def _shutdown_among(ends: Sequence[Finding]) -> Finding | None:
    return next((end for end in ends if end.class_ in _SHUTDOWNS), None)


def _can_be_fatal(finding: Finding, *, is_killed: bool) -> bool:
    """Return whether a finding can have taken down a guest that it names."""
    return is_failure(finding) and (finding.impact.effect == "down" or (is_killed and finding.class_ == _OUT_OF_MEMORY))


def _is_presumed(findings: Sequence[Finding], outage: GuestOutage) -> bool:
    """Return whether neither a line shows the guest end or fail to start, nor a finding a fence, crash or unclean boot."""
    is_end_logged = outage.state in _OWN_ENDS
    if is_end_logged or not outage.interval.fields.get("lag_s"):
        return False
    if any(finding.is_node_end and finding.class_ != "node_lost" for finding in findings):
        return False
    start = f"running:{outage.guest}"
    return outage.state != "error" or not any(start in finding.needs_working for finding in findings)


def _is_collected_before_reset(index: CaseIndex, outage: GuestOutage) -> bool:
    """Return whether a guest's node was collected while its watchdog ran out, and all logs end before the reset."""
    since = outage.interval.start
    if since is None or index.end is None or outage.state != "node" or index.end.seconds_since(since) >= outage.lag_s:
        return False
    output = index.working.get(f"service:watchdog-mux@{outage.node_before}")
    return output is not None and output.start is not None and 0 <= since.seconds_since(output.start) <= WATCHDOG_S


def _kept_down_by(outage: GuestOutage, during: Sequence[Finding]) -> Finding | None:
    """Return the failed start that reports an unplanned downtime. Its incident owns one whose cause is not logged."""
    if outage.planned:
        return None
    for start in filter(has_failed_to_start, during):
        if start.impact.effect == "down" or _is_locked_restart(start, outage, during):
            return start
    return None


def _is_locked_restart(start: Finding, outage: GuestOutage, during: Sequence[Finding]) -> bool:
    """Return whether a lock from before the stop refused the restart of a guest. One that was long off was not missed."""
    if start.start is None or outage.down_from is None or not is_refused_by_lock(start):
        return False
    locks = matches_of([failure for failure in during if failure.class_ == "stuck_lock"], "lock")
    is_older = any(int(lock.fields.get(TAKEN_AT, 0)) <= outage.down_from.us for lock in locks)
    return is_older and 0 <= start.start.us - outage.down_from.us <= RESTART_US


def _failure_in_effect(outage: GuestOutage, naming: SpanIndex[Finding]) -> Finding | None:
    """Return the latest failure that was affecting a guest when it went down. A job that keeps failing does not."""
    moment = outage.first_known
    if moment is None:
        return None
    recent = naming.touching(moment.us - SHUTDOWN_TIMEOUT_US, moment.us)
    by_ha = [failure for failure in recent if failure.class_ == "ha_failure"]
    affecting = []
    for failure in (*by_ha, *naming.around(moment, round(EARLY_S * SECOND))):
        is_job = failure.class_ in SPARE_RUNNING_GUESTS or failure.traits.harm is FailureHarm.COPIES_ONLY
        is_one_task = failure.class_ == "task_failure" and failure.course is Course.EVENT and not failure.intermittent
        if failure.start is not None and (is_one_task or not is_job):
            affecting.append(failure)
    return min(affecting, key=lambda failure: _distance_s(failure, outage), default=None)


def _has_recovered_from(end: Finding, previous: GuestOutage | None) -> bool:
    """Return whether the end of a node was over when the guest last started, so that it explains no further outage."""
    if previous is None or previous.down_to is None:
        return False
    is_finished_reboot = end.class_ in _SHUTDOWNS and end.end is not None
    if not is_finished_reboot and end.id not in previous.ended_by:
        return False
    return end.end.us <= previous.down_to.us if end.end else previous.node_after in end.nodes


def _node_ends(
    index: CaseIndex, outage: GuestOutage, all_ends: SpanIndex[Finding], previous: GuestOutage | None
) -> list[Finding]:
    """Return the findings about the end of the node that took a guest with it.

    A fence or crash says more than the loss that the peers report, and comes first.
    """
    moment = outage.first_known
    if moment is None:
        return []
    classes = _classes_of_node_ends(index, outage)
    near = all_ends.around(moment, round(_RECOVERY_S * SECOND))
    near = [end for end in near if not _has_recovered_from(end, previous)]
    ends = [end for end in near if end.class_ in classes and _is_on_node(end, outage) and _coincides(end, outage)]
    if not ends:
        return []
    nearest_s = min(_distance_s(each, outage) for each in ends)
    # A node that went down twice within minutes has a finding for each time.
    ends = [each for each in ends if _distance_s(each, outage) <= nearest_s + 2 * _SAME_END_S]

    def most_telling_first(end: Finding) -> tuple[bool, bool, bool]:
        # Such a finding says that a node was missed or stalled, and not that it ended.
        is_only_a_report = end.class_ == "node_lost" or end.rule == "cpu-lockup"
        return is_only_a_report, _distance_s(end, outage) > _SAME_END_S, end.class_ == "unclean_boot"

    return sorted(ends, key=most_telling_first)


def _classes_of_node_ends(index: CaseIndex, outage: GuestOutage) -> frozenset[str]:
    """Return the classes of findings about a node that can explain a downtime that began in this state."""
    if outage.interval.fields.get("request") in ("backup", "migration"):
        return frozenset()
    if outage.state in _OWN_ENDS:
        has_node_ended = has_ended_boot(index, outage.node_before) or is_left_shut_down(index, outage.node_before)
        may_be_shutdown = outage.state in ("ended", "stopped") and has_node_ended
        return _SHUTDOWNS if may_be_shutdown else frozenset()
    return _SHUTDOWNS if outage.planned else _SHUTDOWNS | NODE_ENDING_CLASSES


def _is_on_node(finding: Finding, outage: GuestOutage) -> bool:
    """Return whether a finding is about the guest's node. A guest whose node is unknown may have been on any."""
    return not outage.node_before or outage.node_before in finding.nodes


def _coincides(finding: Finding, outage: GuestOutage) -> bool:
    """Return whether a downtime began during a finding or within the time that a fence or shutdown takes."""
    begin, moment = finding.start or finding.end, outage.first_known
    if begin is None or moment is None or (outage.down_to and outage.down_to.us < begin.us):
        return False
    # A node stops its guests before it shuts down, and is reported lost some time after its last sign of life.
    has_time_of_node = outage.interval.fields.get("start_basis") == "node_end"
    is_dated_by_node = has_time_of_node or outage.state in ("node", "fence", "recovery")
    lead_s = _RECOVERY_S if is_dated_by_node or finding.class_ in _SHUTDOWNS else _SAME_END_S
    has_begun = begin.seconds_since(moment) <= lead_s
    # A guest that went down after its node was back did not go down with it. HA may only notice the loss late.
    slack_s = _RECOVERY_S if outage.down_from is None else _SAME_END_S
    return has_begun and (finding.end is None or moment.seconds_since(finding.end) <= slack_s)


def _distance_s(finding: Finding, outage: GuestOutage) -> float:
    begin, moment = finding.start or finding.end, outage.first_known
    return abs(begin.seconds_since(moment)) if begin and moment else 0.0


def has_ended_boot(index: CaseIndex, node: str) -> bool:
    """Return whether a node's own log shows it going down. A planned stop of corosync alone stops no guest."""
    return node in index.nodes and any(boot.has_ended for boot in index.nodes[node].boots)
