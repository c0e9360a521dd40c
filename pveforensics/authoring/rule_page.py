"""Writes the output of `rules show`: what a rule means, how it is detected, what it recommends, and its source."""

import re
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from msgspec.structs import asdict

from pveforensics.authoring.repair_trials import describe_risks, describe_trial
from pveforensics.authoring.run_examples import case_of_example
from pveforensics.errors import UsageError
from pveforensics.findings.counting import kind_of_rule
from pveforensics.findings.manual import manual_section
from pveforensics.model import Course, GuestEffect, RuleTraits
from pveforensics.resources import rules_folder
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
from pveforensics.rulepack.procedures import Procedure, RepairTrial
from pveforensics.rulepack.signatures import Signature
from pveforensics.rulepack.yamlfile import read_rule_text
from pveforensics.timebase import duration_words

_WEIGHTS = """\
Each answer starts with an initial likelihood. Strong, moderate or weak evidence then raises or lowers it.
The answers that are not ruled out are compared to determine the confidence of each. Missing evidence has no effect."""

# These are the lowest weights, in log-odds, that are described as strong and as moderate.
_STRONG, _MODERATE = 4.0, 2.0

_PLACEHOLDER_NAMES = {
    "at": "time",
    "start": "start time",
    "end": "end time",
    "times": "number",
    "elsewhere": "affected nodes",
    "quote": "log message",
    "how": "description",
    "what": "description",
    "why": "reason",
    "who": "name",
    "card": "NIC",
    "nic": "NIC",
    "ifname": "interface",
    "comm": "process",
    "dev": "device",
    "jobid": "job ID",
    "sid": "HA resource",
    "vmid": "VMID",
}
"""Display names for the placeholders whose own name would mean little to a reader."""

_COURSES = {
    Course.EVENT: "The finding describes a single point in time.",
    Course.OUTAGE: "The condition persists until the logs show that it has ended.",
    Course.FAULT: "The condition persists until it is repaired.",
}

_STEPS = {"look": "Checks", "hold": "Actions to avoid", "press": "Fix", "later": "Follow-up"}


_Shown = Rule | Question | clauses.BenignRule | Procedure | Signature


def show_entry(name: str, extra: Sequence[str] = ()) -> str:
    """Return the position and YAML source of a rule, question, benign message, repair or signature.

    Rules and questions are also described in words. `name` is an id, or the `docs` value of a finding
    (`docs/rules/ID.md`). A rule takes precedence over a signature of the same name. Raises UsageError for an unknown
    name.
    """
    pack = load_pack(extra)
    found = re.fullmatch(r"docs/rules/(?:question-)?(.+)\.md", name)
    identity = found[1] if found else name
    entries: tuple[_Shown, ...] = (*pack.entries, *pack.procedures, *pack.signatures)
    for entry in entries:
        if entry.id == identity:
            source = _source_text(Path(entry.path), entry.line)
            return f"# {entry.path}:{entry.line}\n{_introduce(entry, pack)}{source}"
    raise UsageError(f"unknown rule, question or signature '{identity}'. Run `pveforensics rules list` to list the IDs")


def _introduce(entry: _Shown, pack: RulePack) -> str:
    """Return the lines before the source. A benign message and a signature have none."""
    if isinstance(entry, Rule | Question):
        page = _rule_page(entry, pack) if isinstance(entry, Rule) else _question_page(entry, pack)
        return f"\n{page.rstrip()}\n\n## YAML source\n\n"
    if not isinstance(entry, Procedure):
        return ""
    risks = describe_risks(entry, pack.procedures)
    trial = f"# Lab test: {describe_trial(entry.tested or RepairTrial())}\n" if entry.goal else ""
    return f"# Risks: {risks}.\n{trial}" if risks else trial


def _source_text(path: Path, line: int) -> str:
    """Return the list entry that begins at a line, or the whole file if it is not a list."""
    lines = read_rule_text(path).splitlines()
    if not lines[line - 1].startswith("- "):
        return "\n".join(lines).rstrip()
    end = next((index for index, text in enumerate(lines[line:], line) if text.startswith(("- ", "#"))), len(lines))
    return "\n".join(lines[line - 1 : end]).rstrip()


def _rule_page(rule: Rule, pack: RulePack) -> str:
    """Return the Markdown page of a rule, without the sections that would be empty."""
    confidence = "depends on the evidence" if rule.confidence is None else f"is {rule.confidence:.0%}"
    parts = [
        f"# {_readable(rule.title)}",
        f"The rule `{rule.id}` belongs to the class `{rule.class_}`.",
        f"Its severity is **{rule.criticality.value}**, and its confidence {confidence}.",
        f"> {_readable(rule.summary)}",
        "## Explanation\n\n" + _readable(f"{rule.why.rstrip()} {rule.why_in_cluster}".rstrip()),
        _section("Reporting", [*_reporting(rule), *_headline_parts(rule)]),
        "## Detection\n\n" + "\n".join(_detection_section(rule, pack)),
        _section("Severity and confidence adjustments", _conditions(rule)),
        _section("Causes", _causes(rule, pack)),
        _section("Similar problems", [f"- {text}" for text in rule.not_to_confuse]),
        _section("What to do", [*_repairs(rule, pack), *_remedies(rule)]),
        _section("References", [f"- {text}" for text in rule.references]),
    ]
    return "\n\n".join(filter(None, parts))


def _reporting(rule: Rule) -> Iterator[str]:
    """Yield the keys from which the report builds status, severity, impact and the list of checks."""
    if rule.course:
        yield f"- Course: `{rule.course}`. {_COURSES[rule.course]}"
    yield f"- Kind: `{kind_of_rule(rule)}`."
    if rule.intermittent is not None:
        yield f"- Intermittent: {f'for a match{_describe_field_tests(rule.intermittent)}' if rule.intermittent else 'always'}"
    if rule.severity_reason:
        yield f"- Severity: {rule.criticality.value}, because {_readable(rule.severity_reason)}"
    if rule.impact != GuestEffect():
        yield f"- Impact on guests: `{rule.impact.effect}` {_readable(rule.impact.text)}".rstrip()
    yield from _traits(rule.traits)
    if rule.proof:
        yield f"- Steps whose log lines are quoted first: {', '.join(f'`{name}`' for name in rule.proof)}"
    if rule.check:
        yield f"- Check name: {rule.check}"
    if rule.component:
        yield f"- Required component: `{rule.component}`"
    yield f"- Manual: {manual_section(rule)}"


def _traits(traits: RuleTraits) -> Iterator[str]:
    labeled = {
        "Harm": traits.harm,
        "Interrupts": traits.interrupts,
        "Also weighed as the cause": ", ".join(traits.weighed_as),
        "Predicted harm": traits.predicts,
        "Also accepted as": ", ".join(traits.split_from),
    }
    return (f"- {label}: `{value}`" for label, value in labeled.items() if value)


def _headline_parts(rule: Rule) -> Iterator[str]:
    """Yield a list item for each text of the rule's headline. `about` is a keyword, not a text."""
    for name, text in asdict(rule.headline).items():
        if isinstance(text, str) and text and name != "about":
            yield f"- Headline, `{name}`: {_readable(text)}"


def _section(title: str, lines: Iterable[str]) -> str:
    body = "\n".join(lines)
    return f"## {title}\n\n{body}" if body else ""


def _describe_merge(merge: clauses.MergeRule) -> Iterator[str]:
    nodes = "on any node" if merge.on == "any" else "on the same node"
    edges = "have the same start and end" if merge.edges == "both" else f"are less than {merge.within_s:g} s apart"
    yield f"\nOccurrences {nodes} are merged into one finding if they {edges}."
    if merge.by:
        yield f"They must agree in these fields: {', '.join(merge.by)}."


def _detection_section(rule: Rule, pack: RulePack) -> Iterator[str]:
    """Yield the steps in words, the hypotheses that they depend on, and the meaning of their events."""
    if rule.applies:
        yield f"The rule applies only if there is a match for {describe_clause(rule.applies.clause)}. Otherwise, it is skipped because {rule.applies.because}.\n"
    questions: dict[str, VerdictClause] = {}
    for number, step in enumerate(rule.find, 1):
        need = " (optional)" if step.optional else ""
        each = " The rule is evaluated for each match." if number == 1 else ""
        yield f"{number}. `{step.name}`{need}: {_table_cell(describe_clause(step.clause))}.{each}"
        questions |= {part.question: part for part in all_clauses(step.clause) if isinstance(part, VerdictClause)}
    if rule.per == "cluster":
        yield "\nThe steps are evaluated across all nodes."
    if rule.merge:
        yield from _describe_merge(rule.merge)
    for question in pack.questions:
        if question.id in questions:
            yield f"\nThe question `{question.id}` compares several possible answers. This rule uses the following:\n"
            for row in question.hypotheses:
                if row.name in questions[question.id].names:
                    yield from _hypothesis(row)
    yield from _glossary(all_clauses(rule), pack)


def _glossary(clauses: Iterable[Clause], pack: RulePack) -> Iterator[str]:
    """Yield a table with the meaning of each event that the clauses use, and a note on the states that they use."""
    kinds = dict.fromkeys(kind for clause in clauses if isinstance(clause, EventClause) for kind in clause.kinds)
    says: dict[str, str] = {}
    for signature in pack.signatures:
        says.setdefault(signature.kind, signature.says)
    rows = [f"| `{kind}` | {_table_cell(says[kind])} |" for kind in kinds if kind in says]
    if rows:
        yield "\n| Event | Meaning |\n|---|---|"
        yield from rows
    states = dict.fromkeys(state for clause in clauses if isinstance(clause, StateClause) for state in clause.states)
    if states:
        yield f"\nA state is a period that is reconstructed from several log lines. This rule uses {', '.join(f'`{state}`' for state in states)}."


def _conditions(rule: Rule) -> Iterator[str]:
    """Yield a list item for each condition that changes the rule's severity or confidence."""
    for escalation in rule.criticality_when:
        yield f"- The severity is **{escalation.criticality}** if {_table_cell(_readable(escalation.because))}."
        yield f"  - Condition: {_table_cell(describe_clause(escalation.clause))}"
    for adjustment in rule.confidence_when:
        change = (
            f"{'rises' if adjustment.weight > 0 else 'falls'} by {abs(adjustment.weight) * 100:.0f} percentage points"
        )
        yield f"- The confidence {change} if {_table_cell(_readable(adjustment.because))}."
        yield f"  - Condition: {_table_cell(describe_clause(adjustment.clause))}"


def _causes(rule: Rule, pack: RulePack) -> Iterator[str]:
    """Yield the possible causes of a rule, which are either its own or the answers to the question that it names."""
    rows = rule.causes
    if isinstance(rows, str):
        question = next((each for each in pack.questions if each.id == rows), None)
        if question is None:
            return
        yield f"The question `{rows}` determines the cause.\n"
        rows = question.hypotheses
    for row in rows:
        yield from _hypothesis(row)


def _strength(weight: float) -> str:
    """Describe the weight of a piece of evidence in one word."""
    if weight >= _STRONG:
        return "strong"
    return "moderate" if weight >= _MODERATE else "weak"


def _initial_likelihood(prior: float) -> str:
    """Describe how likely an answer is before any evidence. A prior of 0 is neutral."""
    if prior <= -_STRONG:
        return "very low"
    if prior <= -1:
        return "low"
    return "high" if prior >= 1 else "average"


def _hypothesis(row: Hypothesis) -> Iterator[str]:
    """Yield one answer with a table of the evidence for and against it."""
    yield f"**{row.cause.replace('_', ' ')}** (`{row.name}`). The initial likelihood is {_initial_likelihood(row.prior)}.\n"
    reasons = [(f"for ({_strength(each.weight)})", each.because) for each in row.speaks_for]
    reasons += [(f"against ({_strength(each.weight)})", each.because) for each in row.against]
    reasons += [("rules it out", each.because) for each in row.excluded_by]
    if reasons:
        yield "| Weight | Evidence |\n|---|---|"
        yield from (f"| {weight} | {_table_cell(_readable(because))} |" for weight, because in reasons)
        yield ""
    if row.decided_by:
        yield f"Evidence that would confirm it: {_command(row.decided_by)}\n"


def _repairs(rule: Rule, pack: RulePack) -> Iterator[str]:
    """Yield the procedures that answer the rule in its examples. They belong to states, so no rule names them."""
    if not Path(rule.path).is_relative_to(rules_folder()):
        return
    procedures: set[str] = set()
    for case in (case_of_example(example, pack) for example in rule.examples if example.fires):
        findings = {finding.id for finding in case.findings if finding.rule == rule.id}
        procedures.update(repair.procedure for repair in case.repairs if not findings.isdisjoint(repair.findings))
    if procedures:
        yield "**Repair**\n"
        yield from (f"- See `pveforensics rules show {procedure}`." for procedure in sorted(procedures))
        yield ""


def _remedies(rule: Rule) -> Iterator[str]:
    """Yield the rule's recommended actions as Markdown lists, with a heading for each kind of step."""
    for word, title in _STEPS.items():
        if chosen := [each for each in rule.remedies if each.step == word]:
            yield f"**{title}**\n"
            for each in chosen:
                yield f"- {_readable(each.text)}" + (f": `{_command(each.command)}`" if each.command else "")
                yield from _remedy_notes(each)
            yield ""


def _remedy_notes(remedy: clauses.RemedyTemplate) -> Iterator[str]:
    """Yield the indented list items below a recommended action: its caution and its preconditions."""
    if remedy.caution:
        yield f"  - Caution: {_readable(remedy.caution)}"
    if remedy.follows_check:
        yield "  - This step depends on the result of the check."
    if remedy.requires:
        yield f"  - Precondition: {_readable(remedy.requires.check.text)}."
    if remedy.reaches:
        yield f"  - This step needs {_readable(remedy.reaches)} to be online."


def _uses_question(rule: Rule, question: Question) -> bool:
    """Return whether a rule takes its causes from a question, or tests the answer in one of its clauses."""
    if question.id == rule.causes:
        return True
    return any(isinstance(part, VerdictClause) and part.question == question.id for part in all_clauses(rule))


def _question_page(question: Question, pack: RulePack) -> str:
    """Return the Markdown page of a question: its subject, the rules that use it, and its possible answers."""
    asked = [f"`{rule.id}`" for rule in pack.rules if _uses_question(rule, question)]
    parts = [
        f"# Question {question.id}",
        f"The question is evaluated for {describe_clause(question.about.clause)} (step `{question.about.name}`).",
        f"It is used by {', '.join(asked)}." if asked else "",
        _WEIGHTS,
        "## Answers\n\n" + "\n".join(line for row in question.hypotheses for line in _hypothesis(row)),
    ]
    return "\n\n".join(filter(None, parts))


def _readable(template: str) -> str:
    """Return a sentence with each placeholder in angle brackets, as in the synopsis of a man page."""

    def word(found: re.Match[str]) -> str:
        name, _, part = found[1].partition(".")
        key = part.removeprefix("fields.") or name
        if part == "when":
            return "at <time>"
        return f"<{_PLACEHOLDER_NAMES.get(key, key.replace('_', ' '))}>"

    return re.sub(r"\{([a-z_][A-Za-z0-9_.]*)\}", word, template.replace("[[", "").replace("]]", "")).strip()


def _command(template: str) -> str:
    """Return a command with each placeholder as an uppercase word, such as `VMID` for `{it.fields.vmid}`."""
    # Double brackets around a placeholder mark an optional part, and are not part of the command.
    complete = re.sub(r"\[\[([^]]*\{[^]]*)\]\]", r"\1", template)
    return re.sub(r"\{([a-z_][A-Za-z0-9_.]*)\}", lambda found: found[1].rpartition(".")[2].upper(), complete)


def _table_cell(text: str) -> str:
    return " ".join(text.split()).replace("|", "\\|")


_ON = {"": "", "same": "", "other": " on another node", "any": " on any node"}


def describe_clause(clause: Clause) -> str:
    """Return what a clause requires, as a Markdown phrase with names in backticks."""
    match clause:
        case clauses.EventClause():
            return f"{_names(clause.kinds)}{_describe_field_tests(clause.where)}{_times(clause.count)}{_node_and_window(clause)}"
        case clauses.StateClause():
            conditions = _describe_field_tests(clause.where) + _length(clause) + _times(clause.count)
            return f"the state {_names(clause.states)}{conditions}{_node_and_window(clause)}"
        case clauses.AbsenceClause():
            coverage = "" if clause.best_effort else " (the log must cover that period)"
            return f"no match for {describe_clause(clause.inner)}{coverage}"
        case clauses.SettingClause():
            return f"the setting `{clause.key}` {_setting_condition(clause)}{_ON[clause.on]}"
        case clauses.SnapshotClause():
            rows = f", with a row{_describe_field_tests(clause.rows)}" if clause.rows else ""
            return f"the output of {_names(clause.kinds)}{_describe_field_tests(clause.where)}{rows}{_node_and_window(clause)}"
        case clauses.ThresholdClause():
            amount = f"{clause.count} values of `{clause.distinct}`" if clause.distinct else f"{clause.count} times"
            return f"{describe_clause(clause.inner)}, at least {amount} within {duration_words(clause.within_s)}"
        case clauses.VerdictClause():
            confidence = f" with a confidence of {clause.at_least} or more" if clause.at_least else ""
            answer = f"{_names(clause.names)}{confidence}{_node_and_window(clause)}"
            return f"the question `{clause.question}` is answered with {answer}"
        case clauses.AllClause():
            return "all of: " + "; ".join(map(describe_clause, clause.parts))
        case clauses.AnyClause():
            return "one of: " + "; ".join(map(describe_clause, clause.parts))


def _times(count: int) -> str:
    return f" at least {count} times" if count > 1 else ""


def _node_and_window(clause: EventClause | StateClause | clauses.SnapshotClause | VerdictClause) -> str:
    is_narrowed = isinstance(clause, EventClause | StateClause) and clause.dependency
    return _ON[clause.on] + _window(clause.between) + (", apart from unrelated resources" if is_narrowed else "")


def _setting_condition(clause: clauses.SettingClause) -> str:
    if clause.differs:
        return "differs between the nodes"
    if clause.missing or clause.test is None:
        return "is missing"
    return describe_field_test(clause.test)


def describe_edge(edge: clauses.WindowEdge) -> str:
    """Describe one end of a window, such as "3 min before the start of step `loss`"."""
    where = {"start": "the start of", "end": "the end of"}.get(edge.which, "")
    edge_name = f"{where} step `{edge.name}`".strip()
    if not edge.offset_s:
        return edge_name
    return f"{duration_words(abs(edge.offset_s))} {'before' if edge.offset_s < 0 else 'after'} {edge_name}"


def describe_field_test(test: FieldTest) -> str:
    """Return what a test requires of a field, such as "is below `3`"."""
    if test.op == "versions":
        return f"is at least version {_value(test.values[0])} and older than {_value(test.values[1])}"
    values = " or ".join(map(_value, test.values))
    return {
        "in": "is {}",
        "not": "is not {}",
        "has": "contains the word {}",
        "contains": "contains {}",
        "lacks": "does not contain {}",
        "bit": "has bit {} set",
        "below": "is below {}",
        "above": "is above {}",
    }[test.op].format(values)


def _value(value: str) -> str:
    """Describe a value in a test, which is either a literal or a field of a step."""
    if value == "{node}":
        return "the same node"
    if found := re.fullmatch(r"\{(\w+)\.(?:fields\.)?(\w+)\}", value):
        step, field = found.groups()
        return f"the `{field}` of step `{step}`"
    if not value:
        return "empty"
    literal = re.sub(r"[{}]", "", value).removesuffix(".0")
    return f"`{literal}`"


def _names(names: tuple[str, ...]) -> str:
    return " or ".join(f"`{name}`" for name in names)


def _describe_field_tests(where: Where) -> str:
    """Return the tests on fields as a relative clause that begins with ` whose`, or an empty string."""
    return " whose " + " and ".join(f"`{name}` {describe_field_test(test)}" for name, test in where) if where else ""


def _window(between: clauses.ClauseWindow | None) -> str:
    """Return the time window of a clause as a phrase that begins with a comma, or an empty string."""
    if between is None:
        return ""
    if between.start == between.end:
        return f", at {describe_edge(between.start)}"
    return f", between {describe_edge(between.start)} and {describe_edge(between.end)}"


def _length(clause: clauses.StateClause) -> str:
    """Return the limits on the duration of a state, such as ` for at least 30 s`, or an empty string."""
    parts = []
    if clause.min_s is not None:
        parts.append(f"at least {duration_words(clause.min_s)}")
    if clause.max_s is not None:
        parts.append(f"at most {duration_words(clause.max_s)}")
    return f" for {' and '.join(parts)}" if parts else ""
