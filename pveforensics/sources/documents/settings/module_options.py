"""Reader of the files in /etc/modprobe.d: whether their options keep a watchdog from resetting the node."""

import re

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, UndatedSnapshot

KIND = "module_options"

_PLACE = LazyPattern(r"(?:^|/)modprobe\.d/[^/]+\.conf$")
"""The path of such a file. modprobe ignores other extensions."""
_OPTIONS = LazyPattern(r"\s*options\s+(?P<module>[\w-]+)\s+(?P<options>[^#]*)", re.ASCII)
_NO_RESET = {"ipmi_watchdog": ("action", "none"), "softdog": ("soft_noboot", "1")}
"""The option and value with which a module does nothing when its timer expires."""


def read(page: DocumentPage) -> DocumentReading:
    """Return whether the options in a modprobe.d file let each watchdog module reset the node.

    An option such as `soft_noboot=1` for softdog disables the reset. The last setting of each module gives a snapshot
    with `module`, `option` and `resets` (yes or no). A file without such an option gives one snapshot without fields.
    """
    last_settings: dict[str, UndatedSnapshot] = {}
    for number, line in page.filled():
        found = _OPTIONS.match(line)
        module = found["module"].replace("-", "_") if found else ""
        if not found or module not in _NO_RESET:
            continue
        name, harmful = _NO_RESET[module]
        for value in re.findall(rf"(?<!\S){name}=\"?(\w+)", found["options"]):
            fields = {"module": module, "option": f"{name}={value}", "resets": "no" if value == harmful else "yes"}
            last_settings[module] = UndatedSnapshot(KIND, number, line.strip()[:300], fields=fields)
    return DocumentReading(snapshots=tuple(last_settings.values()) or (UndatedSnapshot(KIND, 1, page.lines[0][:300]),))


READERS = (DocumentReader(KIND, lambda page: 0.9 if page.lines and _PLACE.search(page.path) else 0.0, read),)
