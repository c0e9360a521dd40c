"""Failed backups: the reason for each guest, the server at fault, and what was saved anyway."""

import pytest
from support.bundles.pve import case, case_of_paste, findings_by_rule


def test_a_task_that_fails_after_its_backup_has_saved_the_guest():
    log = (
        "Mar 14 02:10:00 alpha pvedaemon[4097]: INFO: Finished Backup of VM 206 (00:01:00)\n"
        "Mar 14 02:10:09 alpha pvedaemon[900]: <root@pam> end task "
        "UPID:alpha:00001001:01EB9DE4:69B4C33C:vzdump:206:root@pam: job cleanup for external provider failed\n"
    )
    result = case({"alpha/var/log/syslog": log})
    (finding,) = [each for each in result.findings if each.rule == "backup-task-failed"]
    assert "restore point" not in finding.severity_reason
    assert "logged as finished" in finding.summary
    assert [row.last_backup for row in result.impact] == [None]


def test_a_backup_server_without_a_name_is_given_none():
    line = (
        "pvedaemon[9]: proxmox-backup-client failed: Error: error trying to connect: error connecting to "
        "https://192.0.2.4:8007/ - tcp connect error: No route to host (os error 113)"
    )
    assert not any(
        "backup-server" in each.expect
        for each in findings_by_rule(f"02:13:01 {line}")["backup-server-offline"].remedies
    )


@pytest.mark.parametrize("prefix", ["{vmid}: ", ""])
def test_each_guest_in_a_backup_mail_has_its_own_reason(tmp_path, prefix):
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
    result = case_of_paste(
        tmp_path,
        "".join(
            f"{prefix}{line}\n".format(vmid=vmid, error=error, hour=vmid - 529)
            for vmid, error in errors.items()
            for line in lines
        ),
    )
    failures = {finding.guests: finding for finding in result.findings if finding.class_ == "task_failure"}
    assert set(failures) == {("ct:530",), ("ct:531",)}
    assert "Permission denied" in failures["ct:530",].summary
    assert "No space left" in failures["ct:531",].summary
    assert any("tmpdir" in remedy.text for remedy in failures["ct:530",].remedies)
