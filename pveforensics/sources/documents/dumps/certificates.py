"""Readers of PEM certificates such as pve-ssl.pem, and of `openssl x509 -dates`. Keys are never read."""

import binascii
import re
from collections.abc import Iterator

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import CommandOutput, score_by_lines
from pveforensics.sources.documents.dumps.dates import find_date
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading
from pveforensics.timebase import SECOND, parse_local

KIND = "certificate"

_BEGIN, _END = "-----BEGIN CERTIFICATE-----", "-----END CERTIFICATE-----"
_DATE = LazyPattern(r"^\s*(?P<key>notBefore|notAfter)=(?P<date>\S.*?)\s*$")
_NAME = LazyPattern(r"^\s*(?P<key>subject|issuer)=\s*(?P<name>\S.*?)\s*$")
_TIME = rb"(?:\x17\x0d(\d{12})|\x18\x0f(\d{14}))Z"
_VALIDITY = re.compile(_TIME + _TIME)
"""The validity period in DER (RFC 5280, 4.1.2.5). Times are `YYMMDDHHMMSSZ` until 2049, then `YYYYMMDDHHMMSSZ`."""
_COMMON_NAME = re.compile(rb"\x06\x03\x55\x04\x03[\x0c\x13\x14\x16](.)(.*)", re.DOTALL)
"""A common name (OID 2.5.4.3) in DER, as its length and the following bytes.

The issuer precedes the validity period, and the subject follows it.
"""


def read(page: DocumentPage) -> DocumentReading:
    """Return a row for each certificate, with `not_before`, `not_after` (epoch seconds), `subject` and `issuer`.

    Truncated or damaged certificates are reported as a problem.
    """
    found = [*_pem_rows(page), *_openssl_rows(page)]
    rows = [row for row in found if row.get("not_after")]
    broken = len(found) - len(rows)
    problems = (f"{broken} of {len(found)} certificates could not be read",) if broken else ()
    return replace(CommandOutput(page).table(KIND, rows) if rows else DocumentReading(), problems=problems)


def _pem_rows(page: DocumentPage) -> Iterator[dict[str, str]]:
    """Yield a row for each PEM block. The row of a damaged or unterminated block has only `line` and `text`."""
    block: list[str] | None = None
    start = 1
    for number, line in page.filled():
        text = line.strip()
        if text == _BEGIN:
            block, start = [], number
        elif text == _END and block is not None:
            yield {"line": str(start), "text": _BEGIN, **_certificate("".join(block))}
            block = None
        elif block is not None:
            block.append(text)
    if block is not None:
        yield {"line": str(start), "text": _BEGIN}


def _openssl_rows(page: DocumentPage) -> Iterator[dict[str, str]]:
    """Yield a row for each certificate in the output of `openssl x509 -dates -subject -issuer`.

    The order of the lines depends on the order of the options, so a repeated key marks the start of the next
    certificate. Only certificates with a `notAfter=` line are yielded, and their rows cite that line.
    """
    rows: list[dict[str, str]] = [{}]
    lines = CommandOutput(page)
    for line in lines.as_written():
        if found := _DATE.match(line):
            stated = find_date(found["date"].removesuffix(" GMT"))  # openssl prints no other zone
            epoch = parse_local(stated.local) if stated is not None else None
            seconds = str(epoch // SECOND) if epoch is not None else ""
            is_start = found["key"] == "notBefore"
            values = {"not_before": seconds} if is_start else {"not_after": seconds, **lines.line_and_text()}
        elif found := _NAME.match(line):
            values = {found["key"]: found["name"][:200]}
        else:
            continue
        if values.keys() & rows[-1].keys():
            rows.append({})
        rows[-1] |= values
    yield from (row for row in rows if "line" in row)


def _certificate(text: str) -> dict[str, str]:
    """Return the validity period and the names of a Base64 certificate, or an empty mapping if it is invalid."""
    try:
        der = binascii.a2b_base64(text.encode("ascii"), strict_mode=True)
    except ValueError:
        return {}
    found = _VALIDITY.search(der)
    if not found:
        return {}
    # Each time has either a two-digit year, which is read as 20xx, or a four-digit year.
    not_before, not_after = (
        _epoch((short and b"20" + short) or long) for short, long in (found.groups()[:2], found.groups()[2:])
    )
    return {
        "not_before": not_before,
        "not_after": not_after,
        "issuer": _common_name(der[: found.start()]),
        "subject": _common_name(der[found.end() :]),
    }


def _epoch(digits: bytes) -> str:
    """Convert `YYYYMMDDHHMMSS` to epoch seconds, or to an empty string if the time is invalid."""
    local = parse_local("{}{}-{}-{} {}:{}:{}".format(*(digits[at : at + 2].decode() for at in range(0, 14, 2))))
    return str(local // SECOND) if local is not None else ""


def _common_name(names: bytes) -> str:
    """Return the first common name in DER data, or an empty string. The byte before the name is its length."""
    found = _COMMON_NAME.search(names)
    return found[2][: found[1][0]].decode("utf-8", "replace") if found else ""


READERS = (DocumentReader(KIND, score_by_lines(LazyPattern(rf"^\s*(?:{_BEGIN}|not(?:Before|After)=)")), read),)
