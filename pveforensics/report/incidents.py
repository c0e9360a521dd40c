"""The option that selects an incident, and its findings as the outputs show them."""

from collections.abc import Sequence
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.incidents.causes.certainty import is_claimed
from pveforensics.incidents.causes.root_cause import cause_name
from pveforensics.incidents.failures import confidence_word
from pveforensics.model import CONFIRMED, join_names
from pveforensics.model.wording import sort_names
from pveforensics.report.content import ReportContent
from pveforensics.report.labels import CLASSES, ROLES, label_of
from pveforensics.report.phrases import time_us
from pveforensics.report.rerun_commands import option_time
from pveforensics.timebase import SECOND, rfc3339

_MOST_EQUALS = 12
_MOST_LINES = 12


def at_option(incident: schema.IncidentSummary, report: ReportContent) -> str:
    """Return the value of `--at` that makes an incident lead, or nothing if no time does."""
    us = report.own_times.get(incident.incident)
    if us is None:
        return ""
    return rfc3339(us) if us % SECOND else option_time(us)


class WeighedCause(NamedTuple):
    """A cause that is at least possible, with the reasons for and against it."""

    name: str
    confidence: str
    reasons_for: list[schema.Reason]
    reasons_against: list[schema.Reason]
    decided_by: str


class Card:
    """A finding that also represents similar ones. `open_lines` of its log lines are shown without expanding it."""

    def __init__(self, report: ReportContent, role: str, group: Sequence[schema.Finding], open_lines: int) -> None:
        self.finding, *equals = group
        self.ids = [each.id for each in group]
        self.equals = equals[:_MOST_EQUALS]
        self.equals_left_out = len(equals) - len(self.equals)
        self.equal_nodes = join_names(sort_names({node for each in equals for node in each.nodes} - {UNKNOWN_NODE}))
        self.role = label_of(ROLES, role) if role else label_of(CLASSES, self.finding.class_)
        self.ongoing = report.ongoing.intersection(self.ids)
        repairs = {repair.anchor: repair for key in self.ids for repair in report.repairs_by_finding.get(key, ())}
        self.repairs = list(repairs.values())[:_MOST_EQUALS]
        self.near = time_us(self.finding.start)
        self.confidence = confidence_word(self.finding.confidence)
        proof = report.proof_of(self.finding)
        self.lines = proof[:open_lines]
        cited = [*proof, *(key for each in self.equals for key in report.proof_of(each)[:1]), *self.finding.evidence]
        others = [key for key in dict.fromkeys(cited) if key in report.doc.evidence and key not in self.lines]
        self.folded_lines = others[:_MOST_LINES]

    @property
    def causes(self) -> list[WeighedCause]:
        """Return the causes that are at least possible and do not just restate the finding."""
        class_ = self.finding.class_
        return [_weigh(each) for each in self.finding.causes if is_claimed(each.cause, each.confidence, class_)]

    @property
    def manual(self) -> str:
        """Return the URL of the finding's section in the manual. Only HTTPS URLs are linked."""
        return self.finding.manual if self.finding.manual.startswith("https://") else ""


def _weigh(cause: schema.Cause) -> WeighedCause:
    """Return a cause for display, with its reasons divided into those for it and those against it."""
    # Circumstances that speak against a cause no longer matter once a line states it.
    against = [each for each in cause.reasons if each.weight < 0 and cause.confidence < CONFIRMED]
    return WeighedCause(
        name=cause_name(cause.cause),
        confidence=confidence_word(cause.confidence).capitalize(),
        reasons_for=[each for each in cause.reasons if each.weight > 0],
        reasons_against=against,
        decided_by=cause.decided_by,
    )
