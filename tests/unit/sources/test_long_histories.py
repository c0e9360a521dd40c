"""A history that exceeds the limits of a page keeps its newest entries, and is not called damaged."""

import contextlib
import sqlite3
import struct

import pytest

from pveforensics.errors import NO_MEMORY
from pveforensics.sources import member_reader
from pveforensics.sources.documents import long_histories, page
from pveforensics.sources.documents.dumps import last
from pveforensics.sources.members import MadeMember

EPOCH = 1_773_450_000
ENTRIES = {
    "dpkg.log": "2026-03-15 10:00:00 upgrade tool{0}:amd64 1.0 1.1\n",
    "apt/history.log": "\nStart-Date: 2026-03-15  10:00:00\nInstall: tool{0} (1.1)\nEnd-Date: 2026-03-15  10:00:09\n",
    "apt/term.log": "Log started: 2026-03-15  10:00:00\ndpkg: error processing package tool{0} (--configure):\n no\n",
    "tasks.txt": "UPID:alpha:00001234:00005678:69B65700:vzdump:{0}:root@pam: 69B65800 OK\n",
    "sel.txt": " {0} | 03/15/2026 | 10:00:00 | Power Supply #0x51 | Power Supply AC lost | Asserted\n",
}


@pytest.fixture(autouse=True)
def small_pages(monkeypatch):
    monkeypatch.setattr(page, "LONGEST_DOCUMENT", 10_000)
    monkeypatch.setattr(page, "OVERSIZED_DIVISOR", 2)
    monkeypatch.setattr(member_reader, "LONGEST_DOCUMENT", 10_000)


def read(name, data):
    reader = member_reader.MemberReader((), None, ("error",))
    return reader.read(MadeMember(f"alpha/var/log/{name}", data, None, "")).document


@pytest.mark.parametrize("most_lines", [50, 10_000])
@pytest.mark.parametrize("name", ENTRIES)
def test_the_newest_entries_are_cited_with_their_true_lines(monkeypatch, name, most_lines):
    monkeypatch.setattr(page, "MOST_LINES", most_lines)
    text = "".join(map(ENTRIES[name].format, range(100, 778)))
    lines = text.splitlines()
    document = read(name, text.encode())
    (dump,) = document.snapshots
    assert "777" in dump.rows[-1]["text"]
    assert all(lines[int(row["line"]) - 1].strip() == row["text"] for row in dump.rows)
    assert "is_cut" in dump.fields
    assert "its oldest" in document.problems[0]


@pytest.mark.parametrize("name", ENTRIES)
def test_a_long_history_that_fits_is_read_like_a_short_one(monkeypatch, name):
    data = "".join(map(ENTRIES[name].format, range(100, 120))).encode()
    expected = read(name, data)
    monkeypatch.setattr(member_reader, "_LONG_HISTORY", 100)
    assert read(name, data) == expected


@pytest.mark.parametrize("most_lines", [50, 10_000])
@pytest.mark.parametrize("stamp", ["", "2026-03-15 10:00:00 "])
def test_a_task_log_keeps_its_subject_and_its_error(monkeypatch, stamp, most_lines):
    monkeypatch.setattr(page, "MOST_LINES", most_lines)
    lines = [f"{stamp}starting migration of VM 100 to node 'beta' (192.0.2.2)"]
    lines += [f"{stamp}drive-scsi0: transferred {size} MiB of 32.0 GiB" for size in range(3000)]
    lines += [f"{stamp}ERROR: No space left on device", "TASK ERROR: migration aborted"]
    name = "pve/tasks/0/UPID:alpha:00001234:00005678:69B65700:qmigrate:100:root@pam:"
    document = read(name, "\n".join([*lines, ""]).encode())
    (dump,) = document.snapshots
    assert (dump.fields["target"], dump.fields["error"], dump.line) == ("beta", "migration aborted", len(lines))
    assert "No space left" in lines[int(dump.fields["line"]) - 1]
    assert "were not read" in document.problems[0]


def test_a_scanned_text_is_remembered_only_by_its_end_and_its_line_count():
    pieces = [b"%d is a line\nand a ha" % number for number in range(5000)]
    text = long_histories.PassingText()
    assert list(text.watch(pieces)) == pieces
    assert long_histories.last_lines(text.replay()) == long_histories.last_lines(pieces)
    assert pieces[1000] not in text.replay()


def test_wtmp_keeps_its_newest_records():
    records = (struct.pack("<h6x32s4x32s256s8xi40x", 2, b"~", b"reboot", b"6.8", EPOCH + boot) for boot in range(99))
    document = read("wtmp", b"".join(records))
    assert document.snapshots[0].rows[-1]["epoch"] == str(EPOCH + 98)
    assert document.problems == ("limit: the file is too long, so its oldest records were not read",)


def test_wtmpdb_is_read_entirely_or_refused(monkeypatch):
    with contextlib.closing(sqlite3.connect(":memory:")) as database:
        database.execute("CREATE TABLE wtmp(Type, User, Login, Logout, TTY, RemoteHost)")
        logins = [((EPOCH + boot) * 1_000_000,) for boot in range(900)]
        database.executemany("INSERT INTO wtmp VALUES (1, 'reboot', ?, NULL, '~', '6.8')", logins)
        data = database.serialize()
    document = read("wtmp.db", data)
    assert len(document.snapshots[0].rows) == 900
    assert not document.problems
    monkeypatch.setattr(last, "MOST_BYTES", 12_000)
    (problem,) = read("wtmp.db", data).problems
    assert problem.startswith("limit: the database is larger")


def test_a_lack_of_memory_is_a_limit():
    assert member_reader.try_to_read("syslog", lambda: bytes(1 << 62)).skipped.reason == NO_MEMORY
