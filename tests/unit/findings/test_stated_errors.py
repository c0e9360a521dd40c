"""The reason that a failed operation states reaches the headline, with the remedy of its meaning."""

import pytest
from support.bundles.pve import case

from pveforensics.authoring.remedy_lint import remedy_problems, why_dangerous
from pveforensics.model import Evidence
from pveforensics.rulepack.errors import error_meanings, look_up_error
from pveforensics.rulepack.reasons import find_reason, find_reason_around
from pveforensics.sources.documents.lone_error import read_lone_error

AT = "2026-03-14 02:13:07"
UPID = "UPID:alpha:00003CEF:01EB9DE4:69B4C42B"
MOUNT_HINT = "       dmesg(1) may have more information after failed mount system call."


def finding_of(rule, text):
    return next(each for each in case({"alpha/output.txt": text}).findings if each.rule == rule)


@pytest.mark.parametrize("meaning", error_meanings(), ids=lambda meaning: meaning.id)
def test_each_entry_is_reachable_and_its_commands_are_safe(meaning):
    assert look_up_error(meaning.sample).meaning is meaning
    for remedy in meaning.fix:
        assert not list(remedy_problems(remedy))
        assert remedy.caution or not why_dangerous(remedy.command)


@pytest.mark.parametrize(
    ("lines", "closing", "text", "node"),
    [
        ([f"{AT} [beta] bridge 'v1' does not exist"], "migration problems", "bridge 'v1' does not exist", "beta"),
        (["could not set a label", "VM is locked (clone)"], "job errors", "VM is locked (clone)", ""),
        (["cp: No space left on device"], "unable to copy the image", "cp: No space left on device", ""),
        (["could not set a label"], "start failed: the disk is odd", "the disk is odd", ""),
        (
            ["mount: /mnt/a: unknown filesystem type 'zfs'.", MOUNT_HINT],
            "job errors",
            "unknown filesystem type 'zfs'.",
            "",
        ),
        ([MOUNT_HINT], "job errors", "job errors", ""),
    ],
)
def test_the_most_specific_error_is_the_reason(lines, closing, text, node):
    assert find_reason(lines, closing)[:2] == (text, node)


@pytest.mark.parametrize(
    ("above", "ending", "is_reason"),
    [
        ("02:13:07 alpha pveproxy[9]", "code=exited, status=1/FAILURE", True),
        ("02:13:07 alpha pveproxy[9]", "code=killed, status=11/SEGV", False),
        ("02:13:07 alpha pvestatd[9]", "code=exited, status=1/FAILURE", False),
        ("02:10:07 alpha pveproxy[9]", "code=exited, status=1/FAILURE", False),
    ],
)
def test_a_line_above_explains_only_the_exit_of_its_own_program(above, ending, is_reason):
    text = f"Mar 14 02:13:07 alpha systemd[1]: pveproxy.service: Main process exited, {ending}"
    line = Evidence("syslog", 2, "alpha", text, before=(f"Mar 14 {above}: cannot read the key",))
    assert find_reason_around([line]).text == ("cannot read the key" if is_reason else "")


def test_an_error_of_the_target_is_not_put_on_the_source():
    log = f"{AT} starting migration of VM 101 to node 'beta' (192.0.2.2)\n{AT} [beta] storage 'a' is not online\n"
    (finding,) = case({"alpha/task.log": f"{log}TASK ERROR: migration problems\n"}).findings
    assert finding.headline.because == "storage a was not online on beta"
    assert [step.node for step in finding.remedies if "pvesm status" in step.command] == ["beta"]


@pytest.mark.parametrize(("error", "is_generic"), [("no PCI device found for '01:00'", False), ("odd error", True)])
def test_only_a_known_error_gets_a_remedy(error, is_generic):
    steps = finding_of("guest-start-failed", f"TASK ERROR: start failed: {error}\n").remedies
    assert not any(step.text.startswith("Fix the reported error") for step in steps)
    assert any("hostpci" in step.text for step in steps) is not is_generic


def test_the_reason_of_one_guest_is_not_claimed_for_another():
    log = (
        "INFO: Starting Backup of VM 101 (qemu)\nERROR: Backup of VM 101 failed - VM is locked (clone)\n"
        "INFO: Starting Backup of VM 102 (qemu)\nERROR: Backup of VM 102 failed - odd error\nTASK ERROR: job errors\n"
    )
    failures = (each for each in case({"alpha/output.txt": log}).findings if each.rule == "backup-task-failed")
    reasons = {each.guests: each.headline.because for each in failures}
    assert reasons == {("vm:101",): "the guest was locked (clone)", ("vm:102",): ""}


def test_a_replication_run_has_the_reason_that_its_target_stated():
    log = (
        f"{AT} 101-0: start replication job\n{AT} 101-0: (remote_prepare_local_job) storage 'a' is not online\n"
        f"{AT} 101-0: end replication job with error: command 'ssh -o 'HostKeyAlias=beta' x' failed: exit code 255\n"
    )
    finding = finding_of("job-failed", log)
    assert finding.headline.because == "storage a was not online on beta"
    assert all(cause.confidence < 0.05 for cause in finding.causes if cause.cause == "network")


def test_the_mail_of_a_failed_job_is_read():
    mail = (
        "Replication job '101-0' with target 'beta' and schedule '*/5' failed!\n\n"
        f"Last successful sync: {AT}\nFailure count: 2\n\nError:\nHost key verification failed.\n"
    )
    assert "host key" in finding_of("job-failing-by-state", mail).headline.because


def test_grep_over_task_logs_keeps_the_guest():
    line = f"/var/log/pve/tasks/B/{UPID}:qmclone:101:root@pam::TASK ERROR: clone failed: odd error here\n"
    assert finding_of("task-failed", line).guests == ("vm:101",)


@pytest.mark.parametrize(
    ("message", "rule"),
    [
        ("pvestatd[9]: pbs: error fetching datastores - 403 Forbidden", "storage-refuses-login"),
        ("pvestatd[9]: pbs: error fetching datastores - 500 read timeout", "backup-server-offline"),
        ("pvestatd[9]: pbs: error fetching datastores - 404 Not Found", "storage-refuses-login"),
        ("kernel: CIFS: VFS: cifs_mount failed w/return code = -95", "storage-refuses-login"),
        ("kernel: CIFS: VFS: cifs_mount failed w/return code = -113", "nas-not-responding"),
        ("iscsid[9]: conn 0 login rejected: initiator error (02/07)", "storage-refuses-login"),
        ("iscsid[9]: conn 0 login rejected: initiator failed authorization with target", "storage-refuses-login"),
    ],
)
def test_a_refusal_is_not_an_outage(message, rule):
    log = "".join(f"Mar 14 02:13:{second}0 alpha {message}\n" for second in range(4))
    assert [each.rule for each in case({"alpha/syslog": log}).findings] == [rule]


def test_a_full_disk_several_lines_above_explains_a_failed_upgrade():
    output = (
        "root@alpha:~# apt full-upgrade\ngzip: stdout: No space left on device\nE: mkinitramfs failure gzip 1\n"
        "update-initramfs: failed for /boot/initrd.img with 1.\nrun-parts: a hook exited with return code 1\n"
        "dpkg: error processing package initramfs-tools (--configure):\n"
    )
    assert "full" in finding_of("broken-upgrade", output).headline.because


def test_a_damaged_database_explains_the_failure_of_its_unit():
    log = (
        "Mar 14 02:13:07 alpha pmxcfs[9]: [database] crit: inode has no name (inode = 0000000000000A01)\n"
        "Mar 14 02:13:07 alpha systemd[1]: pve-cluster.service: Failed with result 'exit-code'.\n"
    )
    assert "damaged" in finding_of("daemon-crashed", log).headline.because


@pytest.mark.parametrize(
    ("command", "output", "has_failed"),
    [
        ("cat a.tar | pct restore 311 -", "this mode requires a size", True),
        ("pveceph mon create 2>&1 | tee log", "address '192.0.2.1' is already in use", True),
        ("qm template 310", "a template must have a disk", True),
        ("cat a.tar | pct restore 311 -", "cat: a.tar: No such file or directory", False),
        ("qm start 310", "swtpm_setup: Not overwriting existing state file.", False),
        ("qm set 310 --name missing", "update VM 310: -name missing", False),
        ("qm snapshot 310 a", "  WARNING: Protect thin pools against running out of space.", False),
        ("qm snapshot 310 last-failed-boot", '  Logical volume "snap_last-failed-boot" created.', False),
    ],
)
def test_a_command_failed_only_if_it_ends_with_an_error(command, output, has_failed):
    findings = case({"alpha/output.txt": f"root@alpha:~# {command}\n{output}\nroot@alpha:~#\n"}).findings
    assert any(output.strip() in each.summary for each in findings) is has_failed
    assert any(each.class_ == "task_failure" for each in findings) is has_failed


@pytest.mark.parametrize(
    "text",
    [
        "storage 'fast' does not support linked clones",
        "unsupported metadata version '9'",
        "file '/etc/ceph/ceph.conf' already exists",
        "missing key 'size' in request",
    ],
)
def test_a_similar_error_of_another_operation_gets_no_cause(text):
    known = look_up_error(text)
    assert known is None or not known.meaning.because


def test_the_reason_of_a_replication_may_be_several_lines_above_its_end():
    lines = [
        "start replication job",
        "cannot receive incremental stream: dataset is busy",
        "command 'zfs recv -F -- tank/vm-310-disk-0' failed: exit code 1",
        "delete previous replication snapshot 'a' on tank:vm-310-disk-0",
        f"end replication job with error: command 'pvesm export {'-x ' * 120}' failed: exit code 1",
    ]
    finding = finding_of("job-failed", "".join(f"{AT} 310-0: {line}\n" for line in lines))
    assert "dataset is busy" in finding.summary


@pytest.mark.parametrize(("error", "because"), [(13, "password was wrong"), (126, "no Kerberos ticket")])
def test_the_name_of_an_smb_server_is_not_taken_for_a_storage_id(error, because):
    log = f"Mar 14 02:13:17 alpha kernel: CIFS: VFS: \\\\filer Send error in SessSetup = -{error}\n"
    [finding] = [finding for finding in case({"alpha/syslog": log}).findings if finding.class_ == "storage_failure"]
    assert because in finding.headline.because
    assert not [remedy for remedy in finding.remedies if "filer" in remedy.command]


@pytest.mark.parametrize(
    ("text", "peer"),
    [
        (
            f"{AT} starting migration of VM 101 to node 'beta'\n{AT} [beta] NO_QUORUM\nTASK ERROR: migration problems",
            "beta",
        ),
        (
            (
                "Establishing API connection with host '192.0.2.2'\nAn error occurred on the cluster node: NO_QUORUM\n"
                "TASK ERROR: Cluster join aborted!"
            ),
            "192.0.2.2",
        ),
        ("root@alpha:~# pvesh create /nodes/beta/startall\nproxy handler failed: NO_QUORUM", "beta"),
        ("proxy handler failed: NO_QUORUM", "the other node"),
    ],
)
def test_a_relayed_answer_belongs_to_the_other_node(text, peer):
    findings = case({"alpha/output.txt": text.replace("NO_QUORUM", "cluster not ready - no quorum?") + "\n"}).findings
    failures = [finding for finding in findings if finding.class_ != "evidence_gap"]
    assert [(finding.class_, finding.headline.because) for finding in failures] == [
        ("task_failure", f"{peer} had no quorum")
    ]


@pytest.mark.parametrize(
    ("answer", "is_reason"), [("the widget is pending", True), ("delete stale snapshot 'a'", False)]
)
def test_the_last_answer_of_a_replication_target_needs_no_error_word(answer, is_reason):
    log = (
        f"{AT} 101-0: (remote_prepare_local_job) {answer}\n"
        f"{AT} 101-0: end replication job with error: command 'ssh' failed: exit code 255\n"
    )
    assert (finding_of("job-failed", log).headline.detail == answer) is is_reason


def test_the_first_failed_command_of_a_replication_run_states_the_reason():
    steps = (
        "start replication job",
        "cannot send tank/vm-101-disk-0@a: odd obstacle",
        "command 'zfs send -Rpv -- tank/vm-101-disk-0@a' failed: exit code 1",
        "cannot receive: failed to read from stream",
        "cannot open 'tank/vm-101-disk-0': dataset does not exist",
        "command 'zfs recv -F -- tank/vm-101-disk-0' failed: exit code 1",
        "end replication job with error: command 'pvesm export' failed: exit code 255",
    )
    finding = finding_of("job-failed", "".join(f"{AT} 101-0: {step}\n" for step in steps))
    assert finding.headline.detail == steps[1]
    assert (2, f"{AT} 101-0: {steps[1]}") in [(line.line, line.text) for line in finding.evidence]


@pytest.mark.parametrize(
    ("message", "reason"), [("Too few widgets.", "Too few widgets."), ("Corosync built-in features: dbus", "")]
)
def test_the_last_message_before_a_fatal_exit_needs_no_error_word(message, reason):
    tag = "Mar 14 02:13:07 alpha corosync[9]:   [MAIN  ]"
    exit_line = f"{tag} Corosync Cluster Engine exiting with status 15 at main.c:1."
    cited = Evidence("syslog", 2, "alpha", exit_line, before=(f"{tag} {message}",))
    assert find_reason_around([cited]).text == reason


@pytest.mark.parametrize(
    ("text", "rule"),
    [
        ("du: cannot read directory '/mnt/pve/vault': Host is down", "storage-offline"),
        ("mount.nfs4: No route to host", "storage-command-failed"),
        ("iscsiadm: No portals found", "storage-command-failed"),
        ("tar: Exiting: cannot open the archive", "command-failed"),
    ],
)
def test_an_error_that_was_copied_alone_is_a_failure(text, rule):
    assert finding_of(rule, f"{text}\n").nodes == ("alpha",)


def test_a_lone_error_is_not_read_from_prose_or_next_to_other_evidence():
    assert read_lone_error("note.txt", b"We cannot log in, and I think there is no quorum.\n") is None
    files = {
        "alpha/a.txt": "cat: /etc/x: No such file or directory\n",
        "alpha/syslog": "Mar 14 02:00:00 alpha CRON[1]: x\n",
    }
    assert "command-failed" not in [finding.rule for finding in case(files).findings]


@pytest.mark.parametrize("error", ["storage 'fast' is not available on node 'alpha'", "no such volume group 'fast'"])
def test_an_ha_start_names_the_storage_that_the_node_lacks(error):
    line = f"Mar 14 02:13:07 alpha pve-ha-lrm[9]: <root@pam> end task {UPID}:qmstart:101:root@pam: {error}\n"
    assert "fast" in finding_of("ha-start-without-disk", line).headline.because
    manual = case({"alpha/syslog": line.replace("pve-ha-lrm", "pvedaemon")})
    assert "ha-start-without-disk" not in [finding.rule for finding in manual.findings]


@pytest.mark.parametrize(
    ("text", "about"),
    [
        ("file /etc/pve/storage.cfg line 4 (section 'vault') - unable to parse value of 'size': odd", "storage"),
        ("the array is not ready\n at /usr/share/perl5/PVE/Storage/Custom/Acme.pm line 7.\n" * 9, "storage"),
        ("invalid token at /usr/share/perl5/PVE/Acme.pm line 7.", ""),
        ("Subroutine token redefined at /usr/share/perl5/PVE/Acme.pm line 7.", None),
        ('Argument "x" isn\'t numeric in addition (+) at /usr/share/perl5/PVE/Acme.pm line 7.', None),
        ("Use of uninitialized value $size at /usr/share/perl5/PVE/Storage.pm line 7.", None),
        ("I cannot find the file /etc/pve/storage.cfg on this node", None),
    ],
)
def test_a_message_that_states_where_it_arose_is_an_error(text, about):
    document = read_lone_error("pasted.txt", text.encode())
    assert (document.snapshots[0].fields["about"] if document else None) == about


def test_a_quotation_does_not_begin_with_a_colon():
    log = "Mar 14 02:13:07 alpha pvestatd[9]: acme: unknown iscsi provider. Available [LIO]\n"
    assert "“acme: unknown iscsi provider" in finding_of("storage-not-set-up", log).summary


def test_a_known_failure_without_a_log_header_is_reported_although_no_rule_uses_it():
    text = "INFO: preparing the request\nIt failed again today:\ncommand 'certtool -r' failed: exit code 127\n"
    reported = [event.evidence[0].text for event in case({"alpha/output.txt": text}).unexplained]
    assert reported == ["command 'certtool -r' failed: exit code 127"]


@pytest.mark.parametrize(
    ("error", "is_of_target"),
    [
        ("ssh: connect to host 192.0.2.2 port 22: No route to host", False),
        ("ssh: connect to host 192.0.2.2 port 22: Connection refused", False),
        ("the widget failed", True),
    ],
)
def test_an_error_of_the_ssh_client_is_not_put_on_the_target(error, is_of_target):
    log = (
        f"{AT} 101-0: (remote_prepare_local_job) {error}\n"
        f"{AT} 101-0: end replication job with error: command 'ssh -o 'HostKeyAlias=beta' x' failed: exit code 255\n"
    )
    summary = finding_of("job-failed", log).summary
    assert error in summary
    assert ("The error came from beta." in summary) is is_of_target
