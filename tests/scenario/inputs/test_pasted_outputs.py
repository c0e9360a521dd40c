"""Command output and files are read from notes and JSON documents into which they were pasted."""

import json

import pytest
from support.bundles.pve import case_of_paste

from pveforensics.sources.documents import read_document

HA_STATUS = """quorum OK
master alpha (active, Sat Mar 14 02:00:01 2026)
lrm alpha (active, Sat Mar 14 02:00:02 2026)
lrm beta (idle, Sat Mar 14 02:00:03 2026)
service vm:540 (alpha, started)
service vm:541 ({home}, started)
"""
STORAGE_CFG = "dir: local\n\tpath /var/lib/vz\n\tcontent iso\n\nzfspool: fast\n\tpool fast\n\tcontent images\n"
JOB_HEADING = "JobID Enabled Target LastSync NextSync Duration FailCount State\n"
JOB = "540-0 Yes local/beta 2026-03-14_02:00:00 2026-03-14_02:15:00 2.5 0 OK\n"
REPLICATION_CFG = "local: 540-0\n\ttarget beta\n\tsource alpha\n"


@pytest.mark.parametrize(
    ("caption", "jobs", "home", "unprotected"),
    [
        ("Here are the jobs.", JOB_HEADING + JOB, "alpha", {"vm:541"}),
        ("Here are the jobs.", JOB_HEADING + JOB, "beta", set()),
        ("This is what `pvesr status` shows on alpha.", JOB_HEADING, "alpha", {"vm:540", "vm:541"}),
        ("## Contents of /etc/pve/replication.cfg", REPLICATION_CFG, "beta", {"vm:541"}),
    ],
)
def test_outputs_and_files_in_notes_need_no_prompt(tmp_path, caption, jobs, home, unprotected):
    blocks = {"Our storage.cfg:": STORAGE_CFG, caption: jobs, "HA looks fine to me.": HA_STATUS.format(home=home)}
    result = case_of_paste(
        tmp_path, "".join(f"{text}\n\n```\n{block}```\n\n" for text, block in blocks.items()), "notes.md"
    )
    mismatches = (finding for finding in result.findings if finding.class_ == "ha_replication_mismatch")
    assert {guest for finding in mismatches for guest in finding.guests} == unprotected


POOL = """  pool: fast
 state: DEGRADED
config:

\tNAME        STATE     READ WRITE CKSUM
\tfast        DEGRADED     0     0     0
\t  mirror-0  DEGRADED     0     0     0
\t    sde     ONLINE       0     0     0
\t    sdf     UNAVAIL      0     0     0
"""
CRON = "".join(f"Mar 14 0{hour}:17:01 pve2 CRON[90{hour}]: (root) CMD (true)\n" for hour in range(6))
COMMANDS = [{"cmd": "journalctl", "stdout": CRON}, {"cmd": "zpool status", "stdout": POOL}]


@pytest.mark.parametrize(
    "text",
    [
        json.dumps({"hostname": "pve2.example.com", "log": CRON, "pools": POOL}, indent=1),
        json.dumps({"node": "pve2", "checks": COMMANDS}),
        json.dumps({"pve1": {"cat /etc/pve/storage.cfg": STORAGE_CFG}, "pve2": {"zfs": POOL.splitlines()}}),
        json.dumps({"host": "pve2", "stdout": POOL}),
        "\n".join(json.dumps({"host": "pve2", **command}) for command in COMMANDS),
    ],
)
def test_outputs_in_json_strings_are_read(tmp_path, text):
    result = case_of_paste(tmp_path, text, "check.json")
    (pool,) = (finding for finding in result.findings if finding.class_ == "storage_failure")
    assert pool.nodes == ("pve2",)
    assert "fast" in result.summary.headline


@pytest.mark.parametrize(
    "notes",
    [
        "I checked `/etc/pve/replication.cfg` and it looked fine.\nThen we went home.\n",
        "We edited `/etc/hostname` yesterday\nreboot\n",
        "unable to parse /etc/pve/qemu-server/540.conf:\nvm 540 - bad line\nmemory: x\n",
    ],
)
def test_a_mention_of_a_file_is_not_its_content(notes):
    assert read_document("notes.md", notes.encode(), None) is None
