"""Converts the real time, in which the runner and the probe work, to the time on the nodes."""

from dataclasses import dataclass, field
from typing import NamedTuple

HOUR_S = 3600


class TimeLapse(NamedTuple):
    """A period of real time in which the clocks of the nodes gained some hours."""

    start: float
    end: float
    hours: int

    def gain_at(self, at: float) -> float:
        """Return the seconds gained by a time. The lab does not report its jumps, so they are spread evenly."""
        if at <= self.start:
            return 0
        if at >= self.end:
            return self.hours * HOUR_S
        return self.hours * HOUR_S * (at - self.start) / (self.end - self.start)


@dataclass
class NodeClock:
    """The clocks were set `behind_h` hours back at the real time `set_at`, and catch up in time lapses."""

    set_at: float = 0
    behind_h: int = 0
    lapses: list[TimeLapse] = field(default_factory=list)

    def on_nodes(self, at: float) -> float:
        """Return what the nodes showed at a real time. Earlier times are from the base, and already those of its nodes."""
        if at < self.set_at:
            return at
        return at - self.behind_h * HOUR_S + sum(lapse.gain_at(at) for lapse in self.lapses)

    def is_in_lapse(self, at: float) -> bool:
        """Return whether the time on the nodes is only an estimate."""
        return any(lapse.start < at < lapse.end for lapse in self.lapses)
