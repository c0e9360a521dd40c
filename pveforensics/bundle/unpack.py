"""Identifies a stream by its content as compressed data, an archive or a single file, and unpacks it."""

from __future__ import annotations

import contextlib
import functools
import hashlib
import re
import tempfile
from collections import Counter
from collections.abc import Callable, Generator, Iterator
from pathlib import Path
from typing import BinaryIO, TypeAlias, TypeVar

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.bundle import tar
from pveforensics.bundle.cluster_parts import has_parts, open_part, stated_parts
from pveforensics.bundle.compression import PIECE, codec_of, decompressed
from pveforensics.bundle.entry import DIRECTORY, FILE, HARDLINK, SPECIAL, SYMLINK, ArchiveEntry
from pveforensics.bundle.folder import open_file_stream, open_regular_file
from pveforensics.bundle.limits import KIB, Budget, ExpansionMeter, Limits, size_words
from pveforensics.bundle.mail import begins_mail, walk_mails
from pveforensics.bundle.member import HEAD, BundleMember, ReadJob, StreamPlace, defer_file
from pveforensics.bundle.names import UnsafeNameError, names_several_files, normalised, shorten_for_message
from pveforensics.bundle.progress import InputProgress
from pveforensics.bundle.stream import SMALL, SizeAndHash, StreamFault, StreamReader, count_and_hash
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import NotRead
from pveforensics.model.evidence import EMPTY_ARCHIVE, TRUNCATED_ARCHIVE

Result = TypeVar("Result")

DeferArchive: TypeAlias = Callable[[ReadJob, SizeAndHash], None]
"""Takes over an archive on disk, and later reports its size and hash to the counter."""

LARGE_ARCHIVE = 256 * KIB
"""Archives of at least this many bytes are worth reading in a worker process."""

ZIP = (b"PK\3\4", b"PK\5\6")
UNSUPPORTED: tuple[tuple[bytes, str], ...] = (
    (b"7z\xbc\xaf\x27\x1c", "a 7z archive"),
    (b"Rar!\x1a\x07", "a RAR archive"),
    (b"\x1f\x9d", "compress (.Z) data"),
    (b"\x89LZO\0\r\n\x1a\n", "lzop data"),
    (b"\x02\x21\x4c\x18", "lz4 data in the legacy format"),
    (b"LZIP\x01", "lzip data"),
)
_UNSUPPORTED_HEADS = tuple(magic for magic, _ in UNSUPPORTED)

_TASK_LOG = LazyPattern(r"(?:^|/)(?:tasks/[0-9A-F]/|UPID[:_][^/]*$)")
_IMPORTANT_NAME = LazyPattern(
    r"/(?:etc|collect|(?:sos_)?commands|var/l(?:ib|og)/(?:pve|rrd|vzdump)[^/]*)/"
    r"|(?:syslog|messages|journal|dmesg|corosync|kern|daemon|pve|ceph|zpool|zfs|status|wtmp|config\.db)[^/]*$"
    r"|\.(?:tar|zip|cfg|conf)$"
)
_STAMPED_LINE = re.compile(rb"^.{0,40}\d\d:\d\d:\d\d\S* (?:\S+ ){1,2}(?:kernel|[\w.-]+\[\d+\]): ", re.MULTILINE)


def unpack(ledger: ReadingRecord, origin: StreamPlace, reader: StreamReader, size: int = 0) -> Iterator[BundleMember]:
    """Yield the stream as one member, or its members if it is an archive. `size` is what its own archive states."""
    expanded_before = ledger.budget.expanded
    head = reader.peek(HEAD)
    size = reader.tally.stated if reader.tally else size
    if size > ledger.limits.member and _is_plain(head):
        limit = size_words(ledger.limits.member)
        ledger.note(origin.path, f"limit: the file is larger than {limit}, so it was not read; provide only its end")
        reader.discard()
    elif _is_plain(head) and not _is_blank_archive(
        origin.path, head
    ):  # This spares thousands of small files the handling of layers.
        first, stored = count_and_hash(reader)
        path = ledger.unique(origin.path)
        yield from _yield_then_close(BundleMember(replace(origin, path=path), first, (first, stored)))
        if first.faults:
            ledger.faults(path, first.faults)
    else:
        yield from _unpack_layers(ledger, origin, reader, expanded_before)


def _unpack_layers(
    ledger: ReadingRecord, origin: StreamPlace, reader: StreamReader, expanded_before: int
) -> Iterator[BundleMember]:
    """Yield the members of compressed data or an archive. `expanded_before` is the use of the budget at its start."""
    first, stored = count_and_hash(reader)
    layers = [first]
    head = reader.peek(HEAD)
    if _defer_parts(ledger, origin, stored, head):
        return
    with contextlib.ExitStack() as opened:
        while (codec := codec_of(head)) and len(layers) <= ledger.limits.depth:
            by_thread = ledger.by_thread and _gains_from_thread(origin, layers[-1])
            layers.append(decompressed(layers[-1], codec, by_thread=by_thread))
            opened.callback(layers[-1].close)
            head = layers[-1].peek(HEAD)
        path = origin.path
        kind = "" if codec else _archive_kind(head)
        if kind and _defer_archive(ledger, origin, stored):
            ledger.budget.expanded = expanded_before  # Its first bytes are unpacked and counted again later.
            return
        if codec or kind:
            stored.counts = first is reader  # The hash of a nested archive is never reported.
        if codec:
            ledger.note(path, f"limit: the file has more than {ledger.limits.depth} layers of compression")
        elif kind:
            yield from _members_of_archive(ledger, origin, layers[-1], kind)
        elif _is_blank_archive(path, head):
            layers[-1].faults.append(StreamFault(EMPTY_ARCHIVE))
        elif name := _unsupported_format(head):
            ledger.note(path, f"{name} is not supported, so unpack it and provide the directory")
        else:
            path = ledger.unique(path)
            yield from _yield_then_close(BundleMember(replace(origin, path=path), layers[-1], (first, stored)))
        ledger.faults(path, _faults_of_layers(layers, is_archive=bool(kind) or names_several_files(path)))


def _is_blank_archive(path: str, head: bytes) -> bool:
    """Return whether data is named like an archive, but has no bytes or only zeros, as a tar without entries does."""
    return head[:1] in (b"", b"\0") and names_several_files(path) and not head.strip(b"\0")


def _faults_of_layers(layers: list[StreamReader], *, is_archive: bool) -> list[StreamFault]:
    faults = (fault for layer in layers for fault in layer.faults)
    return [
        StreamFault(f"{TRUNCATED_ARCHIVE}: {each.reason}") if is_archive and each.is_cut else each for each in faults
    ]


def _is_plain(head: bytes) -> bool:
    """Return whether data that starts with these bytes is neither compressed nor an archive."""
    return not (codec_of(head) or head.startswith(_UNSUPPORTED_HEADS) or _archive_kind(head))


def _gains_from_thread(origin: StreamPlace, compressed: StreamReader) -> bool:
    """Return whether a layer is a regular file from the command line.

    A file in a directory is usually either read by a worker process or too short for a thread.
    """
    return origin.depth == 0 and compressed.file is not None


def _defer_archive(ledger: ReadingRecord, origin: StreamPlace, stored: SizeAndHash) -> bool:
    """Hand over a large archive that can be opened again, if the ledger has a receiver. Return whether it did."""
    if ledger.defer_archive is None or not stored.file or stored.stated < LARGE_ARCHIVE:
        return False
    ledger.defer_archive(defer_file(origin, stored, ledger.budget), stored)
    return True


def _defer_parts(ledger: ReadingRecord, origin: StreamPlace, stored: SizeAndHash, head: bytes) -> bool:
    """Hand over each node of a large, complete archive from `collect --cluster` separately. Return whether it did."""
    if ledger.defer_archive is None or not stored.file or stored.stated < LARGE_ARCHIVE:
        return False
    parts = stated_parts(head)
    if len(parts) < 2:
        return False
    with open_regular_file(Path(stored.file)) as file:
        if not has_parts(file, parts):
            return False
        # No reader of a part sees the whole file, so it is hashed here.
        file.seek(0)
        digest = hashlib.file_digest(file, "sha256")  # type: ignore[call-overload]
        stored.tell(file.tell(), digest.hexdigest())
    job = defer_file(origin, stored, ledger.budget)
    for part in parts:
        ledger.defer_archive(replace(job, part=part), SizeAndHash())
    return True


def unpack_deferred_archive(
    ledger: ReadingRecord, job: ReadJob, tally: SizeAndHash
) -> Generator[BundleMember, None, None]:
    """Yield the members of a deferred archive, and count its bytes in `tally`. The ledger records what is not read."""
    try:
        if job.part is not None:
            with open_part(job.file, job.part, ledger.budget) as reader:
                yield from unpack(ledger, job.origin, reader)
            return
        with open_file_stream(Path(job.file), ledger.budget, tally) as reader:
            yield from unpack(ledger, job.origin, reader)
            if job.origin.depth == 0:
                reader.skip()  # The hash of an input covers all of it, even after a limit was reached.
    except OSError as error:
        ledger.note(job.origin.path, f"cannot be read: {error.strerror or error}")


def _archive_kind(head: bytes) -> str:
    """Return `tar`, `zip` or `mail` for the first bytes of an archive, and an empty string for any other data."""
    if tar.begins_tar(head):
        return "tar"
    if head.startswith(ZIP):
        return "zip"
    return "mail" if begins_mail(head) else ""


def _unsupported_format(head: bytes) -> str:
    """Return the name of the unsupported archive or compression format that the data is in, or an empty string."""
    return next((name for magic, name in UNSUPPORTED if head.startswith(magic)), "")


def _yield_then_close(member: BundleMember) -> Iterator[BundleMember]:
    """Yield a member, and close it when the caller asks for the next one."""
    yield member
    member.close()


def _members_of_archive(
    ledger: ReadingRecord, origin: StreamPlace, reader: StreamReader, kind: str
) -> Iterator[BundleMember]:
    """Yield the members of a tar archive, zip archive or email, unless it is nested too deeply."""
    note = functools.partial(ledger.note, origin.path)
    if origin.depth >= ledger.limits.depth:
        note(f"limit: archives are nested more than {ledger.limits.depth} levels deep")
    elif kind == "tar":
        yield from walk(ledger, origin, tar.walk_tar(reader, note))
    elif kind == "mail":
        yield from walk(ledger, origin, walk_mails(reader, origin.mtime, ledger.budget, note))
    else:
        from pveforensics.bundle.zip import walk_zip  # noqa: PLC0415 - Few bundles have a zip archive.

        with tempfile.TemporaryFile() as spool:
            try:
                file, size = _seekable_file(reader, spool, ledger)
            except OSError as error:
                note(f"a temporary copy of the zip archive could not be written: {error.strerror or error}")
                return
            yield from walk(ledger, origin, walk_zip(file, size, ledger.budget, note))


def _seekable_file(reader: StreamReader, spool: BinaryIO, ledger: ReadingRecord) -> tuple[BinaryIO, int]:
    """Return a seekable file with the bytes of the stream, and its size.

    This is the stream's own file if it has one. Otherwise the stream is copied to `spool`, up to the size limit for a
    member.
    """
    if reader.file is not None:
        reader.skip()
        return reader.file, reader.position
    allowed = ledger.limits.member
    while allowed > 0 and (piece := reader.take(min(allowed, 1 << 20))):
        spool.write(piece)
        allowed -= len(piece)
    return spool, ledger.limits.member - allowed


def walk(
    ledger: ReadingRecord, origin: StreamPlace, entries: Iterator[ArchiveEntry], *, is_folder: bool = False
) -> Iterator[BundleMember]:
    """Yield the members of one archive or directory.

    Names are checked, nested archives are opened, and skipped entries are recorded in the ledger.
    """
    for entry in _within_member_limits(ledger, origin, entries):
        if entry.kind == DIRECTORY and not entry.problem:
            continue
        try:
            name = normalised(entry.name, ledger.limits.name)
        except UnsafeNameError as error:
            ledger.note(origin.prefix + shorten_for_message(entry.name), entry.problem or str(error))
            continue
        # An archive is often named after its top directory, and a path needs that name only once.
        path = origin.prefix + (name if is_folder else name.removeprefix(origin.prefix))
        if entry.problem:
            ledger.note(path, entry.problem, damage=not entry.problem.startswith("note: "))
        inside = StreamPlace(path, path + "/", origin.bundle_name, entry.mtime, origin.depth + 1)
        if entry.kind == FILE and entry.body is not None:
            yield from unpack(ledger, inside, entry.body, entry.size)
        elif entry.kind == SYMLINK:
            nothing = StreamReader(iter(()), [], ExpansionMeter(ledger.budget))
            link = replace(inside, path=ledger.unique(path))
            yield from _yield_then_close(
                BundleMember(link, nothing, (nothing, SizeAndHash()), shorten_for_message(entry.link))
            )
        elif entry.kind == HARDLINK:
            ledger.note(path, f"note: this is a hard link to {shorten_for_message(entry.link)}", damage=False)
        elif entry.kind == SPECIAL:
            ledger.note(path, f"note: this {SPECIAL} was skipped", damage=False)


def _within_member_limits(
    ledger: ReadingRecord, origin: StreamPlace, entries: Iterator[ArchiveEntry]
) -> Iterator[ArchiveEntry]:
    """Yield the entries that the limits on their number allow, and note how many small files were left out."""
    budget, left_out = ledger.budget, 0
    for entry in entries:
        if budget.exhausted or budget.enter():
            ledger.note(origin.path, budget.exhausted)
            break
        if entry.problem or not (budget.is_crowded or _is_excess(entry, budget)):
            yield entry
        elif goes_first(entry):
            yield entry
            budget.admit_late()
        elif entry.kind != DIRECTORY:
            left_out += 1
    if left_out:
        limit = f"{ledger.limits.unknown:,} files of an unknown type, so other"
        if budget.is_crowded:
            limit = f"{ledger.limits.members:,} files, so task logs and other"
        ledger.note(
            origin.path, f"limit: the bundle has more than {limit} small files were not read ({left_out:,} in total)"
        )


def count_unknown(member: BundleMember) -> None:
    """Record that no reader recognized a file. A copy of /etc has many of these, so an important name is not counted."""
    member.budget.unknown += not _is_important(member.path)


def _is_excess(entry: ArchiveEntry, budget: Budget) -> bool:
    """Return whether so many files were unknown that this one has to show that it is worth reading."""
    return budget.unknown > budget.limits.unknown and entry.kind == FILE and not _TASK_LOG.search(entry.name)


def _is_important(name: str) -> bool:
    return _IMPORTANT_NAME.search(f"/{name.lower()}") is not None


def read_deferred_file(
    job: ReadJob, read: Callable[[BundleMember | None], Result]
) -> tuple[Result, SizeAndHash, tuple[NotRead, ...]]:
    """Call `read` on a deferred file, and return its result, the file's size and hash, and what was not read.

    `read` receives None if the file no longer yields a member. The file is decompressed in large steps. If it is
    damaged, it is read again in small steps, which lose less data. Raises OSError.
    """
    result, tally, not_read = _read_file(replace(job, limits=replace(job.limits, lost=PIECE)), read)
    is_damaged = any(each.damage for each in not_read) and not tally.has_changed
    return _read_file(job, read) if is_damaged else (result, tally, not_read)


def _read_file(
    job: ReadJob, read: Callable[[BundleMember | None], Result]
) -> tuple[Result, SizeAndHash, tuple[NotRead, ...]]:
    """Read a deferred file once with the job's limits, and return the same values as `read_deferred_file`."""
    ledger = ReadingRecord(job.limits, progress=job.progress)
    tally = SizeAndHash(stated=job.size)
    with open_file_stream(Path(job.file), ledger.budget, tally) as reader:
        members = unpack(ledger, job.origin, reader)
        result = read(next(members, None))
        # The faults of a member are recorded only when the generator continues past it.
        for _ in members:
            pass
    return result, tally, tuple(ledger.not_read)


class RecordedUse(Struct, frozen=True):
    """What reading an archive on its own used of the limits, which paths it took, and what was not read.

    `listed` counts the notes by whether they report damage.
    """

    expanded: int
    members: int
    unknown: int
    paths: dict[str, int]
    listed: Counter[bool]
    not_read: list[NotRead]


class ReadingRecord:
    """The state that all readers of one run share.

    `by_thread` allows a thread to decompress ahead of the reader. If `defer_archive` is set, it receives the large
    archives on disk, whose members are then not yielded.
    """

    def __init__(self, limits: Limits, *, by_thread: bool = False, progress: InputProgress | None = None) -> None:
        """Start with an empty record and an unused budget."""
        self.limits = limits
        self.by_thread = by_thread
        self.not_read: list[NotRead] = []
        self._listed: Counter[bool] = Counter()
        self.paths: dict[str, int] = {}
        self.budget = Budget(limits, progress=progress or InputProgress())
        self.defer_archive: DeferArchive | None = None

    def use(self) -> RecordedUse:
        """Return what has been recorded, in a form that another process can add to its own record."""
        budget = self.budget
        return RecordedUse(budget.expanded, budget.members, budget.unknown, self.paths, self._listed, self.not_read)

    def can_add(self, use: RecordedUse) -> bool:
        """Return whether an archive that was read on its own would have been read the same way with this record."""
        limits, budget = self.limits, self.budget
        return (
            not budget.exhausted
            and budget.expanded + use.expanded <= limits.total
            and budget.members + use.members <= min(limits.members, limits.entries)
            and budget.unknown + use.unknown <= limits.unknown
            and all(self._listed[damage] + count <= limits.notes for damage, count in use.listed.items())
            and self.paths.keys().isdisjoint(use.paths)
        )

    def add(self, use: RecordedUse) -> None:
        """Record an archive that was read on its own. Check `can_add` first."""
        self.budget.expanded += use.expanded
        self.budget.members += use.members
        self.budget.unknown += use.unknown
        self.paths |= use.paths
        self._listed += use.listed
        self.not_read += use.not_read

    def note(self, path: str, reason: str, *, damage: bool = True) -> None:
        """Record that a member was not read, or not completely. The list has a limit, and reports reaching it.

        Damage is counted separately, so that remarks cannot crowd it out.
        """
        listed = self._listed[damage]
        self._listed[damage] += 1
        if listed == self.limits.notes:
            reason, damage = (
                f"limit: more than {self.limits.notes:,} files were not read, and the remaining ones are not listed",
                True,
            )
        if listed <= self.limits.notes:
            self.not_read.append(
                NotRead(shorten_for_message(path) if len(path) > self.limits.name else path, reason, damage)
            )

    def faults(self, path: str, faults: list[StreamFault]) -> None:
        """Record the faults of one member. Only the first damage is recorded, because it causes any later one."""
        first = next((fault for fault in faults if fault.damage), None)
        for fault in faults:
            if fault is first or not fault.damage:
                self.note(path, fault.reason, damage=fault.damage)

    def unique(self, path: str) -> str:
        """Return the path, or `path#2` if an earlier member has the same one. The duplicate is recorded."""
        seen = self.paths.get(path, 0) + 1
        self.paths[path] = seen
        if seen == 1:
            return path
        changed = f"{path}#{seen}"
        self.paths.setdefault(changed, 1)
        self.note(
            changed,
            f"note: the bundle contains another file named {shorten_for_message(path)}, and both were read",
            damage=False,
        )
        return changed


def goes_first(entry: ArchiveEntry) -> bool:
    """Return whether an entry is a log, an archive, a configuration file or a large file, and not a task log.

    Such files are still read when a bundle has too many.
    """
    if entry.body is None or _TASK_LOG.search(entry.name):
        return False
    head = entry.body.peek(SMALL)
    if not head:
        return False
    return (
        _is_important(entry.name)
        or len(head) >= SMALL
        or codec_of(head) is not None
        or _STAMPED_LINE.search(head) is not None
    )
