"""Decides which events `--important` shows."""

from collections.abc import Iterable, Sequence

from pveforensics.findings.conditions import Passes, check_fields
from pveforensics.findings.logged_fields import find_logged_fields
from pveforensics.model import Event
from pveforensics.rulepack import RulePack, rule_folders
from pveforensics.rulepack.verdicts import LineVerdict, VerdictEntry, load_verdicts
from pveforensics.timeline.kinds import MILESTONES, STARTUP, is_any_of


def select_important(events: Sequence[Event], pack: RulePack, added_packs: Sequence[str]) -> list[Event]:
    """Return the milestones, and the events that `explain` would not call harmless."""
    entries = load_verdicts(rule_folders(added_packs), pack.taken)
    present = {event.signature for event in events}
    verdicts = {
        signature.id: [entry for entry in entries if entry.covers(signature)]
        for signature in pack.signatures
        if signature.id in present
    }
    kinds = {event.kind for event in events}
    milestones = {kind for kind in kinds if is_any_of(kind, MILESTONES)}
    startup = {kind for kind in kinds if is_any_of(kind, STARTUP)}

    def is_important(event: Event) -> bool:
        if event.kind in milestones:
            return True
        return event.kind not in startup and not _is_harmless(event, verdicts.get(event.signature, ()))

    return list(filter(is_important, events))


def _is_harmless(event: Event, entries: Iterable[VerdictEntry]) -> bool:
    """Return whether the first verdict that fits the event is harmless. An event without a verdict is not."""
    fields = {"program": event.program.lower(), **event.fields}
    logged = find_logged_fields(fields, event.evidence)
    fitting = (entry.verdict for entry in entries if check_fields(entry.where, fields, logged) is Passes.YES)
    return next(fitting, None) is LineVerdict.HARMLESS
