"""The totals of a guest's downtime over a period."""

from msgspec import Struct

from pveforensics.timebase import Instant


class SummedDowntime(Struct, frozen=True, gc=False):
    """The number of periods and their total length, which is None if that of any is unknown."""

    count: int = 0
    duration_s: float | None = 0.0
    bound: str = "exact"


class GuestAvailability(Struct, frozen=True, gc=False):
    """The downtime of one guest from `start` to `end`, of which its nodes' logs and its downtimes cover `covered_s`.

    `availability` is the share of that time in which it can have been available at most, or None if that is unknown.
    `availability_without_requested` counts only unplanned downtime. Each `_min` is the lower limit.
    """

    guest: str
    name: str = ""
    unplanned: SummedDowntime = SummedDowntime()
    requested: SummedDowntime = SummedDowntime()
    start: Instant | None = None
    end: Instant | None = None
    covered_s: float = 0.0
    availability: float | None = None
    availability_min: float = 0.0
    availability_without_requested: float | None = None
    availability_without_requested_min: float = 0.0
    is_removed: bool = False
