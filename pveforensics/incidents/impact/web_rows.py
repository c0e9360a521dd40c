"""The periods in which the web interface of a node was out: the union of those in which it lacked something."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.edges import with_times
from pveforensics.model import OutageRow
from pveforensics.model.outages import RELAPSE_US, RESTART_US, Aspect, Capability, Effect
from pveforensics.model.tickets import SERVICES_OF_WEB_INTERFACE
from pveforensics.setup.service_table import PMXCFS, PROXY, SERVICES, unit_named_by
from pveforensics.timebase import SECOND

_SAME_PERIOD_US = 30 * SECOND
"""A daemon takes up to this long from the start of its unit to its first error. Users take a shorter gap for a restart."""


def join_web_rows(index: CaseIndex, rows: Sequence[OutageRow]) -> list[OutageRow]:
    """Return the rows with one for each period of a web interface, and none for a unit that only lacked pve-cluster."""
    own = (row for row in rows if row.start and row.incident and row.kind in ("web", "service", "node"))
    by_node = group_by_key(((row.incident, _node_of(row)), row) for row in own)
    replaced: set[OutageRow] = set()
    joined = []
    for (_, node), of_node in by_node.items():
        for parts in _group_into_periods(_list_blockers(index, node, of_node)):
            web = _join(index, parts)
            replaced.update(row for row in of_node if _is_replaced(row, parts, web))
            if _is_noticeable(web, parts):
                joined.append(web)
    return [*(row for row in rows if row not in replaced), *joined]


def _node_of(row: OutageRow) -> str:
    return row.subject.partition(":")[2].rpartition("@")[2]


def _unit_of(row: OutageRow) -> str:
    return row.subject.removeprefix("service:").rpartition("@")[0]


def _list_blockers(index: CaseIndex, node: str, rows: Sequence[OutageRow]) -> list[OutageRow]:
    stopped = [row for row in rows if row.effect in (Effect.DOWN, Effect.HUNG)]
    blockers = [row for row in rows if row.kind == "web"]
    blockers += (row for row in stopped if _unit_of(row) in SERVICES_OF_WEB_INTERFACE and not row.planned)
    blockers += (_without_proxy(index, node, row) for row in stopped if row.kind == "node" and row.end)
    return blockers


def _group_into_periods(blockers: Sequence[OutageRow]) -> Iterator[list[OutageRow]]:
    """Yield the blockers that followed each other without a pause. The row of a node alone says it all."""
    periods: list[list[OutageRow]] = []
    for row in sorted(blockers, key=lambda row: row.start_us):
        pause_us = RELAPSE_US if row.effect == Effect.HUNG else _SAME_PERIOD_US  # Only a timeout reveals a hang.
        if not periods or row.start_us - max(part.end_us for part in periods[-1]) > pause_us:
            periods.append([])
        periods[-1].append(row)
    return (parts for parts in periods if any(part.kind != "node" for part in parts))


def _without_proxy(index: CaseIndex, node: str, down: OutageRow) -> OutageRow:
    """Return the absence of a node from the stop of pveproxy in its shutdown until its start in the next boot."""
    proxy = Capability(Aspect.SERVICE, PROXY, node)
    running = index.outages.last_success(proxy, down.start_us)
    since_us = max(down.start_us - RESTART_US, running.at.us if running else 0)
    stops = (stop for stop in index.events(node, "service.stopped") if stop.fields.get("what") == "Stopped")
    recent = (stop for stop in stops if stop.at and since_us < stop.at.us <= down.start_us)
    if stop := next((stop for stop in recent if unit_named_by(stop) == PROXY), None):
        down = replace(down, start=stop.at, evidence=stop.evidence[:1])
    start = index.outages.first_success(proxy, down.end_us)
    if start is None or start.at.us - down.end_us > RESTART_US:
        return down
    return replace(down, end=start.at, evidence=(*down.evidence, *start.evidence))


def _join(index: CaseIndex, parts: Sequence[OutageRow]) -> OutageRow:
    """Return one row for these blockers. It is down if pveproxy was not running, and otherwise failed its users."""
    if len(parts) == 1 and parts[0].kind == "web":
        return parts[0]
    first = next((part for part in parts if not part.planned), parts[0])
    last = max(parts, key=lambda part: part.end_us)
    is_down = any(part.kind == "node" or _unit_of(part) == PROXY for part in parts)
    effect = Effect.HUNG if first.effect == Effect.HUNG else Effect.DOWN if is_down else Effect.FAILING
    lines = tuple(dict.fromkeys((*parts[0].evidence, *first.evidence, *last.evidence)))
    web = OutageRow(f"web:{_node_of(first)}", effect.value, first.basis, incident=first.incident, evidence=lines)
    web = replace(web, planned=first.planned, during_repair=first.during_repair)
    web = replace(web, stopped_at=None if first is parts[0] else parts[0].start)
    return with_times(index, web, first.start, last.end) if first.start else web


def _is_noticeable(web: OutageRow, parts: Sequence[OutageRow]) -> bool:
    is_mere_restart = web.effect != Effect.HUNG and all(part.kind != "web" for part in parts)
    return not is_mere_restart or web.end_us - web.start_us >= _SAME_PERIOD_US


def _is_replaced(row: OutageRow, parts: Sequence[OutageRow], web: OutageRow) -> bool:
    """Return whether a row is a part of the new one, or its unit lacked pve-cluster and was not out for much longer."""
    if row.kind == "web":
        return row in parts
    service = SERVICES.get(_unit_of(row))
    if service is None or PMXCFS not in service.needs or row.end_us - web.end_us > RESTART_US:
        return False
    return any(_unit_of(part) == PMXCFS and part.start_us <= row.start_us <= part.end_us for part in parts)
