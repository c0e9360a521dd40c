"""Turns the rows of all cases into what people and scripts read: tables, reports, fleet.json and the overview."""

import hashlib
import shutil
import tempfile
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

import msgspec
from msgspec.structs import replace

from pveforensics.case.document import document_json
from pveforensics.case.fleet_schema import FleetDocument, FleetGenerator
from pveforensics.common.disk import naming_failures
from pveforensics.common.grouping import group_by_key
from pveforensics.common.interrupts import cleaning_up
from pveforensics.compare.identity import ClusterIdentity
from pveforensics.fleet.clusters import assign_clusters
from pveforensics.fleet.examine import ReportOrder, render_report
from pveforensics.fleet.locations import is_remote
from pveforensics.fleet.occurrences import ClusterCase, record_cluster
from pveforensics.fleet.progress import ProgressMeter
from pveforensics.fleet.rows import CaseRows, FileRow, RowReader, with_valid_text
from pveforensics.fleet.store import LAKE, OVERVIEW, REPORTS, STATE, SUMMARY, OutputStore
from pveforensics.fleet.summary import FleetSummary
from pveforensics.fleet.tables import replace_tables
from pveforensics.fleet.tasks import LostTask
from pveforensics.fleet.update import Workplace, describe_lost_task
from pveforensics.report.fleet.html import overview_html
from pveforensics.report.output_files import encode_text, name_copy
from pveforensics.report.page_seal import is_edited
from pveforensics.timebase import parse_moment, rfc3339
from pveforensics.version import __version__

_RENDERED = f"{STATE}/reports.json"
"""Maps each report that a run wrote to its JSON report. The value is empty while the report is being replaced."""


class ReportChanges(NamedTuple):
    """Why reports could not be rendered, and the names under which edited ones were kept, each by the report's name."""

    failures: dict[str, str]
    moved_aside: dict[str, str]


def publish(workplace: Workplace, files: Sequence[FileRow]) -> tuple[FleetDocument, ReportChanges]:
    """Write all results, and return the fleet document and what became of the reports."""
    analysis = workplace.options.analysis
    generator = FleetGenerator(
        version=__version__, rules_sha256=workplace.options.rules_sha256, now=analysis.now, timezone=analysis.timezone
    )
    document = _write_tables(workplace.store, files, generator)
    wanted = {cluster.report: cluster.document for cluster in document.clusters if cluster.report}
    changes = _update_reports(workplace, wanted)
    clusters = [replace(each, report="") if each.report in changes.failures else each for each in document.clusters]
    document = replace(document, clusters=clusters)
    workplace.store.write(SUMMARY, document_json(msgspec.to_builtins(document)))
    workplace.store.write(OVERVIEW, encode_text(overview_html(document)))
    return document, changes


def _write_tables(store: OutputStore, files: Sequence[FileRow], generator: FleetGenerator) -> FleetDocument:
    """Write the tables. For remote storage, they are written to a temporary directory and then uploaded."""

    def read_rows(file: FileRow) -> CaseRows:
        return store.read_rows(file.document)

    if not is_remote(store.location):
        return write_results(files, read_rows, Path(store.location), generator)
    scratch = Path(tempfile.mkdtemp(prefix="pveforensics-"))
    with cleaning_up(lambda: shutil.rmtree(scratch, ignore_errors=True)):
        document = write_results(files, read_rows, scratch, generator)
        parts = {path.relative_to(scratch).as_posix(): path for path in scratch.glob(f"{LAKE}/*/*")}
        for name, path in parts.items():
            store.write(name, path.read_bytes())
        for name in store.list_names(LAKE) - parts.keys():
            store.delete(name)
    return document


def _update_reports(workplace: Workplace, wanted: Mapping[str, str]) -> ReportChanges:
    """Render the reports that are missing or outdated, and delete those no longer wanted. No edit is lost."""
    store = workplace.store
    rendered = _read_rendered(store)
    existing = store.list_names(REPORTS)
    current = {name: each for name, each in wanted.items() if name in existing and rendered.get(name) == each}
    own = rendered.keys() | wanted.keys()
    moved_aside = _keep_edited_pages(store, (existing & own) - current.keys(), taken=existing | own)
    for name in existing - wanted.keys():
        is_temporary = name.startswith(f"{REPORTS}/.")
        if name in rendered or is_temporary:
            store.delete(name)
    orders = [ReportOrder(document, name) for name, document in wanted.items() if name not in current]
    store.write(_RENDERED, msgspec.json.encode(dict.fromkeys(wanted, "") | current))
    failures = {}
    meter = ProgressMeter("Writing reports", [1] * len(orders), workplace.show_progress)
    for order, failure in workplace.engine.run(render_report, orders, workplace.options):
        reason = describe_lost_task(failure, workplace.options) if isinstance(failure, LostTask) else failure
        if reason:
            failures[order.report] = reason
            store.delete(order.report)
        meter.advance(1)
    store.write(_RENDERED, msgspec.json.encode(wanted))
    return ReportChanges(failures, moved_aside)


def _keep_edited_pages(store: OutputStore, outdated: Iterable[str], taken: set[str]) -> dict[str, str]:
    """Copy those of the pages that somebody has edited, and return the name of each copy."""
    copies = {}
    for name in sorted(outdated):
        with naming_failures(store.locate(name)):
            page = store.read(name)
        if is_edited(page):
            copies[name] = name_copy(name, taken.__contains__)
            store.write(copies[name], page)
    return copies


def _read_rendered(store: OutputStore) -> dict[str, str]:
    with suppress(OSError, msgspec.DecodeError):
        return msgspec.json.decode(store.read(_RENDERED), type=dict[str, str])
    return {}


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
