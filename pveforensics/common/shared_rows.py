"""Saves the memory of rows and fields that a bundle repeats."""

from collections.abc import Mapping


class SharedRows:
    """Remembers the first of all equal rows. Nobody may modify a row that it has returned."""

    def __init__(self) -> None:
        self._rows: dict[tuple[str, ...], Mapping[str, str]] = {}

    def share(self, row: Mapping[str, str]) -> Mapping[str, str]:
        """Return the first row that had the same columns and values."""
        return self._rows.setdefault((*row, *row.values()), row)
