"""Reads the deferred archives of a bundle, one per worker, with the same result as reading them in order.

A worker cannot know how much of the limits the archives before its own use, so it starts with all of them. Its result
counts only if the sum stays within the limits. Otherwise, that archive and all later ones are read in this process.
"""

import contextlib
import itertools
from collections.abc import Callable, Generator, Iterator, Sequence
from typing import Generic, TypeVar

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.bundle.member import HEAD, BundleMember, ReadJob
from pveforensics.bundle.stream import SizeAndHash
from pveforensics.bundle.unpack import ReadingRecord, RecordedUse, unpack_deferred_archive
from pveforensics.sources.workers import map_in_processes, runs_in_parallel

Content = TypeVar("Content")

_MOST_SAMPLED = 5000
"""At most this many members are examined in search of a long file."""


class ArchiveResult(Struct, Generic[Content], frozen=True):
    """What was read from the members of an archive, with the size and hash of the archive itself."""

    content: Content
    size: int
    sha256: str


def read_archives(
    jobs: Sequence[ReadJob],
    read: Callable[[Iterator[BundleMember], int], Content],
    record: ReadingRecord,
    workers: int,
    progress: Callable[[str], None],
    compact: Callable[[Content], Content],
) -> list[ArchiveResult[Content]]:
    """Call `read` on the members of each archive, and return the results in order.

    `read` also receives the number of workers that it may use, which is 1 if it runs in a worker itself.
    `record` receives what was not read and the use of the limits. `progress` receives the path of each archive that a
    worker reads, and of each member that this process reads. `compact` is applied to each content in this process as
    soon as it arrives, so that it can free what earlier ones already have.
    """

    def read_here(members: Iterator[BundleMember]) -> Content:
        return compact(read(_announced(members, progress), workers))

    results: list[ArchiveResult[Content]] = []
    if runs_in_parallel(len(jobs), workers):
        results = _read_in_workers(jobs, lambda members: read(members, 1), record, workers, progress, compact)
    remaining = jobs[len(results) :]
    return [*results, *(_read_archive(job, read_here, record) for job in remaining)]


def sample_of_long_file(job: ReadJob) -> bytes:
    """Return the beginning of the first long file in an archive, or no bytes if none is found."""
    members = unpack_deferred_archive(ReadingRecord(job.limits), job, SizeAndHash(stated=job.size))
    with contextlib.closing(members):
        heads = (member.head(HEAD) for member in itertools.islice(members, _MOST_SAMPLED))
        return next((head for head in heads if len(head) >= HEAD), b"")


def _read_in_workers(
    jobs: Sequence[ReadJob],
    read: Callable[[Iterator[BundleMember]], Content],
    record: ReadingRecord,
    workers: int,
    progress: Callable[[str], None],
    compact: Callable[[Content], Content],
) -> list[ArchiveResult[Content]]:
    """Return the results of the archives up to the first that depends on what was read before it."""

    def read_alone(job: ReadJob) -> tuple[ArchiveResult[Content], RecordedUse]:
        own_record = ReadingRecord(job.limits, progress=job.progress)
        return _read_archive(job, read, own_record), own_record.use()

    results: list[ArchiveResult[Content]] = []
    progress(jobs[0].origin.path)
    with contextlib.closing(map_in_processes(jobs, read_alone, workers, record.budget.progress)) as attempts:
        for result, use in attempts:
            if not record.can_add(use):
                break
            record.add(use)
            results.append(replace(result, content=compact(result.content)))
            if len(results) < len(jobs):
                progress(jobs[len(results)].origin.path)
    return results


def _read_archive(
    job: ReadJob, read: Callable[[Iterator[BundleMember]], Content], record: ReadingRecord
) -> ArchiveResult[Content]:
    """Read one archive within what remains of the limits in `record`."""
    tally = SizeAndHash(stated=job.size)
    with contextlib.closing(unpack_deferred_archive(record, job, tally)) as members:
        content = read(members)
    return ArchiveResult(content, tally.size, tally.sha256)


def _announced(members: Iterator[BundleMember], progress: Callable[[str], None]) -> Generator[BundleMember, None, None]:
    """Yield the members, and pass the path of each to `progress`."""
    for member in members:
        progress(member.path)
        yield member
