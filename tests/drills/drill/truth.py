"""The format of truth.json: what was done in an episode, and what did not work.

Times are those of the nodes: seconds since the epoch in memory, and whole seconds in UTC in the file.
"""

import json
import math
from collections.abc import Callable
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, Literal, TypeVar

import msgspec

from .errors import DrillError

TRUTH_FILE = "truth.json"
HEALTHY = "healthy"

Role = Literal["routine", "fault", "false_start", "repair"]
Channel = Literal["ssh", "sudo", "api", "console", "physical"]
Content = TypeVar("Content")

EFFECTS: dict[Role, str] = {
    "routine": "unrelated chore",
    "fault": "fault",
    "false_start": "useless",
    "repair": "repair",
}

_TIME_KEYS = frozenset({"at", "until", "start", "end", "during_at", "after_at"})


class TrueOutage(msgspec.Struct, frozen=True):
    """A period in which a subject did not work. The source is `driver` if it was inferred instead of measured."""

    subject: str
    effect: str
    start: float
    end: float | None = None
    planned: bool = False
    source: Literal["probe", "driver"] = "probe"
    failed_user_requests: int | msgspec.UnsetType = msgspec.UNSET

    @property
    def end_or_never(self) -> float:
        """The end, or infinity while the outage lasts."""
        return math.inf if self.end is None else self.end

    @property
    def duration_s(self) -> float:
        """The length, or infinity while the outage lasts."""
        return self.end_or_never - self.start

    @property
    def kind(self) -> str:
        """The first part of the subject, such as `vm` or `quorum`."""
        return self.subject.partition(":")[0]


class TrueAction(msgspec.Struct, frozen=True, omit_defaults=True):
    """Something that was done to the lab. `ok` says that the command succeeded, not that it helped."""

    at: float
    until: float
    actor: str | None
    node: str | None
    channel: Channel
    text: str
    subject: str | None
    role: Role
    ok: bool
    effect: str | None = None
    """What it did for the matter to which it belongs. Routine work that may have run into the fault has none."""
    belongs_to: str | None = None
    """`setup`, `chronic` or the ID of another incident. The role is then `routine`."""
    output: str | None = None
    """The error that the administrator saw."""

    def backdated(self, behind_s: float) -> "TrueAction":
        """Return the action with the times of clocks that were behind."""
        return msgspec.structs.replace(self, at=self.at - behind_s, until=self.until - behind_s)


class TrueFault(msgspec.Struct, frozen=True):
    """The moment and the description of the fault."""

    at: float
    node: str | None
    text: str


class OtherIncident(msgspec.Struct, frozen=True):
    """An unrelated outage. Its rows are not among the `outages` of the truth."""

    id: str
    sentence: str
    fault: TrueFault | None
    outages: list[TrueOutage]
    on_ticket: bool = False


class TruePeriod(msgspec.Struct, frozen=True):
    """A period, which has no end while it lasts."""

    start: float
    end: float | None


class TrueTraffic(msgspec.Struct, frozen=True):
    """What the clients of a guest sent on the last day."""

    name: str
    service: str
    pattern: str
    user_requests: int
    probe_requests: int


class ReportedTimes(msgspec.Struct, frozen=True, rename={"start": "from", "end": "to"}):
    """What a help desk would type, in local time."""

    subject: str
    start: str
    end: str | None


class Truth(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """Everything that a report is compared with."""

    id: str
    group: str | None = None
    kind: str
    sentence: str
    ticket: str | None
    ticket_subject: str | None = None
    ticket_time: str | None = None
    """The time on the ticket, with its date and its offset from UTC."""
    timezone: str | None = None
    reported: ReportedTimes | msgspec.UnsetType | None = msgspec.UNSET
    """It is None if nobody complained of an outage."""
    client_fault: TruePeriod | None = None
    """When the users could not reach a working guest, because of a fault on their own side."""
    traffic: dict[str, TrueTraffic] = {}
    fault: TrueFault | None
    cause_words: list[str]
    outages: list[TrueOutage]
    actions: list[TrueAction]
    during_at: float | None
    after_at: float
    healthy_at_end: bool
    broken_at_end: dict[str, str] = {}
    """The state of each subject that did not work at the last collection, without the chronic ones."""
    other_incidents: list[OtherIncident] = []
    data_lost: list[str]
    load: float | None
    timeouts: int | None = None
    base: str | None = None
    seed: int | None = None
    expected: list[str] = []
    """The subjects that the fault was meant to break."""
    chronic: list[str] | None = None
    """The subjects that have long been failing for another reason. It is None in recordings of single, quick faults."""
    chronic_problems: list[str] = []
    """A sentence about each problem that the runner planted."""
    traits: list[str] = []
    """The conditions that came about. A reboot that repaired something is a `helpful-reboot`."""
    firewall: bool = False
    qdevice: str | None = None
    recorder: bool = False
    plain: bool = False
    """The bundle has only the system logs, the cluster status and /etc/pve, so a status may be unknown."""
    current_boot: bool = False
    """The system logs of a plain bundle begin with the last boot of each node."""
    requested: bool = False
    """The outage looks like planned work in any log."""
    no_trace: list[str] = []
    """The checks that the bundles cannot meet. Whoever reads the reports adds them."""
    valid: bool = True
    doubts: list[str] = []


def format_time(seconds: float) -> str:
    """Return a time as the files have it."""
    return f"{datetime.fromtimestamp(seconds, UTC):%Y-%m-%dT%H:%M:%SZ}"


def parse_time(stamp: str | float) -> float:
    """Return the seconds since the epoch of a timestamp."""
    return datetime.fromisoformat(stamp).timestamp() if isinstance(stamp, str) else stamp


def read_json(path: Path, content: type[Content]) -> Content:
    """Return the content of a JSON file that has outages and actions. Raises DrillError if it is invalid."""
    try:
        return msgspec.convert(_convert_times(json.loads(path.read_bytes()), parse_time), content)
    except (OSError, ValueError, msgspec.ValidationError) as error:
        raise DrillError(f"Cannot read {path}: {error}") from error


def write_truth(truth: Truth, folder: Path) -> None:
    """Write truth.json in one step, because its presence marks the episode as recorded."""
    unfinished = folder / f"{TRUTH_FILE}.partial"
    unfinished.write_text(json.dumps(_convert_times(msgspec.to_builtins(truth), format_time), indent=1) + "\n")
    unfinished.rename(folder / TRUTH_FILE)


def with_times(truth: Truth, convert: Callable[[float], float]) -> Truth:
    """Return the truth on another clock. Times in texts stay as they are."""
    return msgspec.convert(_convert_times(msgspec.to_builtins(truth), convert), Truth)


def _convert_times(value: Any, convert: Callable[[Any], object], key: str = "") -> Any:
    if isinstance(value, dict):
        return {name: _convert_times(item, convert, name) for name, item in value.items()}
    if isinstance(value, list):
        return [_convert_times(item, convert) for item in value]
    return convert(value) if key in _TIME_KEYS and value is not None else value
