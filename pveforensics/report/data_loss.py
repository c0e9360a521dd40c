"""The text of the box on lost data, which the page and the brief share."""

from collections.abc import Iterable

from pveforensics.case import schema
from pveforensics.model.wording import count_words, guest_label
from pveforensics.report.impact_table import UNKNOWN, data_loss_cell

_MOST_NAMED_GUESTS = 6


def has_lost_data(row: schema.ImpactRow) -> bool:
    """Return whether a guest lost writes or was rolled back."""
    return data_loss_cell(row) != UNKNOWN


def describe_data_loss(impact: Iterable[schema.ImpactRow]) -> str:
    """Return a sentence for each guest that lost data, or the number of many guests and the worst loss."""
    losses = list(filter(has_lost_data, impact))
    if len(losses) <= _MOST_NAMED_GUESTS:
        return " ".join(map(_describe_loss, losses))
    worst = max(losses, key=lambda row: row.data_age_s or 0)
    return f"{count_words(len({row.guest for row in losses}), 'guest')} lost data. {_describe_loss(worst)}"


def _describe_loss(row: schema.ImpactRow) -> str:
    extent = data_loss_cell(row)
    guest = guest_label(row.guest, row.name)
    if row.newer_data_on:
        return f"{guest} was {extent[0].lower()}{extent[1:]}."
    missing = f"{extent.lower()} of changes" if row.data_age_s else "its last changes"
    if row.newer_data_left_on:
        return f"{guest} lacks {missing}, which exist only on {row.newer_data_left_on}."
    if row.newer_data_possibly_on:
        return (
            f"{guest} lacks {missing}. They are lost unless they can still be saved from {row.newer_data_possibly_on}."
        )
    if row.data_age_s:
        return f"{guest} lost {extent.lower()} of changes."
    return f"{guest} lost an unknown amount of data."
