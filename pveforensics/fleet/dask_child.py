"""The main program of the processes in which a Dask worker runs its tasks.

Its arguments are the file descriptor of a socket and its own temporary directory. It answers each pickled call on the
socket with the pickled result or error. It ends with the worker, or when it has been idle for a while.
"""

import gc
import os
import pickle
import shutil
import sys
import threading
from contextlib import suppress
from multiprocessing.connection import Connection
from typing import NoReturn

from pveforensics.errors import PveForensicsError
from pveforensics.interrupts import ignore_stops

_IDLE_S = 120
"""A run that was killed cannot dismiss its processes, so they end after this long without a task."""


def main() -> None:
    """Answer calls until there are no more."""
    ignore_stops()  # Ctrl-C reaches all processes of a worker, and must not count against the bundle in progress.
    threading.Thread(target=_exit_with_worker, daemon=True).start()
    gc.set_threshold(100_000)  # Logs make millions of objects, and none of them has reference cycles.
    connection = Connection(int(sys.argv[1]))
    with suppress(EOFError, ConnectionError):
        while connection.poll(_IDLE_S):
            connection.send_bytes(_answer(connection.recv_bytes()))
    _exit()


def _answer(call: bytes) -> bytes:
    try:
        return pickle.dumps(pickle.loads(call)())  # noqa: S301 - Dask runs whatever its clients send in any case.
    except PveForensicsError as error:
        return pickle.dumps(error)


def _exit_with_worker() -> None:
    """Block until the worker has ended, then exit. The worker keeps standard input open for as long as it runs."""
    os.read(0, 1)
    _exit()


def _exit() -> NoReturn:
    """Remove the temporary directory, which may hold the copy of a bundle, and end the process."""
    shutil.rmtree(sys.argv[2], ignore_errors=True)
    os._exit(0)


if __name__ == "__main__":
    main()
