"""Finds the bundles of a run in directories and lists. No bundle is opened."""

import csv
import io
import posixpath
from collections.abc import Sequence
from typing import Literal

from msgspec import Struct

from pveforensics.errors import InputError, UsageError
from pveforensics.fleet.ledger import output_directory_of
from pveforensics.fleet.locations import normalize_location, storage_for
from pveforensics.fleet.storage import StoredFile
from pveforensics.fleet.tasks import BundleSource
from pveforensics.grouping import group_by_key

CaseUnit = Literal["file", "folder"]


class SearchRoot(Struct, frozen=True):
    """A file or directory that the user named. If `is_listed`, it is a row of a list, and may be missing."""

    location: str
    customer: str | None = None
    ticket: str | None = None
    is_listed: bool = False


def parse_list(data: bytes, name: str) -> list[SearchRoot]:
    """Return the rows of a CSV file with the columns path, customer and ticket. Without a header, they have this order.

    Raises UsageError if the data is no such list.
    """
    columns = ["path", "customer", "ticket"]
    rows = _read_csv(data, name)
    header = [cell.lower() for cell in rows[0]] if rows else []
    if "path" in header:
        columns, rows = header, rows[1:]
    elif set(header) & set(columns):
        raise UsageError(f"--from {name}: The list has no column named path. Its columns are {', '.join(header)}.")
    records = [dict(zip(columns, row, strict=False)) for row in rows]
    for row, record in zip(rows, records, strict=True):
        if not record.get("path"):
            raise UsageError(f"--from {name}: The row '{','.join(row)}' has no path.")
    return [
        SearchRoot(normalize_location(each["path"]), each.get("customer"), each.get("ticket"), is_listed=True)
        for each in records
    ]


def _read_csv(data: bytes, name: str) -> list[list[str]]:
    """Return the rows that are not empty. Spreadsheets write semicolons in some countries, and UTF-16 on request."""
    is_utf16 = data.startswith((b"\xff\xfe", b"\xfe\xff"))
    text = data.decode("utf-16", "replace") if is_utf16 else data.decode("utf-8-sig", "surrogateescape")
    if "\0" in text:
        raise UsageError(f"--from {name}: The file is not a CSV list with the columns path, customer and ticket.")
    delimiter = max(",;\t", key=text.partition("\n")[0].count)
    try:
        rows = [
            [cell.strip() for cell in row] for row in csv.reader(io.StringIO(text, newline=""), delimiter=delimiter)
        ]
    except csv.Error as error:
        raise UsageError(f"--from {name}: The file is not valid CSV ({error}).") from error
    return [row for row in rows if any(row)]


def find_sources(roots: Sequence[SearchRoot], unit: CaseUnit, output: str) -> list[BundleSource]:
    """Return the cases below the roots in a fixed order. A file below several roots belongs to the first one.

    Raises InputError if a root that is not from a list cannot be searched.
    """
    found: dict[str, tuple[StoredFile, SearchRoot]] = {}
    for root in roots:
        for file in _list_root(root, output):
            found.setdefault(file.location, (file, root))
    files = [found[location][0] for location in sorted(found)]
    sources = []
    for location, members in group_by_key((_locate_case(file, unit), file) for file in files).items():
        first, root = found[members[0].location]
        customer = root.customer or _first_directory(root, first)
        sources.append(BundleSource(location, tuple(members), customer, root.ticket or None))
    return sources


def _list_root(root: SearchRoot, output: str) -> list[StoredFile]:
    """Return the files of a root, without those that this run or another one wrote."""
    if root.location == output:
        raise UsageError(f"{output} is the output directory, which is never searched. Choose another one with -o.")
    try:
        files = list(storage_for(root.location).list_files(root.location, skip=output))
    except OSError as error:
        is_missing = isinstance(error, FileNotFoundError)
        reason = "No such file or directory" if is_missing else error.strerror or str(error)
        if root.is_listed:
            return [StoredFile(root.location, error=reason)]
        message = f"{root.location} does not exist." if is_missing else f"Cannot search {root.location}: {reason}"
        raise InputError(message) from error
    outputs = {output_directory_of(file.location) for file in files}
    skipped = tuple(_as_prefix(directory) for directory in outputs if directory)
    return [file for file in files if not file.location.startswith(skipped)]


def _locate_case(file: StoredFile, unit: CaseUnit) -> str:
    """Return the location of a file's case. A file that cannot be examined must not spoil the case of its directory."""
    return file.location if unit == "file" or file.error else posixpath.dirname(file.location)


def _first_directory(root: SearchRoot, file: StoredFile) -> str | None:
    """Return the first directory below the root on the way to a file, which names the customer."""
    if root.is_listed or file.location == root.location:
        return None
    directory, slash, _ = file.location.removeprefix(_as_prefix(root.location)).partition("/")
    return directory if slash else None


def _as_prefix(directory: str) -> str:
    return directory.removesuffix("/") + "/"
