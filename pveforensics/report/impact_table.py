"""What an incident did to each guest, as the cells of a table."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.case.restore import restore_total
from pveforensics.incidents.durations import bound_of, word_edge
from pveforensics.incidents.length_words import describe_length_so_far
from pveforensics.model.hedges import hedge, likely_if
from pveforensics.model.wording import guest_label
from pveforensics.report.clock import timestamp
from pveforensics.report.phrases import known_times
from pveforensics.timebase import Meaning, duration_words, upper_bound_words

UNKNOWN = "Unknown"
ONGOING = "Ongoing"
_OBSERVATIONS = {
    "not_started": "Could not be started",
    "stopped": "Stopped at the end of the logs",
    "spared": "An operation failed",
    "service_down": "A service failed",
    "on_storage": "Has a disk on the affected storage",
}


class ImpactCells(NamedTuple):
    """One row of the table. No cell is empty, except for an unknown name. `times` are those in the cells."""

    guest: str
    name: str
    effect: str
    start: str
    until: str
    duration: str
    data_loss: str
    last_backup: str
    times: tuple[int, ...]
    labels: str = ""
    seconds: int = 0
    outcome: str = ""
    """The title of its group, if the guests are grouped."""


_COLUMNS = {
    "name": "Name",
    "labels": "Pool and tags",
    "effect": "Effect",
    "start": "From",
    "until": "Until",
    "duration": "Duration",
    "data_loss": "Data loss",
    "last_backup": "Last prior backup",
}


def filled_columns(rows: Sequence[object], cells: Iterable[str] = _COLUMNS) -> dict[str, str]:
    """Return the headings of the columns in which something is known, by the name of their cell."""
    return {cell: _COLUMNS[cell] for cell in cells if any(getattr(row, cell) not in ("", UNKNOWN) for row in rows)}


def duration_text(row: schema.ImpactRow) -> str:
    """Return how long a guest was affected, worded as in the rest of the report, or an empty string if unknown."""
    return describe_length_so_far([restore_total(row)])


def impact_cells(row: schema.ImpactRow) -> ImpactCells:
    """Return the cells of a row."""
    return ImpactCells(
        guest=guest_label(row.guest),
        name=row.name,
        labels=", ".join(dict.fromkeys(filter(None, (row.pool, *row.tags)))),
        seconds=round(restore_total(row).known_seconds),
        effect=_effect_cell(row),
        start=time_cell(row.start, row.start_bound),
        until=ONGOING if row.ongoing else time_cell(row.end, row.end_bound),
        duration=_duration_cell(row),
        data_loss=data_loss_cell(row),
        last_backup=timestamp(row.last_backup, "No backup job" if row.lacks_backup_job else UNKNOWN),
        times=tuple(known_times(row.start, row.end, row.last_backup)),
    )


def _duration_cell(row: schema.ImpactRow) -> str:
    """Return the duration, with a requested stop that the failure prolonged."""
    duration = duration_text(row)
    if not duration or row.unplanned_from is None:
        return duration or UNKNOWN
    first = restore_total(row).first
    if first.includes_stop and first.start and first.unplanned_from:
        planned_s = first.unplanned_from.seconds_since(first.start)
        return f"{duration} (including a requested stop of {duration_words(planned_s)})"
    return f"{duration} (after a requested stop)"


def _effect_cell(row: schema.ImpactRow) -> str:
    """Return the effect on a guest, or else what the bundle does show about it."""
    return _OBSERVATIONS.get(row.observed, UNKNOWN) if row.text in ("", UNKNOWN) else row.text


def time_cell(time: str | None, bound: str) -> str:
    """Return a time, after words such as `After` if `bound` says that it is not exact."""
    return (word_edge(bound).capitalize() if time else "") + timestamp(time)


def start_of_finding(finding: schema.Finding) -> str:
    """Return the start of a finding in the words of the table, such as `not before 02:14:31`."""
    meanings = {meaning.value: meaning for meaning in Meaning}
    meaning = meanings.get(finding.start_meaning, Meaning.ITSELF)
    bound = bound_of(meaning)
    cell = time_cell(finding.start, bound)
    return cell if bound == "exact" else lower_first(cell)


def data_loss_cell(row: schema.ImpactRow) -> str:
    """Return the period of data that may be lost, `Yes` for a loss of unknown size, or `Unknown`."""
    if row.newer_data_on:
        extent = f" by up to {upper_bound_words(row.data_age_s)}" if row.data_age_s else ""
        preserved = f"{hedge(likely_if(row.newer_data_presumed))}preserved"
        return f"Rolled back{extent}, but the newer data is {preserved} on {row.newer_data_on}"
    if row.data_age_s:
        return f"Up to {upper_bound_words(row.data_age_s)}"
    if row.lost_by_restore:
        return "Changes since the restored backup"
    if row.lost_by_failover:
        return "Any writes after the last sync"
    return "Yes" if row.effect == "data_lost" else UNKNOWN


def has_lost_data(row: schema.ImpactRow) -> bool:
    """Return whether a guest lost writes or was rolled back."""
    is_rolled_back = bool(row.newer_data_on or row.data_age_s) or row.lost_by_failover or row.lost_by_restore
    return is_rolled_back or row.effect == "data_lost"


def lower_first(cell: str) -> str:
    """Return a cell as a part of a sentence."""
    return cell[:1].lower() + cell[1:]


def worst_first(rows: Sequence[schema.ImpactRow]) -> list[schema.ImpactRow]:
    """Return the rows for a list that may be cut: guests that are still affected or lost data, then the longest down."""

    def seriousness(row: schema.ImpactRow) -> tuple[bool, bool, float]:
        return row.ongoing, has_lost_data(row), restore_total(row).known_seconds

    return sorted(rows, key=seriousness, reverse=True)
