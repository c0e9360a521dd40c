"""Events in the making: every record and NUL run of every log with its node and its instant, before copies are merged."""

from collections.abc import Iterator, Mapping, Sequence

from msgspec import Struct, field

from pveforensics.clocks.dating.file_clock import FileClock
from pveforensics.clocks.dating.rotated_logs import RotatedPlace
from pveforensics.model import Event, Evidence
from pveforensics.sources.readings import MatchedLine, NodeNames, ScannedLog
from pveforensics.timebase import Instant


class EventDraft(Struct, eq=False):
    """One event and the places where it stands; `record` is the line that tells it best, with what its copies add."""

    record: MatchedLine
    node: str
    at: Instant | None
    last: Instant | None
    evidence: list[Evidence]
    count: int
    log: str = ""  # alike for the files of a log that goes on from one to the next
    block: int = 0  # tells a text that was pasted twice into one file from its first copy
    counts: dict[tuple[str, int], int] = field(
        default_factory=dict
    )  # how often each source has the message, once copies may be
    moments: frozenset[int] = frozenset()  # all stamps under which it is known, of the journal and of its sender
    seq: int = 0
    key: int | None = None

    @property
    def source(self) -> tuple[str, int]:
        """Where it stands, as far as copies go: lines of one source are different events."""
        return self.log, self.block

    @property
    def us(self) -> int:
        """Its moment in microseconds, 0 if it has none."""
        return self.at.us if self.at is not None else 0

    @property
    def resolution_us(self) -> int:
        """The width of the last digit of its stamp."""
        return self.record.stamp.resolution_us if self.record.stamp is not None else 1 << 40

    @property
    def matched(self) -> str:
        """The words that the signature found: equal in all shapes of a message."""
        return self.record.text[slice(*self.record.match)] if self.record.match is not None else ""

    def count_copies(self) -> None:
        """Begin to count its copies."""
        written = self.evidence[0].written
        self.counts = {self.source: self.count}
        is_epoch = len(written) == 16 and written.isascii() and written.isdigit()
        self.moments = frozenset(
            (*([self.at.us] if self.at is not None else ()), *([int(written)] if is_epoch else ()))
        )

    def event(self) -> Event:
        """The finished event; evidence at its own stamp first."""
        record, lines = self.record, tuple(self.evidence)
        return Event(
            record.kind,
            self.node,
            self.at,
            record.fields,
            lines,
            self.count,
            self.last,
            self.seq,
            record.program,
            record.signature,
            record.boot_id,
        )


def draft_events(
    scans: Sequence[ScannedLog], places: Mapping[str, RotatedPlace], clocks: Mapping[str, FileClock], naming: NodeNames
) -> dict[str, list[EventDraft]]:
    """The drafts of every log in the order of its lines."""
    found: dict[str, list[EventDraft]] = {}
    for scan in scans:
        clock = clocks[scan.path]
        records = sorted((*_records_of_nul_runs(scan, clock), *scan.records), key=lambda record: record.line)
        found[scan.path] = [_draft(scan, record, clock, naming) for record in records]
        for draft in found[scan.path]:
            draft.log = places[scan.path].log
        _find_copies(found[scan.path])
    return found


def _find_copies(drafts: Sequence[EventDraft]) -> None:
    """Number the blocks of a file that repeat an earlier part of it: time falls back, and half of the lines stand above as well."""
    blocks: list[list[EventDraft]] = [[]]
    previous = 0
    for draft in drafts:
        if draft.at is not None and draft.at.us < previous:
            blocks.append([])
        blocks[-1].append(draft)
        previous = draft.at.us if draft.at is not None else previous
    seen: set[tuple[str, str]] = set()
    number = 0
    for block in blocks:
        lines = [(draft.evidence[0].written, draft.record.text) for draft in block]
        again = sum(each in seen for each in lines)
        if again >= 3 and 2 * again >= len(block):
            number += 1
            for draft in block:
                draft.block = number
        seen.update(lines)


def _draft(scan: ScannedLog, record: MatchedLine, clock: FileClock, naming: NodeNames) -> EventDraft:
    stamp, node = record.stamp, naming.node_of_line(record.host, scan.path)
    at = clock.instant(record.line, stamp)
    last = clock.instant(record.line, record.last, at)
    written, line = stamp.text if stamp is not None else "", scan.line_in_file(record.line)
    evidence = Evidence(scan.path, line, node, record.text, written, at, record.match, record.before, record.after)
    return EventDraft(record, node, at, last, [evidence], record.count)


def date_line(scan: ScannedLog, record: MatchedLine, clock: FileClock, naming: NodeNames) -> Event:
    """The event of one line by itself."""
    return _draft(scan, record, clock, naming).event()


def _records_of_nul_runs(scan: ScannedLog, clock: FileClock) -> Iterator[MatchedLine]:
    """A NUL run happened between its neighbours; it is placed at the first line that was written after it."""
    for nul in scan.nul_runs:
        before, after = clock.instant(max(nul.line - 1, 0), nul.before), clock.instant(nul.line, nul.after)
        fields = {
            "length": str(nul.length),
            "before": before.iso() if before else "",
            "after": after.iso() if after else "",
        }
        text = nul.text or f"({nul.length} NUL bytes)"
        yield MatchedLine("syslog_nul_bytes", "", nul.line, nul.after, "", "", "", text, fields)
