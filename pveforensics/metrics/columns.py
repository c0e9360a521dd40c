"""Knows the names and columns of the series of Proxmox VE 8 and 9 (pve-cluster:src/pmxcfs/status.c)."""

import functools
from collections.abc import Iterable

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.metrics.samples import MetricSubject, Quantity

HEARTBEAT_S = 120
"""An RRD file fills a gap of up to this length with the next value."""

_TRAFFIC = {"netin": Quantity.NET_IN, "netout": Quantity.NET_OUT}
_STALLS = {
    "pressureiosome": Quantity.IO_PRESSURE,
    "pressureiofull": Quantity.IO_PRESSURE_FULL,
    "pressurememorysome": Quantity.MEMORY_PRESSURE,
    "pressurememoryfull": Quantity.MEMORY_PRESSURE_FULL,
}
COLUMNS = {
    "node": {
        "loadavg": Quantity.LOAD,
        "maxcpu": Quantity.CPUS,
        "cpu": Quantity.CPU,
        "iowait": Quantity.IO_WAIT,
        "memtotal": Quantity.MEMORY_TOTAL,
        "memused": Quantity.MEMORY_USED,
        "swaptotal": Quantity.SWAP_TOTAL,
        "swapused": Quantity.SWAP_USED,
        "roottotal": Quantity.DISK_TOTAL,
        "rootused": Quantity.DISK_USED,
        **_TRAFFIC,
        "memavailable": Quantity.MEMORY_AVAILABLE,
        "arcsize": Quantity.ARC_SIZE,
        "pressurecpusome": Quantity.CPU_PRESSURE,
        **_STALLS,
    },
    "guest": {
        "maxcpu": Quantity.CPUS,
        "cpu": Quantity.CPU,
        "maxmem": Quantity.MEMORY_TOTAL,
        "mem": Quantity.MEMORY_USED,
        "maxdisk": Quantity.DISK_TOTAL,
        "disk": Quantity.DISK_USED,
        **_TRAFFIC,
        "diskread": Quantity.DISK_READ,
        "diskwrite": Quantity.DISK_WRITE,
        "memhost": Quantity.MEMORY_ON_HOST,
        "pressurecpusome": Quantity.CPU_PRESSURE,
        "pressurecpufull": Quantity.CPU_PRESSURE_FULL,
        **_STALLS,
    },
    "storage": {"total": Quantity.DISK_TOTAL, "used": Quantity.DISK_USED},
}
"""The columns of each kind of subject in their order. New versions only append columns."""

FEWEST_COLUMNS = {"node": 12, "guest": 10, "storage": 2}
"""The number of columns in Proxmox VE 8."""

_LARGEST_VALUE = 2.0**64
_VERSION = r"(?:-\d+\.\d+)?"
# The upgrade to Proxmox VE 9 appends `.old` to the files that it has converted.
_SERIES = LazyPattern(
    rf"(?a)(?:^|/)pve(?:2|2\.3)?-(?:node{_VERSION}/(?P<node>[\w-]+)|vm{_VERSION}/(?P<vmid>\d{{1,9}})"
    rf"|storage{_VERSION}/(?P<host>[\w-]+)/(?P<storage>[\w.-]+?))(?:\.old|\.rrd)?(?:\.gz|\.xz|\.zst)?$"
)


@functools.lru_cache(maxsize=2**14)  # Each node has the series of every guest.
def find_subject(path: str) -> MetricSubject | None:
    """Return the subject that the path or key of a series names, or None for any other path."""
    found = _SERIES.search(path)
    if found is None:
        return None
    if found["storage"]:
        return MetricSubject("storage", found["storage"], found["host"])
    return MetricSubject("node", found["node"]) if found["node"] else MetricSubject("guest", found["vmid"])


def name_values(kind: str, columns: Iterable[str], numbers: Iterable[float]) -> dict[Quantity, float]:
    """Return the values of a row by quantity, without unknown columns and unknown or impossible numbers."""
    known = COLUMNS[kind]
    values = {
        known[column]: number
        for column, number in zip(columns, numbers, strict=False)
        if 0 <= number <= _LARGEST_VALUE and column in known
    }
    for fraction in (Quantity.CPU, Quantity.IO_WAIT):
        if fraction in values:
            values[fraction] *= 100
    return values
