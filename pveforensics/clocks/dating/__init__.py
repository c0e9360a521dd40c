"""Converts the timestamps of all files into one timeline in UTC, and records how each time was determined."""

import datetime as dt
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.clocks.dating.believed_hints import drop_wrong_hints
from pveforensics.clocks.dating.boot_clocks import WrongBootClock, find_wrong_boot_clocks, right_boot_clocks
from pveforensics.clocks.dating.event_drafts import EventDraft, draft_events
from pveforensics.clocks.dating.file_clock import FileClock, file_clock
from pveforensics.clocks.dating.file_stamps import (
    collect_newest_dates,
    file_time_us,
    has_no_year,
    is_local_time,
    real_time,
    stamps_of_scan,
)
from pveforensics.clocks.dating.kernel_starts import kernel_starts_by_log, recorded_starts
from pveforensics.clocks.dating.last_lines import last_lines_in_window, quote_last_line
from pveforensics.clocks.dating.merge_copies import merge_copies
from pveforensics.clocks.dating.misdated_boots import find_misdated_boots, find_misdated_runs
from pveforensics.clocks.dating.rotated_logs import (
    RotatedPlace,
    find_rotated_places,
    judge_rotation_sets,
    rotation_sets,
)
from pveforensics.clocks.dating.window import (
    clip_coverage,
    is_in_window,
    parse_window,
    shift_window,
    window_note,
    zone_of_cluster,
)
from pveforensics.clocks.dating.years import STATED, StampYears, infer_years
from pveforensics.clocks.dating.zones import NodeZone, ZonesByNode, find_zones
from pveforensics.common.shared_rows import SharedRows
from pveforensics.model import (
    NO_FIELDS,
    Cluster,
    Coverage,
    Evidence,
    Interval,
    NodeClock,
    Options,
    Snapshot,
    SourceInfo,
    Timeline,
    join_names,
)
from pveforensics.model.actions import OmittedActivity
from pveforensics.sources.host_names import find_machines
from pveforensics.sources.identity import name_said
from pveforensics.sources.logs.coverage import HOLE_US, comparable_time, time_between
from pveforensics.sources.readings import CoveredStretch, Document, NodeNames, ScannedLog, UndatedSnapshot, WrittenStamp
from pveforensics.timebase import HOUR, SECOND, Instant, TimeBasis, parse_local, parse_offset

Recall = Callable[[Sequence[ScannedLog], Mapping[str, FileClock]], Sequence[ScannedLog]]
"""Adds the relevant routine lines to the logs as records. It is called once their timestamps can be interpreted."""


def date_stamps(
    scans: Sequence[ScannedLog],
    documents: Sequence[Document],
    naming: NodeNames,
    options: Options,
    recall: Recall = lambda scans, _: scans,
    *,
    keeps_earlier: bool = False,
) -> tuple[Timeline, dict[str, FileClock]]:
    """Date everything that was read, and return the timeline and the clock of each log by path.

    `recall` can add records to the logs once their clocks are known. The nodes in `options` have the names that
    `resolve_clock_options` returns.
    """
    checked = drop_wrong_hints(judge_rotation_sets(scans, naming.node_of_path))
    misdated = find_misdated_boots(checked, naming.node_of_path)
    wrong_clocks = {scan.path: find_wrong_boot_clocks(scan) for scan in checked}
    checked = _correct_logs(checked, wrong_clocks)
    years_by_path = _find_years(checked, documents, naming, options)
    zoned = find_zones(checked, documents, naming, years_by_path, options)
    if misdated:
        # Local times can be compared with a misdated boot only now that the zones are known.
        for scan in checked:
            node = naming.node_of_path.get(scan.path, "")
            wrong_clocks[scan.path] += tuple(
                find_misdated_runs(scan, misdated.get(node, ()), zoned.zone(node, scan.path))
            )
        checked = _correct_logs(checked, wrong_clocks)
        years_by_path = _find_years(checked, documents, naming, options)
    clocks = _file_clocks(checked, naming, years_by_path, zoned)
    scans = recall(checked, clocks)
    if scans is not checked:
        scans = _correct_logs(scans, wrong_clocks)
        # In the hour that repeats when daylight saving time ends, a line is dated by its neighbors, which changed.
        clocks = _file_clocks(scans, naming, years_by_path, zoned)
    kernel_starts = kernel_starts_by_log(scans, clocks, naming, recorded_starts(documents, naming, zoned))
    clocks_with_start = {
        path: replace(clocks[path], start=start, wrong_clocks=wrong_clocks[path])
        for path, start in kernel_starts.items()
    }
    places = find_rotated_places(scans, clocks, naming.node_of_path)
    drafts = merge_copies(draft_events(scans, places, clocks_with_start, naming), rotation_sets(scans))
    coverage = [span for scan in scans for span in _coverage(scan, clocks[scan.path], naming, places[scan.path])]
    node_clocks = _node_clocks(scans, naming, years_by_path, zoned)
    selected = _select_window(drafts, coverage, options, zone_of_cluster(node_clocks), keeps_earlier=keeps_earlier)
    timeline = Timeline(
        events=tuple(draft.event() for draft in selected.drafts),
        coverage=selected.coverage,
        snapshots=tuple(_snapshots(documents, naming, zoned)),
        settings=tuple(_settings(documents, naming)),
        clusters=_clusters_newest_first(documents),
        clocks=node_clocks,
        sources=tuple(_sources(scans, documents, naming, clocks)),
        misdated_boots=misdated,
        ambiguous_hours=zoned.ambiguous_hours,
        window=(selected.since, selected.until),
        notes=(*selected.notes, *_notes(scans, naming, years_by_path, zoned), *_notes_on_samples(scans)),
        omitted_activity=_omitted_activity(scans, naming, selected.until),
        lacks_guest_tasks=any(scan.has_thinned_tasks or scan.lacks_events for scan in scans),
    )
    return timeline, clocks_with_start


def _correct_logs(
    scans: Sequence[ScannedLog], wrong_clocks: Mapping[str, Sequence[WrongBootClock]]
) -> list[ScannedLog]:
    return [right_boot_clocks(scan, wrong_clocks[scan.path]) for scan in scans]


def _find_years(
    scans: Sequence[ScannedLog], documents: Sequence[Document], naming: NodeNames, options: Options
) -> Mapping[str, StampYears]:
    dates = collect_newest_dates(scans, documents, naming.node_of_path)
    return infer_years(rotation_sets(scans), dates, naming.node_of_path, options.year)


def _file_clocks(
    scans: Sequence[ScannedLog], naming: NodeNames, years_by_path: Mapping[str, StampYears], zoned: ZonesByNode
) -> dict[str, FileClock]:
    """Return the clock of each log by path, built from its years and its time zone."""
    clocks = {}
    for scan in scans:
        zone = zoned.zone(naming.node_of_path.get(scan.path, ""), scan.path)
        clocks[scan.path] = file_clock(scan, years_by_path[scan.path], zone)
    return clocks


class _Selection(NamedTuple):
    """The events and the coverage between `--since` and `--until`, with a note if either option is set."""

    since: Instant | None
    until: Instant | None
    drafts: Sequence[EventDraft]
    coverage: tuple[Coverage, ...]
    notes: tuple[str, ...]


def _select_window(
    drafts: Sequence[EventDraft],
    coverage: Sequence[Coverage],
    options: Options,
    zone: dt.tzinfo,
    *,
    keeps_earlier: bool,
) -> _Selection:
    """Limit the events and the coverage to the window that `--since` and `--until` select.

    The times are still on the nodes' own clocks, so the window is moved for a node whose offset was set manually.
    """
    offsets = options.clock_offsets
    times = [(span.node, span.end) for span in coverage]
    times += [(draft.node, draft.at) for draft in drafts if draft.at is not None]
    last = max((at.plus(-offsets[node]) if node in offsets else at for node, at in times), default=None)
    first = min((span.start for span in coverage), default=None)
    since, until = parse_window(options, last, zone, first)
    notes: tuple[str, ...] = ()
    if since is not None or until is not None:
        cut_at = None if keeps_earlier else since
        windows = {node: shift_window(cut_at, until, offsets.get(node, 0.0)) for node in _nodes_of(drafts, coverage)}
        drafts = [draft for draft in drafts if _is_draft_in_window(draft, *windows[draft.node])]
        coverage = [
            span for node, window in windows.items() for span in _spans_in_window(node, coverage, drafts, *window)
        ]
        notes = (window_note(since, until, zone),)
    in_order = sorted(coverage, key=lambda span: (span.start, span.node, span.path))
    return _Selection(since, until, drafts, tuple(in_order), notes)


def _nodes_of(drafts: Sequence[EventDraft], coverage: Sequence[Coverage]) -> set[str]:
    """Return the nodes that have an event or a covered span."""
    return {draft.node for draft in drafts} | {span.node for span in coverage}


def _is_draft_in_window(draft: EventDraft, since: Instant | None, until: Instant | None) -> bool:
    """Return whether an event overlaps the window. An undated one is judged by the time at which it is sorted."""
    return is_in_window(draft.at.us if draft.at else draft.key, since, until, draft.last)


def _spans_in_window(
    node: str, coverage: Sequence[Coverage], drafts: Sequence[EventDraft], since: Instant | None, until: Instant | None
) -> tuple[Coverage, ...]:
    """Return the parts of a node's coverage that are within the window."""
    own = [span for span in coverage if span.node == node]
    return clip_coverage(last_lines_in_window(own, drafts, until), since, until)


def _clusters_newest_first(documents: Sequence[Document]) -> tuple[Cluster, ...]:
    """Return the cluster configurations by descending version. In a tie, the one with more members comes first."""
    clusters = [cluster for document in documents for cluster in document.clusters]
    return tuple(sorted(clusters, key=lambda cluster: (-(cluster.config_version or 0), -len(cluster.members))))


def _coverage(scan: ScannedLog, clock: FileClock, naming: NodeNames, rotation: RotatedPlace) -> Iterable[Coverage]:
    """Yield the spans in which a log would have recorded an event, for each node.

    A central log of several hosts holds only the messages that reached it, so it is complete for none of them.
    """
    writers = _nodes_writing_to(scan, naming)
    is_central = len(writers) > 1
    # The first span also covers the silence since the end of the previous file of a rotated log.
    previous_end = None if is_central else rotation.joint
    previous_run: dict[str, CoveredStretch] = {}
    for node, run in _runs_with_nodes(scan, naming, is_central=is_central):
        if node in previous_run:
            previous_end = _end_before_zone_change(previous_run[node], run, clock) or previous_end
        previous_run[node] = run
        first = clock.instant(run.first_line, run.first)
        last = clock.instant(run.last_line, run.last)
        if first is None or last is None or (is_central and node not in writers):
            continue
        start = min(first, last) if previous_end is None else min(first, last, previous_end)
        previous_end = None
        yield Coverage(
            node=node,
            start=start,
            end=max(first, last),
            path=scan.path,
            programs=scan.programs,
            whole=scan.whole and not is_central,
            log=rotation.log,
            is_cut=scan.is_cut,
            last_line=quote_last_line(scan, run, node, clock),
            lines=run.last_line - run.first_line + 1,
            is_kernel_only=scan.is_kernel_only,
            lacks_records=scan.lacks_records,
            has_only_errors=scan.has_only_errors,
            follows_network_restart=0 < scan.network_restart_line < run.last_line and run is scan.runs[-1],
            first_line=None if scan.moved_lines else run.first_line,
        )


def _runs_with_nodes(scan: ScannedLog, naming: NodeNames, *, is_central: bool) -> list[tuple[str, CoveredStretch]]:
    """Return the runs of a log, each with the node that wrote it."""
    if is_central:
        return [(naming.aliases.get(host, ""), run) for host, own in scan.runs_of_hosts.items() for run in own]
    return [(naming.node_of_path.get(scan.path, "unknown"), run) for run in scan.runs]


def _end_before_zone_change(earlier: CoveredStretch, later: CoveredStretch, clock: FileClock) -> Instant | None:
    """Return the end of the earlier run if only a change of the UTC offset, as for daylight saving time, ended it."""
    written_us = time_between(comparable_time(earlier.last), comparable_time(later.first))
    end, start = clock.instant(earlier.last_line, earlier.last), clock.instant(later.first_line, later.first)
    if written_us is None or end is None or start is None or earlier.boot != later.boot:
        return None
    elapsed_us = start.us - end.us
    return end if abs(written_us - elapsed_us) == HOUR and 0 <= elapsed_us <= HOLE_US else None


def _count_lines_of_nodes(scan: ScannedLog, naming: NodeNames) -> Counter[str]:
    line_counts: Counter[str] = Counter()
    for host, lines in scan.hosts.items():
        line_counts[naming.node_of_line(host, scan.path)] += lines
    return line_counts


def _nodes_writing_to(scan: ScannedLog, naming: NodeNames) -> set[str]:
    """Return the nodes that wrote at least a tenth of a log's lines, or that are recognized as separate machines."""
    line_counts = _count_lines_of_nodes(scan, naming)
    frequent = {node for node, lines in line_counts.items() if 10 * lines >= line_counts.total() and lines > 1}
    return frequent | {naming.node_of_line(host, scan.path) for host in find_machines(scan)}


def _snapshots(documents: Sequence[Document], naming: NodeNames, zoned: ZonesByNode) -> Iterable[Snapshot]:
    """Yield the command output and status files in the documents, each with its node and time."""
    file_times_us = {document.path: file_time_us(document.mtime) for document in documents}
    listed_files = SharedRows()  # Every node lists the configuration of every guest.
    for document in documents:
        home = naming.node_of_path.get(document.path, "unknown")
        written = file_time_us(document.mtime)
        saved = Instant(written, SECOND) if written is not None else None
        for raw in document.snapshots:
            node = name_said(raw.node, naming.aliases) or home
            at = _snapshot_time(raw, zoned.zone(node, document.path))
            evidence = Evidence(
                document.path, raw.line, node, raw.text, raw.local, at, derived=raw.text in raw.derived_texts
            )
            yield Snapshot(
                kind=raw.kind,
                node=node,
                at=at,
                fields=raw.fields,
                rows=tuple(map(listed_files.share, _with_file_times(raw, document.path, file_times_us)))
                if raw.kind == "collect_manifest"
                else raw.rows,
                evidence=(evidence,),
                saved=saved,
                derived_texts=raw.derived_texts,
            )


def _with_file_times(
    manifest: UndatedSnapshot, path: str, times_us: Mapping[str, int | None]
) -> tuple[Mapping[str, str], ...]:
    """Return the rows of the manifest at `path`, with `modified_us` for each file whose time the bundle has."""
    root = path.removesuffix("collect/manifest.tsv")
    dated = ((row, times_us.get(root + row.get("what", ""))) for row in manifest.rows)
    return tuple(row if time_us is None else {**row, "modified_us": str(time_us)} for row, time_us in dated)


def _snapshot_time(raw: UndatedSnapshot, zone: NodeZone) -> Instant | None:
    """Return the time that a snapshot states. The node's time zone applies if the snapshot names none."""
    at = real_time(raw.epoch_us if raw.epoch_us is not None else parse_local(raw.local))
    if at is None or raw.epoch_us is not None:
        return Instant(at, SECOND) if at is not None else None
    own = parse_offset(raw.zone) if raw.zone else None
    if own is not None:
        return Instant(at - own, SECOND)
    first, second = zone.offsets(at)
    return Instant(at - first, SECOND + abs(first - second), TimeBasis.ZONE_INFERRED)


def _settings(documents: Sequence[Document], naming: NodeNames) -> Iterable[Interval]:
    """Yield one open interval per setting and node.

    A cluster configuration that is not in the directory of a node applies to every node.
    """
    for document in documents:
        home = naming.node_of_path.get(document.path, "unknown")
        shared = home not in naming.nodes and (document.clusters or "corosync" in document.kind)
        for node in naming.nodes if shared and naming.nodes else (home,):
            for setting in document.settings:
                evidence = Evidence(document.path, setting.line, node, setting.text)
                fields = {"is_cut": "yes"} if setting.is_cut else NO_FIELDS
                yield Interval(f"setting:{node}/{setting.key}", setting.value, None, None, fields, (evidence,))


def _node_clocks(
    scans: Sequence[ScannedLog], naming: NodeNames, years_by_path: Mapping[str, StampYears], zoned: ZonesByNode
) -> dict[str, NodeClock]:
    """Return how the time zone and year of each node were determined. Offsets are measured later, and are still 0."""
    bases: dict[str, Counter[str]] = defaultdict(Counter)
    sources: dict[str, Counter[str]] = defaultdict(Counter)
    for scan in scans:
        node, book = naming.node_of_path.get(scan.path, "unknown"), years_by_path[scan.path]
        bases[node][book.basis or "unknown"] += max(scan.lines, 1)
        if book.places:  # A log without dates says nothing about the year.
            sources[node][book.source.value] += max(scan.lines, 1)
    clocks = {}
    # A node that only a prompt names needs its zone too, or its outputs with and without one would disagree.
    with_zone = (node for node, zone in zoned.of_node.items() if not zone.assumed)
    for node in dict.fromkeys((*naming.nodes, *bases, *with_zone)):
        zone = zoned.of_node.get(node, NodeZone())
        inferred = Counter({basis: lines for basis, lines in bases[node].items() if basis != STATED})
        default_basis = STATED if bases[node] else ""
        year_basis = min(inferred, key=lambda basis: (-inferred[basis], basis), default=default_basis)
        ranked = tuple(source for source, _ in sources[node].most_common())
        clocks[node] = NodeClock(None if zone.assumed else zone.name, zone.basis, year_basis, year_sources=ranked)
    return clocks


def _sources(
    scans: Sequence[ScannedLog], documents: Sequence[Document], naming: NodeNames, clocks: Mapping[str, FileClock]
) -> Iterable[SourceInfo]:
    """Yield a summary of each file that was read, with the first and last timestamp of each log."""
    for scan in scans:
        clock = clocks[scan.path]
        edges: list[Instant | None] = []
        for run in scan.runs:
            edges += [clock.instant(run.first_line, run.first), clock.instant(run.last_line, run.last)]
        times = [at for at in edges if at is not None]
        node = naming.node_of_path.get(scan.path, "unknown")
        first = min(times, default=None)
        last = max(times, default=None)
        is_central = len(_nodes_writing_to(scan, naming)) > 1
        yield SourceInfo(
            path=scan.path,
            node=node,
            kind=scan.kind,
            size=scan.size,
            sha256=scan.sha256,
            lines=scan.lines,
            first=first,
            last=last,
            format=scan.format,
            recognized=scan.recognized,
            converted=scan.is_converted,
            lines_of_nodes=tuple(_count_lines_of_nodes(scan, naming).items()) if is_central else (),
        )
    for document in documents:
        node = naming.node_of_path.get(document.path, "unknown")
        yield SourceInfo(
            path=document.path,
            node=node,
            kind=document.kind,
            size=document.size,
            sha256=document.sha256,
            lines=document.lines,
            recognized=document.lines,
            converted=document.is_converted,
        )


def _omitted_activity(
    scans: Sequence[ScannedLog], naming: NodeNames, until: Instant | None
) -> tuple[OmittedActivity, ...]:
    """Return what the selection of routine lines has left out before `--until`, in order of time."""
    omitted = (
        OmittedActivity(
            naming.node_of_path.get(scan.path, "unknown"), Instant(lines.first_us), Instant(lines.last_us), lines.count
        )
        for scan in scans
        for lines in scan.omitted
        if until is None or lines.first_us <= until.us
    )
    return tuple(sorted(omitted, key=lambda each: each.first.us))


def _notes_on_samples(scans: Sequence[ScannedLog]) -> Iterable[str]:
    """Yield a note for each sample that a limit has thinned."""
    for scan in scans:
        if scan.has_most_hints:
            yield f"{scan.path} has many time hints, so only the first ones were used to check its year and time zone"
        if scan.has_skipped_alike:
            yield f"{scan.path} has many similar unrecognized error messages, so only a sample of them was examined"
    if any(scan.has_thinned_backups for scan in scans):
        yield "The logs contain many backups, so only the last successful one per guest and day was examined"
    if any(scan.has_thinned_tasks for scan in scans):
        yield "The logs contain too many starts and stops of guests, so those of the busiest guests were not examined"


def _notes(
    scans: Sequence[ScannedLog], naming: NodeNames, years_by_path: Mapping[str, StampYears], zoned: ZonesByNode
) -> Iterable[str]:
    """Yield a note for each year, time zone or date that is only estimated or is unknown."""
    yield from zoned.notes
    if zoned.ambiguous_hours:
        yield "The clocks may have changed for daylight saving time, so an hour is ambiguous. Use `--timezone` to set the time zone"
    assumed: set[str] = set()
    for scan in scans:
        stamps = [stamp for _, stamp in stamps_of_scan(scan) if stamp is not None]
        if any(map(has_no_year, stamps)):
            yield from _notes_on_year(scan.path, years_by_path[scan.path])
        if any(map(is_local_time, stamps)):
            node = naming.node_of_path.get(scan.path, "unknown")
            zone = zoned.zone(node, scan.path)
            if zone.assumed:
                assumed.add(node)
            if "weak" in zone.basis:
                yield f"The time zone of {scan.path} is unknown. The time zone of the other nodes ({zone.name}) is assumed. Use `--timezone` to set it"
        elif stamps and all(map(_is_uptime_only, stamps)):
            yield f"The timestamps in {scan.path} are seconds since boot. They are dated only if the boot time is known"
        elif scan.format.startswith("time-only"):
            yield f"The timestamps in {scan.path} have no date. Provide a log with dates"
    if assumed:
        yield _describe_assumed_zone(assumed)


def _notes_on_year(path: str, book: StampYears) -> Iterable[str]:
    """Yield a note if the year of a log whose timestamps have none is only estimated or is unknown."""
    if "weak" in book.basis:
        yield f"The timestamps in {path} have no year, so the year was estimated. Use `--year` to set it"
    elif not book.basis:
        yield f"The year of {path} is unknown, so its lines are undated. Use `--year` to set it"


def _is_uptime_only(stamp: WrittenStamp) -> bool:
    """Return whether a timestamp consists only of the seconds since boot."""
    return stamp.uptime_us is not None and stamp.month is None and stamp.epoch_us is None


def _describe_assumed_zone(nodes: set[str]) -> str:
    names = join_names(sorted(nodes - {"unknown"}), most=None) or "the logs"
    return f"The time zone of {names} is unknown, so UTC is assumed. Use `--timezone` to set it"
