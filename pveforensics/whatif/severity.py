"""Rates the outcome of a scenario and the fate of each guest, and orders them with the worst first."""

from pveforensics.model.basics import severity_rank
from pveforensics.outlook.placement.checks import PlacementCheck
from pveforensics.whatif.connectivity import ConnectivityDoubtKind
from pveforensics.whatif.failures import FailureKind
from pveforensics.whatif.outcome import (
    DownCause,
    Fate,
    GuestOutcome,
    Harm,
    HarmKind,
    ScenarioOutcome,
    UncertaintyKind,
    harms_to_guest,
)

_LESSER_HARMS = frozenset({HarmKind.OLD_REPLICA, HarmKind.WAITS, HarmKind.OVERCOMMITTED, HarmKind.NO_QUORUM})
"""These harms are `high`, because they keep no guest from running. All others are `catastrophic`."""

_MAY_HIDE_HARM = frozenset(
    {UncertaintyKind.HA_CONFIGURATION, UncertaintyKind.START, UncertaintyKind.STORAGE, UncertaintyKind.SLOW_MEMBERSHIP}
)
"""An unknown memory size is not among them. It would affect nearly every scenario, so the summary states it once."""

_SEVERITY_OF_FATE = {Fate.STAYS: "info", Fate.OFF: "info", Fate.MIGRATES: "low"}


def rate_guest(guest: GuestOutcome) -> str:
    """Return the severity of what happens to one guest."""
    harms = harms_to_guest(guest)
    is_lost = guest.cause is DownCause.NO_QUORUM or bool(harms - _LESSER_HARMS)
    if is_lost and guest.fate is not Fate.UNKNOWN:
        return "catastrophic"
    return "high" if harms else _SEVERITY_OF_FATE.get(guest.fate, "medium")


def rate_outcome(outcome: ScenarioOutcome) -> str:
    """Return the severity of a scenario. It is `high` or `catastrophic` exactly if the outcome is bad."""
    worst = max(map(rate_guest, outcome.guests.values()), key=severity_rank, default="info")
    if outcome.is_inherent_risk:
        return "high"
    if outcome.is_bad:
        resets_cluster = lacks_quorum(outcome) and bool(outcome.fenced)
        return "catastrophic" if resets_cluster or worst == "catastrophic" else "high"
    if outcome.fenced or is_uncertain(outcome):
        return "medium"
    is_planned = all(failure.is_planned for failure in outcome.failures)
    return min(worst, "low" if is_planned else "medium", key=severity_rank)


def lacks_quorum(outcome: ScenarioOutcome) -> bool:
    """Return whether it is certain that no node keeps quorum."""
    return Harm(HarmKind.NO_QUORUM) in outcome.harms


def is_uncertain(outcome: ScenarioOutcome) -> bool:
    """Return whether a scenario is not known to cause harm, but could for a reason that the bundle leaves open."""
    if outcome.is_bad:
        return False
    # A switch that two links share would be a failure of its own, and no bundle can rule it out.
    has_doubts = any(each.kind is not ConnectivityDoubtKind.SHARED_HARDWARE for each in outcome.connectivity.doubts)
    if has_doubts or any(each.kind in _MAY_HIDE_HARM for each in outcome.unknowns):
        return True
    return any(map(_may_be_harmed, outcome.guests.values()))


def _may_be_harmed(guest: GuestOutcome) -> bool:
    return guest.fate is Fate.UNKNOWN or any(has_unknown_age(start.check) for start in guest.starts)


def has_unknown_age(check: PlacementCheck) -> bool:
    """Return whether a guest would start from a replica whose age is unknown."""
    return check.verdict == "stale" and check.age_s is None


def rank_outcome(outcome: ScenarioOutcome) -> tuple[int, ...]:
    """Return a sort key that puts the worst outcome first. Equal ones are ordered by the kind of failure."""
    severities = [rate_guest(guest) for guest in outcome.guests.values()]
    return (
        -severity_rank(rate_outcome(outcome)),
        -lacks_quorum(outcome),
        outcome.is_inherent_risk,
        -severities.count("catastrophic"),
        -len(outcome.harms),
        -is_uncertain(outcome),
        -severities.count("medium"),
        list(FailureKind).index(outcome.failures[0].kind),
    )
