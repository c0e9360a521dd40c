"""Reader of `ethtool NIC`: the speed and duplex mode of a link, compared with what the NIC supports."""

import re

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import CommandOutput, score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

KIND = "link_settings"

_HEADING = LazyPattern(r"^\s*Settings for (?P<iface>[\w.-]{1,15}):\s*$", re.ASCII)
_PAIR = LazyPattern(r"^\s*(?P<key>[A-Z][A-Za-z -]{2,50}):\s*(?P<value>.*)$")
_MODE = LazyPattern(r"\b(?P<speed>\d{2,7})base\S+/(?P<duplex>Half|Full)\b", re.ASCII)
_SPEED = LazyPattern(r"(?P<speed>\d{2,7})Mb/s", re.ASCII)
_FAST_ETHERNET = 100
_SUPPORTED = "Supported link modes"


def read(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each NIC.

    It has `iface`, `speed` (Mbit/s), `duplex` and `degraded` (speed, duplex, both or empty).
    """
    output, key = CommandOutput(page), ""
    values_of_nics: list[dict[str, str]] = []
    for text in output:
        if found := _HEADING.match(text):
            output.begin(iface=found["iface"])
            values_of_nics.append({})
        elif values_of_nics and (found := _PAIR.match(text)):
            key = found["key"]
            values_of_nics[-1].setdefault(key, found["value"].strip())
            if key in ("Speed", "Duplex"):
                output.add({"name": key.lower()})
        # A list of link modes continues on lines that have no key.
        elif values_of_nics and key in values_of_nics[-1] and _MODE.search(text):
            values_of_nics[-1][key] += text
    for dump, values in zip(output.dumps, values_of_nics, strict=True):
        dump.fields |= _link(values)
    return output.reading(KIND)


def _link(values: dict[str, str]) -> dict[str, str]:
    """Return the `speed` and `duplex` of a link and what is `degraded`. All are empty without a link or a speed.

    A link is degraded at 100 Mbit/s or less, or at half duplex, if the NIC supports better or an excerpt omits its
    modes. Virtual NICs and the USB NICs of BMCs often claim half duplex, but they report no modes and so never count.
    """
    found = _SPEED.match(values.get("Speed", ""))
    duplex = values.get("Duplex", "").lower()
    if not found or values.get("Link detected", "yes").startswith("no"):
        return {"speed": "", "duplex": "", "degraded": ""}
    modes = _MODE.findall(values.get(_SUPPORTED, ""))
    is_excerpt = _SUPPORTED not in values
    can_be_faster = is_excerpt or any(int(speed) > _FAST_ETHERNET for speed, _ in modes)
    can_be_full = is_excerpt or any(mode == "Full" for _, mode in modes)
    is_slow = can_be_faster and int(found["speed"]) <= _FAST_ETHERNET
    is_half = can_be_full and duplex == "half"
    degraded = ""
    if is_slow:
        degraded = "both" if is_half else "speed"
    elif is_half:
        degraded = "duplex"
    return {"speed": found["speed"], "duplex": duplex, "degraded": degraded}


READERS = (DocumentReader(KIND, score_by_lines(_HEADING), read, pasted=True),)
