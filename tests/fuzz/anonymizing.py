"""Seeded edits of a bundle as people make them before they share it: placeholders for what is private, and cuts."""

import random
import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from samples import NEXT_FILE


class PrivateValue(NamedTuple):
    """A kind of value, which is the last group of `pattern` that matched, and what people write in its place."""

    pattern: bytes
    placeholders: tuple[bytes, ...] = ()


_ANY_PLACEHOLDER = (b"XXX", b"x", b"***", b"<redacted>", b"[removed]", b"REDACTED", b"...", b"", "███".encode())
_GUEST_ID = PrivateValue(
    rb"(?:\b(?:vm|ct|VM|CT|subvol)[-: ]|:(?:qm|vz|ha)[a-z]+:|\btap|/(?:lxc|qemu-server)/)(\d{3,9})|\b(\d{3})-\d\b",
    (b"1xx", b"10X", b"<vmid>", b"$VMID", b"0", b"000", b"web"),
)
_HOST = PrivateValue(
    rb":\d\d(?:[.+Z]\S*)? ([a-z][\w-]+) [\w-]+[\[:]|node '([\w-]+)'",
    (b"host", b"<node 1>", b"pve-*", b"1", b"node.example.com", b"me@host"),
)
_PRIVATE_VALUES = (
    _GUEST_ID,
    _GUEST_ID,
    _HOST,
    _HOST,
    PrivateValue(rb"\b(\d+\.\d+\.\d+\.\d+)\b", (b"x.x.x.x", b"10.0.0.xxx", b"999.999.999.999", b"0.0.0.0", b"<ip>")),
    PrivateValue(rb"\b(\d+\.\d+)\.\d+\.\d+\b", (b"xxx.xxx", b"*.*", b"000.000")),
    PrivateValue(rb"\b((?:[0-9A-Fa-f]{2}:){5}[0-9A-Fa-f]{2})\b", (b"xx:xx:xx:xx:xx:xx",)),
    PrivateValue(rb"\b(\w+@p(?:am|ve))\b", (b"xxx@xxx", b"user")),
    PrivateValue(rb"'([\w.:/-]+)'|\b(?:name|pool|dir|nfs|cifs|pbs|rbd|zfspool|lvmthin):? ([\w.-]+)", (b"my storage",)),
    PrivateValue(rb"\b((?:eno|enp|eth|bond|vmbr|nvme)\d\w*|sd[a-z]|osd\.\d+)\b", (b"ethX", b"sdX", b"osd.X")),
    PrivateValue(rb"\b([0-9A-Fa-f]{8,})\b", (b"XXXXXXXX", b"00000000")),
    PrivateValue(rb"[\[ =](\d+)[\] \n]", (b"N", b"0")),
)


def _replace_values(data: bytes, draw: random.Random) -> bytes:
    """Replace one value of a kind or all of them, and perhaps overlook some places."""
    kind = draw.choice(_PRIVATE_VALUES)
    values = sorted({found[found.lastindex] for found in re.finditer(kind.pattern, data)})
    if not values:
        return data
    chosen = draw.choice((values, [draw.choice(values)]))
    placeholder = draw.choice((*kind.placeholders, *_ANY_PLACEHOLDER))
    thoroughness = draw.choice((1, 1, 0.6))

    def replace(found: re.Match[bytes]) -> bytes:
        return placeholder if draw.random() < thoroughness else found[0]

    return re.sub(rb"(?<!\d)(?<!\b\d\d:)(?:%s)(?!\d)" % b"|".join(map(re.escape, chosen)), replace, data)


def _drop_lines(file: bytes, draw: random.Random) -> bytes:
    """Drop single lines or a block from a file, which begins with its path and a zero byte."""
    path, _, text = file.partition(b"\0")
    lines = text.splitlines(keepends=True)
    start, end = sorted(draw.randint(0, len(lines)) for _ in range(2))
    thinned = [line for line in lines if draw.random() < 0.8]
    kept = draw.choice((lines, thinned, lines[start:], lines[:end], [*lines[:start], b"[...]\n", *lines[end:]]))
    return path + b"\0" + b"".join(kept)


def anonymized_inputs(bundles: Sequence[bytes], seed: int) -> Iterator[bytes]:
    """Yield edited bundles without end."""
    draw = random.Random(seed)
    while True:
        data = original = draw.choice(bundles)
        for _ in range(draw.choice((1, 2, 4))):
            data = _replace_values(data, draw)
        if draw.random() < 0.3:
            data = NEXT_FILE.join(_drop_lines(file, draw) for file in data.split(NEXT_FILE))
        if data != original:
            yield data
