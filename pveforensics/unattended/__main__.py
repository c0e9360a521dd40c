"""The entry point of the systemd units: `python -m pveforensics.unattended boot|check`.

Each run is a module with `run(settings, store) -> int`, which returns the exit code.
"""

import importlib
import os
import sys
from collections.abc import Sequence
from pathlib import Path

from pveforensics.errors import PveForensicsError
from pveforensics.unattended.journal import log_error, log_info
from pveforensics.unattended.settings import SETTINGS_FILE, read_settings
from pveforensics.unattended.store import STATE_DIRECTORY, ResultStore, lock_directory

_MODULES = {"boot": "pveforensics.unattended.boot", "check": "pveforensics.unattended.nightly"}


def main() -> None:
    """Carry out the run that the command line names, and exit."""
    os.umask(0o077)
    # Otherwise, numpy starts one thread per core for matrix products, which this program never uses.
    os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")
    sys.exit(dispatch(sys.argv[1:]))


def dispatch(arguments: Sequence[str]) -> int:
    """Carry out one run and return its exit code. systemd sets STATE_DIRECTORY."""
    if len(arguments) != 1 or arguments[0] not in _MODULES:
        log_error("Usage: unattended boot|check")
        return 2
    name = arguments[0]
    settings = read_settings(Path(os.environ.get("PVEFORENSICS_SETTINGS", SETTINGS_FILE)))
    try:
        store = ResultStore(Path(os.environ.get("STATE_DIRECTORY", STATE_DIRECTORY), name), settings)
        with lock_directory(store.directory) as has_lock:
            if not has_lock:
                log_info("Another run is in progress, so this one does nothing.")
                return 0
            return int(importlib.import_module(_MODULES[name]).run(settings, store))
    except (PveForensicsError, OSError) as error:
        log_error(str(error))
        return 1


if __name__ == "__main__":
    main()
