"""When a node was up and who was there: lists of boots, `last`, wtmp and wtmpdb."""

from __future__ import annotations

import json
import sqlite3
import struct

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from test_dumps import only, read

from pveforensics.sources.documents import read_document
from pveforensics.timebase import SECOND

BOOTS = """\
 -1 5f0d3c9e8b1a4f7e9c2d6b8a1e4f7c3d Fri 2026-03-13 08:00:01 CET—Sat 2026-03-14 02:13:58 CET
  0 0a1b2c3d4e5f60718293a4b5c6d7e8f9 Sat 2026-03-14 02:16:40 CET—Sat 2026-03-14 09:00:00 CET
"""

LAST = """\
root     pts/0        192.0.2.50       Sat Mar 14 09:01   still logged in
reboot   system boot  6.8.12-9-pve     Sat Mar 14 02:16   still running
root     pts/1        192.0.2.50       Fri Mar 13 22:10 - crash  (04:06)
runlevel (to lvl 5)   6.8.12-9-pve     Fri Mar 13 08:00 - 02:16  (18:16)
reboot   system boot  6.8.12-9-pve     Fri Mar 13 07:59   still running
shutdown system down  6.8.12-9-pve     Wed Dec 31 23:59 - 07:59 (71+08:00)

wtmp begins Wed Dec 31 23:50:00 2025
"""


def test_list_boots_of_both_layouts() -> None:
    dump = only(BOOTS)
    assert [(row["index"], row["first"], row["last"]) for row in dump.rows] == [
        ("-1", "2026-03-13 08:00:01 CET", "2026-03-14 02:13:58 CET"),
        ("0", "2026-03-14 02:16:40 CET", "2026-03-14 09:00:00 CET"),
    ]
    newer = "IDX BOOT ID                          FIRST ENTRY                 LAST ENTRY\n" + BOOTS.replace("—", " ")
    assert [row["last"] for row in only(newer).rows] == [row["last"] for row in dump.rows]


def test_last_takes_its_year_from_the_trailer_and_over_new_year() -> None:
    rows = only(LAST).rows
    assert [(row["what"], row["start"], row["end_word"]) for row in rows] == [
        ("user", "2026-03-14 09:01:00", "still"),
        ("reboot", "2026-03-14 02:16:00", "still"),
        ("user", "2026-03-13 22:10:00", "crash"),
        ("runlevel", "2026-03-13 08:00:00", ""),
        ("reboot", "2026-03-13 07:59:00", "still"),
        ("shutdown", "2025-12-31 23:59:00", ""),
    ]


def test_last_without_a_year_invents_none() -> None:
    text = LAST[: LAST.index("wtmp begins")]
    assert {row["start"] for row in only(text).rows} == {""}
    assert only(text).rows[1]["written"] == "Sat Mar 14 02:16"


def test_last_with_full_times_and_iso() -> None:
    full = "reboot   system boot  6.8.12-9-pve     Sat Mar 14 02:16:40 2026   still running\n"
    full += "reboot   system boot  6.8.12-9-pve     Fri Mar 13 08:00:01 2026 - Sat Mar 14 02:13:00 2026  (18:12)\n"
    assert [row["start"] for row in only(full).rows] == ["2026-03-14 02:16:40", "2026-03-13 08:00:01"]
    iso = "reboot   system boot  6.8.12-9-pve     2026-03-14T02:16:40+01:00   still running\n"
    iso += "root     pts/1        192.0.2.50       2026-03-13T22:10:00+01:00 - crash                      (04:06)\n"
    assert [(row["start"], row["end"]) for row in only(iso).rows] == [
        ("2026-03-14 02:16:40 +01:00", ""),
        ("2026-03-13 22:10:00 +01:00", "crash"),
    ]


def record(size: int, kind: int, user: bytes, line: bytes, epoch: int) -> bytes:
    body = bytearray(size)
    struct.pack_into("<hxxi", body, 0, kind, 1)
    body[8 : 8 + len(line)] = line
    body[44 : 44 + len(user)] = user
    if size == 384:
        struct.pack_into("<I", body, 340, epoch)
    else:
        struct.pack_into("<q", body, 344, epoch)
    return bytes(body)


@pytest.mark.parametrize("size", [384, 400])
def test_wtmp_of_both_machines(size: int) -> None:
    entries = [
        (2, b"reboot", b"~"),
        (1, b"runlevel", b"~"),
        (7, b"root", b"pts/0"),
        (1, b"shutdown", b"~"),
        (2, b"reboot", b"~"),
    ]
    data = b"".join(record(size, kind, user, line, 1773385200 + 60 * k) for k, (kind, user, line) in enumerate(entries))
    document = read(data, "alpha/var/log/wtmp")
    rows = document.snapshots[0].rows
    assert [row["user"] for row in rows] == ["reboot", "runlevel", "root", "shutdown", "reboot"]
    assert (rows[0]["epoch"], rows[0]["start"]) == ("1773385200", "2026-03-13T07:00:00Z")
    cut = read(data[:-20], "alpha/var/log/wtmp")
    assert len(cut.snapshots[0].rows) == 4
    assert "truncated" in cut.problems[0]


def test_wtmpdb_shows_a_crash_as_a_boot_without_logout() -> None:
    connection = sqlite3.connect(":memory:")
    connection.execute(
        "CREATE TABLE wtmp(ID INTEGER PRIMARY KEY, Type INTEGER, User TEXT, Login INTEGER, Logout INTEGER, TTY TEXT, RemoteHost TEXT, Service TEXT)"
    )
    base = 1773385200 * SECOND
    rows = [
        (1, "reboot", base, base + 3600 * SECOND),
        (1, "reboot", base + 7200 * SECOND, None),
        (1, "reboot", base + 9000 * SECOND, None),
    ]
    for kind, user, login, logout in rows:
        connection.execute(
            "INSERT INTO wtmp(Type, User, Login, Logout, TTY, RemoteHost) VALUES (?, ?, ?, ?, '~', '6.14.8-2-pve')",
            (kind, user, login, logout),
        )
    connection.commit()
    data = connection.serialize()
    connection.close()
    assert [row["end_word"] for row in only(data, "alpha/var/lib/wtmpdb/wtmp.db").rows] == ["down", "crash", "still"]
    broken = read_document("alpha/wtmp.db", data[:5000], None)
    assert broken is None or not broken.snapshots or broken.snapshots[0].rows


WTMPDB = """\
reboot   system boot  6.14.11-3-pve    Thu Jan  1 00:04 - still running
reboot   system boot  6.14.11-3-pve    Tue Dec 30 03:44 - 23:58 (1+20:14)
shutdown system down  6.14.11-3-pve    Wed Dec 31 23:58 - 00:04 (00:06)
reboot   system boot  6.14.8-2-pve     Sun Dec 28 18:02 - crash

/var/lib/wtmpdb/wtmp.db begins Sun Dec 28 18:02:11 2025
"""


def test_wtmpdb_prints_a_shutdown_below_the_boot_that_it_ended() -> None:
    starts = ["2026-01-01 00:04:00", "2025-12-30 03:44:00", "2025-12-31 23:58:00", "2025-12-28 18:02:00"]
    assert [row["start"] for row in only(WTMPDB.encode()).rows] == starts


def test_json_of_wtmpdb_and_the_text_of_utmpdump_say_the_same() -> None:
    boot = {
        "user": "reboot",
        "tty": "system boot",
        "hostname": "6.14.8-2-pve",
        "login": "Sun Dec 28 18:02:11 2025",
        "logout": "crash ",
    }
    (row,) = only(json.dumps({"entries": [boot], "start": boot["login"]}, indent=3).encode()).rows
    assert (row["what"], row["start"], row["end_word"], row["kernel"]) == (
        "reboot",
        "2025-12-28 18:02:11",
        "crash",
        "6.14.8-2-pve",
    )
    line = "[2] [00000] [~~  ] [reboot  ] [~           ] [6.8.12-9-pve        ] [0.0.0.0        ] [2025-12-28T17:02:11,000000+00:00]\n"
    (row,) = only(line.encode()).rows
    assert (row["what"], row["start"]) == ("reboot", "2025-12-28T17:02:11Z")


@settings(max_examples=50)
@given(st.integers(0, 1200), st.lists(st.tuples(st.integers(0, 3000), st.integers(0, 255)), max_size=8))
def test_no_damage_to_wtmp_raises(length: int, flips: list[tuple[int, int]]) -> None:
    data = bytearray((record(384, 2, b"reboot", b"~", 1773385200) * 3)[:length])
    for place, value in flips:
        if data:
            data[place % len(data)] = value
    read_document("alpha/var/log/wtmp", bytes(data), None)
