"""The subjects that a reader can pick as the one on a ticket. Each is a value of `--outage`."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence

from msgspec import Struct

from pveforensics.case import schema
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.incidents.totals import KINDS
from pveforensics.model.subject_labels import label_subject, start_with_label
from pveforensics.model.wording import sort_names
from pveforensics.report.subject_names import kind_of

_GUEST = re.compile(r"\b(?:vm|ct):[0-9]+\b")


class SubjectChoice(Struct, frozen=True):
    """A subject such as `ct:121` with its words. `kind` is `guest`, `node` or `other`."""

    subject: str
    label: str
    kind: str


def guests_in(doc: schema.Document) -> Iterator[tuple[str, str]]:
    """Yield the ID of every guest, with its name where a row has one."""
    in_incidents = (row for incident in doc.incidents for row in incident.impact.guests)
    yield from ((row.guest, row.name) for rows in (doc.impact, doc.backups, in_incidents) for row in rows)
    yield from ((guest, "") for finding in doc.findings for guest in finding.guests)
    yield from ((interval.subject_name, "") for interval in doc.intervals if interval.is_about("guest"))


def name_guests_of(doc: schema.Document) -> dict[str, str]:
    """Return the name of each guest that a report may show, by ID. The name is empty if it is unknown."""
    if doc.guest_story:
        return {doc.guest_story.guest: doc.guest_story.name}
    names: dict[str, str] = {}
    for guest, name in (*guests_in(doc), *((row.subject, row.name) for row in doc.outages)):
        if _GUEST.fullmatch(guest):
            names[guest] = name or names.get(guest, "")
    return names


def rows_by_choice(doc: schema.Document) -> Iterator[tuple[str, schema.OutageRow]]:
    """Yield each outage or stop with the subject that selects it. A service inside a guest belongs to that guest."""
    for row in doc.outages:
        kind = kind_of(row)
        guest = _GUEST.search(row.subject)
        if kind in KINDS:
            yield guest[0] if guest and kind == "guest_service" else row.subject, row


def list_choices(doc: schema.Document, guests: Mapping[str, str]) -> list[SubjectChoice]:
    """Return these guests by ID, the nodes, and then the web interfaces and whatever else had an outage."""
    nodes = sort_names({*doc.cluster.nodes, *(node.name for node in doc.nodes)} - {UNKNOWN_NODE})
    return name_choices(guests, nodes, (subject for subject, _ in rows_by_choice(doc)))


def name_choices(guests: Mapping[str, str], nodes: Sequence[str], further: Iterable[str] = ()) -> list[SubjectChoice]:
    """Return the choices for guests, nodes and `further` subjects. Each node also has one for its web interface."""
    by_number = sorted(guests, key=lambda guest: (len(guest), guest.partition(":")[2]))
    kinds = dict.fromkeys(by_number, "guest") | {f"node:{node}": "node" for node in nodes}
    others = {*(f"web:{node}" for node in nodes), *further}
    kinds |= dict.fromkeys(sort_names(others - kinds.keys()), "other")
    return [SubjectChoice(subject, _write_label(subject, guests), kind) for subject, kind in kinds.items()]


def _write_label(subject: str, guests: Mapping[str, str]) -> str:
    guest = _GUEST.search(subject)
    return start_with_label(label_subject(subject, guests.get(guest[0], "") if guest else ""))
