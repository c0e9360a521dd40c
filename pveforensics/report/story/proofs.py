"""Selects the log lines that prove the cause, the failure and the recovery of a story."""

from collections.abc import Iterable, Sequence
from enum import StrEnum

from pveforensics.case import schema
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import LIKELY
from pveforensics.model.sequence import RowKind, RowMark
from pveforensics.report.content import ReportContent
from pveforensics.report.phrases import time_us
from pveforensics.report.story.viewpoint import Viewpoint
from pveforensics.rulepack.reasons import is_specific, is_trouble
from pveforensics.timebase import SECOND

_OF_TASKS = ("task_failure", "ha_failure")
TASK_FOLDER = "/pve/tasks/"
_GUEST_CONFIGURATION = LazyPattern(r"/(?:qemu-server|lxc)/\d+\.conf$")
_ROUTINE = LazyPattern(
    r"Accepted publickey |Consumed .* CPU time|Cluster Engine \S+ starting up|: job errors$|: Source \S+ offline$"
)
"""These lines date an event, but show no fault. The result of a job only says that one of its guests failed."""
_SUCCESS = LazyPattern(r"(?:end task \S+|^TASK|: (?:1 )?[0-9A-F]{8}) OK$")
_FAULTY_STATE = LazyPattern(r"\b(?:crash|dead|DEGRADED|DOWN|DROP|FAULTED|frozen|stopped|SUSPENDED|UNAVAIL)\b|\b100%")
_STATUS_RECORD = "pve-vm-"
TIME_OF_DAY = LazyPattern(r"(?<![\d:])\d\d:\d\d(?=:\d\d)")


_Lines = Sequence[schema.Evidence]
_Rows = Sequence[schema.SequenceRow]
_Claim = schema.SequenceRow | schema.OutageRow | schema.Finding | schema.Reason


class ProvenClaim(StrEnum):
    """What a line shows."""

    CAUSE = "cause"
    FAILURE = "failure"
    RECOVERY = "recovery"
    SIGN = "sign"
    """The line dates the failure without being an error, so it means something only if it is shown whole."""


def find_proofs(view: Viewpoint) -> list[schema.StoryProof]:
    """Return the lines that could prove each claim, the best first.

    The line of a recovery is never the only one, because it would pass for the proof of the headline.
    """
    if not view.has_proof:
        return []
    report, incident = view.report, view.incident
    of_outcome = incident.lines.outcome if view.has_recovered else ()
    of_recovery = [report.doc.evidence[key] for key in of_outcome if key in report.doc.evidence]
    keys = report.keys_of_lines
    return [
        schema.StoryProof(claim=claim.value, evidence=list(dict.fromkeys(keys[line] for line in lines)))
        for claim, lines in _sort_by_claim(report, incident, of_recovery)
        if lines
    ]


def best_lines(story: schema.Story) -> list[str]:
    """Return the best line for each claim of a story."""
    return list(dict.fromkeys(key for proof in story.proofs for key in proof.evidence[:1]))


def _sort_by_claim(
    report: ReportContent, incident: schema.IncidentSummary, of_recovery: _Lines
) -> list[tuple[ProvenClaim, _Lines]]:
    def without_recovery(lines: _Lines) -> _Lines:
        return [line for line in lines if line not in of_recovery]

    of_failure = without_recovery(_prove_failure(report, incident))
    cited = [*map(without_recovery, _prove_cause(report, incident, of_failure)), of_failure]
    of_faults = [_select_logged(report, lines) for lines in cited]
    if not any(of_faults):
        of_faults = [[row for row in rows if _stands_alone(report, row)] for rows in cited]
    if not any(of_faults):
        claim, signs = _find_signs(report, incident)
        return [(claim, without_recovery(signs))]
    causes = [(ProvenClaim.CAUSE, lines) for lines in of_faults[:-1]]
    return [*causes, (ProvenClaim.FAILURE, of_faults[-1]), (ProvenClaim.RECOVERY, _select_logged(report, of_recovery))]


def _find_signs(report: ReportContent, incident: schema.IncidentSummary) -> tuple[ProvenClaim, _Lines]:
    """Return what shows a failure whose proof has no error: a warning beside it, or else that proof."""
    cited = _select_logged(report, _lines_of(report, report.look_up([incident.head])))
    if warnings := [line for line in cited if is_trouble(line.text) or " warning: " in line.text]:
        return ProvenClaim.FAILURE, warnings
    return ProvenClaim.SIGN, list(filter(_is_verbatim, _proof_of(report, incident.head)))


def _prove_failure(report: ReportContent, incident: schema.IncidentSummary) -> _Lines:
    """Return the lines of the main failure. After a routine one that dates its start, others can be of its end."""
    lines = _proof_of(report, incident.head)
    failed_tasks = [head for head in report.look_up([incident.head]) if head.class_ == "task_failure"]
    if failed_tasks and lines and _SUCCESS.search(lines[0].text):
        # A task can end with OK although one of its steps failed.
        return [line for line in _lines_of(report, failed_tasks) if is_trouble(line.text)]
    return [line for line in lines if is_trouble(line.text)] if lines and _ROUTINE.search(lines[0].text) else lines


def _prove_cause(report: ReportContent, incident: schema.IncidentSummary, of_failure: _Lines) -> list[_Lines]:
    """Return the lines of what began the outage, and those that say why it failed. Often, these are the same."""
    shown = _select_logged(report, of_failure)[:1]
    rows = report.sequences.get(incident.incident, schema.EventSequence()).rows
    events = _find_failures(report, incident, rows)
    triggers = [row for row in rows if row.mark == RowMark.TRIGGER]
    # A task can end with OK although one of its steps failed.
    of_event = [line for line in _lines_of(report, events[:1]) if not _SUCCESS.search(line.text)]
    of_opening = _lines_of(report, triggers[:1]) or of_event
    if of_opening and (of_opening[0] in shown or _is_stop_of_guest(report, incident, of_opening[0])):
        of_opening = []
    origin_ids = list({incident.cause.finding} - {incident.head})
    origins, of_origin = report.look_up(origin_ids), _proof_of(report, *origin_ids)
    if shown:
        reasons = _find_reasons(report, incident, shown[0])
    else:
        reasons = _find_other_errors(report, incident, _lines_of(report, events))
    if not of_opening or not (triggers or origins):
        return [[*reasons, *of_opening, *of_origin] if shown else [*of_opening, *of_origin, *reasons]]
    is_origin = of_opening[0] in _select_logged(report, _lines_of(report, origins))
    return [of_opening] if is_origin else [of_opening, [*of_origin, *reasons]]


def _find_failures(report: ReportContent, incident: schema.IncidentSummary, rows: _Rows) -> list[_Claim]:
    """Return the failures of a list. A crash replaces its row, whose last line of the node is no cause."""
    heads = report.look_up([incident.head])
    crashes = {key: head for head in heads if head.class_ == "unclean_boot" for key in head.evidence}
    failures = (row for row in rows if row.kind == RowKind.FAILURE)
    return [next(filter(None, map(crashes.get, row.evidence)), row) for row in failures]


def _find_other_errors(report: ReportContent, incident: schema.IncidentSummary, lines: _Lines) -> _Lines:
    """Return the known errors of a story whose main failure logged nothing. Those of a lost quorum only follow it."""
    findings = report.look_up([key for role in incident.roles for key in role.findings])
    of_quorum = _lines_of(report, (finding for finding in findings if finding.class_ == "quorum_loss"))
    return [line for line in lines if has_timestamp(line) and is_specific(line.text) and line not in of_quorum]


def _is_stop_of_guest(report: ReportContent, incident: schema.IncidentSummary, line: schema.Evidence) -> bool:
    """Return whether a line only shows that a guest was stopped, as before a start that then failed."""
    of_guests = (row for row in report.outages_of(incident.incident) if row.subject.startswith(("vm:", "ct:")))
    downtimes = (row for row in of_guests if row.effect == "down")
    of_findings = report.look_up([incident.head, incident.cause.finding])
    is_of_fault = is_trouble(line.text) or line in _lines_of(report, of_findings)
    return not is_of_fault and line in _lines_of(report, downtimes)


def _find_reasons(report: ReportContent, incident: schema.IncidentSummary, shown: schema.Evidence) -> _Lines:
    """Return the known errors of a failed task, or the lines that speak for the likely cause of a failed service.

    They add nothing if the line that is already shown has a known cause.
    """
    heads = report.look_up([incident.head])
    of_tasks = _lines_of(report, (head for head in heads if head.class_ in _OF_TASKS))
    causes = (cause for head in heads if head.class_ == "service_failure" for cause in head.causes)
    reasons = (reason for cause in causes if cause.confidence >= LIKELY for reason in cause.reasons)
    lines = [*(line for line in of_tasks if is_specific(line.text)), *_lines_of(report, reasons)]
    # The table of errors is slow to load, so it is asked only if the answer matters.
    return [] if lines and is_specific(shown.text) else lines


def _lines_of(report: ReportContent, claims: Iterable[_Claim]) -> _Lines:
    return [report.doc.evidence[key] for claim in claims for key in claim.evidence if key in report.doc.evidence]


def _proof_of(report: ReportContent, *ids: str) -> _Lines:
    return [report.doc.evidence[key] for finding in report.look_up(ids) for key in report.proof_of(finding)]


def _select_logged(report: ReportContent, lines: _Lines) -> _Lines:
    return [line for line in lines if is_logged(report, line) and is_quotable(line)]


def is_logged(report: ReportContent, line: schema.Evidence) -> bool:
    """Return whether a line is from a log, as opposed to command output or a configuration file."""
    return TASK_FOLDER in line.path or (bool(line.written) and line.path in report.log_paths)


def _stands_alone(report: ReportContent, row: schema.Evidence) -> bool:
    """Return whether an undated line means something without its heading. Others are cited for what their file lacks."""
    if not is_quotable(row):
        return False
    if _GUEST_CONFIGURATION.search(row.path):
        return ",ip=" not in row.text  # The brief hides the address that it is about.
    return row.path in report.log_paths or is_trouble(row.text) or bool(_FAULTY_STATE.search(row.text))


def common_time_us(report: ReportContent, line: schema.Evidence) -> int | None:
    """Return when a line was written, on the common clock."""
    offset_s = next((node.clock_offset_s for node in report.doc.nodes if node.name == line.node), 0)
    own_us = time_us(line.at)
    return None if own_us is None else own_us - round(offset_s * SECOND)


def has_timestamp(line: schema.Evidence) -> bool:
    """Return whether a line has a time of day that people can read."""
    return TIME_OF_DAY.search(line.written) is not None


def is_quotable(line: schema.Evidence) -> bool:
    """Return whether a line shows something to a reader, as opposed to merely dating an event."""
    return _is_verbatim(line) and not _ROUTINE.search(line.text)


def _is_verbatim(line: schema.Evidence) -> bool:
    """Return False for a text that was derived from a file, and for a record of numbers that only a program reads."""
    return not line.derived and not line.text.startswith(_STATUS_RECORD)
