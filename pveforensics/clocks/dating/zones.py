"""The zone of a node's local stamps: what its files state, what exact epochs beside them prove, what has to be assumed."""

import datetime as dt
import itertools
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.clocks.dating.file_stamps import hint_us, local_us_in_year
from pveforensics.clocks.dating.same_messages import (
    MessagesOfLog,
    ObservedOffset,
    agreed_offsets,
    collect_messages,
    compare_messages,
    join_messages,
    rank_by_trust,
)
from pveforensics.clocks.dating.years import StampYears, nearest_year
from pveforensics.errors import UsageError
from pveforensics.grouping import group_by_key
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

_FEWEST_MESSAGES = 2  # messages that two logs must have in common before they tell anything
ASSUMED = "assumed UTC"


MessagesOfPath = Callable[[ScannedLog], MessagesOfLog]


class NodeZone(Struct, frozen=True):
    """How to get from local time to UTC: by the `rule` of a zone, else by offsets `seen` at moments. One that is only assumed has no name."""

    name: str | None = None
    basis: str = ASSUMED
    rule: dt.tzinfo | None = None
    seen: tuple[tuple[int, int], ...] = ()

    @property
    def assumed(self) -> bool:
        """True if nothing at all tells the zone."""
        return self.basis == ASSUMED

    def offsets(self, local: int) -> tuple[int, int]:
        """Microseconds east of UTC at the first and the second pass of a local time; equal but around clock changes."""
        if self.rule is not None:
            return offsets_at(self.rule, local // QUARTER)
        offset = min(self.seen, key=lambda pair: abs(pair[0] - local), default=(0, 0))[1]
        return offset, offset


class ZonesByNode(Struct, frozen=True):
    """The zone of each node, and of each file that proves to be written in another one."""

    of_node: Mapping[str, NodeZone]
    of_path: Mapping[str, NodeZone]
    notes: tuple[str, ...] = ()

    def zone(self, node: str, path: str) -> NodeZone:
        """The zone in which a file's stamps are read."""
        return self.of_path.get(path) or self.of_node.get(node) or NodeZone()


def find_zones(
    scans: Sequence[ScannedLog],
    documents: Sequence[Document],
    naming: NodeNames,
    books: Mapping[str, StampYears],
    timezone: str | None,
) -> ZonesByNode:
    """The zone of every node, best evidence first. Raises UsageError if `--timezone` names no zone."""
    given = load_zone(timezone) if timezone else None
    if timezone and given is None:
        raise UsageError(f"--timezone {timezone}: unknown time zone. Use an IANA name such as Europe/Berlin")
    proofs = {scan.path: _proven_offsets(scan.hints) for scan in scans}
    by_node = group_by_key((naming.node_of_path.get(scan.path, ""), scan) for scan in scans)
    documents_of = group_by_key((naming.node_of_path.get(document.path, ""), document) for document in documents)
    collected: dict[int, MessagesOfLog] = {}

    def messages(scan: ScannedLog) -> MessagesOfLog:
        return collected.get(id(scan)) or collected.setdefault(id(scan), collect_messages(scan, books[scan.path]))

    everyone = sorted({*naming.nodes, *by_node, *documents_of})
    central = _lines_in_central_logs(scans, naming)
    known = {node: _of_node(by_node[node], documents_of[node], proofs, messages, central[node]) for node in everyone}
    of_node = {node: zone for node, zone in known.items() if zone is not None}
    named = {zone.name: zone for zone in of_node.values() if zone.rule is not None} or {
        zone.name: zone for zone in of_node.values()
    }
    other = NodeZone()
    if given is not None:
        other = NodeZone(timezone, "--timezone", given)
    elif len(named) == 1:  # all others agree: weak, and said
        [lent] = named.values()
        other = NodeZone(lent.name, "the other nodes' zone (weak)", lent.rule, lent.seen)
    of_node |= {node: other for node in everyone if node not in of_node}
    of_path, notes = _files_in_other_zone(by_node, of_node, proofs)
    for node in everyone:
        logs = [*by_node[node], *central[node]]
        for path, zone in _copies_in_other_zone(logs, messages, of_node[node], of_path) if len(logs) > 1 else ():
            of_path[path] = zone
            notes.append(
                f"The file {path} was read in another time zone, because a log of {node} has the same messages at different times"
            )
    return ZonesByNode(of_node, of_path, tuple(notes))


def _lines_in_central_logs(scans: Sequence[ScannedLog], naming: NodeNames) -> Mapping[str, list[ScannedLog]]:
    """For each node the logs that are another's, or everybody's, with the lines that it wrote there."""
    found: dict[str, list[ScannedLog]] = defaultdict(list)
    for scan in scans:
        if len(scan.hosts) > 1:
            lines = group_by_key((naming.node_of_line(record.host, scan.path), record) for record in scan.records)
            lines.pop(naming.node_of_path.get(scan.path, ""), None)
            for node, records in lines.items():
                found[node].append(replace(scan, records=tuple(records)))
    return found


def _of_node(
    scans: Sequence[ScannedLog],
    documents: Sequence[Document],
    proofs: Mapping[str, list[ObservedOffset]],
    messages: MessagesOfPath,
    central: Sequence[ScannedLog],
) -> NodeZone | None:
    """The best that one node's own files say, and its lines in `central` logs."""
    printed = [proof for document in documents for proof in _proven_offsets(document.hints)]
    return (
        _configured(documents)
        or _zone_of_offsets([offset for scan in scans for offset in proofs[scan.path]], "epochs in the log")
        or _zone_of_offsets(printed, "local and absolute time in one dump")
        or _of_hints(scans, documents)
        or _zone_of_same_messages([*scans, *central], messages)
        or _zone_of_offsets(_stated_offsets(scans), "offsets in the stamps")
    )


def _configured(documents: Sequence[Document]) -> NodeZone | None:
    """The zone that a configuration file or `timedatectl` names; etc/timezone is believed less than the others, and a file of rules least."""
    ranked: list[tuple[int, NodeZone]] = []
    for document in documents:
        if rule := load_zone(document.timezone):
            basis = next(
                (name for name in ("etc/timezone", "etc/localtime") if document.path.endswith(name)), document.kind
            )
            ranked.append((1 if basis == "etc/timezone" else 0, NodeZone(document.timezone, basis, rule)))
        elif not document.timezone and (rule := zone_of_bytes(document.zone_file)):
            # the POSIX rule in the last line of a TZif file (`CET-1CEST,M3.5.0,M10.5.0/3`) is its only name
            name = document.zone_file.rstrip(b"\n").rpartition(b"\n")[2].decode("ascii", "replace")
            ranked.append(
                (2, NodeZone(name if 0 < len(name) < 60 and name.isprintable() else None, "etc/localtime", rule))
            )
    return min(ranked, key=lambda pair: pair[0], default=(0, None))[1]


def _proven_offsets(hints: Sequence[TimeHint]) -> list[ObservedOffset]:
    """Offsets that lines prove which state one moment both locally and absolutely."""
    found = []
    for hint in hints:
        if hint.epoch_us is None or hint_us(hint) is None or not hint.exact:
            continue
        local = parse_local(hint.local)
        if local is None and hint.stamp is not None and hint.stamp.epoch_us is None and hint.stamp.month is not None:
            local = nearest_year(hint.stamp, hint.epoch_us)
        offset = _rounded(local - hint.epoch_us) if local is not None else None
        if local is not None and offset is not None:
            found.append(ObservedOffset(local, offset, f"{hint.what} in line {hint.line}"))
    return found


def _rounded(difference: int, residual: int = 120 * SECOND) -> int | None:
    """A difference of clocks as an offset from UTC, if it is near enough to a quarter of an hour that some zone has: an epoch may lie so far from its line's own stamp."""
    offset = (difference + QUARTER // 2) // QUARTER * QUARTER
    return offset if abs(difference - offset) <= residual and -12 * HOUR <= offset <= 14 * HOUR else None


def _offset_by_day(offsets: Sequence[ObservedOffset]) -> list[tuple[int, int]]:
    """One offset per day, by majority; of days in a row that agree the first and the last, as no other can be nearest to another offset."""
    days: dict[int, Counter[int]] = defaultdict(Counter)
    for seen in offsets:
        days[seen.local // DAY][seen.offset] += 1
    majority = [
        (day * DAY + DAY // 2, min(votes.items(), key=lambda pair: (-pair[1], pair[0]))[0])
        for day, votes in sorted(days.items())
    ]
    runs = [list(run) for _, run in itertools.groupby(majority, key=lambda pair: pair[1])]
    return [pair for run in runs for pair in (run[0], run[-1])]


def _zone_of_offsets(observed: Sequence[ObservedOffset], basis: str) -> NodeZone | None:
    """A zone of proven offsets."""
    seen = tuple(_offset_by_day(observed))
    return NodeZone(name_offsets(seen), basis, None, seen) if seen else None


def _of_hints(scans: Sequence[ScannedLog], documents: Sequence[Document]) -> NodeZone | None:
    """The zone behind the local dates that `date -R`, `Date:` and `Active:` lines and dumps print."""
    sources: tuple[ScannedLog | Document, ...] = (*scans, *documents)
    printed = [(each.local, each.zone) for source in sources for each in source.hints]
    dumps = [each for document in documents for each in document.snapshots]
    printed += [(each.local, each.zone) for each in dumps]
    # `2026-11-22 09:46:10 CET`; UTC there proves nothing: whoever asked may live in it
    columns = [row.get(key, "") for each in dumps for row in each.rows for key in ("since", "first", "last", "start")]
    printed += [(text[:19], text[20:]) for text in columns if text[19:20] == " " and text[20:] != "UTC"]
    # A time that ends in `Z`, such as the name of a backup snapshot, is in UTC whatever the node's time zone is.
    zones = [(parse_local(text), zone) for text, zone in printed if zone not in ("", "Z")]
    stamps = [run.first for scan in scans for run in scan.runs if run.first.zone and run.first.epoch_us is None]
    zones += [(local_us_in_year(stamp, stamp.year), stamp.zone) for stamp in stamps if stamp.year is not None]
    rules = Counter(rule for local, word in zones if local is not None and (rule := zone_of_abbreviation(word)))
    if rules:
        name = min(rules, key=lambda rule: (-rules[rule], rule))
        return NodeZone(name, "abbreviation", load_zone(name))
    numeric = [
        ObservedOffset(at, offset)
        for at, word in zones
        if at is not None and (offset := parse_offset(word)) is not None
    ]
    return _zone_of_offsets(numeric, "offset beside a date")


def _stated_offsets(scans: Sequence[ScannedLog]) -> list[ObservedOffset]:
    """Offsets that the node's RFC 3339 stamps state. UTC in the output of journalctl proves nothing: a collector may have set TZ."""
    found = []
    for scan in scans:
        printed = "journal" in scan.kind or "journal" in scan.format or scan.format.startswith("short")
        for stamp in (stamp for run in scan.runs for stamp in (run.first, run.last)):
            offset = parse_offset(stamp.zone) if stamp.zone and stamp.epoch_us is not None else None
            if offset is not None and stamp.epoch_us is not None and (offset or not printed):
                found.append(ObservedOffset(stamp.epoch_us + offset, offset))
    return found


def _zone_of_same_messages(scans: Sequence[ScannedLog], messages: MessagesOfPath) -> NodeZone | None:
    """The zone of the first log in local time whose messages stand in logs of absolute stamps too."""
    known = join_messages(messages(scan).absolute for scan in scans)
    for scan in rank_by_trust(scans) if known else ():
        found = agreed_offsets(compare_messages(messages(scan).local, known, _rounded))
        if len(found) >= _FEWEST_MESSAGES:
            return _zone_of_offsets(found, "the same messages in a log that states its offset")
    return None


def _copies_in_other_zone(
    scans: Sequence[ScannedLog], messages: MessagesOfPath, home: NodeZone, odd: Mapping[str, NodeZone]
) -> Iterable[tuple[str, NodeZone]]:
    """The logs of a node that hold the messages of another one at different times, with the zone in which they are the same."""
    known = join_messages(messages(scan).absolute for scan in scans)
    for scan in rank_by_trust(scans):
        local, zone = messages(scan).local, odd.get(scan.path, home)
        compared = compare_messages(local, known, _rounded)
        found = agreed_offsets(compared)
        fitting = sum(any(seen.offset in zone.offsets(seen.local) for seen in each) for each in compared)
        if len(found) > _FEWEST_MESSAGES and 2 * fitting < len(compared):
            zone = _zone_of_offsets(found, "the same messages in another log") or zone
            yield scan.path, zone
        for content, times in local.items():
            known[content] += (each._replace(at=each.at - zone.offsets(each.at)[0]) for each in times)


def _files_in_other_zone(
    by_node: Mapping[str, Sequence[ScannedLog]],
    of_node: Mapping[str, NodeZone],
    proofs: Mapping[str, list[ObservedOffset]],
) -> tuple[dict[str, NodeZone], list[str]]:
    """Files whose own epochs contradict their node's zone: a TZ set for one unit, or a file of another machine."""
    odd: dict[str, NodeZone] = {}
    notes = []
    for node, scan in ((node, scan) for node, scans in by_node.items() for scan in scans):
        zone, own = of_node[node], _zone_of_offsets(proofs[scan.path], "epochs in the log")
        against = [seen for seen in proofs[scan.path] if seen.offset not in zone.offsets(seen.local)]
        if own is not None and 2 * len(against) > len(proofs[scan.path]):
            odd[scan.path] = own
            notes.append(
                f"The file {scan.path} was read as {own.name}, because a date in it does not match {zone.name or 'UTC'}"
            )
    return odd, notes
