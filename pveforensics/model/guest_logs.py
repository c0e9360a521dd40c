"""The log that a guest wrote itself."""

import re
from collections.abc import Iterable
from pathlib import PurePath

from msgspec import Struct

from pveforensics.errors import UsageError
from pveforensics.model.evidence import Event, SourceInfo
from pveforensics.timebase import Instant

BOOT_KINDS = frozenset({"boot_started", "journal_started"})
SHUTDOWN_KINDS = frozenset(
    {"clean_shutdown_target", "clean_reboot_target", "clean_poweroff_target", "clean_target_stopped", "journal_stopped"}
)
UNIT_KINDS = frozenset(
    {
        "service.started",
        "service.stopped",
        "service.exited",
        "service.failed",
        "service.start_failed",
        "service.restarted",
    }
)
READ_KINDS = BOOT_KINDS | SHUTDOWN_KINDS | UNIT_KINDS | {"kernel_panic", "oom_kill"}
"""The kinds of events that are taken from the log of a guest."""

GUEST_SERVICE = "guest_service"
"""The kind of a subject such as `guest_service:ct:200/nginx`."""
SOURCE_KIND = "guest_log"
TYPED_ID = re.compile(r"(?:vm|ct):[0-9]{1,9}")


class GuestLog(Struct, frozen=True):
    """The dated events in all files of one guest. Neither they nor their lines belong to the `node` that hosts it.

    `until` is the time up to which the log would show a recovery, or None if it was filtered for errors.
    """

    guest: str
    node: str
    events: tuple[Event, ...]
    sources: tuple[SourceInfo, ...]
    until: Instant | None = None
    is_excerpt: bool = False
    has_assumed_zone: bool = False
    """Whether its times would differ in UTC, and no boot shows that they are in the zone of the node."""


def split_guest_log_option(option: str) -> tuple[str, str]:
    """Return the guest and the path in a value of `--guest-log`. Raises UsageError if it lacks one."""
    guest, _, path = option.partition("=")
    if not guest.strip() or not path:
        raise UsageError(f"--guest-log {option}: The value is not valid. Use GUEST=FILE, such as 200=ct200.log.")
    return guest.strip(), path


def paths_of_guest_logs(options: Iterable[str]) -> list[str]:
    """Return the files that values of `--guest-log` name."""
    return [path for _, path in map(split_guest_log_option, options)]


def without_absolute_path(option: str) -> str:
    """Return a value of `--guest-log` as a report stores it. An absolute path would identify the analyst's machine."""
    guest, typed = split_guest_log_option(option)
    path = PurePath(typed)
    return f"{guest}={path.name if path.is_absolute() else typed}"
