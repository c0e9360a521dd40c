"""Where both `pveforensics` and `python -m pveforensics` begin."""

import gc
import os
import signal
import sys

STOPS = ("SIGINT", "SIGTERM", "SIGHUP")
"""Ctrl-C, `timeout` or a container's stop, and a connection that is lost: all end a run in the same way, and nothing is left behind."""


def main() -> None:
    """Load the command line and run it; Ctrl-C while it still loads is one line and 130, as later."""
    _replace_closed_streams()
    os.environ.setdefault(
        "OPENBLAS_NUM_THREADS", "1"
    )  # numpy would start a thread a core for products of matrices that nobody asks for
    gc.set_threshold(
        100_000
    )  # else Python looks for reference cycles after some hundred new objects: logs make millions, and none has any
    known = [getattr(signal, name) for name in STOPS if hasattr(signal, name)]
    heard = [
        number for number in known if signal.getsignal(number) != signal.SIG_IGN
    ]  # else our parent wants it ignored
    for number in heard:
        signal.signal(number, _leave)
    from pveforensics import cli  # noqa: PLC0415 - its import is what may be interrupted

    for number in heard:
        signal.signal(number, signal.default_int_handler)
    cli.main()


def _replace_closed_streams() -> None:
    """A standard stream that is closed (`2>&-`) is the null device from here on: an output would get its number, and Python has None for it."""
    for name, mode in (("stdin", "r"), ("stdout", "w"), ("stderr", "w")):
        if getattr(sys, name) is None:
            setattr(sys, name, os.fdopen(os.open(os.devnull, os.O_RDWR), mode, encoding="utf-8"))


def _leave(*_: object) -> None:
    """Leave at once: an exception would be lost in some corners of Python's import machinery."""
    os.write(2, b"pveforensics: interrupted\n")
    os._exit(130)


if __name__ == "__main__":
    main()
