"""The headline for one period of downtime that belongs to no incident, in the grammar of all others."""

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.durations import BRIEF_S
from pveforensics.incidents.endings.outcome import EndEvidence
from pveforensics.incidents.totals import as_estimate, sum_periods
from pveforensics.model import OutageRow, StoryRow
from pveforensics.model.stop_wording import describe_request
from pveforensics.model.subject_labels import label_subject, start_with_label
from pveforensics.summary.opening import Opening
from pveforensics.summary.sentences import Sentence
from pveforensics.summary.total_words import date_lasting_failure, date_past_failure


def open_with_row(index: CaseIndex, row: OutageRow) -> Opening:
    """Return an opening such as `VM 105 was down at … for 81 s because root@pam rebooted it`."""
    label = start_with_label(label_subject(row.subject, row.name))
    request = describe_request(row) if row.planned else ""
    state = _name_state(row, has_request=bool(request))
    total = sum_periods([as_estimate(row)])
    if row.ongoing:
        clause, when = f"{label} has been {state}", date_lasting_failure(total)
    elif row.duration_s is not None and row.duration_s < BRIEF_S:
        clause, when = f"{label} was briefly {state}", date_past_failure(total, with_duration=False)
    else:
        clause, when = f"{label} was {state}", date_past_failure(total)
    title = Sentence(clause, row.proof, when, f" because {request}" if request else "")
    lines = index.lines_at(row.start, row.evidence)[:1] if row.start else ()
    timeline = (StoryRow(row.start, "", "", f"{label} was {state}.", evidence=lines),) if lines else ()
    if row.planned and row.facts.restart == "unknown":
        doubt = Sentence("It is unknown whether it now runs on another node, whose logs are missing")
        return Opening([title, doubt], timeline=timeline, evidence=EndEvidence(is_in_doubt=True))
    if row.planned:
        return Opening([title], timeline=timeline)
    evidence = EndEvidence.from_rows([row], None)
    return Opening([title, Sentence("The reason was not determined")], timeline=timeline, evidence=evidence)


def _name_state(row: OutageRow, *, has_request: bool) -> str:
    """Return what the subject was. The state itself says that it was requested, unless a reason will follow."""
    state = row.effect if row.effect in ("down", "paused") else "unavailable"
    if has_request or not row.planned:
        return state
    return "stopped on request" if state == "down" else f"{state} on request"
