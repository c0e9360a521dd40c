"""Finds the resource pool and the tags of each guest, by which people tell important guests from the rest."""

import re

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.cluster_config import Configuration
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.model.history import GuestLabels

_MOST_TAGS = 8
_WORDS = LazyPattern(r"(?:[A-Z]{2,5}|[A-Za-z][a-z]{0,14})\d{0,2}(?:[-_.][a-z]{1,15}\d{0,2}){0,2}")
"""Tags are free text, so only those that consist of a few plain words are shown."""


def find_guest_labels(view: TimelineIndex, configuration: Configuration) -> dict[str, GuestLabels]:
    """Return the labels of the guests that have any."""
    rows = (row for dump in view.dumps("guest_states") for row in dump.rows)
    pools = {row["vmid"]: row["pool"] for row in rows if row["pool"]}
    labels = {}
    for guest in configuration.guests.values():
        tags = filter(_WORDS.fullmatch, re.split(r"[;,\s]+", guest.options.get("tags", "")))
        labels[guest.sid] = GuestLabels(pools.get(guest.sid.partition(":")[2], ""), tuple(tags)[:_MOST_TAGS])
    return {guest: own for guest, own in labels.items() if own.pool or own.tags}
