"""Reads the options of a case from a query, a form or JSON, before any work is spent on its files."""

import re
from collections.abc import Mapping

from msgspec.structs import replace

from pveforensics.clocks.dating.typed_notes import LONGEST_NOTE, check_notes
from pveforensics.clocks.dating.window import check_incident_time, check_ticket_options, check_window, in_zone
from pveforensics.errors import UsageError
from pveforensics.model import Options
from pveforensics.model.case import STATEMENT_KINDS
from pveforensics.model.guest_logs import paths_of_guest_logs
from pveforensics.report.phrases import as_sentence, capitalize
from pveforensics.serve.record import CaseOptions
from pveforensics.serve.refusal import RefusedRequestError, bad_request
from pveforensics.timebase import load_zone

LONGEST_VALUE = 500
LONGEST_ACCEPT_FILE = 32_000
ACCEPT_FILE = "Accept file"
"""The name under which messages refer to the uploaded accept file."""
LABELS = {
    "ticket_number": "ticket number",
    "timezone": "time zone",
    "guest": "guest",
    "logs_since": "start time",
    "logs_until": "end time",
    "outage": "subject",
    "at": "incident time",
    "ended": "end of the outage",
    "outage_timezone": "time zone of the outage",
    "accept": "accept file",
    "notes": "list of notes",
    "cause": "cause",
    "fix": "fix",
    "guest_logs": "list of guest logs",
}
FIELDS_OF_OPTIONS = {
    "--since": "the start time",
    "--until": "the end time",
    "--outage": "the subject",
    "--at": "the incident time",
    "--ended": "the end of the outage",
    "--note": "the note",
    "--guest-log": "the guest log",
}
"""The words for the options that the messages of the command line name."""
_FIELD_NAMES = {
    "--since": "logs_since",
    "--until": "logs_until",
    "--outage": "outage",
    "--at": "at",
    "--ended": "ended",
    "--note": "notes",
    "--cause": "cause",
    "--fix": "fix",
    "--guest": "guest",
    "--guest-log": "guest_logs",
    "--timezone": "timezone",
    "--accept": "accept",
}
_NO_TIME = re.compile(r"^(--\w+) (.*): expected a time such as")
_LONGEST_WITH_LINES = {"accept": LONGEST_ACCEPT_FILE, "notes": 8_000}


def read_options(fields: Mapping[str, object], current: CaseOptions = CaseOptions()) -> CaseOptions:
    """Return `current` with the options in `fields`. An empty value clears one. Raises RefusedRequestError."""
    options = read_some_options(fields, current)
    at, ended = times_of_outage(options)
    try:
        check_ticket_options(Options(outages=options.outage_list, at=at, ended=ended))
    except UsageError as error:
        raise bad_request(describe_window_error(error), field_of(error)) from None
    return options


def read_some_options(fields: Mapping[str, object], current: CaseOptions) -> CaseOptions:
    """Return the same as `read_options`, but allow an option whose counterpart may still follow."""
    changes = {name: _read_text(fields[name], name) for name in LABELS if name in fields}
    options = replace(current, **changes)
    fallback, zones_of_nodes = split_zones(options.timezone)
    if "" in zones_of_nodes:
        raise bad_request(
            "The time zone names no node before the equals sign. Use a format such as pve1=Europe/Berlin.", "timezone"
        )
    for zone in (fallback, *zones_of_nodes.values()):
        _check_zone(zone, "timezone")
    _check_zone(options.outage_timezone, "outage_timezone")
    try:
        check_window(Options(since=options.logs_since, until=options.logs_until))
        check_incident_time(options.at)
        check_notes(options.note_list)
        paths_of_guest_logs(options.guest_log_list)
    except UsageError as error:
        raise bad_request(describe_window_error(error), field_of(error)) from None
    return options.without_secrets()


def _check_zone(zone: str | None, field: str) -> None:
    if zone is not None and load_zone(zone) is None:
        raise bad_request(f'The time zone "{zone}" is unknown. Use a name such as Europe/Berlin.', field)


def times_of_outage(options: CaseOptions) -> tuple[str | None, str | None]:
    """Return the values of `--at` and `--ended`, in the time zone that was chosen for them."""
    zone = options.outage_timezone
    at, ended = (in_zone(text, zone) if text and zone else text for text in (options.at, options.ended))
    return at, ended


def field_of(error: UsageError) -> str | None:
    """Return the field of the option with which a message of the command line begins."""
    message = str(error)
    if message.startswith(ACCEPT_FILE):
        return "accept"
    return _FIELD_NAMES.get(message.partition(" ")[0].removesuffix(":"))


def describe_window_error(error: UsageError) -> str:
    """Return an error about one of `FIELDS_OF_OPTIONS` in the terms of the form."""
    reason = _NO_TIME.sub(r'\1 "\2" is not valid. Use a time such as', str(error))
    for option, field in FIELDS_OF_OPTIONS.items():
        reason = reason.replace(option, field)
    return as_sentence(capitalize(reason))


def split_zones(text: str | None) -> tuple[str | None, dict[str, str]]:
    """Return the fallback zone and the zones of single nodes in a list such as `UTC, pve2=Europe/Berlin`."""
    fallback = None
    zones_of_nodes = {}
    for entry in (text or "").split(","):
        node, equals_sign, zone = entry.rpartition("=")
        if equals_sign:
            zones_of_nodes[node.strip()] = zone.strip()
        elif zone.strip():
            fallback = zone.strip()
    return fallback, zones_of_nodes


def longest_value(name: str) -> int:
    """Return how many characters an option may have."""
    return LONGEST_NOTE if name in STATEMENT_KINDS else _LONGEST_WITH_LINES.get(name, LONGEST_VALUE)


def too_long(name: str) -> RefusedRequestError:
    """Return the error for a value that would bloat the record of its case."""
    return bad_request(f"The {LABELS[name]} is longer than {longest_value(name):,} characters.", name)


def _read_text(value: object, name: str) -> str | None:
    label = LABELS[name]
    if value is None:
        return None
    # A script may well send a guest ID or a ticket number as a JSON number.
    if isinstance(value, bool) or not isinstance(value, str | int):
        raise bad_request(f"The {label} is not valid. Send it as text.", name)
    one_line = " ".join(str(value).removeprefix("\ufeff").split())
    # The lines and the indentation of YAML matter. Browsers send line ends as CRLF.
    text = str(value).replace("\r\n", "\n").rstrip() if name in _LONGEST_WITH_LINES else one_line
    if len(text) > longest_value(name):
        raise too_long(name)
    if not one_line.isprintable():
        raise bad_request(f"The {label} contains a control character.", name)
    return text or None
