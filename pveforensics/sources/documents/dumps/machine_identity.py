"""Readers of what identifies a machine and its firmware: /etc/machine-id, the BIOS version and `ethtool -i`."""

import re

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import CommandOutput, score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, UndatedSnapshot

MACHINE_ID = "machine_id"
BIOS_VERSION = "bios_version"
NIC_DRIVER = "nic_driver"

_MACHINE_ID_NAME = LazyPattern(r"(?:etc[-_])?machine[-_]id(?:\.txt)?")
_MACHINE_ID = LazyPattern(r"[0-9a-f]{32}")
_NOT_YET_SET = ("", "uninitialized")

_BIOS_HEADING = LazyPattern(r"^\s*(?:BIOS|Platform Firmware) Information\s*$")
_BIOS_VERSION = LazyPattern(r"^\s*Version:\s+(?P<version>\S.*)$")
_NO_BIOS_VERSION = ("not specified", "default string", "to be filled by o.e.m.")

_DRIVER = LazyPattern(r"^\s*driver: (?P<driver>[\w-]+)\s*$", re.ASCII)
_FIRMWARE = LazyPattern(r"^\s*firmware-version:\s*(?P<version>.*)$")
_BUS = LazyPattern(r"^\s*bus-info:\s*(?P<address>\S*)\s*$")

_LONGEST_VERSION = 100


def parse_machine_id(text: str) -> str:
    """Return a machine ID in lowercase, or an empty string for other text and for an ID of only zeros."""
    machine_id = text.strip().lower()
    return machine_id if _MACHINE_ID.fullmatch(machine_id) and machine_id.strip("0") else ""


def _only_line(page: DocumentPage) -> tuple[int, str]:
    """Return the number and the stripped text of the first line that is not blank."""
    return next(((number, line.strip()) for number, line in page.filled()), (1, ""))


def score_machine_id(page: DocumentPage) -> float:
    """Recognize the file by its name, because its content looks like any checksum."""
    if not _MACHINE_ID_NAME.fullmatch(page.name.lower()) or len(page.filled()) > 1:
        return 0.0
    _, text = _only_line(page)
    return 0.95 if text in _NOT_YET_SET or _MACHINE_ID.fullmatch(text.lower()) else 0.0


def read_machine_id(page: DocumentPage) -> DocumentReading:
    """Return one snapshot with the `machine_id`. It is empty if the machine has none yet."""
    number, text = _only_line(page)
    snapshot = UndatedSnapshot(MACHINE_ID, number, text[:100], fields={"machine_id": parse_machine_id(text)})
    return DocumentReading(snapshots=(snapshot,))


def score_bios_file(page: DocumentPage) -> float:
    """Recognize /sys/class/dmi/id/bios_version by its name, because its one line can be any text."""
    return 0.9 if page.name == "bios_version" and len(page.filled()) == 1 else 0.0


def read_bios_file(page: DocumentPage) -> DocumentReading:
    """Return one snapshot with the version as `firmware`."""
    number, text = _only_line(page)
    snapshot = UndatedSnapshot(BIOS_VERSION, number, text[:300], fields={"firmware": _bios_version(text)})
    return DocumentReading(snapshots=(snapshot,))


def read_dmidecode(page: DocumentPage) -> DocumentReading:
    """Return the same snapshot for `dmidecode -t bios` as `read_bios_file` does for the file."""
    output = CommandOutput(page)
    is_in_bios_section = False
    for text in output.printed():
        if _BIOS_HEADING.match(text):
            is_in_bios_section = True
        elif text.lstrip().startswith("Handle 0x"):
            is_in_bios_section = False  # The board and the processors have versions too.
        elif is_in_bios_section and (found := _BIOS_VERSION.match(text)):
            output.begin(firmware=_bios_version(found["version"]))
            is_in_bios_section = False
    return output.reading(BIOS_VERSION)


def _bios_version(text: str) -> str:
    """Return the version, or an empty string for a placeholder that the vendor did not replace."""
    version = text.strip()[:_LONGEST_VERSION]
    return "" if version.lower() in _NO_BIOS_VERSION else version


def read_nic_driver(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each NIC, with its `driver`, its `firmware` and its `bus` address.

    The only row cites the line of the firmware. A virtual interface has neither firmware nor an address.
    """
    output = CommandOutput(page)
    for text in output.printed():
        if found := _DRIVER.match(text):
            output.begin(driver=found["driver"], firmware="", bus="")
        elif output.dumps and (found := _FIRMWARE.match(text)):
            output.dumps[-1].fields["firmware"] = _nic_firmware(found["version"])
            output.add({"name": "firmware"})
        elif output.dumps and (found := _BUS.match(text)) and found["address"] != "N/A":
            output.dumps[-1].fields["bus"] = found["address"][:100]
    return output.reading(NIC_DRIVER)


def _nic_firmware(text: str) -> str:
    """Return the version as the kernel log spells it, so `8.30 0x8000a4db 1.2926.0` becomes `8.30`.

    A text that begins with a word, such as `bc 7.14.62`, is kept whole. One without digits is no version.
    """
    first_word = re.split(r"[\s,/]", text, maxsplit=1)[0]
    version = next((each for each in (first_word, text) if re.search(r"\d", each)), "")
    return version.strip()[:_LONGEST_VERSION]


READERS = (
    DocumentReader(MACHINE_ID, score_machine_id, read_machine_id),
    DocumentReader(BIOS_VERSION, score_bios_file, read_bios_file),
    DocumentReader("dmidecode", score_by_lines(_BIOS_HEADING, _BIOS_VERSION), read_dmidecode, pasted=True),
    DocumentReader(NIC_DRIVER, score_by_lines(_DRIVER, _FIRMWARE), read_nic_driver, pasted=True),
)
