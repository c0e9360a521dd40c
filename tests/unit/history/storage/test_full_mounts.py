"""A second mount of the full root file system is not a second failure."""

import pytest
from support.bundles.pve import case


@pytest.mark.parametrize(
    ("device", "size", "is_separate"),
    [
        ("/srv/share", 9000000, False),
        ("/dev/sda1", 9000000, False),
        ("/dev/sdb1", 9000000, True),
        ("/srv/share", 8000000, True),
    ],
)
def test_a_full_mount_counts_only_if_it_is_another_file_system(device, size, is_separate):
    listing = (
        "Filesystem Type 1K-blocks Used Available Use% Mounted on\n"
        "/dev/sda1 ext4 9000000 9000000 0 100% /\n"
        f"{device} ext4 {size} {size} 0 100% /mnt/nas\n"
    )
    states = case({"alpha/df.txt": listing}, rules=False).history.intervals
    assert any(state.fields.get("storage") == "/mnt/nas" for state in states) is is_separate
