"""Checks `verdicts.yaml` and `looks.yaml`, which `pveforensics explain` reads."""

import re
from collections.abc import Collection, Iterator, Sequence

from pveforensics.authoring.remedy_lint import remedy_problems
from pveforensics.rulepack.clauses import RemedyTemplate, Rule
from pveforensics.rulepack.signatures import Signature
from pveforensics.rulepack.verdicts import LineVerdict, LookEntry, VerdictEntry, add_verdicts, find_general_verdict

_PLACEHOLDER = re.compile(r"\{[a-z_][\w.]*\}")


def look_problems(look: LookEntry) -> Iterator[str]:
    """Yield a message for each reason why a command cannot be run safely as it is written."""
    if found := _PLACEHOLDER.search(f"{look.text} {look.command}"):
        yield f"diagnose: `{found[0]}` is never filled in, because a single line has no context"
    # A single line has no incident whose time the command could cover.
    remedy = RemedyTemplate(look.text, "look", command=look.command, node="any node", allow={**look.allow, "time": ""})
    yield from remedy_problems(remedy)


def verdict_problems(entry: VerdictEntry, signatures: Sequence[Signature], rule_ids: Collection[str]) -> Iterator[str]:
    """Yield a message for each event kind, signature, field or rule that an entry names and no pack provides."""
    covered = [signature for signature in signatures if entry.covers(signature)]
    known_fields = {"program", *(name for signature in covered for name in signature.pattern.groupindex)}
    for key, names, known in (
        ("kinds", entry.kinds, {signature.kind for signature in covered}),
        ("signatures", entry.signatures, {signature.id for signature in covered}),
        ("where", [name for name, _ in entry.where], known_fields),
        ("rules", entry.rules, rule_ids),
    ):
        yield from (f"{key}: '{name}' does not exist" for name in names if name not in known)


def find_errors_without_rule(
    entries: Sequence[VerdictEntry], signatures: Sequence[Signature], rules: Sequence[Rule]
) -> Iterator[tuple[VerdictEntry, str]]:
    """Yield an entry and a message for each error that no rule is about, so that every check could pass next to it."""
    for signature in add_verdicts(signatures, entries, rules):
        if not signature.is_error or signature.rules:
            continue
        entry = find_general_verdict(signature, entries)
        if entry is None or entry.verdict is LineVerdict.HARMLESS or entry.no_rule_because:
            continue
        advice = "name the rules whose checks must not pass next to it, or add no_rule_because"
        yield entry, f"rules: no rule is about the error '{signature.id}'; {advice}"
