"""Writes what people and scripts read: the tables, the reports, fleet.json and the overview page."""

import shutil
import tempfile
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path

import msgspec
from msgspec.structs import replace

from pveforensics.case.document import document_json
from pveforensics.case.fleet_schema import FleetDocument, FleetGenerator
from pveforensics.common.interrupts import cleaning_up
from pveforensics.fleet.examine import ReportOrder, render_report
from pveforensics.fleet.locations import is_remote
from pveforensics.fleet.progress import ProgressMeter
from pveforensics.fleet.results import write_results
from pveforensics.fleet.rows import CaseRows, FileRow
from pveforensics.fleet.store import LAKE, OVERVIEW, REPORTS, STATE, SUMMARY, OutputStore
from pveforensics.fleet.tasks import LostTask
from pveforensics.fleet.update import Workplace, describe_lost_task
from pveforensics.report.fleet.html import overview_html
from pveforensics.report.output_files import encode_text
from pveforensics.version import __version__

_RENDERED = f"{STATE}/reports.json"
"""Maps each report that a run wrote to its JSON report. The value is empty while the report is being replaced."""


def publish(workplace: Workplace, files: Sequence[FileRow]) -> tuple[FleetDocument, dict[str, str]]:
    """Return the fleet document, and the reasons why reports could not be rendered by the names of these reports."""
    analysis = workplace.options.analysis
    generator = FleetGenerator(
        version=__version__, rules_sha256=workplace.options.rules_sha256, now=analysis.now, timezone=analysis.timezone
    )
    document = _write_tables(workplace.store, files, generator)
    wanted = {cluster.report: cluster.document for cluster in document.clusters if cluster.report}
    failures = _update_reports(workplace, wanted)
    clusters = [replace(each, report="") if each.report in failures else each for each in document.clusters]
    document = replace(document, clusters=clusters)
    workplace.store.write(SUMMARY, document_json(msgspec.to_builtins(document)))
    workplace.store.write(OVERVIEW, encode_text(overview_html(document)))
    return document, failures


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


def _update_reports(workplace: Workplace, wanted: Mapping[str, str]) -> dict[str, str]:
    """Render the reports that are missing or outdated, delete those no longer wanted, and return the failures."""
    store = workplace.store
    rendered = _read_rendered(store)
    existing = store.list_names(REPORTS)
    for name in existing - wanted.keys():
        is_temporary = name.startswith(f"{REPORTS}/.")
        if name in rendered or is_temporary:
            store.delete(name)
    current = {name: each for name, each in wanted.items() if name in existing and rendered.get(name) == each}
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
    return failures


def _read_rendered(store: OutputStore) -> dict[str, str]:
    with suppress(OSError, msgspec.DecodeError):
        return msgspec.json.decode(store.read(_RENDERED), type=dict[str, str])
    return {}
