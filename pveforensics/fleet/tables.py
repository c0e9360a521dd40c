"""Writes the Parquet tables of a fleet in parts, and replaces the previous tables when all parts are complete."""

import shutil
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path

import pyarrow as pa
from msgspec.structs import asdict
from pyarrow import parquet

from pveforensics.common.disk import naming_failures
from pveforensics.common.interrupts import cleaning_up, holding_stops
from pveforensics.fleet.occurrences import ClusterCase, ClusterRecord
from pveforensics.fleet.rows import FileRow
from pveforensics.fleet.store import LAKE
from pveforensics.fleet.table_schemas import SCHEMA_VERSION, TABLE_SCHEMAS, TIME_COLUMNS
from pveforensics.report.output_files import write_outputs
from pveforensics.version import __version__

CASES_PER_PART = 500

_INT16 = range(-(2**15), 2**15)

_Record = dict[str, object]
"""One row by column name. Missing columns are null, and additional keys are ignored."""


class TableWriter:
    """Takes the files in the order of their cluster ids, and keeps the rows of at most one part in memory."""

    def __init__(self, directory: Path, run_key: str) -> None:
        self._directory = directory
        self._metadata = {"schema_version": str(SCHEMA_VERSION), "version": __version__, "run_key": run_key}
        self._batches: dict[str, list[pa.RecordBatch]] = {name: [] for name in TABLE_SCHEMAS}
        self._parts = 0

    def add_cluster(self, cluster: ClusterRecord) -> None:
        """Add the rows of all cases of a cluster."""
        occurrence_ids = {
            (each.case_id, each.finding.finding_id): occurrence.occurrence_id
            for occurrence in cluster.occurrences
            for each in occurrence.sightings
        }
        for case in cluster.cases:
            keys = {"case_id": case.file.case_id, "cluster_id": cluster.cluster_id}
            self._add(_records_of_case(case, occurrence_ids), keys)

    def add_file(self, file: FileRow, cluster_id: str | None = None) -> None:
        """Add a duplicate or a file that was not analyzed. These only have a row in `cases`."""
        self._add({"cases": [_file_record(file)]}, {"cluster_id": cluster_id})

    def finish(self) -> None:
        """Write the last part. Without any files it is empty, so that queries still find the columns."""
        if self._batches["cases"] or not self._parts:
            self._write_part()

    def _add(self, records: Mapping[str, Sequence[_Record]], keys: Mapping[str, str | None]) -> None:
        for name, rows in records.items():
            if not rows:
                continue
            schema = TABLE_SCHEMAS[name]
            columns = [
                [keys[column]] * len(rows) if column in keys else [_null_if_empty(row.get(column)) for row in rows]
                for column in schema.names
            ]
            self._batches[name].append(pa.record_batch(columns, schema=schema))
        if len(self._batches["cases"]) == CASES_PER_PART:
            self._write_part()

    def _write_part(self) -> None:
        with write_outputs() as outputs:
            for name, schema in TABLE_SCHEMAS.items():
                table = pa.Table.from_batches(self._batches[name], schema).combine_chunks()
                self._batches[name] = []
                if name in TIME_COLUMNS:
                    table = table.sort_by([("cluster_id", "ascending"), (TIME_COLUMNS[name], "ascending")])
                with outputs.open(str(self._directory / name / f"part-{self._parts:05}.parquet")) as file:
                    parquet.write_table(table.replace_schema_metadata(self._metadata), file, compression="zstd")
        self._parts += 1


@contextmanager
def replace_tables(directory: Path, run_key: str) -> Iterator[TableWriter]:
    """Provide a writer whose tables replace those below `directory` if the block ends without an exception."""
    target = directory / LAKE
    # The names are fixed so that the next run removes what a killed run left behind.
    staged = directory / f".{LAKE}.new"
    previous = directory / f".{LAKE}.old"

    def remove_temporaries() -> None:
        for path in (staged, previous):
            if path.is_symlink():
                path.unlink()
            shutil.rmtree(path, ignore_errors=True)

    with cleaning_up(remove_temporaries):
        with naming_failures(str(target)):
            remove_temporaries()
            for path in (staged, *(staged / name for name in TABLE_SCHEMAS)):
                path.mkdir(mode=0o700, parents=True)
        writer = TableWriter(staged, run_key)
        yield writer
        writer.finish()
        with naming_failures(str(target)), holding_stops():
            if target.is_dir():
                target.rename(previous)
            staged.rename(target)


def _records_of_case(case: ClusterCase, occurrence_ids: Mapping[tuple[str, str], str]) -> dict[str, list[_Record]]:
    rows = case.rows
    findings = [
        {
            **asdict(finding),
            "class": finding.class_,
            "level": finding.level,
            "start": _milliseconds(finding.start_us),
            "end": _milliseconds(finding.end_us),
            "occurrence_id": occurrence_ids[case.file.case_id, finding.finding_id],
        }
        for finding in rows.findings
    ]
    nodes = [
        {**asdict(node), **{name: _int16(getattr(node, name)) for name in ("nodeid", "boots", "unclean_boots")}}
        for node in rows.nodes
    ]
    return {
        "cases": [_case_record(case)],
        "findings": findings,
        "nodes": nodes,
        "versions": [asdict(version) for version in rows.versions],
        "changes": [{**asdict(change), "at": _milliseconds(change.at_us)} for change in rows.changes],
        "checks": [
            {"rule": rule, "node": group.node, "outcome": group.outcome}
            for group in rows.checks
            for rule in group.rules.split()
        ],
    }


def _file_record(file: FileRow) -> _Record:
    return {**asdict(file), "modified": file.modified_ms}


def _case_record(case: ClusterCase) -> _Record:
    rows = case.rows
    worst = max(rows.findings, key=lambda finding: finding.level, default=None)
    return {
        **_file_record(case.file),
        "cluster_name": rows.identity.name,
        "cluster_sure": case.sure,
        "nodes": _int16(sum(node.in_bundle for node in rows.nodes)),
        "nodes_expected": _int16(len(rows.nodes)),
        "log_start": _milliseconds(min((start for start, _ in rows.periods), default=None)),
        "log_end": _milliseconds(max((end for _, end in rows.periods), default=None)),
        "worst": worst.criticality if worst else None,
        "findings": len(rows.findings),
    }


def _null_if_empty(value: object) -> object:
    return None if value == "" else value


def _milliseconds(us: int | None) -> int | None:
    return None if us is None else us // 1000


def _int16(number: int | None) -> int | None:
    """Return null for a number that its column cannot hold. corosync allows node IDs of 32 bits."""
    return number if number is not None and number in _INT16 else None
