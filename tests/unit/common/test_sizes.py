"""Sizes are read in the forms that ZFS, LVM, Ceph, `free` and people write."""

import pytest

from pveforensics.common.sizes import read_size


@pytest.mark.parametrize(
    ("text", "size"),
    [
        ("512", 512),
        ("0B", 0),
        ("1.5M", 3 << 19),
        ("1,5Gi", 3 << 29),
        ("1.50g", 3 << 29),
        ("2 TiB", 2 << 40),
        ("4GB", 4 << 30),
    ],
)
def test_a_size_is_binary(text, size):
    assert read_size(text) == size


def test_a_count_is_decimal():
    assert read_size("1.5K", base=1000) == 1500


@pytest.mark.parametrize("text", ["", "-", "none", "G", "-1G", "1.G", "12%", "5i", "1e9", "1 2G", "9" * 400, "\u0663G"])
def test_other_text_is_no_size(text):
    assert read_size(text) is None
