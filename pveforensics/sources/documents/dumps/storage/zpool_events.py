"""Reader of `zpool events -v`. The kernel keeps these reports after `zpool clear`, and even if ZED is not running."""

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import join_names
from pveforensics.sources.documents.dumps.command_output import CommandOutput, DumpDraft, score_by_lines
from pveforensics.sources.documents.long_histories import last_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

KIND = "zpool_events"

_EVENT = LazyPattern(r"^[A-Z][a-z]{2} [ \d]\d \d{4} \d\d:\d\d:\d\d\.\d{9}\s+(?P<class>\w+\.fs\.zfs\.\S+)$")
_DETAIL = LazyPattern(r'^\s+(?P<key>pool|vdev_path) = "(?P<value>[^"]{1,255})"$')
_PROBLEMS = {
    "checksum": "errors",
    "io": "errors",
    "data": "errors",
    "probe_failure": "errors",
    "delay": "slow",
    "vdev": "lost",
    "deadman": "hung",
    "io_failure": "suspended",
}
"""What each class of error report shows (zfs:include/sys/fm/fs/zfs.h)."""
_WORST_FIRST = ("suspended", "hung", "lost", "errors", "slow")


def _problem_of(report_class: str) -> str:
    return _PROBLEMS.get(report_class.removeprefix("ereport.fs.zfs.").partition(".")[0], "")


def read(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each `pool`, with a row for each of its `errors`, their `devices` and the `worst` kind."""
    output = CommandOutput(page)
    for text in output:
        if found := _EVENT.match(text):
            output.add({"class": found["class"], "node": output.node})
        elif output.rows and (found := _DETAIL.match(text)):
            output.rows[-1][found["key"]] = found["value"]
    by_pool = group_by_key(((row.pop("node"), row["pool"]), row) for row in output.rows if "pool" in row)
    for (node, pool), events in by_pool.items():
        errors = [event for event in events if _problem_of(event["class"])]
        fields = {"pool": pool, **_summarize(errors)}
        newest = (errors or events)[-1]
        output.dumps.append(DumpDraft(int(newest["line"]), newest["text"], node, fields, errors))
    return output.reading(KIND)


def _summarize(errors: list[dict[str, str]]) -> dict[str, str]:
    fields = {"errors": str(len(errors))}
    if problems := {_problem_of(error["class"]) for error in errors}:
        fields["worst"] = min(problems, key=_WORST_FIRST.index)
    if devices := {error["vdev_path"] for error in errors if "vdev_path" in error}:
        fields["devices"] = join_names(sorted(devices))
    return fields


READERS = (DocumentReader(KIND, score_by_lines(_EVENT, _DETAIL), read, pasted=True, keep_newest=last_lines),)
