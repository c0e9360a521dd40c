"""A batch file, which lists the episodes to record."""

from collections.abc import Iterator
from pathlib import Path
from typing import Annotated

import msgspec

from .conditions import OF_A_REPAIR, Condition, draw_conditions
from .errors import DrillError
from .needs import MANUAL_GUESTS
from .other_outages import OTHER_OUTAGES, OtherKind
from .scenarios import SCENARIOS
from .settings import LabSettings, read_toml
from .site import Site, read_site
from .truth import HEALTHY

_LATE_RESPONSE_S = 1800

Seconds = Annotated[int, msgspec.Meta(ge=0)]
Hours = Annotated[int, msgspec.Meta(ge=0)]


class BatchEntry(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """One episode in the file. `recorder` and `firewall` turn those on."""

    scenario: str
    base: str
    seed: int
    older_outage: OtherKind | bool = False
    """What fails before the fault, for an unrelated reason. `true` means a VM."""
    recorder: bool = False
    firewall: bool = False
    newer_outage: OtherKind | None = None
    """What fails after the repair, for an unrelated reason."""
    apart_h: Hours = 0
    """The time lapse between the fault and an unrelated outage. It is a part of `history_h` or `later_h`."""
    later_h: Hours = 0
    """The time lapse between the repair and the last collection, which people interrupt with chores."""
    unrepaired: bool = False
    """The last bundle is collected after the false starts, and no repair follows."""
    plain: bool = False
    """The last bundle has only what an administrator gathers without `collect`."""
    current_boot: bool = False
    """A plain bundle has the output of `journalctl -b` instead of the complete journal."""
    group: str | None = None
    """Why the episode is in the batch, for figures by group."""

    @property
    def older_kind(self) -> OtherKind | None:
        """The kind of the older outage, if there is one."""
        return "vm" if self.older_outage is True else self.older_outage or None


class BatchFile(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The content of the file. Its `recorder` applies to all episodes."""

    episodes: list[BatchEntry]
    recorder: bool = False
    late_response_s: Annotated[int, msgspec.Meta(gt=0)] = _LATE_RESPONSE_S
    baseline_s: Seconds = 0
    """The least time from when the base is up until the fault."""
    outage_s: Seconds = 0
    """The least time from the fault until somebody responds."""
    aftermath_s: Seconds = 0
    """The least time from the recovery until the last collection."""
    collect_during: bool = True
    history_h: Hours = 0
    """How long the base has been running before the episode."""
    conditions: bool = True
    """Whether the seeds add conditions to the scenarios."""
    busy: bool = True
    """Whether monitoring, chores and harmless edits surround the fault."""


class Assignment(msgspec.Struct, frozen=True):
    """An episode to record. Its name is also that of its directory."""

    name: str
    entry: BatchEntry
    recorder: bool
    collects_during: bool
    late_response_s: int = _LATE_RESPONSE_S
    baseline_s: int = 0
    outage_s: int = 0
    aftermath_s: int = 0
    history_h: int = 0
    has_conditions: bool = True
    is_busy: bool = True

    @property
    def conditions(self) -> list[Condition]:
        """What the seed adds to the scenario."""
        if not self.has_conditions:
            return []
        impossible = SCENARIOS[self.entry.scenario].without
        if self.entry.unrepaired:
            impossible += OF_A_REPAIR
        return draw_conditions(self.entry.seed, impossible)

    @property
    def behind_h(self) -> int:
        """The sum of all time lapses."""
        return self.history_h + self.entry.later_h

    @property
    def has_earlier_day(self) -> bool:
        """Whether something must be set up days before the fault."""
        return self.entry.firewall or "chronic" in self.conditions


def read_batch(path: Path) -> list[Assignment]:
    """Return the episodes of a batch. At most every second one has a collection during the fault."""
    batch = read_toml(path, BatchFile)
    if unknown := {entry.scenario for entry in batch.episodes} - SCENARIOS.keys():
        raise DrillError(f"{path} names scenarios that do not exist: {', '.join(sorted(unknown))}.")
    return [
        Assignment(
            f"{number:02}-{entry.scenario}",
            entry,
            batch.recorder or entry.recorder,
            collects_during=batch.collect_during and number % 2 == 0,
            late_response_s=batch.late_response_s,
            baseline_s=batch.baseline_s,
            outage_s=batch.outage_s,
            aftermath_s=batch.aftermath_s,
            history_h=batch.history_h,
            has_conditions=batch.conditions,
            is_busy=batch.busy,
        )
        for number, entry in enumerate(batch.episodes, 1)
    ]


def require_playable(assignments: list[Assignment], settings: LabSettings) -> None:
    """Raise DrillError with everything that keeps an episode from running on its base."""
    obstacles = [
        f"{assignment.name}: {obstacle}"
        for assignment in assignments
        for obstacle in find_obstacles(assignment, read_site(settings, assignment.entry.base))
    ]
    if any(assignment.behind_h for assignment in assignments) and "{hours}" not in settings.commands.age:
        obstacles.append("A time lapse needs the command `age`, with {hours}, in the settings of the lab.")
    if obstacles:
        raise DrillError("\n".join(obstacles))


def find_obstacles(assignment: Assignment, site: Site) -> list[str]:
    """Return why an episode cannot run on a base."""
    entry = assignment.entry
    scenario = SCENARIOS[entry.scenario]
    if contradictions := list(_find_contradictions(assignment)):
        return contradictions
    if scenario.kind == HEALTHY and site.past_failures:
        return [f"The base {entry.base} has had a failure, which would rightly lead the report."]
    others = [OTHER_OUTAGES[kind] for kind in (entry.older_kind, entry.newer_outage) if kind]
    if scenario.kind == HEALTHY and (others or entry.unrepaired):
        return ["An episode with an unrelated or unrepaired outage is not healthy."]
    needs = (*scenario.needs, *(need for other in others for need in other.needs))
    if "forgotten" in assignment.conditions:
        needs += (MANUAL_GUESTS,)
    return [f"It needs {need.text}, unlike the base {entry.base}." for need in needs if not need.is_met(site)]


def _find_contradictions(assignment: Assignment) -> Iterator[str]:
    entry = assignment.entry
    if entry.current_boot and not entry.plain:
        yield "`current_boot` needs `plain`."
    if entry.older_kind and entry.apart_h > assignment.history_h:
        yield "`apart_h` puts the older outage before the boot."
    if entry.newer_outage and entry.apart_h > entry.later_h:
        yield "`apart_h` puts the newer outage after the collection."
