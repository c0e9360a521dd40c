"""/etc/pve and the logs show why a guest lacks its disk, or cannot write to it."""

from pathlib import Path

import pytest
from support.bundles.storage_logs import CFG, END, NODE, analyzed, epoch, rules
from support.shared_cases import shared_case

DIRECTORY = "dir: ssd\n\tpath /mnt/ssd\n\tcontent images\n"
PAUSED, FULL = "guest-paused-on-io-error", "share-full"


def with_status(status, used, *, age_s=0, storage=DIRECTORY):
    sent = epoch(END - age_s)
    rows = (
        f"pve-storage-9.0/alpha/ssd:{sent}:100000:{used}\n"
        f"pve-vm-9.0/104:9000:cctv:{status}:0:{sent}:2:0.1:4096:2048:1024:0:84:0:512:368:2107:0:0:0:0:0:0\n"
    )
    guest = "name: cctv\nscsi0: ssd:104/vm-104-disk-0.raw,size=1G\n"
    return analyzed(files={CFG: storage, f"{NODE}/qemu-server/104.conf": guest, "alpha/etc/pve/.rrd": rows})


@pytest.mark.parametrize(
    ("status", "used", "expected"),
    [
        ("io-error", 98900, {PAUSED, FULL}),
        ("io-error", 60000, {PAUSED}),
        ("running", 98900, set()),
        ("running", 100000, {FULL}),
    ],
)
def test_the_last_sample_shows_a_full_storage(status, used, expected):
    assert rules(with_status(status, used)) & {PAUSED, FULL} == expected


def test_an_outdated_sample_shows_no_failure():
    assert not rules(with_status("io-error", 100000, age_s=3000)) & {PAUSED, FULL}


def test_an_allocated_volume_group_is_not_full():
    assert FULL not in rules(with_status("running", 100000, storage="lvm: ssd\n\tvgname ssd\n\tcontent images\n"))


@pytest.mark.parametrize(("used", "is_full"), [(97500, False), (100000, True)])
def test_a_thin_pool_accepts_writes_until_it_is_completely_full(used, is_full):
    pool = "lvmthin: ssd\n\tthinpool data\n\tvgname ssd\n\tcontent images\n"
    assert (FULL in rules(with_status("io-error", used, storage=pool))) is is_full


def episode(name):
    return shared_case(Path(__file__).parents[2] / "drills/episodes/customers-1" / name / "cluster.tgz")


def test_the_rows_of_the_status_file_are_not_taken_for_wrapped_lines():
    assert rules(episode("37-storage-full")) >= {PAUSED, FULL}


def test_a_disk_below_a_commented_mount_is_no_second_fault():
    needs = (state.fields for state in episode("12-data-disk-not-mounted").history.intervals if state.state == "unmet")
    on_storage = {(need["resource"], need["problem"]) for need in needs if need["storage"] == "ssd"}
    assert on_storage == {("/mnt/ssd", "commented_out")}
