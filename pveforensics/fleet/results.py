"""The last step of a fleet run, which turns the rows of all cases into the tables and the fleet document."""

import hashlib
from collections.abc import Sequence
from pathlib import Path

import msgspec
from msgspec.structs import replace

from pveforensics.case.fleet_schema import FleetDocument, FleetGenerator
from pveforensics.common.grouping import group_by_key
from pveforensics.compare.identity import ClusterIdentity
from pveforensics.fleet.clusters import assign_clusters
from pveforensics.fleet.occurrences import ClusterCase, record_cluster
from pveforensics.fleet.rows import FileRow, RowReader, with_valid_text
from pveforensics.fleet.summary import FleetSummary
from pveforensics.fleet.tables import replace_tables
from pveforensics.timebase import parse_moment, rfc3339


class _CaseOutline(msgspec.Struct, frozen=True, gc=False):
    """What stays in memory of every case until the clusters are known. Undated cases have the time 0."""

    file: FileRow
    identity: ClusterIdentity
    as_of_us: int


def write_results(
    files: Sequence[FileRow], read_rows: RowReader, directory: Path, generator: FleetGenerator
) -> FleetDocument:
    """Replace the tables in `directory`/lake and return the fleet document. The order of `files` does not matter.

    The key of the run is computed here. The caller writes fleet.json, and the report of each cluster that names one.
    Without `generator.now`, ages refer to the end of the newest logs.
    """
    listed = sorted(map(with_valid_text, files), key=lambda file: (file.path, file.case_id))
    outlines = _outline_cases(files, read_rows)
    memberships = assign_clusters({each.file.case_id: each.identity for each in outlines})
    members = group_by_key((memberships[each.file.case_id].cluster_id, each.file) for each in outlines)
    cluster_ids = {case_id: membership.cluster_id for case_id, membership in memberships.items()}
    others = group_by_key((cluster_ids.get(file.duplicate_of), file) for file in listed if not _has_rows(file))

    now_us = parse_moment(generator.now).us if generator.now else max((each.as_of_us for each in outlines), default=0)
    generator = replace(generator, now=rfc3339(now_us) if now_us else None, key=_run_key(listed))
    summary = FleetSummary(now_us)
    with replace_tables(directory, generator.key) as tables:
        for cluster_id in sorted(members):
            cases = [
                ClusterCase(with_valid_text(file), read_rows(file), memberships[file.case_id].sure)
                for file in members[cluster_id]
            ]
            cluster = record_cluster(cluster_id, cases)
            summary.add(cluster)
            tables.add_cluster(cluster)
            for duplicate in others[cluster_id]:
                tables.add_file(duplicate, cluster_id)
        for file in others[None]:
            tables.add_file(file)
        return summary.finish(listed, generator)


def _has_rows(file: FileRow) -> bool:
    return file.status in ("analyzed", "partial")


def _outline_cases(files: Sequence[FileRow], read_rows: RowReader) -> list[_CaseOutline]:
    """Return the cases in order of time. Of two that end together, a complete one counts as the newer."""
    outlines = []
    for file in filter(_has_rows, files):
        rows = read_rows(file)
        identity = replace(rows.identity, customer=with_valid_text(file).customer)
        outlines.append(_CaseOutline(file, identity, rows.as_of_us or 0))
    return sorted(outlines, key=lambda each: (each.as_of_us, each.file.status == "analyzed", each.file.case_id))


def _run_key(files: Sequence[FileRow]) -> str:
    """Return a hash of the input. The case ids cover the content of the files, the rules and the options."""
    parts = [(file.case_id, file.path, file.status, file.customer, file.ticket) for file in files]
    return hashlib.sha256(msgspec.json.encode(parts)).hexdigest()
