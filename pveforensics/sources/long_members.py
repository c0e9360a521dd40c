"""Hands the long logs and journals of an archive to workers, while this process unpacks the members after them.

An archive can be read only in order, so each such member is first copied to a file in memory. Unpacking, hashing and
the limits stay in this process, and a worker only scans the copy.
"""

import contextlib
import functools
import itertools
import os
import sys
from collections import deque
from collections.abc import Iterator
from typing import NamedTuple

from pveforensics.bundle.limits import MIB
from pveforensics.bundle.member import HEAD, BundleMember
from pveforensics.common.memory_files import open_memory_file
from pveforensics.sources.logs.formats.recognize import is_journal_file, recognize
from pveforensics.sources.member_reader import LOG_ONLY, MemberReader, MemberReading
from pveforensics.sources.saved_text.own_outputs import is_own_output
from pveforensics.sources.workers import Finish, running_in_worker, runs_in_parallel

LONG_MEMBER = 2 * MIB
"""A member of at least this many bytes is worth a worker."""

LARGEST_COPY = 160 * MIB
"""A larger member is read in this process. By default, journald starts a new file at 128 MiB."""

MOST_WORKERS = 4
"""Unpacking cannot keep more workers busy, and each of them needs memory for a copy."""


def is_long_log(member: BundleMember) -> bool:
    """Return whether a member is a long log or journal. Any other file may not have to be unpacked to its end."""
    head = member.head(HEAD)
    if len(head) < HEAD or recognize(head, member.path).score < LOG_ONLY or is_own_output(head):
        return False
    return len(member.head(LONG_MEMBER)) >= LONG_MEMBER


def _can_copy_to_memory() -> bool:
    """Return whether files in memory exist and can have any size. `ulimit -f` also applies to them."""
    if sys.platform != "linux":
        return False
    import resource  # noqa: PLC0415 - Windows lacks this module.

    return resource.getrlimit(resource.RLIMIT_FSIZE)[0] == resource.RLIM_INFINITY


class _Copy:
    """The content of a member in a file in memory. It keeps the sizes of the chunks, which divide a log into pages."""

    def __init__(self) -> None:
        self._file = open_memory_file("pveforensics")
        self._edges = [0]

    def fill(self, chunks: Iterator[bytes]) -> bool:
        """Copy the chunks, but stop after `LARGEST_COPY` bytes. Return whether the copy is complete."""
        while self._edges[-1] <= LARGEST_COPY and (chunk := next(chunks, b"")):
            self._edges.append(self._edges[-1] + self._file.write(chunk))
        self._file.flush()
        return self._edges[-1] <= LARGEST_COPY

    def chunks(self) -> Iterator[bytes]:
        """Yield the chunks again."""
        assert sys.platform == "linux"
        for start, end in itertools.pairwise(self._edges):
            yield os.pread(self._file.fileno(), end - start, start)

    def close(self) -> None:
        """Free the memory at once, although workers that were forked in the meantime still have the file open."""
        self._file.truncate(0)
        self._file.close()


class _Running(NamedTuple):
    """A member that a worker is reading. `resources` holds the worker and the copy."""

    slot: list[MemberReading]
    finish: Finish[MemberReading]
    resources: contextlib.ExitStack


class LongMemberReader:
    """Reads the long logs of one archive with up to `workers` processes, which end when `resources` is closed."""

    def __init__(self, reader: MemberReader, workers: int, resources: contextlib.ExitStack) -> None:
        self._reader = reader
        self._workers = min(workers, MOST_WORKERS)
        self._resources = resources
        self._running: deque[_Running] = deque()

    def read(self, member: BundleMember) -> list[MemberReading]:
        """Return a list for the reading of the member. It may stay empty until `finish` is called."""
        head = member.head(HEAD)
        # This is also done without workers, so that all logs are searched in the same way for any number of them.
        self._reader.sample = self._reader.sample or head
        if not runs_in_parallel(MOST_WORKERS, self._workers) or not _can_copy_to_memory():
            return [self._reader.read(member)]
        self._reader.prepare_workers(self._workers, journals=is_journal_file(head))
        if len(self._running) >= self._workers:
            self._finish_oldest()
        resources = self._resources.enter_context(contextlib.ExitStack())
        try:
            copy = resources.enter_context(contextlib.closing(_Copy()))
        except OSError:  # A sandbox may forbid files in memory.
            return [self._reader.read(member)]
        chunks = member.chunks()
        if not copy.fill(chunks):
            with resources:
                return [self._reader.read(member.with_content(itertools.chain(copy.chunks(), chunks)))]
        member.leave_stream()
        finish = resources.enter_context(running_in_worker(functools.partial(self._read_copy, member, copy)))
        self._running.append(_Running([], finish, resources))
        return self._running[-1].slot

    def finish(self) -> None:
        """Wait for all workers, and fill the lists that `read` returned."""
        while self._running:
            self._finish_oldest()

    def _read_copy(self, member: BundleMember, copy: _Copy) -> MemberReading:
        return self._reader.read(member.with_content(copy.chunks()))

    def _finish_oldest(self) -> None:
        slot, finish, resources = self._running.popleft()
        with resources:
            slot.append(finish())
