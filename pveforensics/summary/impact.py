"""The sentences on guests, from one table in the order of harm. They see no finding, and choose no time."""

from collections.abc import Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.durations import joint_data_age
from pveforensics.incidents.length_words import describe_length, joint_duration
from pveforensics.incidents.totals import SubjectTotal
from pveforensics.model import ImpactRow
from pveforensics.model.wording import count_words, list_guests, list_nodes

_MOST_NAMES = 3

REASONS_TO_STAY_DOWN = {
    "no_onboot": ("it is not set to start at boot", "they are not set to start at boot"),
    "start_at_boot_failed": ("its start at boot failed", "their start at boot failed"),
    "ha_disarmed": ("HA is disarmed", "HA is disarmed"),
}
"""The reasons that the failure itself does not suggest, for one guest and for several."""
UNPROVEN_EFFECTS = {
    "not_started": ("{} could not be started.", "{} could not be started."),
    "stopped": (
        "{} is stopped, but the logs do not show that this incident stopped it.",
        "{} are stopped, but the logs do not show that this incident stopped them.",
    ),
    "undecided": (
        "{} is stopped, but nothing shows whether it was running before.",
        "{} are stopped, but nothing shows whether they were running before.",
    ),
    "service_down": ("A service in {} failed.", "Services in {} failed."),
    "on_storage": (
        "{} has a disk on the affected storage. Only the guest's own log would show the effect.",
        "{} have disks on the affected storage. Only the guests' own logs would show the effect.",
    ),
    "on_storage_before": (
        "Before it went down, {} was running with a disk on the failed storage. Only its own log would show the effect.",
        "Before they went down, {} were running with disks on the failed storage. Only their own logs would show the effect.",
    ),
    "unknown": (
        "It is unknown whether this incident caused downtime for {}.",
        "It is unknown whether this incident caused downtime for {}.",
    ),
}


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


def qualify_downtime(rows: Sequence[ImpactRow], guests: Sequence[SubjectTotal], *, reboot: str) -> str:
    """Return the words without which a finished downtime would be blamed on the failure, or taken for all of it."""
    if reboot:
        return f" during {reboot}"
    restored = {guest.first.subject for guest in guests if guest.last.end}
    own = [row for row in rows if row.guest in restored]
    return _beyond_plan(own) if own and describe_length(guests) else ""


def group_by_outcome(rows: Sequence[ImpactRow]) -> list[Sequence[ImpactRow]]:
    """Return the rows that share a sentence of `describe_impact`, in its order."""
    groups = group_by_key((_outcome(row), row) for row in rows)
    in_order = [groups[outcome] for outcome in _SENTENCES if outcome in groups]
    # Of the outages that are over and cost no data, the longest matters most, whatever its kind.
    finished = [group for group in in_order if _outcome(group[0]) in _FINISHED]
    longest_first = iter(sorted(finished, key=lambda group: -max(row.affected_s for row in group)))
    return [next(longest_first) if _outcome(group[0]) in _FINISHED else group for group in in_order]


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
        age=joint_data_age(rows),
        reason=_joint_reason(rows),
    )


_SENTENCES = {
    "doubled": ("{guests} ran on two nodes at once.", "{guests} ran on two nodes at once."),
    "old_data": (
        "{guests} was restarted with data that was {age} old.",
        "{guests} were restarted with data that was {age} old.",
    ),
    "lost_changes": ("{guests} lost {age} of changes.", "{guests} lost {age} of changes."),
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
    "was_hung": ("{guests} was unavailable{duration}.", "{guests} were unavailable{duration}."),
    "still_blocked": ("{guests} cannot access its storage.", "{guests} cannot access their storage."),
    "still_unwritable": ("{guests} cannot write new data.", "{guests} cannot write new data."),
    "still_failing": ("{guests} is running on a failing disk.", "{guests} are running on a failing disk."),
    "blocked": ("{guests} could not access its storage.", "{guests} could not access their storage."),
    "unwritable": ("{guests} could not write new data.", "{guests} could not write new data."),
    "failing": ("{guests} was running on a failing disk.", "{guests} were running on a failing disk."),
    "was_unreachable": ("{guests} was unreachable{duration}.", "{guests} were unreachable{duration}."),
    "still_unreachable": ("{guests} is still unreachable.", "{guests} are still unreachable."),
    "unreachable": ("{guests} became unreachable.", "{guests} became unreachable."),
}

_FINISHED = ("was_down", "was_hung", "blocked", "unwritable", "was_unreachable")


def _outcome(row: ImpactRow) -> str:
    """Return the key in `_SENTENCES` that describes a row, or `unknown`, for which there is no sentence."""
    if row.disk_access:
        return f"still_{row.disk_access}" if row.ongoing else row.disk_access
    if row.effect != "down":
        return _outcome_while_running(row)
    if row.end is not None:
        loss = "lost_changes" if row.data_lost_earlier else "old_data"
        return loss if row.data_age_s else "was_down"
    if row.stays_down == "removed":
        return "removed"
    if row.ongoing:
        return "presumably_down" if row.presumed else "still_down"
    if row.stays_down == "stopped_on_request":
        return "stopped"
    if row.recovered_to:
        return "recovered"
    return {"not_logged": "no_restart", "unknown": "unseen"}.get(row.restart, "was_down")


def _outcome_while_running(row: ImpactRow) -> str:
    if row.effect == "unreachable" and row.end is not None:
        return "was_unreachable"
    if row.effect == "unreachable" and row.ongoing:
        return "still_unreachable"
    if row.effect == "hung" and row.end is not None and row.end_bound == "exact":
        return "was_hung"
    return "doubled" if row.restart == "doubled" else row.effect


def _joint_duration(rows: Sequence[ImpactRow]) -> str:
    """Return a phrase such as ` for 81 s` or ` 2 times`, or nothing if no duration is true of all rows."""
    count = sum(row.outage_count for row in rows)
    if count > 1 and len({row.guest for row in rows}) == 1:
        return f" {count} times"
    duration = joint_duration(rows)
    return f" for {duration}{_beyond_plan(rows)}" if duration else ""


def _beyond_plan(rows: Sequence[ImpactRow]) -> str:
    """Return the words that account for a long planned stop, which the duration of each guest leaves out."""
    return " beyond a requested stop" if all(row.omits_planned_stop for row in rows) else ""


def _joint_reason(rows: Sequence[ImpactRow]) -> str:
    """Return why these guests stay down, such as ` because it is not set to start at boot`, if it is true of all."""
    reason = rows[0].stays_down
    if reason not in REASONS_TO_STAY_DOWN or any(row.stays_down != reason for row in rows):
        return ""
    singular, plural = REASONS_TO_STAY_DOWN[reason]
    return f" because {singular if len(rows) == 1 else plural}"


def describe_planned_downtime(rows: Sequence[ImpactRow]) -> str:
    """Return sentences on the guests that were stopped on request, or nothing."""
    sentences = []
    if restarted := [row for row in rows if row.end is not None]:
        duration = joint_duration(restarted)
        sentences.append(f"{_subject(restarted)} down{f' for {duration}' if duration else ''} after a requested stop.")
    if stopped := [row for row in rows if row.end is None]:
        sentences.append(f"{_subject(stopped)} stopped on request, and no restart is logged.")
    return " ".join(sentences)


def _subject(rows: Sequence[ImpactRow]) -> str:
    """Return the guests with the verb that agrees, such as `VM 101 was`."""
    return f"{list_guests((row.guest for row in rows), _MOST_NAMES)} {'was' if len(rows) == 1 else 'were'}"


def describe_unproven_effects(rows: Sequence[ImpactRow]) -> Iterator[str]:
    """Yield sentences on the guests whose rows have no effect. Doubt is left for failures that can stop a guest."""
    unproven = (row for row in rows if not row.has_known_effect and row.observed != "spared")
    by_outcome = group_by_key((_unproven_outcome(row), row.guest) for row in unproven)
    for outcome, (singular, plural) in UNPROVEN_EFFECTS.items():
        if named := by_outcome.get(outcome):
            yield (singular if len(named) == 1 else plural).format(list_guests(named))


def _unproven_outcome(row: ImpactRow) -> str:
    if row.undecided and row.observed == "stopped":
        return "undecided"
    return row.observed if row.observed in UNPROVEN_EFFECTS else "unknown"
