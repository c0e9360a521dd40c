"""Finds the guest that the user names by its ID, its number or its name."""

from collections.abc import Mapping

from pveforensics.errors import UsageError
from pveforensics.history.guests.lookup import (
    MOST_SUGGESTIONS,
    find_similar_guests,
    label_choice,
    list_known_guests,
    match_guests,
)
from pveforensics.model import (
    Case,
    join_names,
)


def find_guest(case: Case, given: str) -> str:
    """Return the ID, such as `vm:105`, of the guest that `given` names. Raises UsageError unless there is just one."""
    names = list_known_guests(case.history, case.events, (guest for each in case.findings for guest in each.guests))
    matches = match_guests(given, names)
    if not matches:
        raise UsageError(f"--guest {given}: The bundle shows no guest with this ID or name. {_suggest(given, names)}")
    if len(matches) > 1:
        guests = join_names(matches, None)
        raise UsageError(f"--guest {given}: This matches more than one guest ({guests}). Specify one of these IDs.")
    return matches[0]


def _suggest(given: str, names: Mapping[str, str]) -> str:
    """Return a sentence with the guests whose name or number is nearest, or else with the first few."""
    if not names:
        return "It shows no guests at all."
    if near := find_similar_guests(given, names):
        return f"Did you mean {' or '.join(label_choice(guest, names) for guest in near)}?"
    return f"It shows {join_names([label_choice(guest, names) for guest in names], MOST_SUGGESTIONS + 1)}."
