"""The gate that every request passes: its host, its origin and the key are checked, and the answer gets its headers."""

import hmac
from http import HTTPStatus
from urllib.parse import quote, urlencode, urlsplit

from starlette.datastructures import MutableHeaders
from starlette.requests import Request
from starlette.responses import Response
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from pveforensics.report import serve_pages
from pveforensics.serve.answers import error_answer, json_answer, page_answer, redirect_answer, wants_page
from pveforensics.serve.settings import DAY_S, ServerSettings

_READ_ONLY = ("GET", "HEAD")
_HEADERS = {
    "X-Content-Type-Options": "nosniff",
    "Cache-Control": "no-store",
    "X-Robots-Tag": "noindex",
    "Referrer-Policy": "same-origin",  # With no-referrer, browsers send "Origin: null" from our own form.
    "Content-Security-Policy": "default-src 'none'; frame-ancestors 'none'",
}


class AccessGate:
    """ASGI middleware that refuses by default, so that a new route cannot be public by accident."""

    def __init__(self, app: ASGIApp, settings: ServerSettings, key: str) -> None:
        self._app = app
        self._settings = settings
        self._key = key
        self._hosts = {urlsplit(settings.address).hostname, settings.host, "localhost"}
        self._cookie_name = f"pveforensics-{settings.port}"  # Cookies do not distinguish ports.
        self._cookie = hmac.new(key.encode(), b"cookie", "sha256").hexdigest()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer a request here, or pass it on."""
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        request = Request(scope)

        async def send_with_headers(message: Message) -> None:
            if message["type"] == "http.response.start":
                _add_headers(request, message)
            await send(message)

        await (self._intercept(request) or self._app)(scope, receive, send_with_headers)

    def _intercept(self, request: Request) -> Response | None:
        """Return the gate's own response, which is a refusal or a sign-in, or None to let the request through."""
        if _host_name(request.headers.get("host", "")) not in self._hosts:
            reason = "The server is not configured for this host name. Use its address, or start it with --url."
            return error_answer(request, HTTPStatus.BAD_REQUEST, reason)
        is_read_only = request.method in _READ_ONLY
        if not is_read_only and _is_cross_origin(request):
            return error_answer(request, HTTPStatus.FORBIDDEN, "Requests from other sites are not allowed.")
        # A link to a redacted report is for people without the key. Its route checks the token in the path.
        if is_read_only and request.scope["path"].startswith("/out/"):
            return None
        if is_read_only and _is_same_secret(request.query_params.get("key", "").strip(), self._key):
            return self._sign_in(request)
        return None if self._is_authorized(request) else _ask_for_key(request)

    def _is_authorized(self, request: Request) -> bool:
        scheme, _, token = request.headers.get("authorization", "").partition(" ")
        has_key = scheme.lower() == "bearer" and _is_same_secret(token.strip(), self._key)
        return has_key or _is_same_secret(request.cookies.get(self._cookie_name, ""), self._cookie)

    def _sign_in(self, request: Request) -> Response:
        """Exchange the key for a cookie, and take it out of the address bar."""
        query = urlencode(_query_without_key(request))
        answer = redirect_answer(_own_path(request) + (f"?{query}" if query else ""))
        # SameSite=Strict would ask for the key after every click on a link in a ticket.
        answer.set_cookie(
            self._cookie_name, self._cookie, 30 * DAY_S, secure=self._settings.is_https, httponly=True, samesite="lax"
        )
        return answer


def _add_headers(request: Request, start: Message) -> None:
    headers = MutableHeaders(scope=start)
    for name, value in _HEADERS.items():
        headers.setdefault(name, value)
    # The announced body will not be sent or has stalled, so the connection cannot carry another request.
    is_body_withheld = start["status"] >= HTTPStatus.BAD_REQUEST and "expect" in request.headers
    if is_body_withheld or start["status"] == HTTPStatus.REQUEST_TIMEOUT:
        headers["Connection"] = "close"


def _ask_for_key(request: Request) -> Response:
    """Return a 401 response: the sign-in page for a browser, or JSON for a script."""
    if wants_page(request):
        answer = page_answer(_key_page(request), HTTPStatus.UNAUTHORIZED)
    else:
        reason = "The access key is missing or wrong. Send it in the header 'Authorization: Bearer KEY'."
        answer = json_answer({"reason": reason}, HTTPStatus.UNAUTHORIZED)
    answer.headers["WWW-Authenticate"] = "Bearer"
    return answer


def _key_page(request: Request) -> str:
    """Return the sign-in page, which says why it appears if that is not obvious."""
    path = _own_path(request)
    if request.method in _READ_ONLY:
        return serve_pages.key_page(path, _query_without_key(request), is_key_wrong="key" in request.query_params)
    # The forms of a case are sent to its own page, but the address of the upload has no page.
    return serve_pages.key_page(path if path.startswith("/cases/") else "/", has_expired=True)


def _query_without_key(request: Request) -> list[tuple[str, str]]:
    return [(name, value) for name, value in request.query_params.multi_items() if name != "key"]


def _own_path(request: Request) -> str:
    """Return the requested path in a form that a browser cannot take for the address of another host."""
    return "/" + quote(request.scope["path"].lstrip("/"))


def _host_name(header: str) -> str | None:
    """Return the name in a Host header without its port, or None if the header is malformed or names a user."""
    try:
        return None if "@" in header else urlsplit(f"//{header}").hostname
    except ValueError:
        return None


def _is_cross_origin(request: Request) -> bool:
    """Return whether a browser sent the request on behalf of another site.

    Scripts send neither header. They are accepted, because they have no cookie that another site could abuse.
    """
    if site := request.headers.get("sec-fetch-site"):
        return site not in ("same-origin", "none")
    origin = request.headers.get("origin")
    return origin is not None and origin.partition("://")[2].lower() != request.headers["host"].lower()


def _is_same_secret(given: str, expected: str) -> bool:
    return hmac.compare_digest(given.encode(errors="replace"), expected.encode())
