"""Excerpts about hardware point in the right direction, and claim no more than they show."""

import pytest
from support.bundles.pve import case
from support.checks.case_facts import fields_of, found_status, rules_of

SILENT = "pvestatd[1402]: VM 240 qmp command failed - VM 240 qmp command 'query-proxmox-support' failed - unable to connect to VM 240 qmp socket - timeout after 51 retries"
LINK = "kernel: igb 0000:05:00.0 eno1: igb: eno1 NIC Link is {}"


def pasted(*lines):
    """Analyze a terminal session, in which a line with a time is from the journal and any other is a command."""
    rows = (f"Mar 14 {line[:8]} alpha{line[8:]}" if line[0].isdigit() else f"root@alpha:~# {line}" for line in lines)
    return case({"terminal.txt": "".join(f"{row}\n" for row in rows)})


def rules(result):
    return sorted(finding.rule for finding in result.findings)


def test_a_vm_that_hangs_with_a_lockup_is_part_of_its_incident():
    slow = "pvestatd[1402]: status update time (8.110 seconds)"
    polls = [f"09:33:{second} {line}" for second in (12, 22, 32, 42, 52) for line in (SILENT, slow)]
    result = pasted(*polls, "09:33:55 kernel: watchdog: BUG: soft lockup - CPU#6 stuck for 48s! [kvm:48213]")
    assert [rules_of(result, each.findings) for each in result.incidents] == [{"cpu-lockup", "guest-not-answering"}]


@pytest.mark.parametrize(("command", "found"), [("ifreload -a", []), ("ifreload -a -s", ["nic-trouble"])])
def test_a_typed_restart_of_the_network_explains_a_brief_loss_of_the_link(command, found):
    lines = (f"16:20:31 {LINK.format('Down')}", f"16:20:37 {LINK.format('Up 1000 Mbps Full Duplex')}")
    assert rules(pasted(command, "journalctl -k -n 2", *lines)) == found


@pytest.mark.parametrize(
    ("command", "until", "status"),
    [("journalctl -b -p 3", "07:50", "unknown"), ("cat saved", "19:00", "unknown"), ("journalctl", "07:50", "ongoing")],
)
def test_a_log_of_errors_cannot_show_that_a_service_stayed_down(command, until, status):
    failure = "07:12:40 systemd[1]: Failed to start pveproxy.service - PVE API Proxy Server."
    assert pasted(command, failure, f"{until}:00 chronyd[800]: Selected source 192.0.2.1").summary.status == status


@pytest.mark.parametrize(("slot", "count"), [("0b:00", 1), ("00:1f", 2)])
def test_the_functions_of_a_card_are_one_problem_unlike_those_of_the_chipset(slot, count):
    stuck = (
        "20:31:0{1} kernel: vfio-pci 0000:{0}.{1}: Unable to change power state from D3cold to D0, device inaccessible"
    )
    assert rules(pasted(stuck.format(slot, 0), stuck.format(slot, 1))) == ["passed-device-stuck"] * count


def test_commands_that_fail_on_several_disks_at_once_are_a_shared_fault():
    failed = "02:09:40 kernel: sd 4:0:{}:0: [{}] tag#3 FAILED Result: hostbyte=DID_TIME_OUT driverbyte=DRIVER_OK"
    assert rules(pasted(*(failed.format(*disk) for disk in enumerate(("sdb", "sdc", "sdd"))))) == ["several-disks-fail"]


@pytest.mark.parametrize(
    ("functions", "scattered"), [(("d_lookup", "tcp_ack", "kfree"), "yes"), (("kfree",) * 3, "no")]
)
def test_only_oopses_in_unrelated_code_point_to_the_memory(functions, scattered):
    report = ("Linux version 6.8.12-4-pve (build@proxmox)", "Oops: 0000 [#1] SMP NOPTI", "RIP: 0010:{}+0x5b/0xe0")
    times = ("00:00", "30:00", "30:00")
    steps = list(zip(times, report, strict=True))
    result = pasted(
        *(f"0{hour}:{at} kernel: {line.format(name)}" for hour, name in enumerate(functions) for at, line in steps)
    )
    assert [fields["scattered"] for fields in fields_of(result, "kernel_fault")] == [scattered] * 3
    assert any("Memtest86+" in step.remedy.text for step in result.steps) is (scattered == "yes")


def test_all_restarts_in_a_list_of_boots_are_counted():
    boot = " {:2} {:032x} Sun 2026-02-15 {:02}:03:00 UTC Sun 2026-02-15 {:02}:02:00 UTC\n"
    rows = "".join(boot.format(number - 4, 2**127 + number, 4 * number, 4 * number + 4) for number in range(5))
    assert "four times" in case({"boots.txt": f"root@alpha:~# journalctl --list-boots\n{rows}"}).summary.headline


def test_the_refused_start_of_a_running_guest_is_no_failure_in_a_task_list():
    tasks = (
        "UPID:alpha:00011243:2B8572F0:6A1D3F5C:vzstart:310:root@pam: 6A1D3F5E OK\n"
        "UPID:alpha:00011292:2B857480:6A1D3F60:vzstart:310:root@pam: 6A1D3F60 CT 310 already running\n"
    )
    assert found_status(case({"alpha/var/log/pve/tasks/index": tasks})) == "no_failure"


def test_one_message_for_several_disks_is_not_truncated():
    line = "[Tue May 26 03:10:27 2026] sd {}:0:0:0: [sd{}] Write cache: enabled, read cache: enabled, supports DPO and FUA\n"
    result = case({"alpha/dmesg.txt": "".join(line.format(*disk) for disk in enumerate("abcd"))})
    assert result.complete
