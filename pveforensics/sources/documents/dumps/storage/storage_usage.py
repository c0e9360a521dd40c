"""Reader of `pvesh get /cluster/resources --type storage`, which shows storage usage without activating any storage."""

from collections.abc import Mapping

from pveforensics.sources.documents.dumps.command_output import CommandOutput, prompt_command
from pveforensics.sources.documents.dumps.json_state import as_texts, entries_of
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

KIND = "storage_usage"

_KEYS = frozenset({"id", "storage", "node", "plugintype", "status"})
_KIB = 1024


def _entries(page: DocumentPage) -> list[Mapping[str, str]]:
    """Return the entries of a list that contains only storages."""
    entries = entries_of(page.parse_json()) if b"plugintype" in page.data else []
    return [as_texts(entry) for entry in entries] if all(entry.keys() >= _KEYS for entry in entries) else []


def read(page: DocumentPage) -> DocumentReading:
    """Return the rows of `pvesm status` for the node that ran the command, or for every node if that is unknown."""
    entries = _entries(page)
    asked_node, _ = prompt_command(page.lines[0]) or ("", "")
    output = CommandOutput(page)
    for node in [asked_node] if asked_node else sorted({entry["node"] for entry in entries}):
        own = [entry for entry in entries if entry["node"] == node]
        is_reporting = any(entry["status"] == "available" for entry in own)
        output.node, output.text = node, ""
        output.begin(is_cached="yes")
        for entry in own:
            shown = (f"{key}: {entry[key]}" for key in ("id", "status", "disk", "maxdisk") if key in entry)
            output.find(entry["id"], ", ".join(shown))
            usage = _usage(entry, is_reporting=is_reporting)
            output.add({"storage": entry["storage"], "type": entry["plugintype"], **usage})
    output.dumps = [dump for dump in output.dumps if dump.rows]
    return output.reading("pvesm_status")


def _usage(entry: Mapping[str, str], *, is_reporting: bool) -> dict[str, str]:
    """Return the status of a storage and, if it is active, its sizes in KiB.

    pvestatd reports only active storages as `available` (pve-manager:PVE/Service/pvestatd.pm). Any other storage is
    `inactive` if the node reports at least one storage (`is_reporting`). If it reports none, pvestatd itself may be
    stopped or blocked, so the status is `unknown`.
    """
    if entry["status"] != "available":
        return {"status": "inactive" if is_reporting else "unknown", "total": ""}
    total, used = (int(float(entry.get(key) or 0)) // _KIB for key in ("maxdisk", "disk"))
    percent = f"{100 * used / total:.2f}%" if total else ""
    sizes = {"total": str(total), "used": str(used), "available": str(max(total - used, 0))}
    return {"status": "active", **sizes, "percent": percent}


# The score is above that of the node list, which also has entries with `node` and `status`.
READERS = (DocumentReader(KIND, lambda page: 0.97 if _entries(page) else 0.0, read),)
