"""The timed list of an incident, and the other activity of its period."""

from enum import StrEnum

from msgspec import Struct

from pveforensics.model.evidence import Evidence
from pveforensics.model.response import ActionResult
from pveforensics.timebase import Instant


class RowKind(StrEnum):
    """What a row reports."""

    FAILURE = "failure"
    RECOVERY = "recovery"
    STATE = "state"
    """Any other change of state, such as a boot."""
    ACTION = "action"
    LOGIN = "login"
    ERROR = "error"
    """A message that no finding cites."""


class RowMark(StrEnum):
    """What the owners of the trigger and the fix have concluded about a row."""

    NONE = ""
    TRIGGER = "trigger"
    FIX = "fix"
    LIKELY_FIX = "likely_fix"
    WORKAROUND = "workaround"


class SequenceRow(Struct, frozen=True, kw_only=True, gc=False):
    """One thing that happened, or several of a kind. Its first line shows it."""

    at: Instant | None
    kind: RowKind
    text: str
    short: str = ""
    """The text without commands and logins, if that differs."""
    node: str = ""
    actor: str | None = None
    guests: tuple[str, ...] = ()
    count: int = 1
    basis: str = "logged"
    result: ActionResult = ActionResult.UNKNOWN
    mark: RowMark = RowMark.NONE
    evidence: tuple[Evidence, ...] = ()
    bound: str = "exact"
    """How its time is to be read: `exact`, `earliest`, `latest` or `about`."""
    is_key: bool = False
    """Whether it is the trigger, an onset or the fix, which a shortened summary keeps."""


class EventSequence(Struct, frozen=True, kw_only=True, gc=False):
    """The rows about the subjects of an incident, or the latest ones of the bundle if `incident` is empty."""

    incident: str
    rows: tuple[SequenceRow, ...] = ()
    activity: tuple[SequenceRow, ...] = ()
    """The other rows from `start` to `end`."""
    start: Instant | None = None
    end: Instant | None = None
    omitted: int = 0
    """How many rows the limit of `activity` has left out."""
    unread: int = 0
    """About how many actions and logins of the period were not read, because a log is large."""
    has_suspected_change: bool = False
    """Whether a listed change can explain the first fault."""
