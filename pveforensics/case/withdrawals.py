"""Withdraws the advice of a stored report that is now known to be unsafe. `migration` calls this for each report."""

import functools
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

import msgspec
from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.common.grouping import group_by_key
from pveforensics.resources import read_table

_ALWAYS_SAFE = "pvesr disable "
_ANY_PROCEDURE = "*"
_WITHDRAWN_GOAL = "Analyze the bundle again, because this repair was withdrawn."
_FIRST_WITH_REPAIRS = (0, 2, 1)
"""A build between two releases has the number of the earlier one, but a report with repairs is newer than 0.2.0."""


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
    """Return a report from before `requires` without its unsafe repairs. Each repair requires the one before it."""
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
    withdrawals = _select_withdrawals(document, _parse_version(document.generator.version))
    notes = {repair.id: note for repair in document.repairs if (note := _note_for_repair(repair, withdrawals))}
    if not notes:
        return document
    repairs = [_withdraw(repair, notes[repair.id]) if repair.id in notes else repair for repair in document.repairs]
    return replace(document, repairs=repairs, steps=list(_withdraw_copies(document.steps, notes)))


def _withdraw(repair: schema.Repair, note: str) -> schema.Repair:
    safe = [step for step in repair.steps if (step.command or "").startswith(_ALWAYS_SAFE)]
    stop = schema.RepairStep(role="protect", text=f"Stop here. {note}")
    # The goal is printed as the next step, and can be that advice in short. One that protects data must stay.
    goal = repair.goal if safe else _WITHDRAWN_GOAL
    return replace(repair, goal=goal, steps=[*safe, stop], afterward=[])


def _withdraw_copies(steps: Sequence[schema.AdvisedStep], notes: Mapping[str, str]) -> Iterator[schema.AdvisedStep]:
    """Yield the steps, with one note in place of those of each withdrawn repair."""
    pending = dict(notes)
    for step in steps:
        if step.repair not in notes or step.remedy.command.startswith(_ALWAYS_SAFE):
            yield step
        elif note := pending.pop(step.repair, ""):
            yield replace(step, remedy=schema.Remedy(step="press", text=note))


class _Withdrawal(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """An entry of withdrawn_advice.toml, which describes the fields."""

    last_version: str
    pattern: str
    before: str
    flaw: str
    rules: frozenset[str] = frozenset()
    procedures: frozenset[str] = frozenset()
    beside: frozenset[str] = frozenset()
    cites: str = ""
    keeps_step: bool = False

    def concerns(self, version: tuple[int, ...]) -> bool:
        return version <= _parse_version(self.last_version)

    def is_cited_by(self, document: schema.Document) -> bool:
        return not self.cites or any(re.search(self.cites, line.text) for line in document.evidence.values())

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


def _note_for_repair(repair: schema.Repair, withdrawals: Iterable[_Withdrawal]) -> str:
    """Return the note that replaces a stored repair, or an empty string if the repair is still valid."""
    for entry in withdrawals:
        is_concerned = not entry.procedures.isdisjoint((repair.procedure, _ANY_PROCEDURE))
        texts = (text for step in repair.steps for text in (f"{step.text} {step.command}", step.expect))
        if is_concerned and any(re.search(entry.pattern, text) for text in texts):
            return write_note(entry.before, entry.flaw)
    return ""


def withdraw_unsafe_advice(document: schema.Document, *, has_repairs: bool) -> schema.Document:
    """Return a stored report without the advice that was withdrawn after its release."""
    version = _parse_version(document.generator.version)
    if has_repairs:
        version = max(version, _FIRST_WITH_REPAIRS)
    withdrawals = _select_withdrawals(document, version)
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


def _select_withdrawals(document: schema.Document, version: tuple[int, ...]) -> list[_Withdrawal]:
    reported = {finding.rule for finding in document.findings}
    of_version = (entry for entry in _load_withdrawals() if entry.concerns(version))
    of_findings = (entry for entry in of_version if not entry.beside or entry.beside & reported)
    return [entry for entry in of_findings if entry.is_cited_by(document)]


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
