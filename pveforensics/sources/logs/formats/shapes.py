"""The formats of text log lines, which combine the timestamps and headers that daemons, tools and people produce."""

import re
from collections.abc import Callable

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.logs.formats import stamps
from pveforensics.sources.logs.formats.line import LineFormat
from pveforensics.sources.readings import WrittenStamp

# The tag before the colon. One in parentheses is a child of systemd before exec and always has a PID.
_PROGRAM = r"(?:[\w/][\w./@+~%:-]{0,63}?|\([\w.@-]{1,40}\)(?=\[))(?:\([\w./-]{1,80}\))?"
_HOST = r"[^\s'\"\[\](){}|<>`]*[^\s'\"\[\](){}|<>`:=,;]"
_MESSAGE = r":(?=\s|$) ?(?P<msg>.*)"
_PID = r"\[(?:(?P<pid>\d{1,10})|[.…*xX]{1,10}|<?[Pp][Ii][Dd]>?)\]"
"""A PID in brackets, which some people mask."""

# Programs that log without a PID. Knowing them distinguishes a missing host from the first word of a message.
_WITHOUT_PID = r"kernel|systemd|corosync|pmxcfs|pve-ha-lrm|pve-ha-crm|watchdog-mux|pvestatd|pvedaemon|pveproxy|pvescheduler|pve-tasks|rsyslogd"

# The usual header is `host program[pid]: message`. A masked host appears in brackets.
_HEAD = rf" +(?P<host>{_HOST}|(?:\[[\w .-]{{1,30}}\]|<[\w .-]{{1,30}}>)(?= (?:\S{{1,64}}\[\d+\]|{_WITHOUT_PID}):)) (?P<prog>{_PROGRAM})(?:{_PID})?{_MESSAGE}"
_HEAD_LEVELED = _HEAD.replace(" (?P<prog>", r" [a-z]+\d?\.(?:emerg|alert|crit|err|warn|notice|info|debug) (?P<prog>", 1)
_HEAD_WITH_PID = rf" +(?P<host>{_HOST}) (?P<prog>kernel|{_PROGRAM}(?=\[\d))(?:{_PID})?{_MESSAGE}"
_HEAD_BLANKS = rf" +(?P<host>{_HOST}(?: {{1,3}}{_HOST}){{1,2}}) (?P<prog>{_PROGRAM}){_PID}{_MESSAGE}"

_HEAD_HOSTLESS = rf"(?P<host>) +(?P<prog>(?:{_WITHOUT_PID})(?=:|\[)|{_PROGRAM}(?=\[\d))(?:{_PID})?{_MESSAGE}"

_LEVEL = r"(?:emerg|alert|crit|error|warning|notice|info|debug|trace)"
_SUBSYSTEM = r"\[(?:MAIN|TOTEM|QUORUM|KNET|CFG|CMAP|CPG|VOTEQ|QB|WD|SYNC|SERV|MON|YKD|EVS|CLM|CKPT|LOCK|MSG|TMR|IPC|pcmk) {0,4}\]"
_COROSYNC = rf"(?:\[(?P<pid>\d{{1,10}})\] )?(?:(?P<host>{_HOST}) )?(?P<prog>corosync)(?::|(?: +{_LEVEL}|{_LEVEL})? +)\s*(?P<msg>{_SUBSYSTEM}.*)"
_COROSYNC_BARE = (
    rf"(?:\[(?P<pid>\d{{1,10}})\] )?(?:(?P<host>{_HOST}) +)??(?P<prog>)(?:{_LEVEL} *)?(?P<msg>{_SUBSYSTEM}.*)"
)
_PACEMAKER = rf" \[(?P<pid>\d{{1,10}})\] (?P<host>{_HOST}) +(?P<prog>[\w-]+): *(?P<msg>.*)"
# rsyslog keeps the space that followed the tag, so up to two spaces precede the message.
_5424 = (
    rf"(?:<\d{{1,3}}>)?(?:1 )?(?P<stamp>{stamps.ISO}) (?P<host>\S+) (?P<prog>[^\s:\[\]]+) (?P<pid>\d+|-) \S+ "
    r"(?:-|(?:\[[^\]]*\])+)(?= |$) {0,2}(?P<msg>.*)"
)
_KERNEL = r"(?P<host>) ?(?:(?P<prog>[a-z][\w-]+)\[(?P<pid>\d+)\]: )?(?P<msg>.*)"
# The entire line is the message, because the guest and the request appear before or around the timestamp.
_FIREWALL = (
    rf"(?=(?P<msg>\d{{1,9}} \d \S+ .*))(?P<host>)(?P<prog>)(?P<pid>)\d{{1,9}} \d \S+ (?P<stamp>{stamps.SLASHED}) "
)
_ACCESS = rf"(?=(?P<msg>.*))(?P<host>)(?P<prog>)(?P<pid>)[0-9A-Fa-f.:]{{3,50}} - \S+ \[(?P<stamp>{stamps.SLASHED})\] \""
_ANY = rf"(?P<stamp>{stamps.BSD}|{stamps.FULL}|{stamps.ISO}|{stamps.LOCAL_MONTH})"


def _shape(stamp: str, rest: str) -> LazyPattern:
    return LazyPattern(rf"(?P<stamp>{stamp}){rest}" if stamp else rest, re.DOTALL)


_NOT_ENGLISH = "(?!(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) )"
_SECONDS = r"[A-Z][a-z]{2} (?: ?\d|\d\d) \d{2}:\d{2}:\d{2}(?![.,]\d)"
_PRECISE = r"[A-Z][a-z]{2} (?: ?\d|\d\d) \d{2}:\d{2}:\d{2}[.,]\d{1,9}"
_RFC3339 = r"\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}\.\d{1,9}(?:Z|[+-]\d{2}:\d{2})"
_DMESG_ISO = r"\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2},\d{6}[+-]\d{2}:?\d{2}"
"""Only `dmesg` writes ISO timestamps with microseconds after a comma.

It prints no host, so the driver name that follows must not be read as one.
"""
_SHORT_ISO = rf"(?!{_RFC3339}|{_DMESG_ISO}){stamps.ISO}"

STRICT = (
    LineFormat("syslog", "syslog", _shape(_SECONDS, _HEAD), stamps.parse_date_and_time),
    LineFormat("busybox", "syslog", _shape(_SECONDS, _HEAD_LEVELED), stamps.parse_date_and_time),
    LineFormat("rfc3339", "syslog", _shape(_RFC3339, _HEAD), stamps.parse_date_and_time),
    LineFormat("rfc5424", "syslog", _shape("", _5424), stamps.parse_date_and_time),
    LineFormat("short-precise", "journal", _shape(_PRECISE, _HEAD), stamps.parse_date_and_time),
    LineFormat("short-iso", "journal", _shape(_SHORT_ISO, _HEAD), stamps.parse_date_and_time),
    LineFormat("iso-leveled", "syslog", _shape(stamps.ISO, _HEAD_LEVELED), stamps.parse_date_and_time),
    LineFormat("short-full", "journal", _shape(stamps.FULL, _HEAD), stamps.parse_date_and_time),
    LineFormat("short-unix", "journal", _shape(stamps.UNIX, _HEAD), stamps.parse_epoch_seconds),
    LineFormat("short-monotonic", "journal", _shape(stamps.UPTIME, _HEAD_WITH_PID), stamps.parse_uptime),
    LineFormat(
        "short-localised", "journal", _shape(_NOT_ENGLISH + stamps.LOCAL_MONTH, _HEAD), stamps.parse_date_and_time, 0.99
    ),
    LineFormat("corosync", "corosync.log", _shape(stamps.BSD, " " + _COROSYNC), stamps.parse_date_and_time),
    LineFormat("pacemaker", "pacemaker.log", _shape(stamps.BSD, _PACEMAKER), stamps.parse_date_and_time, 0.95),
    LineFormat(
        "firewall", "pve-firewall.log", _shape("", _FIREWALL), stamps.parse_date_and_time, program="pvefw-logger"
    ),
    LineFormat("access", "access.log", _shape("", _ACCESS), stamps.parse_date_and_time, program="pveproxy"),
    LineFormat("dmesg-time", "dmesg", _shape(stamps.CTIME, _KERNEL), stamps.parse_date_and_time, program="kernel"),
)
"""The formats with a timestamp and a header that names the author. The most recent match is tried first."""


_Decode = Callable[[str], WrittenStamp | None] | None


def _weak(
    name: str, kind: str, weight: float, line: str, decode: _Decode = stamps.parse_date_and_time, program: str = ""
) -> LineFormat:
    return LineFormat(name, kind, _shape("", line), decode, weight, weak=True, program=program)


_NO_STAMP, _TIME = r"(?P<stamp>)", f"(?P<stamp>{stamps.TIME})"
_TASK_STAMP = r"\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}(?:Z|[+-]\d{2}:\d{2})"
_MOJO_TAGS = r"(?:\[(?P<pid>\d{1,10})\] )?\[(?:debug|info|warn|error|fatal)\]"
"""The PID and the level in the log file of znapzend."""
_NO_BOOT_ROW = rf"(?!{stamps.FULL}[\s—–-]+{stamps.FULL}\s*$)"
"""A line with only two times is a row of `journalctl --list-boots` without its first columns."""

WEAK = (
    _weak("corosync-bare", "corosync.log", 0.9, _ANY + " +" + _COROSYNC_BARE, program="corosync"),
    _weak("hostless", "journal", 0.85, _ANY + _HEAD_HOSTLESS),
    _weak("host-with-blanks", "syslog", 0.8, _ANY + _HEAD_BLANKS),
    _weak("dmesg", "dmesg", 0.9, f"(?P<stamp>{stamps.UPTIME}){_KERNEL}", stamps.parse_uptime, "kernel"),
    _weak("dmesg-iso", "dmesg", 0.8, f"(?P<stamp>{_DMESG_ISO}){_KERNEL}", program="kernel"),
    _weak("znapzend", "log", 0.6, rf"\[(?P<stamp>{stamps.ISO})\] (?P<host>)(?P<prog>){_MOJO_TAGS} (?P<msg>.*)"),
    _weak("backup-server-task", "log", 0.6, rf"(?P<stamp>{_TASK_STAMP}): (?P<host>)(?P<prog>)(?P<pid>)(?P<msg>.*)"),
    _weak("message-only", "log", 0.5, _NO_BOOT_ROW + _ANY + r"(?P<host>)(?P<prog>)(?P<pid>)(?: +|$)(?P<msg>.*)"),
    _weak("time-only", "excerpt", 0.45, _TIME + _HEAD, None),
    _weak("time-only-hostless", "excerpt", 0.4, _TIME + _HEAD_HOSTLESS, None),
    _weak("corosync-unstamped", "corosync.log", 0.6, _NO_STAMP + _COROSYNC, None),
    _weak("corosync-tag", "corosync.log", 0.35, _NO_STAMP + r"\s*" + _COROSYNC_BARE, None, "corosync"),
    _weak("unstamped", "excerpt", 0.3, _NO_STAMP + "(?:" + _HEAD_HOSTLESS.replace(" +", r"\s*", 1) + ")", None),
)
"""The formats of lines with columns removed. They are tried in this order, and only if no strict format matches."""
