"""The entry point of both `pveforensics` and `python -m pveforensics`."""

import gc
import os
import sys

from pveforensics.common.interrupts import end_process_on_stop, ignore_stops


def main() -> None:
    """Import and run the command line. Ctrl-C during the import gives one line and exit code 130, as it does later."""
    _replace_closed_streams()
    end_process_on_stop()
    # Otherwise, numpy starts one thread per core for matrix products, which this program never uses.
    os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")
    # By default, Python looks for reference cycles every few hundred objects. Logs create millions of objects without
    # any, and even a cluster with thousands of guests stays below this threshold.
    gc.set_threshold(10_000_000)
    from pveforensics import cli  # noqa: PLC0415 - its import may be interrupted too

    try:
        cli.main()
    finally:
        ignore_stops()  # The exit code is decided, and Python would die of a signal while it shuts down.
        gc.freeze()  # Otherwise, Python searches all remaining objects for cycles several times before it exits.


def _replace_closed_streams() -> None:
    """Replace each closed standard stream (`2>&-`) by the null device.

    Otherwise, an output file would get its file descriptor, and the stream would be None in Python.
    """
    for name, mode in (("stdin", "r"), ("stdout", "w"), ("stderr", "w")):
        if getattr(sys, name) is None:
            setattr(sys, name, os.fdopen(os.open(os.devnull, os.O_RDWR), mode, encoding="utf-8"))


if __name__ == "__main__":
    main()
