"""The Python API: its arguments, loaded cases, tables and notebook display, and the examples of its page."""

import gzip
import json
import re
import shutil
import subprocess
import sys
from datetime import UTC, datetime, timedelta, timezone
from pathlib import Path

import pandas as pd
import pytest

import pveforensics as pf
from pveforensics.report.notebook import MOST_BYTES
from pveforensics.resources import demo_bundle

ROOT = Path(__file__).parents[3]
LOG = "".join(
    f"2026-03-14T0{hour}:00:00+00:00 pve1 corosync[1201]:   [KNET  ] link: host: 2 link: 0 is down\n"
    for hour in (1, 2, 3)
)


@pytest.fixture(scope="module")
def case():
    return pf.analyze(demo_bundle())


@pytest.fixture
def log(tmp_path):
    path = tmp_path / "syslog"
    path.write_text(LOG)
    return path


@pytest.fixture
def load_changed(case, tmp_path):
    def load(**changes):
        path = tmp_path / "case.json"
        path.write_text(json.dumps(json.loads(case.to_json()) | changes))
        return pf.load(path)

    return load


def test_the_examples_of_the_manual_run(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    shutil.copy(demo_bundle(), "cluster.tgz")
    examples = re.findall(r"```python\n(.*?)```", (ROOT / "docs/reference/python.md").read_text(), re.DOTALL)
    exec("\n".join(examples), {})
    printed = capsys.readouterr().out
    assert "catastrophic self-fence" in printed
    assert "would overwrite" in printed


def test_importing_the_package_loads_only_its_exceptions():
    script = (
        "import sys, pveforensics; print(*sorted(m for m in sys.modules if m.startswith(('pveforensics.', 'msgspec'))))"
    )
    done = subprocess.run([sys.executable, "-P", "-c", script], capture_output=True, text=True, check=True)
    assert done.stdout.split() == ["pveforensics.errors", "pveforensics.version"]


def test_every_public_name_can_be_imported():
    assert all(hasattr(pf, name) for name in pf.__all__)


def test_a_datetime_limits_the_analysis(log):
    since = datetime(2026, 3, 14, 10, 30, tzinfo=timezone(timedelta(hours=9)))
    until = datetime(2026, 3, 14, 2, 30)  # noqa: DTZ001 - It is in the cluster's time zone.
    limited = pf.analyze(log, since=since, until=until, now=datetime(2026, 4, 1, tzinfo=UTC))
    assert list(limited.to_pandas("events")["time"].dt.hour) == [2]
    assert limited.document.generator.now == "2026-04-01T00:00:00.000Z"


@pytest.mark.parametrize(
    "wrong",
    [
        {"since": 5},
        {"now": "soon"},
        {"jobs": 0},
        {"clock_offsets": {"pve1": "90"}},
        {"timezones": {"pve9": "UTC"}},
        {"guest": 999},
        {"timezone": "Mars/Olympus"},
    ],
)
def test_an_invalid_argument_is_a_usage_error(log, wrong):
    with pytest.raises(pf.UsageError):
        pf.analyze(log, **wrong)


@pytest.mark.parametrize("offset", [90, timedelta(seconds=90), "+1m30s"])
def test_the_clock_of_a_node_can_be_set(log, offset):
    (node,) = pf.analyze(log, timezones={"pve1": "Asia/Tokyo"}, clock_offsets={"pve1": offset}).document.nodes
    assert (node.timezone, node.clock_offset_s) == ("Asia/Tokyo", 90)


def test_a_guest_and_accepted_findings_reach_the_case(tmp_path):
    accept = tmp_path / "ok.yaml"
    accept.write_text("- rule: one-corosync-link\n  reason: A second switch is ordered.\n")
    case = pf.analyze(demo_bundle(), guest=105, accept=accept)
    assert case.document.guest_story.guest == "vm:105"
    assert [finding.rule for finding in case.findings if finding.accepted] == ["one-corosync-link"]
    assert case._repr_html_().count("(accepted)") == 1
    with pytest.raises(pf.UsageError, match="would overwrite"):
        case.to_json(accept)


def test_a_misspelled_bundle_is_not_skipped(log):
    with pytest.raises(pf.InputError, match=r"pve2\.tgz does not exist"):
        pf.analyze(log, log.with_name("pve2.tgz"))


def test_a_single_rule_pack_needs_no_list(log, tmp_path):
    events = tmp_path / "pack" / "events"
    events.mkdir(parents=True)
    (events / "broken.yaml").write_text("- [")
    with pytest.raises(pf.RulePackError, match=r"broken\.yaml"):
        pf.analyze(log, rules=str(events.parent))


@pytest.mark.parametrize("table", ["findings", "intervals"])
def test_a_table_has_the_keys_of_the_report_also_without_rows(case, load_changed, table):
    rows = json.loads(case.to_json())[table]
    frame = case.to_pandas(table)
    empty = load_changed(findings=[], intervals=[], intervals_total=0).to_pandas(table)
    assert list(frame.columns) == list(rows[0])
    assert (len(frame), len(empty)) == (len(rows), 0)
    assert empty.dtypes.equals(frame.dtypes)
    assert str(frame["start"].dt.tz) == "UTC"
    assert list(frame["start"].dropna()) == [pd.Timestamp(row["start"]) for row in rows if row["start"]]


def test_an_unknown_table_is_answered_with_the_known_ones(case):
    with pytest.raises(pf.UsageError, match="'findings', 'events', 'intervals', 'downtime' or 'metrics'"):
        case.to_pandas("incidents")


def test_a_loaded_case_gives_the_same_outputs(case, tmp_path):
    path = tmp_path / "case.json.gz"
    path.write_bytes(gzip.compress(case.to_json().encode()))
    loaded = pf.load(path)
    assert (loaded.to_html(), loaded.to_json(), repr(loaded)) == (case.to_html(), case.to_json(), repr(case))
    assert list(map(repr, loaded.findings)) == list(map(repr, case.findings))
    assert loaded.to_pandas("findings").equals(case.to_pandas("findings"))
    stored, whole = loaded.to_pandas("events"), case.to_pandas("events")
    assert list(stored.columns) == list(whole.columns)
    for column in ("event", "basis", "kind", "message", "line"):
        assert stored[column].equals(whole[column])
    assert (stored["error_s"] - whole["error_s"]).abs().max() < 0.001
    with pytest.raises(pf.UsageError, match="would overwrite"):
        loaded.to_html(path)


@pytest.mark.parametrize("table", ["events", "intervals"])
def test_a_table_that_lacks_rows_says_so(load_changed, table):
    with pytest.warns(pf.PveForensicsWarning, match=rf"only \d{{1,3}}(,\d{{3}})* of 50,000 {table}"):
        load_changed(**{f"{table}_total": 50_000}).to_pandas(table)


def test_load_names_what_is_wrong_with_a_file(log):
    with pytest.raises(pf.InputError, match="Cannot read"):
        pf.load(log.with_name("absent.json"))
    with pytest.raises(pf.UsageError, match="cannot be parsed as JSON"):
        pf.load(log)
    with pytest.raises(pf.UsageError, match=r"call pveforensics\.analyze"):
        pf.load(demo_bundle())


def test_an_edited_postmortem_is_not_replaced(case, tmp_path):
    path = tmp_path / "wiki.md"
    for _ in range(2):
        case.to_postmortem(path)
    assert path.read_text() == case.to_postmortem()
    edited = path.read_text().partition("\n")[2].replace("TODO", "Alex")
    path.write_text(edited)
    with pytest.raises(pf.UsageError, match="edited"):
        case.to_postmortem(path)
    assert path.read_text() == edited


def test_the_ticket_for_jira_has_its_markup(case):
    assert "\nh3. " in case.to_jira()


def test_a_notebook_shows_the_headline_and_the_worst_finding_first(case):
    fragment = case._repr_html_()
    assert "was reset by its watchdog" in fragment.partition("<table>")[0]
    assert re.search(r"<td>(\w+)</td>", fragment)[1] == "catastrophic"
    assert fragment.count("<tr><td>") == len(case.findings)


def test_hostile_findings_stay_text_and_within_the_limit(case, load_changed):
    finding = json.loads(case.to_json())["findings"][0]
    title = "<script>\n\x1b\udcff é" * 500
    loaded = load_changed(findings=[finding | {"id": f"f-{number}", "title": title} for number in range(80)])
    fragment = loaded._repr_html_()
    assert len(fragment.encode()) <= MOST_BYTES
    assert "<script" not in fragment
    assert f"omits {80 - fragment.count('<tr><td>')} findings" in fragment
    assert repr(loaded.findings[0]).isprintable()
    assert len(repr(loaded.findings[0])) < 300
    assert len(loaded.to_pandas("findings")) == 80
