"""An episode in progress: the object against which scenarios are written."""

import os
import time
from collections.abc import Callable, Collection
from pathlib import Path
from random import Random
from typing import Literal

from . import collecting
from .admin import Admin
from .guest_work import GuestWork
from .hardware import Hardware
from .lab import Lab
from .logbook import EpisodeLabel, Logbook, log
from .needs import GuestNeed
from .probe.readings import OK
from .probe.watcher import Probe
from .site import SiteGuest
from .truth import TrueFault
from .waiting import wait_for_state, wait_until

Moment = Literal["before", "during", "response", "after"]
"""Shortly before the fault, during the outage, at the first response, and after the repair."""

FAULT_MARGIN_S = 5
"""The probe can date an effect this long before its fault, because it dates a hang by the last sign of life."""


class Episode:
    """Leads through the phases `label`, `begin_fault`, `endure` and `begin_repair`. The seed makes every choice."""

    def __init__(self, lab: Lab, seed: int, folder: Path, *, collects_during: bool) -> None:
        self.lab = lab
        self.site = lab.site
        self.nodes = list(lab.site.nodes)
        self.folder = folder
        self.random = Random(seed)
        self.probe = Probe(lab, seed)
        self.logbook = Logbook(check_guests=self.probe.check_guests)
        self.hardware = Hardware(lab, self.logbook)
        self.admin = Admin(lab, self.probe, self.logbook, self.random)
        self.guests = GuestWork(lab.site, self.probe, self.admin, self.logbook)
        self.response_delay_s: float = 0
        self.least_outage_s: float = 0
        self.interruptions: dict[Moment, Callable[[], None]] = {}
        self.detours: list[Callable[[Episode], bool]] = []
        """What is tried before a repair. Each is offered the next repair until it returns True."""
        self._latest_fault_at: float = 0
        self._collects_during = collects_during

    def pick(self, need: GuestNeed) -> SiteGuest:
        """Choose a guest of a kind."""
        return self.random.choice(need.guests(self.site))

    def pick_node(self, *excluded: str | None) -> str:
        """Choose a node."""
        return self.random.choice([node for node in self.nodes if node not in excluded])

    def on_each_node(self, prefix: str) -> list[str]:
        """Return a subject for each node, such as `quorum:NODE`."""
        return [prefix + node for node in self.nodes]

    def label(
        self,
        sentence: str,
        ticket: str,
        cause_words: Collection[str] = (),
        expected: Collection[str] = (),
        *,
        requested: bool = False,
    ) -> None:
        """State the truth before the fault. `EpisodeLabel` describes the arguments."""
        self.logbook.label = EpisodeLabel(sentence, ticket, cause_words, expected, requested)
        self.reach("before")

    def reach(self, moment: Moment) -> None:
        """Do what is planned for a moment, unless it has come before."""
        if interruption := self.interruptions.pop(moment, None):
            interruption()

    def begin_fault(self, node: str | None, text: str) -> float:
        """Declare that the following actions are the fault or its relapse, and return the time."""
        self.logbook.role = "fault"
        self._latest_fault_at = time.time()
        self.logbook.fault = self.logbook.fault or TrueFault(self._latest_fault_at, node, text)
        return self._latest_fault_at

    def continue_innocently(self) -> None:
        """Declare that what follows is the ordinary work of somebody else, which may run into the fault."""
        self.logbook.role = "routine"
        self.admin.hand_over()
        self.pause(15, 40)

    def endure(
        self, node: str | None = None, *, on_console: bool = False, seconds: tuple[float, float] = (45, 75)
    ) -> None:
        """Wait for the expected effects and for somebody to notice them, who may collect a bundle on `node`."""
        self.wait_until(self.has_expected_effects, 180)
        self._delay_response()
        self.pause(*seconds)
        self._await_response()
        self.collect_midway(node, on_console=on_console)
        self.admin.hand_over()

    def begin_repair(self, *false_starts: Callable[[], object]) -> None:
        """Make up to two of the false starts, take the detours, and declare that what follows is the repair."""
        self._delay_response()
        self._await_response()
        self.logbook.role = "false_start"
        self.reach("response")
        count = min(len(false_starts), self.random.choice([0, 1, 1, 2, 2]))
        for attempt in self.random.sample(false_starts, count):
            attempt()
            self.pause(10, 20)
        self.detours = [detour for detour in self.detours if not detour(self)]
        self.logbook.role = "repair"

    def collect_midway(self, node: str | None = None, *, on_console: bool = False) -> None:
        """Collect during.tgz, if this episode is one of those that have it."""
        if self._collects_during and "during" not in self.logbook.collected_at:
            self.collect("during", node, on_console=on_console)

    def collect(self, name: str, node: str | None = None, *, on_console: bool = False) -> None:
        """Collect a bundle of all nodes, by default from any that answers, or at a console if none does."""
        batch_folder, bundle = self.folder.parent, self.folder / f"{name}.tgz"
        with collecting.turn_to_collect(batch_folder), self.logbook.as_role("routine"):
            reachable = [candidate for candidate in self.nodes if self.probe.state(f"node:{candidate}") == OK]
            node = node or self.random.choice(reachable or self.nodes)
            on_console = on_console or not reachable
            command = collecting.REMOTE_COMMAND
            shell = self.lab.console(node, command) if on_console else self.lab.ssh(node, "root", command)
            self.logbook.collected_at[name] = time.time()
            self.logbook.act(
                "root",
                node,
                "console" if on_console else "ssh",
                "collects a bundle",
                None,
                lambda: collecting.collect(shell, batch_folder, bundle),
            )
        self.logbook.timeouts += collecting.count_timeouts(bundle)
        self.logbook.loads.append(round(os.getloadavg()[0], 1))

    def pause(self, least_s: float, most_s: float | None = None) -> None:
        """Let some time pass."""
        time.sleep(self.random.uniform(least_s, most_s or least_s))

    def pause_until(self, at: float) -> None:
        """Wait for a time, unless it has passed."""
        time.sleep(max(0, at - time.time()))

    def wait_until(self, condition: Callable[[], object], limit_s: float = 120, step_s: float = 1) -> bool:
        """Return whether a condition came true in time, and log what is broken if it did not."""
        came_true = wait_until(condition, limit_s, step_s)
        if not came_true:
            log.info("gave up waiting after %d s, with %s", limit_s, self.probe.troubles())
        return came_true

    def wait_for(self, subject: str, state: str = OK, limit_s: float = 120) -> bool:
        """Return whether a subject reached a state in time."""
        return wait_for_state(self.probe, subject, state, limit_s)

    def is_healthy(self, prefixes: tuple[str, ...] = ("",)) -> bool:
        """Return whether all subjects with these prefixes work, including those not judged right after a boot.

        What is chronic or was left broken does not count, so nobody waits for it.
        """
        mounts = [storage.subject_on(node) for storage in self.site.shares for node in self.nodes]
        subjects = {*self.probe.latest, *self.on_each_node("web:"), *mounts}.difference(
            self.site.chronic, self.logbook.left_broken
        )
        return all(self.probe.state(subject) == OK for subject in subjects if subject.startswith(prefixes))

    def needs_repair(self, subject: str) -> bool:
        """Return whether a subject does not work, and is not meant to stay that way."""
        return self.probe.state(subject) != OK and subject not in self.logbook.left_broken

    def symptoms(self) -> set[str]:
        """Return what the fault was meant to break and does not work now."""
        inferred = self.logbook.still_failing()
        expected = self.logbook.label.expected
        return {subject for subject in expected if subject in inferred or self.probe.state(subject) != OK}

    def has_expected_effects(self) -> bool:
        """Return whether all that the fault was meant to break has failed since it last began."""
        since = self._latest_fault_at - FAULT_MARGIN_S
        affected = self.probe.troubled_since(since)
        affected.update(outage.subject for outage in self.logbook.inferred if outage.end_or_never > since)
        return affected.issuperset(self.logbook.label.expected)

    def _await_response(self) -> None:
        self.reach("during")
        self.pause_until(self._latest_fault_at + self.least_outage_s)

    def _delay_response(self) -> None:
        if self.response_delay_s:
            log.info("nobody responds for %d s", self.response_delay_s)
            self.pause(self.response_delay_s)
            self.logbook.traits.append("late")
            self.response_delay_s = 0
