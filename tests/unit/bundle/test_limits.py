import gzip
import lzma
import os

import pytest
from composed import LOG, take, take_bytes, tar_of, write_tree, zip_of

from pveforensics.bundle.inputs import open_bundles
from pveforensics.bundle.limits import Limits
from pveforensics.bundle.unpack import ReadingRecord

MIB = 1 << 20


def test_members(tmp_path):
    tree = {f"log{i:02}": b"x\n" for i in range(20)}
    for data in (tar_of(tree), zip_of(tree)):
        taken = take_bytes(tmp_path, data, limits=Limits(members=5))
        assert len(taken.files) == 5
        assert taken.reason("bundle.bin").endswith("task logs and other small files were not read (15 in total)")
        assert taken.damage == ["bundle.bin"]
    taken = take(write_tree(tmp_path / "folder", tree), limits=Limits(members=5))
    assert len(taken.files) == 5
    assert taken.damage == ["folder"]


def test_logs_go_before_small_files(tmp_path):
    tasks = {f"a/var/log/pve/tasks/0/t{i:02}": b"TASK OK\n" for i in range(20)}
    line = b"Mar 14 02:13:07 beta corosync[15]: started\n"
    wanted = {"b/etc/hostname": b"beta\n", "b/saved.txt": line, "b/old.gz": gzip.compress(line)}
    taken = take_bytes(tmp_path, tar_of(tasks | wanted), limits=Limits(members=5))
    assert wanted.keys() <= taken.files.keys()
    taken = take_bytes(tmp_path, tar_of(tasks | wanted), limits=Limits(members=5, entries=10))
    assert len(taken.files) == 5
    assert taken.damage


def test_remarks_do_not_crowd_out_damage():
    record = ReadingRecord(Limits(notes=2))
    for number in range(5):
        record.note(f"link{number}", "note: this is a hard link", damage=False)
    record.note("syslog", "cut off")
    assert record.not_read[-1].path == "syslog"


@pytest.mark.parametrize(("size", "word"), [(3 * MIB, "grew"), (MIB + 5, "shrank")])
def test_a_file_that_changes_is_read_to_its_first_size_and_reported(tmp_path, size, word):
    log = tmp_path / "syslog"
    log.write_bytes(b"x\n" * MIB)
    with open_bundles([str(log)]) as bundle:
        for member in bundle.members():
            os.truncate(log, size)
            assert member.size == min(size, 2 * MIB)
        assert [(word in each.reason, each.damage) for each in bundle.not_read] == [(True, True)]


def test_bytes_of_a_member_whose_size_is_not_stated(tmp_path):
    taken = take_bytes(tmp_path, tar_of({"a": gzip.compress(b"a" * 5000), "b": b"b\n"}), limits=Limits(member=1000))
    assert taken.files == {"a": b"a" * 1000, "b": b"b\n"}
    assert taken.reason("a") == "limit: the file is larger than 1000 bytes, so the rest was not read"
    assert take_bytes(tmp_path, b"a" * 1000, limits=Limits(member=1000)).not_read == ()


@pytest.mark.parametrize("pack", [tar_of, zip_of])
def test_a_member_that_states_too_many_bytes_is_refused(tmp_path, pack):
    taken = take_bytes(tmp_path, pack({"a": b"a" * 3 * MIB, "b": b"b\n"}), limits=Limits(member=MIB))
    assert (taken.files, taken.damage) == ({"b": b"b\n"}, ["a"])
    assert taken.reason("a").startswith("limit: the file is larger than 1 MiB, so it was not read")


@pytest.mark.parametrize("given", ["", "disk.raw"])
def test_a_huge_file_is_neither_read_nor_hashed(tmp_path, given):
    with (tmp_path / "disk.raw").open("wb") as file:
        file.truncate(9 << 30)
    read = []
    with open_bundles([str(tmp_path / given)], show_bytes=lambda done, _: read.append(done)) as bundle:
        assert list(bundle.members()) == []
        assert [(each.path, each.damage) for each in bundle.not_read] == [("disk.raw", True)]
        assert (bundle.infos[0].size, bundle.infos[0].sha256 == "") == (9 << 30, bool(given))
    assert max(read) <= MIB


def test_bytes_in_total(tmp_path):
    tree = {f"{i}.gz": gzip.compress(bytes(range(256)) * 400) for i in range(20)}
    for name, data in (("tar", tar_of(tree)), ("zip", zip_of(tree))):
        taken = take_bytes(tmp_path, data, name, limits=Limits(total=500_000))
        assert sum(map(len, taken.files.values())) <= 500_000
        assert "in total" in taken.reason(name)
        assert taken.damage


def test_ratio(tmp_path):
    zeros = lzma.compress(bytes(30 * MIB))
    taken = take_bytes(tmp_path, tar_of({"lastlog.xz": zeros, "b": b"b\n"}), limits=Limits(ratio_from=MIB))
    assert MIB <= len(taken.files["lastlog.xz"]) < 30 * MIB
    assert "2,000:1" in taken.reason("lastlog.xz")
    assert taken.files["b"] == b"b\n"
    assert take_bytes(tmp_path, zeros, "lastlog.xz").not_read == ()


def test_ratio_counts_through_all_compressions(tmp_path):
    bomb = gzip.compress(gzip.compress(bytes(30 * MIB)))
    taken = take_bytes(tmp_path, bomb, "bomb.gz", limits=Limits(ratio_from=MIB))
    assert "2,000:1" in taken.reason("bomb.gz")


def test_depth(tmp_path):
    data = tar_of({"syslog": LOG})
    for _ in range(7):
        data = tar_of({"a.tar": data, "beside": b"x\n"})
    taken = take_bytes(tmp_path, data, "a.tar")
    assert "a.tar/a.tar/a.tar/a.tar/beside" in taken.files
    assert len(taken.files) == 5
    assert taken.damage == ["a.tar/a.tar/a.tar/a.tar/a.tar"]
    assert "5 levels deep" in taken.not_read[0].reason


def test_compressions_around_one_another(tmp_path):
    data = LOG
    for _ in range(5):
        data = gzip.compress(data)
    assert take_bytes(tmp_path, data, "x.gz").files == {"x.gz": LOG}
    taken = take_bytes(tmp_path, gzip.compress(data), "x.gz")
    assert taken.files == {}
    assert "more than 5 layers of compression" in taken.reason("x.gz")


def test_the_list_of_what_was_not_read_is_bounded(tmp_path):
    data = tar_of({f"../{i}": b"x" for i in range(100)})
    taken = take_bytes(tmp_path, data, limits=Limits(notes=10))
    assert len(taken.not_read) == 11
    assert "not listed" in taken.not_read[-1].reason
