"""Boots as wtmp (`last -x`) and `journalctl --list-boots` record them: rows of status dumps with their moments."""

import re
from collections.abc import Iterator, Mapping
from operator import mul

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.history.by_node import remembered
from pveforensics.history.evidence import lines_of_rows, whole_number
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.undated_lines import stated_moment
from pveforensics.model import Evidence, Interval, NodeClock, Snapshot
from pveforensics.sources.documents.dumps.last import date_in_year
from pveforensics.timebase import DAY, SECOND, Instant, TimeBasis, load_zone, offsets_at, parse_local, parse_offset

_LENGTH = re.compile(r"\((?:(\d{1,5})\+)?(\d{1,2}):(\d\d)(?::\d\d)?\)", re.ASCII)

_MINUTE_US = 60 * SECOND


class BootStart(Struct, frozen=True):
    """One boot's beginning. `at` None: a boot followed here, but no line of it is known; then `after` is the last line before it.

    `last` is the latest mark, `after` the last line before the first mark in the files that hold both. `by` is `marks`,
    `daemons` (cluster daemons came up without having been stopped), `ha_daemons` (both daemons of HA did)
    or `uptime` (the uptime stamps of the kernel began again).
    """

    at: Instant | None
    last: Instant | None
    boot_id: str = ""
    by: str = "marks"
    after: Instant | None = None
    evidence: tuple[Evidence, ...] = ()


class BootRecord(Struct, frozen=True):
    """What is recorded of a moment: `reboot`, `shutdown`, `crash` (`at` is when the session or boot that it ended began) or `unknown` end.

    The boot list knows the `last` entry of a boot as well.
    """

    at: Instant
    what: str
    evidence: tuple[Evidence, ...] = ()
    last: Instant | None = None
    boot_id: str = ""


@remembered
def recorded_boots(view: TimelineIndex, node: str) -> list[BootRecord]:
    """The boots of a node as records tell them, oldest first."""
    rows = (
        (row_time(view, node, row["first"]), dump, row)
        for dump in view.snapshots_of(node, "boot_list")
        for row in dump.rows
    )
    dated = ((at, lines_of_rows(dump, row), row) for at, dump, row in rows if at is not None)
    listed = [
        BootRecord(at, "reboot", lines, row_time(view, node, row["last"]), row["boot_id"]) for at, lines, row in dated
    ]
    return sorted(
        [*listed, *(each for each in wtmp_records(view, node) if each.what == "reboot")],
        key=lambda record: record.at.us,
    )


@remembered
def wtmp_records(view: TimelineIndex, node: str) -> tuple[BootRecord, ...]:
    """What the node's wtmp and the output of `last` say of its boots and their ends, oldest first, each once."""
    found: list[BootRecord] = []
    known: set[tuple[int, str]] = set()
    for dump in view.snapshots_of(node, "last", "wtmp"):
        # `last` cuts to the minute what wtmp tells to the second
        near = {(minute + step, what) for minute, what in known for step in (-1, 0, 1)}
        fresh = [
            record
            for record in _records_of_dump(view, node, dump)
            if (record.at.us // _MINUTE_US, record.what) not in near
        ]
        known.update((record.at.us // _MINUTE_US, record.what) for record in fresh)
        found += fresh
    return tuple(sorted(found, key=lambda record: record.at.us))


def _records_of_dump(view: TimelineIndex, node: str, dump: Snapshot) -> Iterator[BootRecord]:
    newest = view.last_sign(node) or dump.at or dump.saved
    rows = [(at, row) for row in dump.rows if (at := _row_start(view, node, row, newest)) is not None]
    rows = sorted(
        reversed(rows) if dump.kind == "last" else rows, key=lambda item: item[0].us
    )  # `last` prints the newest first
    binary = dump.kind == "wtmp" and not any("end_word" in row for _, row in rows)
    if not binary and not any(row["user"] in ("shutdown", "runlevel") for _, row in rows):
        yield from _ends_by_boot_rows(
            view, dump, [(at, row) for at, row in rows if row["user"] in ("reboot", "soft-reboot")]
        )
        return
    for at, row in rows:
        if row["user"] in ("reboot", "shutdown"):
            yield BootRecord(at, row["user"], lines_of_rows(dump, row))
        elif row.get("end_word") == "crash" and row["user"] != "runlevel":
            yield BootRecord(at, "crash", lines_of_rows(dump, row))


def _ends_by_boot_rows(
    view: TimelineIndex, dump: Snapshot, boots: list[tuple[Instant, Mapping[str, str]]]
) -> Iterator[BootRecord]:
    """Without `-x`, and in wtmpdb, shutdowns have no rows: a boot that ended before the next began was shut down.

    `last` lends a boot that crashed the end of a later one, or calls it `still running` (util-linux:login-utils/last.c).
    """
    for index, (at, row) in enumerate(boots):
        following = boots[index + 1][0] if index + 1 < len(boots) else None
        end, lines = _row_end(view, dump.node, at, row), lines_of_rows(dump, row)
        lent = following is not None and (
            row.get("end_word") == "still" or (end is not None and end.us > following.us + _MINUTE_US)
        )
        yield BootRecord(at, "reboot", lines)
        if row.get("end_word") == "crash" or lent:
            yield BootRecord(at.plus(0.001), "crash", lines)
        elif end is not None:
            yield BootRecord(
                end if following is None or end.us < following.us else following.plus(-0.001), "shutdown", lines
            )
        elif following is not None:
            yield BootRecord(at.plus(0.001), "unknown", lines)


def _row_end(view: TimelineIndex, node: str, start: Instant, row: Mapping[str, str]) -> Instant | None:
    """When a row ended: as it is written in full, or by its length where it gives the time of day alone."""
    written = row.get("end", "")
    if not re.fullmatch(r"\d\d:\d\d", written, re.ASCII):
        return row_time(view, node, written)
    length, local = _LENGTH.search(row.get("text", "")), parse_local(row["start"][:19])
    if length is None or local is None:
        return None
    minutes = int(length[1] or 0) * 1440 + int(length[2]) * 60 + int(length[3])
    # the length is cut to the minute: the time of day tells the right one
    missing = (int(written[3:]) - (local // _MINUTE_US + minutes)) % 60
    return start.plus((minutes + (missing if missing < 30 else missing - 60)) * 60)


def _row_start(view: TimelineIndex, node: str, row: Mapping[str, str], newest: Instant | None) -> Instant | None:
    """The beginning of a row; one without a year is of the latest year before the newest sign of the node in which its weekday fits."""
    if row["start"] or newest is None:
        return row_time(view, node, row["start"])
    this_year = newest.as_datetime().year
    days = filter(
        None, (date_in_year(row.get("written", ""), year) for year in range(this_year + 1, this_year - 7, -1))
    )
    moments = (row_time(view, node, day.local) for day in days)
    return next((at for at in moments if at is not None and at.us <= newest.us + 8 * DAY), None)


_UNITS = {"uptime": 1, "days": 86_400, "hours": 3600, "minutes": 60}


@remembered
def runs_by_uptime(view: TimelineIndex) -> tuple[Interval, ...]:
    """`node:<n>` up_since: from its start to the last dump that shows how long the node had run since; `logged` if a log holds that start."""
    found: dict[str, list[Interval]] = {}
    for at, dump in sorted(
        ((dump.at, dump) for dump in view.dumps("node_list", "uptime") if dump.at), key=lambda each: -each[0].us
    ):
        for row in dump.rows:
            node, up = view.resolve(row.get("name") or dump.node), [whole_number(row.get(unit)) for unit in _UNITS]
            start, known = at.plus(-sum(map(mul, up, _UNITS.values()))), found.setdefault(node, [])
            near = start.us - 600 * SECOND, start.us + 600 * SECOND
            if start.us < at.us and not any(run.start and near[0] < run.start.us < near[1] for run in known):
                logged = "yes" if view.starts_of_boots(node).any_between(*near) else "no"
                known.append(
                    Interval(f"node:{node}", "up_since", start, at, {"logged": logged}, lines_of_rows(dump, row))
                )
    return tuple(run for runs in found.values() for run in runs)


def end_in_wtmp(view: TimelineIndex, node: str, following: Instant | None) -> BootRecord | None:
    """How the boot before the one that followed at this moment ended: a `shutdown` record between the two, or a `crash`; None if wtmp has neither."""
    if following is None:
        return None
    records, from_us = wtmp_records(view, node), following.us
    # between a boot's first line and its record
    near = [record for record in records if record.what == "reboot" and abs(record.at.us - from_us) <= 600 * SECOND]
    reboot = min(near, key=lambda record: abs(record.at.us - from_us), default=None)
    if reboot is None:
        return None
    earlier = [record for record in records if record.at.us < reboot.at.us]
    last = max((index for index, record in enumerate(earlier) if record.what == "reboot"), default=0)
    between = {record.what: record for record in earlier[last:]}
    if not between or "unknown" in between:
        return None
    return between.get("shutdown") or between.get("crash") or replace(reboot, what="crash")


def row_time(view: TimelineIndex, node: str, text: str) -> Instant | None:
    """The moment of a row on the common clock: RFC 3339, epoch seconds, or local time in the node's zone; None if it is none of these."""
    word, clock = text.strip(), view.timeline.clocks.get(node, NodeClock())
    is_epoch = re.fullmatch(r"\d{9,11}(?:\.\d{1,6})?", word, re.ASCII)
    own = Instant(int(float(word) * SECOND)) if is_epoch else stated_moment(word)
    local, offset = parse_local(word), parse_offset(word.rsplit(" ", 1)[-1])
    if own is None and local is not None and offset is not None:
        own = Instant(local - offset)
    elif own is None and local is not None:  # in the node's zone, else in UTC as the contract says
        name = clock.timezone or ""
        zone = load_zone(name)
        shift = offsets_at(zone, local // (900 * SECOND))[0] if zone is not None else parse_offset(name) or 0
        own = Instant(local - shift, 0, TimeBasis.ZONE_INFERRED)
    return own.plus(-clock.offset_s) if own is not None and clock.offset_s else own
