"""The two directories of `fleet --redact`, which never mix with each other or with the output of a plain run.

The output directory has only pseudonyms. The ledger needs the real paths, so it is in a private directory next to it.
"""

from pathlib import Path

from pveforensics.errors import UsageError
from pveforensics.fleet.locations import is_remote
from pveforensics.fleet.store import STATE, OutputStore
from pveforensics.fleet.tasks import RunOptions

SHARED_MARKER = f"{STATE}/redacted"
PRIVATE_MARKER = f"{STATE}/map-fingerprint"
"""Identifies the map whose pseudonyms the stored cases have."""


def private_directory(output: str) -> str:
    """Return the directory with the ledger of a redacted output directory."""
    return f"{output}.PRIVATE"


def default_map(output: str) -> str:
    """Return the map of a redacted output directory, unless --redact-map names another."""
    return f"{output}.PRIVATE-map.json"


def check_directories(options: RunOptions) -> None:
    """Raise UsageError if the run would put real names and pseudonyms into one directory."""
    output = options.output
    if options.redact_map is None:
        if OutputStore(output).list_names(STATE) & {SHARED_MARKER, PRIVATE_MARKER}:
            raise UsageError(
                f"{output} belongs to a run with --redact. Add --redact, or choose another directory with -o."
            )
        return
    if is_remote(output):
        raise UsageError("--redact requires a local output directory. Upload the directory after the run.")
    if Path(options.redact_map).resolve().is_relative_to(Path(output).resolve()):
        raise UsageError("--redact-map: The map contains the real names. Specify a file outside the output directory.")
    for directory, marker in ((output, SHARED_MARKER), (private_directory(output), PRIVATE_MARKER)):
        if _has_other_content(Path(directory), marker):
            raise UsageError(
                f"{directory} contains files that are not from a run with --redact. Choose a new directory with -o."
            )


def _has_other_content(directory: Path, marker: str) -> bool:
    """Return whether an unmarked directory has files, apart from the lock that a run creates before the marker."""
    if not directory.is_dir() or (directory / marker).exists():
        return False
    return any(path not in (directory / STATE, directory / STATE / "lock") for path in directory.rglob("*"))
