"""Whether a recommended step would search a journal for entries that it no longer has."""

import re

from pveforensics.timebase import Instant, parse_moment

_READS_UNTIL = re.compile(r"journalctl [^;|]*--until '(?P<date>\d{4}-\d\d-\d\d) (?P<time>\d\d:\d\d:\d\d) UTC'")


def reads_removed_entries(command: str, journal_start: Instant | None) -> bool:
    """Return whether a command reads the journal only up to a time before its oldest entry (`journal_start`)."""
    found = _READS_UNTIL.match(command)
    if found is None or journal_start is None:
        return False
    return parse_moment(f"{found['date']}T{found['time']}Z").us < journal_start.us
