"""Reads qemu-server/<id>.conf and lxc/<id>.conf, including snapshots and pending changes."""

import re
import sys

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, UndatedSnapshot

KIND = "guest_config"

STORED = LazyPattern(r"/nodes/[^/]+/(?:qemu-server|lxc)/[1-9]\d{2,8}\.conf$", re.ASCII)
"""The path of a guest configuration in its original location."""

_PATH = LazyPattern(
    r"(?:^|/)(?:nodes/(?P<node>[A-Za-z0-9.-]+)/)?(?P<type>qemu-server|lxc)/(?P<vmid>[1-9]\d{2,8})\.conf$", re.ASCII
)
# Thomas-Krenn's getpvelogs.sh copies the files to these directories.
_FOLDER = LazyPattern(r"(?:^|/)(?P<kind>vm|ct)-configs/\d{3,9}\.conf$", re.ASCII)
_NAME = LazyPattern(r"(?:^|[^0-9])(?P<vmid>[1-9]\d{2,8})\.(?:conf|txt)$", re.ASCII)
_NAME_AFTER_VMID = LazyPattern(
    r"(?ai)^(?:(?:vm|ct|lxc|qemu)[-_ ]?)?(?P<vmid>[1-9]\d{2,8})[-_. ]+[a-z(].*\.(?:conf|cfg|txt)$"
)
_OTHER_VERSION = LazyPattern(r"(?i)[-_. (](?:old|bak|orig|copy|before|conf\.\w+\.)")
_SECTION = LazyPattern(r"^\[(?P<name>[^\]\s][^\]]{0,80})\]\s*$")
_PAIR = LazyPattern(r"^(?P<key>[A-Za-z][\w.-]*):\s*(?P<value>.*?)\s*$", re.ASCII)
_QEMU = LazyPattern(
    r"(?:scsihw|bootdisk|cores|sockets|ostype|vmgenid|smbios1|balloon|machine|cpu|bios|agent|boot|(?:scsi|virtio|ide|sata|efidisk)\d+|net\d+)$"
)
_LXC = LazyPattern(
    r"(?:rootfs|arch|hostname|unprivileged|swap|features|nameserver|mp\d+|net\d+|memory|ostype|lxc\..+)$"
)
# An IP address may appear in the guest's notes or in its network settings.
_ADDRESS = LazyPattern(r"(?:#.*?\b|(?:ipconfig|net)\d+:.*\bip=)(?P<ip>(?:\d{1,3}\.){3}\d{1,3})\b", re.ASCII)
_SECRET = LazyPattern(r"(?:cipassword|sshkeys|password)$")


def score(page: DocumentPage) -> float:
    """Recognize a guest configuration by its path in /etc/pve, or by guest keys in a file named after a VMID."""
    lines = [line for line in page.lines[:400] if line.strip() and line[0] != "#"]
    keys = [found["key"] for line in lines if (found := _PAIR.match(line))]
    sections = sum(1 for line in lines if _SECTION.match(line))
    # At least half of the lines, apart from section headings, must be `key: value` pairs.
    if len(lines) - sections > 2 * len(keys):
        return 0.0
    known = _count_guest_keys(keys)
    if _PATH.search(page.path):
        if known:
            return 0.95
        return 0.7 if lines else 0.0
    if _FOLDER.search(page.path):
        return 0.9 if known else 0.0
    return _score_loose_file(_vmid_in_name(page), lines, known, len(keys))


def is_original(page: DocumentPage) -> bool:
    """Return whether a page has guest keys, and nothing besides settings, section headings and notes."""
    lines = [line for line in page.lines if line and line[0] != "#" and not _SECTION.match(line)]
    keys = [found["key"] for line in lines if (found := _PAIR.match(line))]
    return len(keys) == len(lines) and _count_guest_keys(keys) > 0


def _count_guest_keys(keys: list[str]) -> int:
    """Return how many keys belong to a VM or to a container, whichever is more."""
    vm_keys = sum(1 for key in keys if _QEMU.match(key))
    container_keys = sum(1 for key in keys if _LXC.match(key))
    return max(vm_keys, container_keys)


def _vmid_in_name(page: DocumentPage) -> str:
    """Return the VMID in a file name. `101-web.conf` counts only outside /etc/pve, where it would be a spare copy."""
    named = _NAME.search(page.name)
    if "etc/pve/" not in page.path and not _OTHER_VERSION.search(page.name):
        named = _NAME_AFTER_VMID.search(page.name) or named
    return named["vmid"] if named else ""


def _score_loose_file(vmid: str, lines: list[str], known_keys: int, all_keys: int) -> float:
    """Score a file outside the usual directories.

    It needs a name such as `101.conf`, and half its keys must be known.
    """
    if not vmid or 2 * known_keys < all_keys:
        return 0.0
    # People often paste only the line that matters. A disk with the VMID of the file name identifies the guest.
    has_own_disk = any(f"-{vmid}-disk-" in line for line in lines)
    return 0.8 if known_keys >= 4 or has_own_disk else 0.0


def read(page: DocumentPage) -> DocumentReading:
    """Return one snapshot with a row for each key.

    Its fields are `vmid`, `type` (vm, ct), `node`, `name`, `lock` and `addresses`.
    """
    rows = _rows(page)
    current = {row["key"]: row["value"] for row in reversed(rows) if not row["section"]}
    is_container = _is_container(page.path, current)
    in_etc_pve = _PATH.search(page.path)
    node = (in_etc_pve["node"] or "") if in_etc_pve else ""
    fields = {
        "vmid": _vmid_in_name(page),
        "type": "ct" if is_container else "vm",
        "node": node,
        "name": current.get("hostname" if is_container else "name", ""),
        "lock": current.get("lock", ""),
        "addresses": " ".join(found["ip"] for _, line in page.filled() if (found := _ADDRESS.match(line))),
    }
    first = rows[0] if rows else {"line": "1", "text": ""}
    quoted = next((row for row in rows if row["key"] in ("name", "hostname")), first)
    snapshot = UndatedSnapshot(KIND, int(quoted["line"]), quoted["text"], node=node, fields=fields, rows=tuple(rows))
    return DocumentReading(snapshots=(snapshot,))


def _rows(page: DocumentPage) -> list[dict[str, str]]:
    """Return a row for each key, known or not, with its `section` (empty, PENDING or the name of a snapshot).

    The values of passwords and SSH keys are dropped.
    """
    rows = []
    section = ""
    for number, line in page.filled():
        if head := _SECTION.match(line):
            section = "PENDING" if head["name"].lower() in ("pending", "pve:pending") else head["name"]
        elif pair := _PAIR.match(line):
            value = "(not kept)" if _SECRET.match(pair["key"]) else pair["value"]
            text = f"{pair['key']}: {value}"[:300]
            row = {"section": section, "key": pair["key"], "value": value, "line": str(number), "text": text}
            # Thousands of guests have the same keys, and many of the same values.
            rows.append({column: sys.intern(cell) for column, cell in row.items()})
    return rows


def _is_container(path: str, settings: dict[str, str]) -> bool:
    """Return whether the guest is a container, by its directory or else by keys that are typical of containers."""
    if found := _PATH.search(path):
        return found["type"] == "lxc"
    if found := _FOLDER.search(path):
        return found["kind"] == "ct"
    return "rootfs" in settings or "arch" in settings


READER = DocumentReader(KIND, score, read)
READERS = (READER,)
