"""The rows for returns and other lines that are neither actions nor the edges of findings."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from fnmatch import fnmatch
from typing import Any

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import Span
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.move_lines import list_ha_events
from pveforensics.incidents.failures import is_failed_start
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.recoveries import RecoveryKind, RecoveryStep
from pveforensics.incidents.sequence.entries import Entry, ListedRecoveries, Weight, group_simultaneous
from pveforensics.model import Event, Finding, join_names
from pveforensics.model.sequence import RowKind
from pveforensics.resources import read_table
from pveforensics.timebase import MINUTE, Instant

LOGGED_EVENTS = read_table(__file__, "logged_events.toml")
_MOST_RECOVERIES = 6


def find_recovery_entries(recoveries: Sequence[RecoveryStep]) -> Iterator[Entry]:
    """Yield one row for the returns of a kind within a minute. Of a long series, the last ones matter."""
    groups: list[list[RecoveryStep]] = []
    latest: dict[tuple[RecoveryKind, str], list[RecoveryStep]] = {}
    for back in recoveries:
        key = back.kind, back.ended_on
        if key not in latest or back.at.us - latest[key][0].at.us > MINUTE:
            latest[key] = []
            groups.append(latest[key])
        latest[key].append(back)
    for group in groups[-_MOST_RECOVERIES:]:
        last = group[-1]
        own_node = last.evidence[0].node if last.kind is RecoveryKind.ONE_INSTANCE else last.name
        nodes = (last.disruption.resource.node or own_node,)
        source = ListedRecoveries(group)
        yield Entry(at=last.at, kind=RowKind.RECOVERY, source=source, evidence=last.evidence, nodes=nodes)


def find_restored_links(index: CaseIndex, failures: Sequence[Finding], end_us: int) -> Iterator[Entry]:
    """Yield when each NIC whose loss these findings cite had its link again. A boot ends a finding, but not the loss."""
    returns = []
    for (node, nic), lost in _last_losses(index, failures).items():
        later = index.event_series(node, "nic_link_up").by_time.touching(lost.us if lost else 0, end_us)
        returns += [(event.at, event) for event in later if event.at and event.fields.get("ifname") == nic][:1]
    for at, group in group_simultaneous(returns, lambda one, other: one.fields["ifname"] == other.fields["ifname"]):
        yield _entry_of_events(at, group, RowKind.RECOVERY, Weight.ESSENTIAL)


def _last_losses(index: CaseIndex, failures: Sequence[Finding]) -> dict[tuple[str, str | None], Instant | None]:
    """Return when each NIC last lost its link, by node and name."""
    # A series of lost uplinks has a row for its own end.
    unended = (failure for failure in failures if not (failure.rule == "uplink-lost" and failure.intermittent))
    cited = (event for failure in unended for event in index.events_cited_by(failure))
    losses = [(event.last or event.at, event) for event in cited if event.kind == "nic_link_down"]
    return {(loss.node, loss.fields.get("ifname")): at for at, loss in sorted(filter(all, losses), key=_time)}


def _time(pair: tuple[Instant | None, Event]) -> int:
    return pair[0].us if pair[0] else 0


def find_logged_events(index: CaseIndex, first_us: int, last_us: int) -> Iterator[Entry]:
    """Yield the lines of a period that are about a service, and that `logged_events.toml` has words for."""
    kinds = [kind for kind, entry in LOGGED_EVENTS.items() if "service" in entry]
    for node in index.nodes:
        for kind in kinds:
            events = index.event_series(node, kind).by_time.touching(first_us, last_us)
            yield from (
                _entry_of_events(each.at, [each], RowKind.STATE, Weight.IMPORTANT) for each in events if each.at
            )


def add_incident_events(
    index: CaseIndex, incident: AssessedIncident, period: Span, entries: Sequence[Entry]
) -> list[Entry]:
    """Return the rows with the events of an incident. One that says more than the start of a finding replaces that."""
    rows = list(entries)
    for event, rule in _find_incident_events(index, incident, period):
        starts = (row for row in rows if row.kind is RowKind.FAILURE and row.findings[0].rule == rule)
        same = [row for row in starts if row.guests == event.guests and abs(row.at.us - event.at.us) <= MINUTE]
        weight = min(row.weight for row in (event, *same))
        rows = [row for row in rows if row not in same]
        rows.append(replace(event, weight=weight, is_key=any(row.is_key for row in same)))
    return rows


def _find_incident_events(index: CaseIndex, incident: AssessedIncident, period: Span) -> Iterator[tuple[Entry, str]]:
    """Yield the rows that `logged_events.toml` assigns to an incident, each with the rule that it replaces."""
    findings = incident.view.findings
    stuck = {
        guest for each in findings if each.class_ == "ha_failure" or is_failed_start(each) for guest in each.guests
    }
    # Multipath repeats the requests of a lost path on another one, so their errors have no effect.
    harmful = (finding for finding in findings if finding.rule != "path-lost")
    cited = group_by_key((event.kind, event) for finding in harmful for event in index.events_cited_by(finding))
    for kind, entry in LOGGED_EVENTS.items():
        if entry.get("listed") == "cited":
            events = sorted(_select_dated(cited[kind], entry), key=_time)[: entry.get("most", 1)]
        elif entry.get("listed") == "stuck_guest":
            logged = (event for guest in sorted(stuck) for event in list_ha_events(index, kind, guest, *period))
            events = _select_dated(logged, entry)
        else:
            continue
        for at, group in group_simultaneous(events, _have_same_words):
            yield _entry_of_events(at, group, RowKind.STATE, Weight.IMPORTANT), entry.get("replaces", "")


def _select_dated(events: Iterable[Event], entry: Mapping[str, Any]) -> list[tuple[Instant, Event]]:
    """Return the dated events whose fields match the patterns of an entry of the table."""
    wanted = entry.get("where", {}).items()
    fitting = (each for each in events if all(fnmatch(each.fields.get(key, ""), value) for key, value in wanted))
    return [(event.at, event) for event in fitting if event.at]


def _have_same_words(one: Event, other: Event) -> bool:
    return all(one.fields.get(key) == other.fields.get(key) for key in ("from", "to"))


def _entry_of_events(at: Instant, events: Sequence[Event], kind: RowKind, weight: Weight) -> Entry:
    lines = tuple(line for event in events for line in event.evidence[:1])
    nodes = tuple(dict.fromkeys(event.node for event in events))
    guests = tuple(dict.fromkeys(event.fields["sid"] for event in events if "sid" in event.fields))
    ports = sorted({event.fields["port"] for event in events if "port" in event.fields})
    source = replace(events[0], fields={**events[0].fields, "port": join_names(ports)}) if ports else events[0]
    return Entry(at=at, kind=kind, source=source, evidence=lines, nodes=nodes, guests=guests, weight=weight)
