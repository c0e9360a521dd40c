"""The matrix of failures by guests, which the terminal, the page and Markdown all show."""

from collections import defaultdict
from collections.abc import Sequence
from typing import Literal

from msgspec import Struct

from pveforensics.common.grouping import group_by_key
from pveforensics.model import Criticality
from pveforensics.model.basics import severity_rank
from pveforensics.model.wording import count_words, guest_label, sort_names
from pveforensics.whatif.schema import BAD_SEVERITIES, PredictedGuest, Scenario, WhatIfDocument

Tone = Literal["bad", "unknown", "down", "fine", "untouched"]
"""How much attention a cell needs. It only supports the text of the cell."""

_TONES: tuple[Tone, ...] = ("bad", "unknown", "down", "fine", "untouched")
_MOST_FENCED_NAMED = 2

# A cell with different results counts them with these words, in this order. Capitals mark what is bad.
_COUNTED_RESULTS = {
    "twice": "running TWICE",
    "wrong_data": "with WRONG DATA",
    "wrong_device": "with a WRONG DEVICE",
    "hangs": "HANGING",
    "down": "DOWN",
    "old_data": "with OLD DATA",
    "unknown": "unknown",
    "not_ha": "down without HA",
    "frozen": "frozen",
    "restarts": "restarted",
    "migrates": "migrated",
    "stays": "running",
    "off": "off",
}


class MatrixCell(Struct, frozen=True):
    """What happens to the guests of one column in one scenario. The text is empty if they are not affected.

    If the text counts different results, `counts` has each of them with its own tone.
    """

    text: str = ""
    tone: Tone = "untouched"
    counts: tuple["MatrixCell", ...] = ()


class MatrixColumn(Struct, frozen=True):
    """Guests that share a column. `detail` is the name of a single guest, or the number of further guests."""

    title: str
    detail: str
    guests: frozenset[str]

    @property
    def heading(self) -> str:
        """The title and the detail on one line."""
        return f"{self.title} {self.detail}".rstrip()


class MatrixRow(Struct, frozen=True):
    """One scenario, with one cell for each column."""

    scenario: Scenario
    quorum: MatrixCell
    fenced: MatrixCell
    cells: tuple[MatrixCell, ...]


class FailureMatrix(Struct, frozen=True):
    """Failures as rows and guests as columns, the worst first in both."""

    columns: tuple[MatrixColumn, ...]
    rows: tuple[MatrixRow, ...]

    @property
    def has_long_counts(self) -> bool:
        """Whether the last column counts several kinds of results in one cell, and therefore needs more space."""
        return any(len(cell.counts) > 1 for row in self.rows for cell in row.cells[-1:])


class MatrixBuilder:
    """Groups the guests that have the same result in each of some scenarios, to build matrices of any width."""

    def __init__(self, document: WhatIfDocument, scenarios: Sequence[Scenario]) -> None:
        self._scenarios = scenarios
        self._node_count = len(document.cluster.nodes)
        self._names = {guest.guest: guest.name for guest in document.guests}
        self._results: defaultdict[str, dict[int, PredictedGuest]] = defaultdict(dict)
        for index, scenario in enumerate(scenarios):
            for guest in scenario.guests:
                self._names.setdefault(guest.guest, guest.name)
                self._results[guest.guest][index] = guest
        self._groups = self._group_guests()

    @property
    def group_count(self) -> int:
        """The number of columns that shows every different result."""
        return len(self._groups)

    def build(self, most_columns: int) -> FailureMatrix:
        """Return the matrix. If there are too many groups, the last column counts the results of the remaining ones."""
        if self.group_count <= most_columns:
            columns = [self._column(group) for group in self._groups]
        else:
            columns = [self._column(group) for group in self._groups[: most_columns - 1]]
            columns.append(_other_guests([guest for group in self._groups[most_columns - 1 :] for guest in group]))
        return FailureMatrix(tuple(columns), tuple(self._row(scenario, columns) for scenario in self._scenarios))

    def _group_guests(self) -> list[list[str]]:
        groups = defaultdict(list)
        for guest in sort_names(self._names):
            results = self._results[guest].items()
            groups[tuple((index, result.cell, result.criticality) for index, result in results)].append(guest)
        return sorted(groups.values(), key=lambda group: self._order(group[0]))

    def _order(self, guest: str) -> tuple[list[bool], list[int], bool]:
        """Return the sort key that puts first the guests that the worst scenarios harm, and unaffected guests last."""
        results = self._results[guest]
        ranks = [0] * len(self._scenarios)
        for index, result in results.items():
            ranks[index] = severity_rank(result.criticality)
        is_spared = [rank < Criticality.HIGH.rank for rank in ranks]
        return is_spared, [-rank for rank in ranks], not results

    def _column(self, guests: Sequence[str]) -> MatrixColumn:
        first = guests[0]
        if len(guests) == 1:
            return MatrixColumn(guest_label(first), self._names[first], frozenset(guests))
        if not self._results[first] and self.group_count > 1:
            return _other_guests(guests)
        further = guest_label(guests[1]) if len(guests) == 2 else f"{len(guests) - 1:,} more"
        return MatrixColumn(guest_label(first), f"and {further}", frozenset(guests))

    def _row(self, scenario: Scenario, columns: Sequence[MatrixColumn]) -> MatrixRow:
        cells = tuple(
            _guest_cell([result for result in scenario.guests if result.guest in column.guests], len(column.guests))
            for column in columns
        )
        return MatrixRow(scenario, _quorum_cell(scenario), _fenced_cell(scenario, self._node_count), cells)


def tone_of(result: PredictedGuest) -> Tone:
    """Return how much attention the result of a guest needs."""
    if result.criticality in BAD_SEVERITIES:
        return "bad"
    if result.fate == "unknown":
        return "unknown"
    return "down" if result.fate == "down" else "fine"


def count_results(results: Sequence[PredictedGuest]) -> str:
    """Return a text such as `3 DOWN, 12 restarted`."""
    return ", ".join(count.text for count in _count_cells(results))


def _count_cells(results: Sequence[PredictedGuest], *, names_single_guests: bool = False) -> tuple[MatrixCell, ...]:
    """Return a cell for each kind of result. A guest can be named if it is the only one, or alone in a bad result."""
    by_kind = group_by_key((_kind_of_result(result), result) for result in results)
    cells = []
    for kind, label in _COUNTED_RESULTS.items():
        if not (alike := by_kind.get(kind)):
            continue
        tone = _worst_tone(alike)
        is_named = names_single_guests and len(alike) == 1 and (tone == "bad" or len(results) == 1)
        subject = guest_label(alike[0].guest) if is_named else f"{len(alike):,}"
        cells.append(MatrixCell(f"{subject} {label}", tone))
    return tuple(cells)


def _worst_tone(results: Sequence[PredictedGuest]) -> Tone:
    return min(map(tone_of, results), key=_TONES.index)


def _kind_of_result(result: PredictedGuest) -> str:
    is_bad = result.criticality in BAD_SEVERITIES
    if result.cause in ("not_ha", "frozen") and not is_bad:
        return result.cause
    if result.fate == "restarts" and is_bad:
        verdicts = {start.verdict for start in result.starts}
        if "wrong_data" in verdicts:
            return "wrong_device" if result.has_wrong_device else "wrong_data"
        if "stale" in verdicts:
            return "old_data"
    return result.fate if result.fate in _COUNTED_RESULTS else "unknown"


def _other_guests(guests: Sequence[str]) -> MatrixColumn:
    return MatrixColumn(count_words(len(guests), "other"), "", frozenset(guests))


def _guest_cell(results: Sequence[PredictedGuest], column_size: int) -> MatrixCell:
    if not results:
        return MatrixCell()
    is_uniform = len(results) == column_size and len({result.cell for result in results}) == 1
    if is_uniform:
        return MatrixCell(results[0].cell, _worst_tone(results))
    counts = _count_cells(results, names_single_guests=True)
    return MatrixCell(", ".join(count.text for count in counts), _worst_tone(results), counts)


def _quorum_cell(scenario: Scenario) -> MatrixCell:
    match scenario.votes.quorum:
        case "kept":
            return MatrixCell("kept", "fine")
        case "lost" | "split" as quorum:
            return MatrixCell(quorum.upper(), "bad")
    return MatrixCell("unknown", "unknown")


def _fenced_cell(scenario: Scenario, node_count: int) -> MatrixCell:
    """Return the nodes that are fenced."""
    fenced = scenario.fenced
    if not fenced:
        return MatrixCell()
    tone: Tone = "bad" if scenario.votes.quorum == "lost" else "fine"
    if len(fenced) == node_count > 1:
        return MatrixCell("all", tone)
    if len(fenced) > _MOST_FENCED_NAMED:
        return MatrixCell(count_words(len(fenced), "node"), tone)
    return MatrixCell(", ".join(sort_names(fenced)), tone)
