"""Reads the guests in the table of `pvesh get /cluster/resources` by the order of their cells.

A filter such as grep removes the header, and the columns differ between releases.
"""

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.cut_lists import mark_cut
from pveforensics.sources.documents.dumps.command_output import CommandOutput, DumpDraft, cite_line, score_by_lines
from pveforensics.sources.documents.dumps.dates import time_in_file_name
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

_GAP = r"[\s│|]++"
_SIZE = rf"[\d.]++(?: (?:[KMGTP]i)?B)?+{_GAP}"
_STATUS = r"running|stopped|paused|suspended|prelaunch|internal-error|io-error|guest-panicked|unknown"
_ROW = LazyPattern(
    rf"^[\s│|]*+(?P<type>qemu|lxc)/(?P<vmid>[1-9]\d{{2,8}}){_GAP}(?:[^\s│|]++{_GAP}){{1,30}}?"
    rf"{_SIZE}(?!{_SIZE})(?P<guest>\w[\w.-]*+){_GAP}(?:{_SIZE})*+(?P<node>[A-Za-z][\w-]*+){_GAP}"
    rf"(?:[\w./-]++{_GAP})??(?P<status>{_STATUS})(?![\w-])"
)
"""The columns are sorted by name: `mem`, `name`, the network counters, `node`, an optional `pool`, and `status`."""
_KINDS = {"qemu": "qm_list", "lxc": "pct_list"}


def _read(page: DocumentPage) -> DocumentReading:
    """Return the rows as `qm list` and `pct list` of their nodes. They may be filtered, so they prove no absence."""
    output = CommandOutput(page)
    rows = []
    for text in output.printed():
        if found := _ROW.match(text):
            row = {column: found[column] for column in ("vmid", "guest", "status")}
            # The full row has a name, a pool and tags, which `--redact` could not distinguish without the header.
            quoted = f"{found['type']}/{found['vmid']}: {found['status']}"
            rows.append(((found["node"], _KINDS[found["type"]]), row | cite_line(output.number, quoted)))
    at = time_in_file_name(page.path)
    dumps = (DumpDraft(node=node, rows=own).finish(kind, at) for (node, kind), own in group_by_key(rows).items())
    return mark_cut(DocumentReading(snapshots=tuple(dumps)))


READERS = (DocumentReader("qm_list", score_by_lines(_ROW), _read, pasted=True),)
