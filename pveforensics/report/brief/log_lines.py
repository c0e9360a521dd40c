"""Selects the few log lines of a brief, and leaves out those parts of them that say nothing to its reader."""

from collections.abc import Iterable, Sequence
from pathlib import PurePosixPath

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import LIKELY, NarrativeRole, NarrativeTopic
from pveforensics.report.brief.privacy import Anonymizer
from pveforensics.report.clock import ReportClock
from pveforensics.report.content import ReportContent
from pveforensics.report.phrases import time_us
from pveforensics.report.safe_text import shorten
from pveforensics.rulepack.reasons import is_specific, is_trouble, shorten_command
from pveforensics.timebase import DAY, MINUTE, SECOND, Instant

_MOST_LINES = 3
_LONGEST_LINE = 360
_END_OF_MESSAGE = 24
"""Lines that end in this many equal characters are one message, as several logs or repeats have it."""
_WITHOUT_CAUSE = (NarrativeTopic.DETAIL, NarrativeTopic.PRELUDE)
_OF_TASKS = ("task_failure", "ha_failure")
_TASK_FOLDER = "/pve/tasks/"
_GUEST_CONFIGURATION = LazyPattern(r"/(?:qemu-server|lxc)/\d+\.conf$")
_ROUTINE = LazyPattern(
    r"Accepted publickey |Consumed .* CPU time|Cluster Engine \S+ starting up|: job errors$|: Source \S+ offline$"
)
"""These lines date an event, but show no fault. The result of a job only says that one of its guests failed."""
_SUCCESS = LazyPattern(r"(?:end task \S+|^TASK) OK$")
_FAULTY_STATE = LazyPattern(r"\b(?:crash|dead|DEGRADED|DOWN|DROP|FAULTED|frozen|stopped|SUSPENDED|UNAVAIL)\b|\b100%")
_STATUS_RECORD = "pve-vm-"
_TIME_OF_DAY = LazyPattern(r"(?<![\d:])\d\d:\d\d(?=:\d\d)")
_TASK_ID = LazyPattern(r"(?<=UPID:)[\w.-]+(?::[0-9A-F]{8,9}){3}(?=:)")
_SUDO_CONTEXT = LazyPattern(r"(?:TTY|PWD)=.*?(?= ; COMMAND=)")
_SSH_OPTIONS = LazyPattern(r"(?<=/ssh )-e none(?: -o '[^']*')+ \S+(?: --)?")
_PERL_LOCATION = LazyPattern(r"(?<!error) at /usr/share/perl5/\S+ line \d+\.$")


_Lines = Sequence[schema.Evidence]


def find_proofs(
    report: ReportContent, incident: schema.IncidentSummary, recovery: Instant | None, private: Anonymizer
) -> list[_Lines]:
    """Return the lines that could prove the cause, the main failure and the recovery, each with the best first.

    The line of a recovery is never the only one, because it would pass for the proof of the headline.
    """
    of_recovery = _prove_recovery(report, incident, recovery) if recovery else []
    of_failure = [line for line in _prove_failure(report, incident) if line not in of_recovery]
    claims = (*_prove_cause(report, incident, of_failure), of_failure)
    cited = [[line for line in lines if line not in of_recovery] for lines in claims]
    of_faults = [_select_logged(report, lines) for lines in cited]
    if not any(of_faults):
        of_faults = [[row for row in rows if _stands_alone(report, row)] for rows in cited]
    if not any(of_faults):
        return [[line for line in _find_signs(report, incident, private) if line not in of_recovery]]
    return [*of_faults, _select_logged(report, of_recovery)]


def _find_signs(report: ReportContent, incident: schema.IncidentSummary, private: Anonymizer) -> _Lines:
    """Return what shows a failure whose proof has no error: a warning beside it, or else the proof if nothing is hidden."""
    cited = _select_logged(report, _lines_of(report, report.look_up([incident.head])))
    warnings = [line for line in cited if is_trouble(line.text) or " warning: " in line.text]
    verbatim = filter(_is_verbatim, _proof_of(report, incident.head))
    return warnings or [line for line in verbatim if private.log_line(line.text).split() == line.text.split()]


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
    events = [sentence for sentence in incident.narrative if sentence.topic not in _WITHOUT_CAUSE]
    of_opening = _lines_of(report, events[:1])
    shown = _select_logged(report, of_failure)[:1]
    if of_opening and (of_opening[0] in shown or _is_stop_of_guest(report, incident, of_opening[0])):
        of_opening = []
    origins = report.look_up([incident.cause.finding] if incident.cause.finding != incident.head else [])
    of_origin = [line for origin in origins for line in _proof_of(report, origin.id)]
    if shown:
        reasons = _find_reasons(report, incident, shown[0])
    else:
        reasons = _find_other_errors(report, incident, _lines_of(report, events))
    if not of_opening or events[0].topic == NarrativeTopic.FAILURE:
        return [[*reasons, *of_opening, *of_origin] if shown else [*of_opening, *of_origin, *reasons]]
    is_origin = of_opening[0] in _lines_of(report, origins)
    return [of_opening] if is_origin else [of_opening, [*of_origin, *reasons]]


def _find_other_errors(report: ReportContent, incident: schema.IncidentSummary, lines: _Lines) -> _Lines:
    """Return the known errors of a story whose main failure logged nothing. Those of a lost quorum only follow it."""
    findings = report.look_up([key for role in incident.roles for key in role.findings])
    of_quorum = _lines_of(report, (finding for finding in findings if finding.class_ == "quorum_loss"))
    return [line for line in lines if _has_timestamp(line) and is_specific(line.text) and line not in of_quorum]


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


def _lines_of(
    report: ReportContent,
    claims: Iterable[schema.NarrativeSentence | schema.OutageRow | schema.Finding | schema.Reason],
) -> _Lines:
    return [report.doc.evidence[key] for claim in claims for key in claim.evidence if key in report.doc.evidence]


def _proof_of(report: ReportContent, finding_id: str) -> _Lines:
    return [report.doc.evidence[key] for finding in report.look_up([finding_id]) for key in report.proof_of(finding)]


def _prove_recovery(report: ReportContent, incident: schema.IncidentSummary, recovery: Instant) -> _Lines:
    """Return the lines from the time of the recovery. An outage whose end is only inferred has none."""
    sentences = (sentence for sentence in incident.narrative if sentence.role == NarrativeRole.RECOVERY)
    ended = (row for row in report.outages_of(incident.incident) if time_us(row.end) == recovery.us)
    lines = (*reversed(_lines_of(report, ended)), *_lines_of(report, sentences))
    return [line for line in lines if _is_at(line, recovery.us, report)]


def _select_logged(report: ReportContent, lines: _Lines) -> _Lines:
    return [line for line in lines if _is_logged(report, line) and _is_quotable(line)]


def _is_logged(report: ReportContent, line: schema.Evidence) -> bool:
    return _TASK_FOLDER in line.path or (bool(line.written) and line.path in report.log_paths)


def _stands_alone(report: ReportContent, row: schema.Evidence) -> bool:
    """Return whether an undated line means something without its heading. Others are cited for what their file lacks."""
    if not _is_quotable(row):
        return False
    if _GUEST_CONFIGURATION.search(row.path):
        return ",ip=" not in row.text  # The brief hides the address that it is about.
    return row.path in report.log_paths or is_trouble(row.text) or bool(_FAULTY_STATE.search(row.text))


def _is_at(line: schema.Evidence, us: int, report: ReportContent) -> bool:
    """Return whether a line was written at a time of the common clock."""
    written_us = _common_time_us(report, line)
    return written_us is not None and abs(written_us - us) <= SECOND


def _common_time_us(report: ReportContent, line: schema.Evidence) -> int | None:
    offset_s = next((node.clock_offset_s for node in report.doc.nodes if node.name == line.node), 0)
    own_us = time_us(line.at)
    return None if own_us is None else own_us - round(offset_s * SECOND)


def select_lines(proofs: Iterable[_Lines], private: Anonymizer) -> list[schema.Evidence]:
    """Return one line of each of the first proofs in order of time, with its text as the brief shows it."""
    by_message: dict[str, schema.Evidence] = {}
    for lines in proofs:
        shown = (replace(line, text=_abridge(private.log_line(line.text))) for line in lines)
        if best := next((line for line in shown if line.text), None):
            message = best.text[-_END_OF_MESSAGE:]
            # The list of tasks has the same errors as the journal, but without a readable time.
            by_message[message] = max(by_message.get(message, best), best, key=_has_timestamp)
    return sorted(list(by_message.values())[:_MOST_LINES], key=_place_in_time)


def _place_in_time(line: schema.Evidence) -> str:
    """Return the key that orders lines. A row of command output has the time of the collection, but shows the failure."""
    is_row = not line.written and _TASK_FOLDER not in line.path
    return "" if is_row else line.at or ""


def label_line(line: schema.Evidence, report: ReportContent, clock: ReportClock, private: Anonymizer) -> str:
    """Return what a line does not say about itself: its node, the file of a row, and its time on this page."""
    node = "" if line.node in line.text else line.node
    file_name = private.log_line(PurePosixPath(line.path).name)
    note = _describe_time(line, report, clock) if _is_logged(report, line) else file_name
    return f"{', '.join(filter(None, (node, note)))}:" if note else node


def _describe_time(line: schema.Evidence, report: ReportContent, clock: ReportClock) -> str:
    """Return the time of a line that shows another one, so that it is not taken for part of another incident."""
    own_us, true_us = time_us(line.at), _common_time_us(report, line)
    shown = _TIME_OF_DAY.search(line.written)
    if own_us is None or true_us is None or shown is None:
        return ""
    stamp_us = time_us(line.written) or own_us
    if abs(stamp_us - own_us) > DAY or abs(own_us - true_us) >= MINUTE:
        return f"{clock.with_zone(true_us)} (the clock was wrong)"
    return "" if shown[0] == clock.time(own_us) else clock.with_zone(true_us)


def _has_timestamp(line: schema.Evidence) -> bool:
    return _TIME_OF_DAY.search(line.written) is not None


def _is_quotable(line: schema.Evidence) -> bool:
    return _is_verbatim(line) and not _ROUTINE.search(line.text)


def _is_verbatim(line: schema.Evidence) -> bool:
    """Return False for a text that was derived from a file, and for a record of numbers that only a program reads."""
    return not line.derived and not line.text.startswith(_STATUS_RECORD)


def _abridge(text: str) -> str:
    """Return a line without what only a developer needs. If it is still too long, its command gives way to its error."""
    for needless in (_TASK_ID, _SUDO_CONTEXT, _SSH_OPTIONS):
        text = needless.sub("…", text)
    text = _PERL_LOCATION.sub(" …", text)
    return text if len(text) <= _LONGEST_LINE else shorten(shorten_command(text), _LONGEST_LINE)
