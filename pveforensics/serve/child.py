"""The main program of a child process: it limits itself, carries out one order and reports the result."""

import gc
import os
import signal
import sys
import threading
import traceback
from contextlib import suppress

import msgspec

from pveforensics.bundle.limits import size_words
from pveforensics.common.disk import is_disk_full
from pveforensics.common.interrupts import ignore_stops
from pveforensics.errors import is_out_of_memory
from pveforensics.serve.messages import ChildMessage, ChildOrder, failure, out_of_space
from pveforensics.serve.record import AnalysisResult

if sys.platform != "win32":
    import resource

_GRACE_S = 60


def main() -> None:
    """Read the order from standard input, and write the messages to standard output."""
    ignore_stops()  # Ctrl-C and systemd signal all processes, but only the server may decide that a case has failed.
    order = msgspec.json.decode(sys.stdin.buffer.readline(), type=ChildOrder)
    threading.Thread(target=_exit_with_server, daemon=True).start()
    _limit_process(order)
    _send(ChildMessage(result=_carry_out(order)))
    os._exit(0)  # Freeing millions of objects one by one would only delay the answer.


def _exit_with_server() -> None:
    """Block until the server has ended, then exit. The server keeps standard input open for as long as it runs."""
    os.read(0, 1)
    os._exit(1)


def _limit_process(order: ChildOrder) -> None:
    assert sys.platform != "win32"  # `serve` refuses to start there.
    # The server enforces the time limit. The alarm ends a process that hangs in native code after the server died.
    signal.alarm(order.seconds + _GRACE_S)
    for kind, limit in ((resource.RLIMIT_AS, order.memory_bytes), (resource.RLIMIT_CORE, 0)):
        with suppress(ValueError, OSError):  # A stricter limit is already in force, or the system has none (macOS).
            resource.setrlimit(kind, (limit, limit))
    gc.set_threshold(100_000)  # Logs make millions of objects, and none of them has reference cycles.


def _carry_out(order: ChildOrder) -> AnalysisResult:
    """Run the task of an order. Any exception becomes a failed result with a reason for the user."""
    try:
        from pveforensics.serve import analysis  # noqa: PLC0415 - the limits also apply to the libraries that it loads

        if order.task == "redact":
            return analysis.write_redacted_report(order)
        if order.task == "render":
            return analysis.write_missing_texts(order)
        if order.task == "predict":
            return analysis.write_prediction(order)
        return analysis.write_reports(order, lambda path: _send(ChildMessage(reading=path)))
    except Exception as error:  # noqa: BLE001 - whatever it is, the user gets a reason
        if is_out_of_memory(error):
            error.__traceback__ = None  # Its frames hold the memory that the answer needs.
            return failure(f"The analysis exceeded the memory limit of {size_words(order.memory_bytes)}.")
        if is_disk_full(error):
            return out_of_space()
        traceback.print_exc()
        return failure(f"Internal error ({type(error).__name__}). The server log has the details. Please report it.")


def _send(message: ChildMessage) -> None:
    sys.stdout.buffer.write(msgspec.json.encode(message) + b"\n")
    sys.stdout.buffer.flush()


if __name__ == "__main__":
    main()
