"""The other nodes narrow down why one node lost a storage, but only if they used it without an error."""

import pytest
from support.checks.case_facts import leading_incident
from support.recordings.index import recording_path
from support.recordings.unpacking import unpack
from support.shared_cases import shared_case


def names_peers(folder, change=None, line=""):
    """Return whether the brief clears the peers after a change of the bundle, or with a line in the log of node01."""
    unpack(recording_path("nas-cut-from-one-node"), folder)
    if change:
        change(folder)
    if line:
        with (folder / "node01/var/log/syslog").open("a") as log:
            log.write(f"2027-01-03T07:12:00.000000+0000 node01 {line}\n")
    narrative = leading_incident(shared_case(folder)).narrative
    return any(statement.kind == "unaffected_peers" and "node03" in statement.text for statement in narrative)


def remove_samples(folder):
    for path in folder.glob("*/var/lib/rrdcached/**/*"):
        if path.is_file():
            path.unlink()


@pytest.mark.parametrize(
    ("line", "is_harmless"),
    [
        ("zed[2011]: eid=46 class=scrub_finish pool='rpool'", True),
        ("kernel: nfs: server 192.168.50.5 not responding, still trying", False),
        ("pvestatd[9]: mount error: mount.nfs: Connection timed out", False),
        ("pvedaemon[9]: cfs-lock 'storage-nas' error: 'storage-nas'-locked command timed out - aborting", False),
        ("kernel: nfs: server 192.168.50.5 OK", False),
    ],
)
def test_peers_are_named_only_if_they_logged_no_storage_error(tmp_path, line, is_harmless):
    assert names_peers(tmp_path, line=line) is is_harmless


def test_peers_are_not_named_unless_samples_show_that_they_used_the_storage(tmp_path):
    assert not names_peers(tmp_path, change=remove_samples)
