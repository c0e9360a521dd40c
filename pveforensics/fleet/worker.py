"""The main program of a local worker process: `python -m pveforensics.fleet.worker DESCRIPTOR SCRATCH_DIRECTORY`.

It receives calls through a connection, and answers each with `STARTED` and then with the result or the exception.
"""

import gc
import os
import shutil
import sys
import tempfile
import threading
from contextlib import suppress
from multiprocessing.connection import Connection

from pveforensics.errors import PveForensicsError

if sys.platform != "win32":
    import resource

STARTED = "started"
"""The modules of the function are imported, so the time limit of the call begins."""

_MOST_CALLS = 200
"""Caches grow a little with each bundle. Replacing a worker costs about as much as four small bundles."""

_MOST_GROWTH = 256 << 20
"""Python rarely returns memory, so a worker whose peak has grown by more bytes than this is replaced."""


def main(descriptor: int, scratch: str) -> None:
    """Answer calls until the connection is closed. With each result, tell whether this worker should be replaced."""
    tempfile.tempdir = scratch
    threading.Thread(target=_end_with_parent, args=(scratch,), daemon=True).start()
    gc.set_threshold(100_000)  # Logs create millions of objects without reference cycles.
    connection = Connection(descriptor)
    most_bytes = _peak_bytes() + _MOST_GROWTH  # On Linux, the peak starts at that of the parent.
    with suppress(EOFError, ConnectionError):
        for number in range(1, _MOST_CALLS + 1):
            function, item, options = connection.recv()
            connection.send(STARTED)
            try:
                result = function(item, options)
            except PveForensicsError as error:
                result = error
            connection.send((result, number == _MOST_CALLS or _peak_bytes() > most_bytes))
            gc.collect()
            if number == 1:
                gc.freeze()  # The modules and rules stay, so later collections need not search them.
    _end_with_parent(scratch)


def _peak_bytes() -> int:
    peak = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
    return peak if sys.platform == "darwin" else peak * 1024


def _end_with_parent(scratch: str) -> None:
    """Exit when standard input ends. Only the parent holds its other end, so this also notices if it was killed."""
    os.read(0, 1)
    shutil.rmtree(scratch, ignore_errors=True)
    os._exit(0)


if __name__ == "__main__":
    main(int(sys.argv[1]), sys.argv[2])
