"""The table that `collect` makes of a journal is read as the journal itself, also if that is damaged."""

import json
import os
import random
from types import SimpleNamespace

import pytest
from fake_node import QUIET, build, df_stub
from journal_files import INDEX, REMOTE, START, entry, needs_remote, random_entries, real, written
from msgspec.structs import replace
from support.command_line import run
from support.recordings.index import recording_path
from support.recordings.unpacking import unpack
from test_masked_logs import with_programs
from test_script import manifest, members

from pveforensics.sources.host_names import JOURNAL_DIRECTORY
from pveforensics.sources.logfiles import log_of_file
from pveforensics.sources.logs import journal
from pveforensics.sources.logs.journal import CLOCK_STEP, scan_journal
from pveforensics.sources.logs.journal.carve import as_words, best_layout

DIRECTORY = f"var/log/journal/{'a' * 32}"
ENTRIES = random_entries(300)
STEPPED = [entry(n, at=START + n * 10**6 - (n > 9) * 3600 * 10**6, mono=(5 + n) * 10**6) for n in range(20)]
WORK = "<root@pam> starting task UPID:alpha:00001301:00006001:69B4C3B6:qmstop:105:root@pam:"
ODD = [entry(0, "qm", WORK, _SYSTEMD_UNIT="cron.service"), entry(1, "a\tb", "\\n\0\r\n" + "long " * 3000)]


def flipped(data, count):
    damaged, draw = bytearray(data), random.Random(7)
    for _ in range(count):
        damaged[draw.randrange(4096, len(data))] ^= 1 << draw.randrange(8)
    return bytes(damaged)


def with_hole(data):
    """A crash leaves the pages empty that had not been written yet."""
    start = data.index(int(random_entries(4000)[2000]["__REALTIME_TIMESTAMP"]).to_bytes(8, "little"))
    return data[:start] + bytes(16384) + data[start + 16384 :]


WRITTEN = {
    **{
        f"packed-{packing}-{compact}": written(ENTRIES, compact=compact, packing=packing)
        for packing in (0, 1, 2, 4)
        for compact in (False, True)
    },
    **{f"headless-{compact}": bytes(272) + written(ENTRIES, compact=compact)[272:] for compact in (False, True)},
    "stepped": written(STEPPED, state=1),
    "odd": written([*ODD, entry(2, message="")]),
    "cut": written(ENTRIES)[:50_001],
    "flipped": flipped(written([entry(n, "kernel", f"line {n}") for n in range(600)], compact=True), 60),
    "bad-field": written(ENTRIES, packing=4).replace(b"\x28\xb5\x2f\xfd", bytes(4), 1),
    "empty": written([]),
    "blank": bytes(8192),
}
REAL = [f"real-{state}-{compact}" for state in ("whole", "hole") for compact in (False, True)]


@pytest.fixture(scope="module")
def exported(tmp_path_factory):
    """Each journal and its table, by name."""
    journals = dict(WRITTEN)
    for compact in (False, True) if REMOTE else ():
        data = real(tmp_path_factory.mktemp("real"), random_entries(4000), compact=compact)[0]
        journals |= {f"real-whole-{compact}": data, f"real-hole-{compact}": with_hole(data)}
    files = {f"{DIRECTORY}/{name}.journal~": data for name, data in journals.items()}
    node = build(tmp_path_factory.mktemp("journals") / "alpha", files=files, stubs=QUIET)
    archived = members(with_programs(node, "xz", "zstd").bundle("alpha.tgz"))
    return {name: (data, archived[f"alpha/{DIRECTORY}/{name}.journal~.tsv"]) for name, data in journals.items()}


def read(data):
    """Return the scan of a journal without the name of its form, and its lines."""
    lines = []
    chunks = [data[start : start + 70_000] for start in range(0, len(data), 70_000)]
    scan = scan_journal("system.journal", chunks, INDEX, sink=SimpleNamespace(text=lambda _, text: lines.append(text)))
    return replace(scan, format=scan.format.partition(" ")[2]), b"\n".join(lines).splitlines()


@pytest.mark.parametrize("name", [*WRITTEN, *(pytest.param(name, marks=needs_remote) for name in REAL)])
def test_a_table_has_the_lines_boots_clock_steps_and_losses_of_its_journal(exported, name):
    binary, table = map(read, exported[name])
    assert table == binary
    assert bool(table[1]) == (name not in ("empty", "blank"))


def test_the_examples_have_a_clock_step_and_losses(exported):
    assert [record.kind for record in read(exported["stepped"][1])[0].records].count(CLOCK_STEP) == 1
    assert all(read(exported[name][1])[0].problems for name in ("cut", "flipped", "bad-field", "headless-True"))


def test_a_cut_table_is_named_and_keeps_its_whole_rows(exported):
    table = exported["packed-0-True"][1][:20_000]
    scan, _ = read(table)
    assert scan.lines == table.count(b"\n")
    assert scan.problems == (f"the file is truncated after {scan.lines} entries",)


def test_only_the_newest_entries_of_an_endless_table_are_read(exported, monkeypatch):
    monkeypatch.setattr(journal, "MOST", 50_000)
    *rows, last = exported["packed-0-True"][1].splitlines(keepends=True)
    scan, _ = read(b"".join([*rows * 9, last]))
    assert scan.problems[0].endswith(f"its oldest {9 * len(rows) - scan.lines:,} entries were not read")


def test_a_damaged_size_does_not_carry_the_next_field_into_the_table(make_node):
    data = bytearray(written([entry(0, "kernel", "short", _CMDLINE="join tulip"), entry(1)]))
    data[data.index(b"MESSAGE=short") - 56] = 250
    node = make_node(files={f"{DIRECTORY}/system.journal": bytes(data)}, stubs=QUIET)
    table = members(node.bundle("alpha.tgz"))[f"alpha/{DIRECTORY}/system.journal.tsv"]
    assert b"short" in table
    assert b"tulip" not in table


def test_a_journal_beyond_the_size_limit_keeps_its_newest_entries(make_node):
    path = f"{DIRECTORY}/system.journal"
    node = make_node(
        files={path: written([entry(n, message=f"{'x' * 300}\tline {n}") for n in range(4000)])}, stubs=QUIET
    )
    files = members(node.bundle("alpha.tgz", "--max-size=1"))
    scan, _ = read(files[f"alpha/{path}.tsv"])
    assert b"line 3999\n" in files[f"alpha/{path}.tsv"]
    assert (0 < scan.lines < 4000, scan.problems) == (True, ())
    assert manifest(files)[f"{path}.tsv"][0] == "cut"


@pytest.mark.parametrize(("options", "stubs"), [(["--max-size=2"], {}), ([], {"df": df_stub({"*": 4096})})])
def test_journals_count_toward_the_limits_with_the_size_of_their_tables(make_node, options, stubs):
    allocated = written([entry(n, message=f"line {n}") for n in range(500)]).ljust(8 << 20, b"\0")
    paths = [f"{DIRECTORY}/{name}.journal" for name in ("system", "system@1", "user-1000")]
    files = members(make_node(files=dict.fromkeys(paths, allocated), stubs=QUIET | stubs).bundle("alpha.tgz", *options))
    assert [manifest(files)[f"{path}.tsv"][0] for path in paths] == ["taken"] * 3
    assert [read(files[f"alpha/{path}.tsv"])[0].lines for path in paths] == [500] * 3


def test_a_table_that_outgrows_the_free_space_is_cut_and_that_limit_is_named(make_node):
    path = f"{DIRECTORY}/system.journal"
    repeated = written([entry(n, message="again " * 2000) for n in range(400)])
    node = make_node(files={path: repeated}, stubs=QUIET | {"df": df_stub({"*": 4096})})
    done = node.collect("-o", "alpha.tgz")
    files = members(node.home / "alpha.tgz")
    assert 1 << 19 < len(files[f"alpha/{path}.tsv"]) <= 1 << 20
    assert manifest(files)[f"{path}.tsv"][0] == "cut"
    assert "the free space limits them to 2 MiB" in done.stderr.decode()
    report = " ".join(run("analyze", "alpha.tgz", "--json", "-", cwd=node.home).stdout.split())
    assert "too little space in `TMPDIR`" in report
    assert "--max-size" not in report


def test_a_log_that_cannot_be_masked_counts_with_its_own_size(make_node):
    paths = [f"{DIRECTORY}/system{name}.journal" for name in ("", "@1")]
    files = members(make_node(files=dict.fromkeys(paths, b"x" * 700_000), stubs=QUIET).bundle("a.tgz", "--max-size=1"))
    assert [manifest(files)[path][0] for path in paths] == ["private", "left out"]


def test_a_secret_that_equals_a_boot_id_leaves_the_table_readable(make_node):
    boot = "5f0c9d41e7a3b2860d1c4f7e9a8b3c2d"
    entries = [entry(n, "app", text, boot=boot) for n, text in enumerate((f"send --token {boot}", f"sent {boot}"))]
    files = members(make_node(files={f"{DIRECTORY}/system.journal": written(entries)}, stubs=QUIET).bundle("a.tgz"))
    _, lines = read(files[f"alpha/{DIRECTORY}/system.journal.tsv"])
    assert [line.rpartition(b": ")[2] for line in lines] == [b"send --token ********", b"sent ********"]


def report_of(bundle):
    """Return the JSON report without what tells the two forms of a journal apart."""
    done = run("analyze", "bundle", "--json", "r.json", "--jobs", "1", "--now", "2027-01-01T00:00Z", cwd=bundle.parent)
    assert done.returncode == 0, done.stderr
    text = (bundle.parent / "r.json").read_text().replace("journal-table", "journal-binary")
    return json.loads(text, object_hook=lambda keys: keys | {"size": 0, "sha256": ""})


def step_clock(path):
    """Set the wall clock of the second half of a journal ahead by 90 seconds."""
    data = bytearray(path.read_bytes())
    found = best_layout(as_words(data), None)
    found.cells[found.entry[len(found.entry) // 2 :] + 3] += 90 * 10**6
    path.write_bytes(data)
    assert CLOCK_STEP in [record.kind for record in read(bytes(data))[0].records]


@pytest.mark.parametrize(("name", "has_step"), [("power-cut-resets-clock", False), ("clock-lost-in-power-cut", True)])
def test_the_tables_of_a_recorded_crash_give_the_same_report(make_node, tmp_path, name, has_step):
    bundle = unpack(recording_path(name), tmp_path / "bundle")
    if has_step:
        step_clock(next(bundle.glob("**/*.journal~")))
    expected = report_of(bundle)
    journals = {f"var/log/journal/{n}/a.journal": path for n, path in enumerate(bundle.glob("**/log/journal/*/*"))}
    assert any(path.name.endswith("~") for path in journals.values())
    node = make_node(files={place: path.read_bytes() for place, path in journals.items()}, stubs=QUIET)
    tables = members(with_programs(node, "zstd").bundle("alpha.tgz"))
    for place, path in journals.items():
        # The path of a file is part of the IDs in a report, so the table takes the name and the time of its journal.
        modified = path.stat().st_mtime_ns
        path.write_bytes(tables[f"alpha/{place}.tsv"])
        os.utime(path, ns=(modified, modified))
    assert report_of(bundle) == expected


def test_the_name_of_a_table_shows_its_log_and_its_machine():
    archived = f"alpha/{DIRECTORY}/system@0006-ab12.journal~.tsv"
    assert log_of_file(archived) == log_of_file(f"alpha/{DIRECTORY}/system.journal.tsv")
    assert JOURNAL_DIRECTORY.search(archived)["machine_id"] == "a" * 32
