"""Decompresses the `FIELD=value` payload of a DATA object, as far as signatures need it."""

import lzma
import sys
from typing import Any

import lz4.block

if sys.version_info >= (3, 14):
    from compression import zstd
else:
    from backports import zstd

XZ, LZ4, ZSTD = 1, 2, 4
"""The compression flags of a DATA object. At most one is set."""

LONGEST = 16 << 10
"""The number of bytes of a field that are decompressed. No signature or hint examines more."""

_MEMORY = 64 << 20
_WINDOW = 26
_LZ4_RATIO = 255
_LEAST_BUDGET = 256 << 20
_BUDGET_RATIO = 64
_ERRORS = (
    lzma.LZMAError,
    lz4.block.LZ4BlockError,
    zstd.ZstdError,
    ValueError,
    EOFError,
    MemoryError,
    OverflowError,
    RuntimeError,
)


class FieldUnpacker:
    """Decompresses the fields of one file within a budget, because an attacker can forge the stated sizes."""

    def __init__(self, size: int) -> None:
        self.failed = 0
        self.skipped = 0
        self._budget = max(_LEAST_BUDGET, _BUDGET_RATIO * size)
        self._options: dict[Any, int] = {zstd.DecompressionParameter.window_log_max: _WINDOW}

    def unpack(self, data: bytes, flags: int, longest: int = LONGEST) -> bytes:
        """Return the first bytes of a compressed field, or nothing if it is damaged, too large or over budget."""
        if self._budget <= 0:
            self.skipped += 1
            return b""
        try:
            if flags == ZSTD:
                found = self._streamed(zstd.ZstdDecompressor(options=self._options), data, longest)
            elif flags == XZ:
                found = self._streamed(lzma.LZMADecompressor(lzma.FORMAT_XZ, memlimit=_MEMORY), data, longest)
            else:
                found = self._lz4(data)[:longest]
        except _ERRORS:
            self.failed += 1
            return b""
        self._budget -= len(found) + len(data)
        return found

    def _streamed(self, decoder: lzma.LZMADecompressor | zstd.ZstdDecompressor, data: bytes, longest: int) -> bytes:
        """Return at most `longest` decompressed bytes, without decompressing the rest of the field."""
        found = decoder.decompress(data, max_length=longest)
        # A truncated field counts as damaged, but its beginning is used.
        self.failed += not decoder.eof and decoder.needs_input
        return found

    def _lz4(self, data: bytes) -> bytes:
        """Decompress an 8-byte size followed by a raw LZ4 block.

        It is decompressed whole, so the size must be plausible.
        """
        size = int.from_bytes(data[:8], "little")
        if not 0 < size <= min(_MEMORY, _LZ4_RATIO * len(data)):
            raise ValueError("invalid size")
        self._budget -= size
        unpacked: bytes = lz4.block.decompress(data[8:], uncompressed_size=size)
        return unpacked
