"""When what the main failure of an incident broke worked again. That may have no row, as a refused start has none."""

from collections.abc import Iterator, Sequence

from pveforensics.findings.failed_capabilities import has_logged_recovery
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.impact.downtime import is_restart
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.model import Course, Ending, Finding
from pveforensics.model.outages import Aspect, Depth, Effect, Outage
from pveforensics.timebase import Instant


def date_main_end(index: CaseIndex, view: IncidentView, outages: Sequence[Outage]) -> Instant | None:
    """Return the last success of everything that the main failure broke, unless one of them is undated."""
    broken = {seen.capability for failure in view.group for seen in failure.observations}
    of_each = {outage.capability: outage.restored_at for outage in outages if outage.capability in broken}
    ends = list(of_each.values()) if all(of_each.values()) else []
    if view.depth is Depth.DATA and all(map(_has_logged_end, view.group)):
        ends += (failure.end for failure in view.group)
    if not ends:
        return None
    every = filter(None, (*ends, *_returns_of_guests(index, view, outages)))
    return max((end for end in every if not end.meaning.is_earliest), default=None)


def _has_logged_end(failure: Finding) -> bool:
    return failure.course is not Course.EVENT and failure.ending is Ending.RECOVERY and not failure.recovered_by


def _returns_of_guests(index: CaseIndex, view: IncidentView, outages: Sequence[Outage]) -> Iterator[Instant | None]:
    """Yield when each guest was back that could not start, had lost its link, or needed a restart to obey commands."""
    yield from (outage.restored_at for outage in outages if outage.effect is Effect.CANNOT_START)
    cuts = (problem for problem in view.problems if problem.class_ == "network_failure" and problem.guests)
    yield from (cut.end for cut in cuts if cut.ending is Ending.RECOVERY and cut.impact.effect == "unknown")
    # If it needed no restart, a later one only shows that the guest obeys commands.
    if not has_logged_recovery(view.head):
        yield from _ends_of_restarts(index, outages)


def _ends_of_restarts(index: CaseIndex, outages: Sequence[Outage]) -> Iterator[Instant]:
    """Yield the end of each restart during which a guest first obeyed a command again."""
    for outage in outages:
        if outage.capability.aspect is Aspect.OPERABLE and outage.restored_at:
            stops = index.downtimes_of(outage.resource.name).around(outage.restored_at)
            yield from (stop.down_to for stop in stops if stop.down_to and is_restart(stop.interval, stop.down_to))
