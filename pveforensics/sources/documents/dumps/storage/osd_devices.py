"""Reader of `ceph-volume lvm list`: the devices that hold the data, database and log of each OSD of a node."""

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, UndatedSnapshot

KIND = "osd_devices"

_HEADING = LazyPattern(r"\s*=+ (?P<osd>osd\.\d+) =+\s*$")
_DEVICES = LazyPattern(r"\s*devices +(?P<devices>/dev/\S+)")


def score(page: DocumentPage) -> float:
    """Recognize the output by the heading of its first OSD, which may follow the command."""
    return 0.9 if any(_HEADING.match(line) for _, line in page.filled()[:2]) else 0.0


def read(page: DocumentPage) -> DocumentReading:
    """Return one snapshot for each device of an OSD, with the fields `osd` and `device`."""
    snapshots: list[UndatedSnapshot] = []
    osd = ""
    for number, line in page.filled():
        if heading := _HEADING.match(line):
            osd = heading["osd"]
        elif osd and (found := _DEVICES.match(line)):
            uses = ({"osd": osd, "device": device} for device in found["devices"].split(","))
            snapshots += [UndatedSnapshot(KIND, number, line, fields=use) for use in uses]
    return DocumentReading(snapshots=tuple(snapshots))


READERS = (DocumentReader(KIND, score, read),)
