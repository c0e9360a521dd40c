"""The table of the downtime of each guest."""

import csv
import io
import json

import pytest
from msgspec.structs import replace
from small_cases import account, at, downtime, finding, interval, rebooted, reset
from typer.testing import CliRunner

from pveforensics.api import LoadedCase
from pveforensics.case.document import make_document
from pveforensics.cli import app
from pveforensics.incidents.assess import assess_case
from pveforensics.migration.loading import parse_document
from pveforensics.model import GuestEffect
from pveforensics.summary.assemble import add_summary
from pveforensics.summary.one_guest.restrict import restrict_to_guest
from pveforensics.timebase import Meaning


def add_downtimes(case):
    table = assess_case(case).table
    return replace(case, outages=table.rows, possible_downtimes=table.possible_downtimes)


def loaded(case):
    return LoadedCase(document=make_document(add_downtimes(case)))


def table(case, *columns):
    rows = csv.DictReader(io.StringIO(loaded(case).to_downtime_csv()))
    return [tuple(row[column] for column in columns) for row in rows]


def fenced_twice():
    downs = [downtime("vm:105", 600, 681, state="fence")[0], *downtime("vm:105", 700, 730, state="fence")]
    stop = downtime("ct:7", 2000, 2060, state="stopped", planned="yes")
    return account(reset(), intervals=[*downs, *stop], nodes=[rebooted("alpha")])


def test_each_downtime_has_its_own_row():
    assert table(fenced_twice(), "guest", "planned", "start", "duration_s", "restarted_on", "cause") == [
        ("ct:7", "yes", at(2000).iso(), "60.0", "beta", ""),
        ("vm:105", "no", at(600).iso(), "81.0", "beta", "A title"),
        ("vm:105", "no", at(700).iso(), "30.0", "beta", "A title"),
    ]


def test_a_report_about_one_guest_has_only_its_rows():
    case = add_downtimes(fenced_twice())
    assert [row.subject for row in restrict_to_guest(case, assess_case(case), "7").downtimes] == ["ct:7"]


def test_a_report_without_the_table_gives_the_same_one():
    case = loaded(fenced_twice())
    older = LoadedCase(document=parse_document(json.loads(case.to_json()) | {"downtimes": None}))
    assert older.to_downtime_csv() == case.to_downtime_csv()


def test_a_downtime_without_a_logged_restart_has_no_duration():
    case = account(reset(), intervals=downtime("vm:105", 600, None, state="node"), nodes=[rebooted("alpha")])
    assert table(case, "end", "end_bound", "duration_s", "duration_bound") == [("", "unknown", "", "unknown")]
    frame = loaded(case).to_pandas("downtime")
    assert frame["duration_s"].isna().all()
    assert frame["end"].isna().all()
    assert frame["start"][0].timestamp() == at(600).us / 1e6


def test_an_ongoing_downtime_has_no_end_and_a_lower_bound():
    case = account(reset(), intervals=downtime("vm:105", 600, None, state="error"))
    assert table(case, "end", "end_bound", "duration_s", "duration_bound") == [("", "ongoing", "3000.0", "at_least")]


def test_a_late_detection_stays_a_bound():
    down = interval("guest:vm:105", "down", 600, 681, meaning=Meaning.DETECTED, node_before="alpha", planned="no")
    assert table(account(reset(), intervals=[down]), "start_bound", "duration_bound") == [("latest", "at_least")]


def test_a_hang_does_not_count_the_downtime_within_it():
    hang = finding("alpha", 500, 1500, class_="storage_failure", guests=("vm:105",), impact=GuestEffect("hung"))
    stop = downtime("vm:105", 1000, 1100, state="stopped", planned="yes", node_after="alpha")
    assert table(account(hang, intervals=stop), "effect", "start", "duration_s") == [
        ("hung", at(500).iso(), "500.0"),
        ("down", at(1000).iso(), "100.0"),
        ("hung", at(1100).iso(), "400.0"),
    ]


def test_a_guest_of_a_crashed_node_has_a_row_although_nothing_shows_its_state():
    case = account(reset(), nodes=[rebooted("alpha")])
    case = add_summary(replace(case, history=replace(case.history, guest_nodes={"vm:9": "alpha", "vm:8": "beta"})))
    assert table(case, "guest", "effect", "duration_s") == [("vm:9", "unknown", "")]


def test_a_failed_backup_is_no_downtime():
    case = account(finding(class_="task_failure", guests=("vm:105",)))
    assert table(case, "guest") == []
    assert "duration_bound" in loaded(case).to_pandas("downtime").columns


@pytest.mark.parametrize(
    ("name", "is_marked"),
    [
        *((name, True) for name in ("=1+1", " @SUM(A1)", "-x", "007", "1e5", "2026-03", "mar-1", "1-SEPT", "True")),
        *((name, False) for name in ("web01", "march", "e1", "3cx", 'a,"b"')),
    ],
)
def test_a_name_stays_text_in_a_spreadsheet(name, is_marked):
    case = account(reset(), intervals=downtime("vm:105", 600, 681, name=name))
    assert table(case, "name") == [("'" * is_marked + name,)]
    assert list(loaded(case).to_pandas("downtime")["name"]) == [name]


def test_render_writes_the_table_with_pseudonyms(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    loaded(account(reset(), intervals=downtime("vm:105", 600, 681, name="payroll7"))).to_json("case.json")
    result = CliRunner().invoke(app, ["render", "case.json", "--redact", "--downtime", "down.csv", "-q"])
    assert result.exit_code == 0, result.output
    (row,) = csv.DictReader(io.StringIO((tmp_path / "down.csv").read_text()))
    assert (row["guest"], row["name"], row["duration_s"]) == ("vm:105", "vm105", "81.0")
