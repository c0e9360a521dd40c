"""The objects and the period of an incident, and the one rule by which an action belongs to its list."""

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from functools import cached_property
from itertools import pairwise

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import Span
from pveforensics.history.actions.resources import METADATA
from pveforensics.incidents.action_index import INTERRUPTIONS
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.triggers import NOTICED_US
from pveforensics.incidents.disruptions import ROUNDING_US
from pveforensics.incidents.endings.unconfirmed_jobs import find_run_before
from pveforensics.incidents.failures import is_failed_start, is_failure, is_orderly_shutdown, nodes_of
from pveforensics.incidents.notable import find_final_stops, find_guest_stops_of_round
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.relevance import Relevance, RelevanceTest
from pveforensics.incidents.sequence.steps import STEP_PAUSE_US
from pveforensics.incidents.tickets.actions import find_actions_on_subject
from pveforensics.incidents.tickets.matching import is_outside_logs
from pveforensics.model import AffectedGuest, GuestOutage, OutageRow, Status
from pveforensics.model.actions import Action, ActionTrace, Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.timebase import DAY, FOREVER_US, MINUTE, Instant

LOOK_BACK_US = 30 * MINUTE
"""How long before an incident its rows begin, and how long after it a change can be taken back."""

_OPERATIONS = frozenset(
    (*INTERRUPTIONS, Verb.START, Verb.RESUME, Verb.PAUSE, Verb.HIBERNATE, Verb.MIGRATE, Verb.RESTORE, Verb.ROLL_BACK)
)
_STOPPING = (_OPERATIONS - {Verb.START, Verb.RESUME}) | {Verb.ABORT, Verb.BACK_UP}
_WORK = _OPERATIONS | {Verb.ABORT, Verb.BACK_UP, Verb.BOOT, Verb.CREATE, Verb.RELOAD, Verb.RESTART, Verb.RUN}
"""Every other verb leaves a lasting change."""
_CUT_OFF = "network_failure"
"""The guests of such a finding are its victims, so their own changes do not belong to it."""
_END_OF_PROCESS = "service_failure", "down"
"""The class and the effect of a finding about a guest whose process ended."""
_POWER_VERBS = (Verb.REBOOT, Verb.SHUT_DOWN, Verb.BOOT)


def period_of(index: CaseIndex, incident: AssessedIncident) -> Span:
    """Return the onset of an incident, and its end or else that of the logs."""
    logs_end_us = index.end.us if index.end else 0
    rows: Sequence[OutageRow | AffectedGuest] = (*incident.rows, *incident.impact, *incident.planned_downtimes)
    starts = (incident.view.start, incident.at, *(row.start for row in rows))
    ends = (incident.view.end, incident.end, incident.totals.end, *(row.end for row in rows))
    onset_us = min((start.us for start in starts if start), default=logs_end_us)
    if incident.is_only_reported and (stated_us := _find_end_of_tickets(index, incident, ends)):
        return onset_us, stated_us
    if incident.shown_status in (Status.ONGOING, Status.UNKNOWN) or any(row.ongoing for row in rows):
        return onset_us, FOREVER_US
    return onset_us, max((end.us for end in ends if end), default=onset_us)


def _find_end_of_tickets(index: CaseIndex, incident: AssessedIncident, ends: Sequence[Instant | None]) -> int | None:
    """Return until when the list of a reported outage goes, or None if that outage may last."""
    stated_ends = (incident.outcome.end, *(match.ticket.day_end for match in incident.tickets))
    if any(stated_ends):
        return max(filter(None, (*stated_ends, *ends))).us + MINUTE  # People state whole minutes.
    if all(is_outside_logs(index, match) for match in incident.tickets):
        return max(match.last_stated_us for match in incident.tickets)  # Later work says nothing about that time.
    return None


def is_lasting_change(action: Action) -> bool:
    """Return whether an action left something changed, unlike a start or a backup."""
    return action.verb not in _WORK and action.has_succeeded is not False


def is_only_file_time(action: Action) -> bool:
    """Return whether nothing but the time of a file shows an action. Programs and boots write such files too."""
    has_content = action.change is not None and bool(action.change.key or action.change.kind == "package")
    return action.trace is ActionTrace.FILE_TIME and not has_content


class IncidentSubjects:
    """Finds the actions on what failed in one incident, on what that needs, and on the guests that were out."""

    def __init__(self, index: CaseIndex, incident: AssessedIncident) -> None:
        self._index = index
        self._incident = incident
        self.onset_us, self.end_us = period_of(index, incident)
        failures = [fault for fault in incident.faults if is_failure(fault) or fault.class_ == "guest_stopped"]
        self._test = RelevanceTest(failures, index.case.history)
        own = (failure for failure in failures if failure.headline.about == "guests" and failure.class_ != _CUT_OFF)
        guests = (Resource(ResourceKind.GUEST, guest) for failure in own for guest in failure.guests)
        self._failed = list(dict.fromkeys((*self._test.failed, *guests)))

    def find_actions(self) -> Iterator[Action]:
        """Yield what belongs to the list by its object. The response has judged the rest of what was done meanwhile."""
        # Only an outage that no line shows can have come from any earlier work.
        first_us = self.onset_us - (LOOK_BACK_US if self._incident.is_only_reported else 0)
        for match in self._incident.tickets if self._incident.rests_on_tickets else ():
            on_subject = find_actions_on_subject(self._index, match, first_us, self.end_us)
            yield from (action for action in on_subject if action.part != METADATA)
        if late := self._incident.late_ticket:
            yield from find_actions_on_subject(self._index, late, self.end_us, late.end_us)
        if self._incident.long_standing:
            return
        operations = list(self._find_operations())
        yield from operations
        yield from self._find_edits_of_last_runs()
        yield from self._find_work_on_nodes({action.node for action in operations})
        failed_us = min((fault.start.us for fault in self._test.failures if fault.start), default=self.onset_us)
        yield from self._find_preludes(self.onset_us - LOOK_BACK_US, failed_us)
        for earlier, relapse in pairwise(self._incident.main.rows):
            yield from self._find_preludes(max(earlier.end_us, relapse.start_us - LOOK_BACK_US), relapse.start_us)

    def find_reversal(self, change: Action) -> Iterator[Action]:
        """Yield the next change of the same thing, which can follow the recovery."""
        if change.resource is None or not is_lasting_change(change):
            return
        later = self._index.actions.on_resource(change.resource, change.at.us + 1, self.end_us + LOOK_BACK_US)
        alike = (action for action in later if _setting_of(action) == _setting_of(change) and action.verb not in _WORK)
        yield from [action for action in alike if not is_only_file_time(action)][:1]

    @cached_property
    def _downtimes(self) -> dict[str, list[Span]]:
        """The periods in which each guest was out, from the stop with which they began."""
        incident = self._incident
        of_guests = (row for row in incident.rows if row.kind == "guest" and not row.is_reported)
        periods = [(row.subject, row.stopped_at or row.start, row.end) for row in of_guests]
        periods += ((row.guest, row.start, row.end) for row in (*incident.impact, *incident.planned_downtimes))
        # The rows lack a stop that was planned when it was made, and the last one of a guest that was left stopped.
        periods += (
            (stop.guest, stop.down_from, stop.down_from) for stop in (*incident.guests, *self._find_last_stops())
        )
        spans = ((guest, (start.us, end.us if end else self.end_us)) for guest, start, end in periods if start)
        return group_by_key(dict.fromkeys(spans))

    def _find_last_stops(self) -> list[GuestOutage]:
        """Return the stops of the guests that came back from a round of shutdowns, but did not stay up."""
        shutdowns = list(filter(is_orderly_shutdown, self._incident.view.group))
        stops = find_guest_stops_of_round(self._index, shutdowns) if shutdowns else ()
        return [own[-1] for own in find_final_stops(self._index, stops)]

    def _find_operations(self) -> Iterator[Action]:
        """Yield what took each guest down, what was tried while it was out, and what brought it back."""
        for guest, downtimes in self._downtimes.items():
            resource = Resource(ResourceKind.GUEST, guest)
            for start_us, end_us in downtimes:
                for action in self._index.actions.on_resource(resource, start_us - LOOK_BACK_US, end_us + ROUNDING_US):
                    # A guest can be seen to end only after the task that stopped it. A reboot leaves it running.
                    has_returned = action.verb is Verb.REBOOT and action.has_succeeded is True
                    lag_us = STEP_PAUSE_US if action.verb in INTERRUPTIONS and not has_returned else 0
                    was_in_progress = action.at.us <= start_us < action.last_us + lag_us
                    is_removal = action.verb is Verb.REMOVE and not action.part
                    is_meanwhile = action.at.us >= start_us and (action.verb in _OPERATIONS or is_removal)
                    # A guest can hang long before a line shows it to be down.
                    is_symptom = action.has_succeeded is False and action.at.us >= self.onset_us
                    if is_meanwhile or is_symptom or (was_in_progress and action.verb in _STOPPING):
                        yield action

    def _find_edits_of_last_runs(self) -> Iterator[Action]:
        """Yield the edits with which a guest ran for the first time when its process died, and its restart with them."""
        for stop in self._incident.guests:
            if stop.state not in ("killed", "crashed") or stop.down_from is None:
                continue
            started_us = self._last_start_us(stop.guest, stop.down_from.us)
            first_us = max(self._last_start_us(stop.guest, started_us), stop.down_from.us - DAY)
            resource = Resource(ResourceKind.GUEST, stop.guest)
            actions = self._index.actions.on_resource(resource, first_us + ROUNDING_US, started_us + ROUNDING_US)
            if edits := [action for action in actions if action.options and is_lasting_change(action)]:
                yield from edits
                yield from [action for action in actions if action.verb in (Verb.START, Verb.REBOOT)][-1:]

    def _find_work_on_nodes(self, hosts: set[str]) -> Iterator[Action]:
        """Yield the shutdowns, boots and changes of maintenance mode of the nodes that had a part in it.

        Of those before the onset, only a shutdown or a maintenance mode that was still in effect belongs.
        """
        for node in sorted(hosts.union(nodes_of(self._incident.view.problems))):
            resource = Resource(ResourceKind.NODE, node)
            actions = self._index.actions.on_resource(resource, self.onset_us - LOOK_BACK_US, self.end_us)
            earlier = [action for action in actions if action.at.us < self.onset_us]
            modes = [action for action in earlier if action.verb not in _POWER_VERBS]
            yield from (mode for mode in modes[-1:] if mode.verb is Verb.ENABLE)
            for shutdown in (action for action in earlier if action.verb in INTERRUPTIONS):
                boot = self._index.returns_of(node).after(shutdown.at.us)
                if boot is None or boot.us >= self.onset_us:
                    yield shutdown
            yield from actions[len(earlier) :]

    def _find_preludes(self, first_us: int, failed_us: int) -> Iterator[Action]:
        """Yield what was done before a failure to what then failed, or to something that this needs."""
        resources = [*self._failed, *self._needed_storages]
        for action in self._index.actions.around_resources(resources, first_us, failed_us + ROUNDING_US):
            if action.is_of_system and action.has_succeeded is not False:
                continue
            belongs = self._precedes_on_guest if action.guest else self._precedes_on_need
            if belongs(action, failed_us):
                yield action

    @cached_property
    def _needed_storages(self) -> list[Resource]:
        """The storages with the disks of the guests that failed themselves."""
        by_guest = self._index.case.history.guest_storages
        names = {name for failed in self._failed for name in by_guest.get(failed.name, ())}
        return [Resource(ResourceKind.STORAGE, name) for name in sorted(names)]

    @cached_property
    def _last_run_us(self) -> int:
        """When a failed replication job last worked, as far as that is known, or FOREVER_US for other failures."""
        if not self._incident.view.head.jobs:
            return FOREVER_US
        runs = [outage.last_worked.at for outage in self._incident.outages if outage.last_worked]
        good = find_run_before(self._index, self._incident.view.head)
        return max((at.us for at in (*runs, good.start if good else None) if at), default=0)

    def _precedes_on_guest(self, action: Action, failed_us: int) -> bool:
        """Return whether work on a guest failed or lasted until it failed, or changed it after its last start."""
        if action.resource not in self._failed:
            return self._test.relevance_of(action) >= Relevance.NEEDED
        if action.verb in _WORK or action.is_of_snapshot:
            recent_us = max(failed_us - NOTICED_US, self._last_start_us(action.guest, failed_us))
            has_just_failed = action.has_succeeded is False and action.last_us >= recent_us
            is_since_last_run = action.verb in _OPERATIONS and action.at.us >= self._last_run_us
            return action.last_us + ROUNDING_US >= failed_us or has_just_failed or is_since_last_run
        if action.is_ha_request:
            return bool(action.detail)  # Otherwise, an earlier guest with this ID was removed.
        is_blind = is_only_file_time(action) or action.has_unknown_content
        return not is_blind and action.at.us > self._tested_until_us(action.guest, failed_us)

    def _tested_until_us(self, guest: str, failed_us: int) -> int:
        """Return the time up to which the edits of a guest have been tried by a start, or cannot have ended it."""
        own = [failure for failure in self._test.failures if guest in failure.guests]
        ends = [
            each for each in own if (each.class_, each.impact.effect) == _END_OF_PROCESS and not is_failed_start(each)
        ]
        if own and ends == own:
            return FOREVER_US  # Most options take effect only with the next start.
        return self._last_start_us(guest, failed_us)

    def _last_start_us(self, guest: str, failed_us: int) -> int:
        """Return when a guest last started before a failure, or 0."""
        starts_us = self._index.case.history.guest_starts_us.get(guest, ())
        earlier = bisect_left(starts_us, failed_us - ROUNDING_US)
        return starts_us[earlier - 1] if earlier else 0

    def _precedes_on_need(self, action: Action, failed_us: int) -> bool:
        """Return whether an action changed a need, or interrupted it just before. A restart shows its harm at once."""
        is_of_whole_storage = action.resource in self._needed_storages and not action.part
        # The task that deletes a volume names only its storage.
        removes_volume = action.verb is Verb.REMOVE and action.resource in self._test.storages_of_volumes
        is_own = is_of_whole_storage or removes_volume or action.resource in self._failed
        is_needed = is_own or self._test.relevance_of(action) >= Relevance.NEEDED
        if not is_needed or action.part == METADATA or action.verb in _POWER_VERBS:
            return False
        if is_only_file_time(action):
            return self._test.is_named(action) or self._test.is_in_error(action)
        return action.verb not in _WORK or action.last_us >= failed_us - NOTICED_US


def _setting_of(action: Action) -> object:
    if action.verb is Verb.UNLOCK:
        return ("lock",)
    return action.is_ha_request or action.options or action.part
