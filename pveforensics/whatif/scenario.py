"""Turns the outcome of one scenario into its entry in the document."""

from collections.abc import Sequence

from pveforensics.case.cited_lines import CitedLines
from pveforensics.common.grouping import group_by_key
from pveforensics.model import join_names
from pveforensics.model.basics import severity_rank
from pveforensics.model.wording import guest_label, sort_names
from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.whatif.cluster_steps import ClusterStepWriter, count_votes
from pveforensics.whatif.guest_steps import GuestStepWriter
from pveforensics.whatif.not_known import list_not_known
from pveforensics.whatif.outcome import GuestOutcome, ScenarioOutcome, StartAttempt
from pveforensics.whatif.phrases import describe_cell, describe_scenario, has_wrong_device, name_of_guest
from pveforensics.whatif.schema import PredictedGuest, PredictedStart, Scenario, ScenarioStep
from pveforensics.whatif.severity import is_uncertain, rate_guest, rate_outcome

_MOST_NAMED_GUESTS = 4


class ScenarioWriter:
    """Writes one scenario, and records the lines that it cites."""

    def __init__(self, state: ClusterState, outcome: ScenarioOutcome, cited: CitedLines) -> None:
        self._state = state
        self._outcome = outcome
        self._cited = cited
        self._steps_of_one = GuestStepWriter(state, outcome, cited)
        self._steps_of_several = GuestStepWriter(state, outcome, cited, "each guest")

    def write(self, counted: ScenarioOutcome) -> Scenario:
        """Return the entry of the scenario, without its fixes. `counted` is the part that the title and severity cover."""
        outcome = self._outcome
        guests = [self._guest(outcome.guests[sid]) for sid in sort_names(outcome.guests)]
        guests.sort(key=lambda guest: -severity_rank(guest.criticality))
        failures = [str(failure) for failure in outcome.failures]
        return Scenario(
            id=" + ".join(failures),
            fail=failures,
            criticality=rate_outcome(counted),
            title=f"If {describe_scenario(self._state, counted)}",
            not_known=list_not_known(self._state, outcome),
            votes=count_votes(outcome, self._cited),
            quorate=sort_names(outcome.quorate),
            fenced=sort_names(outcome.fenced),
            waits=sort_names(outcome.waits),
            overcommitted=sort_names(each.node for each in outcome.overcommitted),
            cannot_rejoin=sort_names(outcome.cannot_rejoin),
            steps=ClusterStepWriter(self._state, outcome, self._cited).write(),
            guest_steps=self._shared_steps(guests),
            guests=guests,
            is_uncertain=is_uncertain(outcome),
        )

    def _guest(self, guest: GuestOutcome) -> PredictedGuest:
        return PredictedGuest(
            guest=guest.sid,
            name=name_of_guest(self._state, guest.sid),
            from_=guest.home,
            fate=guest.fate.value,
            cause=guest.cause.value if guest.cause else None,
            after_s=guest.after_s,
            node=guest.node,
            candidates=sort_names(guest.candidates),
            starts=[self._start(start) for start in guest.starts],
            criticality=self._rate(guest),
            cell=describe_cell(guest),
            has_wrong_device=has_wrong_device(guest),
            steps=self._steps_of_one.write(guest),
        )

    def _rate(self, guest: GuestOutcome) -> str:
        """Return the severity for a guest, which an inherent risk limits to that of the scenario."""
        limit = "high" if self._outcome.is_inherent_risk else "catastrophic"
        return min(rate_guest(guest), limit, key=severity_rank)

    def _start(self, start: StartAttempt) -> PredictedStart:
        check = start.check
        return PredictedStart(
            node=start.node,
            verdict=check.verdict,
            row=int(check.row) or None,
            data_age_s=None if check.age_s is None else round(check.age_s, 3),
            why=check.why,
            evidence=self._cited.cite(check.evidence),
        )

    def _shared_steps(self, guests: Sequence[PredictedGuest]) -> list[ScenarioStep]:
        """Return one step for each group of guests whose steps read the same."""
        groups = group_by_key(((guest.after_s, *(step.text for step in guest.steps)), guest) for guest in guests)
        return [self._shared_step(group) for group in groups.values()]

    def _shared_step(self, guests: Sequence[PredictedGuest]) -> ScenarioStep:
        first = guests[0]
        steps = first.steps if len(guests) == 1 else self._steps_of_several.write(self._outcome.guests[first.guest])
        labels = join_names([guest_label(guest.guest, guest.name) for guest in guests], _MOST_NAMED_GUESTS)
        lines = (key for guest in guests[:_MOST_NAMED_GUESTS] for step in guest.steps for key in step.evidence)
        text = f"{labels}: {' '.join(step.text for step in steps)}"
        times = [step.after_s for step in steps if step.after_s is not None]
        return ScenarioStep(after_s=max(times, default=None), text=text, evidence=list(dict.fromkeys(lines)))
