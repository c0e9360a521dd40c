"""The tables of a small fleet, read the way that docs/reference/fleet-tables.md shows."""

import datetime
import re
from pathlib import Path

import duckdb
import msgspec
import pytest
from msgspec.structs import replace
from pyarrow import parquet
from support.bundles.fleet_bundles import Fault, Visit, machine_id, write_bundle

from pveforensics import pipeline
from pveforensics.case import schema
from pveforensics.case.document import make_document
from pveforensics.case.fleet_schema import FleetDocument, FleetGenerator
from pveforensics.fleet.publish import write_results
from pveforensics.fleet.rows import FileRow, rows_of_document
from pveforensics.fleet.table_schemas import TABLE_SCHEMAS
from pveforensics.rulepack import load_pack

PAGE = (Path(__file__).parents[3] / "docs/reference/fleet-tables.md").read_text(encoding="utf-8")
SECTIONS = dict(re.findall(r"^### ([^\n]+)\n(.*?)(?=^##)", PAGE, re.MULTILINE | re.DOTALL))

HANG = (Fault("nic-trouble", "beta"),)
VISITS = {
    "acme/march.tgz": Visit(faults=HANG, kernel="6.8.12-9-pve"),
    "acme/june.tgz": Visit(day="2026-06-01", faults=HANG, kernel="6.8.12-9-pve", links=2),
    "birch/march.tgz": Visit(machines="second", kernel="6.8.12-9-pve", faults=(Fault("self-fence", "gamma"),)),
    "birch/may.tgz": Visit(machines="second", day="2026-05-01", without=("gamma",)),
}
ANSWERS = {
    "Which faults recur at a customer?": [("prod", "card-hung", "card:eno1@beta", 2, datetime.date(2026, 6, 1))],
    "Who has a configuration risk, and how old is that information?": [
        ("birch", "prod", "one-corosync-link", datetime.date(2026, 5, 1))
    ],
    "Which kernel correlates with NIC hangs?": [("6.8.12-4-pve", 1, 0), ("6.8.12-9-pve", 2, 1)],
    "Which files must be requested again?": [("birch", "birch/empty.tgz", "The file is empty.")],
}


def code_of(title, language):
    return re.search(rf"```{language}\n(.*?)```", SECTIONS[title], re.DOTALL)[1]


def query(sql):
    with duckdb.connect() as connection:
        connection.execute("SET TimeZone = 'UTC'")
        return connection.execute(sql).fetchall()


@pytest.fixture(scope="module")
def written(tmp_path_factory):
    directory = tmp_path_factory.mktemp("fleet")
    pack = load_pack()
    rows = {}
    for path, visit in VISITS.items():
        bundle = write_bundle(directory / "bundles" / path, visit)
        rows[path] = rows_of_document(make_document(pipeline.analyze([str(bundle)], pack)))
    files = [FileRow(case_id=path, path=path, customer=path.partition("/")[0], status="analyzed") for path in VISITS]
    empty = FileRow(case_id="empty", path="birch/empty.tgz", customer="birch", status="not_analyzed")
    files.append(replace(empty, reason="The file is empty."))
    return directory, write_results(files, lambda file: rows[file.case_id], directory, FleetGenerator())


@pytest.fixture
def document(written, monkeypatch):
    """Change to the output directory and return the fleet document."""
    directory, fleet = written
    monkeypatch.chdir(directory)
    return fleet


@pytest.mark.parametrize("title", [title for title, text in SECTIONS.items() if "```sql" in text])
@pytest.mark.usefixtures("document")
def test_each_documented_query_gives_the_right_answer(title):
    assert query(code_of(title, "sql")) == ANSWERS[title]


def test_the_document_agrees_with_the_queries(document):
    customers = {cluster.cluster_id: cluster.customer for cluster in document.clusters}
    assert [(customers[each.cluster_id], each.rule, each.occurrences) for each in document.recurrences] == [
        ("acme", "card-hung", 2)
    ]
    assert [(customers[each.cluster_id], each.rule) for each in document.risks] == [("birch", "one-corosync-link")]
    assert document.totals.clusters == 2


def test_a_fencing_incident_counts_once(document):
    [birch] = (cluster for cluster in document.clusters if cluster.customer == "birch")
    assert [fault.rule for fault in birch.faults] == ["self-fence"]
    assert query("SELECT sum(unclean_boots) FROM 'lake/nodes/*.parquet'") == [(1,)]


@pytest.mark.usefixtures("document")
def test_a_node_that_sent_nothing_has_a_row():
    visit = VISITS["birch/may.tgz"]
    rows = query("SELECT node, in_bundle, machine_id FROM 'lake/nodes/*.parquet' WHERE case_id = 'birch/may.tgz'")
    assert rows == [*((node, True, machine_id(visit, node)) for node in ("alpha", "beta")), ("gamma", False, None)]


@pytest.mark.usefixtures("document")
def test_pandas_and_polars_open_the_tables():
    names = {}
    exec(code_of("With pandas or Polars", "python"), names)
    assert sorted(names["cases"]["path"]) == sorted([*VISITS, "birch/empty.tgz"])
    assert str(names["cases"]["log_end"].dtype) == "datetime64[ms, UTC]"
    assert names["findings"].filter(rule="card-hung")["nodes"].to_list() == [["beta"], ["beta"]]


@pytest.mark.parametrize("name", TABLE_SCHEMAS)
def test_an_empty_table_opens_and_has_the_documented_columns(tmp_path, name):
    write_results([], lambda _: pytest.fail("There is nothing to read."), tmp_path, FleetGenerator())
    table = parquet.read_table(tmp_path / "lake" / name)
    first_cells = re.findall(r"^\| (`.*?) \|", SECTIONS[name], re.MULTILINE)
    assert set(table.column_names) == {"case_id", "cluster_id", *re.findall(r"\w+", " ".join(first_cells))}
    assert table.schema.metadata[b"schema_version"] == b"1"
    assert query(f"SELECT count(case_id) FROM '{tmp_path}/lake/{name}/*.parquet'") == [(0,)]


def test_every_key_of_the_fleet_document_is_documented():
    section = PAGE.partition("## fleet.json")[2]
    assert [key for key in msgspec.to_builtins(FleetDocument()) if f"`{key}`" not in section] == []


def test_undecodable_bytes_are_escaped():
    finding = schema.Finding(id="f", title="disk \\\udcff ü")
    rows = rows_of_document(schema.Document(schema=schema.SCHEMA, findings=[finding]))
    assert rows.findings[0].title == "disk \\\\udcff ü"


def test_a_date_that_does_not_exist_is_unknown():
    finding = schema.Finding(id="f", start="2026-02-31T00:00:00.000Z")
    rows = rows_of_document(schema.Document(schema=schema.SCHEMA, findings=[finding]))
    assert rows.findings[0].start_us is None
