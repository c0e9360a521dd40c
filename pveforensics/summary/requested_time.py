"""Adds the errors and metrics around the time of `--at` to the listed actions, if no incident was in progress then."""

from collections.abc import Iterable, Iterator, Sequence

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.extent import is_logged_at
from pveforensics.incidents.circumstances.requested_time import (
    find_new_errors,
    find_stopped_metrics,
    find_stored_changes_near,
    guest_of_series,
)
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.selection import distance_us
from pveforensics.metrics.samples import MetricSubject
from pveforensics.metrics.stops import MetricStop
from pveforensics.model import KeyFact, cite_sample, join_names
from pveforensics.model.summary import Lead
from pveforensics.model.wording import guest_label, sort_names
from pveforensics.summary.clauses import as_sentence
from pveforensics.summary.latest_evidence import as_key_fact
from pveforensics.summary.quotes import quote_message
from pveforensics.summary.sequence.rows import name_writer
from pveforensics.timebase import Instant, parse_moment

_TOPIC = "requested_time"
_MOST_OF_A_KIND = 3


def describe_requested_time(index: CaseIndex, lead: AssessedIncident | None) -> KeyFact | None:
    """Return the closest new errors and stopped metrics, or that no log is from that time."""
    if index.case.options.at is None or (lead and lead.tickets):
        return None
    moment = parse_moment(index.case.options.at)
    if lead and lead.has_happened and not lead.long_standing and distance_us(lead, moment) == 0:
        return None
    leads = [
        *_closest(_stored_changes(index, moment), moment),
        *_closest(_new_errors(index), moment),
        *_closest(_stopped_metrics(index, moment), moment),
    ]
    leads.sort(key=_time_us)
    if not (leads or any(is_logged_at(index, node, moment) for node in index.nodes)):
        return KeyFact(_TOPIC, "No log in the bundle covers that time.")
    return next(as_key_fact(_TOPIC, leads), None)


def _time_us(lead: Lead) -> int:
    return lead.at.us if lead.at else 0


def _closest(leads: Iterable[Lead], moment: Instant) -> list[Lead]:
    return sorted(leads, key=lambda lead: abs(_time_us(lead) - moment.us))[:_MOST_OF_A_KIND]


def _stored_changes(index: CaseIndex, moment: Instant) -> Iterator[Lead]:
    for at, change in find_stored_changes_near(index, moment):
        where = f" on {change.node}" if change.node else ""
        yield Lead(at, change.node, as_sentence(f"{change.what}{where} at {at.utc_words()}"), change.evidence[:1])


def _new_errors(index: CaseIndex) -> Iterator[Lead]:
    for error in find_new_errors(index):
        text = f"At {error.at.utc_words()}, {name_writer(error)} first logged {quote_message(error.text)}."
        yield Lead(error.at, error.node, text, error.evidence[:1])


def _stopped_metrics(index: CaseIndex, moment: Instant) -> Iterator[Lead]:
    return (_word_stops(index, group) for group in find_stopped_metrics(index, moment))


def _word_stops(index: CaseIndex, stops: Sequence[MetricStop]) -> Lead:
    sample, fall = stops[0]
    names = join_names(sort_names({_name_subject(index, stop.sample.subject) for stop in stops}))
    if fall is None:
        text = f"The metrics of {names} stopped after {sample.at.utc_words()}."
        return Lead(sample.at, sample.recorder, text, (cite_sample(sample),))
    text = (
        f"The incoming network traffic of {names} fell to less than a quarter at about {fall.first.start.utc_words()}."
    )
    return Lead(sample.at, sample.recorder, text, (cite_sample(sample, fall.quantity),))


def _name_subject(index: CaseIndex, subject: MetricSubject) -> str:
    if subject.kind == "guest":
        return guest_label(guest_of_series(index, subject))
    return f"storage {subject.name} on {subject.node}" if subject.kind == "storage" else subject.name
