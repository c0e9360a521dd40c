"""Finds the guest that the user means by an ID or a name."""

import re
from collections.abc import Mapping
from difflib import get_close_matches

from pveforensics.errors import UsageError
from pveforensics.model import Case, join_names
from pveforensics.model.wording import sort_names
from pveforensics.summary.one_guest.mentions import number_of, numbers_in_event

_ID = re.compile(r"(?:(vm|ct)[: ]?)?([0-9]+)")
_GUEST = re.compile(r"(?:vm|ct):[0-9]+")
_MOST_SUGGESTIONS = 5


def find_guest(case: Case, given: str) -> str:
    """Return the ID, such as `vm:105`, of the guest that `given` names. Raises UsageError unless there is just one."""
    names = _known_guests(case)
    wanted = given.strip().lower()
    matches = _guests_with_id(wanted, names)
    matches = matches or [guest for guest, name in names.items() if name and name.lower() == wanted]
    if not matches:
        raise UsageError(f"--guest {given}: The bundle shows no guest with this ID or name. {_suggest(wanted, names)}")
    if len(matches) > 1:
        guests = join_names(matches, None)
        raise UsageError(f"--guest {given}: This matches more than one guest ({guests}). Specify one of these IDs.")
    return matches[0]


def _known_guests(case: Case) -> dict[str, str]:
    """Return the name of every guest that the bundle shows, by ID. The name is empty if it is unknown."""
    history = case.history
    subjects = (each.subject for each in history.intervals if each.subject.startswith("guest:"))
    guests = {subject.removeprefix("guest:").partition("@")[0] for subject in subjects}
    guests.update(history.guest_nodes, history.guest_names, *(finding.guests for finding in case.findings))
    guests = set(filter(_GUEST.fullmatch, guests))
    only_logged = set().union(*map(numbers_in_event, case.events)) - set(map(number_of, guests))
    guests.update(f"{'ct' if number in history.containers else 'vm'}:{number}" for number in only_logged)
    return {guest: history.guest_names.get(guest, "") for guest in sort_names(guests)}


def _guests_with_id(wanted: str, names: Mapping[str, str]) -> list[str]:
    """Return the guests that `105` or `vm:105` stands for."""
    match = _ID.fullmatch(wanted)
    if match is None:
        return []
    types = [match[1]] if match[1] else ["ct", "vm"]
    return [guest for each in types if (guest := f"{each}:{match[2]}") in names]


def _suggest(wanted: str, names: Mapping[str, str]) -> str:
    """Return a sentence with the guests whose name or number is nearest, or else with the first few."""
    if not names:
        return "It shows no guests at all."
    if match := _ID.fullmatch(wanted):
        wanted = match[2]
    keys = {guest: number_of(guest) if match else name.lower() for guest, name in names.items()}
    nearest = get_close_matches(wanted, set(keys.values()) - {""}, _MOST_SUGGESTIONS)
    labels = {guest: f"{guest} ({name})" if name else guest for guest, name in names.items()}
    if near := [labels[guest] for key in nearest for guest in names if keys[guest] == key]:
        return f"Did you mean {' or '.join(near[:_MOST_SUGGESTIONS])}?"
    return f"It shows {join_names(list(labels.values()), _MOST_SUGGESTIONS + 1)}."
