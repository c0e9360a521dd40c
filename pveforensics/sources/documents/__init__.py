"""Identifies and reads configuration files and command output.

Every reader scores the file, and the best one reads it. If several outputs were pasted together, their readings are
merged.
"""

import csv
import functools
import hashlib
from collections.abc import Iterable, Sequence
from itertools import chain

from msgspec.structs import asdict, replace

from pveforensics.bundle.member import HEAD
from pveforensics.model import NO_FIELDS
from pveforensics.sources.documents import baseline, dumps, other_versions, reference_files, settings
from pveforensics.sources.documents.cut_lists import mark_cut, read_noting_long_lines
from pveforensics.sources.documents.derived_texts import mark_derived_texts
from pveforensics.sources.documents.dumps import collect_manifest, queries
from pveforensics.sources.documents.dumps.tasks.task_files import TASK_LOGS, is_stored_task_log
from pveforensics.sources.documents.expected_kinds import is_job_log, kinds_of_command, kinds_of_path
from pveforensics.sources.documents.long_histories import shift_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader, make_page, within_page_limits
from pveforensics.sources.documents.terminal_session import page_without_log, shown_files
from pveforensics.sources.readings import Document, DocumentReading

SURE_ENOUGH = 0.5
"""The lowest score at which a file is recognized. Other files are listed as unknown and are never guessed at."""

STUMBLES = (ValueError, IndexError, KeyError, TypeError, ArithmeticError, RecursionError, csv.Error)
"""The exceptions that a reader may raise on a damaged page or a page of another kind."""

ALL: tuple[DocumentReader, ...] = (
    baseline.READER,
    *settings.READERS,
    *sorted(dumps.READERS, key=lambda reader: reader.pasted),
    reference_files.READER,
)
"""All readers. If scores are equal, the first reader wins."""

EMPTY = next(reader for reader in ALL if reader.kind == "section config")
MAY_BE_EMPTY = frozenset({"resources.cfg", "groups.cfg", "rules.cfg", "replication.cfg", "jobs.cfg"})
"""Files that are empty once their last section is removed. An empty one proves that no HA resource or job exists."""


def score_document(path: str, head: bytes) -> float:
    """Return the confidence, from 0 to 1, that a file with this path and beginning is a supported document."""
    heading, page, recognizing = _page_with_readers(other_versions.path_in_use(path), head, "")
    scores = [score for score, _ in recognizing]
    # Output under a heading of `collect` is accepted even if no reader knows it, since the heading identifies it.
    return max(scores, default=SURE_ENOUGH if heading and collect_manifest.reading_of_heading(heading, page) else 0.0)


def read_document(path: str, data: bytes, mtime: float | None, link_target: str = "") -> Document | None:
    """Return the settings, cluster and snapshots in a file, or None if its kind is unknown.

    `link_target` is the target of a symbolic link such as `etc/localtime`, whose `data` is empty. Damage is listed in
    the document's `problems` and never raises an exception.
    """
    beginning = within_page_limits(data)
    document = _read_page(other_versions.path_in_use(path), beginning, mtime, link_target)
    if document is not None and document.path != path:
        document = other_versions.set_aside(document, path)
    if document is None or len(beginning) == len(data):
        return document
    return mark_cut(document, f"limit: the file is too long, so only its first {document.lines:,} lines were read")


def best_reader(path: str, head: bytes) -> DocumentReader | None:
    """Return the reader that is most confident of a file with this path and beginning, if any recognizes it."""
    _, _, recognizing = _page_with_readers(path, head, "")
    return next(iter(_choose_readers(recognizing, shows_files=False)), None)


def read_long_history(reader: DocumentReader, path: str, pieces: Iterable[bytes]) -> Document | None:
    """Return the entries of a long history, or only the newest if they do not fit on a page.

    Return None, without consuming the pieces, if the reader is not that of a history.
    """
    if reader.keep_newest is None:
        return None
    newest = reader.keep_newest(pieces)
    document = shift_lines(read_page_with(reader, make_page(path, newest.data)), newest)
    return mark_cut(document, newest.problem) if newest.problem else document


def _read_page(path: str, data: bytes, mtime: float | None, link_target: str) -> Document | None:
    """Return the document that the readers of a page produce together, or None if nothing recognizes the page."""
    heading, page, recognizing = _page_with_readers(path, data, link_target)
    if heading:  # The heading is more informative than the generic reader of unknown commands.
        recognizing = [pair for pair in recognizing if pair[1].kind != collect_manifest.OTHER_COMMAND]
    shown = {} if heading else _readings_of_shown_files(page)  # Nobody typed a command into what `collect` ran.
    readers = _choose_readers(recognizing, shows_files=bool(shown))
    reading = _join_under_heading([*(_read(each, page) for each in readers), *shown.values()], heading, page)
    if reading is None:
        return None
    kind = readers[0].kind if readers else next(iter(shown), "")
    # The two JSON readers handle many kinds of files, so the first snapshot names the kind more precisely.
    kind = reading.snapshots[0].kind if kind in ("", "json_state", "api_list") and reading.snapshots else kind
    return _make_document(page, kind, reading, mtime)


def read_page_with(reader: DocumentReader, page: DocumentPage) -> Document:
    """Return the document that one reader finds in a page whose kind is already known."""
    return _make_document(page, reader.kind, _read(reader, page), None)


def _make_document(page: DocumentPage, kind: str, reading: DocumentReading, mtime: float | None) -> Document:
    digest = hashlib.sha256(page.data).hexdigest()
    return Document(page.path, kind, len(page.data), digest, mtime, len(page.lines), **asdict(reading))


def _choose_readers(recognizing: Sequence[tuple[float, DocumentReader]], *, shows_files: bool) -> list[DocumentReader]:
    """Return the readers that will read a page, given those that recognize it with their scores.

    A reader with `pasted` reads command output, of which people paste several into one file. If the best reader is of
    that type, all such readers are returned, the best one first. Otherwise only the best reader is returned, or none if
    the page is a terminal session that prints files (`shows_files`), because those files are read separately.
    """
    if not recognizing:
        return []
    best = max(recognizing, key=lambda pair: pair[0])[1]
    if not best.pasted:
        return [] if shows_files else [best]
    return [best, *(reader for _, reader in recognizing if reader is not best and reader.pasted)]


def _join_under_heading(
    readings: Sequence[DocumentReading], heading: collect_manifest.Heading | None, page: DocumentPage
) -> DocumentReading | None:
    """Merge the readings of a page into one, or return None if there is nothing to report.

    `heading` is the header that `pveforensics collect` writes above a command's output, if the page has one. It dates
    the result and shows whether the command finished. If no reader produced a reading, the header alone is reported.
    """
    if heading is None:
        return _join_readings(readings) if readings else None
    if readings:
        joined = collect_manifest.mark_unfinished(_join_readings(readings), heading)
        return collect_manifest.date_by_heading(joined, heading)
    bare = collect_manifest.reading_of_heading(heading, page)
    return collect_manifest.date_by_heading(bare, heading) if bare else None


def _readings_of_shown_files(page: DocumentPage) -> dict[str, DocumentReading]:
    """Return the readings of the files that a terminal session prints (for example with `cat`), by kind."""
    found: dict[str, DocumentReading] = {}
    for shown, node in shown_files(page):
        recognizing = [
            pair
            for pair in _recognizing_readers(shown)
            if not pair[1].pasted and pair[1].kind != collect_manifest.OTHER_COMMAND
        ]
        if recognizing:
            reader = max(recognizing, key=lambda pair: pair[0])[1]
            reading = _read(reader, shown)
            reading = replace(reading, snapshots=tuple(each.taken(node) for each in reading.snapshots))
            found[reader.kind] = _join_readings([found[reader.kind], reading]) if reader.kind in found else reading
    return found


@functools.lru_cache(maxsize=1)  # Most files are so small that scoring and reading get the same bytes.
def _page_with_readers(
    path: str, data: bytes, link_target: str
) -> tuple[collect_manifest.Heading | None, DocumentPage, list[tuple[float, DocumentReader]]]:
    """Return the heading of `collect` (or None), the page without it, and the scored readers that recognize it."""
    heading, page = collect_manifest.split_heading(make_page(path, data, link_target))
    if heading and (reader := queries.find_reader(heading)):
        return heading, page, [(1.0, reader)]
    if heading and heading.command == "dmesg" and page.is_log():
        return heading, page, []  # Nobody pasted the output of another command into it.
    if kinds := _expected_kinds(heading, page):
        expected = _recognizing_readers(page, [reader for reader in ALL if reader.kind in kinds])
        return heading, page, expected or _recognizing_readers(page)
    return heading, page, _recognizing_readers(page, (TASK_LOGS,) if is_job_log(path) else ALL)


def _expected_kinds(heading: collect_manifest.Heading | None, page: DocumentPage) -> tuple[str, ...]:
    """Return the kinds of readers that the path or the command of a page suggests."""
    if heading is None:
        return kinds_of_path(page.path)
    # A long output is scored by its beginning, which lacks the line with the outcome.
    is_beginning = len(page.data) == HEAD
    return kinds_of_command(heading.command) if is_beginning or heading.outcome == "ok" else ()


def _recognizing_readers(
    page: DocumentPage, readers: Sequence[DocumentReader] = ALL
) -> list[tuple[float, DocumentReader]]:
    """Return the readers that recognize a page, with their scores. An empty file is recognized only by its name."""
    if not page.data and not page.link_target:
        return [(SURE_ENOUGH, EMPTY)] if page.name in MAY_BE_EMPTY else []
    if is_stored_task_log(page.path):
        return [(1.0, TASK_LOGS)]
    is_log = page.is_log()
    scores = [(_score(reader, page), reader) for reader in readers if reader.beside_logs or not is_log]
    if is_log and (rest := page_without_log(page)):
        scores += [(_score(reader, rest), reader) for reader in readers if reader.pasted and not reader.beside_logs]
    return [pair for pair in scores if pair[0] >= SURE_ENOUGH]


def _score(reader: DocumentReader, page: DocumentPage) -> float:
    """Return the reader's score, or 0 if the page makes it raise an exception."""
    try:
        return reader.score(page)
    except STUMBLES:
        return 0.0


def _read(reader: DocumentReader, page: DocumentPage) -> DocumentReading:
    """Return the reader's result. If the reader raises an exception, the page is reported as damaged."""
    try:
        return mark_derived_texts(read_noting_long_lines(reader.read, page), page)
    except STUMBLES as error:
        return DocumentReading(problems=(f"damaged {reader.kind}: {type(error).__name__}: {error}"[:200],))


def _join_readings(readings: Sequence[DocumentReading]) -> DocumentReading:
    """Merge several readings of one page into one, with the snapshots in line order."""
    if len(readings) == 1:
        return readings[0]
    snapshots = chain.from_iterable(each.snapshots for each in readings)
    return DocumentReading(
        hostname=next((each.hostname for each in readings if each.hostname), ""),
        timezone=next((each.timezone for each in readings if each.timezone), ""),
        clusters=tuple(chain.from_iterable(each.clusters for each in readings)),
        settings=tuple(chain.from_iterable(each.settings for each in readings)),
        aliases=dict(chain.from_iterable(each.aliases.items() for each in readings)) or NO_FIELDS,
        snapshots=tuple(sorted(snapshots, key=lambda snapshot: snapshot.line)),
        hints=tuple(chain.from_iterable(each.hints for each in readings)),
        problems=tuple(chain.from_iterable(each.problems for each in readings)),
    )
