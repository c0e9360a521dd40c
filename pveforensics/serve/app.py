"""Assembles the web application, and turns errors into answers."""

import logging
from http import HTTPStatus

from starlette.applications import Starlette
from starlette.exceptions import HTTPException
from starlette.requests import ClientDisconnect, Request
from starlette.responses import Response
from starlette.types import ASGIApp

from pveforensics.common.disk import is_disk_full
from pveforensics.serve.access import AccessGate
from pveforensics.serve.answers import error_answer
from pveforensics.serve.case_queue import CaseQueue
from pveforensics.serve.refusal import RefusedRequestError, disk_full
from pveforensics.serve.routes import CaseRoutes
from pveforensics.serve.settings import ServerSettings
from pveforensics.serve.store import CaseStore

_log = logging.getLogger(__name__)


def build_app(store: CaseStore, queue: CaseQueue, settings: ServerSettings, key: str) -> ASGIApp:
    """Return the application. The gate is outermost, so that even the answer to a bug has its headers."""
    errors = (RefusedRequestError, HTTPException, ClientDisconnect, OSError, Exception)
    app = Starlette(
        routes=CaseRoutes(store, queue, settings).table(),
        exception_handlers=dict.fromkeys(errors, _answer_error),
        lifespan=lambda _: queue.running(),
    )
    app.router.redirect_slashes = False  # Behind a proxy, its redirects would lead from https to http.
    return AccessGate(app, settings, key)


async def _answer_error(request: Request, error: Exception) -> Response:
    refusal = _as_refusal(request, error)
    return error_answer(request, refusal.status, str(refusal))


def _as_refusal(request: Request, error: Exception) -> RefusedRequestError:
    """Return the status and message that the client gets for an exception. Internal details stay in the log."""
    if isinstance(error, RefusedRequestError):
        return error
    if isinstance(error, ClientDisconnect):
        return RefusedRequestError(HTTPStatus.BAD_REQUEST, "The connection was lost during the upload.")
    if isinstance(error, HTTPException):
        # The upload route `PUT /{name}` matches any name, so a GET of a missing page arrives here as 405, not 404.
        if error.status_code == HTTPStatus.METHOD_NOT_ALLOWED and request.method not in ("GET", "HEAD"):
            return RefusedRequestError(HTTPStatus.METHOD_NOT_ALLOWED, "This address does not support the method.")
        return RefusedRequestError(HTTPStatus.NOT_FOUND, "This page does not exist.")
    if is_disk_full(error):
        return disk_full()
    if isinstance(error, OSError):  # Uvicorn logs all other errors.
        _log.error("A request failed: %s", error)
    return RefusedRequestError(HTTPStatus.INTERNAL_SERVER_ERROR, "Internal error. The server log has the details.")
