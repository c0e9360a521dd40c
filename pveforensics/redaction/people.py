"""Replaces the accounts and addresses in one text by their form alone, without the cost of a full redaction."""

import re
from collections.abc import Iterator

from pveforensics.redaction.addresses import find_dotted, parse_address
from pveforensics.redaction.forms import find_places

_REALM_AND_TOKEN = re.compile(r"(?:@[\w.-]*\w)*(?:![\w.-]*\w)?")


def find_accounts(text: str, *, is_log_line: bool = False) -> Iterator[tuple[int, int]]:
    """Yield where each account is, with its realm and token. In a log line, its place in a known message shows one."""
    for start, end in find_places(text, "user", is_quoted=is_log_line):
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
    candidates = (text[start:end] for start, end in find_places(text, "ip", is_quoted=False))
    return {*filter(parse_address, candidates), *find_dotted(text)}


def find_macs(text: str) -> set[str]:
    """Return the MAC addresses in a text, as they are written."""
    return {text[start:end] for start, end in find_places(text, "mac", is_quoted=False)}
