"""The cache either matches the rule files or is not used."""

import hashlib
import os

import msgspec
import pytest
from msgspec.structs import replace

from pveforensics import resources, rulepack
from pveforensics.resources import hash_rule_files
from pveforensics.rulepack import cache, load, load_pack, read_rule_files, rule_folders

PACK = load_pack()
RULE = """
- id: lamp
  kind: lamp_lit
  says: A lamp was lit.
  match: "the green lamp (?P<number>\\\\d+) was lit"
  source: "lamp.c"
  samples:
    - "the green lamp 7 was lit"
"""


@pytest.fixture
def folder(tmp_path, monkeypatch):
    kept = tmp_path / "kept"
    monkeypatch.setattr(cache, "folder", lambda: kept)
    monkeypatch.setattr(resources, "prebuilt_folder", lambda: tmp_path / "not-built")
    return kept


@pytest.fixture
def extra(tmp_path):
    (tmp_path / "pack" / "events").mkdir(parents=True)
    (tmp_path / "pack" / "events" / "lamp.yaml").write_text(RULE)
    return tmp_path / "pack"


@pytest.fixture
def instant_parser(monkeypatch):
    """Replace the parsing of the shipped files by its result, for the tests that are only about the cache."""
    monkeypatch.setattr(rulepack, "_FULL_PACK", replace(rulepack._FULL_PACK, parse=lambda *_: PACK))


def only_from_files(monkeypatch):
    monkeypatch.setattr(load, "load_signatures", lambda _: pytest.fail("read from the files"))


def test_the_kept_pack_is_the_pack(folder, monkeypatch):
    first = load_pack()
    only_from_files(monkeypatch)
    kept = load_pack()
    assert kept == first
    assert repr(kept) == repr(first)  # to a value, an enumeration's member equals its text
    assert len([path for path in folder.iterdir() if path.name.startswith("rules-")]) == 1


def test_a_pack_without_examples_differs_in_nothing_else(folder, monkeypatch):
    whole, first = load_pack(), load_pack(examples=False)
    only_from_files(monkeypatch)
    assert load_pack(examples=False) == first
    assert load_pack() == whole
    assert any(each.samples for each in whole.signatures)
    assert any(each.examples for each in whole.rules)
    assert first.signatures == tuple(replace(each, samples=(), not_samples=()) for each in whole.signatures)
    assert first.rules == tuple(replace(each, examples=()) for each in whole.rules)
    assert first.procedures == tuple(replace(each, examples=()) for each in whole.procedures)
    assert first.benign == tuple(replace(each, examples=()) for each in whole.benign)
    assert first._replace(benign=whole.benign, procedures=whole.procedures)[2:] == whole[2:]
    assert len(list(folder.iterdir())) == 2


@pytest.mark.usefixtures("folder")
def test_a_changed_file_is_seen(extra):
    assert "A lamp was lit." in {each.says for each in load_pack([str(extra)]).signatures}
    (extra / "events" / "lamp.yaml").write_text(RULE.replace("A lamp was lit.", "A lamp shone."))
    assert "A lamp shone." in {each.says for each in load_pack([str(extra)]).signatures}


@pytest.mark.parametrize(
    "damage", [lambda _: b"", lambda data: data[:-9], lambda data: data[:40] + bytes(4) + data[44:]]
)
@pytest.mark.usefixtures("instant_parser")
def test_a_damaged_entry_is_passed_over(folder, damage):
    first = load_pack()
    (entry,) = folder.iterdir()
    entry.write_bytes(damage(entry.read_bytes()))
    assert load_pack() == first


@pytest.mark.usefixtures("folder", "instant_parser")
@pytest.mark.parametrize("entry", [(), (1, 2, 3), "text", ((), (), (), ()), ((1,), (), (), (), "")])
def test_an_entry_of_another_shape_is_passed_over(entry, monkeypatch):
    monkeypatch.setattr(cache, "load_cached", lambda *_: msgspec.msgpack.encode(entry))
    assert load_pack() == PACK


@pytest.mark.skipif(not hasattr(os, "geteuid"), reason="POSIX only")
@pytest.mark.parametrize("mode", [0o770, 0o707, 0o777])
def test_a_directory_writable_by_others_is_neither_read_nor_written(folder, mode):
    cache.save_cached("x", "key", b"ours")
    assert cache.load_cached("x", "key") == b"ours"
    folder.chmod(mode)
    assert cache.load_cached("x", "key") is None
    cache.save_cached("x", "other", b"new")
    assert len(list(folder.iterdir())) == 1
    folder.chmod(0o700)
    assert cache.load_cached("x", "key") == b"ours"


@pytest.mark.skipif(not hasattr(os, "geteuid"), reason="POSIX only")
def test_files_owned_by_another_user_or_reached_through_a_link_are_not_read(folder, tmp_path, monkeypatch):
    cache.save_cached("x", "key", b"ours")
    (entry,) = folder.iterdir()
    entry.rename(tmp_path / "elsewhere")
    entry.symlink_to(tmp_path / "elsewhere")
    assert cache.load_cached("x", "key") is None
    entry.unlink()
    (tmp_path / "elsewhere").rename(entry)
    assert cache.load_cached("x", "key") == b"ours"
    monkeypatch.setattr(os, "geteuid", lambda: folder.stat().st_uid + 1)
    assert cache.load_cached("x", "key") is None


@pytest.mark.usefixtures("folder")
def test_an_entry_belongs_to_its_key():
    cache.save_cached("x", "one", b"1")
    cache.save_cached("x", "two", b"2")
    one, two = (cache._path("x", key) for key in ("one", "two"))
    two.unlink()
    one.rename(two)
    assert cache.load_cached("x", "two") is None


def test_the_files_are_read_where_nothing_is_kept(folder):
    folder.write_text("a file where the folder should be")
    assert load_pack() == read_rule_files(rule_folders(()), load_pack().sha256)


def test_the_hash_covers_the_names_and_contents_of_the_yaml_files_in_the_order_of_their_parts(tmp_path):
    names = ["a/b.yaml", "a/c/d.yaml", "a-b.yaml", "a.yaml"]
    for name in (*names, "a/notes.txt"):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(name.upper())
    content = "".join(f"{name}\0{name.upper()}\0" for name in names)
    assert hash_rule_files([tmp_path]) == hashlib.sha256(content.encode()).hexdigest()
