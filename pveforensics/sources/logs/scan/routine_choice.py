"""Stores the routine lines, storms and habits of a page unparsed, and leaves the other matches to be read."""

import functools

import numpy as np

from pveforensics.rulepack.signatures import LONGEST_ENDING, SignatureIndex
from pveforensics.sources.logs.routine.gathered import RoutineCollector, counted_signatures, storms_of
from pveforensics.sources.logs.scan.habits import NO_MESSAGE, TO_BE_READ, HabitualLines
from pveforensics.sources.logs.scan.log_page import HOUR, Indexes, LogPage, Mask
from pveforensics.sources.logs.scan.matcher import ALARMING, LEVELED, LITERAL_BITS, LITERAL_MASK, REPEATED, SEPARATORS
from pveforensics.sources.logs.scan.near_misses import NearMisses
from pveforensics.sources.logs.scan.text_scan import TextScan
from pveforensics.sources.logs.scan.time_hints import TASK_HINTS, THIN_US

FAR_BEFORE = 4
"""The number of lines above `last message repeated` that are searched for the repeated message."""

DENSE = 200
"""The number of lines in a page from which a storm is counted instead of parsed. A daemon may repeat it for months."""

_NO_LITERAL = -1


class PageHits:
    """The literals in the lines of a page, as unique pairs of line and literal in line order."""

    def __init__(self, page: LogPage, hits: Indexes, index: SignatureIndex, known: int) -> None:
        """Sort the matcher's `hits` by line.

        Literals from index `known` on are marks that affect how a line is read.
        """
        # The byte offset in each hit is replaced with its line index, so that sorting reveals duplicate pairs.
        codes = np.searchsorted(page.ends, hits >> LITERAL_BITS) << LITERAL_BITS | hits & LITERAL_MASK
        codes.sort(kind="stable")  # This is fast, because they are nearly sorted.
        codes = codes[np.append(codes[1:] != codes[:-1], np.ones(min(1, len(codes)), np.bool_))]
        lines, literals = codes >> LITERAL_BITS, codes & LITERAL_MASK
        self.leveled = lines[literals == known + LEVELED]
        is_separator = (literals >= known + SEPARATORS) & (literals < known + ALARMING)
        self.separators: list[int] = sorted(set(lines[is_separator].tolist()))
        self.alarming = lines[literals == known + ALARMING]
        # Tasks yield thousands of time hints, so RoutineChoice examines only one per hour.
        wanted = (literals < known) & ((literals < len(index.texts)) | (literals >= len(index.texts) + TASK_HINTS))
        self.repeated = lines[literals == known + REPEATED]
        self.lines, self.literals = lines[wanted], literals[wanted]


class RoutineSignatures:
    """Lookup tables for routine lines: the signature of each literal, and its required line ending."""

    def __init__(self, index: SignatureIndex) -> None:
        """Build the tables. A literal that several signatures share identifies none of them."""
        signatures = index.signatures
        waits = {
            number for number, signature in enumerate(signatures) if signature.everyday is not None or signature.storm
        }
        alone = (users[0] if len(users) == 1 and users[0] in waits else TO_BE_READ for users in index.users)
        self.by_literal = np.array([*alone, TO_BE_READ], np.int64)  # The last element represents all time hints.
        self.incidental = np.array([*_incidental_literals(index), _NO_LITERAL], np.int64)
        self.routine = np.array([signature.everyday is not None for signature in signatures], np.bool_)
        self.storms, self.counted = storms_of(index), counted_signatures(index)
        endings = [(signature.everyday or "").encode("ascii").rjust(LONGEST_ENDING, b"\0") for signature in signatures]
        self.endings = np.array([int.from_bytes(ending, "little") for ending in endings], np.uint64)
        self.masks = np.array(
            [int.from_bytes(bytes(255 * (byte > 0) for byte in ending), "little") for ending in endings], np.uint64
        )
        self.tasks = np.array([signature.kind == "task.start" for signature in signatures], np.bool_)


def _incidental_literals(index: SignatureIndex) -> list[int]:
    """Return for each literal the part of it that is the literal of a general routine message of other programs.

    Every `Starting Backup of VM` of vzdump contains the `Starting ` of systemd, but that makes it no message of systemd.
    """

    def programs_of(literal: int) -> set[str]:
        """Return the programs that can have written a literal, with an empty name for any program."""
        return {name for user in index.users[literal] for name in index.signatures[user].programs or ("",)}

    general = {number for number, each in enumerate(index.signatures) if each.general and each.everyday is not None}
    parts = [literal for literal, users in enumerate(index.users) if general.issuperset(users)]
    incidental = [_NO_LITERAL] * len(index.texts)
    for part in parts:
        for whole, text in enumerate(index.texts):
            if index.texts[part] in text:
                outer, inner = programs_of(whole), programs_of(part)
                if outer.isdisjoint(inner) and "" not in outer | inner:
                    incidental[whole] = part
    return incidental


routine_signatures = functools.lru_cache(maxsize=4)(RoutineSignatures)


class RoutineChoice:
    """Stores the routine lines of one file, page by page."""

    def __init__(self, scan: TextScan) -> None:
        self._scan = scan
        self._signatures = routine_signatures(scan.index)
        self._habits = HabitualLines(scan)
        self._near_misses = NearMisses(scan)

    def keep(self, page: LogPage, hits: PageHits, shifts: Indexes, stretch: tuple[int, int]) -> dict[int, set[int]]:
        """Set aside the frequent lines of a page without parsing them, and return the lines that must still be parsed.

        Three kinds are set aside: routine messages, messages that a daemon repeats in large numbers (storms), and other
        texts that recur throughout the file (habits). The result maps the index of each remaining line to the search
        strings (literals) that were found in it.

        `stretch` is the range of line indexes to handle. `shifts` holds the microseconds that the month and year add to
        each timestamp, or -1 if they are unknown.
        """
        part = slice(*np.searchsorted(hits.lines, stretch).tolist())
        due = self._select_hits_to_examine(page, hits.lines[part], hits.literals[part])
        lines, literals = hits.lines[part][due], hits.literals[part][due]
        if (collector := self._scan.collector.routine) is not None and len(lines):
            # A line must be read if a later line continues it or reports repetitions of it.
            may_be_stored = (
                page.alone[lines]
                & (shifts[lines] >= 0)
                & ~np.isin(lines, hits.repeated[:, None] - np.arange(FAR_BEFORE + 1))
            )
            signatures = self._find_routine(page, lines, literals, may_be_stored)
            writers = self._find_writers(page, lines, signatures, collector)
            routine = np.flatnonzero(signatures >= 0)
            signatures[routine[self._near_misses.find(page, lines[routine], signatures[routine])]] = NO_MESSAGE
            is_first_hit = np.diff(lines, prepend=-1) != 0
            has_time_hint = np.isin(lines, lines[literals >= len(self._scan.index.texts)])
            # The remaining lines may still be habits, which are stored unparsed too.
            others = np.flatnonzero(may_be_stored & is_first_hit & ~has_time_hint & (signatures == TO_BE_READ))
            signatures[others], writers[others] = self._habits.sort_out(page, lines[others], collector)
            if (is_stored := signatures >= 0).any():
                chosen = lines[is_stored]
                moments, leveled = page.microseconds(chosen) + shifts[chosen], np.isin(chosen, hits.leveled)
                columns = {
                    "line": page.numbers[chosen],
                    "moment": moments,
                    "signature": signatures[is_stored],
                    "writer": writers[is_stored],
                }
                extra_columns: dict[str, Mask | int] = {"boot": self._scan.coverage.boot, "leveled": leveled}
                collector.extend(
                    lambda places: page.raw_lines(chosen[places]),
                    {**columns, **extra_columns},
                    self._signatures.counted,
                    self._confirm_matches,
                )
                tasks = self._signatures.tasks[signatures[is_stored]]
                self._collect_time_hints(page, chosen[tasks], moments[tasks])
            must_be_read = (signatures[is_first_hit] == TO_BE_READ)[np.cumsum(is_first_hit) - 1]
            lines, literals = lines[must_be_read], literals[must_be_read]
        found: dict[int, set[int]] = {line: set() for line in hits.repeated.tolist() if stretch[0] <= line < stretch[1]}
        for line, literal in zip(lines.tolist(), literals.tolist(), strict=True):
            found.setdefault(line, set()).add(literal)
        return found

    def _select_hits_to_examine(self, page: LogPage, lines: Indexes, literals: Indexes) -> Mask:
        """Return a mask of the search hits that are worth examining. Each hit is a line and a literal found in it.

        Hits of signatures are, unless they are only part of another program's literal. The other literals mark lines
        that hint at the year or time zone. These can be frequent, so only the first hit per literal and hour is
        examined. All hits in lines without a timestamp are examined.
        """
        due: Mask = (literals < len(self._scan.index.texts)) | ~page.stamped[lines]
        hints = np.flatnonzero(~due)
        # The key combines the day and hour with the literal, so that each kind of hint is examined once per hour.
        hours = (page.minutes[lines[hints]] & HOUR) << np.uint64(8) | literals[hints].astype(np.uint64) % np.uint64(256)
        due[hints[np.unique(hours, return_index=True)[1]]] = True
        due[self._find_incidental_hits(lines, literals) & page.stamped[lines]] = False
        return due

    def _find_incidental_hits(self, lines: Indexes, literals: Indexes) -> Mask:
        """Return a mask of the hits that are only part of a longer literal in the same line."""
        incidental = self._signatures.incidental
        parts = incidental[np.minimum(literals, len(incidental) - 1)]
        has_part = parts != _NO_LITERAL
        return np.isin(lines << LITERAL_BITS | literals, lines[has_part] << LITERAL_BITS | parts[has_part])

    def _find_routine(self, page: LogPage, lines: Indexes, literals: Indexes, may_be_stored: Mask) -> Indexes:
        """Return the signature number of each line that can be stored unparsed, and `TO_BE_READ` for the others.

        `lines` and `literals` pair each line with a search string found in it. A line qualifies if `may_be_stored`
        allows it, only one search string was found in it, and it ends as the signature of that string requires. The
        signature must also describe a routine message, or match at least `DENSE` of these lines.
        """
        tables = self._signatures
        signatures = tables.by_literal[np.minimum(literals, len(tables.by_literal) - 1)]
        is_same_line = lines[1:] == lines[:-1]
        ends = page.eight_bytes(page.ends[lines] - LONGEST_ENDING) & tables.masks[signatures]
        chosen = (signatures >= 0) & may_be_stored & (ends == tables.endings[signatures])
        chosen[1:] &= ~is_same_line
        chosen[:-1] &= ~is_same_line
        counts = np.bincount(signatures[chosen], minlength=len(tables.routine))
        return np.where(chosen & (tables.routine | (counts >= DENSE))[signatures], signatures, TO_BE_READ)

    def _find_writers(self, page: LogPage, lines: Indexes, signatures: Indexes, collector: RoutineCollector) -> Indexes:
        """Return a number for the host and program of each line whose message is repeated in large numbers (a storm).

        The repetitions are counted separately for each such number, for example for `pve1 corosync`. Other lines get 0.
        """
        writers = np.zeros(len(lines), np.int64)
        for alike in page.lines_alike(lines[(signatures >= 0) & self._signatures.storms[signatures]], b":"):
            (text,) = page.behind_stamps(alike[:1])
            name = text.partition(b":")[0].partition(b"[")[0].decode("utf-8", "replace").strip()
            writers[np.searchsorted(lines, alike)] = collector.writer(name)
        return writers

    def _collect_time_hints(self, page: LogPage, tasks: Indexes, moments: Indexes) -> None:
        """Read one task start per hour, as a hint for the year and the time zone."""
        for position in tasks[np.unique(moments // THIN_US, return_index=True)[1]].tolist():
            line = page.line(position)
            if (read := self._scan.reader.read(line)) is not None:
                self._scan.hints.look_if_due(page.numbers.item(position), line, read[1].stamp, range(TASK_HINTS))

    def _confirm_matches(self, texts: list[bytes], signatures: Indexes) -> Mask:
        """Return a mask of the raw lines that really match the signature that a search string suggested for them.

        Only the lines of storm signatures (messages that a daemon repeats in large numbers) are parsed and checked. All
        other lines count as matching.
        """
        is_match = np.ones(len(texts), np.bool_)
        for row in np.flatnonzero(self._signatures.storms[signatures]).tolist():
            read = self._scan.reader.read(texts[row].decode("utf-8", "replace"))
            if read is None:
                is_match[row] = False
                continue
            _, line = read
            is_match[row] = bool(
                self._scan.index.first_match([signatures.item(row)], line.program, line.pid, line.message)
            )
        return is_match
