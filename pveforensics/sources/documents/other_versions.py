"""Files beside a configuration file that hold its earlier or its next content, and that must not pass for it."""

import re

from msgspec.structs import replace

from pveforensics.sources.readings import Document

KIND = "other_version"

_SUFFIX = re.compile(r"(?<=etc/network/interfaces)\.new$|\.(?:dpkg|ucf)-old$")


def path_in_use(path: str) -> str:
    """Return the path of the file that this one is a version of, or the path itself."""
    # ifupdown2 reads every file in interfaces.d, whatever its name.
    return path if "/interfaces.d/" in path else _SUFFIX.sub("", path)


def set_aside(document: Document, path: str) -> Document:
    """Return the document at `path` with snapshots that only the search for changes reads.

    Their field `of_kind` is the original kind, and `is_pending` is set if the next boot applies the content.
    """
    is_pending = "yes" if path.endswith(".new") else ""
    snapshots = tuple(
        replace(dump, kind=KIND, fields={**dump.fields, "of_kind": dump.kind, "is_pending": is_pending})
        for dump in document.snapshots
    )
    return Document(path, KIND, document.size, document.sha256, document.mtime, document.lines, snapshots=snapshots)
