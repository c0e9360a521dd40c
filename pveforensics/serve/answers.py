"""The responses of the server: a page for a browser, JSON for every other client, and the values of both."""

import datetime
import json
import re
from collections.abc import Sequence
from http import HTTPStatus
from pathlib import Path
from typing import Any

import msgspec
from starlette.requests import Request
from starlette.responses import FileResponse, HTMLResponse, RedirectResponse, Response

from pveforensics.report import serve_pages
from pveforensics.serve.record import OUTPUTS, CaseRecord, CaseState, UploadedFile
from pveforensics.serve.refusal import RefusedRequestError
from pveforensics.serve.settings import ServerSettings

# A report holds foreign log text. In the sandbox it has no origin, so nothing in it can use the cookie.
_REPORT_POLICY = "sandbox allow-scripts allow-modals allow-popups allow-downloads; frame-ancestors 'none'"
_MEDIA_TYPES = {
    ".html": "text/html",
    ".md": "text/plain",
    ".txt": "text/plain",
    ".csv": "text/csv",
    ".json": "application/json",
}

_LISTED = 50
_DAY_AND_MONTH = re.compile(
    r"(?<!\S)([0-9]{1,2})\.? +(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)"
    r"(?:uary|ruary|ch|il|e|y|ust|tember|ober|ember)?(?!\S)"
)
_INTERNAL_RESULTS = ("dated_options", "subjects")


def wants_page(request: Request) -> bool:
    """Return whether the request comes from a browser's address bar, a link or a form."""
    return "text/html" in request.headers.get("accept", "")


def page_answer(html: str, status: HTTPStatus = HTTPStatus.OK) -> Response:
    """Return one of the server's own pages."""
    return HTMLResponse(html, status, {"Content-Security-Policy": serve_pages.CONTENT_SECURITY_POLICY})


def json_answer(value: object, status: HTTPStatus = HTTPStatus.OK) -> Response:
    """Return JSON that is readable in a terminal, and in ASCII so that it cannot control one."""
    return Response(json.dumps(value, indent=2) + "\n", status, media_type="application/json")


def redirect_answer(path: str) -> Response:
    """Send a browser to another page of this server."""
    return RedirectResponse(path, HTTPStatus.SEE_OTHER)


def file_answer(request: Request, record: CaseRecord, path: Path) -> Response:
    """Return a stored output, which `?download` makes a browser save. Raises RefusedRequestError if there is none."""
    if not path.is_file():
        raise RefusedRequestError(HTTPStatus.NOT_FOUND, "This case has no report.")
    return FileResponse(
        path,
        headers={"Content-Security-Policy": _REPORT_POLICY},
        media_type=_MEDIA_TYPES[path.suffix],
        filename=record.download_name(path.name),
        content_disposition_type="attachment" if "download" in request.query_params else "inline",
    )


def pending_answer(request: Request) -> Response:
    """Return the answer for an output that is still being written. A browser asks again automatically."""
    if not wants_page(request):
        answer = json_answer({"reason": "The file is still being written. Request it again."}, HTTPStatus.ACCEPTED)
        answer.headers["Retry-After"] = "1"
        return answer
    answer = page_answer(serve_pages.preparing_page(request.path_params["id"]), HTTPStatus.ACCEPTED)
    answer.headers["Refresh"] = "1"
    return answer


def error_answer(request: Request, status: HTTPStatus, reason: str, field: str | None = None) -> Response:
    """Return the reason for a refusal as a page or as JSON."""
    if wants_page(request):
        case_id = None if status == HTTPStatus.NOT_FOUND else request.path_params.get("id")
        return page_answer(serve_pages.error_page(reason, case_id), status)
    return json_answer({"reason": reason, "field": field} if field else {"reason": reason}, status)


def describe_case(record: CaseRecord, settings: ServerSettings) -> dict[str, Any]:
    """Return a case. The headline comes first because it is what the user of `curl` looks for."""
    page = settings.case_address(record.id)
    link = record.valid_link
    return {
        "sentence": record.result.sentence,
        "state": record.state.value,
        "complete": record.result.is_complete,
        **{key: value for key, value in msgspec.to_builtins(record.result).items() if key not in _INTERNAL_RESULTS},
        **msgspec.structs.asdict(record.options.without_secrets()),  # An earlier release stored notes as typed.
        "reading": record.reading,
        "files": list(map(_describe_file, record.files)),
        "id": record.id,
        "source": record.source,
        "analysis": record.analysis,
        "by": record.by,
        "uploaded": _timestamp(record.uploaded),
        "until": _timestamp(record.until) if record.until else None,
        "page": page,
        **{key: f"{page}/{name}" if record.state == CaseState.DONE else None for key, name in OUTPUTS.items()},
        "link": {"address": f"{settings.address}/out/{link.token}", "until": _timestamp(link.until)} if link else None,
    }


def _describe_file(file: UploadedFile) -> dict[str, Any]:
    """Return a file with the keys that its sender gave, and the bytes that have arrived."""
    return {key: value for key, value in msgspec.structs.asdict(file).items() if value is not None}


def list_cases(records: Sequence[CaseRecord], query: str, settings: ServerSettings) -> dict[str, Any]:
    """Return the first cases that contain every word of `query`, and how many there are."""
    terms = _split_query(query)
    found = [record for record in records if _matches(record, terms)] if terms else records
    cases = [describe_case(record, settings) for record in found[:_LISTED]]
    return {"cases": cases, "total": len(found), "query": query}


def _split_query(query: str) -> list[re.Pattern[str]]:
    """Return a pattern for each word. A date such as `4 March` is one, so that it does not find `14 Mar`."""
    folded = query.casefold()
    dates = [rf"\b{int(day)} {month}\b" for day, month in _DAY_AND_MONTH.findall(folded)]
    others = map(re.escape, _DAY_AND_MONTH.sub(" ", folded).split())
    return list(map(re.compile, (*dates, *others)))


def _matches(record: CaseRecord, terms: Sequence[re.Pattern[str]]) -> bool:
    """Return whether every term occurs in what the list shows about a case, or in the names of its files."""
    result = record.result
    fields = (
        record.options.ticket_number,
        record.options.outage,
        record.options.guest,
        *result.subjects,
        result.cluster,
        result.node,
        result.day,
        result.sentence,
        record.by,
        *(file.name for file in record.files),
    )
    dates = [result.day, _timestamp(record.uploaded)] if result.day else [_timestamp(record.uploaded)]
    text = " ".join(filter(None, (*fields, *map(serve_pages.date_words, dates)))).casefold()
    return all(term.search(text) for term in terms)


def _timestamp(moment: datetime.datetime) -> str:
    return moment.strftime("%Y-%m-%dT%H:%M:%SZ")
