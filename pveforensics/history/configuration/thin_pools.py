"""Identifies an LVM thin pool, and reads the sizes that `lvs` and `pvs` print."""

from collections.abc import Mapping, Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.cluster_config import Configuration

_SIZE = LazyPattern(r"(?P<number>\d{1,9}(?:[.,]\d{1,9})?)(?P<unit>[mgt]?)")
_MIB_PER_UNIT = {"": 0, "m": 1, "g": 1024, "t": 1024**2}


def name_thin_pool(fault: Mapping[str, str], configuration: Configuration, volumes: Sequence[Mapping[str, str]]) -> str:
    """Return a name such as `pve/data` for the fields of a fault, or nothing. The kernel logs only a device number."""
    if "/" in fault.get("pool", ""):
        return fault["pool"]
    storage = configuration.storage(fault.get("storage", ""))
    if storage is not None and storage.options.keys() >= {"vgname", "thinpool"}:
        return f"{storage.options['vgname']}/{storage.options['thinpool']}"
    pools = [row for row in volumes if row["attr"].startswith("t")]
    return f"{pools[0]['vg']}/{pools[0]['lv']}" if len(pools) == 1 else ""


def parse_mib(size: str) -> int:
    """Return a size such as `1.50g` in MiB, or 0 if it has another form."""
    found = _SIZE.fullmatch(size)
    return int(float(found["number"].replace(",", ".")) * _MIB_PER_UNIT[found["unit"]]) if found else 0
