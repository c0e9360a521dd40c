"""The facts from which a finding was made. Stories and repairs read them instead of searching the history again."""

from collections.abc import Mapping

from msgspec import Struct

from pveforensics.model.basics import NO_FIELDS
from pveforensics.model.evidence import Evidence
from pveforensics.model.subjects import HasSubject
from pveforensics.timebase import Instant


class StepMatch(Struct, HasSubject, frozen=True, gc=False):
    """The event, state or command output that one step of a rule matched. Only a state has a `subject`."""

    node: str = ""
    start: Instant | None = None
    end: Instant | None = None
    fields: Mapping[str, str] = NO_FIELDS
    evidence: tuple[Evidence, ...] = ()
    subject: str = ""


class RuleMatch(Struct, frozen=True, gc=False):
    """One time that a rule held, with the matches of its steps by name. A merged finding has several."""

    steps: Mapping[str, StepMatch]
    guests: tuple[str, ...] = ()

    @property
    def first(self) -> StepMatch:
        """The match of the first step, which is what the rule is about."""
        return next(iter(self.steps.values()))

    def __hash__(self) -> int:
        # Findings are hashable, although the fields of a match are not.
        return hash((self.first.node, self.guests))
