"""Holds a journal for random access, because its newest entries refer to fields anywhere before them."""

import mmap
import tempfile
from collections.abc import Iterable, Iterator


class JournalBuffer:
    """The `data` of a journal, and the `size` of its file. The data is shorter only if the disk had no space for it."""

    def __init__(self, chunks: Iterable[bytes], most_in_memory: int) -> None:
        """Read the journal into memory, or a larger one into an anonymous temporary file."""
        self.size = 0
        remaining = self._count(chunks)
        head = bytearray()
        self.data: bytearray | mmap.mmap = head
        for chunk in remaining:
            head += chunk
            if len(head) > most_in_memory:
                self._move_to_disk(head, remaining)

    def _count(self, chunks: Iterable[bytes]) -> Iterator[bytes]:
        for chunk in chunks:
            self.size += len(chunk)
            yield chunk

    def _move_to_disk(self, head: bytearray, remaining: Iterator[bytes]) -> None:
        try:
            with tempfile.TemporaryFile() as file:
                file.write(head)
                file.writelines(remaining)
                file.flush()
                self.data = mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ)
        except OSError:
            for _ in remaining:
                pass  # The size tells the caller how much is missing.
