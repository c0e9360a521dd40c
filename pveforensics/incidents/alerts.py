"""Finds the notification about a failure. No line says what one is about, so its sender and its time decide."""

from collections.abc import Iterator, Sequence

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.model import Finding
from pveforensics.model.actions import Delivery, Notification
from pveforensics.model.outages import Aspect
from pveforensics.timebase import DAY, MINUTE, SECOND, Instant

_FENCE_US = 5 * MINUTE
_DELIVERY_US = 2 * MINUTE
"""A mail server that does not respond delays the result by this much."""
_TOGETHER_US = 5 * SECOND
_HA_MANAGER = "pve-ha-crm"
_OTHER_SENDERS = (_HA_MANAGER, "aptupdate", "pveupdate")
_MAILS = (Delivery.MAIL_SENT, Delivery.MAIL_UNDELIVERED)
_BACKUP_ASPECTS = (Aspect.BACKUP, Aspect.BACKUPS)
_REPORTED_ASPECTS = (*_BACKUP_ASPECTS, Aspect.JOB, Aspect.POOL)
_REPORTED_CLASSES = ("replication_failure", "hardware_error")
_BY_RELEVANCE = (*_MAILS, Delivery.SENT, Delivery.FAILED)
"""A notification that was passed to the mail server has reached nobody until that server delivers it."""


def find_notification(index: CaseIndex, failures: Sequence[Finding], first_sign: Instant) -> Notification | None:
    """Return the most telling attempt to report the failures, or the lack of a target, or None."""
    attempts = list(dict.fromkeys(attempt for failure in failures for attempt in _attempts_after(index, failure)))
    attempts += [retry for mail in attempts for retry in _successful_retries(index, mail)]
    telling = [attempt for attempt in attempts if not _has_other_target(attempt, attempts)]
    if telling:
        return min(telling, key=lambda attempt: (_BY_RELEVANCE.index(attempt.delivery), attempt.at.us))
    missing = index.actions.missing_target
    return missing if missing and missing.at.us <= first_sign.us else None


def _successful_retries(index: CaseIndex, mail: Notification) -> Iterator[Notification]:
    """Yield the later delivery of a mail that was deferred. The time in the queue shows that it is the same one."""
    if mail.delivery is not Delivery.MAIL_UNDELIVERED:
        return
    for later in index.actions.notifications.between(mail.at.us, mail.at.us + DAY):
        is_same_mail = later.node == mail.node and abs(_queued_us(later) - _queued_us(mail)) <= _TOGETHER_US
        if is_same_mail and later.delivery is Delivery.MAIL_SENT:
            yield later


def _has_other_target(mail: Notification, attempts: Sequence[Notification]) -> bool:
    """Return whether a mail that got stuck was only one of several targets of its notification."""
    if mail.delivery is not Delivery.MAIL_UNDELIVERED:
        return False
    sent = (attempt for attempt in attempts if attempt.delivery is Delivery.SENT and attempt.node == mail.node)
    return sum(abs(attempt.at.us - _queued_us(mail)) <= _TOGETHER_US for attempt in sent) > 1


def _attempts_after(index: CaseIndex, failure: Finding) -> Iterator[Notification]:
    if failure.start is None:
        return
    aspects = {seen.capability.aspect for seen in failure.observations}
    is_backup = not aspects.isdisjoint(_BACKUP_ASPECTS)
    if failure.is_node_end:
        yield from _about_lost_node(failure, _made_within(index, failure.start.us, _FENCE_US))
    elif failure.class_ in _REPORTED_CLASSES or not aspects.isdisjoint(_REPORTED_ASPECTS):
        job_ends = _ends_of_backup_job(index, failure, failure.start) if is_backup else ()
        times = filter(None, (failure.start, failure.end, *job_ends))
        following = (attempt for at in times for attempt in _made_within(index, at.us - SECOND, _DELIVERY_US))
        yield from (attempt for attempt in following if _can_report(attempt, failure, is_backup=is_backup))


def _can_report(attempt: Notification, failure: Finding, *, is_backup: bool) -> bool:
    is_of_other_work = attempt.program in _OTHER_SENDERS or (attempt.job_start is not None and not is_backup)
    return attempt.node in failure.nodes and not is_of_other_work


def _about_lost_node(failure: Finding, attempts: Sequence[Notification]) -> Iterator[Notification]:
    """Yield what the HA manager sent, and the mail of the nodes that have not just reported on something else."""
    busy_nodes = {one.node for one in attempts if one.delivery not in _MAILS and one.program != _HA_MANAGER}
    for attempt in attempts:
        if attempt.program == _HA_MANAGER or attempt.node not in (*busy_nodes, *failure.nodes):
            yield attempt


def _ends_of_backup_job(index: CaseIndex, failure: Finding, failed: Instant) -> list[Instant]:
    """Return when the job of a failed backup sent its one notification, which follows its last guest."""
    later = index.actions.notifications.between(failed.us, failed.us + DAY)
    of_jobs = (attempt for attempt in later if attempt.job_start and attempt.node in failure.nodes)
    return [attempt.at for attempt in of_jobs if attempt.job_start and attempt.job_start <= failed][:1]


def _made_within(index: CaseIndex, first_us: int, duration_us: int) -> list[Notification]:
    """Return the attempts of a period, without the retries of mail that was already in the queue."""
    attempts = index.actions.notifications.between(first_us, first_us + duration_us)
    return [attempt for attempt in attempts if _queued_us(attempt) >= first_us - _TOGETHER_US]


def _queued_us(attempt: Notification) -> int:
    return attempt.at.us - round(attempt.age_s * SECOND)
