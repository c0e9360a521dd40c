"""Checks that another machine would produce the same results as this one, and that it shares the storage."""

import os

from msgspec import Struct

from pveforensics.errors import PveForensicsError
from pveforensics.fleet.storage_choice import storage_for
from pveforensics.fleet.tasks import RunOptions
from pveforensics.rulepack import load_pack
from pveforensics.version import __version__

_SHARE_STORAGE = "Mount it at the same path on all machines, or use a URL such as s3://bucket/directory."


class WorkerRequirements(Struct, frozen=True):
    """What a worker must have in common with the run.

    The run wrote `run_id` to the file `marker` in its output directory. `bundle` is a file that the run can see.
    """

    version: str
    options: RunOptions
    marker: str
    run_id: str
    bundle: str | None


def describe_other_version(found: str, expected: str) -> str:
    """Return the end of a sentence about a machine that has another version."""
    return f"runs pveforensics {found}, but this command is version {expected}. Install the same version on both."


def find_worker_problem(required: WorkerRequirements, options: RunOptions) -> str | None:
    """Return why this machine cannot take part, as the end of a sentence whose subject is the worker, or None."""
    if required.version != __version__:
        return describe_other_version(__version__, required.version)
    try:
        return _check_rules(options) or _check_output(required) or _check_bundle(required.bundle)
    except PveForensicsError as error:
        return f"cannot take part in this run. {error}"


def _check_rules(options: RunOptions) -> str | None:
    advice = "Copy each directory of --rules to the same path on all workers."
    try:
        pack = load_pack(options.analysis.rules, examples=False)
    except PveForensicsError as error:
        return f"cannot load the rules ({error}). {advice}"
    if pack.sha256 == options.rules_sha256:
        return None
    if not options.analysis.rules:
        advice = "Install the same build of pveforensics on all workers."
    return f"has a different rule pack ({pack.sha256[:12]} instead of {options.rules_sha256[:12]}). {advice}"


def _check_output(required: WorkerRequirements) -> str | None:
    """A directory with the same path is not enough, because it may be on the worker's own disk."""
    output = required.options.output
    storage = storage_for(output)
    not_shared = f"cannot see the output directory {output}. {_SHARE_STORAGE}"
    trial = f"{required.marker}-{os.urandom(6).hex()}"
    try:
        if storage.read(required.marker) != required.run_id.encode():
            return not_shared
        storage.write(trial, b"")
        storage.delete(trial)
    except FileNotFoundError:
        return not_shared
    except OSError as error:
        return (
            f"cannot use the output directory {output} ({error.strerror}). "
            "Run the workers with the same user and storage configuration as this command."
        )
    return None


def _check_bundle(location: str | None) -> str | None:
    if location is None:
        return None
    try:
        next(storage_for(location).list_files(location), None)
    except OSError as error:
        return f"cannot see {location} ({error.strerror}). {_SHARE_STORAGE}"
    return None
