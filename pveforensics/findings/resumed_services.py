"""Decides whether a service worked again after an error that no rule explains. Such an error does not lead a report."""

from pveforensics.model import Event, Facts, working_things
from pveforensics.timebase import HOUR, MINUTE, longest_pause_us

_SHOWN_BY_OUTPUT = {"pmxcfs": "pmxcfs", "corosync": "quorum"}
"""The services whose work command output shows directly, with the thing that it lists."""
_POLLING = frozenset({"pvestatd", "pvescheduler", "pve-ha-crm", "pve-ha-lrm", "pve-firewall"})
"""These repeat their work at least every minute, and with it any error that persists."""
_SHORTEST_SILENCE_US = 2 * MINUTE


class ResumedServices:
    """The last time at which each service of each node is shown to have worked."""

    def __init__(self, facts: Facts) -> None:
        self._working = working_things(facts.history.intervals)
        self._last_task_us = {
            (event.program, event.node): event.at.us
            for event in facts.events
            if event.kind == "task.end" and event.at is not None and event.fields.get("status") == "OK"
        }

    def has_worked_after(self, error: Event) -> bool:
        """Return whether the program of an error worked at a time at which that error had stopped repeating."""
        if error.at is None or not error.program:
            return False
        last = error.last or error.at
        pause_us = longest_pause_us(error.at, last, error.count) if last > error.at else 0
        return self._last_work_us(error.program, error.node) > last.us + max(pause_us, _SHORTEST_SILENCE_US)

    def _last_work_us(self, program: str, node: str) -> int:
        last_task_us = self._last_task_us.get((program, node), 0)
        thing = _SHOWN_BY_OUTPUT.get(program, f"service:{program}")
        shown = self._working.get(f"{thing}@{node}")
        if shown is None or shown.start is None:
            return last_task_us
        # A service that waits for requests may be active and silent only because nobody has tried again.
        is_shown_at_work = program in _POLLING or program in _SHOWN_BY_OUTPUT
        return max(last_task_us, shown.start.us - (0 if is_shown_at_work else HOUR))
