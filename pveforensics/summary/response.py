"""Words the response to an incident: its steps, its milestones and how it was detected."""

from msgspec.structs import replace

from pveforensics.incidents.disruptions import ROUNDING_US, Disruption
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.recoveries import RecoveryKind
from pveforensics.incidents.response import IncidentResponse
from pveforensics.incidents.sequence.entries import Entry, ListedRecoveries
from pveforensics.incidents.sequence.logged_events import find_recovery_entries
from pveforensics.incidents.sequence.steps import STEP_PAUSE_US, entry_of_step, group_into_steps
from pveforensics.incidents.totals import Totals
from pveforensics.model import IncidentSummary
from pveforensics.model.actions import HA, START_AT_BOOT, Action, Delivery, Verb
from pveforensics.model.outages import Aspect
from pveforensics.model.response import ActionResult, ResponseStep
from pveforensics.model.sequence import SequenceRow
from pveforensics.model.wording import count_words
from pveforensics.summary.sequence.rows import write_rows
from pveforensics.timebase import Instant, Meaning

_MOST_SINGLE_STEPS = 12
_MOST_STEPS = 30
_DELIVERIES = {
    Delivery.SENT: "{node} sent a notification at {at}.",
    Delivery.FAILED: "{node} could not send a notification at {at}.",
    Delivery.MAIL_SENT: "{node} sent a mail at {at}. Its subject is not logged.",
    Delivery.MAIL_UNDELIVERED: "A mail from {node} was deferred or bounced at {at}, so alerts may not reach anybody.",
}


def add_response(
    logs: LogContext, summary: IncidentSummary, response: IncidentResponse, totals: Totals
) -> IncidentSummary:
    """Return the summary of an incident with its response, whose first and last milestones are those of the rows."""
    first_sign = response.milestones.first_sign
    if first_sign and totals.start and totals.start.us <= first_sign.us + ROUNDING_US:
        first_sign = totals.start
    # The time of a collection is not a time of recovery.
    restored = totals.end if totals.end and totals.end.meaning is not Meaning.OUTPUT else None
    milestones = replace(
        response.milestones, first_sign=first_sign, restored=_end_of_failover(response, restored) or restored
    )
    response = replace(response, milestones=milestones)
    return replace(
        summary,
        response=_write_steps(logs, response),
        milestones=response.milestones,
        detection=_describe_detection(response),
    )


def _write_steps(logs: LogContext, response: IncidentResponse) -> tuple[ResponseStep, ...]:
    """Return the rows of the judged actions and of the returns, in order of time."""
    steps = group_into_steps(response.steps, (_MOST_SINGLE_STEPS, _MOST_STEPS))
    ranked = sorted(steps, key=lambda step: (not step[0].result.is_credited, -step[0].relevance))
    entries = [*map(entry_of_step, ranked[:_MOST_STEPS]), *find_recovery_entries(response.recoveries)]
    rows = write_rows(logs, entries, response.fix)
    written = [_as_step(entry, row) for entry, row in zip(entries, rows, strict=True)]
    if omitted := [judged.action for step in ranked[_MOST_STEPS:] for judged in step]:
        first = min(omitted, key=lambda action: action.at.us)
        text = f"From this time on, the list leaves out {count_words(len(omitted), 'other action')}."
        written.append(ResponseStep(first.at, "", None, text, evidence=first.evidence[:1]))
    return tuple(sorted(written, key=lambda step: step.at.us if step.at else 0))


def _as_step(entry: Entry, row: SequenceRow) -> ResponseStep:
    step = ResponseStep(row.at, row.node, row.actor, row.text, row.result, row.basis, row.evidence, bound=row.bound)
    if isinstance(entry.source, ListedRecoveries):
        return replace(step, automatic=True, routine=entry.source.returns[-1].kind is RecoveryKind.NODE)
    first = entry.actions[0]
    return replace(step, automatic=first.is_automatic, routine=_is_routine(first), short=row.short or row.text)


def _is_routine(action: Action) -> bool:
    if action.verb is Verb.START:
        return action.actor == START_AT_BOOT
    return action.is_automatic and action.verb in (Verb.SHUT_DOWN, Verb.STOP, Verb.MIGRATE)


def _describe_detection(response: IncidentResponse) -> str:
    """Return whether anybody was notified."""
    if (alert := response.notification) and alert.delivery in _DELIVERIES:
        return _DELIVERIES[alert.delivery].format(node=alert.node, at=alert.at.utc_words())
    return "No notification is logged."


def _end_of_failover(response: IncidentResponse, restored: Instant | None) -> Instant | None:
    """Return when HA had started the last guest, if only the failed node was still away after that."""
    outages = [one for one in response.disruptions if not (one.is_of_job or one.is_side_effect)]
    of_service = (one for one in outages if one.aspect is not Aspect.ONLINE)
    last = max(of_service, key=lambda one: one.end_us, default=None)
    if restored is None or last is None or not last.is_downtime or restored.us - last.end_us <= STEP_PAUSE_US:
        return None
    is_awaiting_node = any(abs(restored.us - one.end_us) <= STEP_PAUSE_US for one in outages)
    return last.end if is_awaiting_node and _was_ended_by_ha(response, last) else None


def _was_ended_by_ha(response: IncidentResponse, disruption: Disruption) -> bool:
    returns = (judged for judged in response.actions if judged.result is ActionResult.ENDED)
    return any(judged.disruption is disruption and judged.action.actor == HA for judged in returns)
