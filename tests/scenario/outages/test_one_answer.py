"""Status, downtime, repair and `compare` agree on whether and when an outage ended, however clumsy its repair was."""

import random
from typing import NamedTuple

import pytest
from support.bundles.collected_state import DAY, case_of, log, output
from support.checks.invariants import SUMMARY_CHECKS
from support.recordings.repaired_recordings import recorded_case

from pveforensics.case.document import make_document
from pveforensics.compare.reports import ComparedReport
from pveforensics.compare.rows import compare_findings
from pveforensics.model.outages import Capability
from pveforensics.timebase import SECOND, parse_moment

START = parse_moment(f"{DAY}T09:30:00Z")
CONFIGURATION = "cores: 1\nmemory: 512\nonboot: 1\nscsi0: ssd:100/vm-100-disk-0.qcow2,size=8G\n"


class Drill(NamedTuple):
    """The lines of a fault that begins at second 0 and of its repair, each with its second."""

    lines: list[tuple[int, str]]
    guests: tuple[str, ...] = ()


def clock(second):
    return START.plus(second).iso()[11:19]


@pytest.mark.parametrize(("requested_s", "is_planned"), [(-5, True), (35, False)])
def test_timeouts_make_a_shutdown_unplanned_only_if_they_preceded_its_request(tmp_path, requested_s, is_planned):
    timeout = "pvestatd[9]: VM 100 qmp command failed - VM 100 qmp command 'query-proxmox-support' failed - got timeout"
    request, (_, result) = task(requested_s, "qmshutdown")
    lines = [(second, timeout) for second in range(0, 50, 10)]
    case = analyzed(tmp_path, [*lines, request, (50, result), *task(80, "qmstart")], 1500)
    assert [row.planned for row in case.downtimes if row.effect == "down"] == [is_planned]


def task(second, kind, result="OK"):
    began = START.us // SECOND + second
    upid = f"UPID:oak:{began % 65536:08X}:{(second + 9000) * 100:08X}:{began:08X}:{kind}:100:root@pam:"
    messages = (f"starting task {upid}", f"end task {upid} {result}")
    return [(second, f"pvedaemon[900]: <root@pam> {message}") for message in messages]


def started(second, unit):
    return [(second, f"systemd[1]: Started {unit}.service - A service.")]


def failed_start(attempts, end):
    failures = [line for second in (5, *attempts) for line in task(second, "qmstart", "bridge 'vmbr7' does not exist")]
    return Drill([*task(0, "qmshutdown"), *failures, *task(end, "qmstart")], ("vm:100",))


def killed_guest(attempts, end):
    kill = "kernel: Out of memory: Killed process 4242 (kvm) total-vm:9000kB, anon-rss:8000kB, file-rss:0kB"
    lines = [(0, kill), (0, "systemd[1]: 100.scope: A process of this unit has been killed by the OOM killer.")]
    lines += (line for second in attempts for line in task(second, "qmstart", "start failed: QEMU exited with code 1"))
    return Drill([*lines, *task(end, "qmstart")], ("vm:100",))


def unusable_key(attempts, end):
    error = "pveproxy[77]: /etc/pve/local/pveproxy-ssl.key: failed to load local private key (key_file or key)"
    lines = [(second, error) for second in range(0, end - 2, 10)]
    lines += (line for second in (*attempts, end) for line in started(second, "pveproxy"))
    return Drill([*lines, (end + 40, "pvedaemon[900]: <root@pam> successful auth for user 'root@pam'")])


def crashing_daemon(attempts, end):
    crash = "systemd[1]: pvedaemon.service: Main process exited, code=killed, status=11/SEGV"
    lines = [(0, crash), *((second + 3, crash) for second in attempts)]
    return Drill(lines + [line for second in (*attempts, end) for line in started(second, "pvedaemon")])


def analyzed(folder, lines, until, status="running", files=()):
    """Return the case of a bundle that was collected at a second of the drill."""
    logged = (f"{clock(second)} {text}" for second, text in (*task(-900, "qmstart"), *lines) if second < until)
    listing = f"      VMID NAME  STATUS     MEM(MB)    BOOTDISK(GB) PID\n       100 web   {status}    512   8.00 0\n"
    bundle = {
        "oak/var/log/syslog": log(*logged, until=clock(until)),
        "oak/etc/pve/nodes/oak/qemu-server/100.conf": CONFIGURATION,
        "oak/commands/qm-list.txt": output("qm list", listing, at=clock(until)),
    }
    case = case_of(folder, bundle | dict(files))
    assert [(check.__name__, fault) for check in SUMMARY_CHECKS for fault in check(case)] == []
    return case


def only_failure(case):
    [incident] = [each for each in case.summary.incidents if each.category in ("outage", "warning")]
    return incident


def compared(during, after):
    """Return what `compare` says about the main failure of the earlier bundle."""
    rows = compare_findings(*(ComparedReport(make_document(case), "bundle") for case in (during, after)))
    return {row.status for row in rows if row.rule == only_failure(during).kind}


@pytest.mark.parametrize("seed", range(2))
@pytest.mark.parametrize("fault", [failed_start, killed_guest, unusable_key, crashing_daemon])
def test_every_part_of_the_report_has_the_same_end(fault, seed, tmp_path):
    chance = random.Random(f"{fault.__name__} {seed}")
    attempts = sorted(chance.sample(range(100, 1500, 100), chance.randint(2, 4)))
    end = attempts[-1] + chance.randint(60, 300)
    drill = fault(attempts, end)
    during = analyzed(tmp_path / "during", drill.lines, attempts[0] + 30, "stopped" if drill.guests else "running")
    after = analyzed(tmp_path / "after", drill.lines, end + chance.randint(120, 900))

    assert only_failure(during).status in ("ongoing", "unknown")
    assert not any(row.end for row in during.downtimes)
    incident = only_failure(after)
    assert (after.summary.status, incident.status, incident.category) == ("recovered", "recovered", "outage")
    assert incident.end == START.plus(end)
    rows = [(row.subject, row.start, row.end, row.incident) for row in after.downtimes]
    assert rows == [(guest, START, incident.end, incident.incident) for guest in drill.guests]
    assert not after.repairs
    assert compared(during, after) == {"repaired"}


def test_a_restart_alone_does_not_show_that_the_web_interface_works(tmp_path):
    case = analyzed(tmp_path, unusable_key([], 300).lines, 330)
    assert only_failure(case).status == "unknown"


def test_a_start_that_fails_long_after_a_stop_ends_the_planned_downtime(tmp_path):
    lines = [*task(0, "qmshutdown"), *task(2000, "qmstart", "bridge 'vmbr7' does not exist"), *task(2300, "qmstart")]
    case = analyzed(tmp_path, lines, 2500)
    assert [(row.planned, row.duration_s) for row in case.downtimes] == [(True, 2000), (False, 300)]


def test_the_restart_of_a_hung_guest_belongs_to_the_hang(tmp_path):
    timeout = "pvestatd[9]: VM 100 qmp command failed - VM 100 qmp command 'query-proxmox-support' failed - got timeout"
    lines = [(second, timeout) for second in range(0, 600, 10)]
    lines += task(400, "qmreset", "VM 100 qmp command 'system_reset' failed - got timeout")
    case = analyzed(tmp_path, [*lines, *task(600, "qmstop"), *task(630, "qmstart")], 1500)
    incident = only_failure(case)
    assert (incident.status, incident.end) == ("recovered", START.plus(630))
    assert [(row.effect, row.planned) for row in case.downtimes] == [("hung", False), ("down", False)]
    assert [row.effect for row in case.impact] == ["hung"]


@pytest.mark.parametrize("is_repair", [True, False])
def test_a_reboot_is_planned_unless_it_ends_an_outage(is_repair, tmp_path):
    lines = crashing_daemon([], 780 if is_repair else 200).lines
    lines += [(600, "systemd-logind[5]: System is rebooting."), *task(610, "qmshutdown")]
    lines += [
        (630, "systemd[1]: Reached target reboot.target - System Reboot."),
        (631, "systemd-journald[3]: Journal stopped"),
    ]
    lines += [(750, "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP"), *task(800, "qmstart")]
    case = analyzed(tmp_path, lines, 1500)
    assert only_failure(case).status == "recovered"
    assert [row.planned for row in case.downtimes] == [not is_repair]
    assert any("restarted during the outage" in row.text for row in case.story) is is_repair


def test_a_resume_on_a_storage_that_is_still_full_does_not_end_the_pause(tmp_path):
    used = ((START.us // SECOND + second, 1000 if 0 < second < 500 else 600) for second in range(-100, 900, 10))
    samples = "".join(f"update /var/lib/rrdcached/db/pve2-storage/oak/ssd {at}:1000:{size}\n" for at, size in used)
    files = {"oak/var/lib/rrdcached/journal/rrd.journal.1777000000.0": samples}
    case = analyzed(tmp_path, [*task(305, "qmresume"), *task(555, "qmresume")], 900, files=files)
    assert only_failure(case).status == "recovered"
    assert "ssd" in case.summary.headline
    assert [(row.effect, row.duration_s, row.bound) for row in case.downtimes] == [("paused", 555, "at_most")]


def test_a_requested_pause_is_no_failure(tmp_path):
    case = analyzed(tmp_path, [*task(0, "qmpause"), *task(20, "qmresume")], 300)
    assert case.summary.status == "no_failure"
    assert [(row.planned, row.duration_s, row.actor) for row in case.downtimes] == [(True, 20, "root@pam")]


@pytest.mark.parametrize(
    ("name", "end", "downtimes_s"),
    [
        ("idmap-not-delegated", "00:00:47", [405]),
        ("access-log-owned-by-root", "00:09:58", []),
        ("shutdown-holds-lock", "00:13:05", [45]),
        ("config-db-duplicate", "00:06:09", [637, 669, 709, 585, 608]),
    ],
)
def test_a_recorded_outage_is_one_incident_that_ends_with_its_repair(name, end, downtimes_s):
    case = recorded_case(name)
    incident = only_failure(case)
    assert (incident.category, incident.status, incident.end.iso()[11:19]) == ("outage", "recovered", end)
    assert [round(row.duration_s) for row in case.downtimes if not row.planned] == downtimes_s
    assert not case.repairs
    assert compared(recorded_case(name, "during"), case) == {"repaired"}


def test_a_service_is_out_until_it_starts_and_not_until_its_last_error():
    (row,) = (row for row in recorded_case("config-db-duplicate").outages if row.subject == "service:pve-cluster@pve1")
    assert (row.effect, row.start.iso()[11:19], row.end.iso()[11:19]) == ("down", "23:54:20", "00:02:07")


def test_each_outage_of_a_recorded_cluster_lies_between_two_signs_of_working():
    outages = recorded_case("network-edit").history.outages.by_capability
    [*_, restart] = outages[Capability.parse("running:ct:300")]
    signs = (restart.last_worked, *restart.failures, restart.worked_again)
    assert [sign.at.iso()[11:19] for sign in signs] == ["01:18:38", "01:44:57", "01:46:13", "01:46:56"]
    for capability, end in (("quorum@pmx-b", "01:25:19"), ("web@pmx-b", "01:41:06")):
        [outage] = outages[Capability.parse(capability)]
        assert outage.worked_again.at.iso()[11:19] == end
