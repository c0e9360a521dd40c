"""The seal of an HTML page, which shows what the page was made from and whether it has been edited since."""

import hashlib
import re
from collections.abc import Iterable

_SEAL = re.compile(rb'<meta name="pveforensics-seal" content="(?P<checksum>\w+)(?P<origins>[\w ]*)">\n')
_SAVED_BY_EDITOR = re.compile(
    rb'<meta name="generator" content="pveforensics">.*?(?:<meta name="pveforensics-format" |<title xmlns=)', re.DOTALL
)
"""The briefs that earlier releases saved state no format, but their title declares its namespace."""

SAVED_FORMAT = "pveforensics.page/1"
"""The editor writes this into each page that it saves."""


def seal_page(page: str, origins: Iterable[object]) -> str:
    """Return a page with its checksum, and with one for each of its `origins`, such as its input or a typed note."""
    checksums = sorted({_checksum(ascii(origin).encode()) for origin in origins})
    content = " ".join([_checksum(page.encode("utf-8", "backslashreplace")), *checksums])
    return page.replace("<title>", f'<meta name="pveforensics-seal" content="{content}">\n<title>', 1)


def supersedes(page: bytes, earlier: bytes) -> bool:
    """Return whether a page has all origins of an earlier one that nobody has edited, so that nothing is lost."""
    seal, earlier_seal = _SEAL.search(page), _SEAL.search(earlier)
    if seal is None or earlier_seal is None:
        return False
    return not is_edited(earlier) and set(earlier_seal["origins"].split()) <= set(seal["origins"].split())


def is_edited(page: bytes) -> bool:
    """Return whether a page was changed after it was sealed, or saved from the editor."""
    seal = _SEAL.search(page)
    if seal is None:
        return is_saved_by_editor(page)
    return _checksum(page.replace(seal[0], b"", 1)) != seal["checksum"].decode()


def is_saved_by_editor(head: bytes) -> bool:
    """Return whether a file with this beginning is a page that somebody saved from the editor of a report."""
    return _SAVED_BY_EDITOR.search(head.partition(b"<style>")[0]) is not None


def _checksum(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()[:16]
