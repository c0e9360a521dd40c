"""An outage as the administrator states it with `--outage`, and what the bundle says to that."""

from msgspec import Struct

from pveforensics.model.evidence import Evidence, Interval
from pveforensics.timebase import HOUR, MINUTE, Instant

LATE_US = 15 * MINUTE
"""People notice and report an outage up to this long after it began or ended."""
EARLY_US = HOUR
"""People who guess when an outage began are up to this much too early."""
OVERNIGHT_US = 12 * HOUR
"""An outage of the night is reported up to this long after it began or ended."""

_KINDS_OF_NODES = ("node", "quorum", "qdevice", "web")
SERVICES_OF_WEB_INTERFACE = ("pveproxy", "pvedaemon", "pve-cluster")


class TrafficFall(Struct, frozen=True):
    """A period in which a guest sent far less than its `usual_rate` in bytes per second. It proves no outage."""

    start: Instant
    end: Instant | None
    usual_rate: float
    evidence: tuple[Evidence, ...] = ()
    has_edges_of_ticket: bool = True
    """Whether it began and ended close to the stated times. Many falls merely overlap a ticket."""


class Ticket(Struct, frozen=True):
    """What was out, written like the subject of a row, and the rough times. Its `@node` is optional."""

    subject: str
    start: Instant | None = None
    end: Instant | None = None
    fall: TrafficFall | None = None
    """The fall of its guest's traffic at that time."""
    defect: Interval | None = None
    """A defect of its guest at that time, which would be a mere risk without the ticket."""
    day_end: Instant | None = None
    """The end of the day if only a date was given for its start, which then stands for any time of that day."""

    @property
    def dating_fall(self) -> TrafficFall | None:
        """The fall of traffic that dates it better than its own times do."""
        return self.fall if self.fall and self.fall.has_edges_of_ticket else None

    @property
    def is_only_day(self) -> bool:
        """Whether it states nothing but a date."""
        return self.day_end is not None and not self.has_length

    @property
    def has_length(self) -> bool:
        """Whether it says how long the outage lasted, which the same date for both ends does not."""
        return self.end is not None and (self.day_end is None or self.day_end < self.end)

    def may_mean(self, start: Instant | None, end: Instant | None) -> bool:
        """Return whether it can be about a period. Without a start of its own, it is about one that lasts."""
        if self.start is None:
            return end is None
        is_too_late = end is not None and end.us + LATE_US < self.start.us
        last_start = self.end or self.day_end or Instant(self.start.us + EARLY_US)
        return not is_too_late and not (start and last_start.us < start.us)

    def is_unrelated_to_service(self, start: Instant | None, end: Instant | None) -> bool:
        """Return whether a service inside its guest had failed long before, and did not recover with the ticket.

        The guest was then of use without that service.
        """
        if self.start is None or start is None or (end is not None and end < self.start):
            return False
        if self.end is not None and self.has_length:
            is_back_with_ticket = end is not None and end.us <= self.end.us + LATE_US
            return not is_back_with_ticket and self.start.us - start.us > EARLY_US
        is_back_with_ticket = end is not None and end.us <= (self.day_end or self.start).us + OVERNIGHT_US
        return not is_back_with_ticket and self.start.us - start.us > OVERNIGHT_US

    @property
    def kind(self) -> str:
        """The kind of its subject, such as `vm`, `web` or `storage`."""
        return self.subject.partition(":")[0]

    @property
    def guest(self) -> str:
        """The guest that was out, or an empty string."""
        return self.subject if self.kind in ("vm", "ct") else ""

    @property
    def name(self) -> str:
        """Its subject without the kind and the node."""
        return self.subject.partition(":")[2].rsplit("@", 1)[0]

    @property
    def node(self) -> str:
        """The node that its subject names, or an empty string."""
        if self.kind in _KINDS_OF_NODES:
            return self.name
        if self.subject.startswith("backup:node:"):
            return self.name.removeprefix("node:")
        return self.subject.rpartition("@")[2] if "@" in self.subject else ""

    def is_about(self, subject: str) -> bool:
        """Return whether a row with this subject shows what was reported. Users take a daemon and its page as one."""
        if subject == self.subject or (not self.node and subject.rpartition("@")[0] == self.subject):
            return True
        if self.kind == "web":
            return subject in (f"service:{unit}@{self.node}" for unit in SERVICES_OF_WEB_INTERFACE)
        return self.kind == "node" and subject == f"quorum:{self.node}"


class TicketOutcome(Struct, frozen=True):
    """A ticket with its times as stated, whether measured rows confirm it, and the incident that answers it."""

    subject: str
    start: Instant | None = None
    end: Instant | None = None
    confirmed: bool = False
    incident: str | None = None
