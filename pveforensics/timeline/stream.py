"""Provides the merged timeline of bundles as a stream of record batches, with either the events or every line."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import closing, contextmanager, nullcontext
from typing import NamedTuple

import pyarrow as pa

from pveforensics.bundle.inputs import open_bundles
from pveforensics.bundle.limits import Limits
from pveforensics.bundle.progress import ShowBytes
from pveforensics.clocks import date_events
from pveforensics.clocks.dating.window import zone_of_cluster
from pveforensics.model import NodeClock, Options, SourceInfo
from pveforensics.redaction.redactor import Redactor
from pveforensics.rulepack import RulePack
from pveforensics.sources.identity import name_nodes
from pveforensics.sources.read import Sources, read_sources
from pveforensics.timeline.line_times import LineCalendar
from pveforensics.timeline.merging import SORTED_KEYS, LineMerger
from pveforensics.timeline.plain_lines import WRITTEN_LINES
from pveforensics.timeline.redacted import redact_rows
from pveforensics.timeline.selection import GuestRows, TimelineRequest, make_selection, select_guest
from pveforensics.timeline.sink import BatchSpool, LineCollector
from pveforensics.timeline.tables import EVENTS, LINES, event_batches


class TimelineStream(NamedTuple):
    """The rows in time order, which can be iterated only once, with the nodes and sources of the case."""

    schema: pa.Schema
    batches: Iterator[pa.RecordBatch]
    nodes: tuple[str, ...]
    intake: Sources
    sources: tuple[SourceInfo, ...] = ()
    clocks: tuple[NodeClock, ...] = ()

    @property
    def complete(self) -> bool:
        """Whether no file was damaged, unsafe or over a limit."""
        return not any(skipped.damage for skipped in self.intake.not_read)


@contextmanager
def open_timeline(
    paths: Sequence[str],
    pack: RulePack,
    request: TimelineRequest = TimelineRequest(),
    options: Options = Options(),
    *,
    folder: str | None = None,
    limits: Limits = Limits(),
    progress: Callable[[str], None] = lambda _: None,
    redactor: Redactor | None = None,
    show_bytes: ShowBytes | None = None,
) -> Iterator[TimelineStream]:
    """Read bundles and provide their timeline, dated as by `analyze`. The window applies to the common clock.

    Until everything is dated, the lines are stored in an anonymous temporary file in `folder`. Raises UsageError for an
    invalid request or a full disk, and InputError if nothing could be read.
    """
    make_selection(request, None, request.nodes)  # This rejects an invalid request before the slow part.
    with closing(BatchSpool(WRITTEN_LINES, folder)) as spool, closing(BatchSpool(SORTED_KEYS, folder)) as keys:
        collector = LineCollector(spool)
        with open_bundles(paths, limits, show_bytes=show_bytes) as bundle:
            intake = read_sources(bundle, pack.signatures, progress, collector.open if request.every_line else None)
        collector.finish()
        if redactor:  # An error about the selection lists the nodes.
            redactor.learn_sources(intake)
        names = name_nodes(intake.logs, intake.documents)
        known = date_events(intake, names, options)
        moments = (
            *(span.end for span in known.common.coverage),
            *(event.at for event in known.common.events if event.at is not None),
        )
        chosen = make_selection(request, max(moments, default=None), names.nodes, zone_of_cluster(known.common.clocks))
        sources, clocks = known.common.sources, tuple(known.common.clocks.values())
        guest = _rows_of_guest(intake, pack, options)
        if request.every_line:
            calendar = LineCalendar(known.clocks, names, known.shifts, known.own.events)
            merger = LineMerger(collector, keys, calendar, known.common.events, chosen)
            batches = map(guest.matching, merger.batches()) if guest else merger.batches()
            stream = TimelineStream(LINES, batches, names.nodes, intake, sources, clocks)
        else:
            events = [event for event in known.common.events if chosen.has_event(event)]
            events = list(filter(guest.has_event, events)) if guest else events
            stream = TimelineStream(
                EVENTS, map(chosen.matching, event_batches(events)), names.nodes, intake, sources, clocks
            )
        with _redacted(stream, redactor, folder) if redactor else nullcontext(stream) as shown:
            yield shown


def _rows_of_guest(intake: Sources, pack: RulePack, options: Options) -> GuestRows | None:
    """Return the filter for the guest of the options, or None without one. Its story takes a full analysis."""
    if options.guest is None:
        return None
    from pveforensics.pipeline import make_case  # noqa: PLC0415 - No other timeline needs the rules.

    case = make_case(intake, pack, options)
    return select_guest(case, case.guest_story) if case.guest_story else None


@contextmanager
def _redacted(stream: TimelineStream, redactor: Redactor, folder: str | None) -> Iterator[TimelineStream]:
    """Provide the stream with pseudonyms. The selection has already been made by the original names."""
    with redact_rows(stream.schema, stream.batches, redactor, folder) as batches:
        yield stream._replace(
            batches=batches,
            nodes=tuple(redactor.rewriter.text(name, None, "node") for name in stream.nodes),
            intake=stream.intake._replace(not_read=redactor.redact(stream.intake.not_read)),
            sources=redactor.redact(stream.sources),
            clocks=redactor.redact(stream.clocks),
        )
