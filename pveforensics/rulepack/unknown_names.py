"""Finds the names in a rule that nothing provides. Both `rules lint` and an analysis report them."""

import ast
import re
from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from pathlib import Path

from msgspec import Struct

from pveforensics.rulepack import clauses
from pveforensics.rulepack.clauses import BenignRule, Clause, Question, Rule, all_clauses, placeholders
from pveforensics.rulepack.signatures import Signature
from pveforensics.rulepack.vocabulary import KINDS_WITH_PROGRAM, KINDS_WITH_VM, fields_of_state, state_problem

SYNTHETIC: Mapping[str, frozenset[str]] = {
    "syslog_nul_bytes": frozenset({"length"}),
    "boot_separator": frozenset({"boot_id"}),
}
"""Event kinds that readers make, with their fields; no signature yields them."""

KINDS_WITH_SENDER = frozenset(
    {"replication.divergence", "replication.target_conflict", "replication.target_full", "replication.target_missing"}
    | {"replication.transfer_broken", "ssh.connect_failed", "ssh.host_key_failed"}
)
"""The errors that get the field `sender` if a tool such as syncoid caused them (`sources/zfs_senders.py`)."""

Entry = Rule | Question | BenignRule


class KnownNames(Struct, frozen=True):
    """The event kinds with their fields, and the questions by id. Each check returns one message per unknown name."""

    kinds: Mapping[str, frozenset[str]]
    questions: Mapping[str, Question]

    def check_entry(self, entry: Entry) -> Iterator[str]:
        """Check all names in a rule, a question or a benign message."""
        yield from self.check_clauses(entry)
        yield from check_snapshots(entry)
        if isinstance(entry, Rule):
            yield from self.check_placeholders(entry, texts_of_rule(entry))

    def check_clauses(self, entry: Entry) -> Iterator[str]:
        """Check the event kinds, states, fields, questions and hypotheses."""
        question = entry.causes if isinstance(entry, Rule) and isinstance(entry.causes, str) else ""
        if question and question not in self.questions:
            yield f"causes: unknown question '{question}'"
        for clause in all_clauses(entry):
            match clause:
                case clauses.EventClause():
                    yield from self._check_event(clause)
                case clauses.StateClause():
                    yield from _check_state(clause)
                case clauses.VerdictClause():
                    yield from self._check_verdict(clause)
                case clauses.ThresholdClause():
                    yield from self._check_threshold(clause)

    def _check_threshold(self, clause: clauses.ThresholdClause) -> Iterator[str]:
        for key, field in (("distinct", clause.distinct), ("for_each", clause.for_each)):
            if field and field not in self._fields_of_events(clause.inner.kinds):
                yield f"{key}: {' or '.join(clause.inner.kinds)} has no field '{field}'"

    def check_placeholders(self, rule: Rule, texts: Sequence[str]) -> Iterator[str]:
        """Check that the fields in some texts of a rule are fields of the steps that they name."""
        given = {step.name: self.fields_of(step.clause) for step in rule.find}
        for name, part in dict.fromkeys(each for text in texts for each in placeholders(text)):
            field = part.removeprefix("fields.")
            known = given.get(name)
            if part.startswith("fields.") and known is not None and field not in known:
                yield f"placeholder {{{name}.{part}}}: the step has no field '{field}'"

    def _check_event(self, clause: clauses.EventClause) -> list[str]:
        if unknown := [kind for kind in clause.kinds if kind not in self.kinds]:
            return [f"event: no signature produces '{kind}'" for kind in unknown]
        missing = [name for name, _ in clause.where if name not in self._fields_of_events(clause.kinds)]
        return [f"where: {' or '.join(clause.kinds)} has no field '{name}'" for name in missing]

    def _check_verdict(self, clause: clauses.VerdictClause) -> list[str]:
        if clause.question not in self.questions:
            return [f"verdict: unknown question '{clause.question}'"]
        hypotheses = [each.name for each in self.questions[clause.question].hypotheses]
        missing = [name for name in clause.names if name not in hypotheses]
        return [f"is: question '{clause.question}' has no hypothesis '{name}'" for name in missing]

    def _fields_of_events(self, kinds: Sequence[str]) -> frozenset[str]:
        added = frozenset() if KINDS_WITH_SENDER.isdisjoint(kinds) else frozenset({"sender"})
        if not KINDS_WITH_PROGRAM.isdisjoint(kinds):
            added |= {"program"}
        if not KINDS_WITH_VM.isdisjoint(kinds):
            added |= {"vm"}
        return added.union(*(self.kinds.get(kind, frozenset()) for kind in kinds))

    def fields_of(self, clause: Clause) -> frozenset[str] | None:
        """Return the fields that a match of a clause may have, or None if they are not known."""
        match clause:
            case clauses.EventClause():
                return self._fields_of_events(clause.kinds)
            case clauses.StateClause():
                known = [fields for state in clause.states if (fields := fields_of_state(state)) is not None]
                return frozenset().union(*known) if len(known) == len(clause.states) else None
            case clauses.VerdictClause() if clause.question in self.questions:
                return self.fields_of(self.questions[clause.question].about.clause)
            case _:
                return None


def _check_state(clause: clauses.StateClause) -> list[str]:
    """Return the error messages for unknown states and fields in a clause that lists one or more states.

    If every state has a problem, the first problem is returned. Otherwise, only unknown states are reported, because it
    is enough that one of the states has the tested fields.
    """
    fields = frozenset(name for name, _ in clause.where)
    problems = [state_problem(*state.partition(".")[::2], fields) for state in clause.states]
    return problems[:1] if all(problems) else [problem for problem in problems if problem.startswith("unknown")]


def check_snapshots(entry: Entry) -> Iterator[str]:
    """Return a message for each kind of command output that no reader produces."""
    for clause in all_clauses(entry):
        if isinstance(clause, clauses.SnapshotClause):
            yield from (
                f"snapshot: unknown snapshot kind '{kind}'" for kind in sorted(set(clause.kinds) - dump_kinds())
            )


def kinds_of(signatures: Sequence[Signature]) -> dict[str, frozenset[str]]:
    """Return each event kind with the fields that its signatures capture."""
    kinds: dict[str, frozenset[str]] = {}
    for signature in signatures:
        groups = frozenset(signature.pattern.groupindex)
        kinds[signature.kind] = kinds.get(signature.kind, frozenset()) | groups
    return kinds


def texts_of_rule(rule: Rule) -> list[str]:
    """Return all texts of a rule that can contain placeholders, and the fields that have phrases."""
    return [*texts_in(rule), *(f"{{{name}}}" for name in rule.phrases)]


def texts_in(part: object) -> Iterator[str]:
    """Yield every string in a part of a rule. Examples are skipped, because they hold log lines and not templates."""
    if isinstance(part, str):
        yield part
    elif isinstance(part, Struct) and not isinstance(part, clauses.Example):
        yield from texts_in(tuple(getattr(part, name) for name in part.__struct_fields__))
    elif isinstance(part, tuple | Mapping):
        yield from (text for each in (part.values() if isinstance(part, Mapping) else part) for text in texts_in(each))


@cache
def dump_kinds() -> frozenset[str]:
    """Return the one-word strings in the document readers. They include every kind of output and configuration file."""
    return frozenset(
        text for text in texts_in_code(Path(__file__).parents[1] / "sources" / "documents") if text.isidentifier()
    )


def texts_in_code(folder: Path) -> Iterator[str]:
    """Return the string constants of a package and the words of its tables."""
    for file in folder.rglob("*.py"):
        for node in ast.walk(ast.parse(file.read_text(encoding="utf-8"))):
            if isinstance(node, ast.Constant) and isinstance(node.value, str):
                yield node.value
    for table in folder.rglob("*.toml"):
        yield from re.findall(r"[\w.]+", table.read_text(encoding="utf-8"))
