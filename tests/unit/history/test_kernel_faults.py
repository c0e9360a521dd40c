"""Oopses, hung tasks and hardware records in the kernel log, and the kernel packages that fix known bugs."""

from pve import findings_of

from pveforensics.model import Course


def test_a_hung_task_is_an_event():
    log = "Mar 14 02:10:00 alpha kernel: INFO: task nfsd:812 blocked for more than 122 seconds.\n"
    assert [each.course for each in findings_of("tasks-hang", {"alpha/var/log/syslog": log})] == [Course.EVENT]


def test_a_firmware_record_is_not_called_a_machine_check():
    log = "Mar 14 02:10:00 alpha kernel: {1}[Hardware Error]: Hardware error from APEI Generic Hardware Error Source: 2"
    (finding,) = findings_of("machine-check", {"alpha/var/log/syslog": f"{log}\n"})
    assert "machine check" not in finding.title
