"""Reads from the log of a backup, a restore, a resize or a removal what its steps did."""

from collections.abc import Iterator, Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import DumpDraft
from pveforensics.sources.readings import UndatedSnapshot

BACKUP_PAUSES = "backup_pauses"

_BACKUP_STEP = LazyPattern(
    r"INFO: (?:Starting Backup of VM (?P<vmid>\d{1,9}) (?P<qemu>\(qemu\))?"
    r"|Backup started at (?P<at>[\d-]{10} [\d:]{8})"
    r"|first sync finished (?:\(|- transferred .* in )(?P<after_s>\d{1,9}) ?s"
    r"|(?P<finished>Finished Backup of VM )"
    r"|(?P<suspended>suspending guest|suspend vm$)"
    r"|(?:resuming VM|(?P<online>guest is online)) again after (?P<paused_s>\d{1,9}) seconds)"
)
_WRITING_DISKS = LazyPattern(r"new volume ID is '|restoring '.*' now\.\.")
_NOT_ENLARGED = "Failed to update the container's filesystem: "
_REMOVED_VOLUME = LazyPattern(r'\s*Logical volume "(?P<name>[\w.+-]+)" successfully removed')
_SPARED_VOLUME = LazyPattern(r"ignore deletion of '(?P<volume>[\w.-]+:[^'\s]+)', CT \d+ isn't the owner")
_RESTORED = ("error after data was restored", "rescan volumes...")


def read_backup_pauses(lines: Sequence[str], node: str) -> Iterator[UndatedSnapshot]:
    """Yield a snapshot of the guests that a successful backup in suspend mode paused.

    Each row has `vmid`, the local time `at` which its backup began, and the duration `paused_s`. A container is frozen
    only after a first copy, which took `after_s`.
    """
    rows = []
    row: dict[str, str] = {}
    for number, line in enumerate(lines, 1):
        step = _BACKUP_STEP.match(line)
        if step is None:
            continue
        if step["vmid"]:
            row = {}
        # A VM's backup also logs this at its end if the VM was paused before and stays so.
        if step["online"] and "qemu" in row:
            continue
        row = {name: value for name, value in step.groupdict().items() if value} | row
        if step["paused_s"] and row.pop("suspended", ""):
            row |= {"line": str(number), "text": step[0]}
        elif step["finished"] and {"vmid", "at", "line"} <= row.keys():
            rows.append({name: row.get(name, "0") for name in ("vmid", "at", "after_s", "paused_s", "line", "text")})
    if rows:
        yield DumpDraft(node=node, rows=rows).finish(BACKUP_PAUSES)


def details_of_resize(lines: Sequence[str]) -> dict[str, str]:
    """Return `resize_error` and its line if a file system was not enlarged (pve-container:src/PVE/API2/LXC.pm)."""
    for number, line in enumerate(lines, 1):
        if line.startswith(_NOT_ENLARGED):
            text = line.strip()[:300]
            return {"resize_error": text.removeprefix(_NOT_ENLARGED), "line": str(number), "text": text}
    return {}


def stage_of_restore(lines: Sequence[str]) -> str:
    """Return `copying` if a restore ended while it wrote the new disks, `copied` if later, and else an empty string."""
    if any(line.startswith("starting VM for live-restore") for line in lines):
        return "copying"
    if any(line.startswith(_RESTORED) for line in lines):
        return "copied"
    return "copying" if any(map(_WRITING_DISKS.match, lines)) else ""


def spared_volumes(lines: Sequence[str]) -> str:
    """Return the volumes that the removal of a container kept because they belong to another ID, separated by spaces."""
    return " ".join(found["volume"] for found in map(_SPARED_VOLUME.match, lines) if found)


def removed_volumes(lines: Sequence[str]) -> str:
    """Return the names of the logical volumes that a task removed, separated by spaces."""
    return " ".join(found["name"] for found in map(_REMOVED_VOLUME.match, lines) if found)
