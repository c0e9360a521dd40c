"""Answers what log lines mean, whether they are harmless and what to check, from the rule pack alone."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import NamedTuple

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from pveforensics.authoring.single_lines import LineRecognizer, RecognizedLine
from pveforensics.common.masking import mask_secrets
from pveforensics.common.raw_lines import shown_line, withhold_from_message
from pveforensics.findings.conditions import Passes, check_fields
from pveforensics.findings.errors.error_parts import ErrorParts, split_error
from pveforensics.findings.index import FactMatch
from pveforensics.findings.sentences import OPTIONAL, SentenceWords
from pveforensics.resources import rules_folder
from pveforensics.rulepack import RulePack, load_pack, rule_folders
from pveforensics.rulepack.alarms import TROUBLE
from pveforensics.rulepack.clauses import (
    AbsenceClause,
    BenignRule,
    ErrorMeaning,
    StateClause,
    Where,
    all_clauses,
    tests_of_kind,
)
from pveforensics.rulepack.errors import KnownError, look_up_error, using_errors
from pveforensics.rulepack.routine import routine_messages
from pveforensics.rulepack.signatures import Signature
from pveforensics.rulepack.verdicts import LineVerdict, VerdictEntry, find_looks, load_looks, load_verdicts
from pveforensics.rulepack.yamlfile import load_yaml

_RANK = {verdict: rank for rank, verdict in enumerate(LineVerdict)}

_NO_VERDICT = "The rule pack gives no verdict for this message. Check the lines that were logged before and after it."
_ALSO_AN_ERROR = "The recognized part of the line is routine, but the rest of the line appears to report an error."


class LineAnswer(Struct, frozen=True):
    """The answer for the lines of one signature, or for equal unknown lines.

    `text` is the first line with the worst verdict, and `count_with_verdict` of the `count` lines share that verdict.
    """

    text: str
    program: str
    message: str
    signature: Signature | None
    entry: VerdictEntry
    count: int = 1
    count_with_verdict: int = 1
    parts: ErrorParts | None = None
    """The source, subject and reason of an unknown line that reads like an error."""

    @property
    def means(self) -> str:
        """The meaning of the line, or an empty string if the line is unknown."""
        return self.entry.means or (self.signature.says if self.signature else "")


class LineExplainer:
    """Explains log lines with the shipped rules and those in the `extra` directories."""

    def __init__(self, extra: Sequence[str] = ()) -> None:
        self._pack = load_pack(extra, examples=False)
        folders = rule_folders(extra)
        self._entries = load_verdicts(folders, self._pack.taken)
        self._looks = load_looks(folders)
        self._error_checks = load_error_checks()
        self._recognizer = LineRecognizer(self._pack.signatures)
        self._routine = routine_messages(self._pack)
        self._routine_recognizer = LineRecognizer(self._routine.signatures)
        self._parts: dict[str, _SignatureRules] = {}

    def explain(self, lines: Iterable[str]) -> list[LineAnswer]:
        """Return one answer for each signature, with the worst verdict first and the unknown lines last."""
        worst: dict[tuple[str, ...], LineAnswer] = {}
        verdicts: dict[tuple[str, ...], Counter[LineVerdict]] = {}
        for text in lines:
            answer = self._answer(text)
            key = (answer.signature.id,) if answer.signature else (answer.program, answer.message)
            verdicts.setdefault(key, Counter())[answer.entry.verdict] += 1
            worst[key] = min(worst.get(key, answer), answer, key=_rank)
        answers = (_summarize(answer, verdicts[key]) for key, answer in worst.items())
        return sorted(answers, key=_rank)

    def _answer(self, text: str) -> LineAnswer:
        line = self._recognizer.recognize(text)
        if line.signature is None:
            return self._answer_routine(text) or self._answer_unknown(text, line)
        answer = LineAnswer(text, line.program, line.message, line.signature, self._judge(line, line.signature))
        if line.program or answer.entry.verdict is not LineVerdict.TROUBLE:
            return answer
        routine = self._answer_routine(text)
        return routine if routine and _is_likelier_origin(routine, line.signature) else answer

    def _answer_unknown(self, text: str, line: RecognizedLine) -> LineAnswer:
        """Return the answer for a line without a signature, with what its structure shows if it is an error."""
        answer = LineAnswer(text, line.program, line.message, None, VerdictEntry(LineVerdict.UNKNOWN))
        if self._pack.alarms.weigh(line.program, line.message) < TROUBLE:
            return answer
        message = withhold_from_message(line.program, mask_secrets(line.message))
        parts = split_error(mask_secrets(line.program), message, self._pack.error_structure)
        return replace(answer, parts=parts) if parts.class_ or parts.subject.name or parts.module else answer

    def _answer_routine(self, text: str) -> LineAnswer | None:
        """Return the answer for an everyday message that no rule needs, or None if the line is not one."""
        line = self._routine_recognizer.recognize(text)
        routine = self._routine.confirm(line.signature, line.message, line.unmatched) if line.signature else None
        if routine is None:
            return None
        verdict = LineVerdict.HARMLESS if routine.is_harmless else LineVerdict.DEPENDS
        entry = VerdictEntry(verdict, when=routine.when, look=find_looks(routine, self._looks))
        return LineAnswer(text, line.program, line.message, line.signature, entry)

    def _judge(self, line: RecognizedLine, signature: Signature) -> VerdictEntry:
        """Return the verdict on a known line. A line that also appears to report an error is never harmless."""
        if signature.id not in self._parts:
            self._parts[signature.id] = _find_signature_rules(signature, self._entries, self._pack)
        fields = {"program": line.program.lower(), **line.fields}
        entry = _choose_entry(signature, fields, self._parts[signature.id])
        if entry.verdict is LineVerdict.HARMLESS:
            if self._pack.alarms.weigh(line.program, line.unmatched) < TROUBLE:
                return entry
            entry = _depending(_ALSO_AN_ERROR, entry)
        return self._add_reason(entry, line, signature)

    def _add_reason(self, entry: VerdictEntry, line: RecognizedLine, signature: Signature) -> VerdictEntry:
        """Return the entry with the reason that the line states, whose checks precede the general ones."""
        with using_errors(self._pack.added_errors):
            reason = find_stated_reason(line, self._error_checks, [look.id for look in entry.look])
        if reason is None:
            return entry
        by_id = {look.id: look for look in self._looks}
        looks = {name: by_id[name] for name in reason.look} | {look.id: look for look in entry.look}
        means = f"{entry.means or signature.says} According to the line, {mask_secrets(reason.because)}."
        return replace(entry, means=means, look=tuple(looks.values()))


def _is_likelier_origin(routine: LineAnswer, failure: Signature) -> bool:
    """Return whether a line without a program is another program's everyday message, which fits a failure by chance.

    The answer must state a condition, so that a guess never calls a failure harmless.
    """
    programs = set(routine.signature.programs if routine.signature else ())
    is_other_program = bool(programs and failure.programs) and programs.isdisjoint(failure.programs)
    return is_other_program and routine.entry.verdict is LineVerdict.DEPENDS


class _SignatureRules(Struct, frozen=True):
    """The parts of a pack that concern one signature. Rules come with the field tests that a line must pass."""

    entries: tuple[VerdictEntry, ...]
    benign: tuple[tuple[BenignRule, Where], ...]
    findings: tuple[tuple[str, Where], ...]


def _find_signature_rules(signature: Signature, entries: Sequence[VerdictEntry], pack: RulePack) -> _SignatureRules:
    kind = signature.kind
    return _SignatureRules(
        entries=tuple(each for each in entries if each.covers(signature)),
        benign=tuple((rule, where) for rule in pack.benign for where in tests_of_kind(rule.step.clause, kind)),
        findings=tuple((rule.id, where) for rule in pack.rules for where in tests_of_kind(rule.find[0].clause, kind)),
    )


def _choose_entry(signature: Signature, fields: Mapping[str, str], parts: _SignatureRules) -> VerdictEntry:
    """Return the verdict on a line with these fields, with the rules that may report it."""

    def passes(where: Where) -> bool:
        return check_fields(where, fields) is Passes.YES

    rules = [rule_id for rule_id, where in parts.findings if passes(where)]
    entry = next((each for each in parts.entries if passes(each.where)), None)
    benign = _find_benign_rule((rule for rule, where in parts.benign if passes(where)), entry)
    if entry is None:
        # A benign rule exists only for a line that looks like trouble.
        looks_like_trouble = any((signature.is_alarming, rules, benign))
        entry = VerdictEntry(LineVerdict.TROUBLE) if looks_like_trouble else _depending(_NO_VERDICT)
    if benign and entry.verdict is LineVerdict.TROUBLE:
        entry = _apply_benign_rule(benign, entry)
    if entry.verdict is LineVerdict.HARMLESS:
        return entry
    return replace(entry, rules=tuple(dict.fromkeys((*entry.rules, *rules))))


def _find_benign_rule(rules: Iterable[BenignRule], entry: VerdictEntry | None) -> BenignRule | None:
    """Return the rule that can change a verdict. One that holds only during some state leaves a written one as it is."""
    return next((rule for rule in rules if entry is None or not _needs_state(rule)), None)


def _needs_state(benign: BenignRule) -> bool:
    required = (clause.inner for clause in all_clauses(benign.unless) if isinstance(clause, AbsenceClause))
    return any(isinstance(clause, StateClause) for clause in required)


def _apply_benign_rule(benign: BenignRule, entry: VerdictEntry) -> VerdictEntry:
    """Return the entry with the verdict of a benign rule, whose condition a single line cannot settle."""
    if benign.unless is None:
        return replace(entry, verdict=LineVerdict.HARMLESS, look=(), rules=())
    return _depending(f"It is harmless under the conditions of the benign rule {benign.id}. {benign.why}", entry)


def _depending(when: str, entry: VerdictEntry = VerdictEntry(LineVerdict.DEPENDS)) -> VerdictEntry:
    return replace(entry, verdict=LineVerdict.DEPENDS, when=when)


def _rank(answer: LineAnswer) -> int:
    return _RANK[answer.entry.verdict]


def _summarize(answer: LineAnswer, verdicts: Counter[LineVerdict]) -> LineAnswer:
    """Return an answer with its counts and with secrets masked."""
    return replace(
        answer,
        text=shown_line(answer.text),
        program=mask_secrets(answer.program),
        message=withhold_from_message(answer.program, mask_secrets(answer.message)),
        count=verdicts.total(),
        count_with_verdict=verdicts[answer.entry.verdict],
    )


class ErrorCheck(Struct, frozen=True, forbid_unknown_fields=True):
    """An entry of `error-checks.yaml`, which describes its keys."""

    errors: tuple[str, ...]
    diagnose: tuple[str, ...] = ()
    because: str = ""
    except_with: tuple[str, ...] = ()

    def covers(self, meaning: ErrorMeaning) -> bool:
        """Return whether the entry names an error or its kind."""
        return meaning.id in self.errors or meaning.means in self.errors


class StatedReason(NamedTuple):
    """A past-tense clause that says why an operation failed, and the IDs of the checks for it."""

    because: str
    look: tuple[str, ...]


def load_error_checks() -> tuple[ErrorCheck, ...]:
    """Return the entries of the shipped `error-checks.yaml` in their order."""
    return msgspec.convert(load_yaml(rules_folder() / "error-checks.yaml"), tuple[ErrorCheck, ...])


def find_stated_reason(
    line: RecognizedLine, checks: Sequence[ErrorCheck], own_looks: Collection[str]
) -> StatedReason | None:
    """Return the reason in a line whose verdict has the checks `own_looks`, or None if it states no known one."""
    known = _look_up_variable_text(line)
    if known is None:
        return None
    check = next((check for check in checks if check.covers(known.meaning)), ErrorCheck(()))
    if known.meaning.general and any(look in own_looks for look in check.except_with):
        return None
    because = _word_reason(known) or check.because
    return StatedReason(because, check.diagnose) if because else None


def _look_up_variable_text(line: RecognizedLine) -> KnownError | None:
    """Return the known error of a line, unless it is only in the fixed words, which the signature already explains."""
    has_variable_error = any(map(look_up_error, (*line.fields.values(), line.unmatched)))
    # The whole message is looked up, because its fixed words can make the error more specific.
    return look_up_error(line.message) if has_variable_error else None


def _word_reason(known: KnownError) -> str:
    """Return the clause of an error, or an empty string if it has none or needs a name that the line lacks."""
    fields = {"reporter": "the node", **known.fields}
    wording = SentenceWords({"error": FactMatch("", None, None, fields)}, {}, dated=False)
    template = known.meaning.because
    has_all_names = wording.value(OPTIONAL.sub("", template)) is not None
    return wording.fill(template) if has_all_names else ""
