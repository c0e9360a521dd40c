"""Makes a report of the findings alone, for use after an internal error in Decide or Tell.

It uses next to nothing of those stages, because the same error would occur again.
"""

import os
import warnings
from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.advice.gate import DATA_AT_RISK
from pveforensics.advice.states.replicas import OWN_DATA_RULES
from pveforensics.case import schema
from pveforensics.case.compile import compile_case
from pveforensics.case.document import replace_summary
from pveforensics.case.restore import restore_case
from pveforensics.common.attempts import STRICT, is_note_of_error
from pveforensics.common.grouping import group_by_key
from pveforensics.errors import AcceptWarning, PveForensicsError, is_out_of_memory, place_of_error
from pveforensics.findings.acceptance.accepted import AcceptEntry, accept_findings
from pveforensics.incidents.log_context import find_wall_clock
from pveforensics.model import (
    AdvisedStep,
    AtEnd,
    Case,
    Criticality,
    Finding,
    GuestStory,
    KeyFact,
    NotRead,
    Options,
    Purpose,
    Remedy,
    Summary,
    join_names,
)
from pveforensics.model.evidence import INTERNAL_ERROR
from pveforensics.model.findings import FailureHarm
from pveforensics.model.summary import ERROR_TOPIC, NO_INCIDENT
from pveforensics.model.wording import count_words, guest_label, name_guests
from pveforensics.rulepack import RulePack
from pveforensics.stages.explain import Explained
from pveforensics.stages.read import DatedInput
from pveforensics.stages.time_range import drop_earlier_matters

_HEADLINE = "The analysis is incomplete because of an internal error in pveforensics."
_LOSS = "The incidents, their causes, the downtimes and the repairs are missing from this report."
_DATA_WARNING = "Guest data may be at risk. Read the cautions in the report before any change."
_HARMS_TO_DATA = (
    FailureHarm.RUNS_TWICE,
    FailureHarm.SPLIT_BRAIN,
    FailureHarm.DAMAGES_DATA,
)
_MOST_WITH_LOGS = 20
_MOST_NAMED = 5


def is_survivable(error: Exception) -> bool:
    """Return whether an error is a bug of ours, and no test is running that should fail with it."""
    is_expected = isinstance(error, PveForensicsError | OSError) or is_out_of_memory(error)
    return not is_expected and not os.environ.get(STRICT)


def compile_findings(
    given: DatedInput, explained: Explained, pack: RulePack, options: Options, entries: Sequence[AcceptEntry]
) -> Case:
    """Return a case without incidents. Raises UsageError if the options name an unknown guest."""
    verdicts, history, timeline, _ = explained
    options = replace(options, at=None, outages=(), ended=None)
    case = compile_case(given.sources, given.names, timeline, history, verdicts, (), options, pack.sha256)
    since, _ = timeline.window
    case = drop_earlier_matters(case, since)
    # Any failure may be part of an outage, which cannot be accepted. That is not the fault of its entry.
    with warnings.catch_warnings(action="ignore", category=AcceptWarning):
        case = accept_findings(case, entries, {finding.id for finding in case.findings})
    return case if options.guest is None else _focus_on_guest(case, options.guest)


def _focus_on_guest(case: Case, given: str) -> Case:
    """Return the case about one guest. All findings count, because nothing has decided which of them affected it."""
    from pveforensics.incidents.one_guest.lookup import find_guest  # noqa: PLC0415 - Few runs need it.

    guest = find_guest(case, given)
    name = case.history.guest_names.get(guest, "")
    focus = GuestStory(guest, name, findings=tuple(finding.id for finding in case.findings))
    return replace(case, guest_story=focus, options=replace(case.options, guest=guest))


def tell_findings(case: Case, error: Exception) -> Case:
    """Return the case with an unknown status, and with cautions as its only advice."""
    # The message of the error is left out, because it can quote a secret or a name that no redaction knows.
    bug = f"{type(error).__name__} in {place_of_error(error)}"
    case = replace(
        case, findings=tuple(replace(finding, remedies=tuple(_cautions_of(finding))) for finding in case.findings)
    )
    worst_first = sorted(case.counted_findings, key=_weight, reverse=True)
    end = max((end for node in case.nodes for _, end in node.coverage), default=None)
    summary = Summary(
        headline=_HEADLINE,
        severity=worst_first[0].criticality if worst_first else Criticality.INFO,
        findings=tuple(finding.id for finding in worst_first[:_MOST_WITH_LOGS]),
        at=end,
        clock=find_wall_clock(case.nodes),
        node_count=len(case.nodes),
        facts=(*_name_worst(worst_first), KeyFact(ERROR_TOPIC, f"Please report this bug ({bug}).")),
    )
    at_end = AtEnd(end, statement=_LOSS, detail=_DATA_WARNING if any(map(_endangers_data, case.findings)) else "")
    case = replace(case, summary=summary, at_end=at_end, steps=tuple(_list_cautions(case.findings)), repairs=())
    return _mark_incomplete(case, f"the incidents and repairs were left out after {bug}")


def reduce_report(document: schema.Document, error: Exception) -> schema.Document:
    """Return a report that could not be rendered with its findings alone, and with the logs of its leading incident."""
    case = tell_findings(restore_case(document), error)
    of_lead = [excerpt for excerpt in document.log_excerpts if excerpt.incident == document.summary.incident]
    findings = [
        replace(finding, remedies=list(filter(_is_stored_caution, finding.remedies))) for finding in document.findings
    ]
    return replace(
        replace_summary(replace(document, findings=findings), case),
        complete=False,
        not_read=list(case.not_read),
        log_excerpts=[replace(excerpt, incident=NO_INCIDENT) for excerpt in of_lead],
        annotations=[replace(note, incident=None) for note in document.annotations],
        incidents=[],
        impact=[],
        downtimes=[],
        outages=[],
        reported=[],
        metrics=[],
        next_failure=None,
    )


def _is_stored_caution(remedy: schema.Remedy) -> bool:
    return remedy.step == "hold" and not remedy.command


def admit_lesser_errors(case: Case) -> Case:
    """Return the case as incomplete if a part that the rest can do without has failed, such as a tracker or a rule."""
    if not any(map(is_note_of_error, case.notes)):
        return case
    return _mark_incomplete(case, "part of the analysis was left out, as the notes of the report describe")


def _mark_incomplete(case: Case, loss: str) -> Case:
    bundle = next((info.name for info in case.bundles), "bundle")
    return replace(case, not_read=(NotRead(bundle, f"{INTERNAL_ERROR}{loss}"), *case.not_read))


def _weight(finding: Finding) -> tuple[int, int]:
    time = finding.start or finding.end
    return finding.criticality.rank, time.us if time else 0


def _name_worst(worst_first: Sequence[Finding]) -> Iterator[KeyFact]:
    """Yield the key fact with the first titles. An empty list yields nothing, because it would read as an all-clear."""
    if not worst_first:
        return
    named = worst_first[:_MOST_NAMED]
    omitted = len(worst_first) - len(named)
    more = f"The report lists {count_words(omitted, 'more finding')}." if omitted else ""
    yield KeyFact("findings", " ".join(map(_dated_title, named)), more, tuple(finding.id for finding in named))


def _dated_title(finding: Finding) -> str:
    start = finding.start
    when = f" ({start.meaning.preposition} {start.utc_words()})" if start else ""
    return f"{name_guests(finding.title).rstrip('.')}{when}."


def _cautions_of(finding: Finding) -> Iterator[Remedy]:
    """Yield what not to do. Any other remedy is safe only after it was checked against the state and the whole plan."""
    if warning := _warn_about_replication(finding):
        yield Remedy(f"{warning} The next sync can overwrite that data", "hold", haste="overwritten")
    for remedy in finding.remedies:
        is_conditional = remedy.cause or remedy.requires or remedy.follows_check
        if remedy.step == "hold" and not remedy.command and not is_conditional:
            yield remedy


def _warn_about_replication(finding: Finding) -> str:
    """Return the warning that the rules leave to the repair that saves the data, or an empty string."""
    if finding.class_ == "replication_divergence" or finding.rule in OWN_DATA_RULES:
        guests = join_names([guest_label(guest) for guest in finding.guests], None) or "the affected guests"
        return f"Do not migrate or replicate {guests} until you know which node has the newest data."
    if finding.class_ in ("fencing", "node_lost") and finding.end is None:
        return "If HA recovers a guest from a replica, do not let its job run until you have saved the old node's data."
    return ""


def _endangers_data(finding: Finding) -> bool:
    """Return whether a finding that has only its cautions left is about damaged or endangered data."""
    has_caution_on_replica = finding.class_ == "ha_replication_mismatch" and bool(finding.remedies)
    has_urgent_caution = any(remedy.haste in DATA_AT_RISK for remedy in finding.remedies)
    return finding.traits.harm in _HARMS_TO_DATA or has_caution_on_replica or has_urgent_caution


def _list_cautions(findings: Sequence[Finding]) -> Iterator[AdvisedStep]:
    """Yield each caution once. Those about data and of the worst findings are at the top of the report, in this order."""
    in_order = sorted(findings, key=lambda finding: (_endangers_data(finding), _weight(finding)), reverse=True)
    by_caution = group_by_key((remedy, finding) for finding in in_order for remedy in finding.remedies)
    for caution, reasons in by_caution.items():
        is_urgent = _endangers_data(reasons[0]) or reasons[0].criticality is Criticality.CATASTROPHIC
        ids = tuple(finding.id for finding in reasons)
        yield AdvisedStep(caution, caution.haste or "cause", ids, immediate=is_urgent, purpose=Purpose.NOW)
