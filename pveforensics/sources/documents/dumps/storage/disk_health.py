"""Reads the health of disks from `smartctl` and `nvme smart-log`."""

import re
from collections.abc import Mapping
from typing import Any

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.resources import read_table
from pveforensics.sources.documents.dumps.command_output import CommandOutput, DumpDraft, plain_lines
from pveforensics.sources.documents.dumps.json_state import as_texts
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

KIND = "disk_health"

_BEGIN = LazyPattern(r"^\s*(?:smartctl \d+\.\d+\b|Smart Log for NVME device:\s*(?P<dev>[\w/]+))", re.IGNORECASE)
_COMMAND = LazyPattern(
    r"\b(?:smartctl|nvme smart-log)\b.*?\s(?P<dev>/dev/\S+)|^\W*(?:/dev/)?(?P<heading>sd[a-z]{1,2}|nvme\d+(?:n\d+)?)\W*$"
)
_RAID_DISK = LazyPattern(r"\bsmartctl\b.*\s(?:-d\s*|--device=)(?:sat\+)?(?P<type>[a-z0-9]+,\d+)\b", re.ASCII)
"""Disks behind a RAID controller share one device, so their type names them: `megaraid,3`."""
_FILE_DISK = LazyPattern(r"(?:^|[^a-z0-9])(?P<dev>nvme\d+(?:n\d+)?|sd[a-z]{1,2})(?![a-z0-9])")

_FIELDS = {name: LazyPattern(text) for name, text in read_table(__file__, "disk_health.toml").items()}
_VERDICT = _FIELDS["health"]
_TYPICAL_FIELDS = [pattern for name, pattern in _FIELDS.items() if name != "firmware"]  # Any device has firmware.


def score(page: DocumentPage) -> float:
    """Recognize the output by its health verdict, by three known fields, or by the banner and one field."""
    lines = plain_lines(page)
    fitting = sum(1 for line in lines if any(pattern.match(line) for pattern in _TYPICAL_FIELDS))
    if fitting >= 3 or any(map(_VERDICT.match, lines)):
        return 0.9
    return 0.9 if fitting and any(map(_BEGIN.match, lines)) else 0.0


def read(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each disk, with `dev` and the fields in `_FIELDS`. A row holds the line of each field.

    The device name comes from the command, the heading or, if there is only one disk, the file name.
    """
    output = CommandOutput(page)
    dev = ""
    for text in output:
        if command := _COMMAND.search(text):
            dev = _disk_of_command(text, command["dev"] or command["heading"])
            continue
        banner = _BEGIN.match(text)
        values = _values_in(text)
        if banner or (values and not output.dumps):
            output.begin(dev=(banner and banner["dev"]) or dev)
            dev = ""
        for key, value in values.items():
            if key not in output.dumps[-1].fields:
                output.dumps[-1].fields[key] = value
                output.add({"name": key})
    _complete_device_names(output.dumps, page.name)
    return output.reading(KIND)


def _values_in(line: str) -> dict[str, str]:
    return {key: found[1].strip()[:100] for key, pattern in _FIELDS.items() if (found := pattern.match(line))}


def _complete_device_names(disks: list[DumpDraft], file_name: str) -> None:
    """Remove `/dev/` from the device names, and name a single unnamed disk after a file such as `smart-sda.txt`."""
    named = _FILE_DISK.search(file_name)
    default = named["dev"] if named and len(disks) == 1 else ""
    for disk in disks:
        disk.fields["dev"] = (disk.fields["dev"] or default).removeprefix("/dev/")


def _disk_of_command(command: str, device: str) -> str:
    """Return the device, or a name such as `megaraid,3` for a disk behind a RAID controller."""
    found = _RAID_DISK.search(command)
    if not found:
        return device
    bus = device.removeprefix("/dev/bus/")
    return f"{found['type']} (bus {bus})" if bus.isdecimal() else found["type"]


_ATTRIBUTES = {5: "reallocated", 197: "pending", 198: "uncorrectable", 199: "cable_errors"}


def _smart_report(page: DocumentPage) -> Mapping[str, Any]:
    """Return the object that `smartctl --json` printed, or an empty mapping for any other page."""
    value = page.parse_json() if b"smart" in page.data else None
    return value if isinstance(value, dict) and "device" in value and "smartctl" in value else {}


def _as_table_row(attribute: Mapping[str, Any]) -> str:
    """Return an attribute with the columns of the text output that the patterns read."""
    raw = as_texts(attribute.get("raw"))
    normalized = str(attribute.get("value", "-")).zfill(3)
    return f"{attribute.get('id')} {attribute.get('name')} - {normalized} - {raw.get('string') or raw.get('value')}"


def _endurance_used(report: Mapping[str, Any]) -> object:
    """Return the percentage of its life that a SATA SSD has used according to its device statistics, or None."""
    pages = report.get("ata_device_statistics", {}).get("pages", [])
    rows = (row for page in pages for row in page.get("table", []))
    return next((row.get("value") for row in rows if row.get("name") == "Percentage Used Endurance Indicator"), None)


def read_json(page: DocumentPage) -> DocumentReading:
    """Return the same snapshot for the JSON output as `read` does for the text."""
    report = _smart_report(page)
    log = as_texts(report.get("nvme_smart_health_information_log"))
    values = {"model": report.get("model_name"), "serial": report.get("serial_number")}
    values |= {
        "firmware": report.get("firmware_version") or report.get("scsi_revision"),
        "warning": log.get("critical_warning"),
        "used": log.get("percentage_used") or report.get("scsi_percentage_used_endurance_indicator"),
        "endurance_used": _endurance_used(report),
        "grown_defects": report.get("scsi_grown_defect_list"),
        "media_errors": log.get("media_errors"),
    }
    passed = report.get("smart_status", {}).get("passed")
    values["health"] = {True: "PASSED", False: "FAILED!"}.get(passed, "")
    for each in report.get("ata_smart_attributes", {}).get("table", []):
        if each.get("when_failed") == "now":
            values["failing"] = each["name"]
        if each.get("id") in _ATTRIBUTES:
            values[_ATTRIBUTES[each["id"]]] = each["raw"]["value"]
        values |= _values_in(_as_table_row(each))
    fields = {key: str(value)[:100] for key, value in values.items() if value not in ("", None)}
    dev = str(report["device"].get("name", "")).removeprefix("/dev/")
    output = CommandOutput(page)
    output.find("smart_status", f"smart_status of {dev}")
    output.begin(dev=dev, **fields)
    for key, value in fields.items():
        output.text = f"{key}: {value}"
        output.add({"name": key})
    return output.reading(KIND)


READERS = (
    DocumentReader(KIND, score, read, pasted=True),
    DocumentReader("smart_json", lambda page: 0.95 if _smart_report(page) else 0.0, read_json),
)
