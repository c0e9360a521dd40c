"""A failed task is reported under its name, with its reason, as a logged fact."""

import pytest
from support.bundles.pve import case, findings_of

from pveforensics import analyze
from pveforensics.errors import RulePackError
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.errors import look_up_error

UPID = "UPID:alpha:00003CEF:01EB9DE4:69B4C42B"
ADDED = """\
- id: san-license
  means: expired
  match: 'license of array (?P<array>\\S+) has expired'
  because: "the license of array {error.fields.array} had expired"
  sample: "license of array san1 has expired"
  fix: ["Renew the license of array {error.fields.array}"]
"""


def headline(result):
    return result.summary.headline


@pytest.mark.parametrize(
    ("text", "beginning"),
    [
        ("TASK ERROR: unable to shrink disk size\n", "The disk resize"),
        ("create full clone of mountpoint rootfs (a:subvol-310-disk-0)\nTASK ERROR: odd\n", "The clone of CT 310"),
        ("root@alpha:~# pct move-volume 310 mp0 b\nstorage 'b' does not exist\n", "The disk move of CT 310"),
        ("root@alpha:~# qm resize 310 scsi0 1G\nshrinking disks is not supported\n", "The disk resize of VM 310"),
        (f"{UPID}:cephdestroyfs:a:root@pam: 69B4C430 odd\n", "The removal of a CephFS"),
        (f"{UPID}:newtype::root@pam: 69B4C430 odd\n", "The operation `newtype`"),
    ],
)
def test_a_task_is_named(text, beginning):
    (finding,) = (each for each in case({"alpha/output.txt": text}).findings if each.rule == "task-failed")
    assert finding.title.startswith(beginning)


def test_a_backup_that_waited_for_the_lock_in_vain_has_failed():
    text = "ERROR: can't acquire lock '/var/run/vzdump.lock' - got timeout\n"
    result = case({"alpha/output.txt": f"{text}TASK {text}"})
    assert headline(result).startswith("A backup on alpha failed because another backup job held")


def test_a_lock_timeout_that_ends_a_task_is_reported_once():
    text = "can't lock file '/var/lock/qemu-server/lock-310.conf' - got timeout\n"
    result = case({"alpha/output.txt": f"trying to acquire lock...\nTASK ERROR: {text}"})
    assert [each.rule for each in result.findings] == ["task-failed"]


def test_the_lock_of_pmxcfs_is_the_reason_of_its_failed_start():
    lines = (
        "pmxcfs[9]: [main] crit: unable to acquire pmxcfs lock: Resource temporarily unavailable",
        "systemd[1]: pve-cluster.service: Failed with result 'exit-code'.",
    )
    result = case({"alpha/syslog": "".join(f"Mar 14 02:13:07 alpha {line}\n" for line in lines)})
    assert "another process held the pmxcfs lock" in headline(result)


def test_the_removal_of_a_stale_snapshot_is_not_an_error():
    lines = ("start replication job", "delete stale replication snapshot 'a' on b:c", "end replication job")
    result = case({"alpha/job.log": "".join(f"2026-03-14 02:13:07 310-0: {line}\n" for line in lines)})
    assert headline(result).startswith("No failure was found")


def test_a_task_log_without_timestamps_is_a_log():
    assert "no logs" not in headline(case({"alpha/task.log": "copying\nTASK OK\n"}))


@pytest.mark.parametrize(
    "text",
    [
        f"{UPID}:qmclone:310:root@pam: 69B4C430 odd\n",
        (
            "2026-03-14 02:13:07 starting migration of VM 310 to node 'beta' (192.0.2.2)\n"
            "2026-03-14 02:13:19 ERROR: migration aborted (duration 00:00:12): odd\nTASK ERROR: migration aborted\n"
        ),
    ],
)
def test_the_failure_of_a_task_is_logged_not_inferred(text):
    assert [row.basis for row in case({"alpha/output.txt": text}).story] == ["logged"]


def test_a_rule_pack_adds_errors_for_its_own_analysis_only(tmp_path):
    (tmp_path / "errors.yaml").write_text(ADDED)
    log = tmp_path / "task.log"
    log.write_text("TASK ERROR: license of array san2 has expired\n")
    (finding,) = analyze(log, rules=[str(tmp_path)]).findings
    assert finding.headline.because == "the license of array san2 had expired"
    assert any(step.text.startswith("Renew the license of array san2") for step in finding.remedies)
    assert look_up_error("license of array san2 has expired") is None


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [("san-license", "San License", "expected a name"), ("san1 has", "san1 had", "does not match")],
)
def test_a_wrong_entry_of_a_rule_pack_is_reported_with_its_line(tmp_path, old, new, message):
    (tmp_path / "errors.yaml").write_text(ADDED.replace(old, new))
    with pytest.raises(RulePackError, match=rf"errors\.yaml:\d+: .*{message}"):
        load_pack([str(tmp_path)])


@pytest.mark.parametrize(("status", "is_cause"), [(32, True), (2, False)])
def test_a_refused_file_system_explains_a_container_start_only_with_the_status_of_mount(status, is_cause):
    lines = (
        "kernel: EXT4-fs (dm-3): VFS: Can't find ext4 filesystem",
        f"lxc-start[7703]: lxc-start: 311: conf.c: run_buffer: 321 Script exited with status {status}",
    )
    result = case({"alpha/syslog": "".join(f"Mar 14 02:13:07 alpha {line}\n" for line in lines)})
    (finding,) = (each for each in result.findings if each.rule == "container-start-failed")
    assert ("dm-3 could not be mounted" in finding.headline.because) == is_cause


TASK_LOG_PATH = "alpha/tasks/UPID:alpha:0000100{n}:00002000:{start:X}:{type}:{vmid}:root@pam:"
NO_VOLUME = "TASK ERROR: no such logical volume pve/vm-201-disk-0\n"


def failed_starts(seconds_apart):
    first = TASK_LOG_PATH.format(n=1, start=0x69B4C2A8, type="vzstart", vmid=201)
    second = TASK_LOG_PATH.format(n=2, start=0x69B4C2A8 + seconds_apart, type="vzstart", vmid=202)
    return findings_of("guest-start-failed", {first: NO_VOLUME, second: "TASK ERROR: bridge 'vmbr9' does not exist\n"})


def test_starts_of_two_containers_minutes_apart_are_two_findings():
    assert [each.guests for each in failed_starts(600)] == [("ct:201",), ("ct:202",)]


def test_a_merged_finding_gives_each_guest_its_own_error():
    (finding,) = failed_starts(20)
    assert finding.staggered
    assert not finding.headline.detail
    first, second = finding.summary.split("CT 202")
    assert "vm-201-disk-0" in first
    assert "vmbr9" in second


FAILED_MIGRATION = """\
2026-03-14 02:10:00 starting migration of VM 101 to node 'beta' (192.0.2.2)
2026-03-14 02:10:01 starting VM 101 on remote node 'beta'
2026-03-14 02:10:03 ERROR: online migrate failure - remote command failed with exit code 255
2026-03-14 02:10:04 ERROR: migration finished with problems (duration 00:00:04)
TASK ERROR: migration problems
"""


def test_a_migration_log_in_the_directory_of_its_target_names_no_source():
    titles = [each.title for each in case({"beta/task-qmigrate-101.log": FAILED_MIGRATION}).findings]
    assert "The migration of VM 101 to beta failed" in titles
