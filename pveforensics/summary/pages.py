"""Chooses the incidents that get a page of their own, and keeps of each page what differs from the leading one."""

from collections.abc import Callable, Iterable, Mapping
from operator import attrgetter

from msgspec.structs import replace

from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.selection import assign_own_times
from pveforensics.model import Case, IncidentPage, RepairStage
from pveforensics.timebase import rfc3339

MOST_PAGES = 10


def choose_paged(case: Case, incidents: Iterable[AssessedIncident]) -> list[AssessedIncident]:
    """Return the most important outages, requested stops and failures. Anything else needs a repair that saves data."""
    with_data = {repair.incident for repair in case.repairs if repair.stage is RepairStage.DATA}
    eligible = (each for each in incidents if each.id in with_data or (each.has_happened and not each.long_standing))
    return sorted(eligible, key=attrgetter("rank"))[:MOST_PAGES]


def find_selecting_times(incidents: Iterable[AssessedIncident]) -> Mapping[str, str]:
    """Return the value of `--at` for each incident that has one."""
    times = assign_own_times({incident.id: incident.start_us for incident in incidents if incident.has_happened})
    return {key: rfc3339(us) for key, us in times.items()}


def as_page(case: Case) -> IncidentPage:
    """Return the parts of a summarized case that depend on its leading incident. No time selects a page."""
    return IncidentPage(
        summary=replace(case.summary, incidents=(), selection=""),
        at_end=replace(case.at_end, nodes=(), guests=()),
        steps=tuple(step for step in case.steps if step.immediate or not step.repair),
        repairs=tuple(repair.id for repair in case.repairs if repair.immediate),
    )


def on_every_page(case: Case, change: Callable[[Case], Case]) -> Case:
    """Return a case after a change of its summary or its steps, which each of its pages gets too."""

    def changed(page: IncidentPage) -> IncidentPage:
        summary = replace(page.summary, incidents=case.summary.incidents)
        led = change(replace(case, summary=summary, steps=page.steps))
        return replace(page, summary=replace(led.summary, incidents=()), steps=led.steps)

    return replace(change(case), pages=tuple(map(changed, case.pages)))
