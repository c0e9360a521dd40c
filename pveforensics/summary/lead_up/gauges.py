"""The quantities that a lead-up can show, and how each one behaved before a failure."""

import enum
from collections.abc import Sequence
from statistics import median
from typing import NamedTuple

from pveforensics.metrics.node_load import memory_usage
from pveforensics.metrics.samples import RATES, MetricSample, Quantity

_FEWEST_USUAL_VALUES = 6
_RECENT_S = 600
_JUMP_S = 60
_JUMP_SHARE = 0.7
SIZES = (Quantity.MEMORY_USED, Quantity.SWAP_USED, Quantity.DISK_USED)


class Gauge(NamedTuple):
    """A quantity with its name in a sentence and in a legend. `high` and `step` are the level and change that matter."""

    quantity: Quantity
    name: str
    label: str
    high: float
    step: float

    def read(self, sample: MetricSample) -> float | None:
        """Return a percentage or a rate."""
        if self.quantity is Quantity.MEMORY_USED:
            return memory_usage(sample.values)
        return sample.percent(self.quantity) if self.quantity in SIZES else sample.values.get(self.quantity)

    def format(self, value: float) -> str:
        """Return `61 %` or `110 MB/s`."""
        return f"{value / 1e6:,.0f} MB/s" if self.quantity in RATES else f"{value:.0f} %"


CPU = Gauge(Quantity.CPU, "CPU usage", "CPU", 80, 25)
IO_WAIT = Gauge(Quantity.IO_WAIT, "I/O wait", "I/O wait", 20, 10)
MEMORY = Gauge(Quantity.MEMORY_USED, "memory usage", "Memory", 90, 10)
STORAGE = Gauge(Quantity.DISK_USED, "usage", "Used", 90, 5)
ROOT = Gauge(Quantity.DISK_USED, "root file system usage", "Used", 90, 5)

NODE_CHARTS = {
    "Memory": (MEMORY, Gauge(Quantity.SWAP_USED, "swap usage", "Swap", 80, 10)),
    "CPU": (CPU, IO_WAIT),
    "Network traffic": (
        Gauge(Quantity.NET_IN, "incoming traffic", "In", 80e6, 50e6),
        Gauge(Quantity.NET_OUT, "outgoing traffic", "Out", 80e6, 50e6),
    ),
    "Pressure": (
        Gauge(Quantity.IO_PRESSURE, "I/O pressure", "I/O", 30, 15),
        Gauge(Quantity.MEMORY_PRESSURE, "memory pressure", "Memory", 20, 10),
        Gauge(Quantity.CPU_PRESSURE, "CPU pressure", "CPU", 40, 20),
    ),
    "Root file system": (ROOT,),
}


class GaugeValue(NamedTuple):
    """The value of a gauge in one sample."""

    value: float
    sample: MetricSample


class Behavior(enum.IntEnum):
    """What a gauge did before a failure, the most notable first."""

    ROSE = enum.auto()
    HIGH = enum.auto()
    PEAKED = enum.auto()
    ALWAYS_HIGH = enum.auto()
    UNREMARKABLE = enum.auto()


class GaugeCourse(NamedTuple):
    """The values of a gauge: all that are drawn, and those before the failure, of which there is at least one."""

    gauge: Gauge
    drawn: Sequence[GaugeValue]
    before: Sequence[GaugeValue]
    usual: float | None

    @property
    def last(self) -> GaugeValue:
        """The last value before the failure."""
        return self.before[-1]

    @property
    def base(self) -> GaugeValue:
        """The last value before a rise began, or before a final jump that makes up most of it."""
        values = sorted(point.value for point in self.before)
        # Load fluctuates, and pvestatd's first sample has 0 % CPU, so its lowest quarter is no level to rise from.
        floor = values[0 if self.gauge.quantity in SIZES else len(values) // 4]
        # Averages spread a jump over two of their periods.
        jump_s = 2 * _JUMP_S if self.last.sample.is_average else _JUMP_S
        before_jump = min(point.value for point in self._latest(jump_s))
        if self.last.value - before_jump >= _JUMP_SHARE * (self.last.value - floor):
            floor = max(floor, before_jump)
        limit = floor + self.gauge.step / 10
        return next(point for point in reversed(self.before) if point.value <= limit)

    @property
    def peak(self) -> GaugeValue:
        """The highest value of the last ten minutes."""
        return max(self._latest(_RECENT_S), key=lambda point: point.value)

    def _latest(self, seconds: float) -> list[GaugeValue]:
        """Return the values of the last seconds, the newest first."""
        end = self.last.sample.at
        return [point for point in reversed(self.before) if end.seconds_since(point.sample.at) <= seconds]

    @property
    def behavior(self) -> Behavior:
        """What the gauge did. A level that is usual for the subject is no rise, even after a dip."""
        last = self.last.value
        if last < self.gauge.high:
            peak = self.peak.value
            has_peaked = peak >= self.gauge.high and not self.is_usual(peak)
            return Behavior.PEAKED if has_peaked else Behavior.UNREMARKABLE
        if self.is_usual(last):
            # The speed of the link is unknown, so traffic is high only by comparison.
            return Behavior.UNREMARKABLE if self.gauge.quantity in RATES else Behavior.ALWAYS_HIGH
        return Behavior.ROSE if last - self.base.value >= self.gauge.step else Behavior.HIGH

    @property
    def is_notable(self) -> bool:
        """Whether the gauge rose, peaked or was clearly above its usual value. A high value alone may be normal."""
        if self.behavior is Behavior.HIGH:
            return self.usual is not None and self.last.value > self.usual
        return self.behavior in (Behavior.ROSE, Behavior.PEAKED)

    @property
    def is_steady(self) -> bool:
        """Whether most values before the failure are close to the last one."""
        close = [point for point in self.before if abs(point.value - self.last.value) < self.gauge.step]
        return 2 * len(close) > len(self.before)

    def is_usual(self, value: float) -> bool:
        """Return whether the usual value is known, and this one is close to it."""
        return self.usual is not None and abs(value - self.usual) < self.gauge.step


def read_gauge(gauge: Gauge, samples: Sequence[MetricSample]) -> list[GaugeValue]:
    """Return the known values of a gauge."""
    return [GaugeValue(value, sample) for sample in samples if (value := gauge.read(sample)) is not None]


def usual_value(gauge: Gauge, earlier: Sequence[MetricSample]) -> float | None:
    """Return the median of earlier averages, or None if there are too few."""
    values = [point.value for point in read_gauge(gauge, earlier)]
    return median(values) if len(values) >= _FEWEST_USUAL_VALUES else None
