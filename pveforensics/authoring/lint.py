"""Checks a rule pack against the rule format, the vocabulary, the signatures and its own examples."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache
from pathlib import Path

from msgspec import Struct

from pveforensics.authoring.check_outcomes import find_undecided_checks
from pveforensics.authoring.remedy_lint import aim_problems, remedy_problems, safety_problems, why_dangerous
from pveforensics.authoring.repair_trials import trial_problems
from pveforensics.authoring.risky_steps import find_unchecked_steps
from pveforensics.authoring.template_lint import procedure_problems, step_fact_problems
from pveforensics.authoring.verdict_lint import find_errors_without_rule, look_problems, verdict_problems
from pveforensics.errors import RulePackError
from pveforensics.rulepack import clauses, find_unused_files, rule_folders
from pveforensics.rulepack.clauses import BenignRule, Clause, KnownFault, Question, Rule, all_clauses
from pveforensics.rulepack.load import (
    PARSERS,
    load_error_meanings,
    load_folder,
    load_signatures,
    parse_file,
    rule_files,
)
from pveforensics.rulepack.procedure_files import load_procedures
from pveforensics.rulepack.procedures import Procedure
from pveforensics.rulepack.required_literals import texts_of_groups
from pveforensics.rulepack.signatures import Signature
from pveforensics.rulepack.single_files import (
    add_known_faults,
    load_bases,
    load_consequences,
    load_known_faults,
    read_bases,
    read_routine_files,
    unknown_base,
)
from pveforensics.rulepack.taken_names import BUILTIN, TakenName, find_taken_ids, find_taken_names
from pveforensics.rulepack.unknown_names import (
    SYNTHETIC,
    Entry,
    KnownNames,
    check_snapshots,
    dump_kinds,
    kinds_of,
    texts_in_code,
    texts_of_rule,
)
from pveforensics.rulepack.verdicts import LookEntry, VerdictEntry, find_looks, load_looks, load_verdicts
from pveforensics.rulepack.vocabulary import vocabulary
from pveforensics.rulepack.yamlfile import read_rule_text

_AT_START = re.compile(r"\b[Aa]t \{(\w+)\.start\}")


class LintProblem(Struct, frozen=True):
    """One problem in a rule file, with its position."""

    path: str
    line: int
    message: str
    advice: bool = False
    """True for the checks that came after the first release. They only warn about a user's pack, which passed before."""

    def __str__(self) -> str:
        return f"{self.path}:{self.line}: {self.message}"


class LintedPack(Struct, frozen=True):
    """The input of the checks: the pack's own entries, those of the packs used with it, and the known names."""

    entries: tuple[Entry, ...]
    beside: tuple[Entry, ...]
    signatures: tuple[Signature, ...]
    own_signatures: tuple[Signature, ...]
    bases: Mapping[str, object]
    kinds: Mapping[str, frozenset[str]]
    """Each event kind with the fields that its signatures give."""
    verdicts: tuple[VerdictEntry, ...] = ()
    looks: tuple[LookEntry, ...] = ()
    taken: tuple[TakenName, ...] = ()
    """The names that the pack shares with the built-in one."""
    builtin: Path = Path()
    errors: tuple[clauses.ErrorMeaning, ...] = ()

    @property
    def rules(self) -> list[Rule]:
        """The finding rules among the pack's entries."""
        return [each for each in self.entries if isinstance(each, Rule)]

    @property
    def questions(self) -> dict[str, Question]:
        """The questions of all packs, by id."""
        return {each.id: each for each in (*self.beside, *self.entries) if isinstance(each, Question)}

    @property
    def names(self) -> KnownNames:
        """The names that its entries may use."""
        return KnownNames(self.kinds, self.questions)


Check = Callable[[LintedPack], Iterator[LintProblem]]


def lint_pack(only: Sequence[str] = (), more: Sequence[str] = ()) -> list[LintProblem]:
    """Return the problems of the shipped pack and of `more` packs, or `only` of some packs, by file and line.

    A pack may use the signatures and questions of the shipped one, and may repeat its names. Raises UsageError
    for a path that is not a directory or contains no rules.
    """
    every = rule_folders((*more, *only))
    own = tuple(Path(folder) for folder in only) or every
    entries, problems = read_entries(own)
    try:
        pack = _load_linted_pack(entries, own, every)
        procedures = load_procedures(every[0]) if every[0] in own else ()
    except RulePackError as error:
        return [*problems, _problem_of_error(error)]
    found = [*_run_checks(pack, problems), *_check_procedures(pack, procedures)]
    for repair in procedures:
        found += [LintProblem(repair.path, repair.line, problem) for problem in trial_problems(repair, procedures)]
        found += [LintProblem(repair.path, *problem) for problem in find_unchecked_steps(repair, procedures)]
        found += [LintProblem(repair.path, *problem) for problem in find_undecided_checks(repair, procedures)]
    unused = find_unused_files([folder for folder in own if folder.resolve() != every[0].resolve()])
    message = "not used, because an additional pack cannot add repairs"
    found += [LintProblem(str(path), 1, message, advice=True) for path in unused]
    return sorted(found, key=lambda each: (each.path, each.line, each.message))


def _check_procedures(pack: LintedPack, procedures: Sequence[Procedure]) -> Iterator[LintProblem]:
    rules = {rule.id: rule for rule in pack.rules}
    for procedure in procedures:
        yield from (LintProblem(procedure.path, line, message) for line, message in procedure_problems(procedure))
        for message in step_fact_problems(procedure, rules, pack.names):
            yield LintProblem(procedure.path, procedure.line, message)


def _load_linted_pack(entries: Sequence[Entry], own: Sequence[Path], every: Sequence[Path]) -> LintedPack:
    """Return the entries of the `own` packs with everything that they may refer to. Raises RulePackError."""
    own_resolved = {folder.resolve() for folder in own}
    beside = [folder for folder in every if folder.resolve() not in own_resolved]
    signatures = load_signatures(every)
    other_entries = tuple(each for name in PARSERS for each in load_folder(beside, name))
    taken = find_taken_names(every[0], signatures, (*other_entries, *entries), read_bases(every))
    signatures, other_entries, entries = (
        taken.separate(signatures),
        taken.separate(other_entries),
        taken.separate(entries),
    )
    every_fault = load_known_faults(every)
    looks = load_looks(every)
    routine = read_routine_files(every)
    for message in routine:
        find_looks(message, looks)  # This only reports an unknown check.
    bases = load_bases(every)
    errors = load_error_meanings(every)
    load_consequences(own)  # This only reports their errors.
    shared = (
        *taken.names,
        *find_taken_ids(every[0], "known fault", every_fault),
        *find_taken_ids(every[0], "check", looks),
        *find_taken_ids(every[0], "error text", errors),
        *find_taken_ids(every[0], "routine message", routine),
    )

    def is_own(entry: Signature | VerdictEntry | LookEntry | KnownFault | TakenName) -> bool:
        return any(map(Path(entry.path).is_relative_to, own))

    faults = taken.separate(filter(is_own, every_fault))
    rules = add_known_faults([each for each in entries if isinstance(each, Rule)], faults)

    return LintedPack(
        entries=(*rules, *(each for each in entries if not isinstance(each, Rule))),
        beside=other_entries,
        signatures=signatures,
        own_signatures=tuple(filter(is_own, signatures)),
        bases=bases,
        kinds={**SYNTHETIC, **kinds_of(signatures)},
        verdicts=tuple(filter(is_own, load_verdicts(every, taken))),
        looks=tuple(filter(is_own, looks)),
        taken=tuple(filter(is_own, shared)),
        builtin=every[0],
        errors=errors,
    )


def _run_checks(pack: LintedPack, unreadable: Sequence[LintProblem]) -> list[LintProblem]:
    """Return all problems. The use of signatures is checked only if no entry has an error."""
    problems = [*unreadable, *(problem for check in CHECKS for problem in check(pack))]
    if all(each.advice for each in problems):
        problems += [problem for check in CHECKS_OF_USE for problem in check(pack)]
    return problems


def read_entries(folders: Sequence[Path]) -> tuple[list[Entry], list[LintProblem]]:
    """Return all rules, questions and benign messages, and a problem for each file that cannot be read."""
    problems: list[LintProblem] = []
    entries: list[Entry] = []
    for kind, parse in PARSERS.items():
        for path in rule_files(folders, f"{kind}/**/*.yaml"):
            try:
                entries += [entry for entry, _ in parse_file(path, parse)]
            except RulePackError as error:
                problems.append(_problem_of_error(error))
    return entries, problems


def _problem_of_error(error: RulePackError) -> LintProblem:
    """Convert a loader's message of the form `file:line: message` to a problem."""
    found = re.match(r"(.+?):(\d+): (.*)", str(error), re.DOTALL)
    if not found:
        return LintProblem("", 1, str(error))
    path, line, message = found.groups()
    return LintProblem(path, int(line), message)


def _check_ids(pack: LintedPack) -> Iterator[LintProblem]:
    """Check that each id is unique and equals its file name, and that a rule is in the directory of its class."""
    seen = {each.id: each for each in pack.beside}
    for each in sorted(pack.entries, key=lambda entry: not Path(entry.path).is_relative_to(pack.builtin)):
        path = Path(each.path)
        if other := seen.get(each.id):
            # A later release may have given the id to another type of entry, which does no harm.
            is_taken = path.is_relative_to(pack.builtin) != Path(other.path).is_relative_to(pack.builtin)
            message = f"id: '{each.id}' is already used in {other.path}"
            yield LintProblem(each.path, each.line, message, advice=is_taken)
        seen.setdefault(each.id, each)
        if not isinstance(each, BenignRule) and path.stem != each.id.removeprefix(BUILTIN):
            yield LintProblem(each.path, each.line, f"id: expected the file name '{path.stem}'; got '{each.id}'")
        if isinstance(each, Rule) and path.parent.name != each.class_:
            yield LintProblem(
                each.path,
                each.line,
                f"class: the rule is stored in {path.parent.name}/, but its class is '{each.class_}'",
            )


def _check_taken_names(pack: LintedPack) -> Iterator[LintProblem]:
    """Warn about each name that the built-in pack has too."""
    for taken in pack.taken:
        yield LintProblem(taken.path, taken.line, str(taken), advice=True)


def _check_examples(pack: LintedPack) -> Iterator[LintProblem]:
    """Check that every rule has an example that fires, one that does not, and one that cannot be checked."""
    labels = {True: "that fires", False: "that does not fire", None: "that cannot be checked (could_not_check: true)"}
    for rule in pack.rules:
        covered = {example.fires for example in rule.examples}
        if rule.always_tells:
            covered.add(None)
        for outcome, label in labels.items():
            if outcome not in covered:
                yield LintProblem(rule.path, rule.line, f"examples: add an example {label}")
        for example in rule.examples:
            if not example.lines and not example.files and not example.base:
                yield LintProblem(rule.path, example.line, f"examples: '{example.name}' has neither lines nor files")


def _check_bases(pack: LintedPack) -> Iterator[LintProblem]:
    """Check that the base of every example exists."""
    for entry in pack.entries:
        if isinstance(entry, Question):
            continue
        for example in entry.examples:
            if example.base and example.base not in pack.bases:
                yield LintProblem(entry.path, example.line, f"base: {unknown_base(example.base, pack.bases)}")


def _check_clauses(pack: LintedPack) -> Iterator[LintProblem]:
    """Check that the kinds, states, fields and questions exist, and that the limits of each step can be met."""
    names = pack.names
    for entry in pack.entries:
        impossible = (message for clause in all_clauses(entry) for message in _impossible_limits(clause))
        yield from (LintProblem(entry.path, entry.line, each) for each in (*names.check_clauses(entry), *impossible))


def _impossible_limits(clause: Clause) -> Iterator[str]:
    """Yield a message if a clause can never hold because its window is empty or its `min` exceeds its `max`."""
    between: clauses.ClauseWindow | None = getattr(clause, "between", None)
    if between and _is_empty(between):
        yield f"between: the window ends before it begins ({between.start.name}.{between.start.which})"
    if isinstance(clause, clauses.StateClause) and clause.max_s is not None and (clause.min_s or 0) > clause.max_s:
        yield "min: the value must not be greater than max"


def _check_placeholders(pack: LintedPack) -> Iterator[LintProblem]:
    """Check that each field in a sentence belongs to the step that the placeholder names.

    A wrong field is an error in the rule's main texts, and only advice in the others.
    """
    names = pack.names
    for rule in pack.rules:
        main_texts = (rule.title, rule.summary, rule.why, *rule.guests, *rule.storages, *rule.jobs)
        errors = set(names.check_placeholders(rule, main_texts))
        for message in names.check_placeholders(rule, texts_of_rule(rule)):
            yield LintProblem(rule.path, rule.line, message, advice=message not in errors)


def _check_times(pack: LintedPack) -> Iterator[LintProblem]:
    """Check that no sentence says that something happened `at` a time that can be a bound."""
    for rule in pack.rules:
        dated_steps = {name for text in texts_of_rule(rule) for name in _AT_START.findall(text)}
        for step in rule.find:
            if step.name in dated_steps and _can_start_be_bound(step.clause, pack.questions):
                name = step.name
                message = (
                    f"the start of '{name}' can be a bound: replace 'at {{{name}.start}}' with '{{{name}.when}}', "
                    f"or with 'at {{{name}.at}}' if the sentence is about the log line itself"
                )
                yield LintProblem(rule.path, rule.line, message, advice=True)


def _can_start_be_bound(clause: Clause, questions: Mapping[str, Question]) -> bool:
    """Return whether a clause can match a state whose start is a bound or an estimate."""
    match clause:
        case clauses.StateClause():
            return any(state.start_is_bound for state in vocabulary().find_states(clause.states))
        case clauses.VerdictClause() if clause.question in questions:
            return _can_start_be_bound(questions[clause.question].about.clause, {})
        case clauses.AnyClause():
            return any(_can_start_be_bound(part, questions) for part in clause.parts)
        case _:
            return False


def _check_verbs(pack: LintedPack) -> Iterator[LintProblem]:
    """Check that the verb of a headline, which begins each of these parts, is never omitted."""
    for rule in pack.rules:
        for key in ("says", "many", "since", "since_many", "now", "now_many", "recovered"):
            if getattr(rule.headline, key).lstrip().startswith("[["):
                message = f"headline: '{key}' can lose its verb. Begin it with a verb outside of [[ ]]"
                yield LintProblem(rule.path, rule.line, message, advice=True)


def _check_names(pack: LintedPack) -> Iterator[LintProblem]:
    """Check that the name of a check has no placeholder, because it is shown when the rule matched nothing."""
    for rule in pack.rules:
        if clauses.PLACEHOLDER.search(rule.check):
            yield LintProblem(rule.path, rule.line, "check: expected a name without placeholders", advice=True)


def _check_conditions(pack: LintedPack) -> Iterator[LintProblem]:
    """Check that the events, kinds of input and errors under `check` exist."""
    error_ids = {error.id for error in pack.errors}
    error_names = error_ids | {error.means for error in pack.errors}
    for rule in pack.rules:
        conditions = rule.check_conditions
        second_kinds = {conditions.second_input.kind} if conditions.second_input else set()
        unknown = {
            "tasks": set(conditions.tasks).difference(pack.kinds),
            "outputs": {kind for kind in conditions.outputs if kind not in dump_kinds()},
            "second_input": {kind for kind in second_kinds if kind not in dump_kinds()},
            "denied_by_errors": set(conditions.denied_by_errors) - error_names,
            "except_errors": set(conditions.except_errors) - error_ids,
        }
        for key, names in unknown.items():
            yield from (LintProblem(rule.path, rule.line, f"{key}: '{name}' does not exist") for name in sorted(names))


def _check_remedies(pack: LintedPack) -> Iterator[LintProblem]:
    """Check that each command can be typed as it is, and that a dangerous one has its safeguards."""
    for rule in pack.rules:
        for remedy in rule.remedies:
            danger = why_dangerous(remedy.command)
            if danger and not remedy.caution and remedy.requires is None:
                message = f"{remedy.key}: `{remedy.command}` needs a caution, because {danger}"
                is_strict = bool(why_dangerous(remedy.command, only_strict=True))
                yield LintProblem(rule.path, rule.line, message, advice=not is_strict)
            for problem in (*remedy_problems(remedy), *safety_problems(remedy)):
                yield LintProblem(rule.path, rule.line, problem, advice=True)


def _check_aims(pack: LintedPack) -> Iterator[LintProblem]:
    """Check that each fix of a built-in rule declares what it is for, so that the gate can leave it out."""
    for rule in pack.rules:
        if Path(rule.path).is_relative_to(pack.builtin):
            problems = (problem for remedy in rule.remedies for problem in aim_problems(remedy))
            yield from (LintProblem(rule.path, rule.line, problem, advice=True) for problem in problems)


def _is_empty(between: clauses.ClauseWindow) -> bool:
    """Return whether a window always ends before it begins."""
    low, high = between.start, between.end
    order = {"start": 0, "at": 0, "end": 1}
    return low.name == high.name and order[low.which] >= order[high.which] and low.offset_s > high.offset_s


def _check_todo(pack: LintedPack) -> Iterator[LintProblem]:
    """Check that no `TODO` of the rule template is left."""
    for path in dict.fromkeys(each.path for each in pack.entries):
        for line, text in enumerate(read_rule_text(Path(path)).splitlines(), 1):
            if "TODO" in text:
                yield LintProblem(path, line, f"unfinished text: {text.strip()[:80]}")


def _unused_signatures(pack: LintedPack) -> Iterator[LintProblem]:
    """Check that each signature is used by a rule, question, benign message or tracker.

    Alternatively, it can be marked as meant for the timeline, unless it is an error.
    """
    parts = [part for entry in (*pack.beside, *pack.entries) for part in all_clauses(entry)]
    used = kinds_read().union(*(part.kinds for part in parts if isinstance(part, clauses.EventClause)))
    for each in pack.own_signatures:
        if message := _problem_of_use(each, is_used=each.kind in used):
            yield LintProblem(each.path, each.line, f"{each.id}: {message}", advice=each.is_alarming or each.timeline)


def _problem_of_use(signature: Signature, *, is_used: bool) -> str:
    """Return what is wrong with the way that a signature is used, or an empty string."""
    kind = signature.kind
    if is_used:
        is_hidden_error = signature.timeline and signature.is_alarming
        return "large logs are not searched for this error. Remove `timeline: true`" if is_hidden_error else ""
    if signature.is_alarming:
        return f"the error event '{kind}' is unused. Add a finding that reports it or a benign message that explains it"
    if not signature.timeline:
        return f"the event '{kind}' is unused. Set `timeline: true` if it is only meant for the timeline"
    if signature.severity == "warning" and not signature.unused_because:
        return f"the warning '{kind}' is unused. Add a rule, or state the reason under `unused_because`"
    return ""


def _unclear_signatures(pack: LintedPack) -> Iterator[LintProblem]:
    """Check that each signature lists a similar line that must not match, and states its meaning in a sentence."""
    for each in pack.own_signatures:
        if not each.not_samples:
            yield LintProblem(
                each.path, each.line, f"{each.id}: add a similar line that must not match under `not`", advice=True
            )
        if not re.fullmatch(r"[A-Z].*\.", each.says):
            message = f"{each.id}: `says` must begin with a capital letter and end with a period"
            yield LintProblem(each.path, each.line, message, advice=True)


def _steps_never_met(pack: LintedPack) -> Iterator[LintProblem]:
    """Check that each step asks for values that a signature can capture, and for output that a reader produces."""
    # This holds the texts that each field of each event kind can have, or None if they cannot be listed.
    values: dict[tuple[str, str], frozenset[str] | None] = {}
    for signature in pack.signatures:
        for name, texts in texts_of_groups(signature.match).items():
            known = values.get((signature.kind, name), frozenset())
            values[signature.kind, name] = None if texts is None or known is None else known | texts
    for entry in pack.entries:
        events = (clause for clause in all_clauses(entry) if isinstance(clause, clauses.EventClause))
        yield from (
            LintProblem(entry.path, entry.line, each)
            for clause in events
            for each in _impossible_values(clause, values)
        )
        yield from (LintProblem(entry.path, entry.line, each, advice=True) for each in check_snapshots(entry))


def _impossible_values(
    clause: clauses.EventClause, values: Mapping[tuple[str, str], frozenset[str] | None]
) -> Iterator[str]:
    """Yield a message for each value that a clause asks for and that no signature can capture."""
    for name, test in clause.where:
        given = [values.get((kind, name)) for kind in clause.kinds]
        # Only a list of literal values can be judged, and only for a field whose possible texts are all known.
        if test.op != "in" or None in given or any("{" in value for value in test.values):
            continue
        possible = frozenset({""}).union(*filter(None, given))
        for value in sorted(set(test.values) - possible):
            yield f"where: {' or '.join(clause.kinds)} never has '{value}' as {name}; possible values: {', '.join(sorted(possible - {''}))}"


@cache
def kinds_read() -> frozenset[str]:
    """Return the words in the string constants and tables of this program.

    They include every kind that a tracker reads.

    Event kinds are always written out in full, so that a search for one finds the code that reads it.
    """
    return frozenset(
        word for text in texts_in_code(Path(__file__).parents[1]) if len(text) < 2000 for word in text.split()
    )


def _check_verdicts(pack: LintedPack) -> Iterator[LintProblem]:
    """Check the names and commands in the files that `explain` reads."""
    rules = [entry for entry in (*pack.beside, *pack.entries) if isinstance(entry, Rule)]
    rule_ids = {rule.id for rule in rules}
    # An analysis uses only the shipped verdicts, so those of an added pack cannot withhold a check.
    shipped_pack = rule_folders(())[0]
    shipped = [entry for entry in pack.verdicts if Path(entry.path).is_relative_to(shipped_pack)]
    for entry, message in find_errors_without_rule(shipped, pack.signatures, rules):
        yield LintProblem(entry.path, entry.line, message)
    for entry in pack.verdicts:
        for message in verdict_problems(entry, pack.signatures, rule_ids):
            yield LintProblem(entry.path, entry.line, message)
    for look in pack.looks:
        for message in look_problems(look):
            yield LintProblem(look.path, look.line, message)


CHECKS: tuple[Check, ...] = (
    _check_ids,
    _check_taken_names,
    _check_examples,
    _check_bases,
    _check_clauses,
    _check_placeholders,
    _check_times,
    _check_verbs,
    _check_names,
    _check_conditions,
    _check_remedies,
    _check_aims,
    _check_todo,
    _check_verdicts,
)
CHECKS_OF_USE: tuple[Check, ...] = (_unused_signatures, _unclear_signatures, _steps_never_met)
"""These checks are meaningful only if all entries are valid."""
