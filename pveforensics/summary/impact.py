"""The sentences that sum up the impact table."""

from collections.abc import Iterator, Sequence

from pveforensics.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.downtime import (
    begins_with_network_loss,
    is_presumably_down,
)
from pveforensics.incidents.durations import bounded_duration, joint_duration
from pveforensics.model import ImpactRow
from pveforensics.wording import list_guests, list_nodes


def describe_impact(index: CaseIndex, rows: Sequence[ImpactRow], most_names: int = 3) -> list[str]:
    """Return a sentence for each known effect, the most serious first."""
    return list(_impact_sentences(index, rows, most_names)) if rows else []


def _impact_sentences(index: CaseIndex, rows: Sequence[ImpactRow], most_names: int) -> Iterator[str]:
    groups = group_by_key((_outcome(index, row), row) for row in rows)
    for outcome, (singular, plural) in _SENTENCES.items():
        if members := groups.get(outcome):
            distinct = {row.guest for row in members}
            guests = list_guests(distinct, most_names)
            pattern = singular if len(distinct) == 1 else plural
            nodes = list_nodes(row.recovered_to for row in members)
            state = "unavailable" if any(begins_with_network_loss(index, row) for row in members) else "down"
            duration, age = _joint_duration(members), _joint_age(members)
            yield pattern.format(guests=guests, nodes=nodes, state=state, duration=duration, age=age)


_SENTENCES = {
    "doubled": ("{guests} ran on two nodes at once.", "{guests} ran on two nodes at once."),
    "old_data": (
        "{guests} was restarted with data that was {age} old.",
        "{guests} were restarted with data that was {age} old.",
    ),
    "still_down": ("{guests} is still down.", "{guests} are still down."),
    "presumably_down": ("{guests} is presumably still down.", "{guests} are presumably still down."),
    "data_lost": ("{guests} lost data.", "{guests} lost data."),
    "no_restart": ("The logs show no restart of {guests}.", "The logs show no restart for {guests}."),
    "unseen": ("It is unknown whether HA restarted {guests}.", "It is unknown whether HA restarted {guests}."),
    "recovered": (
        "HA recovered {guests} to {nodes}; its start is not in the logs.",
        "HA recovered {guests} to {nodes}; their starts are not in the logs.",
    ),
    "was_down": ("{guests} was {state}{duration}.", "{guests} were {state}{duration}."),
    "hung": ("{guests} stopped responding.", "{guests} stopped responding."),
    "unreachable": ("{guests} became unreachable.", "{guests} became unreachable."),
}


def _outcome(index: CaseIndex, row: ImpactRow) -> str:
    """Return the key in `_SENTENCES` that describes a row, or `unknown`, for which there is no sentence."""
    if row.effect != "down":
        return "doubled" if row.restart == "doubled" else row.effect
    if row.end is not None:
        return "old_data" if row.data_age_s else "was_down"
    if row.ongoing:
        return "presumably_down" if is_presumably_down(index, row.guest) else "still_down"
    if row.recovered_to:
        return "recovered"
    return {"not_logged": "no_restart", "unknown": "unseen"}.get(row.restart, "was_down")


def _joint_duration(rows: Sequence[ImpactRow]) -> str:
    """Return a phrase such as ` for 81 s` or ` 2 times`, or nothing if no duration is true of all rows."""
    if len(rows) > 1 and len({row.guest for row in rows}) == 1:
        return f" {len(rows)} times"
    duration = joint_duration(rows)
    return f" for {duration}" if duration else ""


def _joint_age(rows: Sequence[ImpactRow]) -> str:
    """Return the greatest age of the data with which these guests restarted, such as `up to 15 min`."""
    return bounded_duration(max(row.data_age_s or 0 for row in rows), "at_most")
