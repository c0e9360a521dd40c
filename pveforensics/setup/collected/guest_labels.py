"""Finds the resource pool and the tags of each guest, by which people tell important guests from the rest."""

import re
from collections import Counter

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.history import GuestLabels
from pveforensics.setup.collected.configuration import Configuration

_MOST_TAGS = 8
_WORDS = LazyPattern(r"(?:[A-Z]{2,5}|[A-Za-z][a-z]{0,14})\d{0,2}(?:[-_.][a-z]{1,15}\d{0,2}){0,2}")
"""Tags are free text, so one is shown only if it consists of a few plain words, and several guests have it."""


def find_guest_labels(view: TimelineIndex, configuration: Configuration) -> dict[str, GuestLabels]:
    """Return the labels of the guests that have any."""
    rows = (row for dump in view.dumps("guest_states") for row in dump.rows)
    pools = {row["vmid"]: row["pool"] for row in rows if row["pool"]}
    tags = {guest.sid: _plain_tags(guest.options.get("tags", "")) for guest in configuration.guests.values()}
    uses = Counter(tag for own in tags.values() for tag in own)
    labels = {}
    for guest, own in tags.items():
        pool = pools.get(guest.partition(":")[2], "")
        shared = tuple(tag for tag in own if uses[tag] > 1)
        if pool or shared:
            labels[guest] = GuestLabels(pool, shared[:_MOST_TAGS])
    return labels


def _plain_tags(option: str) -> list[str]:
    return list(dict.fromkeys(filter(_WORDS.fullmatch, re.split(r"[;,\s]+", option))))
