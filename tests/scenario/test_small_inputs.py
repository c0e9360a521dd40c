"""A report on a few pasted lines names the right objects and asks only for evidence that concerns them."""

import json

import pytest
from invariants import find_contradictions

from pveforensics.case.document import make_document
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.report.terminal import terminal_summary
from pveforensics.rulepack import load_pack
from pveforensics.sources.documents import read_document

PACK = load_pack((), examples=False)


@pytest.fixture
def case_of(tmp_path):
    def build(text, name="alpha/pasted.txt"):
        path = tmp_path / "bundle" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        case = analyze([str(tmp_path / "bundle")], PACK, Options(year=2026))
        assert find_contradictions(case) == []
        return case

    return build


def words_of(case):
    return " ".join(terminal_summary(make_document(case)).split())


OSD_DOWN = {"summary": {"message": "1 osds down"}, "detail": [{"message": "osd.3 (root=default,host=beta) is down"}]}


@pytest.mark.parametrize(
    ("status", "count"),
    [
        ("health: HEALTH_WARN\n 2 osds down\nservices:\n osd: 12 osds: 7 up (since 1h), 9 in\n", "5 of 12 OSDs"),
        ("health: HEALTH_WARN\n 1 osds down\n 1 host (4 osds) down\n", "4 OSDs"),
        (
            json.dumps(
                {
                    "health": {"status": "HEALTH_WARN", "checks": {"OSD_DOWN": OSD_DOWN}},
                    "osdmap": {"num_osds": 8, "num_up_osds": 4},
                }
            ),
            "4 of 8 OSDs",
        ),
    ],
)
def test_osds_that_are_already_out_count_as_down(case_of, status, count):
    assert f"because {count} were down" in case_of(status).summary.headline


@pytest.mark.parametrize(
    ("unit", "error", "advice"),
    [
        ("spiceproxy", "Cannot assign requested address", "LISTEN_IP"),
        ("pvedaemon", "Cannot assign requested address", "loopback"),
        ("pvedaemon", "Address already in use", "ss -tulpn"),
    ],
)
def test_a_service_that_states_its_error_needs_no_check_of_another_cause(case_of, unit, error, advice):
    case = case_of(
        f"Mar 14 02:00:01 alpha {unit}[900]: start failed - unable to create socket - {error}\n"
        f"Mar 14 02:00:01 alpha systemd[1]: {unit}.service: Start request repeated too quickly.\n"
        f"Mar 14 02:00:01 alpha systemd[1]: {unit}.service: Failed with result 'exit-code'.\n"
    )
    assert advice in words_of(case)
    assert "To determine the cause" not in words_of(case)


def test_the_database_is_a_possible_cause_only_for_pve_cluster(case_of):
    log = "Mar 14 02:00:01 alpha systemd[1]: {}.service: Start request repeated too quickly.\n"
    assert "config.db" not in words_of(case_of(log.format("pvestatd")))
    assert "config.db" in words_of(case_of(log.format("pve-cluster")))


def test_lock_timeouts_name_each_guest_and_storage(case_of):
    files = ("qemu-server/lock-510.conf", "lxc/pve-config-511.lock", "pve-manager/pve-storage-fast")
    case = case_of("".join(f"can't lock file '/run/lock/{file}' - got timeout\n" for file in files))
    locks = {(finding.guests, finding.storages) for finding in case.findings if finding.rule == "lock-file-timeout"}
    assert locks == {(("vm:510", "ct:511"), ()), ((), ("fast",))}
    assert "Not confirmed" not in case.summary.headline


@pytest.mark.parametrize("prefix", ["{vmid}: ", ""])
def test_each_guest_in_a_backup_mail_has_its_own_reason(case_of, prefix):
    errors = {
        530: "tar: /mnt/pve/nas/dump/vzdump-lxc-530.tmp: Cannot open: Permission denied",
        531: "zstd: error 70 : Write error : cannot write block : No space left on device",
    }
    lines = (
        "2026-03-14 0{hour}:00:00 INFO: Starting Backup of VM {vmid} (lxc)",
        "2026-03-14 0{hour}:01:00 INFO: {error}",
        "2026-03-14 0{hour}:01:20 INFO: resume vm",
        "2026-03-14 0{hour}:01:21 INFO: cleanup temporary 'vzdump' snapshot",
        "2026-03-14 0{hour}:01:30 ERROR: Backup of VM {vmid} failed - command 'tar cpf -' failed: exit code 2",
    )
    case = case_of(
        "".join(
            f"{prefix}{line}\n".format(vmid=vmid, error=error, hour=vmid - 529)
            for vmid, error in errors.items()
            for line in lines
        )
    )
    failures = {finding.guests: finding for finding in case.findings if finding.class_ == "task_failure"}
    assert set(failures) == {("ct:530",), ("ct:531",)}
    assert "Permission denied" in failures["ct:530",].summary
    assert "No space left" in failures["ct:531",].summary
    assert any("tmpdir" in remedy.text for remedy in failures["ct:530",].remedies)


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
def test_outputs_and_files_in_notes_need_no_prompt(case_of, caption, jobs, home, unprotected):
    blocks = {"Our storage.cfg:": STORAGE_CFG, caption: jobs, "HA looks fine to me.": HA_STATUS.format(home=home)}
    case = case_of("".join(f"{text}\n\n```\n{block}```\n\n" for text, block in blocks.items()), "notes.md")
    mismatches = (finding for finding in case.findings if finding.class_ == "ha_replication_mismatch")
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
def test_outputs_in_json_strings_are_read(case_of, text):
    case = case_of(text, "check.json")
    (pool,) = (finding for finding in case.findings if finding.class_ == "storage_failure")
    assert pool.nodes == ("pve2",)
    assert "fast" in case.summary.headline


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
