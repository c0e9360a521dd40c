"""Determines which tool ran a ZFS transfer. ZFS prints the same errors for `pvesr`, a migration and any other tool."""

from collections.abc import Mapping

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.rulepack.unknown_names import KINDS_WITH_SENDER
from pveforensics.sources.readings import MatchedLine, ScannedLog

PLAIN = "zfs send"
"""The sender of a transfer that a user or a script ran without one of the known tools."""

_TOOL_KINDS = ("zfs_send.", "pvezsync.")
_TOOL = LazyPattern(r"(?P<syncoid>syncoid)|(?P<znapzend>znapzend)|(?P<zsync>zsync|@rep_)")
_PROXMOX_PROGRAM = LazyPattern(r"pve(?!-zsync)|(?:qm|pct|vzdump)$")
_PROXMOX_TRANSFER = LazyPattern(r"\b\d{3,9}-\d{1,9}: |__replicate_|__migration__|\bpvesm (?:im|ex)port\b")


def mark_senders(scan: ScannedLog) -> ScannedLog:
    """Add the field `sender` to the lines of transfers that were not run by Proxmox VE's replication or migration."""
    tools: dict[str, str] = {}
    for record in scan.records:
        if record.kind.startswith(_TOOL_KINDS) and tools.get(record.program, PLAIN) == PLAIN:
            tools[record.program] = _tool_named_by(record) or PLAIN
    if not tools and not any(record.kind in KINDS_WITH_SENDER for record in scan.records):
        return scan
    return replace(scan, records=tuple(_with_sender(record, tools) for record in scan.records))


def _with_sender(record: MatchedLine, tools: Mapping[str, str]) -> MatchedLine:
    sender = _sender_of(record, tools)
    return replace(record, fields={**record.fields, "sender": sender}) if sender else record


def _sender_of(record: MatchedLine, tools: Mapping[str, str]) -> str:
    """Return the tool behind a line, or "". `tools` has the tool whose messages each program of the log printed."""
    if record.kind.startswith(_TOOL_KINDS):
        return _tool_named_by(record) or tools[record.program]
    if record.kind not in KINDS_WITH_SENDER:
        return ""
    if _PROXMOX_PROGRAM.match(record.program) or _PROXMOX_TRANSFER.search(record.text):
        return ""
    if record.program in tools:
        return tools[record.program]
    # Without a program, an error of ZFS may come from the log of a task or of a replication job.
    if not record.program:
        return ""
    return _tool_named_by(record) or (PLAIN if record.signature.startswith("zfs-") else "")


def _tool_named_by(record: MatchedLine) -> str:
    """Return the tool that the signature, the program or the quoted command of a line identifies, or ""."""
    named = _TOOL.search(f"{record.signature} {record.program} {record.fields.get('command', '')}")
    return (named.lastgroup or "").replace("zsync", "pve-zsync") if named else ""
