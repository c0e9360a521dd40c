"""Reads the API lists of a node or of the cluster (`pvesh get`) into the same dumps as the equivalent commands."""

from collections.abc import Callable, Mapping

from msgspec import Struct

from pveforensics.sources.documents.dumps.command_output import CommandOutput, node_of_prompts, prompt_command
from pveforensics.sources.documents.dumps.json_state import as_texts, entries_of
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

Entry = Mapping[str, str]
_USAGE_KEYS = frozenset({"id", "storage", "node", "plugintype", "status"})
_KIB = 1024


class ApiList(Struct, frozen=True):
    """An API list, which is recognized by the `keys` of its entries.

    `name` is the key that identifies an entry, and `row` converts an entry. If `apart` is set, each entry becomes a
    separate dump with the row as its `fields`.
    """

    kind: str
    name: str
    keys: frozenset[str]
    row: Callable[[Entry], dict[str, str]]
    apart: bool = False


def _unit(entry: Entry) -> dict[str, str]:
    """Return the row of a service. Without `active-state`, its `state` is translated to systemd's active state."""
    active = entry.get("active-state") or {"running": "active", "dead": "inactive"}.get(entry["state"], entry["state"])
    startup = entry.get("unit-state", "")
    return {"unit": f"{entry['service']}.service", "active": active, "result": "", "since": "", "startup": startup}


def _disk(entry: Entry) -> dict[str, str]:
    """Return the row of a disk. The API's `wearout` is the remaining life in percent, so `used` is its complement."""
    remaining = entry.get("wearout", "")
    used = str(100 - int(remaining)) if remaining.isdecimal() and int(remaining) <= 100 else ""
    return {
        "dev": entry["devpath"].removeprefix("/dev/"),
        "model": entry.get("model", ""),
        "serial": entry.get("serial", ""),
        "health": entry["health"],
        "used": used,
    }


def _storage(entry: Entry) -> dict[str, str]:
    if entry.get("enabled") == "0":
        status = "disabled"
    elif entry["active"] == "1":
        status = "active"
    else:
        status = "inactive"
    return {"storage": entry["storage"], "type": entry["type"], "status": status}


LISTS = (
    ApiList("unit_status", "service", frozenset({"service", "state", "desc"}), _unit),
    ApiList("disk_health", "devpath", frozenset({"devpath", "health"}), _disk, apart=True),
    ApiList(
        "zpool_list",
        "name",
        frozenset({"name", "health", "frag"}),
        lambda entry: {"pool": entry["name"], "state": entry["health"]},
        apart=True,
    ),
    ApiList("pvesm_status", "storage", frozenset({"storage", "type", "active"}), _storage),
    ApiList(
        "pveceph_pools",
        "pool_name",
        frozenset({"pool_name", "size", "min_size"}),
        lambda entry: {"pool": entry["pool_name"], "size": entry["size"], "min_size": entry["min_size"]},
    ),
    ApiList(
        "pveceph_pools",
        "Name",
        frozenset({"Name", "Size", "Min Size"}),  # The table of `pveceph pool ls` has titles instead of keys.
        lambda entry: {"pool": entry["Name"], "size": entry["Size"], "min_size": entry["Min Size"]},
    ),
    ApiList(
        "replication_state",
        "id",
        frozenset({"guest", "target", "jobnum"}),
        lambda entry: {**entry, "vmid": entry["guest"]},
    ),
    ApiList(
        "qm_list",
        "vmid",
        frozenset({"vmid", "status"}),
        lambda entry: {"vmid": entry["vmid"], "guest": entry.get("name", ""), "status": entry["status"]},
    ),
)


def _find_api_list(page: DocumentPage) -> tuple[ApiList, list[Entry]] | None:
    """Return the matching list definition and the entries of the page, or None if it holds no known list."""
    entries: list[Entry] = (
        [as_texts(entry) for entry in entries_of(page.parse_json())] if b'"' in page.data or b"- " in page.data else []
    )
    for known in LISTS:
        if entries and all(entry.keys() >= known.keys for entry in entries):
            return known, entries
    return None


def read(page: DocumentPage) -> DocumentReading:
    """Return one dump for the list, or one for each entry if the list is defined that way."""
    known, entries = _find_api_list(page) or (LISTS[0], [])
    output = CommandOutput(page)
    output.node = node_of_prompts(page.data)
    for entry in entries:
        output.find(entry[known.name], ", ".join(map(": ".join, entry.items())))
        row = known.row(entry)
        if known.apart:
            output.begin(**row, **output.line_and_text())
        else:
            output.add(row)
    return output.reading(known.kind) if known.apart else output.table(known.kind)


def _cluster_storages(page: DocumentPage) -> list[Entry]:
    """Return the entries of `pvesh get /cluster/resources --type storage`, which activates no storage."""
    entries = entries_of(page.parse_json()) if b"plugintype" in page.data else []
    return [as_texts(entry) for entry in entries] if all(entry.keys() >= _USAGE_KEYS for entry in entries) else []


def read_storage_usage(page: DocumentPage) -> DocumentReading:
    """Return the rows of `pvesm status` for the node that ran the command, or for every node if that is unknown."""
    entries = _cluster_storages(page)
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


def _usage(entry: Entry, *, is_reporting: bool) -> dict[str, str]:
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


READERS = (
    DocumentReader("api_list", lambda page: 0.95 if _find_api_list(page) else 0.0, read),
    # The score is above that of the node list, which also has entries with `node` and `status`.
    DocumentReader("storage_usage", lambda page: 0.97 if _cluster_storages(page) else 0.0, read_storage_usage),
)
