"""Decompresses gzip, xz, bzip2, zstd and lz4 data as a stream. The format is identified by its magic bytes."""

import bz2
import contextlib
import lzma
import sys
from collections import deque
from collections.abc import Callable, Generator, Iterator
from importlib import import_module
from typing import Any, TypeVar

from isal import igzip_lib
from msgspec import Struct

from pveforensics.bundle.limits import ExpansionMeter, Limits, size_words
from pveforensics.bundle.stream import StreamFault, StreamReader

IsalError: Any = igzip_lib.IsalError  # Its type stub declares an instance instead of a class.

PIECE = 1 << 18
"""The number of bytes that are passed on at once, because small pieces slow down the readers."""
FEED = 1 << 16
"""The number of compressed bytes per call. A larger input would be copied repeatedly while it waits."""

ZSTD_WINDOW = 128 << 20
"""The largest window that the zstd library accepts by default."""

_ERRORS = (IsalError, lzma.LZMAError, OSError, EOFError, RuntimeError, ValueError, MemoryError)
_ZSTD_MODULE = "compression.zstd" if sys.version_info >= (3, 14) else "backports.zstd"
"""Few bundles need zstd or lz4, so both are imported on demand."""


def _decoder_errors() -> tuple[type[Exception], ...]:
    return (*_ERRORS, import_module(_ZSTD_MODULE).ZstdError)


def _unpack(decoder: Any, data: bytes, step: int) -> Iterator[bytes]:
    """Yield the decompressed data, requesting `step` bytes at a time from the decoder.

    The decoder has the interface that isal, bz2, lzma, zstd and lz4 share. On damage, the data so far is yielded before
    the decoder's error is raised.
    """
    pieces: list[bytes] = []
    try:
        while out := decoder.decompress(data, max_length=step):
            pieces.append(out)
            if decoder.eof or decoder.needs_input:
                break
            if len(pieces) * step >= PIECE:
                yield b"".join(pieces)
                pieces.clear()
            data = b""
    except Exception:
        yield b"".join(pieces)
        raise
    yield b"".join(pieces)


class Codec(Struct, frozen=True):
    """A compression format: its magic bytes (`heads`, empty if it only occurs in zip files) and its decoder factory."""

    name: str
    heads: tuple[bytes, ...]
    start: Callable[[Limits], Any]

    def begins(self, head: bytes) -> bool:
        """Return whether data that starts with these bytes is in this format."""
        # Text can also start with `BZh1`, so bzip2 needs the magic number of its first block or of its end too.
        return head.startswith(self.heads) and (self.name != "bzip2" or head[4:10] in (b"1AY&SY", b"\x17rE8P\x90"))


GZIP = Codec("gzip", (b"\x1f\x8b\x08",), lambda _: igzip_lib.IgzipDecompressor(igzip_lib.DECOMP_GZIP))
XZ = Codec("xz", (b"\xfd7zXZ\x00",), lambda limits: lzma.LZMADecompressor(lzma.FORMAT_XZ, memlimit=limits.xz_memory))
ZSTD_HEADS = (b"\x28\xb5\x2f\xfd", *(bytes([low]) + b"\x2a\x4d\x18" for low in range(0x50, 0x60)))
ZSTD = Codec("zstd", ZSTD_HEADS, lambda _: import_module(_ZSTD_MODULE).ZstdDecompressor())
BZIP2 = Codec("bzip2", tuple(b"BZh%d" % level for level in range(1, 10)), lambda _: bz2.BZ2Decompressor())
LZ4 = Codec("lz4", (b"\x04\x22\x4d\x18",), lambda _: import_module("lz4.frame").LZ4FrameDecompressor())
CODECS = (GZIP, XZ, ZSTD, BZIP2, LZ4)
_ALL_HEADS = tuple(head for codec in CODECS for head in codec.heads)

DEFLATE = Codec("deflate", (), lambda _: igzip_lib.IgzipDecompressor(igzip_lib.DECOMP_DEFLATE))
LZMA = Codec("lzma", (), lambda limits: lzma.LZMADecompressor(lzma.FORMAT_ALONE, memlimit=limits.xz_memory))


def codec_of(head: bytes) -> Codec | None:
    """Return the compression format of data that starts with these bytes, or None."""
    if not head.startswith(_ALL_HEADS):  # One test settles it for the many files that are not compressed.
        return None
    return next((codec for codec in CODECS if codec.begins(head)), None)


Step = tuple[bytes, int] | StreamFault
"""Decompressed bytes with the number of compressed bytes consumed so far, or a fault at this position."""


def decompressed(source: StreamReader, codec: Codec, *, by_thread: bool = False, chains: bool = True) -> StreamReader:
    """Return the decompressed stream. If the data is damaged, the stream ends there with a fault.

    With `chains`, consecutive compressed streams form one file. With `by_thread`, a thread decompresses ahead of the
    reader, and nothing else may use `source` until the result has ended or is closed.
    """
    steps = _decompress_streams(source, codec, source.meter.budget.limits, chains=chains)
    return unpack_steps(source, read_ahead(steps) if by_thread else steps)


def unpack_steps(source: StreamReader, steps: Generator[Step, None, None]) -> StreamReader:
    """Return the output of the steps as a stream that ends when it exceeds a limit."""
    faults: list[StreamFault] = []
    meter = ExpansionMeter(source.meter.budget, source.meter)
    return StreamReader(_within_limits(steps, meter, faults), faults, meter)


def _within_limits(
    steps: Generator[Step, None, None], meter: ExpansionMeter, faults: list[StreamFault]
) -> Iterator[bytes]:
    """Yield the bytes of the steps until a limit is exceeded.

    A fault is recorded when the reader reaches its position, even if a thread found it earlier.
    """
    with contextlib.closing(steps):
        for step in steps:
            if isinstance(step, StreamFault):
                faults.append(step)
                continue
            data, compressed_bytes_so_far = step
            if reason := meter.add(len(data), compressed_bytes_so_far):
                faults.append(StreamFault(reason))
                return
            yield data


def _decompress_streams(
    source: StreamReader, codec: Codec, limits: Limits, *, chains: bool
) -> Generator[Step, None, None]:
    """Yield the decompressed data of one compressed stream, or with `chains` of consecutive ones, and any fault."""
    start = source.position
    while True:
        decoder = codec.start(limits)
        while not decoder.eof:
            data = source.take(FEED)
            if not data:
                where = f"{codec.name} data ends early at byte {source.position - start:,}"
                yield StreamFault(f"{where}, so only the data up to that point was read", is_cut=True)
                return
            try:
                for piece in _unpack(decoder, data, limits.lost):
                    yield piece, source.position - start
            except _decoder_errors() as error:
                yield StreamFault(_describe_damage(error, codec, source.position - start, limits))
                return
        source.unread(decoder.unused_data or b"")  # lz4 uses None instead of empty bytes.
        if not chains:
            return
        while (window := source.peek(FEED)) and not window[0]:  # Zero padding is allowed.
            source.skip(len(window) - len(window.lstrip(b"\0")))
        if not codec.begins(window):
            if window:
                note = f"note: bytes after the end of the {codec.name} data (at byte {source.position:,}) were ignored"
                yield StreamFault(note, damage=False)
            return


def _describe_damage(error: Exception, codec: Codec, at: int, limits: Limits) -> str:
    """Return the reason for a decoder error, which is either the memory limit or damage before byte `at`."""
    text = str(error)
    # The decoders report their memory limit only in the message, as `Memory` or `memory`.
    if "emory" in text or isinstance(error, MemoryError):
        allowed, command = (ZSTD_WINDOW, " with `zstd -d --long=31`") if codec is ZSTD else (limits.xz_memory, "")
        return (
            f"limit: the {codec.name} data needs more than {size_words(allowed)} of memory to unpack, "
            f"so unpack it manually{command} and provide the result"
        )
    return f"{codec.name} data is damaged before byte {at:,}, so only the data before the damage was read"


Item = TypeVar("Item")

DEPTH = 3
"""The number of items to read ahead. That is enough for one step of the reader, and takes little memory."""

_END: Any = object()


def read_ahead(items: Iterator[Item]) -> Generator[Item, None, None]:
    """Yield the same items, produced in advance by a separate thread. Its exceptions are raised here.

    The first item is produced without a thread, because many callers need no more. Closing the iterator stops the
    thread after its current item.
    """
    first = next(items, _END)
    if first is _END:
        return
    yield first
    from concurrent.futures import ThreadPoolExecutor  # noqa: PLC0415 - most inputs need no thread

    with ThreadPoolExecutor(1, "unpacking") as thread:
        waiting = deque(thread.submit(next, items, _END) for _ in range(DEPTH))
        try:
            while (item := waiting.popleft().result()) is not _END:
                waiting.append(thread.submit(next, items, _END))
                yield item
        finally:
            thread.shutdown(cancel_futures=True)
