"""Defines the members of a bundle: the files as they are read, and texts that are derived from them."""

import hashlib
from collections.abc import Iterator
from typing import NamedTuple, Protocol, TypeAlias

from pveforensics.bundle.member import HEAD, BundleMember
from pveforensics.model import BundleInfo, NotRead


class TextInPieces:
    """A text that arrives in pieces and is read once from beginning to end."""

    def __init__(self, path: str, mtime: float | None, pieces: Iterator[bytes]) -> None:
        self.path = path
        self.mtime = mtime
        self._pieces = pieces
        self._waiting = b""

    def head(self, n: int = HEAD) -> bytes:
        """Return the next `n` bytes without consuming them."""
        parts = [self._waiting]
        while sum(map(len, parts)) < n and (piece := next(self._pieces, b"")):
            parts.append(piece)
        self._waiting = b"".join(parts)
        return self._waiting[:n]

    def chunks(self, size: int = 1 << 20) -> Iterator[bytes]:
        """Yield the remaining content in pieces."""
        while piece := self.read(size):
            yield piece

    def read(self, limit: int) -> bytes:
        """Consume and return up to `limit` bytes."""
        taken = self.head(limit)
        self._waiting = self._waiting[limit:]
        return taken


class MadeMember(TextInPieces):
    """A text that is not a file of its own, such as a sheet of a workbook."""

    link_target = ""

    def __init__(self, path: str, data: bytes, mtime: float | None, node_hint: str) -> None:
        """Create a member whose complete content is `data`."""
        super().__init__(path, mtime, iter((data,)))
        self.node_hint = node_hint
        self.size = len(data)
        self.sha256 = hashlib.sha256(data).hexdigest()


class DecodedMember(TextInPieces):
    """The plain text of a file that was saved in another encoding, with other line ends or spaces, or as a quotation."""

    link_target = ""

    def __init__(self, stored: "TextMember", pieces: Iterator[bytes]) -> None:
        """Wrap the `pieces` that decoding the `stored` file yields."""
        super().__init__(stored.path, stored.mtime, filter(None, pieces))
        self.node_hint: str = stored.node_hint
        self._stored = stored

    @property
    def size(self) -> int:
        """The size of the file as stored."""
        return self._stored.size

    @property
    def sha256(self) -> str:
        """The SHA-256 of the file as stored."""
        return self._stored.sha256


class WaitingText(NamedTuple):
    """The decoded content of a file that is read last, with what is known about the file as stored."""

    path: str
    data: bytes
    mtime: float | None
    node_hint: str
    size: int
    sha256: str


TextMember: TypeAlias = BundleMember | MadeMember | DecodedMember
"""A stored file. Its `size`, `sha256` and `node_hint` describe the whole file, however much of it is read."""


class ReadableBundle(Protocol):
    """The interface that `read_sources` needs. `infos` and `not_read` are complete once `members` is exhausted."""

    @property
    def infos(self) -> tuple[BundleInfo, ...]:
        """Return the inputs in the order in which they were given."""

    @property
    def not_read(self) -> tuple[NotRead, ...]:
        """Return the files that could not be read completely."""

    def members(self) -> Iterator[BundleMember] | Iterator[MadeMember]:
        """Yield every file. Each must be read before the next one is requested."""
