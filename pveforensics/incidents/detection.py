"""Decides whether anybody was notified of an incident.

No line says what a notification is about. One counts if it follows a failure that is reported in this way.
"""

from collections.abc import Iterator, Sequence

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.model import NODE_ENDING_CLASSES, Finding
from pveforensics.model.actions import Delivery, Notification
from pveforensics.model.outages import Aspect
from pveforensics.timebase import MINUTE, SECOND, Instant

_FENCE_US = 5 * MINUTE
_DELIVERY_US = 2 * MINUTE
"""A mail server that does not respond delays the result by this much."""
_HA_MANAGER = "pve-ha-crm"
_JOB_RUNNERS = ("pvescheduler", "pvedaemon", "vzdump", "pvesr")
_REPORTED_ASPECTS = (Aspect.BACKUP, Aspect.BACKUPS, Aspect.JOB, Aspect.POOL)
_REPORTED_CLASSES = ("replication_failure", "hardware_error")
_BY_RELEVANCE = (Delivery.MAIL_SENT, Delivery.MAIL_UNDELIVERED, Delivery.SENT, Delivery.FAILED)
"""A notification that was passed to the mail server has reached nobody until that server delivers it."""


def find_notification(index: CaseIndex, failures: Sequence[Finding], first_sign: Instant) -> Notification | None:
    """Return the most telling attempt to report the failures, or the lack of a target, or None."""
    attempts = [attempt for failure in failures for attempt in _attempts_after(index, failure)]
    if attempts:
        return min(attempts, key=lambda attempt: (_BY_RELEVANCE.index(attempt.delivery), attempt.at.us))
    missing = index.actions.missing_target
    return missing if missing and missing.at.us <= first_sign.us else None


def _attempts_after(index: CaseIndex, failure: Finding) -> Iterator[Notification]:
    notifications = index.actions.notifications
    if failure.start is None:
        return
    if failure.class_ in NODE_ENDING_CLASSES:
        following = notifications.between(failure.start.us, failure.start.us + _FENCE_US)
        # The mail of a node that has just reported on a job is about that job.
        busy_nodes = {attempt.node for attempt in following if attempt.program in _JOB_RUNNERS}
        others = {*busy_nodes, *failure.nodes}
        yield from (attempt for attempt in following if attempt.program == _HA_MANAGER or attempt.node not in others)
    elif _is_reported(failure):
        for at in filter(None, (failure.start, failure.end)):
            following = notifications.between(at.us - SECOND, at.us + _DELIVERY_US)
            yield from (
                attempt for attempt in following if attempt.node in failure.nodes and attempt.program != _HA_MANAGER
            )


def _is_reported(failure: Finding) -> bool:
    """Return whether Proxmox VE, ZED or smartd sends a notification for such a failure."""
    aspects = (seen.capability.aspect for seen in failure.observations)
    return failure.class_ in _REPORTED_CLASSES or any(aspect in _REPORTED_ASPECTS for aspect in aspects)
