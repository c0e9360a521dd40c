"""Reads the JSON state files of HA, replication and pmxcfs, and the JSON output of `pvesh` and `journalctl`."""

import json
import re
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.dates import time_in_file_name
from pveforensics.sources.documents.dumps.ha_status import row_of_status
from pveforensics.sources.documents.dumps.sdn_zones import read_zones, zone_of
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, UndatedSnapshot
from pveforensics.timebase import SECOND

_LRM_PATH = LazyPattern(r"(?:^|/)nodes/([\w.-]+)/lrm_status$")
_BEGINNINGS = re.compile(
    rb'\s*\{\s*"(?:(?:nodename|master_node|node_status|service_status)"|\d+":\s*\{\s*"local/[\w.-]+":\s*\{)'
)
"""The beginnings of these files, by which a truncated one is recognized."""


_Maker = Callable[[Any, DocumentPage], DocumentReading]


def score(page: DocumentPage) -> float:
    """Return 0.95 for valid JSON of a known shape, or 0.6 for damaged JSON that begins like a known file."""
    value = page.parse_json()
    if _find_json_reader(value, page):
        return 0.95
    return 0.6 if value is None and _BEGINNINGS.match(page.data[:400]) else 0.0


def read(page: DocumentPage) -> DocumentReading:
    """Return the snapshot of the file, or a problem if it is truncated or corrupt."""
    value = page.parse_json()
    make = _find_json_reader(value, page)
    return make(value, page) if make else DocumentReading(problems=("the JSON data is truncated or damaged",))


def _find_json_reader(value: Any, page: DocumentPage) -> _Maker | None:
    """Return the function that reads this JSON value, or None if the value has no known shape."""
    if value == {} and page.name.startswith("pve-replication-state"):  # No job has run yet.
        return _replication_state
    return next((make for fits, make in _MAKERS if fits(value)), None)


def _text(value: Any) -> str:
    """Return a scalar as text. A nested value becomes compact JSON, so that its content is not lost."""
    if isinstance(value, str):
        return value[:2000]
    if isinstance(value, bool):
        return "yes" if value else "no"
    if value is None or (isinstance(value, int) and value.bit_length() > 256):
        return ""
    if isinstance(value, (int, float)):
        return str(value)
    return json.dumps(value, sort_keys=True, separators=(",", ":"))[:2000]


def as_texts(value: Any, *left_out: str) -> dict[str, str]:
    """Return the items of a JSON object as text, except the keys in `left_out`. Other values give an empty mapping."""
    return {key: _text(each) for key, each in _as_mapping(value).items() if key not in left_out}


def _flag(value: Any) -> str:
    """Convert a value such as 1, "0" or true to `yes` or `no`. Any other value gives an empty string."""
    return {"1": "yes", "0": "no", "true": "yes", "false": "no", "yes": "yes", "no": "no"}.get(_text(value).lower(), "")


def _epoch_us(value: Any) -> int | None:
    """Convert epoch seconds to microseconds, or return None if the time is implausible (outside 2001 to 2100)."""
    try:
        seconds = float(value)
    except (TypeError, ValueError, OverflowError):
        return None
    return int(seconds * SECOND) if 978_307_200 <= seconds < 4_102_444_800 else None


def _as_mapping(value: Any) -> Mapping[str, Any]:
    return value if isinstance(value, dict) else {}


def entries_of(value: Any) -> Sequence[Mapping[str, Any]]:
    """Return the objects in a JSON list, which the API wraps in `data`."""
    listed = _as_mapping(value).get("data", value)
    return [each for each in listed if isinstance(each, dict)] if isinstance(listed, list) else []


def _beginning_of(line: str) -> str:
    """Return the part of a line to quote. It ends at a comma, because --redact does not recognize half of a name."""
    head = line[:200]
    return head[: head.rindex(",") + 1] if head != line and "," in head else head


def _reading(
    kind: str,
    page: DocumentPage,
    fields: Mapping[str, str],
    rows: Sequence[Mapping[str, str]] = (),
    node: str = "",
    at: int | None = None,
) -> DocumentReading:
    """Return a reading with one snapshot that quotes the first line. Without `at`, the file name may date it."""
    text = _beginning_of(page.lines[0].strip()) if page.lines else ""
    at = at if at is not None else time_in_file_name(page.path)
    snapshot = UndatedSnapshot(kind, 1, text, node=node, epoch_us=at, fields=fields, rows=tuple(rows))
    return DocumentReading(snapshots=(snapshot,))


def _manager_status(value: Any, page: DocumentPage) -> DocumentReading:
    """Read `ha/manager_status`, which its own `timestamp` dates (pve-ha-manager:src/PVE/HA/Manager.pm)."""
    nodes = [
        {"type": "node", "name": name, "status": status} for name, status in as_texts(value.get("node_status")).items()
    ]
    services = [
        {"type": "service", "name": sid, **as_texts(each)}
        for sid, each in _as_mapping(value.get("service_status")).items()
    ]
    fields = as_texts(value, "node_status", "service_status")
    return _reading("manager_status", page, fields, [*nodes, *services], at=_epoch_us(value.get("timestamp")))


def _lrm_status(value: Any, page: DocumentPage) -> DocumentReading:
    """Read `nodes/<n>/lrm_status`. The LRM writes it in every round, so a peer's copy dates its last sign of life."""
    rows = [{"uid": uid, **as_texts(each)} for uid, each in _as_mapping(value.get("results")).items()]
    found = _LRM_PATH.search(page.path)
    node = found[1] if found else ""
    fields = {**as_texts(value, "results"), "node": node}
    return _reading("lrm_status", page, fields, rows, node, _epoch_us(value.get("timestamp")))


def _members(value: Any, page: DocumentPage) -> DocumentReading:
    """Read `.members` (pve-cluster:src/pmxcfs/status.c).

    The inner version is that of corosync.conf. `ip` is missing until the node has announced it.
    """
    cluster, own = as_texts(value.get("cluster")), _text(value.get("nodename"))
    fields = {"nodename": own, "version": _text(value.get("version")), "cluster_name": cluster.get("name", "")}
    fields |= {
        "config_version": cluster.get("version", ""),
        "nodes": cluster.get("nodes", ""),
        "quorate": _flag(cluster.get("quorate")),
    }
    rows = []
    for node, each in _as_mapping(value.get("nodelist")).items():
        entry = as_texts(each)
        row = {"name": node, "id": entry.get("id"), "online": _flag(entry.get("online")), "ip": entry.get("ip")}
        row["local"] = "yes" if node == own else ""
        rows.append(_with_citation({key: text for key, text in row.items() if text}, page))
    reading = _reading("members", page, {key: text for key, text in fields.items() if text}, rows, own)
    return replace(reading, hostname=own, aliases={row["ip"]: row["name"] for row in rows if "ip" in row})


def _cluster_status(value: Any, page: DocumentPage) -> DocumentReading:
    """Read the output of `pvesh get /cluster/status`."""
    fields: dict[str, str] = {}
    rows = []
    for entry in entries_of(value):
        row = {**as_texts(entry), **{key: _flag(entry[key]) for key in ("online", "local", "quorate") if key in entry}}
        if entry.get("type") == "cluster":
            fields = {**row, "config_version": row.get("version", "")}
        else:
            rows.append(_with_citation(row, page))
    own = next((row.get("name", "") for row in rows if row.get("local") == "yes"), "")
    aliases = {row["ip"]: row["name"] for row in rows if row.get("ip") and row.get("name")}
    return replace(_reading("cluster_status", page, fields, rows, own), aliases=aliases)


def _node_list(value: Any, page: DocumentPage) -> DocumentReading:
    """Read `pvesh get /nodes` or `/cluster/resources`. A node whose pvestatd is silent is `unknown`, but may be up."""
    nodes = [row for row in map(as_texts, entries_of(value)) if row.get("type", "node") == "node" and "node" in row]
    online = {"online": "yes", "offline": "no"}
    rows = ({**row, "name": row["node"], "online": online.get(row.get("status", ""), "")} for row in nodes)
    reading = _reading("node_list", page, {}, [_with_citation(row, page) for row in rows])
    zones = read_zones((entry for entry in entries_of(value) if entry.get("status") == "error"), page)
    return replace(reading, snapshots=(*reading.snapshots, *zones.snapshots))


def _with_citation(row: dict[str, str], page: DocumentPage) -> dict[str, str]:
    """Return the row of a node with the line number and text to cite, if it is offline or has an uptime."""
    is_offline = row.get("online") == "no"
    if not row.get("name") or not (is_offline or row.get("uptime")):
        return row
    state = "offline" if is_offline else f"uptime {row['uptime']}"
    return {**row, "line": str(page.line_with(row["name"])), "text": f"{row['name']}: {state}"}


def _ha_current(value: Any, page: DocumentPage) -> DocumentReading:
    """Read `pvesh get /cluster/ha/status/current` into the same rows as `ha-manager status`."""
    fields: dict[str, str] = {}
    rows = []
    for row in map(as_texts, entries_of(value)):
        if row["type"] == "quorum":
            fields |= {"quorum": row.get("status", ""), "quorate": "yes" if row.get("status") == "OK" else "no"}
        elif row["type"] == "master":
            fields |= {"master": row.get("node", ""), "master_status": row.get("status", "")}
        parsed = row_of_status(row["type"], row["status"]) if "(" in row.get("status", "") else {}
        rows.append({**row, "name": row.get("sid") or row.get("node", ""), **parsed})
    node = next((row.get("node", "") for row in rows if row["type"] == "quorum"), "")
    return _reading("ha_status", page, fields, rows, node)


def _boots(value: Any, page: DocumentPage) -> DocumentReading:
    """Read `journalctl --list-boots -o json`, whose times are microseconds since 1970."""
    rows = []
    for entry in entries_of(value):
        moments = {"first": entry.get("first_entry"), "last": entry.get("last_entry")}
        known = {
            name: us for name, us in moments.items() if isinstance(us, int) and _epoch_us(us // SECOND) is not None
        }
        row = {"index": _text(entry.get("index")), "boot_id": _text(entry.get("boot_id")), "zone": "UTC"}
        rows.append(row | {name: f"{us // SECOND}.{us % SECOND:06}" for name, us in known.items()})
    return _reading("boot_list", page, {}, rows)


def _guests(value: Any, page: DocumentPage) -> DocumentReading:
    """Read `.vmlist` (pve-cluster:src/pmxcfs/status.c).

    Each row has `vmid`, `node`, `type` (vm, ct) and the `version` of the last write.
    """
    kinds = {"qemu": "vm", "lxc": "ct", "openvz": "ct"}
    guests = {vmid: as_texts(each) for vmid, each in value["ids"].items()}
    rows = [{**guest, "vmid": vmid, "type": kinds.get(guest.get("type", ""), "")} for vmid, guest in guests.items()]
    return _reading("vmlist", page, {"version": _text(value["version"])}, rows)


def _replication_state(value: Any, page: DocumentPage) -> DocumentReading:
    """Read the replication state (pve-guest-common:src/PVE/ReplicationState.pm).

    Each row has `vmid`, the `target` node, and the keys of the job.
    """
    jobs = [(vmid, target, each) for vmid, targets in value.items() for target, each in targets.items()]
    rows = [{**as_texts(each), "vmid": vmid, "target": target.removeprefix("local/")} for vmid, target, each in jobs]
    return _reading("replication_state", page, {"jobs": str(len(rows))}, rows)


def _is_replication_state(value: Any) -> bool:
    """Return whether the value maps VMIDs to replication jobs."""
    guests = _as_mapping(value)
    jobs = [_as_mapping(job) for each in guests.values() for job in _as_mapping(each).values()]
    whole = all(key.isdigit() and isinstance(each, dict) for key, each in guests.items())
    return whole and any({"last_sync", "last_try", "fail_count"} & job.keys() for job in jobs)


def _has_keys(*names: str) -> Callable[[Any], bool]:
    return lambda value: _as_mapping(value).keys() >= set(names)


def _lists_types(*types: str) -> Callable[[Any], bool]:
    """Return a test for a list that is not empty and whose entries all have one of these types.

    An entry with `cpu` comes from `/nodes` or `/cluster/resources`, which also use the type `node` but are read by
    `_node_list`.
    """
    return lambda value: (
        bool(entries_of(value))
        and all(entry.get("type") in types and "cpu" not in entry for entry in entries_of(value))
    )


_MAKERS: tuple[tuple[Callable[[Any], bool], _Maker], ...] = (
    (_has_keys("node_status"), _manager_status),
    (_has_keys("master_node", "service_status"), _manager_status),
    (_has_keys("mode", "state", "timestamp"), _lrm_status),
    (_has_keys("nodename", "version"), _members),
    # `.version` has the `starttime` of this pmxcfs and a counter for each watched file (pve-
    # cluster:src/pmxcfs/status.c).
    (_has_keys("starttime", "clinfo"), lambda value, page: _reading("pmxcfs_version", page, as_texts(value))),
    (lambda value: "version" in _as_mapping(value) and isinstance(value.get("ids"), dict), _guests),
    (_is_replication_state, _replication_state),
    (_lists_types("cluster", "node"), _cluster_status),
    (_lists_types("quorum", "master", "lrm", "service", "fencing"), _ha_current),
    (lambda value: any(entry.keys() >= {"boot_id", "first_entry"} for entry in entries_of(value)[:3]), _boots),
    (
        lambda value: any(
            "node" in entry and entry.get("status") in ("online", "offline", "unknown") for entry in entries_of(value)
        ),
        _node_list,
    ),
    (lambda value: any(map(zone_of, entries_of(value))), lambda value, page: read_zones(entries_of(value), page)),
)
"""Pairs of a test that recognizes a JSON value by its keys, and the function that reads it."""

READERS = (DocumentReader("json_state", score, read),)
