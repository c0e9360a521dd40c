"""Reads from the log of a backup task whether each guest was running when its backup began."""

from collections.abc import Iterator, Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.readings import UndatedSnapshot

KIND = "backup_states"

_DATE = r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d"
_STEP = LazyPattern(
    r"INFO: (?:Starting Backup of VM (?P<vmid>\d{1,9}) \((?P<type>qemu|lxc)\)"
    rf"|Backup started at (?P<began>{_DATE})|status = (?P<status>running|stopped))"
)


def read_backup_states(lines: Sequence[str], node: str) -> Iterator[UndatedSnapshot]:
    """Yield a snapshot with `guest`, `status` and the local time `at` for each guest, if the log has any."""
    rows = []
    guest = began = ""
    for number, line in enumerate(lines, 1):
        step = _STEP.match(line)
        if step is None:
            continue
        if step["vmid"]:
            guest = f"{'ct' if step['type'] == 'lxc' else 'vm'}:{step['vmid']}"
            began = ""
        elif step["began"]:
            began = step["began"]
        elif guest and began:
            rows.append({"guest": guest, "status": step["status"], "at": began, "line": str(number), "text": step[0]})
            guest = ""
    if rows:
        yield UndatedSnapshot(KIND, int(rows[0]["line"]), rows[0]["text"], node, rows=tuple(rows))
