"""Restores kernel messages from the panic screen of kernels since 6.10 and from the address in its QR code.

The formats are those of linux:drivers/gpu/drm/drm_panic.c and drm_panic_qr.rs.
"""

import re
import zlib
from collections.abc import Iterable, Iterator

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.saved_text.line_changes import LineChange, take_document

_TITLE = LazyPattern(r"\W*KERNEL PANIC ?!\W*$", re.IGNORECASE)
_REQUEST = LazyPattern(r"\W*Please reboot your computer", re.IGNORECASE)
_ADDRESS = LazyPattern(r"[?&]v=[^\s&]+&z=(?P<digits>\d{17,8000})")
_PANIC = "Kernel panic - not syncing: "
_NO_REASON = "no reason was noted from the panic screen"
_BYTES_BY_DIGITS = {3: 1, 5: 2, 8: 3, 10: 4, 13: 5, 15: 6, 17: 7}
_GROUP_DIGITS = 17
_MOST_BYTES = 1 << 20


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change for a text with the title of the panic screen or the address of its QR code."""
    has_screen = any(_TITLE.match(line) or _ADDRESS.search(line) for line in lines[:100])
    return _restore_messages if has_screen else None


def _restore_messages(lines: Iterable[str]) -> Iterator[str]:
    """Yield the lines with each address replaced by its messages, and the title by the kernel's panic message.

    The title is dropped if the messages already state the panic.
    """
    rest = iter(lines)
    restored = [message for line in take_document(rest) for message in _expand_address(line)]
    states_panic = any(_PANIC in line for line in restored)
    for index, line in enumerate(restored):
        if not _TITLE.match(line):
            yield line
        elif not states_panic:
            yield _PANIC + _reason(restored[index + 1 : index + 6])
    yield from rest


def _reason(below_title: list[str]) -> str:
    """Return the reason for the panic, which the screen shows below its request to reboot."""
    texts = [line.strip() for line in below_title if line.strip()]
    has_reason = len(texts) > 1 and _REQUEST.match(texts[0]) and "://" not in texts[1]
    return texts[1] if has_reason else _NO_REASON


def _expand_address(line: str) -> list[str]:
    """Return the kernel messages in the address of a QR code, or the line itself if it has no readable ones."""
    address = _ADDRESS.search(line)
    if address is None:
        return [line]
    try:
        text = zlib.decompressobj().decompress(_unpack_digits(address["digits"]), _MOST_BYTES)
    except (OverflowError, zlib.error):
        return [line]
    return text.decode(errors="replace").splitlines() or [line]


def _unpack_digits(digits: str) -> bytes:
    """Return the bytes that the digits encode, seven in each group. A last group that was cut short is dropped."""
    groups = (digits[first : first + _GROUP_DIGITS] for first in range(0, len(digits), _GROUP_DIGITS))
    whole_groups = (group for group in groups if len(group) in _BYTES_BY_DIGITS)
    return b"".join(int(group).to_bytes(_BYTES_BY_DIGITS[len(group)], "little") for group in whole_groups)
