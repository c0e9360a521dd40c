"""What a report begins with, whether or not something has failed."""

from collections.abc import Sequence

from msgspec import Struct

from pveforensics.incidents.endings.outcome import EndEvidence, decide_outcome
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Finding, Status, StoryRow
from pveforensics.model.advice import AdvisedStep
from pveforensics.summary.sentences import Sentence


class Opening(Struct, frozen=True):
    """A headline, and what it rests on: an incident, loose findings, or single lines."""

    headline: Sequence[Sentence]
    incident: AssessedIncident | None = None
    findings: Sequence[Finding] = ()
    timeline: tuple[StoryRow, ...] = ()
    steps: Sequence[AdvisedStep] = ()
    """The checks for a headline that rests on no finding."""
    evidence: EndEvidence = EndEvidence()
    """What the headline states beyond its incident, such as a doubt."""

    @property
    def status(self) -> Status:
        """The status that follows from its own evidence, or else that of its incident."""
        own = decide_outcome(self.evidence).status
        return self.incident.status if self.incident and own is Status.NO_FAILURE else own
