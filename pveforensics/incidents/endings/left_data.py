"""An outage whose guests work again, while the data that a failover left on their old node may still need saving.

That hazard keeps the `Status` of the incident open, and has a box of its own. The outcome tells whether the guests work.
"""

from collections.abc import Sequence
from typing import NamedTuple

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.endings.outcome import Recovery, date_return
from pveforensics.incidents.failures import has_left_data
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.status import find_recovery_of, status_of_incident
from pveforensics.model import Finding, GuestState, ImpactRow, OutageRow, Status
from pveforensics.timebase import Instant

_OF_REPLICAS = ("replication_divergence", "replication_failure")


def find_left_data(findings: Sequence[Finding]) -> list[Finding]:
    """Return the failovers that left data behind, with what else is wrong with the replicas of their guests."""
    failovers = list(filter(has_left_data, findings))
    guests = {guest for failover in failovers for guest in failover.guests}
    of_replicas = (each for each in findings if each.class_ in _OF_REPLICAS and each.guests)
    return [*failovers, *(each for each in of_replicas if guests.issuperset(each.guests))]


class ShownStatus(NamedTuple):
    """The status that a page displays. `is_apart` says that it differs from that of the incident."""

    status: Status
    recovery: Recovery | None
    is_apart: bool = False

    def select_lasting(self, ongoing: Sequence[Finding]) -> Sequence[Finding]:
        """Return those of the incident's ongoing failures that keep the displayed status open."""
        return () if self.is_apart else ongoing


def show_status(status: Status, recovery: Recovery | None, of_guests: Recovery | None) -> ShownStatus:
    """Return the displayed status of an incident, given the result of `find_recovery_of_guests`."""
    return ShownStatus(Status.RECOVERED, of_guests, is_apart=True) if of_guests else ShownStatus(status, recovery)


def find_recovery_of_guests(
    index: CaseIndex,
    view: IncidentView,
    impact: Sequence[ImpactRow],
    rows: Sequence[OutageRow],
    main_end: Instant | None,
) -> Recovery | None:
    """Return the recovery of an incident that only the left data keeps open, and otherwise None."""
    of_data = find_left_data(view.findings)
    states = (index.guests_at_end.get(guest) for finding in of_data for guest in finding.guests)
    if not of_data or not all(state and state.state is GuestState.RUNNING for state in states):
        return None
    outages = [row for row in rows if row.kind != "replication"]
    back = date_return(outages, main_end)
    rest = view.without(of_data)
    if rest is None:
        return Recovery(back) if back else None
    if status_of_incident(index, rest, impact) not in (Status.RECOVERED, Status.NO_FAILURE):
        return None
    return find_recovery_of(index, rest, outages, back)
