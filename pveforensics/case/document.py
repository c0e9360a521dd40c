"""Converts a case to its JSON report, from which every output is produced."""

import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

import msgspec
from msgspec.structs import asdict, replace

from pveforensics import model
from pveforensics.case import schema
from pveforensics.case.cited_lines import CitedLines, sorted_evidence
from pveforensics.case.guest_tables import write_availability, write_downtimes, write_impact
from pveforensics.case.secrets import remove_secrets
from pveforensics.case.twins import TwinMaker
from pveforensics.case.unnamed_nodes import describe_in_headline
from pveforensics.common.masking import collect_secrets, mask_secrets
from pveforensics.common.structure_masking import mask_texts
from pveforensics.model.case import STATEMENT_KINDS, Annotation
from pveforensics.model.findings import has_no_effect
from pveforensics.model.guest_logs import without_absolute_path
from pveforensics.model.known_secrets import secrets_near

# Cited events are always kept. Of the others, an even sample of at most this size is kept.
EVENTS_KEPT = 2_000
INTERVALS_KEPT = 20_000
_ITEMS_PER_PIECE = 100


def case_document(case: model.Case) -> dict[str, Any]:
    """Return the JSON report as plain dictionaries, lists, strings and numbers, with every key of the schema."""
    plain: dict[str, Any] = json.loads(document_json(make_document(case)))
    return plain


def make_document(case: model.Case) -> schema.Document:
    """Return the JSON report as typed structs. It contains none of the secrets that were found."""
    with collect_secrets() as found:
        document = _masked_parts(case)
    found |= secrets_near(case.events)
    return remove_secrets(document if case.options.logs else keep_cited_lines(document), found)


def keep_cited_lines(document: schema.Document) -> schema.Document:
    """Return a report without its log excerpts and without the lines around its evidence."""
    evidence = {key: replace(line, before=(), after=()) for key, line in document.evidence.items()}
    return replace(document, log_excerpts=[], evidence=evidence)


def _masked_parts(case: model.Case) -> schema.Document:
    """Return the report with every secret masked that can be recognized by its form."""
    cited = CitedLines()
    twins = TwinMaker(cited)
    history = case.history
    node_names = [node.name for node in case.nodes] or [member.name for member in history.cluster.members]
    document = schema.Document(
        schema=schema.SCHEMA,
        generator=mask_texts(_generator(case)),
        complete=case.complete,
        bundles=twins.convert(case.bundles),
        cluster=twins.twin(history.cluster, nodes=twins.convert(node_names)),
        findings=twins.convert(case.all_findings),
        summary=twins.convert(case.summary),
        at_end=twins.convert(case.at_end),
        pages=twins.convert(case.pages),
        impact=write_impact(case, twins),
        downtimes=write_downtimes(case, twins),
        outages=twins.convert(case.outages),
        availability=write_availability(case, twins),
        are_totals_omitted=case.are_totals_omitted,
        reported=twins.convert(case.reported),
        story=twins.convert(case.story),
        sequences=twins.convert(case.sequences),
        annotations=twins.convert(case.annotations),
        prevention_done=twins.convert(case.prevention_done),
        log_excerpts=twins.convert(case.log_excerpts),
        metrics=twins.convert(case.metrics),
        guest_story=twins.convert(case.guest_story),
        benign=twins.convert(case.benign),
        unexplained=[_unexplained(line, twins) for line in case.unexplained],
        nodes=twins.convert(case.nodes),
        sources=twins.convert(case.sources),
        not_read=twins.convert(case.not_read),
        intervals=twins.convert(_intervals_within_limit(history.intervals)),
        intervals_total=len(history.intervals),
        partitions=twins.convert(history.partitions),
        beliefs=twins.convert(history.beliefs),
        placement=twins.convert(history.placement),
        requirements=twins.convert(case.requirements),
        changes=twins.convert(history.changes),
        repairs=twins.convert(case.repairs),
        steps=twins.convert(case.steps),
        next_failure=twins.convert(case.next_failure),
        incidents=[twins.twin(incident, impact=_impact(incident, twins)) for incident in case.incidents],
        backups=[twins.twin(row, evidence=cited.cite(row.evidence, near=False)) for row in history.guest_backups],
        checks=twins.convert(case.checks),
        # The events come last, because those that another part cites are always kept. They add no context lines.
        events=[
            twins.twin(event, evidence=cited.cite(event.evidence, near=False))
            for event in _events_within_limit(case.events, cited)
        ],
        events_total=len(case.events),
        notes=twins.convert(case.notes),
    )
    return describe_in_headline(replace(document, evidence=sorted_evidence(cited, document.sources)))


def replace_summary(document: schema.Document, case: model.Case) -> schema.Document:
    """Return a report with the incident summary and the actions of the case that was restored from it."""
    keys = ("summary", "at_end", "pages", "story", "sequences", "steps", "repairs")
    return replace_parts(document, case, keys)


def turn_to_page(document: schema.Document, page: schema.IncidentPage) -> schema.Document:
    """Return a report as it would be if the incident of one of its pages led it."""
    return replace(
        document,
        summary=replace(page.summary, incidents=document.summary.incidents),
        at_end=replace(page.at_end, nodes=document.at_end.nodes, guests=document.at_end.guests),
        steps=page.steps,
        repairs=[replace(repair, immediate=repair.id in page.repairs) for repair in document.repairs],
    )


def replace_parts(document: schema.Document, case: model.Case, keys: Iterable[str]) -> schema.Document:
    """Return a report with these top-level keys taken from the case that was restored from it."""
    twins = TwinMaker(CitedLines(document.evidence))
    derived = {"impact": write_impact, "downtimes": write_downtimes}
    parts = {key: derived[key](case, twins) if key in derived else twins.convert(getattr(case, key)) for key in keys}
    return replace(document, evidence=twins.cited.lines, **parts)


def add_annotations(document: schema.Document, notes: Sequence[Annotation]) -> schema.Document:
    """Return a report with further notes, masked and in order of time. A cause or fix replaces that of its incident."""
    restated = {(note.incident, note.kind) for note in notes if note.kind in STATEMENT_KINDS}
    stored = (note for note in document.annotations if (note.incident, note.kind) not in restated)
    every = dict.fromkeys((*stored, *TwinMaker(CitedLines()).convert(notes)))
    return replace(document, annotations=sorted(every, key=lambda note: (note.at is None, note.at or "")))


def drop_events(case: model.Case) -> model.Case:
    """Return the case without its events and history. These take most of its memory once the report is made."""
    return replace(case, events=(), history=model.History(case.history.cluster))


def document_json(document: Mapping[str, Any] | msgspec.Struct) -> bytes:
    """Return the report as UTF-8 JSON. Equal reports give equal bytes.

    Lone surrogates, which stand for undecodable bytes, become JSON escapes.
    """
    return _indented(document) + b"\n"


def document_pieces(document: schema.Document) -> Iterator[bytes]:
    """Yield the same JSON in pieces. All at once, it takes almost three times its size in memory."""
    separator = b"{\n"
    for key, value in asdict(document).items():
        parts = _split_into_parts(value)
        for number, part in enumerate(parts, 1):
            # The outer braces are dropped, and between two parts also the lines that close and open the value.
            text = _indented({key: part}).split(b"\n", 1 if number == 1 else 2)[-1]
            yield separator + text.rsplit(b"\n", 1 if number == len(parts) else 2)[0]
            separator = b",\n"
    yield b"\n}\n"


def _split_into_parts(value: object) -> Sequence[object]:
    if not value or not isinstance(value, list | dict):
        return [value]
    items = list(value.items()) if isinstance(value, dict) else value
    return [type(value)(items[at : at + _ITEMS_PER_PIECE]) for at in range(0, len(items), _ITEMS_PER_PIECE)]


def _indented(value: Mapping[str, Any] | msgspec.Struct) -> bytes:
    try:
        return msgspec.json.format(msgspec.json.encode(value), indent=1)
    except UnicodeEncodeError:  # Only the slower `json` module accepts lone surrogates.
        text = json.dumps(msgspec.to_builtins(value), ensure_ascii=False, indent=1)
    # A damaged line may hold both halves of a surrogate pair. JSON readers join them, so they are joined here too.
    joined = text.encode("utf-16", "surrogatepass").decode("utf-16", "surrogatepass")
    return joined.encode("utf-8", "backslashreplace")


def _impact(incident: model.Incident, twins: TwinMaker) -> schema.Impact:
    """Convert the guests and last backups of an incident. The lines of a backup are cited without their context."""
    backups = [twins.twin(each, evidence=twins.cited.cite(each.evidence, near=False)) for each in incident.backups]
    return schema.Impact(guests=twins.convert(incident.guests), backups=backups)


def _generator(case: model.Case) -> schema.Generator:
    """Return the record of how the report was made: the version, the hash of the rules, and the options."""
    options = case.options
    chosen = {name: getattr(options, name) for name in ("since", "until", "timezone", "year", "redact")}
    if options.guest is not None:
        chosen["guest"] = options.guest
    if options.at is not None:
        chosen["at"] = options.at
    if options.day_end is not None:
        chosen["day_end"] = options.day_end
    if options.baseline is not None:
        chosen["baseline"] = True
    if options.guest_logs:
        chosen["guest_logs"] = list(map(without_absolute_path, options.guest_logs))
    chosen.update(options.manual_clocks())
    # Only the directory name of a rule pack is recorded, because its path would identify the analyst's machine.
    rules = [re.split(r"[/\\]", path.rstrip("/\\"))[-1] for path in options.rules]
    return schema.Generator(
        version=case.version, rules_sha256=case.rules_sha256, options={**chosen, "rules": rules}, now=options.now
    )


def _unexplained(line: model.Event, twins: TwinMaker) -> schema.UnexplainedLine:
    """Convert the event of an error message that no rule explains to its entry in the JSON report."""
    return schema.UnexplainedLine(
        text=mask_secrets(line.fields["text"]),
        says=line.fields.get("says", ""),
        program=mask_secrets(line.program),
        nodes=twins.convert(line.fields["nodes"].split()),
        count=line.count,
        start=twins.convert(line.at),
        end=twins.convert(line.last),
        weight=int(line.fields["weight"]),
        relevance=line.fields.get("relevance", "open"),
        no_effect=has_no_effect(line),
        background="background" in line.fields,
        evidence=twins.cited.cite(line.evidence),
    )


def _intervals_within_limit(intervals: tuple[model.Interval, ...]) -> list[model.Interval]:
    """Return the intervals in order. Above the limit, those of nodes are preferred, as they show the quorum losses."""
    if len(intervals) <= INTERVALS_KEPT:
        return list(intervals)
    by_preference = sorted(range(len(intervals)), key=lambda k: not intervals[k].subject.startswith("node:"))
    return [intervals[k] for k in sorted(by_preference[:INTERVALS_KEPT])]


def _events_within_limit(events: tuple[model.Event, ...], cited: CitedLines) -> list[model.Event]:
    """Return the events that are cited, and a sample of the others that is even and has each kind."""
    if len(events) <= EVENTS_KEPT:
        return list(events)
    are_cited = [cited.has_line(event.evidence) for event in events]
    others = [k for k, is_cited in enumerate(are_cited) if not is_cited]
    if len(others) <= EVENTS_KEPT:
        return list(events)
    first_of_kind = {(events[position].kind, *events[position].fields): position for position in reversed(others)}
    spread = EVENTS_KEPT - len(first_of_kind)
    sample = {others[number * len(others) // spread] for number in range(spread)}.union(first_of_kind.values())
    return [event for k, event in enumerate(events) if are_cited[k] or k in sample]
