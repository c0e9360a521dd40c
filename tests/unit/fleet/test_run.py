"""A fleet run: what it finds, what it analyzes again, and what survives a failure."""

import contextlib
import gzip
import json
import os
import shutil
import stat
from pathlib import Path

import pyarrow.parquet as pq
import pytest
from msgspec.structs import replace
from support.bundles.fleet_bundles import Fault, Visit, write_bundle
from support.fleet_faults import FailingEngine

from pveforensics.case.document import document_json, make_document
from pveforensics.cli.progress import describe_progress
from pveforensics.errors import InputError, UsageError
from pveforensics.fleet import examine
from pveforensics.fleet.progress import ProgressMeter
from pveforensics.fleet.run import RunRequest, run_fleet
from pveforensics.fleet.sources import SearchRoot, find_sources, parse_list
from pveforensics.fleet.storage import LocalStorage
from pveforensics.fleet.store import OutputStore, open_store
from pveforensics.fleet.tasks import RunOptions
from pveforensics.migration.loading import load_document
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

NOW = "2026-06-10T00:00:00.000Z"
SMALL = Visit(hours=3, faults=(Fault("disk-errors", "beta"),))
VISITS = {
    "acme/march.tgz": SMALL,
    "acme/june.tgz": SMALL._replace(day="2026-06-01"),
    "birch/june.tgz": SMALL._replace(machines="second", name="birchprod", day="2026-06-02"),
}


class InlineEngine:
    """Runs the tasks in this process and records them. It stops the run after `stop_after` analyses."""

    def __init__(self, stop_after=None, *, reverse=False):
        self.calls = []
        self._stop_after = stop_after
        self._reverse = reverse

    def run(self, function, items, options):
        for item in reversed(list(items)) if self._reverse else items:
            if len(self.items_of("examine")) == self._stop_after:
                raise KeyboardInterrupt
            self.calls.append((function.__name__, item))
            yield item, function(item, options)

    def items_of(self, function):
        return [item for name, item in self.calls if name == function]

    def examined(self):
        return sorted(short(source.location) for source in self.items_of("examine"))


class Desk:
    """A directory of bundles and the output directory of its runs."""

    def __init__(self, directory):
        self.bundles = directory / "bundles"
        self.output = directory / "out"
        self.options = RunOptions(str(self.output), Options(now=NOW), load_pack(examples=False).sha256)

    def run(self, engine=None, **request):
        self.engine = engine or InlineEngine()
        request.setdefault("roots", (SearchRoot(str(self.bundles)),))
        return run_fleet(RunRequest(**request), self.options, self.engine)

    def cases(self):
        return {short(row["path"]): row for row in self.tables()["cases"]}

    def tables(self):
        tables = {path.name: pq.read_table(path) for path in (self.output / "lake").iterdir()}
        tables["cases"] = tables["cases"].drop_columns("seconds")
        return {name: table.to_pylist() for name, table in tables.items()}


def short(path):
    return "/".join(path.split("/")[-2:])


@pytest.fixture(scope="module")
def first_run(tmp_path_factory):
    desk = Desk(tmp_path_factory.mktemp("fleet") / "desk")
    for name, visit in VISITS.items():
        write_bundle(desk.bundles / name, visit)
    june = (desk.bundles / "acme/june.tgz").read_bytes()
    others = {
        "acme/again.tgz": june,
        "acme/empty.tgz": b"",
        "birch/empty.tgz": b"",
        "birch/page.tgz": b"<html>No</html>",
    }
    for name, data in others.items():
        (desk.bundles / name).write_bytes(data)
    os.utime(desk.bundles / "acme/june.tgz", (1e9, 1e9))
    desk.run()
    shutil.copytree(desk.bundles.parent, desk.bundles.parent.with_name("saved"))
    return desk.bundles.parent


@pytest.fixture
def desk(first_run):
    """The state after the first run."""
    shutil.rmtree(first_run)
    shutil.copytree(first_run.with_name("saved"), first_run)
    return Desk(first_run)


def test_every_file_has_one_row_with_its_status(desk):
    cases = desk.cases()
    assert {name: row["status"] for name, row in cases.items()} == {
        **dict.fromkeys(VISITS, "analyzed"),
        "acme/again.tgz": "duplicate",
        **dict.fromkeys(["acme/empty.tgz", "birch/empty.tgz", "birch/page.tgz"], "not_analyzed"),
    }
    assert cases["acme/again.tgz"]["duplicate_of"] == cases["acme/june.tgz"]["case_id"]
    assert "the archive is empty" in cases["birch/empty.tgz"]["reason"]
    assert len({row["case_id"] for row in cases.values()}) == len(cases)
    assert cases["birch/june.tgz"]["customer"] == "birch"


def test_the_results_are_private(desk):
    paths = [desk.output, *desk.output.rglob("*")]
    assert [path for path in paths if stat.S_IMODE(path.stat().st_mode) & 0o077] == []


def test_the_json_report_is_that_of_analyze_without_logs(desk):
    alone = analyze([str(desk.bundles / "birch/june.tgz")], load_pack(examples=False), Options(now=NOW, logs=False))
    stored = OutputStore(str(desk.output)).read_document(desk.cases()["birch/june.tgz"]["document"])
    assert document_json(stored) == document_json(make_document(alone))


def test_a_second_run_opens_no_bundle_and_renders_no_report(desk):
    before = desk.tables()
    result = desk.run()
    assert desk.engine.calls == []
    assert desk.tables() == before
    assert result.is_complete
    assert [(desk.output / cluster.report).is_file() for cluster in result.document.clusters] == [True, True]


def test_a_stopped_and_restarted_run_gives_the_same_tables(desk, monkeypatch):
    expected = desk.tables()
    shutil.rmtree(desk.output)
    analyzed = []
    monkeypatch.setattr(examine, "analyze", lambda paths, *rest: analyzed.extend(paths) or analyze(paths, *rest))
    with pytest.raises(KeyboardInterrupt):
        desk.run(InlineEngine(stop_after=2))
    desk.run(InlineEngine(reverse=True))
    assert desk.tables() == expected
    assert sorted(name for name in map(short, analyzed) if name in VISITS) == sorted(VISITS)


def test_a_changed_file_is_analyzed_again_and_its_report_is_replaced(desk):
    old = desk.cases()["birch/june.tgz"]["document"]
    write_bundle(desk.bundles / "birch/june.tgz", VISITS["birch/june.tgz"]._replace(faults=()))
    desk.run()
    assert desk.engine.examined() == ["birch/june.tgz"]
    assert len(desk.engine.items_of("render_report")) == 1
    assert not (desk.output / old).exists()
    assert len(list((desk.output / "reports").iterdir())) == 2


def test_only_options_that_change_results_cause_a_new_analysis(desk):
    roots = (SearchRoot(str(desk.bundles / "birch/june.tgz")),)
    desk.options = replace(desk.options, analysis=Options(now="2027-01-01T00:00:00.000Z"), timeout_s=5)
    assert desk.run(roots=roots).examined == 0
    desk.options = replace(desk.options, analysis=Options(now=NOW, since="-1h"))
    assert desk.run(roots=roots).examined == 1
    assert len(desk.cases()) == 7
    assert examine.settings_key(desk.options) != examine.settings_key(replace(desk.options, rules_sha256="other"))


def test_a_case_outlives_its_file_unless_the_content_is_still_there(desk):
    for name in ("acme/march.tgz", "acme/june.tgz", "birch/page.tgz"):
        (desk.bundles / name).unlink()
    (desk.bundles / "birch").rename(desk.bundles / "cedar")
    assert desk.run().vanished == 1
    cases = desk.cases()
    analyzed = [name for name, row in cases.items() if row["status"] == "analyzed"]
    assert sorted(analyzed) == ["acme/again.tgz", "acme/march.tgz", "cedar/june.tgz"]
    assert sorted(cases.keys() - analyzed) == ["acme/empty.tgz", "cedar/empty.tgz"]


def test_a_deleted_json_report_is_made_again(desk):
    document = desk.output / desk.cases()["acme/march.tgz"]["document"]
    document.unlink()
    desk.run()
    assert desk.engine.examined() == ["acme/march.tgz"]
    assert document.is_file()


@pytest.mark.parametrize("glob", ["birch", "bir*", "birch/*", "bundles/birch/"])
def test_nothing_remains_of_a_forgotten_customer(desk, glob):
    assert desk.run(roots=(), forget=(glob, "nobody")).forgotten == {glob: 3, "nobody": 0}
    assert "birch" not in str(desk.tables())
    files = [path for path in desk.output.rglob("*") if path.is_file()]
    assert [path for path in files if b"birch" in path.read_bytes()] == []
    assert len(list(desk.output.glob("cases/*/*.json.gz"))) == 2
    assert len(list(desk.output.glob("reports/*"))) == 1


def test_bundles_that_kill_their_worker_do_not_end_the_run(desk):
    (desk.bundles / "acme/killer.tgz").write_bytes(b"k")
    write_bundle(desk.bundles / "acme/victim.tgz", SMALL._replace(day="2026-01-01"))
    with contextlib.closing(FailingEngine(2)) as engine:
        result = desk.run(engine)
    assert desk.cases()["acme/killer.tgz"]["reason"] == "worker process was killed (out of memory?)"
    assert desk.cases()["acme/victim.tgz"]["status"] == "analyzed"
    assert (result.is_complete, result.retryable) == (False, 1)


def test_a_bundle_that_timed_out_is_tried_again_only_on_request(desk):
    write_bundle(desk.bundles / "acme/stalled.tgz", SMALL._replace(day="2026-01-01"))
    desk.options = replace(desk.options, timeout_s=1)
    with contextlib.closing(FailingEngine(1)) as engine:
        assert not desk.run(engine).is_complete
    assert desk.cases()["acme/stalled.tgz"]["reason"] == "timed out after 1 s"
    assert desk.run().examined == 0
    assert desk.run(retry=True).is_complete
    assert desk.cases()["acme/stalled.tgz"]["status"] == "analyzed"


def test_an_internal_error_and_an_invalid_name_become_a_row(desk, monkeypatch):
    (desk.bundles / "acme" / os.fsdecode(b"\xff\n.tgz")).write_bytes(b"x")
    monkeypatch.setattr(examine, "analyze", lambda *_: 1 / 0)
    assert not desk.run().is_complete
    assert "ZeroDivisionError" in desk.cases()["acme/\\xff\\n.tgz"]["reason"]
    assert desk.run().examined == 0


def test_a_run_stops_before_the_disk_is_full(desk, monkeypatch):
    (desk.bundles / "acme/new.tgz").write_bytes(b"x")
    monkeypatch.setattr(LocalStorage, "free_bytes", lambda *_: 500 << 20)
    with pytest.raises(UsageError, match="Only 500 MiB of disk space"):
        desk.run()


def test_a_directory_serves_one_run_at_a_time(desk):
    with open_store(str(desk.output)), pytest.raises(UsageError, match="Another run is using"):
        desk.run()


def test_a_foreign_directory_is_not_overwritten(tmp_path):
    (tmp_path / "lake").mkdir()
    with pytest.raises(UsageError, match="not the output of an earlier run"), open_store(str(tmp_path)):
        pass


def test_output_directories_are_never_searched(desk):
    (desk.bundles / "next").mkdir()
    (desk.bundles / "next/overview.html").touch()
    sources = find_sources([SearchRoot(str(desk.bundles.parent))], "file", str(desk.bundles / "next"))
    assert sorted(short(source.location) for source in sources) == sorted(desk.cases())


def flip_a_byte(data):
    return data[:200] + bytes([data[200] ^ 1]) + data[201:]


@pytest.mark.parametrize("damage", [lambda _: b"", flip_a_byte])
def test_a_damaged_stored_case_is_analyzed_again(desk, damage):
    expected = desk.tables()
    document = desk.output / desk.cases()["acme/march.tgz"]["document"]
    document.write_bytes(damage(document.read_bytes()))
    assert desk.run().is_complete
    assert desk.engine.examined() == ["acme/march.tgz"]
    assert desk.tables() == expected
    assert load_document(document.read_bytes()).findings


def test_a_damaged_case_without_its_bundle_is_listed_until_it_is_restored(desk):
    document = desk.output / desk.cases()["birch/june.tgz"]["document"]
    intact = document.read_bytes()
    for path in document.parent.glob(document.name.replace(".json.gz", ".*")):
        path.write_bytes(path.read_bytes()[:100])
    (desk.bundles / "birch/june.tgz").unlink()
    assert not desk.run().is_complete
    cases = desk.cases()
    assert (cases["birch/june.tgz"]["status"], cases["acme/june.tgz"]["status"]) == ("not_analyzed", "analyzed")
    assert f"{document.name} is damaged" in cases["birch/june.tgz"]["reason"]
    document.write_bytes(intact)
    assert desk.run().is_complete
    assert desk.cases()["birch/june.tgz"]["status"] == "analyzed"


def test_a_json_report_stands_in_for_its_bundle(desk):
    before = desk.tables()
    report = json.loads(gzip.decompress((desk.output / desk.cases()["birch/june.tgz"]["document"]).read_bytes()))
    del report["summary"]
    report["generator"]["rules_sha256"] = "0" * 64
    (desk.bundles / "birch/june.tgz").unlink()
    desk.run(roots=(), forget=("birch",))
    (desk.bundles / "birch/june.json").write_text(json.dumps(report), "utf-16")
    (desk.bundles / "birch/cut.json").write_text(json.dumps(report)[:2000])
    (desk.bundles / "birch/next.json").write_text('{"schema": "pveforensics.case/2"}')
    desk.run()
    cases = desk.cases()
    assert cases["birch/june.json"]["status"] == "analyzed"
    assert set(cases["birch/june.json"]["rules"]) == {"0"}
    assert "cannot be parsed as JSON" in cases["birch/cut.json"]["reason"]
    assert "Upgrade pveforensics" in cases["birch/next.json"]["reason"]
    assert len(desk.tables()["findings"]) == len(before["findings"])


def test_a_ledger_without_a_version_opens_and_a_newer_one_is_refused(desk):
    (ledger,) = desk.output.glob("state/ledger-*")
    text = ledger.read_text()
    ledger.write_text(text.replace("fleet-ledger/1", "fleet-ledger/2"))
    with pytest.raises(UsageError, match="Upgrade pveforensics"):
        desk.run()
    ledger.write_text(text.replace(', "schema": "pveforensics.fleet-ledger/1"', ""))
    desk.run()
    assert desk.engine.calls == []


def test_a_folder_can_be_one_case(desk):
    sources = find_sources([SearchRoot(str(desk.bundles))], "folder", str(desk.output))
    found = [(Path(source.location).name, source.customer, len(source.files)) for source in sources]
    assert found == [("acme", "acme", 4), ("birch", "birch", 3)]
    named = [SearchRoot(str(desk.bundles / "acme" / name)) for name in ("march.tgz", "june.tgz")]
    assert [len(source.files) for source in find_sources(named, "folder", str(desk.output))] == [2]


def test_a_list_names_customers_and_tickets_and_may_name_missing_files(desk):
    text = (
        f"\ufeffTicket;path;customer\r\n7;{desk.bundles}/acme/march.tgz;Acme, Inc.\r\n\r\n8;{desk.bundles}/gone.tgz\r\n"
    )
    assert not desk.run(roots=tuple(parse_list(text.encode(), "list"))).is_complete
    cases = desk.cases()
    assert (cases["acme/march.tgz"]["customer"], cases["acme/march.tgz"]["ticket"]) == ("Acme, Inc.", "7")
    assert cases["bundles/gone.tgz"]["reason"] == "cannot be read: No such file or directory"


@pytest.mark.parametrize("data", [b"file,customer\na,b\n", b"path,ticket\n,7\n", b"\x1f\x8b\x08\0"])
def test_an_invalid_list_is_refused(data):
    with pytest.raises(UsageError, match="--from list"):
        parse_list(data, "list")


def test_a_misspelled_directory_creates_no_output(tmp_path):
    desk = Desk(tmp_path)
    with pytest.raises(InputError, match="does not exist"):
        desk.run()
    assert not desk.output.exists()


def test_the_estimate_waits_for_samples_and_allows_for_sizes():
    shown = []
    meter = ProgressMeter("Analyzing", [100] * 6 + [50] * 12, shown.append, clock=lambda: 60.0 * len(shown))
    for _ in range(6):
        meter.advance(100)
    assert describe_progress(shown[-2]) == "Analyzing: 5 of 18"
    assert describe_progress(shown[-1]) == "Analyzing: 6 of 18, about 6 to 12 min left"


def test_a_case_that_lacked_memory_for_a_file_is_complete_after_a_retry(desk, monkeypatch):
    write_bundle(desk.bundles / "birch/june.tgz", VISITS["birch/june.tgz"]._replace(faults=()))
    with monkeypatch.context() as patch:
        patch.setattr("pveforensics.sources.member_reader.scan_log", lambda *_, **__: bytes(1 << 62))
        desk.run()
    assert "out of memory" in desk.cases()["birch/june.tgz"]["reason"]
    desk.run(retry=True)
    assert desk.cases()["birch/june.tgz"]["status"] == "analyzed"


def test_reading_a_stored_report_reserves_no_memory_for_the_size_limit(desk, monkeypatch):
    monkeypatch.setattr("pveforensics.migration.loading.MOST_BYTES", 1 << 62)
    assert OutputStore(str(desk.output)).read_document(desk.cases()["birch/june.tgz"]["document"]).complete
