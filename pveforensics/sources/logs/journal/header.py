"""The header of a journal file: which layout it has, in which state it was left, and what it says that it holds."""

import struct

from msgspec import Struct

MAGIC = b"LPKSHHRH"
LEAST = 208
"""Bytes that every header has (systemd:src/libsystemd/sd-journal/journal-def.h); later versions wrote more."""

_FIELDS = struct.Struct("<8sIIB7x16s16s16s16sQQ40xQQQQQQQQ")
_COMPACT, _SEALED, _KEYED = 16, 1, 4
_KNOWN = 31
_WORDS = ((1, "xz"), (2, "lz4"), (_KEYED, "keyed"), (8, "zstd"), (_COMPACT, "compact"))
_ONLINE = 1


class JournalHeader(Struct, frozen=True):
    """What a header states. `entries` is a lower bound in a file that was open when it was copied or when power failed.

    `unknown` are bits of features that no known version of systemd has. Of the `features`, which stand in the name of the format, `sealed` is
    told, not verified, and `open` was never closed: in use when it was copied, or left behind by an unclean end (then journald sets it aside as
    `.journal~`); but a journald that crashed alone leaves one as well, so that by itself it proves nothing.
    """

    compact: bool
    unknown: int
    features: str
    stated_size: int
    entries: int


def read_header(head: bytes) -> JournalHeader | None:
    """The header, or None if magic or length are not those of one."""
    if len(head) < LEAST or not head.startswith(MAGIC):
        return None
    _, compatible, incompatible, state, _, _, _, _, header_size, arena_size, *rest = _FIELDS.unpack_from(head)
    features = [word for bit, word in _WORDS if incompatible & bit]
    features += ["sealed"] * bool(compatible & _SEALED) + ["open"] * (state == _ONLINE)
    return JournalHeader(
        bool(incompatible & _COMPACT), incompatible & ~_KNOWN, " ".join(features), header_size + arena_size, rest[1]
    )
