"""What `rules show` prints: a rule in words (what it means, how it is proven, what to do), and as it is written. A clause has the same words elsewhere."""

import re
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from msgspec.structs import asdict

from pveforensics.errors import UsageError
from pveforensics.findings.manual import manual_section
from pveforensics.model import Course, GuestEffect
from pveforensics.rulepack import RulePack, clauses, load_pack
from pveforensics.rulepack.clauses import (
    Clause,
    EventClause,
    FieldTest,
    Hypothesis,
    Question,
    Rule,
    StateClause,
    VerdictClause,
    Where,
    all_clauses,
)
from pveforensics.timebase import duration_words

_WEIGHTS = """\
Weights are log-odds. What an answer starts with, plus what speaks for it, minus what speaks against it, is its score; the scores of
all answers that nothing excludes are turned into probabilities that add up to one. What the logs cannot tell weighs nothing."""

_COURSES = {
    Course.EVENT: "It happens at one time.",
    Course.OUTAGE: "It lasts, and the logs show its end.",
    Course.FAULT: "It lasts until it is repaired.",
}

_STEPS = {"look": "Look", "hold": "Hold: do not do this yet", "press": "Press", "later": "Later"}


def show_entry(name: str, extra: Sequence[str] = ()) -> str:
    """A rule, question, benign line or signature with its place as first line: in words, if it has steps or weights, then as it is written.

    `name` is an id, or the `docs` of a finding (`docs/rules/ID.md`); a finding goes before a signature of its name. Raises UsageError if there is none.
    """
    pack = load_pack(extra)
    found = re.fullmatch(r"docs/rules/(?:question-)?(.+)\.md", name)
    identity = found[1] if found else name
    for each in pack.entries:
        if each.id == identity:
            page = (
                _rule_page(each, pack)
                if isinstance(each, Rule)
                else _question_page(each, pack)
                if isinstance(each, Question)
                else ""
            )
            heading = f"\n{page.rstrip()}\n\n## As it is written\n\n" if page else ""
            return f"# {each.path}:{each.line}\n{heading}{_source_text(Path(each.path), each.line)}"
    for signature in pack.signatures:
        if signature.id == identity:
            return f"# {signature.path}:{signature.line}\n{_source_text(Path(signature.path), signature.line)}"
    raise UsageError(f"no rule, question or signature is called '{identity}'; `pveforensics rules list` shows all")


def _source_text(path: Path, line: int) -> str:
    """One entry of a list: its lines up to the next entry; the whole of a file that is no list."""
    lines = path.read_text(encoding="utf-8").splitlines()
    if not lines[line - 1].startswith("- "):
        return "\n".join(lines).rstrip()
    end = next((index for index, text in enumerate(lines[line:], line) if text.startswith(("- ", "#"))), len(lines))
    return "\n".join(lines[line - 1 : end]).rstrip()


def _rule_page(rule: Rule, pack: RulePack) -> str:
    sure = "as its question is answered" if rule.confidence is None else f"{rule.confidence:g}"
    parts = [
        f"# {_plain(rule.title)}",
        f"Rule `{rule.id}`, class `{rule.class_}`, criticality **{rule.criticality.value}**, confidence {sure}.",
        f"> {_plain(rule.summary)}",
        "## What it means\n\n" + _plain(rule.why),
        _section("How it is reported", [*_reporting(rule), *_headline_parts(rule)]),
        "## How it is proven\n\n" + "\n".join(_proof(rule, pack)),
        _section("What changes how sure or how grave it is", _conditions(rule)),
        _section("Causes", _causes(rule, pack)),
        _section("Not to be confused with", [f"- {text}" for text in rule.not_to_confuse]),
        _section("What to do", _remedies(rule)),
        _section("References", [f"- {text}" for text in rule.references]),
    ]
    return "\n\n".join(filter(None, parts))


def _reporting(rule: Rule) -> Iterator[str]:
    """Yield the keys from which the report builds status, severity, impact and the list of checks."""
    if rule.course:
        yield f"- Course: `{rule.course}`. {_COURSES[rule.course]}"
    if rule.intermittent is not None:
        yield f"- Intermittent: {f'for a match{_where(rule.intermittent)}' if rule.intermittent else 'always'}"
    if rule.severity_reason:
        yield f"- Severity: {rule.criticality.value}, because {_plain(rule.severity_reason)}"
    if rule.impact != GuestEffect():
        yield f"- Impact on guests: `{rule.impact.effect}` {_plain(rule.impact.text)}".rstrip()
    if rule.proof:
        yield f"- Quoted first: the lines of {', '.join(f'*{name}*' for name in rule.proof)}"
    if rule.check:
        yield f"- Name as a check: {rule.check}"
    if rule.component:
        yield f"- Applies only if the bundle shows the component `{rule.component}`"
    yield f"- Manual: {manual_section(rule)}"


def _headline_parts(rule: Rule) -> Iterator[str]:
    for name, text in asdict(rule.headline).items():
        if isinstance(text, str) and text and name != "about":
            yield f"- Headline, `{name}`: {_plain(text)}"


def _section(title: str, lines: Iterable[str]) -> str:
    body = "\n".join(lines)
    return f"## {title}\n\n{body}" if body else ""


def _proof(rule: Rule, pack: RulePack) -> Iterator[str]:
    """The steps in words, the answers that they rest on, and what the lines say that they look for."""
    if rule.applies:
        yield f"It is asked only where there is {describe_clause(rule.applies.clause)}; elsewhere {rule.applies.because}.\n"
    questions: dict[str, VerdictClause] = {}
    for number, step in enumerate(rule.find, 1):
        need = " (adds to the finding; it need not be there)" if step.optional else ""
        each = " Each such match is tried." if number == 1 else ""
        yield f"{number}. *{step.name}*: {_table_cell(describe_clause(step.clause))}{need}.{each}"
        questions |= {part.question: part for part in all_clauses(step.clause) if isinstance(part, VerdictClause)}
    if rule.per == "cluster":
        yield "\nThe steps look at all nodes together."
    if rule.merge:
        edges = (
            "whose starts and ends agree"
            if rule.merge.edges == "both"
            else f"less than {rule.merge.within_s:g} s apart"
        )
        yield f"\nOccurrences {edges} {'on any nodes' if rule.merge.on == 'any' else 'on one node'} are told as one."
    for question in pack.questions:
        if question.id in questions:
            yield f"\nThe question `{question.id}` weighs its answers against each other. The one asked for here:\n"
            for row in question.hypotheses:
                if row.name in questions[question.id].names:
                    yield from _hypothesis(row)
    yield from _glossary(all_clauses(rule), pack)


def _glossary(clauses: Iterable[Clause], pack: RulePack) -> Iterator[str]:
    kinds = dict.fromkeys(kind for clause in clauses if isinstance(clause, EventClause) for kind in clause.kinds)
    says: dict[str, str] = {}
    for signature in pack.signatures:
        says.setdefault(signature.kind, signature.says)
    rows = [f"| `{kind}` | {_table_cell(says[kind])} |" for kind in kinds if kind in says]
    if rows:
        yield "\n| event | what its line says |\n|---|---|"
        yield from rows
    states = dict.fromkeys(state for clause in clauses if isinstance(clause, StateClause) for state in clause.states)
    if states:
        yield f"\nStates are spans that the program reconstructs from many lines; here: {', '.join(f'`{state}`' for state in states)}."


def _conditions(rule: Rule) -> Iterator[str]:
    for grave in rule.criticality_when:
        yield f"- **{grave.criticality}** if {_table_cell(_plain(grave.because))}: {_table_cell(describe_clause(grave.clause))}."
    for sure in rule.confidence_when:
        yield f"- confidence {sure.weight:+g} if {_table_cell(_plain(sure.because))}: {_table_cell(describe_clause(sure.clause))}."


def _causes(rule: Rule, pack: RulePack) -> Iterator[str]:
    rows = rule.causes
    if isinstance(rows, str):
        question = next((each for each in pack.questions if each.id == rows), None)
        if question is None:
            return
        yield f"Weighed by the question `{rows}`.\n"
        rows = question.hypotheses
    for row in rows:
        yield from _hypothesis(row)


def _hypothesis(row: Hypothesis) -> Iterator[str]:
    """One answer with its weights (log-odds), as a table."""
    yield f"**{row.cause.replace('_', ' ')}** (`{row.name}`), before any evidence {row.prior:+g}\n"
    reasons = [(f"{each.weight:+g}", each.because) for each in row.speaks_for]
    reasons += [(f"{-each.weight:+g}", each.because) for each in row.against]
    reasons += [("excluded", each.because) for each in row.excluded_by]
    if reasons:
        yield "| weight | because |\n|---|---|"
        yield from (f"| {weight} | {_table_cell(_plain(because))} |" for weight, because in reasons)
        yield ""
    if row.decided_by:
        yield f"Decided by: {_command(row.decided_by)}\n"


def _remedies(rule: Rule) -> Iterator[str]:
    for word, title in _STEPS.items():
        if chosen := [each for each in rule.remedies if each.step == word]:
            yield f"**{title}**\n"
            for each in chosen:
                yield f"- {_plain(each.text)}" + (f": `{_command(each.command)}`" if each.command else "")
                yield from _remedy_notes(each)
            yield ""


def _remedy_notes(remedy: clauses.RemedyTemplate) -> Iterator[str]:
    if remedy.caution:
        yield f"  - Caution: {_plain(remedy.caution)}"
    if remedy.follows_check:
        yield "  - This step depends on the result of the check."
    if remedy.reaches:
        yield f"  - This step needs {_plain(remedy.reaches)} to be online."


def _question_page(question: Question, pack: RulePack) -> str:
    asked = [
        f"`{rule.id}`"
        for rule in pack.rules
        if question.id == rule.causes
        or any(isinstance(part, VerdictClause) and part.question == question.id for part in all_clauses(rule))
    ]
    parts = [
        f"# The question {question.id}",
        f"It is asked about {describe_clause(question.about.clause)} (below: *{question.about.name}*).",
        f"Asked by {', '.join(asked)}." if asked else "",
        _WEIGHTS,
        "## Answers\n\n" + "\n".join(line for row in question.hypotheses for line in _hypothesis(row)),
    ]
    return "\n\n".join(filter(None, parts))


def _plain(template: str) -> str:

    def word(found: re.Match[str]) -> str:
        name, _, part = found[1].partition(".")
        if part in ("start", "end", "at"):
            return "*time*"
        return f"*{(part.removeprefix('fields.') or {'times': 'number'}.get(name, name)).replace('_', ' ')}*"

    return re.sub(r"\{([a-z_][A-Za-z0-9_.]*)\}", word, template.replace("[[", "").replace("]]", "")).strip()


def _command(template: str) -> str:
    return re.sub(r"\{([a-z_][A-Za-z0-9_.]*)\}", lambda found: found[1].rpartition(".")[2].upper(), template)


def _table_cell(text: str) -> str:
    return " ".join(text.split()).replace("|", "\\|")


_ON = {"": "", "same": "", "other": " on another node", "any": " on any node"}


def describe_clause(clause: Clause) -> str:
    """What has to be there for the clause to hold, as a part of a sentence (Markdown: names stand in backticks)."""
    match clause:
        case clauses.EventClause():
            times = f" at least {clause.count} times" if clause.count > 1 else ""
            return f"{_names(clause.kinds)}{_where(clause.where)}{times}{_ON[clause.on]}{_window(clause.between)}"
        case clauses.StateClause():
            times = f" at least {clause.count} times" if clause.count > 1 else ""
            return f"the state {_names(clause.states)}{_where(clause.where)}{_length(clause)}{times}{_ON[clause.on]}{_window(clause.between)}"
        case clauses.AbsenceClause():
            return f"nothing of: {describe_clause(clause.inner)}" + (
                "" if clause.best_effort else " (and the log covers that time)"
            )
        case clauses.SettingClause():
            asked = "is missing" if clause.missing or clause.test is None else describe_field_test(clause.test)
            return (
                f"the setting `{clause.key}` {'differs between the nodes' if clause.differs else asked}{_ON[clause.on]}"
            )
        case clauses.SnapshotClause():
            rows = f", with a row{_where(clause.rows)}" if clause.rows else ""
            return f"the output of {_names(clause.kinds)}{_where(clause.where)}{rows}{_ON[clause.on]}{_window(clause.between)}"
        case clauses.ThresholdClause():
            what = f"{clause.count} values of `{clause.distinct}`" if clause.distinct else f"{clause.count} times"
            return f"{describe_clause(clause.inner)}, at least {what} within {duration_words(clause.within_s)}"
        case clauses.VerdictClause():
            sure = f" with a confidence of {clause.at_least} or more" if clause.at_least else ""
            return f"the question `{clause.question}` is answered with {_names(clause.names)}{sure}{_ON[clause.on]}{_window(clause.between)}"
        case clauses.AllClause():
            return "all of: " + "; ".join(describe_clause(part) for part in clause.parts)
        case clauses.AnyClause():
            return "one of: " + "; ".join(describe_clause(part) for part in clause.parts)


def describe_edge(edge: clauses.WindowEdge) -> str:
    """`3 min before the start of *end*`."""
    where = {"start": "the start of", "end": "the end of"}.get(edge.which, "")
    edge_name = f"{where} *{edge.name}*".strip()
    if not edge.offset_s:
        return edge_name
    return f"{duration_words(abs(edge.offset_s))} {'before' if edge.offset_s < 0 else 'after'} {edge_name}"


def describe_field_test(test: FieldTest) -> str:
    """What a field must hold, as a part of a sentence."""
    if test.op == "versions":
        return f"is a version from {_value(test.values[0])} on, before {_value(test.values[1])}"
    values = " or ".join(map(_value, test.values))
    return {
        "in": "is {}",
        "not": "is not {}",
        "has": "holds the word {}",
        "contains": "contains {}",
        "bit": "has bit {} set",
        "below": "is below {}",
        "above": "is above {}",
    }[test.op].format(values)


def _value(value: str) -> str:
    """A value that is compared with: itself, or the field of a step that it stands for."""
    if value == "{node}":
        return "the same node"
    if found := re.fullmatch(r"\{(\w+)\.(?:fields\.)?(\w+)\}", value):
        return f"the `{found[2]}` of *{found[1]}*"
    return f"`{re.sub(r'[{}]', '', value).removesuffix('.0')}`" if value else "empty"


def _names(names: tuple[str, ...]) -> str:
    return " or ".join(f"`{name}`" for name in names)


def _where(where: Where) -> str:
    return " whose " + " and ".join(f"`{name}` {describe_field_test(test)}" for name, test in where) if where else ""


def _window(between: clauses.ClauseWindow | None) -> str:
    if between is None:
        return ""
    if between.start == between.end:
        return f", at {describe_edge(between.start)}"
    return f", between {describe_edge(between.start)} and {describe_edge(between.end)}"


def _length(clause: clauses.StateClause) -> str:
    parts = []
    if clause.min_s is not None:
        parts.append(f"at least {duration_words(clause.min_s)}")
    if clause.max_s is not None:
        parts.append(f"at most {duration_words(clause.max_s)}")
    return f" for {' and '.join(parts)}" if parts else ""
