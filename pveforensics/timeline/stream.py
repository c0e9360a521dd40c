"""Provides the merged timeline of bundles as a stream of record batches, with either the events or every line."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import closing, contextmanager, nullcontext
from typing import BinaryIO

import pyarrow as pa

from pveforensics.bundle.inputs import open_bundles
from pveforensics.bundle.progress import ShowBytes
from pveforensics.model import Event, Options
from pveforensics.redaction.redactor import Redactor
from pveforensics.rulepack import RulePack
from pveforensics.sources.read import read_sources
from pveforensics.timeline.dated_bundle import DatedBundle, TimelineStream
from pveforensics.timeline.files import writer_for
from pveforensics.timeline.merging import SORTED_KEYS, LineMerger
from pveforensics.timeline.plain_lines import WRITTEN_LINES
from pveforensics.timeline.row_redaction import checked, redact_rows
from pveforensics.timeline.rows import event_rows
from pveforensics.timeline.selection import TimelineRequest, make_selection
from pveforensics.timeline.sink import BatchSpool, LineCollector
from pveforensics.timeline.tables import (
    EVENTS,
    LINES,
    check_patterns,
    event_batches,
    plain_rows,
)


@contextmanager
def open_timeline(
    paths: Sequence[str],
    pack: RulePack,
    request: TimelineRequest = TimelineRequest(),
    options: Options = Options(),
    *,
    folder: str | None = None,
    progress: Callable[[str], None] = lambda _: None,
    redactor: Redactor | None = None,
    show_bytes: ShowBytes | None = None,
) -> Iterator[TimelineStream[pa.Schema, pa.RecordBatch]]:
    """Read bundles and provide their timeline, dated as by `analyze`. The window applies to the common clock.

    Until everything is dated, the lines are stored in an anonymous temporary file in `folder`. Raises UsageError for an
    invalid request or a full disk, and InputError if nothing could be read.
    """
    make_selection(request, None, request.nodes)  # This rejects an invalid request before the slow part.
    check_patterns(request.messages)
    with closing(BatchSpool(WRITTEN_LINES, folder)) as spool, closing(BatchSpool(SORTED_KEYS, folder)) as keys:
        collector = LineCollector(spool)
        with open_bundles(paths, by_thread=options.jobs > 1, show_bytes=show_bytes) as bundle:
            sinks = collector.open if request.every_line else None
            intake = read_sources(bundle, pack.signatures, progress, sinks, workers=options.jobs)
        collector.finish()
        dated = DatedBundle(intake, pack, request, options, redactor)
        if request.every_line:
            schema = LINES
            batches = LineMerger(collector, keys, dated.calendar(), dated.events, dated.chosen).batches()
        else:
            schema = EVENTS
            batches = event_batches(dated.chosen_events(), request.messages)
        with _redact_batches(schema, batches, redactor, folder) if redactor else nullcontext(batches) as shown:
            yield dated.stream(schema, shown)


def write_events(file: BinaryIO, path: str, events: Sequence[Event], redactor: Redactor | None) -> None:
    """Write events in the format that `path` selects. With a redactor, they must already have their pseudonyms."""
    batches = (checked(rows, redactor) if redactor else rows for rows in event_rows(events))
    writer_for(path)(file, EVENTS, (pa.RecordBatch.from_pylist(rows, EVENTS) for rows in batches))


@contextmanager
def _redact_batches(
    schema: pa.Schema, batches: Iterable[pa.RecordBatch], redactor: Redactor, folder: str | None
) -> Iterator[Iterator[pa.RecordBatch]]:
    """Provide the batches with pseudonyms. The redactor reads one text at a time, so it gets plain rows."""
    with redact_rows(map(plain_rows, batches), redactor, folder) as redacted:
        yield (pa.RecordBatch.from_pylist(rows, schema) for rows in redacted)
