"""Gives the changes of state the sentences that rules and their stories have about them."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.incidents.failures import lines_of
from pveforensics.incidents.incident_view import IncidentView, is_same_failure
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.sequence.entries import Entry, Milestones, Weight
from pveforensics.model import Evidence, NarrativeRole, NarrativeSentence, NarrativeTopic
from pveforensics.model.sequence import RowKind
from pveforensics.timebase import MINUTE, SECOND, Instant


def add_sentences(
    states: Sequence[Entry], narrative: Sequence[NarrativeSentence], incident: AssessedIncident
) -> list[Entry]:
    """Return the entries with their sentences, and one more for each timed sentence about anything else."""
    entries = list(states)
    for at, passage in _find_passages(narrative):
        lines = set(passage[0].evidence)
        nearby = (entry for entry in entries if abs(entry.at.us - at.us) <= SECOND and not entry.sentences)
        same = [entry for entry in nearby if _is_described_by(entry, lines)]
        if not same:
            entries = _with_own_row(entries, _entry_of_passage(at, passage, incident), incident.view)
            continue
        best = min(same, key=lambda entry: entry.weight)
        entries = [replace(entry, is_repeat=True) if _is_named_with(entry, best) else entry for entry in entries]
        entries[entries.index(best)] = replace(best, sentences=passage, weight=min(best.weight, Weight.IMPORTANT))
    return entries


def _is_described_by(entry: Entry, lines: set[Evidence]) -> bool:
    """Return whether a sentence with these lines is about a failure, or about all the boots of a row."""
    if isinstance(entry.source, Milestones):
        return entry.source.reached[0].is_boot and lines.issuperset(entry.evidence)
    return entry.kind is RowKind.FAILURE and not lines.isdisjoint(lines_of(entry.findings))


def _with_own_row(entries: Sequence[Entry], narrated: Entry, view: IncidentView) -> list[Entry]:
    """Return the entries with that of a passage. One that restates the main failure only gives it a better time."""
    # If only command output shows the main failure, its row is that of the first message about it.
    is_dated_by_report = view.first_report is not None and view.first_report.start == narrated.at
    main = view.first_report if is_dated_by_report else view.head
    starts = (entry for entry in entries if entry.kind is RowKind.FAILURE and main in entry.findings)
    start = next(starts, None)
    if start is None or start.sentences or narrated.sentences[0].topic is not NarrativeTopic.FAILURE:
        return [*entries, narrated]
    lines = (*start.evidence[:1], *narrated.evidence) if is_dated_by_report else narrated.evidence
    redated = replace(start, at=narrated.at, evidence=tuple(dict.fromkeys(lines)), sentences=narrated.sentences)
    return [redated if entry is start else entry for entry in entries]


def _is_named_with(entry: Entry, first: Entry) -> bool:
    """Return whether the sentence about a failure also names the same failure of something else, soon afterward."""
    is_soon = entry.kind is RowKind.FAILURE and 0 < entry.at.us - first.at.us < MINUTE and not entry.sentences
    is_elsewhere = (entry.nodes, entry.guests) != (first.nodes, first.guests)
    return is_soon and is_elsewhere and any(is_same_failure(each, entry.findings[0]) for each in first.findings[:1])


def _find_passages(narrative: Sequence[NarrativeSentence]) -> Iterator[tuple[Instant, list[NarrativeSentence]]]:
    """Yield each timed sentence with those that continue it."""
    passages: list[list[NarrativeSentence]] = []
    for sentence in narrative:
        if sentence.row_text:
            passages.append([sentence])
        elif sentence.in_list and passages:
            passages[-1].append(sentence)
    return ((passage[0].at, passage) for passage in passages if passage[0].at)


def _entry_of_passage(at: Instant, passage: Sequence[NarrativeSentence], incident: AssessedIncident) -> Entry:
    view = incident.view
    main = (*view.group, *incident.graver_effects)
    lines = passage[0].evidence
    finding = next((each for each in view.findings if not set(lines).isdisjoint(each.evidence)), view.head)
    return Entry(
        at=at,
        kind=RowKind.RECOVERY if passage[0].role is NarrativeRole.RECOVERY else RowKind.STATE,
        source=None,
        evidence=lines,
        nodes=tuple(dict.fromkeys(line.node for line in lines[:1] if line.node)),
        finding=finding,
        weight=Weight.ESSENTIAL if finding in main else Weight.IMPORTANT,
        sentences=passage,
    )
