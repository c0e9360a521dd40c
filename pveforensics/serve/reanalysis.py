"""Analyzes the files of a case again, with other options.

A finished report never changes, because its address may already be in a ticket. The new analysis is therefore a case of
its own, which expires and is deleted together with the case that brought the files.
"""

import asyncio
import shutil
from http import HTTPStatus
from pathlib import Path

from msgspec.structs import replace

from pveforensics.common import disk
from pveforensics.serve import quota
from pveforensics.serve.record import AnalysisResult, CaseOptions, CaseRecord, CaseState
from pveforensics.serve.refusal import RefusedRequestError
from pveforensics.serve.settings import ServerSettings
from pveforensics.serve.store import CaseStore


def find_analysis(record: CaseRecord, options: CaseOptions, store: CaseStore) -> CaseRecord | None:
    """Return the case that already has the same files and options, unless it has failed."""
    for other in store.with_same_files(record):
        is_same = replace(other.options, ticket_number=options.ticket_number) == options
        if is_same and other.state != CaseState.FAILED:
            return other
    return None


async def prepare_analysis(
    record: CaseRecord, options: CaseOptions, store: CaseStore, settings: ServerSettings
) -> CaseRecord:
    """Return a waiting case with the files of `record`. A failed case has no report to preserve, so it is reused."""
    if not record.is_final:
        raise RefusedRequestError(HTTPStatus.CONFLICT, "This case is not finished. Wait for its result.")
    if record.state == CaseState.FAILED:
        record.state = CaseState.WAITING
        record.options = options
        record.result = AnalysisResult()
        record.tries = 0
        store.try_to_save(record)
        return record
    quota.check_space(0, settings)
    repeated = store.new_record([replace(file) for file in record.files], record.by, options)
    repeated.state = CaseState.WAITING
    repeated.source = record.source or record.id
    repeated.has_named_folders = record.has_named_folders
    with store.scratch_directory() as scratch:
        await asyncio.to_thread(_share_files, record, store.directory(record), scratch, settings)
        store.get(record.id)  # The case may have been deleted in the meantime.
        store.add(repeated, scratch, source=record)
    return repeated


def _share_files(record: CaseRecord, directory: Path, scratch: Path, settings: ServerSettings) -> None:
    """Link the uploaded files into `scratch`, so that they take no more space, or else copy them."""
    for number, file in enumerate(record.files):
        original = directory / record.bundle_path(number)
        target = scratch / record.bundle_path(number)
        target.parent.mkdir(parents=True, exist_ok=True)
        try:
            target.hardlink_to(original)
        except FileNotFoundError:
            raise RefusedRequestError(HTTPStatus.CONFLICT, f"{file.name} is no longer on the server.") from None
        except OSError:
            quota.check_space(file.size, settings)
            shutil.copy2(original, target)
    disk.sync_tree(scratch)
