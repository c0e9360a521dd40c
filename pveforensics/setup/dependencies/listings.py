"""Looks up resources in command output. Only a complete listing proves that something is absent."""

import re
from collections.abc import Iterable, Mapping
from itertools import islice

from msgspec import Struct

from pveforensics.index.by_node import remembered
from pveforensics.index.copies_of_etc_pve import files_with_own_times, path_on_node, written_files
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.setting_lines import lines_of_options
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Snapshot
from pveforensics.model.dependencies import Defect, DefectKind
from pveforensics.setup.collected.build import copies_of_view
from pveforensics.timebase import SECOND, Instant

_MOST_SIMILAR = 3
_MOST_COMPARED = 200

_UNFILTERED_OUTPUTS = {
    "lvs": r"lvs",
    "pvs": r"pvs",
    "zfs_list": r"zfs[ _-]list",
    "lspci": r"lspci(?:[ _-]+nnk?)?",
    "ip_routes": r"ip(?:[ _-]+(?:details|4|6))*[ _-]route(?:[ _-]?(?:show|6))?",
}
"""The names of the files and report sections that have the whole output of commands that people often filter."""


class ListedRow(Struct, frozen=True):
    """A row of command output or a section of a configuration file."""

    values: Mapping[str, str]
    source: Snapshot

    def __getitem__(self, column: str) -> str:
        return self.values.get(column, "")

    @property
    def line(self) -> Evidence | None:
        """The line of the row."""
        return self.source.line_of_row(self.values)

    def defect(self, kind: DefectKind, expected: str = "", actual: str = "") -> Defect:
        """Return a defect that this row shows."""
        return Defect(kind, expected, actual, evidence=lines_of_rows(self.source, self.values))


class ResourceListing(Struct, frozen=True):
    """Rows by name. `proof` is the first line of an output that has all rows, and empty if there is none."""

    rows: Mapping[str, ListedRow]
    proof: tuple[Evidence, ...] = ()

    def absence_of(self, name: str, candidates: Iterable[str] = ()) -> Defect | None:
        """Return the defect of something that the listing proves to be absent, or None."""
        if name in self.rows or not self.proof:
            return None
        return missing(name, candidates, self.proof)


def missing(name: str, candidates: Iterable[str], proof: tuple[Evidence, ...]) -> Defect:
    """Return the defect of an absent resource, with those of the existing `candidates` that resemble its name."""
    return Defect(DefectKind.MISSING, name, similar=similar_names(name, candidates), evidence=proof)


def similar_names(name: str, candidates: Iterable[str], least_ratio: float = 0.6) -> tuple[str, ...]:
    """Return the candidates that resemble a name, the most similar first."""
    from difflib import SequenceMatcher  # noqa: PLC0415 - Most bundles lack nothing.

    compared = islice(candidates, _MOST_COMPARED)
    ratios = {candidate: SequenceMatcher(None, name[-100:], candidate[-100:]).ratio() for candidate in compared}
    ranked = sorted(ratios, key=lambda candidate: (-ratios[candidate], candidate))
    return tuple(candidate for candidate in ranked[:_MOST_SIMILAR] if ratios[candidate] >= least_ratio)


@remembered
def listing_of(view: TimelineIndex, node: str, kind: str, *columns: str) -> ResourceListing:
    """Return the rows of a node's outputs of one kind, named by the values of `columns` joined with slashes."""
    outputs = view.snapshots_of(node, kind)
    rows = (ListedRow(values, output) for output in outputs for values in output.rows)
    proof = next((output.evidence[:1] for output in outputs if is_whole_output(view, output)), ())
    return ResourceListing({"/".join(row[column] for column in columns): row for row in rows}, proof)


@remembered
def sections_of(view: TimelineIndex, kind: str, column: str = "_id") -> ResourceListing:
    """Return the sections in the best complete copy of a file of /etc/pve."""
    for file in copies_of_view(view).uncut(kind)[:1]:
        return ResourceListing({row.get(column, ""): ListedRow(row, file) for row in file.rows}, file.evidence[:1])
    return ResourceListing({})


def is_whole_output(view: TimelineIndex, output: Snapshot) -> bool:
    """Return whether a command of a known node succeeded, and its output was neither filtered nor cut."""
    if "is_cut" in output.fields or not output.evidence or output.node in ("", "unknown"):
        return False
    name = output.evidence[0].path.rpartition("/")[2]
    if _manifest_rows(view, output.node).get(f"commands/{name}", {}).get("outcome", "ok") != "ok":
        return False
    if output.kind == "zfs_list" and not _has_all_parents(output):
        return False
    return re.fullmatch(_UNFILTERED_OUTPUTS.get(output.kind, ".*"), name.removesuffix(".txt")) is not None


def _has_all_parents(zfs_list: Snapshot) -> bool:
    """Return whether each dataset is listed with its parent, and each snapshot with its dataset."""
    names = {row["name"] for row in zfs_list.rows}
    parents = {name.rpartition("@" if "@" in name else "/")[0] for name in names}
    return parents <= {"", *names}


@remembered
def _manifest_rows(view: TimelineIndex, node: str) -> Mapping[str, Mapping[str, str]]:
    return {row["what"]: row for manifest in view.snapshots_of(node, "collect_manifest") for row in manifest.rows}


def last_change_of(view: TimelineIndex, node: str, path: str) -> Instant | None:
    """Return when a collected file was last modified. A time after the collection is that of a later copy."""
    modified_us = _manifest_rows(view, node).get(path, {}).get("modified_us")
    if modified_us is None:
        return _times_in_plain_copies(view).get(path)
    began = view.snapshots_of(node, "collect_manifest")[-1].at
    return Instant(int(modified_us), SECOND) if began and int(modified_us) < began.us else None


@remembered
def _times_in_plain_copies(view: TimelineIndex) -> Mapping[str, Instant]:
    """Return the newest time of each file of /etc/pve, because the copy of a node without quorum can be outdated."""
    copied = ((file.saved, path_on_node(file)) for file in files_with_own_times(view) if file.saved)
    stored = ((at, f"etc/pve/{row['path']}") for at, _, row in written_files(view))
    return {path: at for at, path in sorted((*copied, *stored))}


def option_line(view: TimelineIndex, section: Evidence | None, key: str) -> Evidence | None:
    """Return the line of an option below the heading of a section, or else that heading."""
    return next(iter(lines_of_options(view, section, key)), None)
