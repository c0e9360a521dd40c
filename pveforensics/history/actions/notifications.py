"""What became of the notifications and mails of each node."""

from collections.abc import Iterator

from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.actions import Delivery, Notification
from pveforensics.timebase import Instant

_DELIVERIES = {
    "notification.sent": Delivery.SENT,
    "mail.sent": Delivery.MAIL_SENT,
    "notification.failed": Delivery.FAILED,
    "ha_notification_failed": Delivery.FAILED,
    "mail.undelivered": Delivery.MAIL_UNDELIVERED,
}


def find_notifications(view: TimelineIndex) -> tuple[Notification, ...]:
    """Return the logged attempts in order of time, and since when there has been no target, if that is so."""
    attempts = (
        Notification(at, event.node, _DELIVERIES[event.kind], event.program, event.evidence[:1])
        for at, event in view.events_of_all(*_DELIVERIES)
    )
    return tuple(sorted((*attempts, *_missing_target(view)), key=lambda notification: notification.at.us))


def _missing_target(view: TimelineIndex) -> Iterator[Notification]:
    dumps = [dump for dump in view.uncut_dumps("notification_targets") if dump.rows]
    if not dumps or any(row.get("state") == "usable" for dump in dumps for row in dump.rows):
        return
    dump = dumps[0]
    edits = filter(None, (row_time(view, dump.node, row.get("modified", "")) for row in dump.rows))
    yield Notification(max(edits, default=Instant(0)), dump.node, Delivery.NO_TARGET, evidence=dump.evidence[:1])
