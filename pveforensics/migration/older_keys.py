"""The keys that only earlier releases wrote, or that they lacked. None stands for a key that is missing."""

import functools
from collections.abc import Mapping
from typing import Any

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.case.twins import subject_from_lists
from pveforensics.findings.counting import choose_head, kind_of_rule
from pveforensics.model import FindingKind, YearSource
from pveforensics.model.basics import SEVERITY_RANKS
from pveforensics.model.incidents import FailureAge
from pveforensics.rulepack import load_pack

_YEAR_BASES = {
    "stated": YearSource.STATED,
    "unknown": YearSource.UNKNOWN,
    "--year": YearSource.OPTION,
    "file time": YearSource.FILE_TIME,
    "date in its name": YearSource.PATH,
    "after the kernel": YearSource.KERNEL_BUILD,
    "first year after": YearSource.EARLIER_DATES,
    "": YearSource.OTHER_DATES,
}
"""The source of a year, by the words in `year_basis`."""


class _OlderCause(Struct, frozen=True):
    conclusion: str | None = None


class _OlderStep(Struct, frozen=True):
    attempt: str = ""


class OlderSentence(Struct, frozen=True):
    """A sentence of the narrative that reports had up to 0.12.0. The earliest releases stored neither kind nor basis."""

    text: str = ""
    role: str = "unknown"
    topic: str = "by_role"
    kind: str = ""
    basis: str = "derived"
    evidence: list[str] = []
    in_list: bool = False


class OlderIncidentSummary(Struct, frozen=True):
    """An entry of `summary.incidents`."""

    incident: str
    impact: str = ""
    chart_label: str = ""
    opening: str = ""
    earlier: str = ""
    resolution: str = ""
    cause: _OlderCause = _OlderCause()
    response: list[_OlderStep] = []
    outcome: Any = None
    narrative: list[OlderSentence] | None = None


class _OlderText(Struct, frozen=True):
    """A part of the headline, another problem, or a row of the overview."""

    text: str = ""
    title: str = ""
    duration: str = ""
    effect: str = ""
    cause: str = ""
    pattern: str = ""


class _OlderOverview(Struct, frozen=True):
    rows: list[_OlderText] = []


class _OlderSummary(Struct, frozen=True):
    headline_parts: list[_OlderText] = []
    other_problems: list[_OlderText] = []
    overview: _OlderOverview = _OlderOverview()
    since_then: str = ""
    worse_outage: str = ""
    citations: Any = None
    without_cause: str | None = None
    narrative: list[OlderSentence] | None = None
    incidents: list[OlderIncidentSummary] = []


class _OlderEntry(Struct, frozen=True):
    """An incident, a finding, a repair or a node, each of which has one of these keys."""

    trigger: str = ""
    kind: Any = None
    requires: Any = None
    periods: Any = None


class OlderKeys(Struct, frozen=True):
    """What `schema.Document` does not keep of a stored report. All releases state the same schema version."""

    summary: _OlderSummary = _OlderSummary()
    incidents: list[_OlderEntry] = []
    findings: list[_OlderEntry] = []
    nodes: list[_OlderEntry] = []
    repairs: list[_OlderEntry] | None = None
    downtimes: Any = None
    outages: Any = None
    stories: Any = None
    pages: Any = None
    availability: Any = None
    sequences: Any = None


def without_nulls(stored: Mapping[str, Any]) -> dict[str, Any]:
    """Return a report that fits `OlderKeys` without the nulls that releases up to 0.11.0 wrote for missing parts."""

    def filled(part: Mapping[str, Any]) -> dict[str, Any]:
        return {key: value for key, value in part.items() if value is not None}

    summary = stored.get("summary", {})
    incidents = [filled(each) | {"cause": filled(each.get("cause", {}))} for each in summary.get("incidents", ())]
    return filled(stored) | {"summary": {**summary, "incidents": incidents}}


def add_missing_keys(document: schema.Document, older: OlderKeys) -> schema.Document:
    """Return the report with the keys of its findings, incidents and nodes that follow from their other keys."""
    findings = [each if each.subject else replace(each, subject=subject_from_lists(each)) for each in document.findings]
    if any(finding.kind is None for finding in older.findings):
        findings = [replace(each, kind=_kind_of_finding(each).value) for each in findings]
    ranks = {each.id: SEVERITY_RANKS.get(each.criticality, 0) for each in findings}
    incidents = [
        replace(_with_age(each), head=each.head or choose_head(each.root, each.findings, each.links, ranks))
        for each in document.incidents
    ]
    return replace(document, findings=findings, incidents=incidents, nodes=list(map(_with_year_source, document.nodes)))


def _with_age(incident: schema.Incident) -> schema.Incident:
    """Return an incident with its age. Reports of 0.7.0 mark every familiar incident as a known problem instead."""
    if incident.age:
        return incident
    age = FailureAge.OLD if incident.long_standing else FailureAge.SEEN_WORKING
    return replace(incident, age=age.value, is_familiar=incident.is_familiar or incident.long_standing)


def _with_year_source(node: schema.Node) -> schema.Node:
    if node.year_sources or not node.year_basis:
        return node
    source = next(source for phrase, source in _YEAR_BASES.items() if phrase in node.year_basis)
    return replace(node, year_sources=[source.value])


def _kind_of_finding(finding: schema.Finding) -> FindingKind:
    """Return the kind that the finding's rule has today, so that old and new reports agree. Else the class decides."""
    by_class = FindingKind.STATE if finding.class_ == "misconfiguration" else FindingKind.EVENT
    return _kinds_of_shipped_rules().get(finding.rule, by_class)


@functools.cache
def _kinds_of_shipped_rules() -> Mapping[str, FindingKind]:
    return {rule.id: kind_of_rule(rule) for rule in load_pack(examples=False).rules}
