"""What the runner itself knows about an episode: its labels, its actions, and the outages that no probe can see."""

import logging
import math
import time
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import NamedTuple

from msgspec.structs import replace

from .lab import Outcome
from .node_clock import NodeClock
from .truth import EFFECTS, Channel, Role, TrueAction, TrueFault, TrueOutage, TruePeriod

log = logging.getLogger("drill")

_PLAN_MARGIN_S = 3


class EpisodeLabel(NamedTuple):
    """What a scenario says will happen, before it happens.

    TIME in the ticket stands for the time of the outage. One of the patterns in `cause_words` is in any report that
    names the fault. The episode is valid only if all `expected` subjects fail.
    """

    sentence: str
    ticket: str
    cause_words: Collection[str] = ()
    expected: Collection[str] = ()
    requested: bool = False


class Plan(NamedTuple):
    """Outages of these subjects are intended if they begin in this period."""

    subjects: Collection[str]
    start: float
    end: float

    def covers(self, outage: TrueOutage) -> bool:
        """Return whether an outage was intended."""
        is_in_period = self.start - _PLAN_MARGIN_S <= outage.start <= self.end + _PLAN_MARGIN_S
        return outage.subject in self.subjects and is_in_period


class Interlude(NamedTuple):
    """An outage that is not on the ticket. `period` covers what failed."""

    name: str
    fault: TrueFault
    period: Plan


@dataclass
class Logbook:
    """The record of one episode. `role` is that of the next action. All times are real, and `clock` converts them."""

    role: Role = "routine"
    label: EpisodeLabel = field(default_factory=lambda: EpisodeLabel("", ""))
    fault: TrueFault | None = None
    ready_at: float = 0
    settled_at: float = math.inf
    """When the wait for a late collection began. The fault explains no outage that begins afterward."""
    clock: NodeClock = field(default_factory=NodeClock)
    actions: list[TrueAction] = field(default_factory=list)
    plans: list[Plan] = field(default_factory=list)
    inferred: list[TrueOutage] = field(default_factory=list)
    cut_off_with: dict[str, list[str]] = field(default_factory=dict)
    """The guests without an address that are unreachable whenever a node is."""
    interludes: list[Interlude] = field(default_factory=list)
    left_broken: set[str] = field(default_factory=set)
    """The subjects that nobody repairs before the last collection."""
    lost_at_boot: dict[str, str] = field(default_factory=dict)
    """For an inferred outage whose cause does not survive a reboot, the node that has the cause."""
    traits: list[str] = field(default_factory=list)
    sequels: list[str] = field(default_factory=list)
    """The sentences that the conditions add to the label."""
    collected_at: dict[str, float] = field(default_factory=dict)
    loads: list[float] = field(default_factory=list)
    timeouts: int = 0
    healthy_at_end: bool = False
    doubts: list[str] = field(default_factory=list)
    mistaken_ticket: tuple[str, TruePeriod] | None = None
    """The guest that its users blame for a fault on their own side, and the time of that fault."""
    check_guests: Callable[[], None] | None = None
    """It is called before and after each action that could break or repair a guest."""

    def act(
        self,
        actor: str | None,
        node: str | None,
        channel: Channel,
        text: str,
        subject: str | None,
        action: Callable[[], Outcome | None],
    ) -> Outcome:
        """Carry out an action, and record it."""
        at = time.time()
        self._check_unless_harmless()
        outcome = action() or Outcome(True)
        self._check_unless_harmless()
        error = None if outcome.ok else outcome.text[-300:]
        self.actions.append(
            TrueAction(at, time.time(), actor, node, channel, text, subject, self.role, outcome.ok, output=error)
        )
        verdict = "ok" if outcome.ok else f"FAILED: {error}"
        log.info("%s by %s on %s (%s): %s -> %s", self.role, actor, node, channel, text, verdict)
        return outcome

    def _check_unless_harmless(self) -> None:
        is_harmless = self.role == "routine" and self.fault is None
        if self.check_guests and not is_harmless:
            self.check_guests()

    def credit_as_repair(self, first_action: int) -> None:
        """Correct the role of the actions from this position on, because they turned out to help."""
        self.actions[first_action:] = [replace(action, role="repair") for action in self.actions[first_action:]]

    def note(self, trait: str, sentence: str) -> None:
        """Record that a condition came about."""
        log.info("%s: %s", trait, sentence)
        self.traits.append(trait)
        self.sequels.append(sentence)

    def leave_broken(self, sentence: str, *subjects: str) -> None:
        """Declare that the repair ends without these subjects. The episode is valid only if they stay broken."""
        self.left_broken.update(subjects)
        self.note("unfinished", sentence)

    def infer(
        self, subject: str, effect: str, start: float | None = None, *, until_boot_of: str | None = None
    ) -> Callable[[], None]:
        """Record an outage that the probe cannot see, and return a function that ends it."""
        self.inferred.append(TrueOutage(subject, effect, start or time.time(), source="driver"))
        if until_boot_of:
            self.lost_at_boot[subject] = until_boot_of
        return lambda: self.end_inferred(subject)

    def end_inferred(self, subject: str) -> None:
        """End the inferred outage of a subject, if it has one that lasts."""
        for position, outage in enumerate(self.inferred):
            if outage.subject == subject and outage.end is None:
                self.inferred[position] = replace(outage, end=time.time())

    def end_with_boot(self, node: str) -> None:
        """End the inferred outages that do not survive a reboot of a node."""
        for subject, origin in self.lost_at_boot.items():
            if origin == node:
                self.end_inferred(subject)

    def still_failing(self) -> set[str]:
        """Return the subjects whose inferred outage lasts."""
        return {outage.subject for outage in self.inferred if outage.end is None}

    def require(self, condition: bool, doubt: str) -> None:
        """Make the episode invalid unless a condition holds."""
        if not condition:
            self.doubts.append(doubt)

    @contextmanager
    def planned(self, *subjects: str) -> Iterator[None]:
        """Mark the outages of these subjects as intended if they begin in the block."""
        start = time.time()
        yield
        self.plans.append(Plan(subjects, start, time.time()))

    @contextmanager
    def as_role(self, role: Role) -> Iterator[None]:
        """Give the actions in the block another role."""
        previous, self.role = self.role, role
        yield
        self.role = previous

    @contextmanager
    def belonging_to(self, matter: str) -> Iterator[None]:
        """Assign the actions in the block to another matter. For the ticket, they are routine."""
        first = len(self.actions)
        yield
        self.actions[first:] = [
            replace(action, role="routine", effect=EFFECTS[action.role], belongs_to=matter)
            for action in self.actions[first:]
        ]
