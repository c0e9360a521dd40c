"""Reading config.db includes rows in the WAL, loses only the rows of a damaged page, and excludes secrets."""

from __future__ import annotations

import sqlite3

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from pveforensics.sources.documents import config_db
from pveforensics.sources.documents.containers import documents_of_config_db, kind_of_database_part

SCHEMA = (
    "CREATE TABLE tree (inode INTEGER PRIMARY KEY NOT NULL, parent INTEGER NOT NULL, version INTEGER NOT NULL, writer INTEGER NOT NULL, "
    "mtime INTEGER NOT NULL, type INTEGER NOT NULL, name TEXT NOT NULL, data BLOB)"
)
EPOCH = 1_773_450_000


def rows():
    yield (0, 0, 900, 1, EPOCH, 8, "__version__", None)
    for inode, parent, name in ((2, 0, "nodes"), (3, 2, "alpha"), (4, 3, "qemu-server"), (5, 0, "priv"), (6, 0, "ha")):
        yield (inode, parent, inode, 1, EPOCH, 4, name, None)
    yield (7, 5, 7, 1, EPOCH, 8, "shadow.cfg", b"secret")
    yield (8, 3, 8, 1, EPOCH, 8, "pve-ssl.key", b"secret")
    yield (9, 6, 9, 2, EPOCH, 8, "resources.cfg", b"vm: 100\n\tstate started\n")
    for number in range(100, 700):
        yield (
            number,
            4,
            number,
            1,
            EPOCH + number,
            8,
            f"{number}.conf",
            f"name: guest{number}\ncores: 2\nmemory: 512\n# {'x' * 200}\n".encode(),
        )


@pytest.fixture(scope="module")
def database(tmp_path_factory):
    """The database as a crash leaves it: 500 rows in the file, the rest in the WAL only."""
    path = tmp_path_factory.mktemp("db") / "config.db"
    connection = sqlite3.connect(path, isolation_level=None)
    connection.execute("PRAGMA journal_mode=WAL")
    connection.execute("PRAGMA wal_autocheckpoint=0")
    connection.execute(SCHEMA)
    every = list(rows())
    insert = "INSERT INTO tree VALUES (?,?,?,?,?,?,?,?)"
    connection.execute("BEGIN")
    connection.executemany(insert, every[:500])
    connection.execute("COMMIT")
    connection.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    connection.execute("BEGIN")
    connection.executemany(insert, every[500:])
    connection.execute("COMMIT")
    data, wal = path.read_bytes(), path.with_name("config.db-wal").read_bytes()
    connection.close()
    return data, wal


def test_rows_in_the_wal_are_read(database):
    data, wal = database
    alone, whole = config_db.read_config_db(data), config_db.read_config_db(data, wal)
    assert len(alone.files) < len(whole.files) == 601
    assert whole.frames
    assert not whole.problems
    assert whole.head.version == 900


def test_a_transaction_that_was_cut_does_not_count(database):
    data, wal = database
    assert len(config_db.read_config_db(data, wal[:-100]).files) == len(config_db.read_config_db(data).files)
    flipped = wal[:5000] + bytes([wal[5000] ^ 1]) + wal[5001:]
    assert len(config_db.read_config_db(data, flipped).files) == len(config_db.read_config_db(data).files)


def test_secrets_stay_out(database):
    assert b"secret" not in b"".join(each.data for each in config_db.read_config_db(*database).files)


def test_one_overwritten_page_costs_the_rows_on_it(database):
    data, wal = database
    merged, _ = config_db.apply_wal(data, wal)
    for page in range(2, len(merged) // 4096 - 1, 3):
        broken = merged[: page * 4096] + b"\xa5" * 4096 + merged[(page + 1) * 4096 :]
        found = config_db.read_config_db(broken)
        guests = [each for each in found.files if each.name.endswith(".conf")]
        assert len(guests) >= 600 - 20, page
        assert found.problems or len(guests) == 600


def test_half_a_file_gives_its_rows(database):
    merged, _ = config_db.apply_wal(*database)
    half = config_db.read_config_db(merged[: len(merged) // 2])
    assert len(half.files) > 200
    assert half.problems


def test_each_file_becomes_a_document_of_its_own(database):
    documents = documents_of_config_db("alpha/var/lib/pve-cluster/config.db", *database, 1.0)
    kinds = {each.path.rpartition("config.db")[2]: each.kind for each in documents}
    assert kinds[""] == "config.db"
    assert kinds["/ha/resources.cfg"] == "section config"
    assert kinds["/nodes/alpha/qemu-server/650.conf"] == "guest_config"
    rows_of = documents[0].snapshots[0].rows
    assert {"path": "ha/resources.cfg", "version": "9", "writer": "2", "mtime": str(EPOCH), "size": "23"} in rows_of


def test_hostile_names_and_circles(tmp_path):
    connection = sqlite3.connect(tmp_path / "config.db")
    connection.execute(SCHEMA)
    insert = "INSERT INTO tree VALUES (?,?,?,?,?,?,?,?)"
    connection.executemany(
        insert,
        [
            (1, 0, 1, 1, EPOCH, 8, "../../etc/passwd", b"x"),
            (2, 3, 1, 1, EPOCH, 4, "a", None),
            (3, 2, 1, 1, EPOCH, 4, "b", None),
            (4, 3, 1, 1, EPOCH, 8, "c", b"x"),
            (5, 99, 1, 1, EPOCH, 8, "orphan", b"x"),
            (6, 0, 1, 1, EPOCH, 8, "storage.cfg", b"dir: local\n\tpath /x\n"),
        ],
    )
    connection.commit()
    connection.close()
    assert [each.name for each in config_db.read_config_db((tmp_path / "config.db").read_bytes()).files] == [
        "?/orphan",
        "storage.cfg",
    ]


def test_kinds_by_their_beginning(database):
    assert kind_of_database_part(database[0][:65536]) == "config.db"
    assert kind_of_database_part(database[1][:65536]) == "config.db-wal"
    assert kind_of_database_part(b"Mar 14 02:13:07 alpha corosync[1]: x") == ""


@given(data=st.data())
@settings(max_examples=25)
def test_damage_never_raises(database, data):
    content, wal = bytearray(database[0]), bytearray(database[1])
    for blob in (content, wal):
        for _ in range(data.draw(st.integers(0, 3))):
            blob[data.draw(st.integers(0, len(blob) - 1))] ^= 1 << data.draw(st.integers(0, 7))
    size = data.draw(st.integers(0, len(content)))
    config_db.read_config_db(bytes(content[:size]), bytes(wal[: data.draw(st.integers(0, len(wal)))]))


def test_an_intact_database_beyond_the_size_limit_is_not_called_damaged(database, monkeypatch):
    monkeypatch.setattr(config_db, "MOST_BYTES", 65_536)
    found = config_db.read_config_db(database[0][:65_536])
    assert "ha/resources.cfg" in [file.name for file in found.files]
    assert [problem.partition(":")[0] for problem in found.problems] == ["limit"]


def test_the_settings_and_the_newest_files_are_kept_of_too_many_rows(database, monkeypatch):
    monkeypatch.setattr(config_db, "MOST_ROWS", 9)
    found = config_db.read_config_db(*database)
    assert [file.name for file in found.files] == ["ha/resources.cfg", "nodes/alpha/qemu-server/699.conf"]
    assert found.head.version == 900
    assert found.problems[0].startswith("limit: config.db has more than 9 rows")


def test_thousands_of_other_files_reach_no_limit():
    connection = sqlite3.connect(":memory:")
    connection.execute(SCHEMA)
    files = [(inode, f"{inode}.txt") for inode in range(1, 5_101)]
    connection.executemany("INSERT INTO tree VALUES (?, 0, 1, 1, 1, 8, ?, NULL)", files)
    own, *_ = documents_of_config_db("config.db", connection.serialize(), b"", None)
    connection.close()
    assert (own.lines, own.problems) == (len(files), ())


def test_an_oversized_file_does_not_hide_the_others():
    connection = sqlite3.connect(":memory:")
    connection.execute(SCHEMA)
    files = [(1, "a", 5 << 20), (2, "b", 1), (3, "c", 5 << 20)]
    connection.executemany("INSERT INTO tree VALUES (?, 0, 1, 1, 1, 8, ?, zeroblob(?))", files)
    found = config_db.read_config_db(connection.serialize())
    connection.close()
    assert [file.name for file in found.files] == ["b"]
    assert found.problems == ("limit: files in config.db that are larger than 2 MiB were not read",)
