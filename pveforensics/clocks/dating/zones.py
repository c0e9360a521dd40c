"""Determines the time zone of each node's local timestamps, from its configuration or from evidence in its logs."""

import datetime as dt
import itertools
from bisect import bisect_left
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.clocks.dating.daylight_saving import (
    LocalTimes,
    SeasonalZone,
    find_zone_of_jump,
    load_seasonal_zones,
    zones_with_offsets,
)
from pveforensics.clocks.dating.file_stamps import hint_us, local_us_in_year
from pveforensics.clocks.dating.same_messages import (
    MessagesInUtc,
    MessagesOfLog,
    ObservedOffset,
    ToldMessage,
    agreed_offsets,
    collect_messages,
    compare_messages,
    rank_by_trust,
)
from pveforensics.clocks.dating.years import StampYears, nearest_year
from pveforensics.clocks.manual import load_requested_zone
from pveforensics.common.grouping import group_by_key
from pveforensics.model import Options
from pveforensics.sources.readings import Document, NodeNames, ScannedLog, TimeHint
from pveforensics.timebase import (
    DAY,
    HOUR,
    QUARTER,
    SECOND,
    load_zone,
    name_offsets,
    offsets_at,
    parse_local,
    parse_offset,
    zone_of_abbreviation,
    zone_of_bytes,
)

_FEWEST_MESSAGES = 2  # Two logs must share this many messages to prove an offset.
ASSUMED = "assumed UTC"


MessagesOfPath = Callable[[ScannedLog], MessagesOfLog]


class NodeZone(Struct, frozen=True):
    """Converts local time to UTC, by the `rule` of a time zone or otherwise by the nearest observed offset.

    `seen` holds pairs of local time and offset in order of time, if the zone was inferred from them. A zone that is
    only assumed has no name.
    """

    name: str | None = None
    basis: str = ASSUMED
    rule: dt.tzinfo | None = None
    seen: tuple[tuple[int, int], ...] = ()

    @property
    def assumed(self) -> bool:
        """Whether UTC is assumed because there is no evidence of the time zone."""
        return self.basis == ASSUMED

    def offsets(self, local: int) -> tuple[int, int]:
        """Return the UTC offsets in microseconds for the first and second occurrence of a local time.

        They differ only around a change to or from daylight saving time.
        """
        if self.rule is not None:
            return offsets_at(self.rule, local // QUARTER)
        offset = self._nearest_offset(local) if self.seen else 0
        return offset, offset

    def _nearest_offset(self, local: int) -> int:
        """Return the offset that was seen closest to a local time, or the earlier of two equally close ones."""
        following = bisect_left(self.seen, (local,))
        neighbors = self.seen[max(following - 1, 0) : following + 1]
        before, offset_before = neighbors[0]
        after, offset_after = neighbors[-1]
        return offset_before if local - before <= after - local else offset_after


class ZonesByNode(Struct, frozen=True):
    """The time zone of each node, and of each file that was provably written in a different one."""

    of_node: Mapping[str, NodeZone]
    of_path: Mapping[str, NodeZone]
    notes: tuple[str, ...] = ()
    ambiguous_hours: tuple[tuple[int, int], ...] = ()

    def zone(self, node: str, path: str) -> NodeZone:
        """Return the time zone in which the timestamps of a file are interpreted."""
        return self.of_path.get(path) or self.of_node.get(node) or NodeZone()


def find_zones(
    scans: Sequence[ScannedLog],
    documents: Sequence[Document],
    naming: NodeNames,
    books: Mapping[str, StampYears],
    options: Options,
) -> ZonesByNode:
    """Return the time zone of every node, and of each file that differs from its node.

    A zone that the options set for one node applies to all of its files, and is never assumed for other nodes. Raises
    UsageError if `--timezone` is not a valid time zone.
    """
    requested = _requested_zone(options.timezone) if options.timezone else None
    proofs = {scan.path: _proven_offsets(scan.hints) for scan in scans}
    by_node = group_by_key((naming.node_of_path.get(scan.path, ""), scan) for scan in scans)
    documents_of = group_by_key((naming.node_of_path.get(document.path, ""), document) for document in documents)
    collected: dict[int, MessagesOfLog] = {}

    def messages(scan: ScannedLog) -> MessagesOfLog:
        return collected.get(id(scan)) or collected.setdefault(id(scan), collect_messages(scan, books[scan.path]))

    nodes = sorted({*naming.nodes, *by_node, *documents_of})
    central = _lines_in_central_logs(scans, naming)
    of_node: dict[str, NodeZone] = {}
    for node in nodes:
        if zone := _zone_of_node(by_node[node], documents_of[node], proofs, messages, central[node]):
            of_node[node] = requested if requested and _fits_offsets(requested, zone) else zone
    fallback = requested or _zone_shared_by(of_node.values())
    for node in nodes:
        of_node.setdefault(node, fallback)
    of_node.update({node: _requested_zone(name) for node, name in options.timezones.items()})
    local = _logs_without_rules(of_node, by_node, books)
    of_node.update(_zones_of_changes(of_node, local))
    overridden = {scan.path for node in options.timezones for scan in by_node[node]}
    zones = _with_zones_of_files(
        of_node, _without_paths(by_node, overridden), _without_paths(central, overridden), proofs, messages
    )
    return replace(zones, ambiguous_hours=tuple(sorted(set(_ambiguous_hours(of_node, local)))))


def _logs_without_rules(
    of_node: Mapping[str, NodeZone], by_node: Mapping[str, Sequence[ScannedLog]], books: Mapping[str, StampYears]
) -> dict[str, list[LocalTimes]]:
    """Return the local times in the logs of each node whose daylight saving rules are unknown."""
    nodes = (node for node, zone in of_node.items() if zone.rule is None)
    return {node: [LocalTimes(scan, books[scan.path]) for scan in by_node[node]] for node in nodes}


def _zones_of_changes(
    of_node: Mapping[str, NodeZone], local: Mapping[str, Sequence[LocalTimes]]
) -> dict[str, NodeZone]:
    """Return the zones with daylight saving time that the logs of these nodes show, or share with another node.

    Nodes with the same offset are judged together, so that one that was down at the change stays in step.
    """
    found = {}
    for nodes in group_by_key((of_node[node].name, node) for node in local).values():
        logs = [log for node in nodes for log in local[node]]
        seen = tuple(sorted({pair for node in nodes for pair in of_node[node].seen}))
        if jumped := find_zone_of_jump(logs, seen):
            found.update(dict.fromkeys(nodes, NodeZone(jumped.name, "repeated hour", jumped.rule, seen)))
        elif shared := _zone_of_peers(of_node.values(), logs, seen):
            found.update(dict.fromkeys(nodes, shared))
    return found


def _zone_of_peers(
    known: Collection[NodeZone], logs: Sequence[LocalTimes], seen: Sequence[tuple[int, int]]
) -> NodeZone | None:
    """Return the zone of the other nodes, if it has the offsets that were seen and these logs fit its change."""
    shared = _zone_shared_by(known)
    if shared.rule is None or not seen:
        return None
    zone = SeasonalZone(shared.name or "", shared.rule)
    has_change = any(hour for log in logs for hour in log.possible_changes(zone))
    return shared if has_change and all(zone.has_offset(*pair) for pair in seen) else None


def _ambiguous_hours(
    of_node: Mapping[str, NodeZone], local: Mapping[str, Sequence[LocalTimes]]
) -> Iterator[tuple[int, int]]:
    """Yield the hours in UTC at which these logs may have changed their offset, although their zone does not."""
    for node, logs in local.items():
        zone = of_node[node]
        candidates = zones_with_offsets(zone.seen) if zone.rule is None else []
        for candidate, log in itertools.product(candidates, logs):
            for hour in log.possible_changes(candidate):
                offset, _ = zone.offsets(hour.start)
                yield hour.start - offset, hour.end - offset


def _without_paths(logs: Mapping[str, Sequence[ScannedLog]], paths: Collection[str]) -> dict[str, list[ScannedLog]]:
    """Return the logs of each node except for those at the given paths."""
    return {node: [scan for scan in scans if scan.path not in paths] for node, scans in logs.items()}


def _with_zones_of_files(
    of_node: Mapping[str, NodeZone],
    by_node: Mapping[str, Sequence[ScannedLog]],
    central: Mapping[str, Sequence[ScannedLog]],
    proofs: Mapping[str, list[ObservedOffset]],
    messages: MessagesOfPath,
) -> ZonesByNode:
    """Return the zones of the nodes together with those of the logs that were provably written in another zone."""
    of_path, notes = _files_in_other_zone(by_node, of_node, proofs)
    for node in sorted(of_node):
        logs = [*by_node.get(node, ()), *central.get(node, ())]
        if len(logs) < 2:
            continue
        for path, zone in _copies_in_other_zone(logs, messages, of_node[node], of_path):
            of_path[path] = zone
            notes.append(
                f"The file {path} was read in another time zone, because a log of {node} has the same messages at different times"
            )
    return ZonesByNode(of_node, of_path, tuple(notes))


def _requested_zone(name: str) -> NodeZone:
    """Return the zone that `--timezone` names. Raises UsageError for an unknown name."""
    return NodeZone(name, "--timezone", load_requested_zone(name))


def _fits_offsets(named: NodeZone, detected: NodeZone) -> bool:
    """Return whether only offsets are known of a node's zone, and a named zone has all of them at those times."""
    return bool(detected.seen) and all(offset in named.offsets(local) for local, offset in detected.seen)


def _zone_shared_by(known: Collection[NodeZone]) -> NodeZone:
    """Return the zone to assume for a node without evidence: that of the other nodes if they agree, otherwise UTC.

    Zones with daylight saving rules take precedence over those that consist only of observed offsets.
    """
    with_rule = [zone for zone in known if zone.rule is not None]
    by_name = {zone.name: zone for zone in with_rule or known}
    if len(by_name) != 1:
        return NodeZone()
    [shared] = by_name.values()
    return NodeZone(shared.name, "the other nodes' zone (weak)", shared.rule, shared.seen)


def _lines_in_central_logs(scans: Sequence[ScannedLog], naming: NodeNames) -> Mapping[str, list[ScannedLog]]:
    """Return, for each node, the logs of other hosts in which it appears, reduced to its own lines."""
    found: dict[str, list[ScannedLog]] = defaultdict(list)
    for scan in scans:
        if len(scan.hosts) > 1:
            lines = group_by_key((naming.node_of_line(record.host, scan.path), record) for record in scan.records)
            lines.pop(naming.node_of_path.get(scan.path, ""), None)
            for node, records in lines.items():
                found[node].append(replace(scan, records=tuple(records)))
    return found


def _zone_of_node(
    scans: Sequence[ScannedLog],
    documents: Sequence[Document],
    proofs: Mapping[str, list[ObservedOffset]],
    messages: MessagesOfPath,
    central: Sequence[ScannedLog],
) -> NodeZone | None:
    """Return the time zone of a node from the best evidence in its own files and its lines in `central` logs."""
    printed = [proof for document in documents for proof in _proven_offsets(document.hints)]
    return (
        _configured_zone(documents)
        or _zone_of_offsets([offset for scan in scans for offset in proofs[scan.path]], "epochs in the log")
        or _zone_of_offsets(printed, "local and absolute time in one dump")
        or _zone_of_printed_dates(scans, documents)
        or _zone_of_same_messages([*scans, *central], messages)
        or _zone_of_offsets(_stated_offsets(scans), "offsets in the stamps")
    )


def _configured_zone(documents: Sequence[Document]) -> NodeZone | None:
    """Return the zone that a configuration file or `timedatectl` names.

    etc/timezone is trusted less than the other sources, and a binary zone file least.
    """
    from_timezone_file = None
    from_binary_file = None
    for document in documents:
        if rule := load_zone(document.timezone):
            files = (name for name in ("etc/timezone", "etc/localtime") if document.path.endswith(name))
            basis = next(files, document.kind)
            zone = NodeZone(document.timezone, basis, rule)
            if basis != "etc/timezone":
                return zone
            from_timezone_file = from_timezone_file or zone
        elif not document.timezone:
            from_binary_file = from_binary_file or _zone_of_binary_file(document.zone_file)
    return from_timezone_file or from_binary_file


def _zone_of_binary_file(content: bytes) -> NodeZone | None:
    """Return the zone of a TZif file, or None if the content is not one."""
    rule = zone_of_bytes(content)
    if not rule:
        return None
    # A TZif file has no name other than the POSIX rule in its last line (`CET-1CEST,M3.5.0,M10.5.0/3`).
    _, _, last_line = content.rstrip(b"\n").rpartition(b"\n")
    name = last_line.decode("ascii", "replace")
    is_plausible_name = 0 < len(name) < 60 and name.isprintable()
    return NodeZone(name if is_plausible_name else None, "etc/localtime", rule)


def _proven_offsets(hints: Sequence[TimeHint]) -> list[ObservedOffset]:
    """Return the UTC offsets proven by lines that state the same time both as local time and as an epoch."""
    found = []
    for hint in hints:
        if hint.epoch_us is None or hint_us(hint) is None or not hint.exact:
            continue
        local = parse_local(hint.local)
        if local is None and hint.stamp is not None and hint.stamp.epoch_us is None and hint.stamp.month is not None:
            local = nearest_year(hint.stamp, hint.epoch_us)
        offset = _round_to_utc_offset(local - hint.epoch_us) if local is not None else None
        if local is not None and offset is not None:
            found.append(ObservedOffset(local, offset, f"{hint.what} in line {hint.line}"))
    return found


def _round_to_utc_offset(difference: int, residual: int = 120 * SECOND) -> int | None:
    """Round a clock difference to a valid UTC offset, or return None if none is within `residual`.

    The default allows for the distance between an epoch in a message and the timestamp of its line.
    """
    offset = (difference + QUARTER // 2) // QUARTER * QUARTER
    return offset if abs(difference - offset) <= residual and -12 * HOUR <= offset <= 14 * HOUR else None


def _offset_by_day(offsets: Sequence[ObservedOffset]) -> list[tuple[int, int]]:
    """Return pairs of local time and UTC offset, using the most frequent offset of each day.

    For consecutive days with the same offset, only the first and last observation are kept. That suffices to find the
    nearest offset.
    """
    days: dict[int, Counter[int]] = defaultdict(Counter)
    for seen in offsets:
        days[seen.local // DAY][seen.offset] += 1
    winners = {day: max(sorted(votes), key=votes.__getitem__) for day, votes in days.items()}
    majority = sorted((seen.local, seen.offset) for seen in offsets if seen.offset == winners[seen.local // DAY])
    edges = []
    for _, same_offset in itertools.groupby(majority, key=lambda pair: pair[1]):
        run = list(same_offset)
        edges += [run[0], run[-1]]
    return edges


def _zone_of_offsets(observed: Sequence[ObservedOffset], basis: str) -> NodeZone | None:
    """Return the zone that fits the observed offsets best, or None if there are none."""
    seen = tuple(_offset_by_day(observed))
    if not seen:
        return None
    by_day = NodeZone(name_offsets(seen), basis, None, seen)
    pairs = sorted((sample.local, sample.offset) for sample in observed)
    if len({offset for _, offset in pairs}) == 1:
        return by_day
    # Only the rules of a zone give the hour at which one offset took the place of the other.
    fits = {zone: tuple(pair for pair in pairs if zone.has_offset(*pair)) for zone in load_seasonal_zones()}
    changing = [zone for zone, fitting in fits.items() if len({offset for _, offset in fitting}) > 1]
    best = max(changing, key=lambda zone: len(fits[zone]), default=None)
    fitting_by_day = sum(offset in by_day.offsets(local) for local, offset in pairs)
    if best is None or len(fits[best]) < fitting_by_day:
        return by_day
    return NodeZone(best.name, basis, best.rule, fits[best])


def _zone_of_printed_dates(scans: Sequence[ScannedLog], documents: Sequence[Document]) -> NodeZone | None:
    """Return the zone that is printed next to dates, as by `date -R` or in `Active:` lines.

    An abbreviation such as `CEST` is preferred to a numeric offset, because it implies daylight saving rules.
    """
    # A time that ends in `Z`, such as the name of a backup snapshot, is in UTC whatever the node's time zone is.
    dates = [(parse_local(text), zone) for text, zone in _printed_dates(scans, documents) if zone not in ("", "Z")]
    dates += _stamps_with_zone(scans)
    rules: Counter[str] = Counter()
    offsets = []
    for local, zone in dates:
        if local is None:
            continue
        if rule := zone_of_abbreviation(zone):
            rules[rule] += 1
        if (offset := parse_offset(zone)) is not None:
            offsets.append(ObservedOffset(local, offset))
    if rules:
        name = min(rules, key=lambda rule: (-rules[rule], rule))
        return NodeZone(name, "abbreviation", load_zone(name))
    return _zone_of_offsets(offsets, "offset beside a date")


def _printed_dates(scans: Sequence[ScannedLog], documents: Sequence[Document]) -> Iterator[tuple[str, str]]:
    """Yield the local time and the zone, both as text, of each date in time hints and command output."""
    sources: tuple[ScannedLog | Document, ...] = (*scans, *documents)
    for source in sources:
        yield from ((hint.local, hint.zone) for hint in source.hints)
    dumps = [dump for document in documents for dump in document.snapshots]
    yield from ((dump.local, dump.zone) for dump in dumps)
    for dump in dumps:
        for row, column in itertools.product(dump.rows, ("since", "first", "last", "start")):
            text = row.get(column, "")
            # The format is `2026-11-22 09:46:10 CET`. UTC proves nothing, because it can be the caller's time zone.
            if text[19:20] == " " and text[20:] != "UTC":
                yield text[:19], text[20:]


def _stamps_with_zone(scans: Sequence[ScannedLog]) -> Iterator[tuple[int | None, str]]:
    """Yield the local time and the zone of each run's first timestamp, if it states both a year and a zone."""
    for scan in scans:
        for run in scan.runs:
            stamp = run.first
            if stamp.zone and stamp.epoch_us is None and stamp.year is not None:
                yield local_us_in_year(stamp, stamp.year), stamp.zone


def _stated_offsets(scans: Sequence[ScannedLog]) -> list[ObservedOffset]:
    """Return the UTC offsets in a node's RFC 3339 timestamps.

    UTC in the output of journalctl is ignored, because a collector may have set TZ.
    """
    found = []
    for scan in scans:
        is_from_journalctl = "journal" in scan.kind or "journal" in scan.format or scan.format.startswith("short")
        for stamp in (stamp for run in scan.runs for stamp in (run.first, run.last)):
            offset = parse_offset(stamp.zone) if stamp.zone and stamp.epoch_us is not None else None
            if offset is not None and stamp.epoch_us is not None and (offset or not is_from_journalctl):
                found.append(ObservedOffset(stamp.epoch_us + offset, offset))
    return found


def _zone_of_same_messages(scans: Sequence[ScannedLog], messages: MessagesOfPath) -> NodeZone | None:
    """Return the zone of the most trusted log in local time whose messages also appear with absolute timestamps."""
    known = MessagesInUtc(messages(scan).absolute for scan in scans)
    for scan in rank_by_trust(scans) if known.by_content else ():
        found = agreed_offsets(compare_messages(messages(scan).local, known, _round_to_utc_offset))
        if len(found) >= _FEWEST_MESSAGES:
            return _zone_of_offsets(found, "the same messages in a log that states its offset")
    return None


def _fits_any_offset(zone: NodeZone, candidates: Iterable[ObservedOffset]) -> bool:
    """Return whether the zone has one of the observed offsets at the time of its observation."""
    return any(seen.offset in zone.offsets(seen.local) for seen in candidates)


def _copies_in_other_zone(
    scans: Sequence[ScannedLog], messages: MessagesOfPath, home: NodeZone, odd: Mapping[str, NodeZone]
) -> Iterable[tuple[str, NodeZone]]:
    """Yield each log that has the messages of another log at different times, with the zone that aligns them.

    `home` is the node's zone, and `odd` holds the files that are already known to use another one.
    """
    known = MessagesInUtc(messages(scan).absolute for scan in scans)
    for scan in rank_by_trust(scans):
        local = messages(scan).local
        zone = odd.get(scan.path, home)
        compared = compare_messages(local, known, _round_to_utc_offset)
        found = agreed_offsets(compared)
        fitting_count = sum(_fits_any_offset(zone, candidates) for candidates in compared)
        # The zone is replaced only if several messages agree on an offset and under half fit the present zone.
        if len(found) > _FEWEST_MESSAGES and 2 * fitting_count < len(compared):
            zone = _zone_of_offsets(found, "the same messages in another log") or zone
            yield scan.path, zone
        # The messages of this log, converted to UTC, become a reference for the less trusted logs that follow.
        for content, times in local.items():
            known.add(content, (ToldMessage(at - zone.offsets(at)[0], pid) for at, pid in times))


def _files_in_other_zone(
    by_node: Mapping[str, Sequence[ScannedLog]],
    of_node: Mapping[str, NodeZone],
    proofs: Mapping[str, list[ObservedOffset]],
) -> tuple[dict[str, NodeZone], list[str]]:
    """Return the zones of the files whose epochs contradict their node's zone, and a note for each.

    This happens if TZ is set for one unit, or if the file comes from another machine.
    """
    odd: dict[str, NodeZone] = {}
    notes = []
    for node, scan in ((node, scan) for node, scans in by_node.items() for scan in scans):
        zone, proven = of_node[node], _zone_of_offsets(proofs[scan.path], "epochs in the log")
        contradicting = [seen for seen in proofs[scan.path] if seen.offset not in zone.offsets(seen.local)]
        if proven is not None and 2 * len(contradicting) > len(proofs[scan.path]):
            odd[scan.path] = proven
            notes.append(
                f"The file {scan.path} was read as {proven.name}, because a date in it does not match {zone.name or 'UTC'}"
            )
    return odd, notes
