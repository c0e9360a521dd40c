"""Finds the first line after each failure of a guest that shows the same thing working again.

Command output shows only the state at collection. Without these lines, a later fault would reopen an earlier one.
"""

from collections.abc import Iterator
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence, Interval
from pveforensics.timebase import Instant, Meaning

_SHOWN_BY_TASK = {"qmstart": "running", "vzstart": "running", "qmigrate": "migration", "vzmigrate": "migration"}
"""What the success of each task shows. All of them are also refused for a locked guest."""
_SHOWN_BY_HA = {
    "ha_service_start_failed": ("running", False),
    "ha_service_relocating": ("running", False),
    "ha_service_recovery_failed": ("running", False),
    "ha_service_started": ("running", True),
    "ha_migration_failed": ("migration", False),
    "ha_service_error_state": ("ha-service", False),
    "ha_service_in_error": ("ha-service", False),
    "ha_service_removed": ("ha-service", True),
    "ha_service_added": ("ha-service", True),
}


class _LoggedResult(NamedTuple):
    """Whether a thing, named as in `findings/later_output.toml`, worked at one time."""

    thing: str
    is_working: bool
    at: Instant
    lines: tuple[Evidence, ...] = ()


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `worked:<thing>` `again` for each success that directly follows a failure."""
    found = []
    results = (*_results_of_tasks(view), *_results_of_ha(view))
    for thing, of_thing in group_by_key((result.thing, result) for result in results).items():
        has_failed = False
        for result in sorted(of_thing, key=lambda result: result.at.us):
            if has_failed and result.is_working:
                at = result.at.meant_as(Meaning.DETECTED)
                found.append(Interval(f"worked:{thing}", "again", at, at, evidence=result.lines[:1]))
            has_failed = not result.is_working
    return tuple(found)


def unlocked_guest(task_end: Event) -> str:
    """Return the guest that the end of a task shows to have no lock, or an empty string."""
    return _guest_of(task_end) if task_end.fields.get("type") in _SHOWN_BY_TASK and _has_succeeded(task_end) else ""


def _guest_of(task_end: Event) -> str:
    kind = "ct" if task_end.fields.get("type", "").startswith("vz") else "vm"
    return f"{kind}:{task_end.fields.get('tid', '')}"


def _has_succeeded(task_end: Event) -> bool:
    return task_end.fields.get("status", "").startswith(("OK", "WARNINGS"))


def _results_of_tasks(view: TimelineIndex) -> Iterator[_LoggedResult]:
    for at, event in view.events_of_all("task.end"):
        has_succeeded = _has_succeeded(event)
        shown = _SHOWN_BY_TASK.get(event.fields.get("type", ""))
        if shown is not None:
            yield _LoggedResult(f"{shown}:{_guest_of(event)}", has_succeeded, at, event.evidence)
        if shown is not None or not has_succeeded:
            yield _LoggedResult(f"unlocked:{_guest_of(event)}", has_succeeded, at, event.evidence)


def _results_of_ha(view: TimelineIndex) -> Iterator[_LoggedResult]:
    for at, event in view.events_of_all(*_SHOWN_BY_HA):
        kind, is_working = _SHOWN_BY_HA[event.kind]
        if event.fields.get("state") != "stopped":
            yield _LoggedResult(f"{kind}:{event.fields.get('sid', '')}", is_working, event.last or at, event.evidence)
    for at, event in view.events_of_all("crm_service_state_changed"):
        is_working = event.fields.get("to") != "error"
        yield _LoggedResult(f"ha-service:{event.fields.get('sid', '')}", is_working, at, event.evidence)
