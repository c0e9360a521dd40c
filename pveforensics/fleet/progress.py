"""Counts the finished work of a run, and estimates the rest."""

import time
from collections.abc import Callable, Sequence

from msgspec import Struct

_LEAST_SAMPLES = 5


class RunProgress(Struct, frozen=True):
    """The state of one step of a run. `remaining_s` is the shortest and longest estimate, once there is one."""

    step: str
    done: int
    total: int
    remaining_s: tuple[float, float] | None = None


ShowProgress = Callable[[RunProgress], None]


class ProgressMeter:
    """Measures one step whose tasks have the given sizes.

    The time of a small bundle hardly depends on its size, whereas that of a large one is proportional to it. The
    estimate therefore is a range between the two. The first task is not measured, since it includes the start-up.
    """

    def __init__(
        self, step: str, sizes: Sequence[int], show: ShowProgress, clock: Callable[[], float] = time.monotonic
    ) -> None:
        self._step = step
        self._show = show
        self._clock = clock
        self._total = len(sizes)
        self._done = 0
        self._remaining_bytes = sum(sizes)
        self._measured_bytes = 0
        self._measured_from = 0.0
        if sizes:
            show(RunProgress(step, 0, self._total))

    def advance(self, size: int) -> None:
        """Count a finished task and show the progress."""
        if self._done:
            self._measured_bytes += size
        else:
            self._measured_from = self._clock()
        self._done += 1
        self._remaining_bytes -= size
        self._show(RunProgress(self._step, self._done, self._total, self._estimate()))

    def _estimate(self) -> tuple[float, float] | None:
        samples = self._done - 1
        if samples < _LEAST_SAMPLES or self._done == self._total:
            return None
        elapsed_s = self._clock() - self._measured_from
        by_count = elapsed_s * (self._total - self._done) / samples
        by_size = elapsed_s * self._remaining_bytes / self._measured_bytes if self._measured_bytes else by_count
        return min(by_count, by_size), max(by_count, by_size)
