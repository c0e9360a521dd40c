"""Lists that a limit or damage has cut short. The report names them, and what they lack proves nothing."""

from collections.abc import Callable, Sequence
from collections.abc import Set as AbstractSet
from typing import TypeVar

from msgspec.structs import replace

from pveforensics.sources.documents.page import LONGEST_LINE, DocumentPage
from pveforensics.sources.readings import Document, DocumentReading, UndatedSnapshot

Reading = TypeVar("Reading", bound=DocumentReading)

_ETC_PVE = "etc/pve/"


def mark_cut(reading: Reading, problem: str = "") -> Reading:
    """Return the reading with the field `is_cut` in each dump and setting.

    A `problem` also makes the analysis incomplete.
    """
    problems = (*reading.problems, problem) if problem else reading.problems
    settings = tuple(replace(setting, is_cut=True) for setting in reading.settings)
    return replace(reading, settings=settings, snapshots=_with_flag(reading, "is_cut"), problems=problems)


def limit_rows(reading: DocumentReading, most: int, *, keeps_last: bool = False) -> DocumentReading:
    """Return the reading with at most so many rows in each dump.

    With `keeps_last`, the last rows are kept, because they are the newest in a history.
    """
    longest = max((len(dump.rows) for dump in reading.snapshots), default=0)
    if longest <= most:
        return reading
    window, which = (slice(-most, None), "last") if keeps_last else (slice(most), "first")
    dumps = tuple(replace(dump, rows=dump.rows[window]) for dump in reading.snapshots)
    problem = f"limit: only the {which} {most:,} entries were read"
    return mark_cut(replace(reading, snapshots=dumps), problem)


def read_noting_long_lines(read: Callable[[DocumentPage], DocumentReading], page: DocumentPage) -> DocumentReading:
    """Read a page with `read`, and mark the result as incomplete if truncating overlong lines may have changed it.

    The page keeps only the first `LONGEST_LINE` characters of a line. That is usually harmless, as for comments. To
    find out, the page is read again with those lines cut to half that length. If the result differs, the reader does
    use the ends of these lines.
    """
    reading = read(page)
    if max(map(len, page.lines), default=0) < LONGEST_LINE:
        return reading
    cut = [number for number, line in enumerate(page.lines, 1) if _is_cut_line(line)]
    if not cut:
        return reading
    shorter = tuple(line[: LONGEST_LINE // 2] if _is_cut_line(line) else line for line in page.lines)
    if read(replace(page, lines=shorter)) == reading:
        return reading
    which = f"line {cut[0]:,}" if len(cut) == 1 else f"{len(cut):,} lines, starting with line {cut[0]:,},"
    return mark_cut(reading, f"limit: only the first {LONGEST_LINE:,} characters of {which} were read")


def _is_cut_line(line: str) -> bool:
    return len(line) >= LONGEST_LINE and not line.startswith("#")


def mark_partial_etc_pve(
    documents: Sequence[Document], lost: AbstractSet[str], read: AbstractSet[str]
) -> tuple[Document, ...]:
    """Flag the snapshots from /etc/pve with `lacks_files` if some files of that directory may have been lost.

    The absence of a file, such as a guest configuration, then proves nothing. `lost` holds the paths that were damaged
    or hit a limit, and `read` the paths that were read. A lost path matters if it is in /etc/pve, or if it was not read
    at all, because it may then be an archive that contained such files.
    """
    if not any(_ETC_PVE in path or path not in read for path in lost):
        return tuple(documents)
    return tuple(
        replace(each, snapshots=_with_flag(each, "lacks_files")) if _ETC_PVE in each.path else each
        for each in documents
    )


def _with_flag(reading: DocumentReading, name: str) -> tuple[UndatedSnapshot, ...]:
    return tuple(replace(dump, fields={**dump.fields, name: "yes"}) for dump in reading.snapshots)
