"""Reads the health problems in `ceph status`, `ceph health detail` and `ceph osd tree`, and the devices of OSDs."""

import re
from collections.abc import Mapping
from itertools import pairwise
from typing import Any

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.sizes import read_size
from pveforensics.sources.documents.dumps.command_output import CommandOutput, prompt_command, score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, UndatedSnapshot

KIND = "ceph_status"

_HEALTH = LazyPattern(r"^\s*(?:health:? )?(?P<health>HEALTH_(?:OK|WARN|ERR))\b[;\s]*(?P<rest>.*)$")
_SECTION = LazyPattern(r"^\s*(?:(?:services|data|io|progress|id|mon|osd|mgr):|(?:mon|mgr|mds|fs|osd|pg)map\b)")
_OSD_TREE_ROW = LazyPattern(
    r"^\s*-?\d+\s+(?:[a-z]\w*\s+)?[\d.]+\s+(?:host (?P<host>[\w.-]+)\s*$|(?P<osd>osd\.\d+)\s+(?P<state>up|down)\s)"
)
_OSD_TOTALS = LazyPattern(r"\b(?P<osds>\d{1,6}) (?:osds?:|total,) (?P<up>\d{1,6}) up\b")
_USAGE = LazyPattern(
    r"^\s*usage:\s+(?P<used>\d{1,6}(?:\.\d{1,6})? [KMGTP]iB) used, [^/]{1,20}/ "
    r"(?P<size>[1-9]\d{0,5}(?:\.\d{1,6})? [KMGTP]iB) avail"
)
_MONITORS_UNREACHABLE = LazyPattern(
    r"RADOS timed out|monclient\(hunting\): authenticate timed out|error connecting to the cluster"
)
_score_by_content = score_by_lines(_HEALTH, _MONITORS_UNREACHABLE, _OSD_TREE_ROW, least=1)
OSD_DEVICES = "osd_devices"

_OSD_HEADING = LazyPattern(r"\s*=+ (?P<osd>osd\.\d+) =+\s*$")
_DEVICES = LazyPattern(r"\s*devices +(?P<devices>/dev/\S+)")


def read(page: DocumentPage) -> DocumentReading:
    """Return one snapshot with `health` and a row for each problem.

    A problem is a line of the health section, an OSD that is down, or a failure to reach the monitors. `health` is
    `silent` if that failure comes before any status, and empty if the page shows only the OSD tree.
    """
    output = CommandOutput(page)
    dump = output.begin(health="")
    is_in_health_section, host = False, ""
    timeouts = _find_timeouts(page)
    for text in output:
        problem = ""
        if totals := _OSD_TOTALS.search(text):
            is_in_health_section = False
            problem = _osds_not_up(int(totals["osds"]), int(totals["up"]))
            dump.fields["osds"] = totals["osds"]
        elif usage := _USAGE.match(text):
            dump.fields.update(usage=_percent_used(usage), usage_line=str(output.number), usage_text=text)
        elif output.command is not None or _SECTION.match(text):
            is_in_health_section = False
        elif found := _HEALTH.match(text):
            dump.line, dump.text = output.number, text
            dump.fields["health"] = found["health"]
            is_in_health_section = True
            problem = found["rest"]
        elif found := _OSD_TREE_ROW.match(text):
            dump.text = dump.text or text
            host = found["host"] or host
            problem = _problem_of_osd(found, host)
        elif _MONITORS_UNREACHABLE.search(text) or output.number in timeouts:
            if not dump.text:
                dump.line, dump.text = output.number, text
                dump.fields["health"] = "silent"
            problem = "the Ceph monitors are not responding"
        elif is_in_health_section:
            problem = text.strip()
        if problem:
            output.add({"what": problem[:300]})
    dump.node = output.node
    return output.reading(KIND)


def _problem_of_osd(row: re.Match[str], host: str) -> str:
    return f"{row['osd']} (host={host}) is down" if row["state"] == "down" else ""


def _percent_used(usage: re.Match[str]) -> str:
    used, size = (read_size(usage[name]) or 0 for name in ("used", "size"))
    return f"{100 * used / size:.0f}"


def _find_timeouts(page: DocumentPage) -> set[int]:
    """Return the numbers of the lines in which `ceph --connect-timeout` gave up. Only the command identifies them."""
    if b"timed out" not in page.data:
        return set()
    pairs = pairwise(page.filled())
    prompts = {number: prompt_command(above) for (_, above), (number, line) in pairs if line == "timed out"}
    return {number for number, prompt in prompts.items() if prompt and "ceph" in prompt[1].split()}


def _score(page: DocumentPage) -> float:
    return 0.9 if _find_timeouts(page) else _score_by_content(page)


def _osds_not_up(osds: int, up: int) -> str:
    """Return the row for the totals of the OSD map, or an empty string if all OSDs are up.

    The health check OSD_DOWN omits the OSDs that are already out. This row counts them, but is no complaint of its
    own, because a healthy cluster can keep a retired OSD in its map.
    """
    return f"{osds - up} of {osds} OSDs not up" if up < osds else ""


def _health(page: DocumentPage) -> Mapping[str, Any]:
    """Return the health object of `ceph status -f json` or `ceph health -f json`. It is empty for any other page."""
    value = page.parse_json() if b"HEALTH_" in page.data else None
    health = value.get("health", value) if isinstance(value, dict) else None
    return health if isinstance(health, dict) and isinstance(health.get("checks"), dict) and "status" in health else {}


def read_json(page: DocumentPage) -> DocumentReading:
    """Return the same snapshot for the JSON output as `read` does for the text."""
    health = _health(page)
    output = CommandOutput(page)
    output.find(health["status"], f"health: {health['status']}")
    output.begin(health=health["status"])
    for name, check in health["checks"].items():
        messages = [part.get("message", "") for part in (check.get("summary", {}), *check.get("detail", []))]
        for message in [] if check.get("muted") else filter(None, messages):
            # The first message is the summary, which is labeled with the name of its check. The others are details.
            what = f"{name}: {message}" if message == messages[0] else message
            output.find(message, what)
            output.add({"what": what[:300]})
    osd_map = page.parse_json().get("osdmap", {})
    totals = osd_map.get("osdmap", osd_map)  # Older releases nest the map.
    osds = int(totals.get("num_osds", 0))
    if what := _osds_not_up(osds, int(totals.get("num_up_osds", osds))):
        output.find("num_up_osds", what)
        output.add({"what": what})
    return output.reading(KIND)


def score_osd_devices(page: DocumentPage) -> float:
    """Recognize `ceph-volume lvm list` by the heading of its first OSD, which may follow the command."""
    return 0.9 if any(_OSD_HEADING.match(line) for _, line in page.filled()[:2]) else 0.0


def read_osd_devices(page: DocumentPage) -> DocumentReading:
    """Return one snapshot for each device that holds an OSD's data, database or log, with `osd` and `device`."""
    snapshots: list[UndatedSnapshot] = []
    osd = ""
    for number, line in page.filled():
        if heading := _OSD_HEADING.match(line):
            osd = heading["osd"]
        elif osd and (found := _DEVICES.match(line)):
            uses = ({"osd": osd, "device": device} for device in found["devices"].split(","))
            snapshots += [UndatedSnapshot(OSD_DEVICES, number, line, fields=use) for use in uses]
    return DocumentReading(snapshots=tuple(snapshots))


READERS = (
    DocumentReader(KIND, _score, read, pasted=True),
    DocumentReader("ceph_json", lambda page: 0.95 if _health(page) else 0.0, read_json),
    DocumentReader(OSD_DEVICES, score_osd_devices, read_osd_devices),
)
