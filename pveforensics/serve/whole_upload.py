"""Uploads in one request, by `curl -T` or the form. They become a case only when the last byte is on the disk.

The files of a form are streamed to the disk here, because Starlette's own parser would store each of them twice.
"""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

from python_multipart.exceptions import FormParserError
from python_multipart.multipart import MultipartParser, parse_options_header

from pveforensics.common import disk
from pveforensics.serve import case_options, quota
from pveforensics.serve.record import CaseOptions, CaseRecord, CaseState, UploadedFile
from pveforensics.serve.refusal import bad_request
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
            raise bad_request("The upload contains no file. Select at least one.")
        await asyncio.to_thread(disk.sync_tree, scratch)
        upload.record.state = CaseState.WAITING
        store.add(upload.record, scratch)


class _FormParts:
    """Receives the parser's callbacks, and passes on the files of the field `bundle` and the options."""

    def __init__(self, upload: WholeUpload, typed: dict[str, str]) -> None:
        self._upload = upload
        self._typed = typed
        self._header = self._value = self._disposition = b""
        self._is_file = False
        self._option: str | None = None
        self._option_value = b""
        self.is_complete = False

    def add_to_header(self, data: bytes, start: int, end: int) -> None:
        self._header += data[start:end]

    def add_to_value(self, data: bytes, start: int, end: int) -> None:
        self._value += data[start:end]

    def end_header(self) -> None:
        if self._header.lower() == b"content-disposition":
            self._disposition = self._value
        self._header = self._value = b""

    def begin_content(self) -> None:
        """Start a new file if the part whose headers just ended is a file of the field `bundle`, or a new option."""
        _, options = parse_options_header(self._disposition)
        self._disposition = b""
        name = options.get(b"filename", b"").decode(errors="replace")
        field = options.get(b"name", b"").decode(errors="replace")
        self._is_file = field == "bundle" and bool(name)
        self._option = field if field in case_options.LABELS else None
        self._option_value = b""
        if self._is_file:
            # All fields of our form precede its files. A mistake thus keeps them, and does not wait for the upload.
            case_options.read_some_options(self._typed, self._upload.record.options)
            self._upload.begin_file(name.replace("%22", '"'))  # Browsers escape quotation marks in this way.

    def add_content(self, data: bytes, start: int, end: int) -> None:
        if self._is_file:
            self._upload.write(data[start:end])
        elif self._option:
            self._option_value += data[start:end]
            if len(self._option_value) > 4 * case_options.longest_value(self._option):  # A character has up to 4 bytes.
                raise case_options.too_long(self._option)

    def end_content(self) -> None:
        if self._option:
            self._typed[self._option] = self._option_value.decode(errors="replace")

    def end_form(self) -> None:
        record = self._upload.record
        record.options = case_options.read_options(self._typed, record.options)
        self.is_complete = True


async def read_form(
    content_type: str, chunks: AsyncIterator[bytes], upload: WholeUpload, typed: dict[str, str]
) -> None:
    """Write the files of a form to `upload`, and its options to `typed`, where they outlast a refusal.

    Raises RefusedRequestError if the form is malformed or incomplete, or has a mistake.
    """
    parts = _FormParts(upload, typed)
    malformed = bad_request("The form data is incomplete or malformed. Try again.")
    try:
        parser = MultipartParser(
            parse_options_header(content_type)[1].get(b"boundary", b""),
            {
                "on_header_field": parts.add_to_header,
                "on_header_value": parts.add_to_value,
                "on_header_end": parts.end_header,
                "on_headers_finished": parts.begin_content,
                "on_part_data": parts.add_content,
                "on_part_end": parts.end_content,
                "on_end": parts.end_form,
            },
        )
        async for chunk in chunks:
            parser.write(chunk)
    except FormParserError:
        raise malformed from None
    if not parts.is_complete:
        raise malformed
