"""Determines a log's position among its rotated files, and whether it holds everything that a node logs."""

import re
from collections.abc import Set as AbstractSet

from pveforensics.common.lazy_pattern import LazyPattern

_PACKED = LazyPattern(r"\.(gz|xz|zst|bz2|lz4|lzma|Z)$")
_NUMBERED = LazyPattern(r"^(?P<stem>.+?)\.(?P<number>\d{1,3})(?P<tail>\.log|\.txt)?$")
_DATED = LazyPattern(r"^(?P<stem>.+?)[-.](?P<date>20\d{6}(?:-?\d{2,6})?)(?P<tail>\.log|\.txt)?$")

_ARCHIVED_JOURNAL = LazyPattern(r"@[0-9a-f-]+\.journal~?(?:\.tsv)?$|\.journal\.tsv$")

FEWEST_PROGRAMS = 4

SYSTEM_LOG_KINDS = frozenset({"syslog", "journal", "corosync.log", "pacemaker.log"})
EXCERPT_KINDS = SYSTEM_LOG_KINDS | {"dmesg"}
"""The kinds of logs whose lines the excerpts of a report show."""

# Debian's rsyslog writes one file per facility. Each has several programs, but proves nothing about the rest.
_AUTH = frozenset(
    {
        "sshd",
        "sshd-session",
        "sudo",
        "su",
        "cron",
        "login",
        "systemd-logind",
        "systemd",
        "polkitd",
        "passwd",
        "useradd",
        "usermod",
        "groupadd",
        "chpasswd",
        "chfn",
        "pkexec",
        "pvedaemon",
        "pveproxy",
        "dbus-daemon",
    }
)
_CRON = frozenset({"cron", "crond", "anacron", "crontab", "atd"})
_PARTIAL = LazyPattern(
    r"auth|kern|cron|daemon|corosync|pve-firewall|secure|user-\d|systemctl-status"
    r"|(?:mail|user|debug|error)(?:\.(?:log|err|info|warn)|$)",
    re.IGNORECASE,
)


def is_full_system_log(path: str, programs: AbstractSet[str]) -> bool:
    """Return whether a file is the main system log and not that of one facility, such as auth.log.

    It needs `FEWEST_PROGRAMS` programs, or rsyslogd itself and one more, because rsyslogd logs to the main file. A file
    with only the programs or with the name of one facility never counts. Neither does the output of `systemctl status`,
    which has the last few lines of each unit, however old.
    """
    names = {name.lower() for name in programs}
    if len(names) < 2 or names <= _AUTH or names <= _CRON or all(name.startswith("postfix/") for name in names):
        return False
    if _PARTIAL.match(path.rpartition("/")[2]):
        return False
    return len(names) >= FEWEST_PROGRAMS or "rsyslogd" in names


def rotation_of(path: str) -> tuple[str, tuple[int, str]]:
    """Return the log that a file belongs to, such as `var/log/syslog`, and a key that sorts its files newest first.

    The order is `x`, `x.1`, `x.2.gz`, and files with a date in their name sort by descending date.
    """
    folder, _, name = path.rpartition("/")
    name = _PACKED.sub("", name)
    if found := _DATED.match(name):
        # Each digit is replaced by its difference from 9, so that later dates sort first.
        digits = found["date"].replace("-", "").ljust(14, "0")
        return f"{folder}/{found['stem']}{found['tail'] or ''}", (1, "".join(str(9 - int(digit)) for digit in digits))
    if found := _NUMBERED.match(name):
        return f"{folder}/{found['stem']}{found['tail'] or ''}", (1, f"{int(found['number']):04}")
    return f"{folder}/{name}", (0, "")


def log_of_file(path: str) -> str:
    """Return the log that a file is a part of. Besides rotated files, these are the journals that journald set aside."""
    return _ARCHIVED_JOURNAL.sub(".journal", rotation_of(path)[0])


def rotations_between(older_path: str, newer_path: str) -> int | None:
    """Return how many rotations separate two files of one log, such as 1 for `syslog.1` and `syslog`.

    The result is None for different logs, and for names with a date, which do not reveal whether a file is missing.
    """
    older_log, (_, older_number) = rotation_of(older_path)
    newer_log, (_, newer_number) = rotation_of(newer_path)
    # The newest file has no number, and a long number is a date.
    if older_log != newer_log or max(len(older_number), len(newer_number)) > 4:
        return None
    return int(older_number or 0) - int(newer_number or 0)
