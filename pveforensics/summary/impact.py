"""The sentences that sum up the impact table."""

from collections.abc import Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.durations import bounded_duration, joint_duration
from pveforensics.model import ImpactRow
from pveforensics.model.wording import count_words, list_guests, list_nodes

_MOST_NAMES = 3

REASONS_TO_STAY_DOWN = {
    "no_onboot": ("it is not set to start at boot", "they are not set to start at boot"),
    "start_at_boot_failed": ("its start at boot failed", "their start at boot failed"),
}
"""The reasons that the failure itself does not suggest, for one guest and for several."""


def describe_impact(rows: Sequence[ImpactRow], most_names: int = _MOST_NAMES) -> list[str]:
    """Return a sentence for each known effect, the most serious first."""
    is_lower_bound = any(row.undecided for row in rows)
    sentences = []
    mentioned: set[str] = set()
    for group in group_by_outcome(rows):
        guests = {row.guest for row in group}
        is_counted = len(guests) > most_names
        # After a sentence on other guests, a plain count would be read as the total.
        is_remainder = is_counted and bool(mentioned) and mentioned.isdisjoint(guests)
        subject = count_words(len(guests), "other guest") if is_remainder else list_guests(guests, most_names)
        if is_lower_bound and is_counted and _outcome(group[0]) == "still_down":
            subject = f"At least {subject}"
        sentences.append(_describe_outcome(group, subject))
        mentioned |= guests
    return sentences


def group_by_outcome(rows: Sequence[ImpactRow]) -> list[Sequence[ImpactRow]]:
    """Return the rows that share a sentence of `describe_impact`, in its order."""
    groups = group_by_key((_outcome(row), row) for row in rows)
    return [groups[outcome] for outcome in _SENTENCES if outcome in groups]


def rows_of_worst_effect(rows: Sequence[ImpactRow]) -> Sequence[ImpactRow]:
    """Return the rows that the first sentence of `describe_impact` is about."""
    return next(iter(group_by_outcome(rows)), ())


def describe_backup_coverage(rows: Sequence[ImpactRow]) -> list[str]:
    """Return a sentence on the harmed guests that no backup job covers, if there are any."""
    guests = {row.guest for row in rows if row.lacks_backup_job and row.effect != "unknown"}
    listed = list_guests(guests) if len(guests) <= _MOST_NAMES else f"{len(guests):,} of the affected guests"
    return [f"No backup job covers {listed}."] if guests else []


def _describe_outcome(rows: Sequence[ImpactRow], subject: str) -> str:
    """Return the sentence on rows that have the same outcome. `subject` names or counts their guests."""
    guests = {row.guest for row in rows}
    singular, plural = _SENTENCES[_outcome(rows[0])]
    pattern = singular if len(guests) == 1 else plural
    return pattern.format(
        guests=subject,
        nodes=list_nodes(row.recovered_to for row in rows),
        state="unavailable" if any(row.lost_network_first for row in rows) else "down",
        duration=_joint_duration(rows),
        age=_joint_age(rows),
        reason=_joint_reason(rows),
    )


_SENTENCES = {
    "doubled": ("{guests} ran on two nodes at once.", "{guests} ran on two nodes at once."),
    "old_data": (
        "{guests} was restarted with data that was {age} old.",
        "{guests} were restarted with data that was {age} old.",
    ),
    "still_down": ("{guests} is still down{reason}.", "{guests} are still down{reason}."),
    "presumably_down": ("{guests} is presumably still down.", "{guests} are presumably still down."),
    "data_lost": ("{guests} lost data.", "{guests} lost data."),
    "no_restart": ("The logs show no restart of {guests}.", "The logs show no restart for {guests}."),
    "unseen": ("It is unknown whether HA restarted {guests}.", "It is unknown whether HA restarted {guests}."),
    "recovered": (
        "HA recovered {guests} to {nodes}; its start is not in the logs.",
        "HA recovered {guests} to {nodes}; their starts are not in the logs.",
    ),
    "was_down": ("{guests} was {state}{duration}.", "{guests} were {state}{duration}."),
    "stopped": ("{guests} was stopped on request.", "{guests} were stopped on request."),
    "removed": ("{guests} was removed.", "{guests} were removed."),
    "hung": ("{guests} stopped responding.", "{guests} stopped responding."),
    "still_blocked": ("{guests} cannot access its storage.", "{guests} cannot access their storage."),
    "still_unwritable": ("{guests} cannot write new data.", "{guests} cannot write new data."),
    "still_failing": ("{guests} is running on a failing disk.", "{guests} are running on a failing disk."),
    "blocked": ("{guests} could not access its storage.", "{guests} could not access their storage."),
    "unwritable": ("{guests} could not write new data.", "{guests} could not write new data."),
    "failing": ("{guests} was running on a failing disk.", "{guests} were running on a failing disk."),
    "unreachable": ("{guests} became unreachable.", "{guests} became unreachable."),
}


def _outcome(row: ImpactRow) -> str:
    """Return the key in `_SENTENCES` that describes a row, or `unknown`, for which there is no sentence."""
    if row.disk_access:
        return f"still_{row.disk_access}" if row.ongoing else row.disk_access
    if row.effect != "down":
        return "doubled" if row.restart == "doubled" else row.effect
    if row.end is not None:
        return "old_data" if row.data_age_s else "was_down"
    if row.stays_down == "removed":
        return "removed"
    if row.ongoing:
        return "presumably_down" if row.presumed else "still_down"
    if row.stays_down == "stopped_on_request":
        return "stopped"
    if row.recovered_to:
        return "recovered"
    return {"not_logged": "no_restart", "unknown": "unseen"}.get(row.restart, "was_down")


def _joint_duration(rows: Sequence[ImpactRow]) -> str:
    """Return a phrase such as ` for 81 s` or ` 2 times`, or nothing if no duration is true of all rows."""
    count = sum(row.outage_count for row in rows)
    if count > 1 and len({row.guest for row in rows}) == 1:
        return f" {count} times"
    duration = joint_duration(rows)
    return f" for {duration}" if duration else ""


def _joint_reason(rows: Sequence[ImpactRow]) -> str:
    """Return why these guests stay down, such as ` because it is not set to start at boot`, if it is true of all."""
    reason = rows[0].stays_down
    if reason not in REASONS_TO_STAY_DOWN or any(row.stays_down != reason for row in rows):
        return ""
    singular, plural = REASONS_TO_STAY_DOWN[reason]
    return f" because {singular if len(rows) == 1 else plural}"


def _joint_age(rows: Sequence[ImpactRow]) -> str:
    """Return the greatest age of the data with which these guests restarted, such as `up to 15 min`."""
    return bounded_duration(max(row.data_age_s or 0 for row in rows), "at_most")


def describe_planned_downtime(rows: Sequence[ImpactRow]) -> str:
    """Return sentences on the guests that planned shutdowns stopped, or nothing."""
    sentences = []
    if restarted := [row for row in rows if row.end is not None]:
        duration = joint_duration(restarted)
        sentences.append(f"{_subject(restarted)} down{f' for {duration}' if duration else ''} as planned.")
    if stopped := [row for row in rows if row.end is None]:
        sentences.append(f"{_subject(stopped)} stopped as planned, and no restart is logged.")
    return " ".join(sentences)


def _subject(rows: Sequence[ImpactRow]) -> str:
    """Return the guests with the verb that agrees, such as `VM 101 was`."""
    return f"{list_guests((row.guest for row in rows), _MOST_NAMES)} {'was' if len(rows) == 1 else 'were'}"
