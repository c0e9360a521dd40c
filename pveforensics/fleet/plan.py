"""Decides from the ledger which cases stay, which are duplicates and which have to be analyzed. It opens no file."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from fnmatch import fnmatchcase
from pathlib import PurePosixPath

from pveforensics.fleet.file_rows import order_of_arrival, row_id
from pveforensics.fleet.ledger import LedgerEntry
from pveforensics.fleet.sources import SearchRoot
from pveforensics.fleet.tasks import BundleSource


def matches_glob(source: BundleSource, entry: LedgerEntry | None, glob: str) -> bool:
    """Return whether a pattern of `--forget` matches the customer, the ticket, the case id or the path of a case.

    A path matches if the pattern matches its end or the end of one of its directories.
    """
    labels = [source.customer, source.ticket, *((entry.result.case_id, row_id(source)) if entry else ())]
    if entry and entry.joined:
        labels.append(entry.joined.result.case_id)
    if any(fnmatchcase(label, glob) for label in labels if label):
        return True
    path_glob = glob.removeprefix("./").rstrip("/")
    forms = (path_glob, f"*/{path_glob}", f"{path_glob}/*", f"*/{path_glob}/*") if "/" in glob else ()
    name = source.location.rpartition("/")[2]
    return fnmatchcase(name, glob) or any(fnmatchcase(source.location, form) for form in forms if path_glob)


def is_unchanged(source: BundleSource, entry: LedgerEntry | None) -> bool:
    """Return whether a case has the files, sizes and times of its entry, and could be read then."""
    return entry is not None and entry.source.files == source.files and entry.result.problem != "unreadable"


def find_regrouped(entries: Mapping[str, LedgerEntry], given: Mapping[str, BundleSource]) -> list[str]:
    """Return the earlier cases whose files now belong to other cases, as after a change of `--case`."""
    files = {file.location for source in given.values() for file in source.files}
    return [
        location
        for location, entry in entries.items()
        if location not in given and any(file.location in files for file in entry.source.files)
    ]


def find_vanished(entries: Iterable[str], given: Collection[str], roots: Sequence[SearchRoot]) -> set[str]:
    """Return the earlier cases that the search would have found if their files still existed."""
    searched = {PurePosixPath(root.location) for root in roots}
    absent = {location: PurePosixPath(location) for location in entries if location not in given}
    return {location for location, path in absent.items() if not searched.isdisjoint((path, *path.parents))}


def find_possible_duplicates(
    given: Mapping[str, BundleSource], entries: Mapping[str, LedgerEntry], case_ids: Collection[str]
) -> list[BundleSource]:
    """Return the cases to hash before the analysis. Only files of equal size can have the same content.

    `case_ids` has the locations whose content is known. Nothing is returned for a size unless a file with it is new.
    """
    everything = {location: entry.source for location, entry in entries.items()} | dict(given)
    sizes = Counter(source.size for source in everything.values())
    new_sizes = {source.size for location, source in given.items() if not is_unchanged(source, entries.get(location))}
    unknown = (source for location, source in given.items() if location not in case_ids)
    return [source for source in unknown if sizes[source.size] > 1 and source.size in new_sizes]


def find_duplicates(sources: Iterable[BundleSource], case_ids: Mapping[str, str]) -> set[str]:
    """Return the locations of the cases whose content arrived earlier in another case."""
    seen = set()
    duplicates = set()
    for source in sorted(sources, key=order_of_arrival):
        case_id = case_ids.get(source.location)
        if case_id and case_id in seen:
            duplicates.add(source.location)
        seen.add(case_id)
    return duplicates
