"""Finds the VM of each line that a QEMU process logged, or that the kernel logged about one. Both have only its PID."""

from collections import defaultdict
from collections.abc import Iterable

from msgspec.structs import replace

from pveforensics.index.evidence import pid_of_line
from pveforensics.model import Event, Snapshot
from pveforensics.rulepack.vocabulary import KINDS_WITH_VM

OWNER = "vm"
"""The field that such an event gets, with a value such as `vm:100`."""


def with_owning_vms(events: Iterable[Event], snapshots: Iterable[Snapshot]) -> list[Event]:
    """Return the events in their order, each with the VM that had its PID in the same boot.

    Proxmox VE logs the PID of a start since 8.3. For a VM that was started before the log begins, `qm list` has it.
    """
    named: list[Event] = []
    started: dict[str, dict[str, str]] = defaultdict(dict)
    without_owner: dict[str, dict[int, str]] = defaultdict(dict)
    for event in events:
        if event.kind == "boot_started":
            started.pop(event.node, None)
            without_owner.pop(event.node, None)
        elif event.kind == "task.vm_started":
            started[event.node][event.fields.get("pid", "")] = event.fields.get("vmid", "")
        elif (pid := _process_of(event)) and pid not in started[event.node]:
            without_owner[event.node][len(named)] = pid
        elif pid:
            named.append(_with_owner(event, started[event.node][pid]))
            continue
        named.append(event)
    for listing in (dump for dump in snapshots if dump.kind == "qm_list" and dump.node in without_owner):
        listed = {
            row.get("rest", "").strip().rpartition(" ")[2]: row["vmid"] for row in listing.rows
        }  # The last column.
        for position, pid in without_owner[listing.node].items():
            named[position] = _with_owner(named[position], listed.get(pid, ""))
    return named


def _process_of(event: Event) -> str:
    """Return the PID that a dated line is about. The kernel names it in its message, whereas QEMU logs for itself."""
    if event.kind not in KINDS_WITH_VM or event.at is None:
        return ""
    return event.fields.get("pid") or pid_of_line(event.text)


def _with_owner(event: Event, vmid: str) -> Event:
    return replace(event, fields={**event.fields, OWNER: f"vm:{vmid}"}) if vmid else event
