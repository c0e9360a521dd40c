"""Reader of FRR's `show openfabric interface` followed by `show openfabric neighbor`.

A lost neighbor disappears from its list, so only the two lists together show the loss.
"""

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import join_names
from pveforensics.sources.documents.dumps.command_output import CommandOutput, score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

KIND = "fabric_neighbors"

_INTERFACES = LazyPattern(r"^\s*Interface\s+CircId\s+State\s+Type\s+Level")
_NEIGHBORS = LazyPattern(r"^\s*System Id\s+Interface\s+L\s+State\s+Holdtime")
# FRR pads its columns without separating them, so a long name touches the next column.
_INTERFACE = LazyPattern(r"^\s*(?P<iface>\S{1,15}?)\s*0x[0-9a-f]+\s+(?:Up|Down|Init|Config)\s+(?P<type>\w+)\s+L\d")
_NEIGHBOR_UP = LazyPattern(r"^\s*(?P<names>\S.{0,280}?)[123]\s+Up\s")
_PASSIVE = ("lo", "dummy_")
"""How the names of the interfaces begin that only hold the node's own address."""


def read(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each node, with a row for each interface that has no neighbor and their names as `idle`."""
    output = CommandOutput(page)
    for text in output:
        if found := _INTERFACE.match(text):
            output.dump_of_node()
            if not found["iface"].startswith(_PASSIVE):
                output.add({"iface": found["iface"]})
        elif found := _NEIGHBOR_UP.match(text):
            dump = output.dump_of_node()
            dump.rows = [row for row in dump.rows if not found["names"].rstrip().endswith(row["iface"])]
    for dump in output.dumps:
        if dump.rows:
            dump.fields["idle"] = join_names(sorted({row["iface"] for row in dump.rows}))
    return output.reading(KIND)


READERS = (DocumentReader(KIND, score_by_lines(_INTERFACES, _NEIGHBORS), read, pasted=True),)
