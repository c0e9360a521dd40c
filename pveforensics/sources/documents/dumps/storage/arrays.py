"""Readers of the state of arrays and volumes.

They cover `multipath -ll`, `/proc/mdstat`, `mdadm --detail`, `lvscan`, `lvdisplay`, `btrfs` and LVM warnings.
"""

from collections.abc import Callable

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import CommandOutput, score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

LVM = "lvm_complaints"

_MAP = LazyPattern(
    r"^(?P<map>[\w.-]+)(?: \((?P<wwid>[0-9a-zA-Z._:-]+)\))? (?P<device>dm-\d+) (?P<model>\S.*)$|^(?P<wwid2>[0-9a-f]{17,})\s+(?P<device2>dm-\d+) (?P<model2>\S.*)$"
)
_PATH = LazyPattern(
    r"^[\s|`\\_+-]*(?P<address>[\d#]+:[\d#]+:[\d#]+:[\d#]+) (?P<path>\S+)\s+(?P<number>[\d#]+:[\d#]+)\s+(?P<state>active|failed|undef)\s*(?P<checker>\w+)?"
)
_LVM_WARNING = LazyPattern(r"VG name (?P<twice>[\w.+-]+) is used by VGs? |VG (?P<part>[\w.+-]+) is missing PV ")
_MDSTAT_ARRAY = LazyPattern(r"^(?P<array>md\w+) : (?P<state>active|inactive)\b(?P<members>.*)$")
_MEMBERS = LazyPattern(r"\[(?P<of>\d+)/(?P<left>\d+)\]\s+\[(?P<map>[U_]+)\]")
_FAILED = LazyPattern(r"(?P<disk>\w+)\[\d+\]\(F\)")
_MDADM_HEADING = LazyPattern(r"^/dev/(?P<array>md[\w/]+):\s*$")
_DEVICES = LazyPattern(r"^\s+(?P<which>Raid|Active) Devices : (?P<count>\d+)\s*$")
_FAULTY = LazyPattern(r"^\s+\d+\s+\d+\s+\d+\s+\S+\s+faulty\s.*/dev/(?P<disk>\S+)")
_LVSCAN_LINE = LazyPattern(
    r"^\s*(?P<status>ACTIVE|inactive)\s+(?:Original\s+|Snapshot\s+)?'/dev/(?P<vg>[^/']+)/(?P<lv>[^']+)'\s+\["
)
_BTRFS = LazyPattern(
    r"^(?:Label: (?:'(?P<label>[^']+)'|none)\s+uuid: (?P<uuid>[0-9a-f]{8})|\[(?P<device>/dev/[^\]]+)\]\.(?P<what>\w+)_errs\s+(?P<count>\d+)\s*$)"
)
_MISSING = LazyPattern(r"\*\*\* Some devices missing|^\s*devid\s.*\bMISSING\b")
_LVDISPLAY_LINE = LazyPattern(r"^\s*(?P<key>LV Name|VG Name|LV Status|LV Pool data)\s+(?P<value>\S.*)$")


def _take_map(output: CommandOutput, text: str) -> None:
    """Read a line of `multipath -ll`. Each map is a dump (`map`, `device`) with a row for each path."""
    if found := _MAP.match(text):
        output.begin(map=found["map"] or found["wwid2"], device=found["device"] or found["device2"])
    elif output.dumps and (found := _PATH.match(text)):
        output.add(found.groupdict(default=""))


def _take_lvm_warning(output: CommandOutput, text: str) -> None:
    """Record an LVM warning about a volume group, unless that group already has one.

    The record has the name as `vg`. `how` is `twice` if two groups share the name, or `incomplete` if a physical volume
    is missing.
    """
    found = _LVM_WARNING.search(text)
    if found and all(dump.fields["vg"] != (found["twice"] or found["part"]) for dump in output.dumps):
        output.begin(vg=found["twice"] or found["part"], how="twice" if found["twice"] else "incomplete")


def _take_array(output: CommandOutput, text: str) -> None:
    """Read a line of mdstat or `mdadm --detail`.

    Each array is a dump with `array`, `state`, the `failed` disks, and the numbers of active (`left`) and expected
    (`of`) disks.
    """
    if found := _MDSTAT_ARRAY.match(text):
        failed = ", ".join(each["disk"] for each in _FAILED.finditer(found["members"]))
        output.begin(array=found["array"], state=found["state"], failed=failed)
    elif found := _MDADM_HEADING.match(text):
        output.begin(array=found["array"], state="active", failed="")
    elif output.dumps:
        fields = output.dumps[-1].fields
        if found := _MEMBERS.search(text):
            fields |= {"of": found["of"], "left": found["left"]}
        elif found := _DEVICES.match(text):
            fields["of" if found["which"] == "Raid" else "left"] = found["count"]
        elif found := _FAULTY.match(text):
            fields["failed"] = ", ".join(filter(None, (fields["failed"], found["disk"])))


def _take_btrfs(output: CommandOutput, text: str) -> None:
    """Read a line of `btrfs filesystem show` or `btrfs device stats`.

    Each file system, and each disk with errors, is a dump with `name` and `how` (missing, errors or empty).
    """
    if found := _BTRFS.match(text):
        if not found["device"]:
            output.begin(name=found["label"] or found["uuid"], how="")
        elif found["count"] != "0" and all(dump.fields["name"] != found["device"] for dump in output.dumps):
            output.begin(name=found["device"], how="errors")
    elif output.dumps and _MISSING.search(text):
        output.dumps[-1].fields["how"] = "missing"


def _take_volume(output: CommandOutput, text: str) -> None:
    """Read a line of `lvscan` or `lvdisplay`.

    Each volume is a dump with `vg`, `lv`, `active` and, for a thin pool, `pool`.
    """
    if found := _LVSCAN_LINE.match(text):
        output.begin(vg=found["vg"], lv=found["lv"], active="yes" if found["status"] == "ACTIVE" else "no", pool="")
    elif found := _LVDISPLAY_LINE.match(text):
        key, value = found["key"], found["value"]
        fields_by_key = {
            "VG Name": {"vg": value},
            "LV Status": {"active": "no" if value.lower().startswith("not") else "yes"},
        }
        if key == "LV Name":
            output.begin(vg="", lv=value.rpartition("/")[2], active="", pool="")
        elif output.dumps:
            # The only remaining key is `LV Pool data`, which `lvdisplay` prints for thin pools alone.
            output.dumps[-1].fields |= fields_by_key.get(key, {"pool": "yes"})


def _reader(
    kind: str, take: Callable[[CommandOutput, str], None], score: Callable[[DocumentPage], float]
) -> DocumentReader:
    """Return a reader that passes each output line to `take`."""

    def read(page: DocumentPage) -> DocumentReading:
        output = CommandOutput(page)
        for text in output.printed():
            take(output, text)
        return output.reading(kind)

    return DocumentReader(kind, score, read, pasted=True)


READERS = (
    _reader("btrfs", _take_btrfs, score_by_lines(_BTRFS)),
    _reader("lv_states", _take_volume, score_by_lines(_LVSCAN_LINE, LazyPattern(r"^\s*LV Status\s"), least=1)),
    _reader("multipath", _take_map, score_by_lines(_MAP, _PATH)),
    _reader("mdstat", _take_array, score_by_lines(_MDSTAT_ARRAY, _MEMBERS, _MDADM_HEADING, _DEVICES, least=2)),
    # These warnings accompany the tables of `vgs` and `lvs`, so the score is low.
    _reader(LVM, _take_lvm_warning, score_by_lines(_LVM_WARNING, sure=0.5)),
)
