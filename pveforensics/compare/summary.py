"""The top of a comparison: its headline and its key facts.

The first result that fits applies. An improvement is a finding that is resolved or was not seen again.

- Not the same cluster: The inputs were compared only because of `--anyway`.
- Worse: A new or worse finding is more severe than every improvement.
- Mixed: There is a new or worse finding, and an improvement that is at least as severe.
- Unknown: A status is unknown or an input is incomplete or the new one lacks a node, and either the result would be
  Unchanged or a finding may be new. The latter is ignored if an ongoing failure has ended that is more severe than
  every finding that is present or may be new.
- Unchanged: Nothing improved, or an event occurred again that is more severe than every improvement.
- Better: A finding is resolved, no status is unknown, and both inputs are complete, without a lost node.
- Possibly better: Any other improvement. An event that was not seen again may have happened outside the logs.
"""

from collections.abc import Sequence

from pveforensics.compare.phrases import length_words
from pveforensics.compare.schema import STATUSES, Comparison, Fact, Row, RowStatus, Summary
from pveforensics.model import LIKELY, Phrase, WallClock, join_names
from pveforensics.model.basics import severity_rank
from pveforensics.model.wording import count_words, list_nodes

_MOST_HEADLINE_WORDS = 30
_HEADLINE_LABELS = {
    "new": "New",
    "worse": "Worse",
    "still_there": "Still present",
    "cannot_tell": "Could not be rechecked",
    "quiet": "Not seen again",
    "repaired": "Resolved",
}


def summarize(comparison: Comparison, clock: WallClock) -> Summary:
    """Return the summary of a comparison whose other parts are complete."""
    rows = comparison.rows
    problems = [row for row in rows if is_problem(row)]
    parts = _headline(problems)
    levels = (row.criticality for row in regressions(rows))
    facts = [
        _resolved(problems),
        _new_or_worse(problems),
        _changes(comparison),
        _confidence(comparison),
        _missing_evidence(comparison),
    ]
    return Summary(
        headline="".join(part.text for part in parts),
        headline_parts=parts,
        severity=max(levels, key=severity_rank, default="info"),
        counts={status: len(_with_status(rows, status)) for status in STATUSES},
        facts=facts,
        clock=clock,
    )


def regressions(rows: Sequence[Row]) -> list[Row]:
    """Return the rows that are new or worse and not accepted. Only these count for `--fail-on`."""
    return [row for row in _with_status(rows, "new", "worse") if row.accepted is None]


def is_problem(row: Row) -> bool:
    """Return whether a row counts for the top of the report. Informational and accepted findings do not."""
    return row.accepted is None and row.criticality != "info"


def _with_status(rows: Sequence[Row], *statuses: RowStatus) -> list[Row]:
    return [row for row in rows if row.status in statuses]


def _count_sentence(rows: Sequence[Row], singular: str, plural: str) -> str:
    return f"{count_words(len(rows), 'finding')} {singular if len(rows) == 1 else plural}."


def _headline(rows: Sequence[Row]) -> list[Phrase]:
    """Name the finding that most needs attention and, if it fits, the next most important news."""
    named = _headline_rows([row for row in rows if not row.is_history]) or _by_weight(rows)[:1]
    if not named:
        return [Phrase("Neither bundle has a finding that needs attention.", strong=True)]
    label, title = _label_of(named[0]), _title_of(named[0])
    parts = [Phrase(f"{label}: "), Phrase(title, strong=True)]
    if len(named) == 1:
        return parts
    next_label = _label_of(named[1])
    second = f" {f'Also {label.lower()}' if next_label == label else next_label}: {_title_of(named[1])}"
    fits = len(f"{label} {title}{second}".split()) <= _MOST_HEADLINE_WORDS
    return [*parts, Phrase(second)] if fits else parts


def _headline_rows(rows: Sequence[Row]) -> list[Row]:
    unknown = _with_status(rows, "cannot_tell")
    present = [row for row in unknown if row.may_be_new]
    alarming = _by_weight([*regressions(rows), *present])
    lasting = _by_weight(_with_status(rows, "still_there") or unknown)
    # The end of the failure that the old bundle was collected for is the news that the reader is waiting for.
    improved = _by_weight(_with_status(rows, "repaired", "quiet"))
    improved.sort(key=lambda row: not _is_ended_failure(row))
    if alarming:
        # That a near miss did not recur is no good news next to the failure itself.
        improved = [row for row in improved if _rank(row) >= _rank(alarming[0])]
    if improved and (is_recovery_leading(rows) or _outweighs_risks(improved[0], [*alarming, *lasting])):
        return [improved[0], *(alarming or lasting or improved[1:])[:1]]
    further = [row for row in alarming[1:] if _is_separate_failure(row, alarming[0])]
    return [*(alarming or lasting)[:1], *further, *improved]


def _is_separate_failure(row: Row, first: Row) -> bool:
    is_same_incident = row.incident_rank is not None and row.incident_rank == first.incident_rank
    return row.head and not is_same_incident


def _outweighs_risks(row: Row, present: Sequence[Row]) -> bool:
    """Return whether a failure has ended, and only unchanged states remain that are no more severe."""
    are_risks = all(other.status == "still_there" and other.kind == "state" for other in present)
    return _is_ended_failure(row) and are_risks and _rank(row) >= max(map(_rank, present), default=0)


def is_recovery_leading(rows: Sequence[Row]) -> bool:
    """Return whether nothing is new or worse, and a failure has ended that outranks all that the new bundle shows."""
    present = (row for row in rows if row.new.outcome == "found" and not row.is_history)
    highest = max(map(_rank, present), default=0)
    return not regressions(rows) and any(_is_ended_failure(row) and _rank(row) > highest for row in rows)


def _is_ended_failure(row: Row) -> bool:
    return row.status == "repaired" and row.old.ongoing


def _by_weight(rows: Sequence[Row]) -> list[Row]:
    return sorted(rows, key=lambda row: (row.order_in_report, -_rank(row)))


def _rank(row: Row) -> int:
    return severity_rank(row.criticality)


def _label_of(row: Row) -> str:
    label = _HEADLINE_LABELS[row.status]
    if row.may_be_new:
        label = "Possibly new"
    elif row.recurred:
        label = "Occurred again"
    elif row.earlier:
        label = "Not new"
    elif row.too_soon:
        label = "Earlier event"
    return f"{label} (possible)" if row.confidence < LIKELY else label


def _title_of(row: Row) -> str:
    return f"{row.title.rstrip('. ')}."


def _ids(rows: Sequence[Row]) -> list[str]:
    return [row.id for row in rows]


def _resolved(rows: Sequence[Row]) -> Fact:
    resolved, quiet = _with_status(rows, "repaired"), [row for row in _with_status(rows, "quiet") if not row.too_soon]
    answer = _count_sentence(resolved, "is resolved", "are resolved") if resolved else "None."
    detail = _count_sentence(quiet, "was not seen again", "were not seen again") if quiet else ""
    return Fact(topic="resolved", answer=answer, detail=detail, rows=_ids(resolved))


def _new_or_worse(rows: Sequence[Row]) -> Fact:
    counted = regressions(rows)
    groups = [
        (_with_status(counted, "new"), "is new", "are new"),
        (_with_status(counted, "worse"), "is worse", "are worse"),
    ]
    answer = " ".join(_count_sentence(*group) for group in groups if group[0])
    undecided = [row for row in rows if row.may_be_new]
    detail = _count_sentence(undecided, "is present and may be new", "are present and may be new") if undecided else ""
    shown = _by_weight([*counted, *undecided])
    return Fact(topic="new_or_worse", answer=answer or "None found.", detail=detail, rows=_ids(shown))


def _changes(comparison: Comparison) -> Fact:
    items = list(dict.fromkeys(each.what for each in comparison.changes if each.kind != "logged"))
    logged = sum(each.kind == "logged" for each in comparison.changes)
    detail = f"The new logs record {count_words(logged, 'other change' if items else 'change')}." if logged else ""
    if items:
        return Fact(topic="changes", answer=f"{join_names(items)} changed.", detail=detail)
    if logged:
        return Fact(topic="changes", answer=detail)
    if comparison.unchanged:
        return Fact(topic="changes", answer="None found in the versions and settings that both bundles show.")
    return Fact(topic="changes", answer="Unknown.", detail="The bundles have no version or setting to compare.")


def _confidence(comparison: Comparison) -> Fact:
    match = comparison.same_cluster
    if not match.same:
        return Fact(topic="confidence", answer="The bundles may be from different clusters.", detail=match.why)
    answer = "This is the same cluster." if match.sure == 1 else "This is likely the same cluster."
    quiet = [row for row in _with_status(comparison.rows, "quiet") if is_problem(row) and not row.is_history]
    caveat = "An event that was not seen in the new logs can still recur."
    detail = f"{match.why} {caveat}".strip() if quiet else match.why
    return Fact(topic="confidence", answer=answer, detail=detail, rows=_ids(quiet))


def _missing_evidence(comparison: Comparison) -> Fact:
    unknown = [row for row in _with_status(comparison.rows, "cannot_tell") if is_problem(row) and not row.is_history]
    sentences = []
    if comparison.gap_s is not None and comparison.gap_s > 0:
        sentences.append(f"There are no logs for the {length_words(comparison.gap_s)} between the bundles.")
    if unknown:
        sentences.append(f"The status of {count_words(len(unknown), 'finding')} is unknown.")
    if comparison.lost_sight:
        sentences.append("The new bundle lacks files that the old one has, or some of its files are damaged.")
    if only_old := comparison.checks.only_old:
        sentences.append(f"{count_words(len(only_old), 'check')} ran only on the old bundle.")
    for label, period in (("old", comparison.old), ("new", comparison.new)):
        if absent := set(period.nodes).difference(period.nodes_in_bundle):
            sentences.append(f"The {label} bundle has no files from {list_nodes(absent)}.")
    answer, *others = sentences or ["None found."]
    return Fact(topic="missing_evidence", answer=answer, detail=" ".join(others), rows=_ids(unknown))
