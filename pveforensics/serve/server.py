"""Assembles the web application, turns errors into answers, and starts and stops the HTTP server."""

import logging
import os
import signal
import socket
from collections.abc import Iterator
from contextlib import contextmanager
from http import HTTPStatus

import uvicorn
from msgspec.structs import replace
from starlette.applications import Starlette
from starlette.exceptions import HTTPException
from starlette.requests import ClientDisconnect, Request
from starlette.responses import Response
from starlette.types import ASGIApp

from pveforensics.common.disk import is_disk_full
from pveforensics.errors import UsageError
from pveforensics.serve.access import AccessGate
from pveforensics.serve.answers import error_answer
from pveforensics.serve.case_queue import CaseQueue
from pveforensics.serve.refusal import RefusedRequestError, bad_request, disk_full
from pveforensics.serve.routes import CaseRoutes
from pveforensics.serve.settings import ServerSettings
from pveforensics.serve.store import CaseStore, claim_directory, load_key

_MOST_CONNECTIONS = 300
_SHUTDOWN_S = 5
_log = logging.getLogger(__name__)


class UploadServer(uvicorn.Server):
    """A server that is already listening. `settings` has the actual port."""

    def __init__(self, settings: ServerSettings, listener: socket.socket) -> None:
        self.settings = settings
        self.key = load_key(settings.data)
        self._listener = listener
        store = CaseStore(settings)
        self._queue = CaseQueue(store, settings)
        config = uvicorn.Config(
            build_app(store, self._queue, settings, self.key),
            loop="asyncio",
            http="h11",
            ws="none",
            lifespan="on",
            log_config=None,
            access_log=False,  # It would record the key and the outside links.
            server_header=False,
            proxy_headers=False,
            limit_concurrency=_MOST_CONNECTIONS,
            timeout_graceful_shutdown=_SHUTDOWN_S,
        )
        super().__init__(config)

    def stop_on_signals(self) -> None:
        """Make SIGINT and SIGTERM an orderly stop. Uvicorn raises them again at its end, which must do no harm."""
        for number in (signal.SIGINT, signal.SIGTERM):
            signal.signal(number, self.handle_exit)

    def run_until_stopped(self) -> None:
        """Answer requests until SIGINT or SIGTERM arrives or `should_exit` is set."""
        self.run([self._listener])

    async def shutdown(self, sockets: list[socket.socket] | None = None) -> None:
        """Stop the analyses first, so that the requests that wait for them are answered."""
        await self._queue.stop()
        await super().shutdown(sockets)


@contextmanager
def open_server(settings: ServerSettings) -> Iterator[UploadServer]:
    """Claim the data directory and the port during the block. Raises UsageError if either is taken."""
    with claim_directory(settings.data), _listen(settings) as listener:
        yield UploadServer(replace(settings, port=listener.getsockname()[1]), listener)


def _listen(settings: ServerSettings) -> socket.socket:
    family = socket.AF_INET6 if ":" in settings.host else socket.AF_INET
    try:
        listener = socket.create_server((settings.host, settings.port), family=family)
    except OSError as error:
        cause = os.strerror(error.errno) if error.errno and error.errno > 0 else "The host name is unknown"
        raise UsageError(
            f"Cannot listen on port {settings.port} of {settings.host}: {cause}. Choose another address with --listen."
        ) from error
    listener.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return listener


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
    return error_answer(request, refusal.status, str(refusal), refusal.field)


def _as_refusal(request: Request, error: Exception) -> RefusedRequestError:
    """Return the status and message that the client gets for an exception. Internal details stay in the log."""
    if isinstance(error, RefusedRequestError):
        return error
    if isinstance(error, ClientDisconnect):
        return bad_request("The connection was lost during the upload.")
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
