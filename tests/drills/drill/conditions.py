"""The conditions of real outages, which the seed adds to a scenario."""

from collections.abc import Collection
from random import Random
from typing import Literal

Condition = Literal["chronic", "late", "reboot", "forgotten", "relapse"]

_ODDS: dict[Condition, float] = {"chronic": 0.75, "late": 0.5, "reboot": 0.4, "forgotten": 0.25, "relapse": 0.25}

OF_A_FAULT: tuple[Condition, ...] = ("late", "reboot", "forgotten", "relapse")
OF_A_REPAIR: tuple[Condition, ...] = ("reboot", "forgotten", "relapse")
"""These need a complete repair, or could bring one about."""


def draw_conditions(seed: int, impossible: Collection[Condition] = ()) -> list[Condition]:
    """Return the conditions of a seed. An impossible one does not change the draw of the others."""
    random = Random(f"conditions {seed}")
    drawn = [condition for condition, odds in _ODDS.items() if random.random() < odds]
    return [condition for condition in drawn if condition not in impossible]
