"""Finds the frequent messages that have the literal of a routine signature without matching it, such as most cron jobs."""

import numpy as np
from numpy.lib.stride_tricks import sliding_window_view

from pveforensics.sources.logs.scan.log_page import Indexes, LogPage, Mask
from pveforensics.sources.logs.scan.text_scan import TextScan

_SAMPLED_LINES = 32
_FEWEST_LINES = 1_000
_FEWEST_COPIES = 20
_PID_DIGITS = 7
"""Two lines of one message differ in length by less than this."""


class NearMisses:
    """Learns such messages from a sample of each page, and keeps them for as long as they stay frequent."""

    def __init__(self, scan: TextScan) -> None:
        self._scan = scan
        self._line_lengths: dict[bytes, int] = {}

    def find(self, page: LogPage, lines: Indexes, signatures: Indexes) -> Mask:
        """Return a mask of the lines that are known not to match the only signature that they could."""
        is_miss = np.zeros(len(lines), np.bool_)
        if len(lines) < _FEWEST_LINES:
            return is_miss
        for row in range(0, len(lines), len(lines) // _SAMPLED_LINES):
            self._learn(page.line(lines.item(row)), signatures.item(row))
        ends = page.ends[lines]
        lengths, last_bytes = ends - page.starts[lines], page.eight_bytes(ends - 8)
        text = np.frombuffer(page.data, np.uint8)
        for ending, length in list(self._line_lengths.items()):
            rows = np.flatnonzero(last_bytes == int.from_bytes(ending[-8:], "little"))
            rows = rows[abs(lengths[rows] - length) < _PID_DIGITS]
            if len(rows) < _FEWEST_COPIES:
                del self._line_lengths[ending]
                continue
            endings = sliding_window_view(text, len(ending))[ends[rows] - len(ending)]
            copies = rows[(endings == np.frombuffer(ending, np.uint8)).all(axis=1)]
            is_miss[copies] = True
            if len(copies) < _FEWEST_COPIES:
                del self._line_lengths[ending]
        return is_miss

    def _learn(self, line: str, signature: int) -> None:
        if (read := self._scan.reader.read(line)) is None:
            return
        message = read[1].message
        if line.endswith(f": {message}") and not self._scan.index.signatures[signature].search(message):
            self._line_lengths[f": {message}".encode()] = len(line.encode())
