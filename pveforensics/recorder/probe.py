"""Runs whatever can block in a thread, so that a hung storage or pmxcfs never holds up the loop."""

import errno
import subprocess
import threading
import time
from collections.abc import Callable
from typing import Generic, NamedTuple, TypeVar

from pveforensics.recorder.logbook import Reading

Result = TypeVar("Result")

_ROUNDS_UNTIL_HUNG = 3
"""Rounds are counted instead of seconds, so that a recorder that was itself starved blames nothing else."""


class _ProbeOutcome(NamedTuple, Generic[Result]):
    result: Result | None
    error: str
    finished: float


class Probe(Generic[Result]):
    """Calls a function again and again, but never before the previous call has returned.

    `result` is that of the last call that succeeded.
    """

    def __init__(self, measure: Callable[[], Result], interval_s: float) -> None:
        self.interval_s = interval_s
        self.result: Result | None = None
        self.started = float("-inf")
        self._measure = measure
        self._reading: Reading | None = None
        self._outcome: _ProbeOutcome[Result] | None = None
        self._rounds_waited: int | None = None

    def poll(self, now: float, *, is_wanted: bool = True) -> Reading | None:
        """Take the outcome of the last call, and start the next if it is due. Return whether the function responds."""
        if outcome := self._outcome:
            self._outcome = self._rounds_waited = None
            self.result = self.result if outcome.error else outcome.result
            self._reading = self._reading_of(outcome)
        if self._rounds_waited is not None:
            self._rounds_waited += 1
            if self._rounds_waited >= _ROUNDS_UNTIL_HUNG:
                self._reading = Reading("hung", since=self.started)
        elif is_wanted and now - self.started >= self.interval_s:
            self.started = now
            self._rounds_waited = 0
            threading.Thread(target=self._call, args=(now,), daemon=True).start()
        return self._reading

    def _reading_of(self, outcome: _ProbeOutcome[Result]) -> Reading:
        if outcome.error == subprocess.TimeoutExpired.__name__:
            return Reading("hung", since=self.started)
        state = "failing" if outcome.error else "responding"
        return Reading(state, since=outcome.finished, notes={"error": outcome.error})

    def _call(self, started: float) -> None:
        began = time.monotonic()
        result, error = None, ""
        try:
            result = self._measure()
        except Exception as failure:  # noqa: BLE001 - Otherwise, the probe would seem to hang forever.
            # The text of an exception could quote a file.
            error = errno.errorcode.get(getattr(failure, "errno", 0), type(failure).__name__)
        self._outcome = _ProbeOutcome(result, error, started + time.monotonic() - began)


def run_command(*command: str) -> str:
    """Return the output of a command. It has no time limit, because only its probe waits for it."""
    return subprocess.run(  # noqa: S603 - All commands are constants.
        command, stdin=subprocess.DEVNULL, capture_output=True, check=True, encoding="utf-8", errors="replace"
    ).stdout
