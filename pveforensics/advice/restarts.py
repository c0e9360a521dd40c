"""Warns that a guest may not start again, whichever rule asks to stop it. A repair gets `guard-restart` instead."""

from collections.abc import Iterable

from msgspec.structs import replace

from pveforensics.advice.plan.effects import RESTART_GUARD, guards_of_remedy
from pveforensics.advice.states.context import StateContext
from pveforensics.findings.matched_facts import MOST_NAMED
from pveforensics.model import Finding, Remedy
from pveforensics.model.wording import name_guests, sort_names

_CAUTION = (
    "Before you stop a guest, check that it can start again. "
    "A lock, lost quorum, a pending change, a failing hook script, or a missing storage, volume or bridge prevents that."
)


def restarts_guest(remedy: Remedy) -> bool:
    """Return whether a remedy stops a guest that has to start again."""
    return RESTART_GUARD in guards_of_remedy(remedy)


def guard_restart(context: StateContext, remedy: Remedy, findings: Iterable[Finding]) -> Remedy:
    """Return a remedy that stops a guest for a while with a caution and the known obstacles, and any other unchanged."""
    if not restarts_guest(remedy):
        return remedy
    guests = sort_names(guest for finding in findings for guest in finding.guests)
    obstacles = {guest: context.restart_obstacles.describe(guest, context.node_of(guest)) for guest in guests}
    warnings = [
        f"{name_guests(guest)} cannot start again while {clause}" for guest, clause in obstacles.items() if clause
    ]
    # The text carries what is known, because steps with equal texts are merged later.
    text = ". ".join((remedy.text, *warnings[:MOST_NAMED]))
    return replace(remedy, text=text, caution=f"{remedy.caution} {_CAUTION}".strip())
