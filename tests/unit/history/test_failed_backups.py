"""Failed backups: the reason for each guest, the server at fault, and what was saved anyway."""

from pve import case, findings_by_rule


def test_a_task_that_fails_after_its_backup_has_saved_the_guest():
    log = (
        "Mar 14 02:10:00 alpha pvedaemon[4097]: INFO: Finished Backup of VM 206 (00:01:00)\n"
        "Mar 14 02:10:09 alpha pvedaemon[900]: <root@pam> end task "
        "UPID:alpha:00001001:01EB9DE4:69B4C33C:vzdump:206:root@pam: command '/opt/hook job-end' failed: exit code 2\n"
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
