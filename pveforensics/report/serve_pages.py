"""The pages of `pveforensics serve`, rendered from the same JSON values that its API returns."""

from __future__ import annotations

import datetime
from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any
from urllib.parse import urlsplit

from markupsafe import Markup, escape
from msgspec import Struct

from pveforensics.clocks.dating.window import in_zone
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model.wording import count_words
from pveforensics.report.page_parts import inline_style, policy_hash, template_environment
from pveforensics.report.phrases import capitalize, size_in_decimal
from pveforensics.report.scripts import inline_script

JsonObject = Mapping[str, Any]

# The pages extend the style of the report, so that the two cannot drift apart.
_STYLE = inline_style("report.css") + inline_style("serve/serve.css")
_SCRIPT = inline_script("serve/serve.js")

CONTENT_SECURITY_POLICY = (
    f"default-src 'none'; style-src '{policy_hash(_STYLE)}'; script-src '{policy_hash(_SCRIPT)}'; img-src data:; "
    "connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'"
)

_SIZE_UNITS = (("TiB", 2**40), ("GiB", 2**30), ("MiB", 2**20), ("KiB", 2**10))
_TIME_UNITS = (("day", 86_400), ("hour", 3_600), ("minute", 60))
_ISO_TIME = LazyPattern(r"(?P<date>[\d-]{10})T(?P<clock>\d\d:\d\d:\d\d)(?:\.\d+)?(?P<offset>Z|[+-]\d\d:\d\d)")
# Earlier releases stored the message of the command line, which names the file twice.
_EARLIER_REASON = LazyPattern(r".*?: no file was recognized \((?P<reason>.*)\)\. Provide .*")


class PageSettings(Struct, frozen=True):
    """The options of the server that its pages state. A `keep_s` of 0 means that cases do not expire."""

    max_size_bytes: int
    keep_s: int
    field_labels: Mapping[str, str]


class TypedForm(Struct, frozen=True):
    """What was typed into the form `upload`, `again` or `ticket`. `mistake` is about `field` or the form."""

    name: str = ""
    typed: Mapping[str, str] = {}
    field: str | None = None
    mistake: str = ""


def start_page(
    listing: JsonObject, settings: PageSettings, form: TypedForm = TypedForm(), *, has_account: bool = False
) -> str:
    """Return the page with the upload form and the list of cases. `has_account` is for a user that a proxy named."""
    return _render("start", listing=listing, settings=settings, sent=form, has_account=has_account)


def case_page(
    case: JsonObject,
    settings: PageSettings,
    ticket: str | None,
    jira: str | None = None,
    related: Sequence[JsonObject] = (),
    choices: Sequence[JsonObject] = (),
    *,
    form: TypedForm = TypedForm(),
) -> str:
    """Return the page of a case in its current state.

    `ticket` and `jira` are the summaries of a completed case, and `related` are the other cases with the same files.
    `choices` are the subjects that another analysis can be about.
    """
    template = case["state"] if case["state"] in ("done", "failed") else "pending"
    # The summaries are escaped here, because the templates shorten long values and they must be copied in full.
    summaries = {"ticket": escape(ticket or ""), "jira": escape(jira or "")}
    if case["advice"] == "options" and not form.typed:
        form = TypedForm("again", {}, case.get("field"), _reason_words(case))
    return _render(template, case=case, settings=settings, related=related, choices=choices, sent=form, **summaries)


def preparing_page(case_id: str) -> str:
    """Return the page that is shown until an output of a case has been written."""
    return _render("preparing", case_id=case_id)


def key_page(
    path: str, query: Sequence[tuple[str, str]] = (), *, is_key_wrong: bool = False, has_expired: bool = False
) -> str:
    """Return the page that asks for the access key and then opens `path` with its `query`."""
    is_local_path = path.startswith("/") and path.isprintable() and not path.startswith(("//", "/\\"))
    target = path if is_local_path else "/"
    return _render("key", path=target, query=query, is_key_wrong=is_key_wrong, has_expired=has_expired)


def error_page(reason: str, case_id: str | None = None) -> str:
    """Return the page for a request that was refused. It leads back to the case, if the request had one."""
    return _render("error", reason=reason, case_id=case_id)


def _has_scope(case: JsonObject) -> bool:
    """Return whether a case has an option that affects its analysis."""
    options = ("guest", "timezone", "logs_since", "logs_until", "outage", "at", "accept", "notes", "cause", "fix")
    return any(map(case.get, (*options, "guest_logs")))


def _render(name: str, **values: object) -> str:
    template = template_environment().get_template(f"serve/{name}.html.j2")
    return template.render(
        style=Markup(_STYLE),  # noqa: S704 - our own files
        script=Markup(_SCRIPT),  # noqa: S704 - our own file
        has_scope=_has_scope,
        size_words=size_in_decimal,
        limit_words=_limit_words,
        period_words=_period_words,
        date_words=date_words,
        time_words=_time_words,
        stated_time_words=_stated_time_words,
        files_words=_files_words,
        name_uploads=_name_uploads,
        progress_words=_progress_words,
        reason_words=_reason_words,
        path_of=_path_of,
        **values,
    )


def _limit_words(size: int) -> str:
    """Return `4 GiB`, in the binary units of `--max-size`."""
    for unit, step in _SIZE_UNITS:
        if size >= step:
            return f"{size / step:.4g} {unit}"
    return count_words(size, "byte")


def _period_words(seconds: int) -> str:
    """Return `30 days` or `36 hours`, in the largest unit that is exact."""
    for unit, step in _TIME_UNITS:
        if seconds % step == 0:
            return count_words(int(seconds // step), unit)
    return count_words(int(seconds), "second")


def date_words(date: str) -> str:
    """Return `14 Mar 2026` for an ISO 8601 date or time."""
    day = datetime.date.fromisoformat(date[:10])
    return f"{day.day} {day:%b %Y}"


def _time_words(time: str) -> str:
    """Return `14 Mar 2026 01:40 UTC` for a time of the API, which is always in UTC."""
    return f"{date_words(time)} {time[11:16]} UTC"


def _stated_time_words(text: str, zone: str | None = None) -> str:
    """Return the time of an option as it was typed, with the `zone` that applies. A link brings one in ISO 8601."""
    if found := _ISO_TIME.fullmatch(text):
        offset = found["offset"].removeprefix("Z").removeprefix("+00:00")
        return f"{found['date']} {found['clock'].removesuffix(':00')} UTC{offset}"
    return in_zone(text, zone) if zone else text


def _files_words(case: JsonObject) -> str:
    """Return the name of the only file of a case, or `3 files`."""
    files = case["files"]
    return str(files[0]["name"]) if len(files) == 1 else count_words(len(files), "file")


def _name_uploads(case: JsonObject) -> list[str]:
    """Return the name of each single file of a case, and then that of each directory with the number of its files."""
    names = {number: file["name"] for number, file in enumerate(case["files"], 1) if file.get("directory") is None}
    uses = Counter(names.values())
    singles = [f"{name} (file {number})" if uses[name] > 1 else name for number, name in names.items()]
    in_directories = (file for file in case["files"] if file.get("directory") is not None)
    counts = Counter((file["directory"], file["name"].partition("/")[0]) for file in in_directories)
    return [*singles, *(f"{name}/ with {count_words(count, 'file')}" for (_, name), count in counts.items())]


def _reason_words(case: JsonObject) -> str:
    """Return why a case failed, without the name of its only file, which the sentence before it has."""
    reason = str(case["reason"])
    if earlier := _EARLIER_REASON.fullmatch(reason):
        reason = earlier["reason"]
    name = f"{_files_words(case)}: "
    return capitalize(reason.removeprefix(name)) if reason.startswith(name) else reason


def _progress_words(case: JsonObject) -> str:
    """Return what is happening to a case that has no result yet."""
    if case["state"] == "waiting":
        return "Waiting in the queue."
    if case["state"] == "reading":
        return f"Reading {case['reading']}" if case["reading"] else "The analysis is running."
    received = sum(file["received"] for file in case["files"])
    return f"{size_in_decimal(received)} received."


def _path_of(address: str) -> str:
    """Return an address without its host, so that a link stays on the host name for which the cookie was set."""
    return urlsplit(address).path
