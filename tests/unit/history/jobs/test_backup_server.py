"""The logs of Proxmox Backup Server: which task failed, whether the problem is over, and the link to the nodes."""

import pytest
from support.bundles.pve import case, findings_of

from pveforensics.incidents.failures import failure_time

FULL, DAMAGED, JOB = "backup-server-full", "backup-server-damaged", "backup-server-job-failed"
SNAPSHOT = "vm/310/2026-03-12T01:00:02Z"
VERIFY = ("Starting datastore verify job 'tank:v-1'", "verify datastore tank")
BAD = (
    f"verify tank:{SNAPSHOT}/drive-scsi0.img.fidx failed: chunks could not be verified",
    "TASK ERROR: verification failed",
)
NO_SPACE = "POST /fixed_chunk: 400 Bad Request: inserting chunk on store 'tank' failed for 0a - No space left on device"


def journal(time, *messages, writer="depot proxmox-backup-proxy"):
    return "".join(f"2026-03-14T{time}+00:00 {writer}[900]: {message}\n" for message in messages)


def task_log(time, *messages):
    return "".join(f"2026-03-14T{time}+00:00: {message}\n" for message in messages)


def backup(group, store="tank"):
    return f"starting new backup on datastore '{store}' from 192.0.2.1: \"{group}/2026-03-14T01:00:00Z\""


FILLED = journal("02:00:00", backup("ct/205")) + journal("02:10:00", NO_SPACE, "backup failed: connection error")


@pytest.mark.parametrize(
    "text", [journal("03:00:00", *VERIFY, *BAD), task_log("03:00:00", *VERIFY, *BAD), "\n".join(BAD)]
)
def test_a_failed_verification_names_its_guest_in_every_form(text):
    failures = [finding for finding in case({"depot/log.txt": text}).findings if finding.class_ != "evidence_gap"]
    assert [(finding.rule, finding.guests) for finding in failures] == [(DAMAGED, ("vm:310",))]


@pytest.mark.parametrize(
    ("line", "is_over"),
    [(f"verify tank:{SNAPSHOT}", True), (f"SKIPPED: verify tank:{SNAPSHOT} (recently verified)", False)],
)
def test_a_verification_that_skips_the_damaged_snapshot_shows_no_repair(line, is_over):
    text = journal("03:00:00", *VERIFY, *BAD) + journal("09:00:00", *VERIFY, line, "TASK OK")
    (finding,) = findings_of(DAMAGED, {"depot/journal.txt": text})
    assert (finding.end is not None) == is_over


@pytest.mark.parametrize(("store", "is_over"), [("tank", True), ("other", False)])
def test_only_a_backup_to_the_same_datastore_ends_a_lack_of_space(store, is_over):
    text = FILLED + journal("09:00:00", backup("vm/310", store), "backup finished successfully", "TASK OK")
    (finding,) = findings_of(FULL, {"depot/journal.txt": text})
    assert (finding.end is not None) == is_over


@pytest.mark.parametrize(("vmid", "is_linked"), [(205, True), (206, False)])
def test_a_full_datastore_explains_the_failed_backup_of_the_same_guest(vmid, is_linked):
    failed = journal("02:10:02", f"ERROR: Backup of VM {vmid} failed - exit code 255", writer="alpha pvescheduler")
    result = case({"depot/journal.txt": FILLED, "alpha/journal.txt": failed})
    ids = {finding.rule: finding.id for finding in result.findings}
    assert (
        any({ids[FULL], ids["guest-backup-failed"]} <= set(incident.findings) for incident in result.incidents)
        == is_linked
    )
    assert (
        [node.name for node in result.nodes] == [member.name for member in result.history.cluster.members] == ["alpha"]
    )


def test_the_task_archive_shows_a_failure_and_its_end():
    upid = "UPID:depot:00000394:000004D2:0000001A:{0:08X}:syncjob:far\\x3amain\\x3atank\\x3a\\x3as\\x2d1:root@pam: {0:08X} {1}\n"
    archive = upid.format(1_773_453_600, "sync failed with some errors.") + upid.format(1_773_540_000, "OK")
    (finding,) = findings_of(JOB, {"archive": archive})
    assert "sync job of datastore tank" in finding.title
    assert finding.end.us == 1_773_540_000_000_000


def test_the_end_of_a_restore_is_not_the_failure_of_a_running_job():
    text = journal("04:00:00", "starting garbage collection on store tank")
    text += journal(
        "04:01:00",
        "TASK ERROR: connection error: not connected",
        "GET /previous: 400 Bad Request: no valid previous backup",
    )
    result = case({"depot/journal.txt": text + journal("04:05:00", "Removed garbage: 1 GiB", "TASK OK")})
    assert not [finding for finding in result.findings if finding.class_ != "evidence_gap"]
    assert not result.unexplained


def test_a_backup_server_gets_no_advice_for_a_node():
    errors = journal(
        "02:20:00",
        "Out of memory: Killed process 900 (proxmox-backup-) total-vm:900kB, anon-rss:800kB",
        writer="depot kernel",
    )
    result = case({"depot/journal.txt": FILLED + errors.replace("[900]", "")})
    (finding,) = (finding for finding in result.findings if finding.class_ == "resource_exhaustion")
    assert not [remedy.command for remedy in finding.remedies if remedy.command.startswith(("qm", "pct", "pve"))]


def test_a_job_that_succeeds_later_is_dated_by_its_failure():
    started = "starting garbage collection on store tank"
    text = journal("04:00:00", started, "TASK ERROR: EROFS") + journal("09:00:00", started, "Removed garbage: 1 GiB")
    (finding,) = findings_of(JOB, {"depot/journal.txt": text})
    assert failure_time(finding).utc_words().endswith("04:00:00 UTC")


def test_each_guest_has_the_time_of_its_own_failed_backup():
    text = FILLED + journal("03:00:00", backup("vm/310")) + journal("03:10:00", NO_SPACE, "backup failed: reset")
    rows = case({"depot/journal.txt": text}).impact
    assert {row.guest: row.start.utc_words()[11:16] for row in rows} == {"ct:205": "02:10", "vm:310": "03:10"}


def test_a_full_datastore_explains_later_backups_only_if_they_lacked_space():
    text = FILLED
    for hour in ("04", "06", "08", "10", "12", "14"):
        errors = ("backup failed: connection error",) if hour == "10" else (NO_SPACE, "backup failed: reset")
        text += journal(f"{hour}:00:00", backup("ct/205")) + journal(f"{hour}:10:00", *errors)
    result = case({"depot/journal.txt": text})
    (full,) = [finding for finding in result.findings if finding.rule == FULL]
    (incident,) = [incident for incident in result.incidents if full.id in incident.findings]
    backups = [finding for finding in result.findings if finding.rule == "backup-broke-off-on-server"]
    apart = [finding.start.utc_words()[11:16] for finding in backups if finding.id not in incident.findings]
    assert (len(backups), apart) == (7, ["10:10"])


@pytest.mark.parametrize(
    ("error", "because"),
    [("request timed out", "chunks could not be read"), ("Data blob has wrong CRC checksum.", "chunks were corrupt")],
)
def test_a_chunk_is_corrupt_only_if_the_error_says_so(error, because):
    text = journal("03:00:00", *VERIFY, f"can't verify chunk, load failed - {error}", *BAD)
    (finding,) = findings_of(DAMAGED, {"depot/journal.txt": text})
    assert finding.headline.because == because


@pytest.mark.parametrize(("last_day", "is_failing"), [("03-14", True), ("03-20", False)])
def test_a_journal_of_errors_does_not_show_that_an_old_failure_persists(last_day, is_failing):
    last_line = journal("09:00:00", "rrd journal successfully committed").replace("03-14", last_day)
    text = journal("03:00:00", "TASK ERROR: sync failed with some errors.") + last_line
    (finding,) = findings_of(JOB, {"depot/journal.txt": text})
    assert (finding.end is None) == is_failing
