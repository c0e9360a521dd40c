"""Replaces the accounts and addresses in one text by their form alone, without the cost of a full redaction."""

import functools
import re
from collections.abc import Iterator, Mapping

from pveforensics.redaction.addresses import find_dotted, parse_address
from pveforensics.resources import read_table

_REALM_AND_TOKEN = re.compile(r"(?:@[\w.-]*\w)*(?:![\w.-]*\w)?")


@functools.cache
def _forms(section: str, kind: str) -> list[tuple[list[str], str]]:
    """Return the hints and expressions of those forms in `forms.toml` that find one kind of name."""
    entries = read_table(__file__, "forms.toml")[section]
    return [(hints.split() or [""], form) for hints, form in entries if f"(?P<{kind}>" in form]


def _find(text: str, section: str, kind: str) -> Iterator[tuple[int, int]]:
    lowered = text.lower()
    for hints, form in _forms(section, kind):
        for found in re.finditer(form, text) if any(map(lowered.__contains__, hints)) else ():
            groups: Mapping[str, str | None] = found.groupdict()
            yield from (found.span(name) for name in groups if groups[name] and name.rstrip("0123456789") == kind)


def find_accounts(text: str, *, is_log_line: bool = False) -> Iterator[tuple[int, int]]:
    """Yield where each account is, with its realm and token. In a log line, its place in a known message shows one."""
    for section in ("anywhere", "quoted") if is_log_line else ("anywhere",):
        for start, end in _find(text, section, "user"):
            suffix = _REALM_AND_TOKEN.match(text, end)
            yield start, suffix.end() if suffix else end


def replace_accounts(text: str, replacement: str, *, is_log_line: bool) -> str:
    """Replace each account that `find_accounts` finds."""
    parts, position = [], 0
    for start, end in sorted(find_accounts(text, is_log_line=is_log_line)):
        if start >= position:
            parts += [text[position:start], replacement]
        position = max(position, end)
    return "".join(parts) + text[position:]


def find_addresses(text: str) -> set[str]:
    """Return the IP addresses in a text, as they are written."""
    candidates = (text[start:end] for start, end in _find(text, "anywhere", "ip"))
    return {*filter(parse_address, candidates), *find_dotted(text)}


def find_macs(text: str) -> set[str]:
    """Return the MAC addresses in a text, as they are written."""
    return {text[start:end] for start, end in _find(text, "anywhere", "mac")}
