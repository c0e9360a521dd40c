"""A failure is reported with its operation, guest and reason even if no table knows its words."""

import pytest
from support.bundles.pve import case

from pveforensics.rulepack.reasons import unwrap_reason

AT = "2026-03-14 02:13:07"


def findings_of(text):
    return [each for each in case({"alpha/output.txt": text}).findings if each.class_ != "evidence_gap"]


@pytest.mark.parametrize(
    ("command", "above", "error", "below", "subject"),
    [
        ("pct start 310", "", "newuidmap range overlaps with another entry", "", "CT 310"),
        ("qm start 310", "generating cloud-init ISO\n", "MAX 6 vcpus allowed per VM on this node", "", "VM 310"),
        ("qm rollback 310 a", "", "snapshot 'a' has no parent entry", "", "rollback of VM 310"),
        ("qm disk resize 310 ide2 +1G", "", "you can't resize a cdrom", "", "resize of VM 310"),
        ("qm disk move 310 scsi0 b", "", "same storage and same format as before", "", "move of VM 310"),
        ("qm set 310 -a 1", "400 Parameter verification failed.\n", "a: odd value", "\nqm set <vmid>\n", "VM 310"),
        ("pct set 310 -a 1", "", "Unknown option: a", "400 unable to parse option\npct set <vmid>\n", "CT 310"),
        ("pvesr create-local-job 310-0 beta", "", "guest has no replicatable volumes", "", "pvesr"),
        ("ha-manager add vm:310", "", "templates make no sense for HA", "", "ha-manager add"),
    ],
)
def test_a_failed_command_needs_no_known_words(command, above, error, below, subject):
    (finding,) = findings_of(f"root@alpha:~# {command}\n{above}{error}\n{below}root@alpha:~#\n")
    assert error in finding.summary
    assert subject in finding.summary


@pytest.mark.parametrize(
    ("command", "output"),
    [
        ("qm start 310", "generating cloud-init ISO"),
        ("qm start 310", "Requesting HA start for VM 310"),
        ("qm start 310", "trying to acquire lock...\n OK"),
        ("qm start 310", 'Resuming suspended VM\nResumed VM, removing state\n  Logical volume "a" removed'),
        ("qm start 310", "failed to reset PCI device 'a', but trying to continue as not all devices need a reset"),
        ("qm start 310", "GUEST HOOK: 310 pre-start\n310 started successfully."),
        ("qm start 310", "bind the card\ncard on vfio"),
        ("qm start 310 && echo all fine", "all fine"),
        (
            "pct start 310",
            "explicitly configured lxc.apparmor.profile overrides the following settings: features:nesting",
        ),
        ("qm snapshot 310 a", "freeze guest filesystem\nsnapshotting 'drive-scsi0' (a:b)\nthaw guest filesystem"),
        ("qm destroy 310 --purge", "purging VM 310 from related configurations.."),
        ("qm clone 310 311", "create linked clone of drive scsi0 (a:base-310-disk-0)"),
        ("qm disk move 310 scsi0 b", "create full clone of drive scsi0 (a:b)\ndrive-scsi0: mirror-job finished"),
        ("pct resize 310 rootfs +1G", "The filesystem on /dev/a is now 99 (4k) blocks long."),
        ("pct create 310 a", "done: SHA256:abc root@a"),
        ("pvecm delnode beta", "Killing node 2"),
        ("pvesm free a:b", "Removed volume 'a:b'"),
    ],
)
def test_routine_output_is_not_a_failure(command, output):
    assert not findings_of(f"root@alpha:~# {command}\n{output}\nroot@alpha:~#\n")


def test_a_backup_fails_for_the_guest_that_its_error_names():
    log = f"vzdump 310 311\n\n310: {AT} INFO: Finished Backup of VM 310 (00:00:09)\n311: {AT} ERROR: Backup of VM 311 failed - odd\n"
    assert [each.guests for each in findings_of(log)] == [("vm:311",)]


def test_a_bulk_start_names_the_guest_that_failed():
    log = "waiting for quorum ...\ngot quorum\nStarting CT 310\nStarting CT 310 failed: no such parallel device\nStarting VM 311\nTASK OK\n"
    assert [(each.guests, each.headline.detail) for each in findings_of(log)] == [
        (("ct:310",), "no such parallel device")
    ]


def test_the_step_in_which_a_command_failed_is_quoted():
    error = "hookscript error for 310 on pre-start: command '/a.sh' failed: exit code 3"
    log = f"Mar 14 02:13:07 alpha pvedaemon[9]: <root@pam> end task UPID:alpha:00003CEF:01EB9DE4:69B4C42B:qmstart:310:root@pam: {error}\n"
    assert [each.headline.detail for each in findings_of(log)] == [error]


def test_a_repeated_error_is_quoted_with_the_end_of_the_retries():
    lines = [
        "starting migration of VM 310 to node 'beta'",
        *["probe failed: odd"] * 2,
        "ERROR: too many probe failures",
    ]
    (finding,) = findings_of("".join(f"{AT} {line}\n" for line in lines) + "TASK ERROR: migration problems\n")
    assert finding.headline.detail == "probe failed: odd … too many probe failures"


def test_the_innermost_parameter_error_is_the_reason():
    refused = "400 Parameter verification failed."
    (finding,) = findings_of(f"root@alpha:~# qm set 310 -a 1\n{refused}\na: problem - {refused}\nb: odd value\n")
    assert finding.headline.detail == "b: odd value"


@pytest.mark.parametrize(
    "session",
    [
        "pvecm updatecerts -f\nmerge authorized SSH keys and known hosts",
        "pveceph pool set fast --size 3\npool fast: applying size = 3",
        "qm suspend 310 --todisk 1\nState saved, quitting",
        "qm start 310\nResumed VM, removing state",
        "qm start 310\nnetdev net1: not adding 'host_mtu' parameter for migration compat",
        "pvesm free tank:vm-310-disk-1\nwipe the blocks of vm-310-disk-1",
    ],
)
def test_an_unknown_line_that_objects_to_nothing_is_no_failure(session):
    assert not findings_of(f"root@alpha:~# {session}\nroot@alpha:~# \n")


def test_a_failure_inferred_from_unknown_output_is_only_likely():
    (inferred,) = findings_of("root@alpha:~# pveceph mgr create\nstrange state of the keyring\n")
    (stated,) = findings_of("root@alpha:~# pveceph mgr create\nunable to open the keyring\n")
    assert inferred.confidence < 0.8 < stated.confidence


@pytest.mark.parametrize(
    "query", ["hostname\nalpha", "pvesm list a\nVolid Format Type Size VMID\na:b raw images 1 310"]
)
def test_a_query_does_not_hide_a_failed_command(query):
    (finding,) = findings_of(f"root@alpha:~# {query}\nroot@alpha:~# pvesm free a:b\ncannot do that\nroot@alpha:~# \n")
    assert "cannot do that" in finding.summary


def test_the_last_error_of_a_daemon_explains_its_failed_start():
    lines = [
        "pmxcfs[7]: [main] crit: odd state of the seed",
        "pmxcfs[7]: [main] notice: exit proxmox configuration filesystem (-1)",
        "systemd[1]: pve-cluster.service: Control process exited, code=exited, status=255/EXCEPTION",
        "systemd[1]: Failed to start pve-cluster.service - The Proxmox VE cluster filesystem.",
    ]
    (finding,) = findings_of("".join(f"Mar 14 02:13:07 alpha {line}\n" for line in lines))
    assert finding.headline.detail == "odd state of the seed"


def test_an_error_in_a_replication_run_that_ended_normally_raises_no_alarm():
    lines = [
        "start replication job",
        "delete stale replication snapshot error: cannot destroy a",
        "end replication job",
    ]
    assert not case({"alpha/run.log": "".join(f"{AT} 310-0: {line}\n" for line in lines)}).unexplained


def test_a_reason_has_no_syslog_prefix_and_no_perl_location():
    line = "Mar 14 02:13:07 alpha pvedaemon: unable to do it at /usr/share/perl5/PVE/A.pm line 7."
    assert unwrap_reason(line) == "unable to do it"
