"""Binary journals: what they hold is read whole, from every layout, and never more than they hold."""

import random

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from journal_files import BOOT, INDEX, NEXT_BOOT, START, entry, export, needs_remote, random_entries, real, written
from support.bundles.query_outputs import query_output

from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack
from pveforensics.sources.logs.journal import scan_journal
from pveforensics.sources.logs.journal.buffer import JournalBuffer
from pveforensics.sources.logs.scan import make_matcher, scan_log
from pveforensics.sources.logs.scan.plain_matcher import PlainMatcher
from pveforensics.sources.members import MadeMember
from pveforensics.sources.saved_text.member import restore_member
from pveforensics.timebase import SECOND

MATCHER = make_matcher(INDEX)


def scan(data, path="var/log/journal/m/system.journal", **more):
    return scan_journal(path, [data], INDEX, matcher=MATCHER, **more)


def scan_export(entries):
    """Return the entries as a `journalctl -o export` stream."""
    return scan_log("x", restore_member(MadeMember("x", export(entries), None, "")).chunks(), INDEX)


def told(scans):
    """Return the content of records without their times, which each file format may express differently."""
    return [
        (r.kind, dict(r.fields), r.host, r.program, r.pid, r.uptime_us, r.count)
        for each in scans
        for r in each.records
        if r.kind != "boot_separator"
    ]


@needs_remote
@pytest.mark.parametrize("compact", [False, True])
@pytest.mark.parametrize("keyed", [False, True])
def test_a_real_journal_says_what_the_stream_says_that_it_was_made_of(tmp_path, compact, keyed):
    entries = random_entries(3000)
    scans = [scan(data) for data in real(tmp_path, entries, compact=compact, keyed=keyed)]
    stream = scan_export(entries)
    assert ("compact" in scans[0].format, "keyed" in scans[0].format) == (compact, keyed)
    assert sum(each.lines for each in scans) == 3000
    assert told(scans) == told([stream])
    assert {host for each in scans for host in each.hosts} == set(stream.hosts)
    assert scans[0].programs == stream.programs
    assert all(each.whole and not each.problems for each in scans)
    assert [(r.boot, r.fields) for r in scans[-1].records if r.kind == "boot_separator"] == [
        (1, {"boot_id": NEXT_BOOT})
    ]


@pytest.mark.parametrize("compact", [False, True])
@pytest.mark.parametrize("packing", [0, 1, 2, 4])
def test_packed_fields_are_searched(compact, packing):
    entries = random_entries(400)
    made = scan(written(entries, compact=compact, packing=packing))
    assert told([made]) == told([scan_export(entries)])
    assert any(len(r.text) > 700 for r in made.records if r.kind == "crit")
    assert not made.problems


def test_every_engine_finds_the_same():
    data = written(random_entries(600, odd=0.3), packing=4)
    plain = PlainMatcher([*(text.encode() for text in INDEX.texts), b"UPID:", b" begin"])
    assert told([scan_journal("x", [data], INDEX, matcher=plain)]) == told([scan(data)])


def test_a_line_has_the_senders_time():
    made = scan(
        written([entry(0), entry(1, "corosync", "[QUORUM] This node is within the non-primary component"), entry(2)])
    )
    (record,) = made.records
    assert record.stamp.epoch_us == START + SECOND - 150
    assert (record.line, record.text[slice(*record.match)]) == (
        2,
        "[QUORUM] This node is within the non-primary component",
    )
    assert record.text.startswith("2026-03-14T01:00:00.999850+0000 alpha corosync[1201]: ")
    assert [len(record.before), len(record.after)] == [1, 1]


@pytest.mark.parametrize("sent", [str(START), str(START - 90_000 * SECOND), "0", "9" * 17, "soon"])
@pytest.mark.parametrize("other", [{}, {"host": "beta"}, {"boot": NEXT_BOOT}])
def test_lines_that_are_formatted_in_bulk_equal_those_of_an_export(sent, other):
    message = "[TOTEM ] Token has not been received in 77 ms"
    entries = [entry(0), entry(1, "corosync", message, _SOURCE_REALTIME_TIMESTAMP=sent, **other), entry(2, **other)]
    made, exported = scan(written(entries)), scan_export(entries)
    assert [record.text for record in made.records] == [record.text for record in exported.records]
    assert "token" in [record.kind for record in made.records]


def test_a_message_is_recognized_without_its_program_name():
    bare = {
        "__REALTIME_TIMESTAMP": str(START),
        "_BOOT_ID": BOOT,
        "MESSAGE": "[TOTEM ] Token has not been received in 77 ms",
    }
    assert [record.kind for record in scan_export([bare]).records] == ["token"]


def test_a_kernel_line_has_the_time_at_which_the_kernel_wrote_it():
    late = entry(0, "kernel", "eno1: Link up", mono=60 * SECOND, _SOURCE_MONOTONIC_TIMESTAMP=str(2 * SECOND))
    (record,) = scan(written([late, entry(1)])).records
    assert (record.stamp.epoch_us, record.uptime_us) == (START - 58 * SECOND, 2 * SECOND)


def test_coverage_ends_with_a_boot_and_with_a_hole():
    entries = [entry(k) for k in (0, 60, 5000, 5060)] + [
        entry(k, boot=NEXT_BOOT, mono=k * SECOND) for k in (5070, 5080)
    ]
    made = scan(written(entries))
    spans = [
        (
            (r.first.epoch_us - START + 150) // SECOND,
            (r.last.epoch_us - START + 150) // SECOND,
            r.first_line,
            r.last_line,
            r.boot,
        )
        for r in made.runs
    ]
    assert spans == [(0, 60, 1, 2, 0), (5000, 5060, 3, 4, 0), (5070, 5080, 5, 6, 1)]


def test_concurrent_machines_are_not_boots_of_each_other():
    entries = [entry(k, host="alpha" if k % 2 else "beta", boot=BOOT if k % 2 else NEXT_BOOT) for k in range(20)]
    made = scan(written(entries))
    assert made.hosts == {"alpha": 10, "beta": 10}
    assert (len(made.runs), [r.kind for r in made.records]) == (1, [])


def test_each_machine_in_a_shared_journal_has_its_own_boots():
    later = [
        entry(k, "kernel", "eno1: Link up", host="alpha" if k % 2 else "beta", boot="a" * 32 if k % 2 else NEXT_BOOT)
        for k in (4, 5)
    ]
    entries = [entry(0), entry(1, host="beta"), entry(2), entry(3, host="beta", boot=BOOT), *later]
    assert [(r.kind, r.host, r.boot_id) for r in scan(written(entries)).records] == [
        ("boot_separator", "beta", NEXT_BOOT),
        ("nic", "beta", NEXT_BOOT),
        ("boot_separator", "alpha", "a" * 32),
        ("nic", "alpha", "a" * 32),
    ]


@pytest.mark.parametrize("seconds", [-40, 120])
def test_a_clock_step_is_detected_with_the_other_clock(seconds):
    entries = [entry(k) for k in range(10)] + [
        entry(k, at=START + (k + seconds) * SECOND, mono=(k + 5) * SECOND) for k in range(10, 20)
    ]
    (record,) = scan(written(entries)).records
    assert (record.kind, record.line, record.fields) == ("journal_clock_step", 11, {"seconds": f"{seconds:.6f}"})


def test_clock_steps_beyond_the_limit_are_counted():
    entries = [entry(k, at=START + (k + k // 3 * 60) * SECOND, mono=(k + 5) * SECOND) for k in range(3 * 211)]
    made = scan(written(entries))
    assert len(made.records) == 200
    assert made.problems == ("limit: only the newest 200 of 210 clock steps were examined",)


@pytest.mark.parametrize("word", [3, 4])
@pytest.mark.parametrize("place", [0, 7, 19])
def test_a_damaged_time_neither_steps_nor_stretches_coverage(word, place):
    data = bytearray(written([entry(k) for k in range(20)]))
    at = [k for k in range(0, len(data), 8) if data[k : k + 16] == b"\3" + bytes(7) + data[k + 8 : k + 9] + bytes(7)][
        place
    ] + 8 * word
    data[at : at + 8] = (int.from_bytes(data[at : at + 8], "little") ^ (1 << 49)).to_bytes(8, "little")
    made = scan(bytes(data))
    assert not made.records
    (run,) = made.runs
    assert (run.first.epoch_us, run.last.epoch_us) == (START - 150, START + 19 * SECOND - 150)


@needs_remote
@pytest.mark.parametrize("compact", [False, True])
def test_a_damaged_journal_loses_only_the_damaged_entries(tmp_path, compact):
    entries = random_entries(8000)
    data = bytearray(real(tmp_path, entries, compact=compact)[0])
    whole = scan(bytes(data))
    draw = random.Random(7)
    for _ in range(200):
        data[draw.randrange(4096, len(data))] ^= 1 << draw.randrange(8)
    flipped = scan(bytes(data))
    assert flipped.lines >= 0.99 * whole.lines
    assert len(flipped.records) >= 0.98 * len(whole.records)
    assert flipped.runs[0].first.epoch_us == whole.runs[0].first.epoch_us
    assert flipped.runs[-1].last.epoch_us <= whole.runs[-1].last.epoch_us


@needs_remote
@pytest.mark.parametrize("compact", [False, True])
def test_half_a_journal_gives_all_entries_before_the_cut(tmp_path, compact):
    entries = random_entries(6000)
    data = real(tmp_path, entries, compact=compact)[0]
    cut = data.index(int(entries[3000]["__REALTIME_TIMESTAMP"]).to_bytes(8, "little"))
    whole, half = scan(data), scan(data[:cut])
    assert half.lines == 3000
    assert any(problem.startswith("the file is truncated") for problem in half.problems)
    assert told([half]) == told([whole])[: len(half.records)]


@pytest.mark.parametrize("compact", [False, True])
@pytest.mark.parametrize("lost", [8, 208, 272])
def test_a_journal_without_its_head_is_known_by_its_entries(compact, lost):
    entries = random_entries(300)
    data = written(entries, compact=compact)
    made = scan(bytes(lost) + data[lost:])
    assert told([made]) == told([scan(data)])
    assert "header is damaged" in made.problems[0]


def test_a_storm_is_counted_by_the_minute():
    entries = [entry(k, at=START + k * SECOND + 500, message=f"status update time ({k}.5 seconds)") for k in range(150)]
    made = scan(written(entries))
    assert [(r.count, r.line, r.fields["seconds"]) for r in made.records] == [
        (60, 1, "0.5"),
        (60, 61, "60.5"),
        (30, 121, "120.5"),
    ]
    assert told([made]) == told([scan_export(entries)])
    assert [r.text for r in made.records if "status update" not in r.text] == []


def test_only_the_newest_entries_of_an_endless_journal_are_read(monkeypatch):
    data = written(random_entries(100))
    whole = scan(data)
    monkeypatch.setattr("pveforensics.sources.logs.journal.MOST", 7500)
    made = scan(data)
    (problem,) = made.problems
    assert problem.endswith(f"its oldest {whole.lines - made.lines} entries were not read")
    assert made.runs[-1].newest_text == whole.runs[-1].newest_text


def test_the_beginning_of_a_large_journal_remains_without_temporary_space(monkeypatch, tmp_path):
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path / "missing"))
    buffer = JournalBuffer([b"ab", b"cd", b"ef"], 3)
    assert (buffer.data, buffer.size) == (b"abcd", 6)


def test_the_file_state_is_reported_but_proves_nothing():
    data = written([entry(0)], state=1, compatible=1, packing=1, compact=True)
    made = scan(data, "system@000660da4641b4ff-4043d05a050c95d6.journal~")
    assert (made.format, made.records, made.problems) == ("journal-binary xz keyed compact sealed open", (), ())


def test_a_user_journal_is_not_a_complete_log():
    data = written(random_entries(300, odd=1.0))
    assert scan(data).whole
    assert not scan(data, "var/log/journal/m/user-1000.journal").whole


@pytest.mark.parametrize(
    ("packing", "body"),
    [
        (2, (1 << 40).to_bytes(8, "little") + b"x" * 60),
        (2, b"\1"),
        (4, b"\x28\xb5\x2f\xfd" + b"\xff" * 20),
        (1, b"\xfd7zXZ"),
    ],
)
def test_impossible_sizes_cost_their_field_only(packing, body, monkeypatch):
    monkeypatch.setitem(__import__("journal_files").PACK, packing, lambda _: body)
    made = scan(written([entry(0, "corosync", "x" * 500), entry(1)], packing=packing))
    assert made.lines == 2
    assert made.problems == ("1 compressed fields are damaged or too large and were not searched",)


@settings(max_examples=60)
@given(st.integers(0, 1 << 30), st.integers(0, 400), st.sampled_from([0, 1, 2, 4]), st.booleans(), st.booleans())
def test_no_damage_raises(seed, flips, packing, compact, shuffle):
    draw = random.Random(seed)
    data = bytearray(written(random_entries(40, seed % 5, odd=0.5), packing=packing, compact=compact))
    for _ in range(flips):
        data[draw.randrange(len(data))] = draw.choice((0, 1, 3, 255, draw.randrange(256)))
    if shuffle:
        at, to = sorted(draw.randrange(0, len(data), 8) for _ in range(2))
        data[at:at] = data[to : to + draw.randrange(4096)]
    made = scan(bytes(data[: draw.randrange(len(data) + 1)]))
    assert made.lines <= 200
    assert all(r.line <= made.lines for r in made.records)


@settings(max_examples=60)
@given(st.binary(max_size=3000))
def test_no_bytes_raise(data):
    assert scan(b"LPKSHHRH" + data).lines <= len(data)
    assert scan(data).lines <= len(data)


@pytest.mark.parametrize(
    ("unit", "shell_unit", "origins"),
    [
        ("cron.service", "session-1.scope", [("", "cron.service")]),
        ("session-1.scope", "session-1.scope", [("kim", "session-1.scope")]),
        ("session-2.scope", "session-1.scope", []),
        ("pvescheduler.service", "session-1.scope", []),
    ],
)
def test_the_unit_of_a_tool_shows_a_script_or_the_account_of_a_root_shell(unit, shell_unit, origins):
    shell = "     kim : TTY=pts/0 ; PWD=/home/kim ; USER=root ; COMMAND=/bin/bash"
    task = "<root@pam> starting task UPID:alpha:00001000:00002000:69B4B312:qmstart:100:root@pam:"
    entries = [entry(0, "sudo", shell, _SYSTEMD_UNIT=shell_unit), entry(1, "qm", task, _SYSTEMD_UNIT=unit)]
    records = [record for record in scan(written(entries)).records if record.kind == "journal_origin"]
    assert [(record.fields["user"], record.fields["unit"]) for record in records] == origins


@pytest.mark.parametrize(
    ("unit", "actor"),
    [
        ("session-1.scope", "kim"),
        ("watch.service", "a scheduled job"),
        ("cron.service", "a cron job"),
        ("night.service", "a systemd timer"),
        ("session-2.scope", "root@pam"),
    ],
)
def test_the_origin_of_a_tool_names_the_actor_of_its_task(tmp_path, unit, actor):
    shell = "     kim : TTY=pts/0 ; PWD=/home/kim ; USER=root ; COMMAND=/bin/bash"
    upid = f"UPID:alpha:00001000:00002000:{START // SECOND + 100:08X}:qmstart:100:root@pam:"
    entries = [
        entry(0, "sudo", shell, _SYSTEMD_UNIT="session-1.scope"),
        entry(100, "qm", f"<root@pam> starting task {upid}", _SYSTEMD_UNIT=unit),
        entry(102, "qm", f"<root@pam> end task {upid} OK", _SYSTEMD_UNIT=unit),
    ]
    (tmp_path / "system.journal").write_bytes(written(entries))
    listing = query_output("alpha", "changed_files", [{"changed": 1, "path": "/etc/systemd/system/night.timer"}])
    (tmp_path / "changed-files.txt").write_text(listing)
    case = analyze([str(tmp_path)], load_pack(examples=False))
    assert [action.actor for action in case.history.actions] == [actor]
