"""The text of the alert on lost data."""

from collections.abc import Hashable, Sequence

from pveforensics.case import schema
from pveforensics.common.grouping import group_by_key
from pveforensics.model.wording import count_words, guest_label
from pveforensics.report.impact_table import data_loss_cell, lower_first

_MOST_NAMED_GUESTS = 6


def describe_data_loss(losses: Sequence[schema.ImpactRow], downtimes: Sequence[schema.DowntimeRow]) -> str:
    """Return a sentence for each guest that lost data, or the number of many guests and the worst loss."""
    # A report about one guest has a row for each of its outages.
    distinct = [_worst_of(alike) for alike in group_by_key((_kind_of_loss(row), row) for row in losses).values()]
    guests = {row.guest for row in distinct}
    if len(guests) <= _MOST_NAMED_GUESTS:
        return " ".join(_describe_loss(row, downtimes) for row in distinct)
    return f"{count_words(len(guests), 'guest')} lost data. {_describe_loss(_worst_of(distinct), downtimes)}"


def _worst_of(losses: Sequence[schema.ImpactRow]) -> schema.ImpactRow:
    return max(losses, key=lambda row: row.data_age_s or 0)


def _kind_of_loss(row: schema.ImpactRow) -> Hashable:
    """Return a key that is equal for the losses of one guest in one incident that differ only in their size."""
    newer_data = row.newer_data_on, row.newer_data_left_on, row.newer_data_possibly_on
    return row.guest, row.incident, newer_data, bool(row.data_age_s), row.lost_by_restore


def _describe_loss(row: schema.ImpactRow, downtimes: Sequence[schema.DowntimeRow]) -> str:
    extent = lower_first(data_loss_cell(row))
    guest = guest_label(row.guest, row.name)
    if row.newer_data_on:
        return f"{guest} was {extent}."
    if row.lost_by_restore and not row.data_age_s:
        return f"{guest} was restored from a backup, and lost its changes since that backup."
    missing = f"{extent} of changes" if row.data_age_s else "its last changes"
    if row.newer_data_left_on:
        return f"{guest} lacks {missing}, which exist only on {row.newer_data_left_on}."
    if row.newer_data_possibly_on:
        return (
            f"{guest} lacks {missing}. They are lost unless they can still be saved from {row.newer_data_possibly_on}."
        )
    # The row is that of the longest of several losses.
    own = (down for down in downtimes if (down.guest, down.incident) == (row.guest, row.incident))
    rollbacks = [down for down in own if down.data_age_s]
    if len(rollbacks) > 1:
        return f"{guest} was rolled back {len(rollbacks)} times, and lost {missing} each time."
    if row.lost_by_failover and not row.data_age_s:
        return f"{guest} was started from a replica, so any writes after the last sync are missing."
    return f"{guest} lost {missing}." if row.data_age_s else f"Some data of {guest} is missing or damaged."
