"""Finds the circumstances that need the settings, command output and metrics of a bundle, and not only its case."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import cached_property

from msgspec import Struct

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.start_settings import (
    find_removals_from_ha,
)
from pveforensics.incidents.circumstances.storage_clues import (
    FullStorage,
    UnaffectedClients,
    find_full_storages,
    find_unaffected_clients,
)
from pveforensics.incidents.circumstances.story_context import StoryContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.tickets import signs
from pveforensics.incidents.tickets.matching import TicketMatch
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Finding, Interval
from pveforensics.model.guest_logs import GuestLog
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.setup.dated import Setup
from pveforensics.timebase import Instant


class Circumstances(Struct, frozen=True):
    """What the story of an incident tells besides its record."""

    managed_guests: Collection[str] = ()
    removals_from_ha: Mapping[str, Event] = {}
    full_storages: Sequence[FullStorage] = ()
    unaffected_clients: UnaffectedClients | None = None
    current_replicas: Sequence[Interval] = ()


class SignsFromInside(Struct, frozen=True):
    """What the bundle shows of the inside of a guest around the time of its ticket."""

    unanswered_command: tuple[Instant, Event] | None = None
    started_processes: Sequence[signs.StartedProcess] = ()
    logs: Sequence[GuestLog] = ()
    is_logged: bool = False
    """Whether one of its logs reaches from before the period of the ticket into it."""


class CircumstanceFinder:
    """Searches the timeline of one bundle. A stored report has none, so nothing is found for it."""

    def __init__(self, view: TimelineIndex | None = None) -> None:
        self._view = view

    def circumstances_of(self, index: CaseIndex, incident: AssessedIncident) -> Circumstances:
        """Return the circumstances of an incident."""
        if self._view is None:
            return Circumstances()
        setup = Setup(self._view)
        return Circumstances(
            managed_guests=self._managed_guests,
            removals_from_ha=find_removals_from_ha(setup, incident),
            full_storages=list(find_full_storages(index, incident, self._view)),
            unaffected_clients=find_unaffected_clients(incident, self._view),
            current_replicas=list(_find_current_replicas(index, incident)),
        )

    def signs_from_inside(self, index: CaseIndex, match: TicketMatch) -> SignsFromInside:
        """Return the signs for a ticket about a guest."""
        if self._view is None:
            return SignsFromInside()
        return SignsFromInside(
            unanswered_command=signs.find_unanswered_command(index, self._view, match),
            started_processes=list(signs.find_started_processes(index, self._view, match)),
            logs=[log for log in self._view.timeline.guest_logs if log.guest == match.ticket.guest],
            is_logged=signs.has_own_log(index, self._view, match),
        )

    def context_of(self, index: CaseIndex, incident: AssessedIncident, group: Sequence[Finding]) -> StoryContext | None:
        """Return what the facts of a story are found in, or None if the findings are not from this bundle."""
        if self._view is None or group[0].earlier:
            return None
        return StoryContext(index, incident, group, self._view)

    @cached_property
    def _managed_guests(self) -> set[str]:
        resources = None if self._view is None else configuration_of_view(self._view).resources
        return {resource.sid for resource in resources or ()}


def _find_current_replicas(index: CaseIndex, incident: AssessedIncident) -> Iterator[Interval]:
    """Yield the starts on a replica that ended a downtime without a loss of data."""
    for down in incident.guests:
        starts = index.series(f"guest:{down.guest}@{down.node_after}", "on_current_replica")
        yield from starts.starting_at(down.interval.end)
