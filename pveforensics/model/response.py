"""What the report says about the response to an incident."""

from enum import StrEnum

from msgspec import Struct

from pveforensics.model.evidence import Evidence
from pveforensics.timebase import Instant


class ActionResult(StrEnum):
    """What a line shows about the outcome of an action."""

    UNKNOWN = "unknown"
    ENDED = "ended"
    """It was itself the return of its subject, such as a start that held."""
    PREPARED = "prepared"
    """It changed what the error names, what failed or something that this needs, and the next use succeeded."""
    NO_EFFECT = "no_effect"
    """Its own task failed, or it was a restart after which the error was logged again."""

    @property
    def is_credited(self) -> bool:
        """Whether the action is part of the repair."""
        return self in (ActionResult.ENDED, ActionResult.PREPARED)


class ResponseStep(Struct, frozen=True):
    """One action, or several equal ones. `basis` is `inferred` if no line states the action or its actor."""

    at: Instant | None
    node: str
    actor: str | None
    text: str
    result: ActionResult = ActionResult.UNKNOWN
    basis: str = "logged"
    evidence: tuple[Evidence, ...] = ()
    automatic: bool = False
    routine: bool = False
    """Whether it is implied by another step, as the start of a guest is by a boot, and its stop by a restart."""
    short: str = ""
    """The same sentence without what only the team sees: the command, the login and the count of repeats."""
    bound: str = "exact"


class ResponseMilestones(Struct, frozen=True):
    """The times by which a response is measured. `first_action` is that of a person."""

    first_sign: Instant | None = None
    notified: Instant | None = None
    first_action: Instant | None = None
    restored: Instant | None = None
