"""The line-by-line scan of a text log: for small and odd files, and the twin that the fast scan must equal."""

import re
from collections.abc import Iterable

from pveforensics.sources.logs.scan.line_batches import LineSink, whole_line_pieces
from pveforensics.sources.logs.scan.matcher import AnchoredLines, Matcher, find_anchors
from pveforensics.sources.logs.scan.text_scan import TextScan

_NULS = re.compile(rb"\0+")


def scan_by_line(chunks: Iterable[bytes], scan: TextScan, matcher: Matcher, sink: LineSink | None = None) -> None:
    """Feed every line."""
    for data in whole_line_pieces(chunks):
        first = scan.lines + 1
        tell_lines(sink, first, data)
        read_lines(scan, first, data, find_anchors(matcher, data, scan.anchors))
    scan.finish()


def tell_lines(sink: LineSink | None, first: int, data: bytes) -> None:
    """Give whole lines to who wants them all; what stands around NUL bytes is one line each, of the same number."""
    if sink is not None:
        for part in _NULS.split(data):
            sink.text(first, part)
            first += part.count(b"\n")


def read_lines(scan: TextScan, first: int, data: bytes, found: AnchoredLines) -> None:
    """Read every line of a text, whose first one has this number; `found` is what stands in its lines."""
    if found.alarming:
        lines = data.split(b"\n")
        scan.alarming.take((first + index, lines[index]) for index in found.alarming)
        if first == 1:
            scan.alarming.note_following(lines)
    for index, text in enumerate(data.decode("utf-8", "replace").split("\n")):
        scan.read_line(first + index, text, found.anchors.get(index))
