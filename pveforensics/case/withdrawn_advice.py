"""Replaces the steps of a stored report that are now known to be unsafe with a note to analyze the bundle again."""

import functools
import re
from collections.abc import Collection, Iterable, Sequence

import msgspec
from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.common.grouping import group_by_key
from pveforensics.resources import read_table

_FIRST_WITH_REPAIRS = (0, 2, 1)
"""A build between two releases has the number of the earlier one, but a report with repairs is newer than 0.2.0."""


class _Withdrawal(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """An entry of withdrawn_advice.toml, which describes the fields."""

    last_version: str
    pattern: str
    before: str
    flaw: str
    rules: frozenset[str] = frozenset()
    procedures: frozenset[str] = frozenset()
    keeps_step: bool = False

    def applies_to(self, remedy: schema.Remedy, rules: Collection[str]) -> bool:
        is_prohibition = remedy.step == "hold" and not remedy.command
        if is_prohibition and not self.keeps_step:
            return False
        if self.rules and self.rules.isdisjoint(rules):
            return False
        return any(re.search(self.pattern, text) for text in (f"{remedy.text} {remedy.command}", remedy.expect))

    def correct(self, remedy: schema.Remedy) -> schema.Remedy:
        note = write_note(self.before, self.flaw)
        if self.keeps_step:
            return replace(remedy, caution=f"{note} {remedy.caution.removeprefix(note).strip()}".strip())
        return schema.Remedy(step="later" if remedy.step == "later" else "press", text=note)


def write_note(before: str, flaw: str) -> str:
    """Return the sentences that replace withdrawn advice."""
    return f"Analyze the bundle again before you {before}. An earlier version of pveforensics gave advice here that {flaw}."


def note_for_repair(repair: schema.Repair, version: str) -> str:
    """Return the note that replaces a stored repair of a release, or an empty string if the repair is still valid."""
    for entry in _load_withdrawals():
        is_concerned = repair.procedure in entry.procedures and _parse_version(version) <= _parse_version(
            entry.last_version
        )
        if is_concerned and any(re.search(entry.pattern, f"{step.text} {step.command}") for step in repair.steps):
            return write_note(entry.before, entry.flaw)
    return ""


def withdraw_unsafe_advice(document: schema.Document, *, has_repairs: bool) -> schema.Document:
    """Return a stored report without the advice that was withdrawn after its release."""
    version = _parse_version(document.generator.version)
    if has_repairs:
        version = max(version, _FIRST_WITH_REPAIRS)
    withdrawals = [entry for entry in _load_withdrawals() if version <= _parse_version(entry.last_version)]
    if not withdrawals:
        return document
    findings = []
    for finding in document.findings:
        remedies = [_review(remedy, [finding.rule], withdrawals) for remedy in finding.remedies]
        is_unchanged = remedies == list(finding.remedies)
        findings.append(finding if is_unchanged else replace(finding, remedies=list(dict.fromkeys(remedies))))
    rule_of = {finding.id: finding.rule for finding in findings}
    steps = []
    for step in document.steps:
        rules = {rule_of[key] for key in step.findings if key in rule_of}
        steps.append(replace(step, remedy=_review(step.remedy, rules, withdrawals)))
    return replace(document, findings=findings, steps=steps if steps == document.steps else _merge_repeats(steps))


def _review(remedy: schema.Remedy, rules: Collection[str], withdrawals: Iterable[_Withdrawal]) -> schema.Remedy:
    return next((entry.correct(remedy) for entry in withdrawals if entry.applies_to(remedy, rules)), remedy)


def _merge_repeats(steps: Sequence[schema.AdvisedStep]) -> list[schema.AdvisedStep]:
    """Return each note once, in the position of the first step that it replaces."""
    merged = []
    for equal in group_by_key((step.remedy, step) for step in steps).values():
        findings = dict.fromkeys(key for step in equal for key in step.findings)
        merged.append(replace(equal[0], findings=list(findings)))
    return merged


def _parse_version(version: str) -> tuple[int, ...]:
    return tuple(map(int, re.findall(r"[0-9]{1,9}", version)[:3]))


@functools.cache
def _load_withdrawals() -> list[_Withdrawal]:
    return msgspec.convert(read_table(__file__, "withdrawn_advice.toml")["advice"], list[_Withdrawal])
