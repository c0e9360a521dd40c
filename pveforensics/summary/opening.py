"""The choice of what a report begins with, whether or not something has failed."""

from collections.abc import Sequence

from msgspec import Struct

from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Finding, Status, StoryRow
from pveforensics.model.advice import AdvisedStep
from pveforensics.summary.headline_parts import HeadlinePart, StatedFacts
from pveforensics.summary.times import Sentence


class Opening(Struct, frozen=True):
    """A headline with its status, and what it rests on: an incident, loose findings, or single lines."""

    headline: Sentence
    status: Status
    incident: AssessedIncident | None = None
    findings: Sequence[Finding] = ()
    timeline: tuple[StoryRow, ...] = ()
    is_draft: bool = False
    """Whether the headline is the draft of the incident's own, whose finished form the report takes."""
    steps: Sequence[AdvisedStep] = ()
    """The checks for a headline that rests on no finding."""
    stated: StatedFacts = StatedFacts()
    remarks: Sequence[Sentence] | None = None
    """If the headline gives way to an interruption, as an all-clear does: what it still has to say, the fullest first."""
    replaces_all_clear: bool = False
    """Whether the headline has given way. A doubt about the logs still comes before the interruption."""
    planned_work: AssessedIncident | None = None
    """The work that the headline gives. Unlike an `incident`, it has no cause or steps."""

    @classmethod
    def about(cls, incident: AssessedIncident, headline: HeadlinePart) -> "Opening":
        """Return the opening of a report that an incident leads."""
        return cls(headline.sentence, incident.status, incident, stated=headline.stated)

    @classmethod
    def with_own_headline(cls, incident: AssessedIncident, draft: HeadlinePart) -> "Opening":
        """Return the opening of a report that begins as the story of its leading incident does."""
        return cls(draft.sentence, incident.status, incident, stated=draft.stated, is_draft=True)
