"""The limits on what an upload may put on the disk."""

from http import HTTPStatus

from pveforensics.bundle.limits import size_words
from pveforensics.common import disk
from pveforensics.serve.refusal import RefusedRequestError, bad_request, disk_full
from pveforensics.serve.settings import ServerSettings

MOST_FILES = 1000
LONGEST_NAME = 1000


def check_size(size: int, settings: ServerSettings) -> None:
    """Raise RefusedRequestError if the files of one case are too large."""
    if size > settings.max_size_bytes:
        raise RefusedRequestError(
            HTTPStatus.REQUEST_ENTITY_TOO_LARGE,
            f"The upload exceeds the size limit of {size_words(settings.max_size_bytes)}.",
        )


def check_space(size: int, settings: ServerSettings) -> None:
    """Raise RefusedRequestError if `size` more bytes would use the space that is reserved for reports."""
    if disk.free_bytes(settings.data) - size < settings.reserve_bytes:
        raise disk_full()


def check_file(number: int, name: str) -> None:
    """Raise RefusedRequestError for a file that would bloat the record of its case."""
    if number >= MOST_FILES:
        raise RefusedRequestError(
            HTTPStatus.REQUEST_ENTITY_TOO_LARGE, f"A case can have at most {MOST_FILES:,} files. Upload an archive."
        )
    if len(name) > LONGEST_NAME:
        raise bad_request(f"A file name is longer than {LONGEST_NAME:,} characters.")
