"""Reads the files of rrdcached, which are recognized by their paths and are never searched for log messages."""

from collections import deque
from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.bundle.limits import size_words
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.metrics.columns import find_subject
from pveforensics.metrics.rrd_files import RRD_MAGIC, RrdError, read_rrd
from pveforensics.metrics.samples import MetricSubject
from pveforensics.metrics.store import StoredSeries
from pveforensics.metrics.text_files import TIME_DIGITS, TextSeries, read_journal, read_status
from pveforensics.model import LIMIT, NotRead
from pveforensics.sources.documents.dumps import load_records
from pveforensics.sources.member_reader import MemberReader, MemberReading
from pveforensics.sources.members import TextMember
from pveforensics.sources.readings import Document, UndatedSnapshot

KIND = "metrics"

MOST_BYTES = 256 << 20
"""This much of an archive is held in memory for each of journals, nodes, guests and storages."""

_CHUNK = 1 << 20
_LARGEST_STATUS = 8 << 20
_JOURNAL = LazyPattern(r"(?:^|/)rrd\.journal\.\d[^/]*$")


def is_metrics_file(member: TextMember) -> bool:
    """Return whether a member is a journal of rrdcached, the RRD file of a subject, or `/etc/pve/.rrd`."""
    path = member.path
    if member.link_target or not ("rrd" in path or "pve-" in path or "pve2" in path):
        return False
    if _is_status(path) or _JOURNAL.search(path):
        return True
    # A folder of logs can also be named `pve2-node`.
    return find_subject(path) is not None and ("rrdcached/" in path or member.head(len(RRD_MAGIC)) == RRD_MAGIC)


def _is_status(path: str) -> bool:
    return path.rpartition("/")[2] == ".rrd"


class MetricFileReader:
    """Reads the metrics files of one archive or directory within a limit on memory."""

    def __init__(self, text_reader: MemberReader) -> None:
        self._text_reader = text_reader
        self._free_bytes = dict.fromkeys(("journal", "node", "guest", "storage"), MOST_BYTES)
        self._journals: list[list[TextSeries]] = []

    def read(self, member: TextMember) -> MemberReading:
        """Return a document with the undecoded series of a file, or the reason why it has none."""
        if not member.head(1):
            return _skipped(member, "empty file", damage=False)
        if _is_status(member.path):
            return self._read_status(member)
        subject = find_subject(member.path)
        return self._read_rrd(member, subject) if subject else self._read_journal(member)

    def _read_status(self, member: TextMember) -> MemberReading:
        """Add the samples of `.rrd` to its reading as a table, which rules can query."""
        text = self._text_reader.decode(member)
        series = tuple(read_status(text.head(_LARGEST_STATUS)))
        reading = self._text_reader.read_decoded(text)
        return reading._replace(document=replace(reading.document, series=series)) if reading.document else reading

    def _read_rrd(self, member: TextMember, subject: MetricSubject) -> MemberReading:
        if self._free_bytes[subject.kind] <= 0:
            return _skipped(member, _describe_limit())
        try:
            file = read_rrd(subject, member.read)
        except RrdError as error:
            return _skipped(member, str(error))
        self._free_bytes[subject.kind] -= sum(len(archive.data) for archive in file.archives)
        return _reading(member, load_records.KIND if subject.kind == "node" else KIND, [file], file.problems)

    def _read_journal(self, member: TextMember) -> MemberReading:
        if self._free_bytes["journal"] < 0:
            return _skipped(member, _describe_limit())
        series, damaged = read_journal(*_end_of_journal(member))
        self._free_bytes["journal"] -= _size_of(series)
        if series:
            self._journals.append(series)
        problems = []
        if damaged:
            problems.append(f"the metrics journal has {damaged:,} unreadable {'line' if damaged == 1 else 'lines'}")
        if self._free_bytes["journal"] < 0 or member.size > MOST_BYTES + _CHUNK:
            problems.append(
                f"{LIMIT}the metrics journals exceed {size_words(MOST_BYTES)}, so the oldest samples were left out"
            )
            self._drop_oldest_samples()
        if not series:
            return _skipped(member, problems[-1] if problems else "no samples in the file", damage=bool(problems))
        return _reading(member, KIND, series, problems, lines=max(each.lines[-1] for each in series))

    def _drop_oldest_samples(self) -> None:
        """Shorten the series in place, also those of earlier documents, because journals can arrive in any order."""
        self._journals.sort(key=lambda journal: journal[0].rows[:TIME_DIGITS], reverse=True)
        # Freeing a little more keeps many small journals from causing a pass each.
        reserve = MOST_BYTES // 16
        while self._journals and self._free_bytes["journal"] < reserve:
            oldest = self._journals[-1]
            share = (reserve - self._free_bytes["journal"]) / _size_of(oldest)
            freed = sum(series.drop_oldest(share) for series in oldest)
            self._free_bytes["journal"] += freed
            if not freed:
                self._journals.pop()


def _size_of(journal: Sequence[TextSeries]) -> int:
    return sum(series.size for series in journal)


def _end_of_journal(member: TextMember) -> tuple[Iterator[bytes], int]:
    """Return the last chunks of a journal that fit into the limit, and the number of lines before them."""
    chunks: deque[bytes] = deque()
    size = skipped_lines = 0
    while chunk := member.read(_CHUNK):
        chunks.append(chunk)
        size += len(chunk)
        while size > MOST_BYTES + _CHUNK:
            oldest = chunks.popleft()
            size -= len(oldest)
            skipped_lines += oldest.count(b"\n")
    return (chunks.popleft() for _ in range(len(chunks))), skipped_lines


def _describe_limit() -> str:
    return f"{LIMIT}the metrics of this kind exceed {size_words(MOST_BYTES)}, so the rest was not read"


def _skipped(member: TextMember, reason: str, *, damage: bool = True) -> MemberReading:
    return MemberReading(skipped=NotRead(member.path, reason, damage))


def _reading(
    member: TextMember, kind: str, series: Sequence[StoredSeries], problems: Sequence[str], lines: int = 1
) -> MemberReading:
    document = Document(member.path, kind, member.size, member.sha256, member.mtime, lines, member.node_hint)
    if any(each.subject.kind == "storage" for each in series):
        # This tells a rule that found no trend from one that had nothing to examine.
        document = replace(document, snapshots=(UndatedSnapshot("storage_metrics", 1, ""),))
    names = tuple(name for each in series for name in each.subject.private_names())
    return MemberReading(
        document=replace(document, series=tuple(series), problems=tuple(problems), private_names=names)
    )
