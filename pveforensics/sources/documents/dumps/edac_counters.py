"""Reader of the memory error counters in /sys/devices/system/edac, as `grep` lists them."""

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import join_names
from pveforensics.sources.documents.dumps.command_output import CommandOutput, DumpDraft, score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

KIND = "edac_counters"

_PART = r"(?a)^/?sys/devices/system/edac/mc/(?P<part>mc\d+(?:/(?:dimm|rank)\d+)?)/"
_COUNT = LazyPattern(rf"{_PART}(?:dimm_)?(?P<counter>ce|ue)_count:(?P<count>\d{{1,10}})$")
_LABEL = LazyPattern(rf"{_PART}dimm_label:(?P<label>.{{1,80}})$")


def read(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each node with its `corrected` and `uncorrected` errors and the `modules` that had them."""
    output = CommandOutput(page)
    for text in output:
        if found := _COUNT.match(text) or _LABEL.match(text):
            output.dump_of_node()
            output.add(found.groupdict())
    for dump in output.dumps:
        _summarize(dump)
    return output.reading(KIND)


def _summarize(dump: DumpDraft) -> None:
    """Set the fields, and keep the last reading of each counter as its row."""
    labels = {row["part"]: row["label"] for row in dump.rows if "label" in row}
    dump.rows = list({(row["part"], row["counter"]): row for row in dump.rows if "counter" in row}.values())
    for counter, field in (("ce", "corrected"), ("ue", "uncorrected")):
        if rows := [row for row in dump.rows if row["counter"] == counter]:
            dump.fields[field] = str(_total(rows))
    if modules := {labels[row["part"]] for row in dump.rows if row["part"] in labels and int(row["count"])}:
        dump.fields["modules"] = join_names(sorted(modules))
    if dump.rows:
        highest = max(dump.rows, key=lambda row: int(row["count"]))
        dump.line, dump.text = int(highest["line"]), highest["text"]


def _total(rows: list[dict[str, str]]) -> int:
    """Return the number of errors. The count of a controller includes those of its modules."""
    controllers = [row for row in rows if "/" not in row["part"]]
    return sum(int(row["count"]) for row in controllers or rows)


READERS = (DocumentReader(KIND, score_by_lines(_COUNT), read, pasted=True),)
