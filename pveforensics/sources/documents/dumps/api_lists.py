"""Reader of what the API lists of a node (`pvesh get /nodes/<node>/...`): each list becomes the dump that the usual command gives."""

from collections.abc import Callable, Mapping

from msgspec import Struct

from pveforensics.sources.documents.dumps.command_output import CommandOutput, node_of_prompts
from pveforensics.sources.documents.dumps.json_state import as_texts, entries_of
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

Entry = Mapping[str, str]


class ApiList(Struct, frozen=True):
    """A list that is known by the keys of its entries, and the row that each entry becomes; `name` is the key that tells them apart.

    Where every entry is a dump of its own, its row is its `fields` too.
    """

    kind: str
    name: str
    keys: frozenset[str]
    row: Callable[[Entry], dict[str, str]]
    apart: bool = False


def _unit(entry: Entry) -> dict[str, str]:
    active = entry.get("active-state") or {"running": "active", "dead": "inactive"}.get(entry["state"], entry["state"])
    startup = entry.get("unit-state", "")
    return {"unit": f"{entry['service']}.service", "active": active, "result": "", "since": "", "startup": startup}


def _disk(entry: Entry) -> dict[str, str]:
    """`wearout` is what is left of its life, in percent."""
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
    status = "disabled" if entry.get("enabled") == "0" else "active" if entry["active"] == "1" else "inactive"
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


def _listed(page: DocumentPage) -> tuple[ApiList, list[Entry]] | None:
    """The list that a page holds, with its entries."""
    entries: list[Entry] = (
        [as_texts(entry) for entry in entries_of(page.parse_json())] if b'"' in page.data or b"- " in page.data else []
    )
    known = next((each for each in LISTS if entries and all(entry.keys() >= each.keys for entry in entries)), None)
    return (known, entries) if known else None


def read(page: DocumentPage) -> DocumentReading:
    """One dump, or one an entry."""
    known, entries = _listed(page) or (LISTS[0], [])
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


READERS = (DocumentReader("api_list", lambda page: 0.95 if _listed(page) else 0.0, read),)
