"""Names of hosts: their short form, and the former names of a machine that was renamed."""

import functools
import re
from collections.abc import Sequence
from ipaddress import ip_address
from itertools import groupby, pairwise

from pveforensics.sources.readings import MatchedLine, ScannedLog
from pveforensics.timebase import SECOND

NAMED = "host_named"
"""The kind of lines that give a machine its name."""
_STOPPED = ("clean_", "journal_stopped")
"""Kinds of lines that a machine writes while it shuts down."""
_LAST_LINES = 10
_OF_EACH_NODE = frozenset({"corosync", "pmxcfs"})
_LONGEST_S = 900
"""How long a machine may be off while it gets another name."""
_WHICH = re.compile(r"\d+|(?<=[-_.])[a-z]$", re.IGNORECASE)
"""What tells `pve1` from `pve2` and `node-a` from `node-b`."""
_NOBODY = frozenset({"", "-", "(none)", "localhost"})
"""What stands in the host column before a machine knows its name."""


def short_host_name(name: str) -> str:
    """The short host name of a long one; addresses stay whole, runs of blanks become one."""
    name = " ".join(name.split()).rstrip(".")
    return name if is_address(name) else name.partition(".")[0] or name


@functools.lru_cache(maxsize=4096)
def machine_name(host: str) -> str:
    """What is alike for all lines of a machine; empty where the host column names none. A second word is a program's."""
    name = short_host_name(host.partition(" ")[0]).lower()
    return "" if name in _NOBODY else name


def is_address(text: str) -> bool:
    """True for an IPv4 or IPv6 address."""
    try:
        ip_address(text.partition("%")[0])
    except ValueError:
        return False
    return True


def find_former_names(scan: ScannedLog) -> dict[str, str]:
    """The names that a machine had before, with its next one.

    That is told by a log in which neither name is heard of on the other side of a line that gives the new one, or of a restart. Names that
    differ by their number alone are then those of two machines, which somebody restarted in turn.
    """
    records = [record for record in scan.records if record.host and record.stamp is not None]
    first = {record.host: index for index, record in reversed([*enumerate(records)])}
    last = {record.host: index for index, record in enumerate(records)}
    return {
        one.host: other.host
        for index, (one, other) in enumerate(pairwise(records))
        if (last[one.host], first[other.host]) == (index, index + 1)
        and (
            _gives_name(one, other.host)
            or _gives_name(other, other.host)
            or _restarts_as(records[first[one.host] : index + 1], other)
        )
    }


def _gives_name(record: MatchedLine, name: str) -> bool:
    """True for the word of the service that renames a running machine; at boot each machine is given its name."""
    return (
        record.kind == NAMED
        and record.program == "systemd-hostnamed"
        and short_host_name(record.fields["name"]) == short_host_name(name)
    )


def _restarts_as(before: Sequence[MatchedLine], other: MatchedLine) -> bool:
    """True if a host shut down and another one, which is not the next of a row, started right after."""
    one = before[-1]
    return (
        _WHICH.sub("", short_host_name(one.host)) != _WHICH.sub("", short_host_name(other.host))
        and other.kind == "boot_started"
        and 0 <= _clock_s(other) - _clock_s(one) <= _LONGEST_S
        and any(record.kind.startswith(_STOPPED) for record in before[-_LAST_LINES - 1 :])
    )


def find_machines(scan: ScannedLog) -> set[str]:
    """The hosts under whose names daemons of a cluster write in turn, however few lines they have: one that was renamed has one name after the other."""
    turns = [
        host
        for host, _ in groupby(
            record.host for record in scan.records if record.program in _OF_EACH_NODE and record.host
        )
    ]
    return set(turns) if len(turns) > len(set(turns)) else set()


def _clock_s(record: MatchedLine) -> int:
    """Seconds that can be compared within a log, but for the end of a year."""
    stamp = record.stamp
    if stamp is None or stamp.epoch_us is not None:
        return (stamp.epoch_us or 0) // SECOND if stamp is not None else 0
    return ((stamp.month or 0) * 31 + (stamp.day or 0)) * 86400 + stamp.second_of_day
