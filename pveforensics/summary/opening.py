"""What a report begins with, whether or not something has failed."""

from collections.abc import Sequence

from msgspec import Struct

from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Finding, Status, StoryRow
from pveforensics.model.advice import AdvisedStep
from pveforensics.summary.sentences import Sentence


class Opening(Struct, frozen=True):
    """A headline with its status, and what it rests on: an incident, loose findings, or single lines."""

    headline: Sequence[Sentence]
    status: Status
    incident: AssessedIncident | None = None
    findings: Sequence[Finding] = ()
    timeline: tuple[StoryRow, ...] = ()
    steps: Sequence[AdvisedStep] = ()
    """The checks for a headline that rests on no finding."""
