"""Finds out whether corosync still runs with older settings than corosync.conf has, because it refused an edit."""

from pveforensics.case.schema import Document, Event
from pveforensics.compare.reports import moment_of

_REFUSALS = frozenset(
    {"corosync_config_error", "corosync_config_warning", "corosync_address_kept", "pmxcfs_corosync_reload_failed"}
)
_LOADS = frozenset({"corosync_config_reload", "corosync_started"})


def standing_refusals(*documents: Document) -> list[Event]:
    """Return each node's last refusal, unless corosync has since loaded the file there without another one."""
    kinds = _REFUSALS | _LOADS
    events = (event for document in documents for event in document.events if event.kind in kinds)
    latest = {event.node: event for event in sorted(events, key=_order)}
    return [event for event in latest.values() if event.kind in _REFUSALS]


def _order(event: Event) -> tuple[int, bool]:
    """Sort by time. A refusal follows the reload that has the same timestamp."""
    moment = moment_of(event.last or event.at)
    return moment.us if moment else 0, event.kind in _REFUSALS
