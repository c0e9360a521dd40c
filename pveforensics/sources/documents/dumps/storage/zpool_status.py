"""Reads the state of pools and their devices from `zpool status`, `zpool status -j` and `zpool list`."""

import re
from collections.abc import Mapping
from typing import Any

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import CommandOutput, DumpDraft, score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

KIND = "zpool_status"
_LONGEST_FILE_LIST = 20_000  # In characters. A longer list of damaged files ends in an ellipsis.

_STATES = r"ONLINE|DEGRADED|FAULTED|OFFLINE|UNAVAIL|REMOVED|SUSPENDED|AVAIL|INUSE"
_POOL = LazyPattern(r"^\s*pool:\s+(?P<pool>[A-Za-z][\w.:-]*)\s*$")
_KEY = LazyPattern(r"^\s*(?P<key>state|status|action|see|scan|scrub|config|errors):(?:\s+(?P<value>.*))?$")
_ROW = LazyPattern(
    rf"^\s*(?P<name>[^\s:]\S*)\s+(?P<state>{_STATES})(?:\s+(?P<read>[\d.]+[KMGTP]?)\s+(?P<write>[\d.]+[KMGTP]?)\s+(?P<cksum>[\d.]+[KMGTP]?))?(?:\s+(?P<note>\S.*))?$"
)
_TABLE = LazyPattern(r"^\s*NAME\s+STATE\s+READ\s+WRITE\s+CKSUM\b")
_HEADING = LazyPattern(r"^\s*(?:NAME\s+STATE\b|logs\b|cache\b|spares\b|special\b|dedup\b)")
_GROUP = LazyPattern(r"^(?:mirror|raidz[123]?|draid\S*|replacing|spare|indirect)-\d+$")
_DEEPEST = 8
_LIST_HEADING = LazyPattern(r"^\s*NAME\s+SIZE\s+ALLOC\s+FREE\b.*\bHEALTH\b")
_POOL_STATES = frozenset({"ONLINE", "DEGRADED", "FAULTED", "OFFLINE", "UNAVAIL", "REMOVED", "SUSPENDED"})


_LOST_FILES = LazyPattern(r"^\s*errors:\s+(?P<value>Permanent errors have been detected in .*)$")
_DATASET = LazyPattern(r"^\s*(?P<pool>[A-Za-z][\w.-]*)(?:/[\w./+-]*)?(?:@[^:\s]*)?:(?:<0x|/)")
"""A damaged file in an unmounted dataset. Other damaged files are listed by path, which does not name the pool."""


def score(page: DocumentPage) -> float:
    """Recognize a pool with its state, the device table, or the list of damaged files.

    The last two are often quoted alone.
    """
    parts = ((_POOL, re.compile(r"^\s*state: ")), (_TABLE, _ROW), (_LOST_FILES, _DATASET))
    return max(score_by_lines(*patterns)(page) for patterns in parts)


def read(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each pool, with its devices as rows.

    An excerpt may consist of only the device table or the list of damaged files. The date of the last scrub remains
    text, because it does not show when the command was run.
    """
    output = CommandOutput(page)
    pools = output.dumps
    # `section` is the key, such as `status` or `config`, that the next line may continue. It is `table` just below the
    # heading of a device table that has no `pool:` line.
    section = ""
    errors_without_pool: DumpDraft | None = None
    for text in output:
        if output.command is not None:
            section = ""
        elif found := _POOL.match(text):
            output.begin(pool=found["pool"])
            section = "pool"
        elif _TABLE.match(text) and (not pools or pools[-1].rows):
            section = "table"
        elif section == "table":
            # The table has no `pool:` line above it, so its first row names the pool.
            section = "config"
            if found := _ROW.match(text):
                output.begin(pool=found["name"], state=found["state"])
                output.add(_row(pools[-1], found))
        elif pools:
            section = _take_line_of_pool(output, text, section)
        # In an excerpt with only the damaged files, the first dataset in the list names the pool.
        elif found := _LOST_FILES.match(text):
            errors_without_pool = DumpDraft(output.number, text, output.node, {"pool": "", "errors": found["value"]})
        elif errors_without_pool and (found := _DATASET.match(text)):
            errors_without_pool.fields["pool"] = found["pool"]
            errors_without_pool.fields["errors"] += f"\n{text.strip()}"
            pools.append(errors_without_pool)
            section = "errors"
    return output.reading(KIND)


def _take_line_of_pool(output: CommandOutput, text: str, key: str) -> str:
    """Add a line to the current pool, and return the key (such as `status`) that the next line may continue."""
    pool = output.dumps[-1]
    if found := _KEY.match(text):
        _take_key(pool, found, output)
        return found["key"]
    if key == "config":
        if (found := _ROW.match(text)) and not _HEADING.match(text):
            output.add(_row(pool, found))
    elif key == "errors":
        # Each file keeps its own line, because its name can have spaces.
        listed = f"{pool.fields[key]}\n{text.strip()}".strip()
        pool.fields[key] = listed if len(listed) <= _LONGEST_FILE_LIST else f"{listed[:_LONGEST_FILE_LIST]}\n..."
    elif key in ("status", "action", "scan"):
        pool.fields[key] = f"{pool.fields[key]} {text.strip()}".strip()[:500]
    return key


def _take_key(pool: DumpDraft, found: re.Match[str], output: CommandOutput) -> None:
    """Keep the first value of a key, and the lines that findings quote."""
    key = found["key"]
    if key in pool.fields:
        return
    pool.fields[key] = (found["value"] or "").strip()[:500]
    if key in ("state", "errors"):
        pool.fields |= {f"{key}_{name}": value for name, value in output.line_and_text().items()}


def _row(pool: DumpDraft, found: re.Match[str]) -> dict[str, str]:
    """Return a row of the device table, with its `role` (pool, group or device)."""
    name = found["name"]
    role = _role(is_pool=name == pool.fields["pool"] and not pool.rows, is_group=bool(_GROUP.match(name)))
    known = {key: value for key, value in found.groupdict().items() if value}
    return {**known, "role": role}


def _role(*, is_pool: bool, is_group: bool) -> str:
    """Return the role of a row: the pool itself, a group such as `mirror-0`, or a device."""
    if is_pool:
        return "pool"
    return "group" if is_group else "device"


def read_json(page: DocumentPage) -> DocumentReading:
    """Return the same snapshots for the JSON output as `read` does for the text."""
    output = CommandOutput(page)
    for name, pool in _pools(page).items():
        fields = {key: str(pool[key])[:500] for key in ("state", "status", "action") if pool.get(key)}
        if "error_count" in pool:
            count = str(pool["error_count"])
            fields["errors"] = "No known data errors" if count == "0" else f"{count} data errors"
        output.find(name, f"{name}: {fields.get('state', '')}")
        output.begin(pool=name, **fields)
        _add_devices(output, pool.get("vdevs"), page)
    return output.reading(KIND)


def _pools(page: DocumentPage) -> dict[str, Mapping[str, Any]]:
    """Return the pools of `zpool status -j` by name, or an empty mapping for any other page."""
    value = page.parse_json() if b'"pools"' in page.data else None
    pools = value.get("pools") if isinstance(value, dict) else None
    if not isinstance(pools, dict):
        return {}
    return {name: pool for name, pool in pools.items() if isinstance(pool, dict) and "state" in pool}


def _add_devices(output: CommandOutput, vdevs: Any, page: DocumentPage, depth: int = 0) -> None:
    """Add a row for each vdev in the tree. The `note` of a missing device has its former path."""
    for name, each in vdevs.items() if isinstance(vdevs, dict) and depth <= _DEEPEST else ():
        if not isinstance(each, dict):
            continue
        below, state = each.get("vdevs"), str(each.get("state", ""))
        is_pool = not depth and name == output.dumps[-1].fields["pool"]
        row = {"name": name, "state": state, "role": _role(is_pool=is_pool, is_group=bool(below))}
        named = (("read", "read_errors"), ("write", "write_errors"), ("cksum", "checksum_errors"))
        row |= {key: str(each[long]) for key, long in named if each.get(long) is not None}
        if each.get("was"):
            row["note"] = f"was {each['was']}"
        output.number = next((index for index, line in enumerate(page.lines, 1) if f'"{name}": {{' in line), 1)
        output.text = f"{name}: {state}"
        output.add(row)
        _add_devices(output, below, page, depth + 1)


def read_list(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each pool in `zpool list`, which shows no devices."""
    names: list[str] = []
    output = CommandOutput(page)
    for text in output:
        if output.command is not None or _LIST_HEADING.match(text):
            names = text.lower().split() if output.command is None else []
            continue
        row = dict(zip(names, text.split(), strict=False))
        if row.get("health") in _POOL_STATES and not text.startswith((" ", "\t")):
            more = {key: row[key] for key in ("size", "free", "cap", "frag") if key in row}
            output.begin(pool=row["name"], state=row["health"], **more)
            output.add({"name": row["name"], "state": row["health"], "role": "pool"})
    return output.reading(KIND)


READERS = (
    DocumentReader(KIND, score, read, pasted=True),
    DocumentReader("zpool_list", score_by_lines(_LIST_HEADING), read_list, pasted=True),
    DocumentReader("zpool_json", lambda page: 0.95 if _pools(page) else 0.0, read_json),
)
