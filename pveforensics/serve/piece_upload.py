"""Uploads in pieces, which can be resumed after a broken connection or a restart of the server."""

import asyncio
import re
from collections.abc import AsyncIterator
from contextlib import suppress
from typing import Annotated

import msgspec

from pveforensics.common import disk
from pveforensics.serve import quota
from pveforensics.serve.case_options import read_options
from pveforensics.serve.record import CaseOptions, CaseRecord, CaseState, UploadedFile
from pveforensics.serve.refusal import bad_request
from pveforensics.serve.settings import ServerSettings
from pveforensics.serve.store import CaseStore

_RANGE = re.compile(r"bytes ([0-9]{1,18})-([0-9]{1,18})/([0-9]{1,18})")


class _AnnouncedFile(msgspec.Struct):
    name: Annotated[str, msgspec.Meta(min_length=1)]
    size: Annotated[int, msgspec.Meta(ge=0)]
    directory: Annotated[int, msgspec.Meta(ge=0, le=2**31)] | None = None
    modified: Annotated[float, msgspec.Meta(ge=0, le=2**33)] | None = None


class _AnnouncedUpload(msgspec.Struct):
    files: Annotated[list[_AnnouncedFile], msgspec.Meta(min_length=1)]


def announce_upload(
    body: bytes, by: str | None, options: CaseOptions, store: CaseStore, settings: ServerSettings
) -> CaseRecord:
    """Return a new case that expects the files listed in `body`. Raises RefusedRequestError.

    Options in the body replace those in `options`.
    """
    try:
        files = msgspec.json.decode(body, type=_AnnouncedUpload).files
        fields = msgspec.json.decode(body)
    except (ValueError, RecursionError):
        raise bad_request('The request is not valid. Send {"files": [{"name": "a.tgz", "size": 9}]}.') from None
    for number, file in enumerate(files):
        quota.check_file(number, file.name)
    quota.check_paths([(file.directory, file.name) for file in files if file.directory is not None])
    total = sum(file.size for file in files)
    quota.check_size(total, settings)
    quota.check_space(total, settings)
    expected = [UploadedFile(**msgspec.structs.asdict(file)) for file in files]
    record = store.new_record(expected, by, read_options(fields, options))
    with store.scratch_directory() as scratch:
        store.add(record, scratch)
    return record


def parse_range(header: str | None, size: int) -> range:
    """Return the bytes that `Content-Range` names, or the complete file without it. Raises RefusedRequestError."""
    if header is None:
        return range(size)
    found = _RANGE.fullmatch(header)
    if not found or not int(found[1]) <= int(found[2]) < int(found[3]) == size:
        raise bad_request(f"Content-Range is not valid. Use the format 'bytes FIRST-LAST/{size}'.")
    return range(int(found[1]), int(found[2]) + 1)


async def receive_piece(
    record: CaseRecord, number: int, span: range, chunks: AsyncIterator[bytes], store: CaseStore, limits: ServerSettings
) -> bool:
    """Append the bytes `span`, which arrive as `chunks`, to the file with index `number` of a resumable upload.

    Return False if the case takes no more data, or if the piece does not start where the stored file ends. The position
    is checked again before every write instead of holding a lock. A sender can therefore resume at once, even if the
    server has not yet noticed that the previous connection is dead.
    """
    file, path = record.files[number], store.part_path(record, number)
    position = span.start
    if record.state != CaseState.RECEIVING or file.received != position:
        return False
    quota.check_space(len(span), limits)
    async for chunk in chunks:
        if not chunk:
            continue
        store.get(record.id)  # The case may have been deleted in the meantime.
        if file.received != position:
            return False
        position += len(chunk)
        if position > span.stop:
            raise bad_request("The piece is longer than announced.")
        quota.check_space(len(chunk), limits)
        try:
            with path.open("ab") as output:
                output.write(chunk)
        finally:
            file.received = path.stat().st_size if path.exists() else 0  # A full disk can take part of a chunk.
    with suppress(FileNotFoundError):  # The file is empty, or another request has already completed the case.
        await asyncio.to_thread(disk.sync_path, path)
    return True
