"""Reader of the power state that a BMC reports, as `ipmitool`, `ipmi-chassis` and `racadm` print it."""

import re

from pveforensics.sources.documents.dumps.command_output import CommandOutput, score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

KIND = "chassis_status"

_POWER = re.compile(
    r"^\s*(?:System Power\s*:|Chassis Power is|Server power status:) *(?P<power>on|off)\s*$", re.IGNORECASE
)


def read(page: DocumentPage) -> DocumentReading:
    """Return one snapshot for each run of the command, with `power` as `on` or `off`."""
    output = CommandOutput(page)
    for line in output.printed():
        if found := _POWER.match(line):
            # A prompt names the machine that queried the BMC, which cannot be the one that is off.
            output.begin(power=found["power"].lower()).node = ""
    return output.reading(KIND, runs=True)


READERS = (DocumentReader(KIND, score_by_lines(_POWER, sure=0.8), read),)
