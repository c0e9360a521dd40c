"""Finds the failed backups whose line became the event of their reason, such as a full pool or an offline storage."""

from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.raw_lines import shown_fields
from pveforensics.model import Event

_KIND = "backup.guest_failed"
_FAILED_BACKUP = LazyPattern(r"ERROR: Backup of VM (?P<vmid>\d+) failed - (?P<reason>.+)")
_PROGRAMS = frozenset({"vzdump", "pvescheduler", "pvedaemon", "pvesh"})


def with_failed_backups(events: Iterable[Event]) -> Iterator[Event]:
    """Yield the events, each followed by the failed backup that its line also reports. A line has only one signature."""
    for event in events:
        yield event
        may_hide_backup = event.program in _PROGRAMS and event.kind != _KIND and "vmid" not in event.fields
        if may_hide_backup and (found := _FAILED_BACKUP.search(event.text)):
            yield replace(event, kind=_KIND, fields=shown_fields(found.groupdict(), event.text))
