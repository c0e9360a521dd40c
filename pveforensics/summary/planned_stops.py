"""Words the requested stops of guests on the last day of the logs. The logs show a request, and never a plan."""

from collections.abc import Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.durations import BRIEF_S
from pveforensics.incidents.impact.downtime_rows import row_of_outage
from pveforensics.incidents.length_words import joint_duration
from pveforensics.model import Evidence, GuestOutage, ImpactRow, Phrase, StoryRow
from pveforensics.model.actions import AUTOMATIC_ACTORS, HA, JOBS
from pveforensics.model.incidents import LOSSY, UNPROVEN
from pveforensics.model.wording import count_words, guest_label
from pveforensics.summary.citations import cited
from pveforensics.summary.times import Sentence, TimePhrases
from pveforensics.timebase import DAY, Instant

_PURPOSES = {
    "backup": "it was backed up in stop mode",
    "hibernation": "it was hibernated",
    "migration": "it was migrated",
    "reboot": "it was rebooted",
    "rollback": "it was rolled back to a snapshot",
    "stop": "it was stopped on request",
}
_DEEDS = {"hibernation": "hibernated it", "migration": "migrated it", "reboot": "rebooted it", "stop": "stopped it"}
_DEEDS_OF_STOP_TASKS = {"stop": "hard-stopped it", "shutdown": "shut it down"}
_MOST_ROWS = 8


class PlannedStop(NamedTuple):
    """A stop that was requested and is over."""

    guest: str
    purpose: str
    node: str
    start: Instant
    seconds: float
    duration: str
    evidence: tuple[Evidence, ...]
    may_be_repair: bool
    """Whether it is a stop or a reboot, with which people also treat a fault inside the guest."""


def find_planned_stops(index: CaseIndex) -> list[PlannedStop]:
    """Return the stops of single guests, the longest first."""
    if index.end is None:
        return []
    stops = []
    for outage in index.case.guest_outages:
        purpose = _describe_purpose(outage)
        is_recent = outage.down_from is not None and outage.down_from.us >= index.end.us - DAY
        if not purpose or not outage.planned or not is_recent:
            continue
        row = row_of_outage(index, outage)
        if row.start and row.end and row.duration_s is not None:
            stop = PlannedStop(
                guest=guest_label(row.guest, row.name),
                purpose=purpose,
                node=row.node_before,
                start=row.start,
                seconds=row.duration_s,
                duration=describe_downtime(row),
                evidence=row.evidence[:1],
                may_be_repair=outage.kind_of_stop in ("stop", "reboot") and outage.actor not in AUTOMATIC_ACTORS,
            )
            stops.append(stop)
    return sorted(stops, key=lambda stop: -stop.seconds)


def _describe_purpose(outage: GuestOutage) -> str:
    """Return the clause on why a single guest was stopped, or an empty string for any other downtime."""
    if outage.restore and outage.kind_of_stop == "stop":
        effects = {LOSSY: ", which discarded its newer changes", UNPROVEN: ", which replaced its data"}
        return "it was restored from a backup" + effects.get(outage.restore, "")
    return _name_requester(outage) or _PURPOSES.get(outage.kind_of_stop, "")


def _name_requester(outage: GuestOutage) -> str:
    """Return the account or the job that stopped a guest and how, as a clause, or an empty string if none is known."""
    deed = _DEEDS.get(outage.kind_of_stop)
    if outage.kind_of_stop == "stop":
        deed = _DEEDS_OF_STOP_TASKS.get(outage.interval.fields.get("operation", ""), deed)
    if outage.actor == HA and outage.kind_of_stop == "stop":
        return "HA stopped it on request"
    is_proxmox = outage.actor in AUTOMATIC_ACTORS - JOBS
    return f"{outage.actor} {deed}" if deed and outage.actor and not is_proxmox else ""


def is_script(actor: str) -> bool:
    """Return whether an actor is a job or an API token."""
    return actor in JOBS or "!" in actor


def describe_downtime(row: ImpactRow) -> str:
    """Return the length of a row. An exact one is a minimum, because it omits the shutdown and the boot of the guest."""
    return joint_duration([replace(row, bound="at_least") if row.bound == "exact" else row])


def describe_planned_stops(times: TimePhrases, stops: Sequence[PlannedStop]) -> list[Sentence]:
    """Return the sentence on the longest stop, with and without the remarks that follow it."""
    longest, *others = stops
    is_brief = longest.seconds < BRIEF_S
    state = "briefly down" if is_brief else "down"
    when = times.lasting(longest.start, "" if is_brief else longest.duration)
    statement = (
        cited(f" {longest.guest} was {state}", longest.evidence),
        *when,
        Phrase(f" because {longest.purpose}."),
    )
    explained = (*statement, Phrase(" The reason is not logged.")) if longest.may_be_repair else statement
    lines = [line for stop in others for line in stop.evidence]
    count = cited(f" The logs show {count_words(len(others), 'shorter requested stop')}.", lines)
    verb = "was" if len(others) == 1 else "were"
    short_count = cited(f" {count_words(len(others), 'other stop')} {verb} shorter.", lines)
    if not others:
        return [explained, statement]
    return [(*explained, count), (*explained, short_count), (*statement, short_count), statement]


def list_planned_stops(stops: Sequence[PlannedStop]) -> tuple[StoryRow, ...]:
    """Return the rows of the timeline for the longest stops."""
    rows = []
    for stop in sorted(stops[:_MOST_ROWS], key=lambda stop: stop.start):
        downtime = "briefly down" if stop.seconds < BRIEF_S else f"down for {stop.duration}"
        text = f"{stop.guest} was {downtime} because {stop.purpose}."
        rows.append(StoryRow(stop.start, "", "", text, (stop.node,), evidence=stop.evidence))
    return tuple(rows)
