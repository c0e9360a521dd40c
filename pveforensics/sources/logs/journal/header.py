"""Reads the header of a journal file, which states its layout, its state and its expected content."""

import struct
from collections.abc import Iterator
from typing import NamedTuple

from msgspec import Struct

MAGIC = b"LPKSHHRH"
LEAST = 208
"""The minimum header size (systemd:src/libsystemd/sd-journal/journal-def.h). Later versions write more."""

_FIELDS = struct.Struct("<8sIIB7x16s16s16s16sQQ40xQQQQQQQQ")
_COMPACT, _SEALED, _KEYED = 16, 1, 4
_KNOWN = 31
_WORDS = ((1, "xz"), (2, "lz4"), (_KEYED, "keyed"), (8, "zstd"), (_COMPACT, "compact"))
_ONLINE = 1


class JournalHeader(Struct, frozen=True):
    """The content of a journal header.

    `entries` is a lower bound if the file was open when it was copied or when power failed. `unknown` holds the feature
    bits that no known systemd version has.

    `features` become part of the format name. `sealed` is reported but not verified. `open` means that the file was in
    use when it was copied, or was left by an unclean shutdown (journald then renames it to `.journal~`). A crash of
    journald alone also leaves such a file, so it proves nothing by itself.
    """

    compact: bool
    unknown: int
    features: str
    stated_size: int
    entries: int


def read_header(head: bytes) -> JournalHeader | None:
    """Return the header, or None if the magic number is wrong or the data is too short."""
    if len(head) < LEAST or not head.startswith(MAGIC):
        return None
    _, compatible, incompatible, state, _, _, _, _, header_size, arena_size, *rest = _FIELDS.unpack_from(head)
    return header_of(compatible, incompatible, state, header_size + arena_size, rest[1])


def header_of(compatible: int, incompatible: int, state: int, stated_size: int, entries: int) -> JournalHeader:
    """Return the header with these flags and numbers."""
    features = [word for bit, word in _WORDS if incompatible & bit]
    features += ["sealed"] * bool(compatible & _SEALED) + ["open"] * (state == _ONLINE)
    return JournalHeader(
        bool(incompatible & _COMPACT), incompatible & ~_KNOWN, " ".join(features), stated_size, entries
    )


class JournalCounts(NamedTuple):
    """What was found in a journal of `size` bytes.

    `entries` counts the intact entries, and `shapes` counts all objects that look like an entry, intact or not.
    Compressed fields may have `failed` to unpack, or may have been `skipped`.
    """

    size: int
    entries: int
    shapes: int
    failed: int
    skipped: int = 0


def describe_losses(header: JournalHeader | None, counts: JournalCounts) -> Iterator[str]:
    """Yield a description of everything that is missing or damaged, compared with what the header states."""
    size, entries, shapes, failed, skipped = counts
    if failed:
        yield f"{failed:,} compressed fields are damaged or too large and were not searched"
    if skipped:
        yield f"{skipped:,} compressed fields were not searched, because the size limit was reached"
    if header is None:
        yield f"the journal header is damaged, but {entries:,} entries were recovered by scanning"
        return
    if header.unknown:
        yield f"the journal uses unknown features ({header.unknown:#x}), but {entries:,} entries were recovered by scanning"
    if header.stated_size > size:
        yield f"the file is truncated ({size:,} of {header.stated_size:,} bytes, {entries:,} entries)"
    if entries < header.entries:
        yield f"{header.entries - entries:,} of {header.entries:,} entries are lost or damaged"
    elif entries < shapes:
        yield f"{shapes - entries:,} damaged entries were skipped"
