"""Everything else, one line each: a closed fold still answers, and nothing that was found is left out."""

from collections.abc import Sequence
from itertools import groupby

from msgspec import Struct

from pveforensics.case import schema
from pveforensics.model import join_names
from pveforensics.report.answers.cards import Card
from pveforensics.report.answers.importance import IncidentView, weigh_finding
from pveforensics.report.answers.present import backup_words, guest_name
from pveforensics.report.phrases import (
    WallClock,
    all_of,
    begin_sentence,
    cause_word,
    count_words,
    criticality_rank,
    duration_range,
    known_times,
    size_in_decimal,
    time_us,
)

MOST_ROWS = 60


class Row(Struct, frozen=True):
    """One line of a fold: what, and what is said of it; `lines` are ids of evidence, `code` is shown as a command."""

    what: str
    more: str = ""
    code: str = ""
    lines: Sequence[str] = ()
    id: str = ""


class Fold(Struct, frozen=True):
    """One answer that is folded: its question, the short answer, and the rows behind it. More rows than somebody reads are counted."""

    title: str
    short: str
    rows: tuple[Row, ...]
    left_out: int


def make_rest(
    doc: schema.Document,
    clock: WallClock,
    views: Sequence[IncidentView],
    lead: IncidentView | None,
    cards: Sequence[Card],
) -> tuple[Fold, ...]:
    """All folds that have something to say."""
    shown = {finding.id for card in cards for finding in (card.finding, *card.others)}
    unexplained = [Row(each.text, place_unexplained(each, clock), lines=each.evidence[:1]) for each in doc.unexplained]
    harmless = [Row(each.text, begin_sentence(f"{each.why}."), lines=each.evidence[:1]) for each in doc.benign]
    excluded = lead.head.ruled_out if lead else []
    ruled_out = [
        Row(begin_sentence(cause_word(each.cause)), begin_sentence(f"{each.why}."), lines=each.evidence[:1])
        for each in excluded
    ]
    clear = {check.rule: check.reason for check in doc.checks if check.outcome == "clear"}
    good = [
        Row(rule.replace("-", " ").capitalize(), begin_sentence(f"{reason}.")) for rule, reason in sorted(clear.items())
    ]
    folds = (
        _incidents(clock, views, lead),
        _steps(doc),
        _backups(clock, lead),
        _stopwatch(lead),
        _also_found(doc, clock, shown),
        ("Lines that sound like trouble and that no rule explains", count_words(len(unexplained), "kind"), unexplained),
        ("Alarming lines that mean nothing here", count_words(len(harmless), "kind"), harmless),
        ("What it was not", join_names([row.what.lower() for row in ruled_out], 5), ruled_out),
        ("Checked and found good", count_words(len(good), "check"), good),
        _unchecked(doc),
        ("Post-mortem form", "filled in as far as the logs go", _form(doc, clock, lead)),
        _read(doc),
    )
    return tuple(
        Fold(title, short.rstrip(". "), tuple(rows[:MOST_ROWS]), len(rows[MOST_ROWS:]))
        for title, short, rows in folds
        if rows
    )


_FoldParts = tuple[str, str, list[Row]]  # title, short answer and rows of a fold; one without rows is left out


def _when(clock: WallClock, us: int | None) -> str:
    return "No time" if us is None else f"{clock.day(us, year=False)}, {clock.time(us, seconds=True)}"


def _incidents(clock: WallClock, views: Sequence[IncidentView], lead: IncidentView | None) -> _FoldParts:
    rows = [Row(_when(clock, view.start), f"{view.head.claim}.", lines=view.head.evidence[:1]) for view in views]
    return (
        f"{all_of(len(views), 'incidents')}, by time",
        f"the one above: {_when(clock, lead.start if lead else None)}",
        rows if rows[1:] else [],
    )


def _steps(doc: schema.Document) -> _FoldParts:
    steps, donts = [], []
    for remedy in (step.remedy for step in doc.steps):
        if remedy.step == "hold" and not remedy.command:
            donts.append(Row(f"Mind: {remedy.text[:1].lower()}{remedy.text[1:]}", remedy.caution))
        else:
            where = f"On {remedy.node}: " if remedy.node and remedy.command else ""
            steps.append(Row(where + remedy.text, f"{remedy.caution} {remedy.expect}".strip(), remedy.command))
    short = count_words(len(steps), "step") + (f", {count_words(len(donts), 'thing')} not to do" if donts else "")
    return "Everything to do, in this order", short, [*steps, *donts]


def _backups(clock: WallClock, lead: IncidentView | None) -> _FoldParts:
    backups = lead.backups if lead else []
    missing = sum(each.at is None for each in backups)
    rows = [Row(guest_name(each.guest), backup_words(each, clock), lines=each.evidence[:1]) for each in backups]
    short = f"{missing} without one in the bundle" if missing else "all have one"
    return "Last good backup of each guest that was hit", short, rows if missing < len(backups) else []


def _stopwatch(lead: IncidentView | None) -> _FoldParts:
    rows, seen, late = [], 0, 0
    for each in (each for finding in (lead.findings if lead else ()) for each in finding.stopwatch):
        low, high = each.expected_s
        slack = max(2.0, 0.1 * high)
        is_late = each.measured_s is not None and not low - slack <= each.measured_s <= high + slack
        expected = f"expected {low:.0f} s" if round(low) == round(high) else f"expected {low:.0f} to {high:.0f} s"
        measured = f"{each.measured_s:.0f} s" if each.measured_s is not None else "Not measured"
        rows.append(
            Row(
                begin_sentence(each.step),
                f"{measured}, {expected}{', not as expected' if is_late else ''}. {each.note}".strip(),
            )
        )
        seen += each.measured_s is not None
        late += is_late
    short = f"{late} of {seen} did not." if late else f"Yes, all {seen}."
    return "Did each step of the fencing come on time?", short, rows if seen else []


def _also_found(doc: schema.Document, clock: WallClock, shown: set[str]) -> _FoldParts:
    """Findings that are no part of the story, equal ones together, the gravest first."""
    weights = {each.id: weigh_finding(each) for each in doc.findings if each.id not in shown}
    others = [each for each in doc.findings if each.id not in shown]
    others.sort(key=lambda each: (-weights[each.id], -criticality_rank(each.criticality), each.rule, each.start or ""))
    rows: list[Row] = []
    for _, group in groupby(others, key=lambda each: (weights[each.id] > 0, each.rule)):
        first, *more = group
        if len(more) < 3:
            rows += (Row(each.claim, each.summary, lines=each.evidence[:1], id=each.id) for each in (first, *more))
            continue
        starts = known_times(*(each.start for each in (first, *more)))
        span = f" {_when(clock, min(starts))} to {_when(clock, max(starts))}." if starts else ""
        rows.append(
            Row(
                f"{first.claim}, and {len(more)} alike", f"{first.summary}{span}", lines=first.evidence[:1], id=first.id
            )
        )
    failures = sum(weight > 0 for weight in weights.values())
    counts = ((failures, "more failure"), (len(others) - failures, "smaller thing" if failures else "small thing"))
    short = ", ".join(count_words(count, what) for count, what in counts if count)
    return "Also found", f"{short}, {others[0].claim}" if len(others) == 1 else short, rows


def place_unexplained(line: schema.UnexplainedLine, clock: WallClock) -> str:
    """Who said it, how often, where and when first."""
    times = "once" if line.count == 1 else f"{line.count} times"
    who = f"{line.program}, " if line.program else ""
    return f"{who}{times} on {join_names(line.nodes)}, first {_when(clock, time_us(line.start))}"


def _unchecked(doc: schema.Document) -> _FoldParts:
    reasons: dict[str, dict[str, None]] = {}
    for check in doc.checks:
        if check.outcome == "could_not_check":
            reasons.setdefault(check.reason, {})[check.rule.replace("-", " ")] = None
    ranked = sorted(reasons.items(), key=lambda each: (-len(each[1]), each[0]))
    rows = [Row(begin_sentence(reason), f"Open: {join_names(list(rules), 8)}.") for reason, rules in ranked]
    count = count_words(len({rule for rules in reasons.values() for rule in rules}), "check")
    return "Could not be checked", f"{count}; mostly because {ranked[0][0]}" if ranked else "", rows


def _form(doc: schema.Document, clock: WallClock, lead: IncidentView | None) -> list[Row]:
    if lead is None or lead.start is None:
        return []
    best = lead.head.best_cause
    hit = [guest.guest for guest in lead.guests] or [guest for finding in lead.findings for guest in finding.guests]
    guests = ", ".join(map(guest_name, dict.fromkeys(hit))) or "none named in the logs"
    length = duration_range((lead.end - lead.start) / 1e6) if lead.end and lead.end > lead.start else "a moment"
    length = length if lead.head.end else "no end in the logs"
    trigger = lead.incident.trigger if lead.incident else ""
    return [
        Row("Date", f"{clock.day(lead.start)}, {clock.time(lead.start)} {clock.label}"),
        Row("Summary", lead.incident.title if lead.incident else lead.head.title),
        Row("Impact", f"{join_names(lead.head.nodes) or 'no node named'}; guests: {guests}; {length}"),
        Row("Trigger", trigger or "not in the logs"),
        Row("Root cause", cause_word(best.cause) if best and best.confidence >= 0.4 else "not known"),
        Row(
            "Action items",
            "; ".join(step.remedy.text for step in doc.steps if step.remedy.step == "later") or "none from the logs",
        ),
        Row("Detection, lessons", "to be filled in by the team"),
    ]


def _read(doc: schema.Document) -> _FoldParts:
    rows = [
        Row(
            each.path,
            f"{each.kind}, {count_words(each.lines, 'line')}, {size_in_decimal(each.size)}, SHA-256 {each.sha256[:16]}",
        )
        for each in doc.sources
    ]
    rows += [Row(f"Not read: {skipped.path}", skipped.reason) for skipped in doc.not_read]
    rows += [Row("Note", note) for note in doc.notes]
    for node in doc.nodes:
        way = "ahead" if node.clock_offset_s > 0 else "behind"
        off = f", {abs(node.clock_offset_s):.1f} s {way}" if abs(node.clock_offset_s) >= 0.1 else ""
        if off or "assum" in node.timezone_basis:
            rows.append(
                Row(f"Clock of {node.name}", f"{node.timezone or 'no zone'} ({node.timezone_basis or 'not told'}){off}")
            )
    rows.append(
        Row("Made by", f"{doc.generator.name} {doc.generator.version}, rules {doc.generator.rules_sha256[:12]}")
    )
    logs, lines = sum(node.in_bundle for node in doc.nodes), sum(source.lines for source in doc.sources)
    damaged = sum(skipped.damage for skipped in doc.not_read)
    short = f"{count_words(logs, 'node')}, {count_words(len(doc.sources), 'file')}, {count_words(lines, 'line')}"
    return "What was read", short + (f"; {count_words(damaged, 'damaged file')}" if damaged else ""), rows
