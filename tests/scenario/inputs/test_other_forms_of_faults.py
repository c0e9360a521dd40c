"""A kind of fault gets its diagnosis and its cure in whichever form it is pasted, and its harmless twin gets neither."""

import pytest
from support.bundles.pve import case_of_paste, case_on_disk, excerpt, pack

from pveforensics.rulepack.signatures import match_line, shared_index


def rules_of(case):
    return {finding.rule for finding in case.findings}


def commands_of(case):
    return " ".join(f"{step.remedy.text} {step.remedy.command}" for step in case.steps)


STATUS_OF_GUESTS = """\
root@alpha:~# systemctl status pve-guests
● pve-guests.service - PVE guests
     Active: activating (start) since Sat 2026-03-14 02:10:00 UTC; {age} ago

Mar 14 02:10:00 alpha systemd[1]: Starting pve-guests.service - PVE guests...
Mar 14 02:10:02 alpha pvesh[900]: waiting for quorum ...
{later}"""


@pytest.mark.parametrize(
    ("age", "later", "has_waited"),
    [("47min", "", True), ("9s", "", False), ("5min", "Mar 14 02:10:06 alpha pvesh[900]: got quorum\n", False)],
)
def test_the_status_of_a_unit_shows_how_long_its_guests_have_waited_for_quorum(tmp_path, age, later, has_waited):
    case = case_of_paste(tmp_path, STATUS_OF_GUESTS.format(age=age, later=later))
    assert ("start-without-quorum" in rules_of(case)) is has_waited


@pytest.mark.parametrize(
    ("program", "message", "kind"),
    [
        ("", "qemu status update error: got timeout", "service.status_error"),
        ("", "status update error: unable to apply firewall changes", "service.firewall_not_applied"),
        ("pve-firewall", "status update error: unable to apply firewall changes", "service.firewall_not_applied"),
    ],
)
def test_a_message_without_its_tag_belongs_to_the_program_that_explains_more_of_it(program, message, kind):
    signature, _ = match_line(shared_index(pack().signatures), program, "", message)
    assert signature.kind == kind


def test_an_error_in_a_sentence_is_quoted_without_the_sentence(tmp_path):
    case = case_of_paste(tmp_path, "Since Monday, we keep seeing `storage status update error: got timeout` there.\n")
    assert [error.fields["text"] for error in case.unexplained] == ["storage status update error: got timeout"]


def test_a_known_error_without_a_finding_gets_the_check_of_its_verdict(tmp_path):
    files = excerpt("02:10:00 pmxcfs[800]: [dcdb] crit: cpg_send_message failed: CS_ERR_TRY_AGAIN")
    case = case_on_disk(tmp_path, files)
    assert not case.findings
    assert [(step.remedy.node, step.remedy.command.split()[:3]) for step in case.steps if step.immediate] == [
        ("alpha", ["systemctl", "status", "corosync"])
    ]


@pytest.mark.parametrize(("states", "is_loss"), [(["blocking"], False), (["blocking", "forwarding"], True)])
def test_a_link_that_drops_before_its_port_has_forwarded_is_being_set_up(tmp_path, states, is_loss):
    ports = [f"02:10:00 kernel: vmbr0: port 1(eno1) entered {state} state" for state in states]
    link = "kernel: bnxt_en 0000:3b:00.0 eno1: NIC Link is"
    files = excerpt(*ports, f"02:10:02 {link} Down", f"02:10:06 {link} Up, 10000 Mbps full duplex")
    assert ("nic-trouble" in rules_of(case_on_disk(tmp_path, files))) is is_loss


def test_no_step_names_a_node_unknown(tmp_path):
    text = "[KNET  ] link: host: 3 link: 0 is down\n[KNET  ] host: host: 3 has no active links\n"
    case = case_of_paste(tmp_path, text + "[TOTEM ] Token has not been received in 2737 ms\n", "pasted.txt")
    assert {step.remedy.node for step in case.steps if step.remedy.command} == {"node3 and this node"}


@pytest.mark.parametrize(
    ("on_other", "nodes"),
    [
        ('cat /etc/os-release\nNAME="Fedora Linux"\n', ["alpha"]),
        ("pveversion\npve-manager/8.4.1/2a5fa54a\n", ["alpha", "desk"]),
    ],
)
def test_a_machine_of_which_only_a_common_file_is_pasted_is_no_node(tmp_path, on_other, nodes):
    text = f"root@alpha:~# pveversion\npve-manager/8.4.1/2a5fa54a\nroot@desk:~# {on_other}"
    assert [node.name for node in case_of_paste(tmp_path, text, "pasted.txt").nodes] == nodes


def test_an_error_of_vfio_leads_to_its_device(tmp_path):
    error = "kvm: -device vfio-pci,host=0000:0b:00.0: vfio 0000:0b:00.0: failed to open /dev/vfio/9: Device or resource busy"
    path = "alpha/var/log/pve/tasks/0/UPID:alpha:00001000:00002000:69B4C000:qmstart:100:root@pam:"
    case = case_on_disk(tmp_path, {path: f"{error}\nTASK ERROR: start failed: QEMU exited with code 1\n"})
    assert "lspci -nnk -s 0000:0b:00.0" in commands_of(case)


def test_queued_guests_get_both_ha_services(tmp_path):
    case = case_of_paste(tmp_path, "root@alpha:~# ha-manager status\nquorum OK\nservice vm:100 (alpha, queued)\n")
    assert "systemctl enable --now pve-ha-lrm pve-ha-crm" in commands_of(case)


@pytest.mark.parametrize(
    ("error", "compares_keys"),
    [
        ("monclient(hunting): handle_auth_bad_method server allowed_methods [2] but i only support [2]", True),
        ("abort", False),
    ],
)
def test_only_a_refused_ceph_daemon_has_its_key_compared(tmp_path, error, compares_keys):
    files = excerpt(
        f"02:10:00 ceph-osd[900]: 2026-03-14T02:10:00.000+0000 7f00 -1 {error}",
        "02:10:01 systemd[1]: ceph-osd@7.service: Failed with result 'exit-code'.",
        "02:10:11 systemd[1]: ceph-osd@7.service: Start request repeated too quickly.",
    )
    commands = commands_of(case_on_disk(tmp_path, files))
    assert "systemctl start ceph-osd@7" in commands
    assert ("ceph auth get-key osd.7 | grep -cFf - /var/lib/ceph/osd/ceph-7/keyring" in commands) is compares_keys


def test_an_unmounted_directory_is_mounted_without_storage_cfg(tmp_path):
    error = (
        "unable to activate storage 'usb' - directory is expected to be a mount point but is not mounted: '/mnt/usb'"
    )
    assert "mount /mnt/usb" in commands_of(case_of_paste(tmp_path, f"TASK ERROR: {error}\n"))
