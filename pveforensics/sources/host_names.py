"""Shortens host names and finds the former names of a machine that was renamed."""

import functools
import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from ipaddress import ip_address
from itertools import chain, groupby, pairwise, takewhile

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.readings import MatchedLine, ScannedLog
from pveforensics.sources.task_types import TASK_PANEL
from pveforensics.timebase import DAY, SECOND

NAMED = "host_named"
"""This is the kind of a log line that sets the name of a machine."""
JOURNAL_DIRECTORY = LazyPattern(r"(?:^|/)journal/(?!0{32})(?P<machine_id>[0-9a-f]{32})/[^/]+\.journal~?(?:\.tsv)?$")
"""journald keeps the files of one machine in a directory that is named after its ID."""
_STOPPED = ("clean_", "journal_stopped")
"""The kinds of the lines that a machine logs while it shuts down begin like this."""
_LAST_LINES = 10
_CLUSTER_DAEMONS = frozenset({"corosync", "pmxcfs"})
_EARLY_BOOT_S = 30
_MAX_DOWNTIME_S = 900
"""A machine that reboots under a new name is down for at most this long."""
_NODE_NUMBER = LazyPattern(r"\d+|(?<=[-_.])[a-z]$", re.IGNORECASE)
"""This matches the part that distinguishes `pve1` from `pve2`, or `node-a` from `node-b`."""
_UNNAMED_HOSTS = frozenset({"", "-", "(none)", "localhost"})
"""These appear in the host column before the host name is set."""


@functools.lru_cache(maxsize=4096)
def short_host_name(name: str) -> str:
    """Return a host name without its domain and with single spaces. An address is not shortened."""
    name = " ".join(name.split()).rstrip(".")
    return name if is_address(name) else name.partition(".")[0] or name


@functools.lru_cache(maxsize=4096)
def machine_name(host: str) -> str:
    """Return the key that all lines of one machine share, or "" if the host column names no machine.

    A second word in the host column belongs to the program name.
    """
    name = short_host_name(host.partition(" ")[0]).lower()
    return "" if name in _UNNAMED_HOSTS else name


def is_address(text: str) -> bool:
    """Return whether the text is an IPv4 or IPv6 address."""
    try:
        ip_address(text.partition("%")[0])
    except ValueError:
        return False
    return True


def find_former_names(scan: ScannedLog) -> dict[str, str]:
    """Map each former name of a renamed machine to its next name.

    A log shows a rename if the old name appears only before, and the new name only after, a point at which one machine
    continues under the other name, or if the log returns to the old name in the same way.
    """
    records = [record for record in scan.records if record.host and record.stamp is not None]
    first = {record.host: index for index, record in reversed([*enumerate(records)])}
    last = {record.host: index for index, record in enumerate(records)}
    return _find_reverted_names(records) | {
        one.host: other.host
        for index, (one, other) in enumerate(pairwise(records))
        if (last[one.host], first[other.host]) == (index, index + 1)
        and _continues_as(records[first[one.host] : index + 1], other)
    }


def _find_reverted_names(records: Sequence[MatchedLine]) -> dict[str, str]:
    """Map each name that a machine had only for a while, once or repeatedly, to the name that it had before and after."""
    turns = [list(own) for _, own in groupby(records, key=lambda record: record.host)]
    counts = Counter(turn[0].host for turn in turns)
    returns = Counter(
        (during[0].host, before[0].host)
        for before, during, after in zip(turns, turns[1:], turns[2:], strict=False)
        if before[0].host == after[0].host and _continues_as(before, during[0]) and _continues_as(during, after[0])
    )
    return {passing: lasting for (passing, lasting), count in returns.items() if count == counts[passing]}


def find_names_of_journals(scans: Iterable[ScannedLog]) -> dict[str, str]:
    """Map each former name in the journal of a machine to its current name, however long the machine was off.

    Nodes that were cloned from one image begin with the same name, which therefore belongs to none of them.
    """
    directories = ((JOURNAL_DIRECTORY.search(scan.path), scan) for scan in scans if scan.records)
    journals = group_by_key((scan.path[: found.end("machine_id")], scan) for found, scan in directories if found)
    owners: dict[str, set[str]] = defaultdict(set)
    for files in journals.values():
        current = max((file.records[-1] for file in files), key=_clock_s).host
        if not machine_name(current):
            continue
        for host in filter(machine_name, chain.from_iterable(file.hosts for file in files)):
            owners[short_host_name(host)].add(short_host_name(current))
    return {host: min(names) for host, names in owners.items() if len(names) == 1 and host not in names}


def _sets_host_name(record: MatchedLine, name: str) -> bool:
    """Return whether systemd-hostnamed set this name. Other such messages do not count, as every boot logs one."""
    return (
        record.kind == NAMED
        and record.program == "systemd-hostnamed"
        and short_host_name(record.fields["name"]) == short_host_name(name)
    )


def _is_named_during_boot(one: MatchedLine, other: MatchedLine) -> bool:
    """Return whether systemd set another name than the one under which the kernel had just logged."""
    follows_kernel = one.program == "kernel" and 0 <= _clock_s(other) - _clock_s(one) <= _MAX_DOWNTIME_S
    return follows_kernel and other.kind == NAMED


def _continues_as(before: Sequence[MatchedLine], other: MatchedLine) -> bool:
    """Return whether the machine that logged `before` went on under the name of `other`.

    Unless a line sets the name, names of one series, such as `pve1` and `pve2`, belong to two machines.
    """
    one = before[-1]
    if _sets_host_name(one, other.host) or _sets_host_name(other, other.host) or _is_named_during_boot(one, other):
        return True
    is_series = _NODE_NUMBER.sub("", short_host_name(one.host)) == _NODE_NUMBER.sub("", short_host_name(other.host))
    if is_series or not 0 <= _clock_s(other) - _clock_s(one) <= _MAX_DOWNTIME_S:
        return False
    if other.kind in ("boot_started", "journal_started"):
        return any(record.kind.startswith(_STOPPED) for record in before[-_LAST_LINES - 1 :])
    # cloud-init and DHCP clients set the name without a message, after journald and before pmxcfs has started.
    recent = takewhile(lambda record: 0 <= _clock_s(other) - _clock_s(record) <= _EARLY_BOOT_S, reversed(before))
    early = takewhile(lambda record: record.program not in _CLUSTER_DAEMONS, recent)
    return any(record.kind == "journal_started" for record in early)


def find_machines(scan: ScannedLog) -> set[str]:
    """Return the hosts whose cluster daemons alternate in the log, however few lines they have.

    Alternation proves that they are different machines, unless a rename was reverted. So does the Tasks panel.
    """
    if TASK_PANEL in scan.programs:
        return set(scan.hosts)
    reverted = _find_reverted_names([record for record in scan.records if record.host and record.stamp is not None])
    writers = (record.host for record in scan.records if record.program in _CLUSTER_DAEMONS and record.host)
    turns = [host for host, _ in groupby(reverted.get(writer, writer) for writer in writers)]
    return set(turns) if len(turns) > len(set(turns)) else set()


def _clock_s(record: MatchedLine) -> int:
    """Return a time in seconds that is comparable within one log, except across the end of a year."""
    stamp = record.stamp
    if stamp is None:
        return 0
    if stamp.epoch_us is not None:
        return stamp.epoch_us // SECOND
    # Every month counts as 31 days, because the year, and with it the length of February, may be unknown.
    days = (stamp.month or 0) * 31 + (stamp.day or 0)
    return days * (DAY // SECOND) + stamp.second_of_day
