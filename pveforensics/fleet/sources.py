"""Finds the bundles of a run in directories and lists. No bundle is opened."""

import posixpath
from collections.abc import Mapping, Sequence
from typing import Literal

from msgspec import Struct

from pveforensics.bundle.names import is_archive_name
from pveforensics.collector.received_archive import private_name_of
from pveforensics.common.grouping import group_by_key
from pveforensics.errors import InputError, UsageError
from pveforensics.fleet.bundle_list import read_list
from pveforensics.fleet.ledger import output_directory_of
from pveforensics.fleet.locations import normalize_location
from pveforensics.fleet.storage import StoredFile
from pveforensics.fleet.storage_choice import storage_for
from pveforensics.fleet.tasks import BundleSource

CaseUnit = Literal["file", "folder"]


class SearchRoot(Struct, frozen=True):
    """A file or directory that the user named. If `is_listed`, it is a row of a list, and may be missing."""

    location: str
    customer: str | None = None
    ticket: str | None = None
    is_listed: bool = False


def parse_list(data: bytes, name: str) -> list[SearchRoot]:
    """Return the rows of a CSV file with the columns path, customer and ticket. Raises UsageError."""
    return [
        SearchRoot(normalize_location(row["path"]), row.get("customer"), row.get("ticket"), is_listed=True)
        for row in read_list(data, f"--from {name}")
    ]


def find_sources(roots: Sequence[SearchRoot], unit: CaseUnit, output: str) -> list[BundleSource]:
    """Return the cases below the roots in a fixed order. A file below several roots belongs to the first one.

    Raises InputError if a root that is not from a list cannot be searched.
    """
    found: dict[str, tuple[StoredFile, SearchRoot]] = {}
    for root in roots:
        for file in _list_root(root, output):
            found.setdefault(file.location, (file, root))
    files = [found[location][0] for location in sorted(found)]
    archives = {private_name_of(location): location for location in found if is_archive_name(location)}
    sources = []
    for location, members in group_by_key((_locate_case(file, unit, archives), file) for file in files).items():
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


def _locate_case(file: StoredFile, unit: CaseUnit, archives: Mapping[str, str]) -> str:
    """Return the location of a file's case. `archives` maps each private archive to the one that it completes."""
    if file.error:  # A file that cannot be examined must not spoil the case of others.
        return file.location
    if unit == "folder":
        return posixpath.dirname(file.location)
    return archives.get(file.location, file.location)


def _first_directory(root: SearchRoot, file: StoredFile) -> str | None:
    """Return the first directory below the root on the way to a file, which names the customer."""
    if root.is_listed or file.location == root.location:
        return None
    directory, slash, _ = file.location.removeprefix(_as_prefix(root.location)).partition("/")
    return directory if slash else None


def _as_prefix(directory: str) -> str:
    return directory.removesuffix("/") + "/"
