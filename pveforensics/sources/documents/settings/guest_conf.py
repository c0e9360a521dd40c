"""Reader of guest configurations: qemu-server/<id>.conf and lxc/<id>.conf with their snapshots and pending parts."""

import re

from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, UndatedSnapshot

KIND = "guest_config"

_PATH = re.compile(
    r"(?:^|/)(?:nodes/(?P<node>[A-Za-z0-9.-]+)/)?(?P<type>qemu-server|lxc)/(?P<vmid>[1-9]\d{2,8})\.conf$", re.ASCII
)
_FOLDER = re.compile(
    r"(?:^|/)(?P<kind>vm|ct)-configs/\d{3,9}\.conf$", re.ASCII
)  # as Thomas-Krenn's getpvelogs.sh copies them
_NAME = re.compile(r"(?:^|[^0-9])(?P<vmid>[1-9]\d{2,8})\.(?:conf|txt)$", re.ASCII)
_SECTION = re.compile(r"^\[(?P<name>[^\]\s][^\]]{0,80})\]\s*$")
_PAIR = re.compile(r"^(?P<key>[A-Za-z][\w.-]*):\s*(?P<value>.*?)\s*$", re.ASCII)
_QEMU = re.compile(
    r"(?:scsihw|bootdisk|cores|sockets|ostype|vmgenid|smbios1|balloon|machine|cpu|bios|agent|boot|(?:scsi|virtio|ide|sata|efidisk)\d+|net\d+)$"
)
_LXC = re.compile(r"(?:rootfs|arch|hostname|unprivileged|swap|features|nameserver|mp\d+|net\d+|memory|ostype|lxc\..+)$")
_ADDRESS = re.compile(
    r"(?:#.*?\b|(?:ipconfig|net)\d+:.*\bip=)(?P<ip>(?:\d{1,3}\.){3}\d{1,3})\b", re.ASCII
)  # in its notes or its settings
_SECRET = re.compile(r"(?:cipassword|sshkeys|password)$")


def score(page: DocumentPage) -> float:
    """By its place in /etc/pve, or by the keys of a guest under a number as name."""
    lines = [line for line in page.lines[:400] if line.strip() and line[0] != "#"]
    keys = [found["key"] for line in lines if (found := _PAIR.match(line))]
    sections = sum(1 for line in lines if _SECTION.match(line))
    if len(lines) - sections > 2 * len(keys):
        return 0.0
    known = max(sum(1 for key in keys if pattern.match(key)) for pattern in (_QEMU, _LXC))
    if _PATH.search(page.path):
        return 0.95 if known else 0.7 if lines else 0.0
    if _FOLDER.search(page.path):
        return 0.9 if known else 0.0
    named = _NAME.search(page.name)
    # people paste the one line that matters; a disk that bears the number of the file's name is the guest's own
    enough = known >= 4 or (named is not None and any(f"-{named['vmid']}-disk-" in line for line in lines))
    return 0.8 if named and enough and 2 * known >= len(keys) else 0.0


def read(page: DocumentPage) -> DocumentReading:
    """One snapshot: fields `vmid`, `type` (vm, ct), `node`, `name`, `lock`, `addresses`; a row per key with `section` (empty, PENDING or a snapshot's name).

    Keys that are not known stand in the rows like the others. Passwords and keys are not kept.
    """
    rows, section = [], ""
    for number, line in page.filled():
        if head := _SECTION.match(line):
            section = "PENDING" if head["name"].lower() in ("pending", "pve:pending") else head["name"]
        elif pair := _PAIR.match(line):
            value = "(not kept)" if _SECRET.match(pair["key"]) else pair["value"]
            text = f"{pair['key']}: {value}"[:300]
            rows.append({"section": section, "key": pair["key"], "value": value, "line": str(number), "text": text})
    own = {row["key"]: row["value"] for row in reversed(rows) if not row["section"]}
    found, copied, named = _PATH.search(page.path), _FOLDER.search(page.path), _NAME.search(page.name)
    lxc = found["type"] == "lxc" if found else copied["kind"] == "ct" if copied else "rootfs" in own or "arch" in own
    node = (found["node"] or "") if found else ""
    fields = {"vmid": named["vmid"] if named else "", "type": "ct" if lxc else "vm", "node": node}
    fields |= {"name": own.get("hostname" if lxc else "name", ""), "lock": own.get("lock", "")}
    fields["addresses"] = " ".join(found["ip"] for _, line in page.filled() if (found := _ADDRESS.match(line)))
    first = next(
        (row for row in rows if row["key"] in ("name", "hostname")), rows[0] if rows else {"line": "1", "text": ""}
    )
    snapshot = UndatedSnapshot(KIND, int(first["line"]), first["text"], node=node, fields=fields, rows=tuple(rows))
    return DocumentReading(snapshots=(snapshot,))


READERS = (DocumentReader(KIND, score, read),)
