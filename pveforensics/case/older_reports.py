"""Updates a report that an earlier release stored: the keys that it lacks, and its unchecked repairs."""

import functools
import re
from collections.abc import Collection, Iterator, Mapping, Sequence

import msgspec
from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.case.withdrawn_advice import note_for_repair, write_note
from pveforensics.common.grouping import only_name
from pveforensics.findings.counting import choose_head, kind_of_rule
from pveforensics.findings.subjects import CLUSTER
from pveforensics.model import Finding, FindingKind
from pveforensics.model.basics import SEVERITY_RANKS
from pveforensics.resources import read_table
from pveforensics.rulepack import load_pack

_ALWAYS_SAFE = "pvesr disable "


def add_missing_keys(document: schema.Document, *, has_kinds: bool) -> schema.Document:
    """Return the report with the subject and kind of each finding, and with the head of each incident."""
    findings = [each if each.subject else replace(each, subject=subject_from_lists(each)) for each in document.findings]
    if not has_kinds:
        findings = [replace(each, kind=_kind_of_finding(each).value) for each in findings]
    ranks = {each.id: SEVERITY_RANKS.get(each.criticality, 0) for each in findings}
    incidents = [
        replace(each, head=each.head or choose_head(each.root, each.findings, each.links, ranks))
        for each in document.incidents
    ]
    return replace(document, findings=findings, incidents=incidents)


def subject_from_lists(finding: Finding | schema.Finding) -> str:
    """Return the subject of a finding in a JSON report that has none, as far as its lists show it."""
    node = only_name(finding.nodes)
    if len(finding.jobs) == 1:
        return f"job:{finding.jobs[0]}"
    if len(finding.storages) == 1:
        return f"storage:{finding.storages[0]}@{node}".removesuffix("@")
    if len(finding.guests) == 1:
        return f"guest:{finding.guests[0]}"
    return f"node:{node}" if node else CLUSTER


def _kind_of_finding(finding: schema.Finding) -> FindingKind:
    """Return the kind that the finding's rule has today, so that old and new reports agree. Else the class decides."""
    by_class = FindingKind.STATE if finding.class_ == "misconfiguration" else FindingKind.EVENT
    return _kinds_of_shipped_rules().get(finding.rule, by_class)


@functools.cache
def _kinds_of_shipped_rules() -> Mapping[str, FindingKind]:
    return {rule.id: kind_of_rule(rule) for rule in load_pack(examples=False).rules}


class _RepairWithdrawal(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """An entry of unchecked_repairs.toml, which describes the fields."""

    before: str
    flaw: str
    pattern: str
    procedures: frozenset[str] = frozenset()
    beside: frozenset[str] = frozenset()

    def applies_to(self, repair: schema.Repair, contents: Collection[str]) -> bool:
        if self.procedures and repair.procedure not in self.procedures:
            return False
        if self.beside and self.beside.isdisjoint(contents):
            return False
        return any(re.search(self.pattern, step.command or step.text) for step in repair.steps)


def update_unchecked_repairs(document: schema.Document) -> schema.Document:
    """Return a report whose repairs state what they require. An older repair requires the one before it."""
    if not document.repairs or all(repair.requires is not None for repair in document.repairs):
        return document
    withdrawals = msgspec.convert(read_table(__file__, "unchecked_repairs.toml")["repair"], list[_RepairWithdrawal])
    contents = {repair.procedure for repair in document.repairs} | {event.kind for event in document.events}
    repairs: list[schema.Repair] = []
    notes = {}
    for stored in document.repairs:
        repair = replace(stored, requires=[earlier.id for earlier in repairs[-1:]])
        if entry := next((entry for entry in withdrawals if entry.applies_to(repair, contents)), None):
            notes[repair.id] = write_note(entry.before, entry.flaw)
            repair = _withdraw(repair, notes[repair.id])
        repairs.append(repair)
    return replace(document, repairs=repairs, steps=list(_withdraw_copies(document.steps, notes)))


def withdraw_unsafe_repairs(document: schema.Document) -> schema.Document:
    """Return a report without the repairs that have a step of withdrawn_advice.toml."""
    version = document.generator.version
    stored = document.repairs or ()
    notes = {repair.id: note for repair in stored if (note := note_for_repair(repair, version))}
    if not notes:
        return document
    repairs = [_withdraw(repair, notes[repair.id]) if repair.id in notes else repair for repair in stored]
    return replace(document, repairs=repairs, steps=list(_withdraw_copies(document.steps, notes)))


def _withdraw(repair: schema.Repair, note: str) -> schema.Repair:
    safe = (step for step in repair.steps if (step.command or "").startswith(_ALWAYS_SAFE))
    return replace(repair, steps=[*safe, schema.RepairStep(role="protect", text=f"Stop here. {note}")], afterward=[])


def _withdraw_copies(steps: Sequence[schema.AdvisedStep], notes: Mapping[str, str]) -> Iterator[schema.AdvisedStep]:
    """Yield the steps, with one note in place of those of each withdrawn repair."""
    pending = dict(notes)
    for step in steps:
        if step.repair not in notes or step.remedy.command.startswith(_ALWAYS_SAFE):
            yield step
        elif note := pending.pop(step.repair, ""):
            yield replace(step, remedy=schema.Remedy(step="press", text=note))
