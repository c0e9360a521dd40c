"""Derives the keys that a report lacks, because an earlier release wrote it or because its case was made by hand."""

import functools
from collections.abc import Mapping

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.findings.counting import choose_head, kind_of_rule
from pveforensics.findings.subjects import subject_from_lists
from pveforensics.model import Criticality, FindingKind
from pveforensics.rulepack import load_pack

_RANKS = {level.value: level.rank for level in Criticality}


def add_missing_keys(document: schema.Document, *, has_kinds: bool) -> schema.Document:
    """Return the report with the subject and kind of each finding, and with the head of each incident."""
    findings = [each if each.subject else replace(each, subject=subject_from_lists(each)) for each in document.findings]
    if not has_kinds:
        findings = [replace(each, kind=_kind_of_finding(each).value) for each in findings]
    ranks = {each.id: _RANKS.get(each.criticality, 0) for each in findings}
    incidents = [
        replace(each, head=each.head or choose_head(each.root, each.findings, each.links, ranks))
        for each in document.incidents
    ]
    return replace(document, findings=findings, incidents=incidents)


def _kind_of_finding(finding: schema.Finding) -> FindingKind:
    """Return the kind that the finding's rule has today, so that old and new reports agree. Else the class decides."""
    by_class = FindingKind.STATE if finding.class_ == "misconfiguration" else FindingKind.EVENT
    return _kinds_of_shipped_rules().get(finding.rule, by_class)


@functools.cache
def _kinds_of_shipped_rules() -> Mapping[str, FindingKind]:
    return {rule.id: kind_of_rule(rule) for rule in load_pack(examples=False).rules}
