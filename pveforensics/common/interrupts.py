"""Ensures that a stopped run leaves no process, temporary file or partial output behind.

The command does not unwind when it is stopped. An exception from a signal handler can be lost in an import or a
finalizer, can be cut short by a second Ctrl-C, and would wait for a thread that reads from a stalled pipe. Instead,
whatever has to be undone is registered with `cleaning_up`, and the handler undoes it and ends the process. A Python
program that calls us keeps its own handlers, and `cleaning_up` then acts as a `finally` clause.
"""

import os
import signal
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress

EXIT_INTERRUPTED = 130

STOPS = tuple(getattr(signal, name) for name in ("SIGINT", "SIGTERM", "SIGHUP") if hasattr(signal, name))
"""Ctrl-C, `timeout` or a container's stop, and a lost connection all end a run in the same way."""

GRACE_S = 3
"""A run whose files are already in place has this many seconds to finish before a stop ends it."""

_cleanups: list[Callable[[], object]] = []
_published = threading.Event()


def end_process_on_stop() -> None:
    """Install the handler for each stop signal, unless the parent process ignores that signal, as `nohup` does."""
    for number in STOPS:
        if signal.getsignal(number) != signal.SIG_IGN:
            signal.signal(number, _answer_stop)


def ignore_stops() -> None:
    """Ignore all stop signals from now on."""
    for number in STOPS:
        signal.signal(number, signal.SIG_IGN)


def note_published() -> None:
    """Record that files were replaced, so that a late stop does not report a finished run as interrupted."""
    _published.set()


@contextmanager
def cleaning_up(cleanup: Callable[[], object]) -> Iterator[None]:
    """Call `cleanup` when the block ends or the process is stopped within it. It may be called twice."""
    _cleanups.append(cleanup)
    try:
        yield
    finally:
        with holding_stops():
            _cleanups.remove(cleanup)
            cleanup()


@contextmanager
def holding_stops() -> Iterator[None]:
    """Delay stop signals, such as Ctrl-C, until the end of a short block that must not be interrupted.

    The handlers are replaced by one that only records the signal. Afterward they are restored, and the first recorded
    signal is raised again. A signal mask would not do, because it covers only one thread.
    """
    if threading.current_thread() is not threading.main_thread():  # Python runs handlers in the main thread only.
        yield
        return
    arrived: list[int] = []
    answered = [number for number in STOPS if signal.getsignal(number) not in (signal.SIG_IGN, None)]
    handlers = {number: signal.signal(number, lambda stop, _: arrived.append(stop)) for number in answered}
    try:
        yield
    finally:
        for number, handler in handlers.items():
            signal.signal(number, handler)
        if arrived:
            signal.raise_signal(arrived[0])


def _answer_stop(*_: object) -> None:
    """Handle a stop signal: end the process now or, if its files are already in place, after `GRACE_S` seconds."""
    ignore_stops()
    if not _published.is_set():
        _end_process()
    timer = threading.Timer(GRACE_S, _end_process)
    timer.daemon = True
    timer.start()


def _end_process() -> None:
    """Run the registered cleanups, newest first, report the interruption, and exit without unwinding."""
    for cleanup in reversed(_cleanups):
        with suppress(Exception):
            cleanup()
    with suppress(OSError):
        erase_progress = b"\r\x1b[K" if os.isatty(2) else b""
        os.write(2, erase_progress + b"pveforensics: interrupted\n")
    os._exit(EXIT_INTERRUPTED)
