"""Replays the scenarios on a changed copy of the state, and compares the outcomes with the original ones.

A scenario becomes worse if it loses quorum, if a guest that ran in the end no longer does or may not, or if it has a
new reason for a high severity. A guest that was down and stays down for another reason does not count, and neither does
a guest without HA on a node that is now fenced because it is cut off or to prevent a split-brain. A link or QDevice
that a fix adds must be able to fail without harm. The failure of a shared storage without a weak point does not prevent
a move to it, and the fix names the new dependency.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from functools import cached_property

from msgspec import Struct

from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.whatif.failures import Failure, FailureKind, single_failures
from pveforensics.whatif.fixes.draft import ConfigurationChange, apply_changes
from pveforensics.whatif.outcome import (
    DownCause,
    Fate,
    GuestOutcome,
    Harm,
    HarmKind,
    MoveReason,
    ScenarioOutcome,
    harms_to_guest,
)
from pveforensics.whatif.play import ScenarioPlayer

Failures = tuple[Failure, ...]

_UNAVAILABLE = frozenset({Fate.DOWN, Fate.HANGS, Fate.TWICE})
_DAMAGES_DATA = frozenset({HarmKind.TWICE, HarmKind.WRONG_DATA})


class ScenarioHarm(Struct, frozen=True):
    """A harm in one scenario."""

    failures: Failures
    harm: Harm


class Regression(Struct, frozen=True):
    """A scenario that a change makes worse for `subject`, which is a guest, a node, or empty for the cluster."""

    failures: Failures
    subject: str


class ReplayResult(Struct, frozen=True):
    """The harms that some changes cure, among those asked about, and everything that they make worse."""

    cured: frozenset[ScenarioHarm]
    regressions: tuple[Regression, ...] = ()


def harms_by_cause(outcome: ScenarioOutcome) -> frozenset[Harm]:
    """Return the harms to cure. A waiting node is replaced by the guests that keep it waiting.

    A lack of quorum is also listed for each guest that it keeps down, since quorum alone may not save them all. A start
    that fails unless the node has its own copy of a file counts too, because the fix removes that doubt.
    """
    guests = outcome.guests.values()
    doubtful = {
        Harm(HarmKind.START_FAILS, each.sid) for each in guests if DownCause.START_FAILS in each.possible_causes
    }
    inquorate = {Harm(HarmKind.NO_QUORUM, each.sid) for each in guests if each.cause is DownCause.NO_QUORUM}
    stuck = [guest for guest in guests if guest.home in outcome.waits and _is_stuck(guest)]
    explained = {Harm(HarmKind.WAITS, guest.home) for guest in stuck}
    return (outcome.harms - explained) | doubtful | inquorate | {Harm(HarmKind.WAITS, guest.sid) for guest in stuck}


def _is_stuck(guest: GuestOutcome) -> bool:
    has_to_leave = any(move.reason is MoveReason.MAINTENANCE for move in guest.moves)
    return has_to_leave and guest.node == guest.home and guest.fate is not Fate.OFF


class FixProver:
    """Tries changes against all single failures and the scenarios of the given outcomes."""

    def __init__(self, state: ClusterState, outcomes: Iterable[ScenarioOutcome]) -> None:
        self._state = state
        self._outcomes = {outcome.failures: outcome for outcome in outcomes}
        self._asked = list(self._outcomes)

    @cached_property
    def _player(self) -> ScenarioPlayer:
        return ScenarioPlayer(self._state)

    @cached_property
    def _original_scenarios(self) -> frozenset[Failures]:
        return frozenset(self._scenarios(self._state))

    def replay(self, changes: Sequence[ConfigurationChange], harms: Collection[ScenarioHarm]) -> ReplayResult:
        """Return what the changes do. If they cure none of the harms, regressions are not looked for."""
        changed = apply_changes(self._state, changes)
        player = ScenarioPlayer(changed)
        played = {failures: player.play(failures) for failures in {each.failures for each in harms}}
        remaining = {failures: harms_by_cause(outcome) for failures, outcome in played.items()}
        cured = frozenset(
            each
            for each in harms
            if each.harm not in remaining[each.failures] and self._is_safe_now(each, played[each.failures])
        )
        if not cured:
            return ReplayResult(cured)
        regressions: list[Regression] = []
        for failures in self._scenarios(changed):
            after = played.get(failures) or player.play(failures)
            if after.is_inherent_risk:
                continue  # Every guest on shared storage has this risk, so it does not speak against a move there.
            subjects = sorted(set(_worsened(self._before(failures), after)))
            regressions += (Regression(failures, subject) for subject in subjects)
        return ReplayResult(cured, tuple(regressions))

    @staticmethod
    def _is_safe_now(cure: ScenarioHarm, after: ScenarioOutcome) -> bool:
        """Return whether a harm that has disappeared was not merely replaced by another one or by uncertainty."""
        guest = after.guests.get(cure.harm.subject)
        if guest is None:
            return bool(after.quorate)
        if cure.harm.kind is HarmKind.TWICE:
            return bool(after.quorate) and guest.fate is not Fate.UNKNOWN
        return guest.fate not in _UNAVAILABLE and guest.fate is not Fate.UNKNOWN and not harms_to_guest(guest)

    def _scenarios(self, state: ClusterState) -> list[Failures]:
        """Return the scenarios to play, which include the failure of a link or QDevice that a change has added."""
        return list(dict.fromkeys([*self._asked, *((failure,) for failure in single_failures(state))]))

    def _before(self, failures: Failures) -> ScenarioOutcome:
        """Return the original outcome. The failure of something new is compared with no failure at all."""
        if failures not in self._original_scenarios:
            failures = ()
        if failures not in self._outcomes:
            self._outcomes[failures] = self._player.play(failures)
        return self._outcomes[failures]


def _worsened(before: ScenarioOutcome, after: ScenarioOutcome) -> Iterator[str]:
    """Yield the guests and nodes that fare worse than before, and an empty string if the cluster does."""
    if before.quorate and not after.quorate:
        yield ""
    for harm in after.harms - before.harms:
        if not _was_hidden(harm, before):
            yield harm.subject
    was_split = any(harm.kind is HarmKind.TWICE for harm in before.harms)
    cut_nodes = {failure.node for failure in after.failures if failure.kind is FailureKind.CUT}
    for sid, guest in after.guests.items():
        # Fencing an isolated node or one side of a split-brain is the intended result, also for guests without HA.
        is_intended = guest.cause is DownCause.NOT_HA and (was_split or guest.home in cut_nodes)
        if not is_intended and _unavailability(guest) > _unavailability(before.guests.get(sid)):
            yield sid


def _was_hidden(harm: Harm, before: ScenarioOutcome) -> bool:
    """Return whether a new harm only shows now because a worse one is gone.

    For example, a guest that stayed down for lack of quorum loses nothing if its start now fails instead.
    """
    if harm.kind in _DAMAGES_DATA:
        return False
    if harm.kind is HarmKind.OVERCOMMITTED:
        return Harm(HarmKind.NO_QUORUM) in before.harms
    guest = before.guests.get(harm.subject)
    return guest is not None and guest.fate in _UNAVAILABLE


def _unavailability(guest: GuestOutcome | None) -> int:
    """Return 0 for a guest that is as available in the end as at first, 2 for one that is not, and 1 if unknown."""
    if guest is None:
        return 0
    return 2 if guest.fate in _UNAVAILABLE else int(guest.fate is Fate.UNKNOWN)
