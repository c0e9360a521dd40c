"""The addresses of the server, and what each of them does."""

from collections.abc import AsyncIterator, Iterable, Mapping
from http import HTTPStatus
from urllib.parse import parse_qsl

import msgspec
from msgspec.structs import replace
from starlette.requests import Request
from starlette.responses import PlainTextResponse, Response
from starlette.routing import Route

from pveforensics.collector.script import collect_script
from pveforensics.errors import UsageError
from pveforensics.report import serve_pages
from pveforensics.serve import quota
from pveforensics.serve.answers import (
    describe_case,
    file_answer,
    json_answer,
    list_cases,
    page_answer,
    pending_answer,
    redirect_answer,
    wants_page,
)
from pveforensics.serve.bodies import body_chunks, declared_length, small_body
from pveforensics.serve.case_options import LABELS, read_options
from pveforensics.serve.case_queue import CaseQueue
from pveforensics.serve.links import OutsideLinks
from pveforensics.serve.piece_upload import announce_upload, parse_range, receive_piece
from pveforensics.serve.reanalysis import find_analysis, prepare_analysis
from pveforensics.serve.record import JIRA, OUTPUTS, OUTSIDE, SUBJECTS, TICKET, CaseRecord, CaseState
from pveforensics.serve.refusal import RefusedRequestError, bad_request
from pveforensics.serve.settings import ServerSettings, parse_duration
from pveforensics.serve.store import CaseStore
from pveforensics.serve.whole_upload import read_form, receive_whole

_LONGEST_WAIT_S = 50
"""Proxies give up on an answer after 60 seconds by default."""
_PAGE_WAIT_S = 5
"""A browser shows nothing while it waits, so it soon gets a page that says what is happening."""
_FORM_OVERHEAD = 64 * 1024
"""The boundaries and headers of a form do not count toward the size limit."""
_UPLOAD_STATUS = {CaseState.DONE: HTTPStatus.OK, CaseState.FAILED: HTTPStatus.UNPROCESSABLE_ENTITY}


class CaseRoutes:
    """The request handlers. They raise RefusedRequestError for whatever they turn down."""

    def __init__(self, store: CaseStore, queue: CaseQueue, settings: ServerSettings) -> None:
        self._store = store
        self._queue = queue
        self._settings = settings
        self._links = OutsideLinks(store, queue.on_demand)
        self._page_settings = serve_pages.PageSettings(settings.max_size_bytes, settings.keep_s, LABELS)

    def table(self) -> list[Route]:
        """Return the routes."""
        return [
            Route("/", self._list),
            Route("/collect.sh", self._send_collect_script),
            Route("/out/{token}", self._send_redacted_report),
            Route("/cases", self._create, methods=["POST"]),
            Route("/cases/{id}", self._show),
            Route("/cases/{id}", self._act, methods=["POST"]),
            Route("/cases/{id}", self._delete, methods=["DELETE"]),
            Route("/cases/{id}/{number:int}", self._put_piece, methods=["PUT"]),
            Route("/cases/{id}/{output}", self._send_output),
            Route("/", self._put_bundle, methods=["PUT"]),
            Route("/{name}", self._put_bundle, methods=["PUT"]),
        ]

    async def _list(self, request: Request) -> Response:
        listing = list_cases(self._store.newest_first(), request.query_params.get("q", ""), self._settings)
        if wants_page(request):
            return page_answer(self._start_page(request, listing, serve_pages.TypedForm()))
        return json_answer(listing)

    def _start_page(self, request: Request, listing: serve_pages.JsonObject, form: serve_pages.TypedForm) -> str:
        return serve_pages.start_page(listing, self._page_settings, form, has_account=bool(_user_of(request)))

    async def _send_collect_script(self, _: Request) -> Response:
        return PlainTextResponse(collect_script(), headers={"Content-Disposition": 'attachment; filename="collect.sh"'})

    async def _send_redacted_report(self, request: Request) -> Response:
        record = await self._links.resolve(request.path_params["token"])
        return file_answer(request, record, self._store.directory(record) / OUTSIDE)

    async def _send_output(self, request: Request) -> Response:
        """Return an output. For one that is written on demand, wait up to `?wait=` seconds, and then answer 202."""
        record, name = self._case_of(request), request.path_params["output"]
        if name not in OUTPUTS.values():
            raise RefusedRequestError(HTTPStatus.NOT_FOUND, "This page does not exist.")
        if record.state != CaseState.DONE:
            raise RefusedRequestError(HTTPStatus.NOT_FOUND, "This case has no report.")
        seconds = _seconds_to_wait(request, _PAGE_WAIT_S if wants_page(request) else _LONGEST_WAIT_S)
        if not await self._queue.on_demand.wait_for(record, name, seconds):
            return pending_answer(request)
        return file_answer(request, record, self._store.directory(record) / name)

    async def _show(self, request: Request) -> Response:
        """Return a case as a page or as JSON, after waiting up to `?wait=` seconds for its result."""
        await self._queue.wait_for(self._case_of(request), _seconds_to_wait(request, 0))
        # The case is looked up again, because it may have been deleted during the wait.
        record = self._case_of(request)
        if not wants_page(request):
            return self._case_answer(record, HTTPStatus.OK)
        # The link in a report brings what was chosen there.
        typed = {name: value for name, value in request.query_params.items() if name in LABELS}
        return page_answer(self._case_page(record, serve_pages.TypedForm("again", typed)))

    def _case_page(self, record: CaseRecord, form: serve_pages.TypedForm) -> str:
        case = describe_case(record, self._settings)
        ticket = self._stored_text(record, TICKET)
        jira = self._stored_text(record, JIRA)
        others = [other for other in self._store.with_same_files(record) if other is not record]
        related = [describe_case(other, self._settings) for other in others]
        choices = self._stored_choices((record, *others))
        return serve_pages.case_page(case, self._page_settings, ticket, jira, related, choices, form=form)

    def _stored_choices(self, records: Iterable[CaseRecord]) -> list[serve_pages.JsonObject]:
        """Return the subjects that the first analysis of some files has found, even if it refused its own."""
        ended = (record for record in records if record.state in (CaseState.DONE, CaseState.FAILED))
        paths = (self._store.directory(record) / SUBJECTS for record in ended)
        texts = (path.read_text(encoding="utf-8") for path in paths if path.exists())
        try:
            return msgspec.json.decode(next(filter(None, texts), "[]"), type=list[serve_pages.JsonObject])
        except msgspec.DecodeError:  # The form also works without suggestions.
            return []

    def _stored_text(self, record: CaseRecord, name: str) -> str | None:
        path = self._store.directory(record) / name
        return path.read_text(encoding="utf-8") if record.state == CaseState.DONE and path.exists() else None

    async def _put_bundle(self, request: Request) -> Response:
        """Create a case from a body that is one file, and wait for the result. Answer 202 if it is not ready."""
        seconds = _seconds_to_wait(request, _LONGEST_WAIT_S)
        quota.check_size(declared_length(request), self._settings)
        quota.check_space(declared_length(request), self._settings)
        options = read_options(request.query_params)
        async with receive_whole(self._store, self._settings, _user_of(request), options) as upload:
            upload.begin_file(request.path_params.get("name", "upload"))
            async for chunk in self._chunks(request):
                upload.write(chunk)
        self._queue.submit(upload.record)
        await self._queue.wait_for(upload.record, seconds)
        record = self._store.get(upload.record.id)
        return self._case_answer(record, _UPLOAD_STATUS.get(record.state, HTTPStatus.ACCEPTED))

    async def _create(self, request: Request) -> Response:
        """Create a case from a form with files, or from a JSON list of files that will be uploaded in pieces."""
        if request.headers.get("content-type", "").lower().startswith("multipart/form-data"):
            return await self._receive_form(request)
        body = await small_body(request, self._settings.silence_s)
        record = announce_upload(
            body, _user_of(request), read_options(request.query_params), self._store, self._settings
        )
        self._submit_if_complete(record)
        return self._case_answer(record, HTTPStatus.CREATED)

    async def _receive_form(self, request: Request) -> Response:
        """Create a case from the files of a multipart form, queue its analysis, and redirect to its page."""
        quota.check_size(declared_length(request) - _FORM_OVERHEAD, self._settings)
        quota.check_space(declared_length(request), self._settings)
        options = read_options(request.query_params)
        typed: dict[str, str] = {}
        try:
            async with receive_whole(self._store, self._settings, _user_of(request), options) as upload:
                await read_form(request.headers["content-type"], self._chunks(request), upload, typed)
        except RefusedRequestError as refusal:
            if not wants_page(request):
                raise
            listing = list_cases(self._store.newest_first(), "", self._settings)
            form = serve_pages.TypedForm("upload", typed, refusal.field, str(refusal))
            return page_answer(self._start_page(request, listing, form), refusal.status)
        self._queue.submit(upload.record)
        answer = self._case_answer(upload.record, HTTPStatus.SEE_OTHER)
        answer.headers["Location"] = f"/cases/{upload.record.id}"
        return answer

    async def _put_piece(self, request: Request) -> Response:
        """Store one piece of a file. If it does not continue the file, answer 409 with the position to resume at."""
        record, number = self._case_of(request), request.path_params["number"]
        if number >= len(record.files):
            raise RefusedRequestError(HTTPStatus.NOT_FOUND, f"This case has no file {number}. The first file is 0.")
        span = parse_range(request.headers.get("content-range"), record.files[number].size)
        is_accepted = await receive_piece(record, number, span, self._chunks(request), self._store, self._settings)
        self._submit_if_complete(self._case_of(request))
        if is_accepted:
            return self._case_answer(record, HTTPStatus.OK)
        reason = f"The piece does not continue the file, of which {record.files[number].received} bytes were received."
        return json_answer({**describe_case(record, self._settings), "reason": reason}, HTTPStatus.CONFLICT)

    async def _act(self, request: Request) -> Response:
        """Carry out the action of a form, which the field `do` names."""
        body = await small_body(request, self._settings.silence_s)
        fields = dict(parse_qsl(body.decode(errors="replace"), keep_blank_values=True))
        if fields.get("do") == "delete":
            return await self._delete(request)
        actions = {
            "link": self._create_link,
            "revoke": self._revoke_link,
            "analyze": self._analyze_again,
            "ticket": self._set_ticket_number,
        }
        action = actions.get(fields.get("do", ""))
        record = self._case_of(request)
        if action is None:
            reason = "The action is not valid. Send do=link, do=revoke, do=analyze, do=ticket or do=delete."
            raise bad_request(reason)
        try:
            record, status = await action(record, fields)
        except RefusedRequestError as refusal:
            if not (wants_page(request) and refusal.field):
                raise
            name = "ticket" if fields["do"] == "ticket" else "again"
            form = serve_pages.TypedForm(name, fields, refusal.field, str(refusal))
            return page_answer(self._case_page(record, form), refusal.status)
        if wants_page(request):
            return redirect_answer(f"/cases/{record.id}")
        return self._case_answer(record, status)

    async def _create_link(self, record: CaseRecord, fields: Mapping[str, str]) -> tuple[CaseRecord, HTTPStatus]:
        try:
            seconds = parse_duration(fields.get("for") or "7d", "for")
        except UsageError as error:
            raise bad_request(str(error)) from None
        await self._links.create(record, seconds)
        return record, HTTPStatus.CREATED

    async def _revoke_link(self, record: CaseRecord, _: Mapping[str, str]) -> tuple[CaseRecord, HTTPStatus]:
        self._links.revoke(record)
        return record, HTTPStatus.OK

    async def _analyze_again(self, record: CaseRecord, fields: Mapping[str, str]) -> tuple[CaseRecord, HTTPStatus]:
        """Return the case that analyzes the same files with the given options."""
        options = read_options(fields, record.options)
        if existing := find_analysis(record, options, self._store):
            return existing, HTTPStatus.OK
        waiting = await prepare_analysis(record, options, self._store, self._settings)
        self._queue.submit(waiting)
        return waiting, HTTPStatus.ACCEPTED

    async def _set_ticket_number(self, record: CaseRecord, fields: Mapping[str, str]) -> tuple[CaseRecord, HTTPStatus]:
        if "ticket_number" not in fields:
            raise bad_request("The field ticket_number is missing.")
        options = read_options({"ticket_number": fields["ticket_number"]}, record.options)
        self._store.save(replace(record, options=options))  # If the disk is full, the case stays as it is.
        record.options = options
        return record, HTTPStatus.OK

    async def _delete(self, request: Request) -> Response:
        await self._queue.delete(self._case_of(request))
        is_form = request.method == "POST" and wants_page(request)
        return redirect_answer("/") if is_form else Response(status_code=HTTPStatus.NO_CONTENT)

    def _submit_if_complete(self, record: CaseRecord) -> None:
        if self._store.seal_if_complete(record):
            self._queue.submit(record)

    def _case_of(self, request: Request) -> CaseRecord:
        return self._store.get(request.path_params["id"])

    def _case_answer(self, record: CaseRecord, status: HTTPStatus) -> Response:
        return json_answer(describe_case(record, self._settings), status)

    def _chunks(self, request: Request) -> AsyncIterator[bytes]:
        return body_chunks(request, self._settings.silence_s)


def _seconds_to_wait(request: Request, default: int) -> int:
    """Return the `wait` parameter, limited to what proxies allow. Raises RefusedRequestError if it is no number."""
    text = request.query_params.get("wait", str(default))
    if not text.isdecimal() or len(text) > 9:
        raise bad_request("The value of wait is not valid. Use a number of seconds.")
    return min(int(text), _LONGEST_WAIT_S)


def _user_of(request: Request) -> str | None:
    """Return the user name that a proxy sent, or None. It is trusted, because the request also had the key."""
    # Starlette decodes headers as Latin-1, so the original bytes are restored and read as UTF-8.
    return request.headers.get("x-remote-user", "").encode("latin-1").decode(errors="replace")[:100] or None
