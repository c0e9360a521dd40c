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
from pveforensics.report.phrases import as_sentence
from pveforensics.serve.record import CaseOptions
from pveforensics.serve.refusal import RefusedRequestError, bad_request
from pveforensics.timebase import load_zone, offset_text, parse_offset

LONGEST_VALUE = 500
LONGEST_ACCEPT_FILE = 32_000
ACCEPT_FILE = "Accept file"
"""The name under which messages refer to the uploaded accept file."""
LABELS = {
    "ticket_number": "Ticket number",
    "timezone": "Time zone of the logs",
    "guest": "Limit to one guest",
    "logs_since": "Start time",
    "logs_until": "End time",
    "outage": "What was out",
    "at": "Since when",
    "ended": "Until when",
    "outage_timezone": "Time zone of these times",
    "accept": ACCEPT_FILE,
    "notes": "Notes",
    "cause": "Cause",
    "fix": "Fix",
    "guest_logs": "Uploaded logs of guests",
}
"""What the forms and their errors call each field."""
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
_OPTION = re.compile(r"--[a-z-]+")
_OPTION_WITH_VALUE = re.compile(r"^(--[a-z-]+)(?: (.+?))?: (.)")
_ACCEPT_FILE_AND_LINE = re.compile(rf"^(?:--accept )?{ACCEPT_FILE}(?::(\d+))?")
_SINGLE_HOUR = re.compile(r"(?<=[+-])(?=\d(?::?\d\d)?$)")
_LONGEST_WITH_LINES = {"accept": LONGEST_ACCEPT_FILE, "notes": 8_000}


def read_options(fields: Mapping[str, object], current: CaseOptions = CaseOptions()) -> CaseOptions:
    """Return `current` with the options in `fields`. An empty value clears one. Raises RefusedRequestError."""
    options = read_some_options(fields, current)
    at, ended = times_of_outage(options)
    try:
        check_ticket_options(Options(outages=options.outage_list, at=at, ended=ended))
    except UsageError as error:
        raise refuse_option(error) from None
    return options


def read_some_options(fields: Mapping[str, object], current: CaseOptions) -> CaseOptions:
    """Return the same as `read_options`, but allow an option whose counterpart may still follow."""
    changes = {name: _read_text(fields[name], name) for name in LABELS if name in fields}
    options = replace(current, **changes)
    fallback, zones_of_nodes = split_zones(options.timezone)
    if "" in zones_of_nodes:
        raise _mistake("timezone", "names no node before the equals sign. Use a format such as pve1=Europe/Berlin.")
    for zone in (fallback, *zones_of_nodes.values()):
        _check_zone(zone, "timezone")
    _check_zone(options.outage_timezone, "outage_timezone")
    try:
        check_window(Options(since=options.logs_since, until=options.logs_until))
        check_incident_time(options.at)
        check_notes(options.note_list)
        paths_of_guest_logs(options.guest_log_list)
    except UsageError as error:
        raise refuse_option(error) from None
    return options.without_secrets()


def _check_zone(zone: str | None, field: str) -> None:
    if zone is not None and load_zone(zone_name(zone)) is None:
        raise _mistake(field, f"({zone}): The time zone is unknown. Use a name such as Europe/Berlin, or UTC+2.")


def _mistake(field: str, problem: str) -> RefusedRequestError:
    return bad_request(f'"{LABELS[field]}" {problem}', field)


def read_offset(typed: str) -> str | None:
    """Return an offset such as `UTC+2` or `CEST` as `+02:00`, or None for any other text."""
    compact = typed.upper().replace(" ", "")
    offset = parse_offset(_SINGLE_HOUR.sub("0", compact))
    return None if offset is None else offset_text(offset)


def zone_name(typed: str) -> str:
    """Return a time zone in the form that the analysis takes. An unknown one stays as it is."""
    return typed if load_zone(typed) else read_offset(typed) or typed


def times_of_outage(options: CaseOptions) -> tuple[str | None, str | None]:
    """Return the values of `--at` and `--ended`, in the time zone that was chosen for them."""
    zone = zone_name(options.outage_timezone or "")
    at, ended = (in_zone(text, zone) if text and zone else text for text in (options.at, options.ended))
    return at, ended


def refuse_option(error: UsageError) -> RefusedRequestError:
    """Return an error of the command line with the labels of the form. Its `field` is the option that it begins with."""
    message = _ACCEPT_FILE_AND_LINE.sub(_name_accept_option, str(error))
    first = _OPTION.match(message)
    field = _FIELD_NAMES.get(first[0]) if first else None
    if field:
        message = _OPTION_WITH_VALUE.sub(_set_value_apart, message)
        message = _OPTION.sub(_label_option, message)
    return bad_request(as_sentence(message), field)


def _name_accept_option(found: re.Match[str]) -> str:
    return f"--accept line {found[1]}" if found[1] else "--accept"


def _set_value_apart(found: re.Match[str]) -> str:
    option, value, initial = found.groups()
    return f"{option} ({value}): {initial.upper()}" if value else f"{option}: {initial.upper()}"


def _label_option(found: re.Match[str]) -> str:
    field = _FIELD_NAMES.get(found[0])
    return f'"{LABELS[field]}"' if field else found[0]


def split_zones(text: str | None) -> tuple[str | None, dict[str, str]]:
    """Return the fallback zone and the zones of single nodes in a list such as `UTC, pve2=Europe/Berlin`."""
    fallback = None
    zones_of_nodes = {}
    for entry in (text or "").split(","):
        node, equals_sign, zone = entry.rpartition("=")
        if equals_sign:
            zones_of_nodes[node.strip()] = zone_name(zone.strip())
        elif zone.strip():
            fallback = zone_name(zone.strip())
    return fallback, zones_of_nodes


def longest_value(name: str) -> int:
    """Return how many characters an option may have."""
    return LONGEST_NOTE if name in STATEMENT_KINDS else _LONGEST_WITH_LINES.get(name, LONGEST_VALUE)


def too_long(name: str) -> RefusedRequestError:
    """Return the error for a value that would bloat the record of its case."""
    return _mistake(name, f"is longer than {longest_value(name):,} characters.")


def _read_text(value: object, name: str) -> str | None:
    if value is None:
        return None
    # A script may well send a guest ID or a ticket number as a JSON number.
    if isinstance(value, bool) or not isinstance(value, str | int):
        raise _mistake(name, "is not valid. Send it as text.")
    one_line = " ".join(str(value).removeprefix("\ufeff").split())
    # The lines and the indentation of YAML matter. Browsers send line ends as CRLF.
    text = str(value).replace("\r\n", "\n").rstrip() if name in _LONGEST_WITH_LINES else one_line
    if len(text) > longest_value(name):
        raise too_long(name)
    if not one_line.isprintable():
        raise _mistake(name, "contains a control character.")
    return text or None
