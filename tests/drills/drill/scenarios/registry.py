"""The decorator that adds a function to the catalog."""

from collections.abc import Callable
from typing import NamedTuple

from drill.conditions import OF_A_FAULT, Condition
from drill.episode import Episode
from drill.needs import Need
from drill.truth import HEALTHY

Play = Callable[[Episode], None]


class DrillScenario(NamedTuple):
    """A fault with its repair, or a healthy period. `account` is the public report on which it is based."""

    kind: str
    needs: tuple[Need, ...]
    play: Play
    account: str | None
    without: tuple[Condition, ...]
    """The conditions that it cannot have, such as the relapse of something that cannot be undone."""


SCENARIOS: dict[str, DrillScenario] = {}


def scenario(*needs: Need, account: str | None = None, without: tuple[Condition, ...] = ()) -> Callable[[Play], Play]:
    """Register a function under its name with hyphens. It can run on every base that meets the needs."""

    def register(play: Play) -> Play:
        kind = play.__module__.rpartition(".")[2].replace("_", "-")
        impossible = OF_A_FAULT if kind == HEALTHY else without
        SCENARIOS[play.__name__.replace("_", "-")] = DrillScenario(kind, needs, play, account, impossible)
        return play

    return register
