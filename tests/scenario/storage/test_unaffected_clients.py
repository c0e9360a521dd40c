"""The other nodes narrow down why one node lost a storage, but only if they used it without an error."""

import pytest
from support.checks.case_facts import leading_incident
from support.recordings.index import recording_path
from support.recordings.unpacking import unpack
from support.shared_cases import shared_case


def add_error(folder):
    with (folder / "node01/var/log/syslog").open("a") as log:
        log.write(
            "2027-01-03T07:12:00.000000+0000 node01 kernel: nfs: server 192.168.50.5 not responding, still trying\n"
        )


def add_failed_mount(folder):
    with (folder / "node01/var/log/syslog").open("a") as log:
        log.write("2027-01-03T07:12:00.000000+0000 node01 pvestatd[9]: mount error: mount.nfs: Connection timed out\n")


def remove_samples(folder):
    for path in folder.glob("*/var/lib/rrdcached/**/*"):
        if path.is_file():
            path.unlink()


@pytest.mark.parametrize("change", [None, add_error, add_failed_mount, remove_samples])
def test_peers_are_named_only_if_they_used_the_storage_without_an_error(tmp_path, change):
    unpack(recording_path("nas-cut-from-one-node"), tmp_path)
    if change:
        change(tmp_path)
    narrative = leading_incident(shared_case(tmp_path)).narrative
    clues = [each for each in narrative if each.topic == "explanation" and "node03" in each.text]
    assert bool(clues) is (change is None)
