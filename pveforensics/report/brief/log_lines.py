"""Selects the few log lines of a brief, and leaves out those parts of them that say nothing to its reader."""

from collections.abc import Collection, Iterable, Sequence

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import NarrativeRole, NarrativeTopic
from pveforensics.report.brief.privacy import Anonymizer
from pveforensics.report.content import ReportContent
from pveforensics.report.phrases import time_us
from pveforensics.report.safe_text import shorten
from pveforensics.rulepack.reasons import shorten_command
from pveforensics.timebase import DAY, SECOND, Instant

_LONGEST_LINE = 320
_END_OF_MESSAGE = 24
"""Lines that end in this many equal characters are one message, as several logs or repeats have it."""
_WITHOUT_CAUSE = (NarrativeTopic.DETAIL, NarrativeTopic.PRELUDE)
_TASK_FOLDER = "/pve/tasks/"
_TASK_ID = LazyPattern(r"(?<=UPID:)[\w.-]+(?::[0-9A-F]{8,9}){3}(?=:)")
_SUDO_CONTEXT = LazyPattern(r"(?:TTY|PWD)=.*?(?= ; COMMAND=)")


_Lines = Sequence[schema.Evidence]


def find_proofs(report: ReportContent, incident: schema.IncidentSummary, recovery: Instant | None) -> list[_Lines]:
    """Return the lines that could prove the cause, the main failure and the recovery, each with the best first."""
    opening = [sentence for sentence in incident.narrative if sentence.topic not in _WITHOUT_CAUSE][:1]
    of_cause = [*_lines_of(report, opening), *_proof_of(report, incident.cause.finding)]
    of_recovery = _prove_recovery(report, incident, recovery) if recovery else []
    of_faults = (
        [line for line in lines if line not in of_recovery] for lines in (of_cause, _proof_of(report, incident.head))
    )
    return _prefer_logs([*of_faults, of_recovery], report.log_paths)


def _lines_of(report: ReportContent, claims: Iterable[schema.NarrativeSentence | schema.OutageRow]) -> _Lines:
    return [report.doc.evidence[key] for claim in claims for key in claim.evidence if key in report.doc.evidence]


def _proof_of(report: ReportContent, finding_id: str) -> _Lines:
    return [report.doc.evidence[key] for finding in report.look_up([finding_id]) for key in report.proof_of(finding)]


def _prove_recovery(report: ReportContent, incident: schema.IncidentSummary, recovery: Instant) -> _Lines:
    """Return the lines from the time of the recovery. An outage whose end is only inferred has none."""
    sentences = (sentence for sentence in incident.narrative if sentence.role == NarrativeRole.RECOVERY)
    ended = (row for row in report.outages_of(incident.incident) if time_us(row.end) == recovery.us)
    lines = (*reversed(_lines_of(report, ended)), *_lines_of(report, sentences))
    return [line for line in lines if _is_at(line, recovery.us, report)]


def _prefer_logs(proofs: list[_Lines], logs: Collection[str]) -> list[_Lines]:
    """Leave out the rows of command output, which mean little without their heading, unless nothing else is cited."""

    def is_logged(line: schema.Evidence) -> bool:
        return _TASK_FOLDER in line.path or (bool(line.written) and line.path in logs)

    logged: list[_Lines] = [list(filter(is_logged, lines)) for lines in proofs]
    return logged if any(logged) else proofs


def _is_at(line: schema.Evidence, us: int, report: ReportContent) -> bool:
    """Return whether a line was written at a time of the common clock."""
    offset_s = next((node.clock_offset_s for node in report.doc.nodes if node.name == line.node), 0)
    written_us = time_us(line.at)
    return written_us is not None and abs(written_us - offset_s * SECOND - us) <= SECOND


def select_lines(proofs: Iterable[_Lines], private: Anonymizer) -> list[schema.Evidence]:
    """Return one line of each proof in order of time, with its text as the brief shows it."""
    by_message: dict[str, schema.Evidence] = {}
    for lines in proofs:
        shown = (replace(line, text=_abridge(private.log_line(line.text))) for line in filter(_is_quotable, lines))
        if best := next((line for line in shown if line.text), None):
            by_message.setdefault(best.text[-_END_OF_MESSAGE:], best)
    return sorted(by_message.values(), key=lambda line: line.at or "")


def label_line(line: schema.Evidence) -> str:
    """Return a note with the node of a line and any error in its date, so that it is not taken for another incident."""
    labels = [] if line.node in line.text else [line.node]
    written_us, true_us = time_us(line.written), time_us(line.at)
    if written_us and true_us and abs(written_us - true_us) > DAY:
        labels.append("Clock was wrong:")
    return ". ".join(labels)


def _is_quotable(line: schema.Evidence) -> bool:
    """Return False for a derived text, and for the result of a job, which only says that one of its guests failed."""
    return not line.derived and not line.text.endswith(": job errors")


def _abridge(text: str) -> str:
    """Return a line without the numbers of its task, the directory of its user and the middle of a long command."""
    text = _SUDO_CONTEXT.sub("…", _TASK_ID.sub("…", text))
    return shorten(shorten_command(text), _LONGEST_LINE)
