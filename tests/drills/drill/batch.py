"""A batch file, which lists the episodes to record."""

from pathlib import Path

import msgspec

from .errors import DrillError
from .preludes import PRELUDES
from .scenarios import SCENARIOS
from .settings import LabSettings, read_toml
from .site import Site, read_site
from .truth import HEALTHY


class BatchEntry(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """One episode in the file. With `recorder`, it turns the flight recorder on."""

    scenario: str
    base: str
    seed: int
    prelude: str | None = None
    recorder: bool = False


class BatchFile(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The content of the file. Its `recorder` applies to all episodes."""

    episodes: list[BatchEntry]
    recorder: bool = False


class Assignment(msgspec.Struct, frozen=True):
    """An episode to record. Its name is also that of its directory."""

    name: str
    entry: BatchEntry
    recorder: bool
    collects_during: bool


def read_batch(path: Path) -> list[Assignment]:
    """Return the episodes of a batch. Every second one has no collection during the fault."""
    batch = read_toml(path, BatchFile)
    return [
        Assignment(
            f"{number:02}-{entry.scenario}", entry, batch.recorder or entry.recorder, collects_during=number % 2 == 0
        )
        for number, entry in enumerate(batch.episodes, 1)
    ]


def require_playable(assignments: list[Assignment], settings: LabSettings) -> None:
    """Raise DrillError with everything that keeps an episode from running on its base."""
    obstacles = [
        f"{assignment.name}: {obstacle}"
        for assignment in assignments
        for obstacle in find_obstacles(assignment.entry, read_site(settings, assignment.entry.base))
    ]
    if obstacles:
        raise DrillError("\n".join(obstacles))


def find_obstacles(entry: BatchEntry, site: Site) -> list[str]:
    """Return why an episode cannot run on a base."""
    scenario = SCENARIOS.get(entry.scenario)
    if scenario is None:
        return [f"There is no scenario {entry.scenario}."]
    has_failure = bool(site.chronic) or not all(outage.planned for outage in site.past_outages)
    if scenario.kind == HEALTHY and has_failure:
        return [f"The base {entry.base} has had a failure, which would rightly lead the report."]
    needs = scenario.needs
    if entry.prelude is not None:
        if entry.prelude not in PRELUDES:
            return [f"There is no prelude {entry.prelude}."]
        if scenario.kind == HEALTHY:
            return ["An episode with a prelude is not healthy."]
        needs += PRELUDES[entry.prelude].needs
    return [f"It needs {need.text}, unlike the base {entry.base}." for need in needs if not need.is_met(site)]
