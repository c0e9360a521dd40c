"""Uploads in one request, by `curl -T` or the form. They become a case only when the last byte is on the disk."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from http import HTTPStatus
from pathlib import Path

from pveforensics.common import disk
from pveforensics.serve import quota
from pveforensics.serve.record import CaseOptions, CaseRecord, CaseState, UploadedFile
from pveforensics.serve.refusal import RefusedRequestError
from pveforensics.serve.settings import ServerSettings
from pveforensics.serve.store import CaseStore


class WholeUpload:
    """Writes one file after the other to a scratch directory."""

    def __init__(self, record: CaseRecord, scratch: Path, settings: ServerSettings) -> None:
        self.record = record
        self._scratch = scratch
        self._settings = settings
        self._path = scratch
        self._total = 0

    def begin_file(self, name: str) -> None:
        """Start the next file."""
        number = len(self.record.files)
        quota.check_file(number, name)
        self.record.files.append(UploadedFile(name, 0))
        self._path = self._scratch / self.record.bundle_path(number)
        self._path.parent.mkdir(parents=True)
        self._path.touch()

    def write(self, data: bytes) -> None:
        """Append to the current file. Other uploads share the disk, so its space is checked each time."""
        self._total += len(data)
        quota.check_size(self._total, self._settings)
        quota.check_space(len(data), self._settings)
        with self._path.open("ab") as output:
            output.write(data)
        file = self.record.files[-1]
        file.size = file.received = file.size + len(data)


@asynccontextmanager
async def receive_whole(
    store: CaseStore, settings: ServerSettings, by: str | None, options: CaseOptions
) -> AsyncIterator[WholeUpload]:
    """Give an upload to write to. It is stored as a waiting case if the block succeeds, and discarded otherwise."""
    with store.scratch_directory() as scratch:
        upload = WholeUpload(store.new_record([], by, options), scratch, settings)
        yield upload
        if not upload.record.files:
            raise RefusedRequestError(HTTPStatus.BAD_REQUEST, "The upload contains no file. Select at least one.")
        await asyncio.to_thread(disk.sync_tree, scratch)
        upload.record.state = CaseState.WAITING
        store.add(upload.record, scratch)
