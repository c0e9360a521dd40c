"""The error with which any part of the server turns a request down."""

from http import HTTPStatus

from pveforensics.errors import PveForensicsError


class RefusedRequestError(PveForensicsError):
    """A request is answered with `status`, and the message is the reason that the user reads.

    `field` is the field of a form that has the mistake.
    """

    def __init__(self, status: HTTPStatus, reason: str, field: str | None = None) -> None:
        super().__init__(reason)
        self.status = status
        self.field = field


def bad_request(reason: str, field: str | None = None) -> RefusedRequestError:
    """Return the error for a request that is invalid."""
    return RefusedRequestError(HTTPStatus.BAD_REQUEST, reason, field)


def no_such_case() -> RefusedRequestError:
    """Return the error for a case that is not there."""
    return RefusedRequestError(HTTPStatus.NOT_FOUND, "This case does not exist. It may have expired or been deleted.")


def disk_full() -> RefusedRequestError:
    """Return the error for data that the disk cannot take."""
    return RefusedRequestError(
        HTTPStatus.INSUFFICIENT_STORAGE, "The server is low on disk space. Delete old cases and try again."
    )
