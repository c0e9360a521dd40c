"""Unpacking ahead in a thread gives the same bytes and notes as unpacking without one."""

import gzip
import itertools
import threading

import pytest
from composed import tar_of
from hypothesis import given, settings
from hypothesis import strategies as st

from pveforensics.bundle.compression import DEPTH, read_ahead
from pveforensics.bundle.inputs import open_bundles
from pveforensics.bundle.limits import Limits


def unpacking():
    return [thread for thread in threading.enumerate() if thread.name.startswith("unpacking")]


@given(st.lists(st.binary(max_size=9), max_size=20))
def test_the_same_items_come_in_the_same_order(items):
    assert list(read_ahead(iter(items))) == items
    assert not unpacking()


def test_no_thread_is_begun_for_one_item():
    items = read_ahead(itertools.count())
    assert next(items) == 0
    assert not unpacking()
    assert [next(items), next(items)] == [1, 2]
    assert len(unpacking()) == 1
    items.close()
    assert not unpacking()


def test_a_producer_exception_is_raised_in_the_consumer():
    def failing():
        yield from range(2 * DEPTH)
        raise MemoryError("no room")

    told = []
    with pytest.raises(MemoryError, match="no room"):
        told.extend(iter(read_ahead(failing())))
    assert not unpacking()


def test_stopping_early_leaves_no_thread_running():
    items = read_ahead(iter(range(10 * DEPTH)))
    assert list(itertools.islice(items, DEPTH)) == list(range(DEPTH))
    items.close()
    assert not unpacking()


def read(path, limits, *, by_thread):
    with open_bundles([str(path)], limits, by_thread=by_thread) as bundle:
        members = [(member.path, member.read(1 << 30), member.sha256) for member in bundle.members()]
        infos = bundle.infos
    assert not unpacking()
    return members, bundle.not_read, infos


DAMAGES = {
    "whole": lambda packed: packed,
    "cut": lambda packed: packed[: len(packed) * 2 // 3],
    "flipped": lambda packed: (
        packed[: len(packed) // 2] + bytes([packed[len(packed) // 2] ^ 0x55]) + packed[len(packed) // 2 + 1 :]
    ),
    "followed": lambda packed: packed + b"\0" * 700 + b"something else",
    "twice": lambda packed: packed + gzip.compress(b"\0" * 1024),
}


@pytest.fixture(scope="module")
def noisy_archive():
    noise = b"".join(b"%d %d\n" % (number, number * 7919 % 1_000_003) for number in range(200_000))
    entries = {f"node{number}/var/log/syslog": noise[number * 1000 :] for number in range(3)}
    return gzip.compress(tar_of(entries), 1)


@pytest.mark.parametrize("damage", DAMAGES)
@pytest.mark.parametrize("total", [1 << 40, 3 << 20])
def test_an_archive_gives_the_same_with_and_without_the_thread(tmp_path, noisy_archive, damage, total):
    path = tmp_path / "b.tgz"
    path.write_bytes(DAMAGES[damage](noisy_archive))
    limits = Limits(total=total)
    assert read(path, limits, by_thread=True) == read(path, limits, by_thread=False)


@given(st.integers(0, 1 << 30), st.integers(0, 255))
@settings(max_examples=25)
def test_any_flipped_byte_gives_the_same(tmp_path_factory, place, value):
    packed = bytearray(gzip.compress(tar_of({"alpha/var/log/syslog": b"x y z\n" * 300_000}), 1))
    packed[place % len(packed)] = value
    path = tmp_path_factory.mktemp("flipped") / "b.tgz"
    path.write_bytes(packed)
    assert read(path, Limits(), by_thread=True) == read(path, Limits(), by_thread=False)
