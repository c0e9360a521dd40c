"""Files that hold the earlier or the next content of a configuration file, and that must not pass for it."""

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.dates import find_date
from pveforensics.sources.readings import Document

KIND = "other_version"

_SUFFIX = LazyPattern(r"(?<=etc/network/interfaces)\.new$|\.(?:dpkg|ucf)-old$")
_RUN_OF_IFUPDOWN = LazyPattern(
    r"var/log/ifupdown2/network_config_ifupdown2_\d+_"
    r"(?P<month>\w+)-(?P<day>\d+)-(?P<year>\d+)_(?P<time>[\d:]+)[^/]*/(?=interfaces)"
)


def path_in_use(path: str) -> str:
    """Return the path of the file that this one is a version of, or the path itself."""
    if _RUN_OF_IFUPDOWN.search(path):
        return _RUN_OF_IFUPDOWN.sub("etc/network/", path)
    # ifupdown2 reads every file in interfaces.d, whatever its name.
    return path if "/interfaces.d/" in path else _SUFFIX.sub("", path)


def set_aside(document: Document, path: str) -> Document:
    """Return the document at `path` with snapshots that only the search for changes reads.

    Their field `of_kind` is the original kind, and `is_pending` is set if the next boot applies the content.
    `copied` is the local time at which ifupdown2 made the copy.
    """
    fields = {"is_pending": "yes" if path.endswith("/interfaces.new") else "", "copied": _time_of_copy(path)}
    snapshots = tuple(
        replace(dump, kind=KIND, fields={**dump.fields, **fields, "of_kind": dump.kind}) for dump in document.snapshots
    )
    return Document(path, KIND, document.size, document.sha256, document.mtime, document.lines, snapshots=snapshots)


def _time_of_copy(path: str) -> str:
    run = _RUN_OF_IFUPDOWN.search(path)
    date = find_date(" ".join(run.group("month", "day", "time", "year"))) if run else None
    return date.local if date else ""
