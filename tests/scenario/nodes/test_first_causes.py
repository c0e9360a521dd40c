"""The first cause is reported first: crash records, the BMC log and UPS daemons explain a log that ends abruptly."""

from __future__ import annotations

import json
import re
import struct
import zlib

import pytest
from support.bundles.metric_files import JOURNAL, journal_line
from support.checks.case_facts import (
    cause_rule,
    headline_gives_cause,
    headline_rules,
    leading_incident,
    likeliest_cause,
    main_failure,
    time_of_day,
    what_happened,
)
from support.simulations import compose
from support.simulations.cluster_simulation import write_tree

from pveforensics.model import CONFIRMED, LIKELY
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack
from pveforensics.timebase import Meaning

ENDS = """\
Mar 14 01:00:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
Mar 14 01:00:20 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
Mar 14 02:20:00 alpha CRON[2203]: (root) CMD (true)
Mar 14 02:31:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
Mar 14 02:31:31 alpha kernel: [    3.100000] EXT4-fs (dm-1): recovery complete
Mar 14 02:31:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
Mar 14 03:10:00 alpha CRON[1201]: (root) CMD (true)
"""


@pytest.fixture(scope="module")
def pack():
    return load_pack()


def case_of(folder, pack, files):
    for path, text in {"alpha/etc/timezone": "Europe/Vienna\n", **files}.items():
        write_tree({path: text if isinstance(text, bytes) else text.encode()}, folder)
    return analyze([str(folder)], pack)


def assert_lack_of_memory_is_the_cause(case):
    assert likeliest_cause(case) == "out_of_memory"
    assert LIKELY <= leading_incident(case).cause.confidence < CONFIRMED
    assert headline_gives_cause(case)


def test_the_record_of_kdump_dates_the_crash_by_its_name(tmp_path, pack):
    record = "[ 4870.100000] vmbr0: port 2(tap101i0) entered disabled state\n[ 4871.200000] Kernel panic - not syncing: Fatal exception\n"
    case = case_of(
        tmp_path, pack, {"alpha/var/log/syslog": ENDS, "alpha/var/crash/202603140221/dmesg.202603140221": record}
    )
    assert (leading_incident(case).kind, time_of_day(case.summary.at)) == ("kernel-panicked", "01:21:00")
    ends = [finding for finding in case.findings if finding.class_ == "unclean_boot"]
    assert {max(each.causes, key=lambda cause: cause.confidence).cause for each in ends} <= {"kernel_panic"}


def test_a_bmc_log_in_utc_shows_that_the_node_overheated(tmp_path, pack):
    records = """\
   1 | 03/14/2026 | 01:12:50 | Fan #0x31 | Lower Critical going low  | Asserted | Reading 0 < Threshold 400 RPM
   2 | 03/14/2026 | 01:21:33 | Temperature #0x02 | Upper Non-recoverable going high | Asserted | Reading 99 > Threshold 98 degrees C
   3 | 03/14/2026 | 01:21:34 | Processor #0x52 | Thermal Trip | Asserted
   4 | 03/14/2026 | 01:21:35 | Power Unit #0x61 | Power off/down | Asserted
   5 | 03/14/2026 | 01:30:11 | Power Unit #0x61 | Power off/down | Deasserted
"""
    case = case_of(tmp_path, pack, {"alpha/var/log/syslog": ENDS, "alpha/hardware/sel_list.txt": records})
    assert likeliest_cause(case) == "thermal"
    assert "overheat" in case.summary.headline
    rules = {finding.id: finding.rule for finding in case.findings}
    assert {rules[key] for key in case.incidents[0].findings} >= {
        "bmc-fan-failed",
        "bmc-names-hardware",
        "boot-without-shutdown",
    }
    assert [node.name for node in case.nodes] == ["alpha"]


def test_a_shutdown_by_a_ups_monitor_that_lost_contact_is_nobodys_purpose(tmp_path, pack):
    log = """\
Mar 14 02:07:00 alpha nut-monitor[940]: UPS eaton@198.51.100.7 on battery
Mar 14 02:07:20 alpha nut-monitor[940]: Communications with UPS eaton@198.51.100.7 lost
Mar 14 02:07:40 alpha nut-monitor[940]: Executing automatic power-fail shutdown
Mar 14 02:07:45 alpha systemd-logind[702]: System is powering down.
Mar 14 02:08:20 alpha systemd-journald[301]: Journal stopped
"""
    case = case_of(tmp_path, pack, {"alpha/var/log/syslog": log})
    assert headline_rules(case) == {"shut-down-by-ups"}
    assert leading_incident(case).category != "planned"
    assert "The UPS reported a power failure" in main_failure(case).summary
    assert "eaton@198.51.100.7" in what_happened(case)


def journal(*lines):
    """A journal of alpha in March 2026. Each line begins with the day and the time."""
    return "".join(f"2026-03-{line[:2]}T{line[3:11]}+0100 alpha {line[12:]}\n" for line in lines)


def root_and_story(case):
    root = next(finding for finding in case.findings if finding.id == case.summary.root_cause)
    return root, what_happened(case)


ALIVE = "CRON[2201]: (root) CMD (true)"
ISOLATION = (
    f"14 02:00:00 {ALIVE}",
    "14 02:13:07 kernel: ice 0000:17:00.0 ens2f0: NIC Link is Down",
    "14 02:13:09 corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down",
    "14 02:13:09 corosync[1532]:   [KNET  ] host: host: 2 has no active links",
    "14 02:13:09 corosync[1532]:   [KNET  ] link: host: 3 link: 0 is down",
    "14 02:13:09 corosync[1532]:   [KNET  ] host: host: 3 has no active links",
    "14 02:13:16 corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.",
    "14 02:13:20 pve-ha-lrm[1702]: lost lock 'ha_agent_alpha_lock - cfs lock update failed - Permission denied",
    "14 02:13:25 pve-ha-lrm[1702]: status change active => lost_agent_lock",
)
EXPIRY = "14 02:14:11 watchdog-mux[903]: client watchdog expired - disable watchdog updates"
BOOT = "14 02:17:00 kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP"


@pytest.mark.parametrize(("ports", "is_cut_off"), [("ens2f0", True), ("ens2f0.20", True), ("ens2f1", False)])
def test_the_lost_link_of_a_nic_is_the_first_fault_of_a_fence(tmp_path, pack, ports, is_cut_off):
    interfaces = (
        "iface ens2f0 inet static\n\taddress 192.0.2.11/24\n\n"
        f"auto vmbr4\niface vmbr4 inet manual\n\tbridge-ports {ports}\n"
    )
    files = {"alpha/journal.txt": journal(*ISOLATION, EXPIRY, BOOT), "alpha/etc/network/interfaces": interfaces}
    case = case_of(tmp_path, pack, files)
    root, story = root_and_story(case)
    assert root.rule == "card-lost-link"
    assert root.subject == "card:ens2f0@alpha"
    assert leading_incident(case).cause.confidence >= CONFIRMED
    assert headline_gives_cause(case)
    assert ("vmbr4" in story) is is_cut_off


@pytest.mark.parametrize(("last_lines", "bound"), [((), "earliest"), ((EXPIRY,), "about")])
def test_a_guest_outlives_a_log_that_ends_before_the_watchdog_was_due(tmp_path, pack, last_lines, bound):
    started = "14 01:50:00 pvedaemon[800]: VM 105 started with PID 4000."
    restarted = "14 02:18:00 pvedaemon[800]: VM 105 started with PID 2000."
    case = case_of(tmp_path, pack, {"alpha/journal.txt": journal(started, *ISOLATION, *last_lines, BOOT, restarted)})
    assert [row.start_bound for row in case.outages if row.subject == "vm:105"] == [bound]


def test_without_a_logged_expiry_the_cause_of_a_reset_is_hedged(tmp_path, pack):
    case = case_of(tmp_path, pack, {"alpha/journal.txt": journal(*ISOLATION, BOOT)})
    assert LIKELY <= leading_incident(case).cause.confidence < CONFIRMED
    assert main_failure(case).confidence < CONFIRMED


@pytest.mark.parametrize("is_excerpt", [False, True])
def test_weeks_of_errors_of_one_disk_are_the_root_cause_of_its_pool_failure(tmp_path, pack, is_excerpt):
    error = "kernel: I/O error, dev {}, sector 4096 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2"
    lines = [f"{day:02} 03:00:00 {error.format('sdb')}" for day in (2, 5, 9, 13)]
    lines.insert(0, f"01 11:00:00 {error.format('sdf')}")
    lines += (
        f"14 02:13:00 {error.format('sdb')}",
        "14 02:13:01 kernel: WARNING: Pool 'vault' has encountered an uncorrectable I/O failure and has been suspended.",
    )
    if not is_excerpt:
        lines += (f"{day:02} {hour:02}:17:00 {ALIVE}" for day in range(1, 14) for hour in range(24))
    case = case_of(tmp_path, pack, {"alpha/journal.txt": journal(*sorted(lines))})
    root, _ = root_and_story(case)
    assert (root.subject, root.start.iso()[:10]) == ("disk:sdb@alpha", "2026-03-02")
    assert len(case.incidents) == 2


@pytest.mark.parametrize(("log_end", "rule"), [("14 02:40:00", "pressure-high"), ("19 02:40:00", "tasks-hang")])
def test_memory_pressure_explains_only_a_recent_hung_task(tmp_path, pack, log_end, rule):
    log = journal(
        f"14 02:00:00 {ALIVE}",
        "14 02:13:07 kernel: INFO: task kvm:4021 blocked for more than 120 seconds.",
        f"{log_end} {ALIVE}",
    )
    pressure = (
        "==> /proc/pressure/memory <==\n"
        "some avg10=71.00 avg60=70.00 avg300=69.00 total=900\nfull avg10=66.00 avg60=65.00 avg300=64.00 total=800\n"
    )
    case = case_of(tmp_path, pack, {"alpha/journal.txt": log, "alpha/pressure.txt": pressure})
    rules = {finding.id: finding.rule for finding in case.findings}
    (incident,) = (incident for incident in case.incidents if "tasks-hang" in map(rules.get, incident.findings))
    assert rules[incident.findings[0]] == rule


def test_a_link_that_came_back_slower_explains_slow_ceph_operations_and_their_status(tmp_path, pack):
    log = journal(
        "14 02:00:00 kernel: ixgbe 0000:3b:00.0 ens1f0: NIC Link is Up 10 Gbps, Flow Control: RX/TX",
        "14 02:13:07 kernel: ixgbe 0000:3b:00.0 ens1f0: NIC Link is Down",
        "14 02:13:12 kernel: ixgbe 0000:3b:00.0 ens1f0: NIC Link is Up 1 Gbps, Flow Control: RX/TX",
        "14 02:15:00 ceph-osd[3100]: osd.4 77 get_health_metrics reporting 6 slow ops, oldest is osd_op(client.9.0:1)",
        f"14 02:15:30 {ALIVE}",
    )
    health = "HEALTH_WARN 6 slow ops\n[WRN] SLOW_OPS: 6 slow ops, oldest one blocked for 35 sec, osd.4 has slow ops\n"
    case = case_of(tmp_path, pack, {"alpha/journal.txt": log, "alpha/ceph-health-detail.txt": health})
    assert "card-link-slow" in headline_rules(case)
    assert "1 Gbit/s" in case.summary.headline
    assert len(case.incidents) == 1


def metrics(end, samples):
    """An RRD file as rrdtool writes it, with a sample each minute up to `end`: memory in percent, swap in percent, load."""
    names = (b"loadavg", b"maxcpu", b"iowait", b"memtotal", b"memused", b"swaptotal", b"swapused")
    rows = [(load, 8.0, 0.01, 100.0, memory, 100.0, swap) for memory, swap, load in samples]
    data = struct.pack("<4s5s7xd3Q80x", b"RRD", b"0003", 8.642135e130, len(names), 1, 60)
    data += b"".join(struct.pack("<20s100x", name) for name in names)
    data += struct.pack("<20s4x2Q80x", b"AVERAGE", len(rows), 1) + struct.pack("<2q", end, 0)
    data += bytes(112 * len(names) + 80 * len(names)) + struct.pack("<Q", len(rows) - 1)
    return data + b"".join(struct.pack("<7d", *row) for row in rows)


END = 1773451140  # 2026-03-14 01:19 UTC, a minute before the log ends


def test_metrics_show_that_a_node_without_a_word_ran_out_of_memory(tmp_path, pack):
    samples = [(50.0, 0.0, 1.0)] * 10 + [(50.0 + k, 2.5 * k, 1.0 + k) for k in range(40)] + [(99.0, 100.0, 60.0)] * 3
    case = case_of(tmp_path, pack, {"alpha/var/log/syslog": ENDS, "alpha/rrd/pve2-node/alpha": metrics(END, samples)})
    assert_lack_of_memory_is_the_cause(case)


def test_the_cause_rests_on_the_samples_of_the_chart_even_if_no_rrd_file_has_them_yet(tmp_path, pack):
    samples = (
        journal_line("pve2-node/alpha", END - 10 * age, memtotal=100, memused=99 - age) for age in range(40, -1, -1)
    )
    case = case_of(tmp_path, pack, {"alpha/var/log/syslog": ENDS, f"alpha/{JOURNAL}": "".join(samples)})
    assert_lack_of_memory_is_the_cause(case)


@pytest.mark.parametrize("samples", [[(96.0, 0.0, 1.0)] * 50, [(50.0, 90.0, 1.0)] * 50])
def test_consistently_high_memory_usage_is_not_a_cause(tmp_path, pack, samples):
    case = case_of(tmp_path, pack, {"alpha/var/log/syslog": ENDS, "alpha/rrd/pve2-node/alpha": metrics(END, samples)})
    assert (leading_incident(case).cause.basis, likeliest_cause(case)) == ("unknown", "unknown")


def test_sar_and_atop_show_it_as_well(tmp_path, pack):
    def table(title, rows):
        return f"Linux 6.8.12-4-pve (alpha) \t03/14/26 \t_x86_64_\t(8 CPU)\n\n{rows[0][0]}  {title}\n" + "".join(
            f"{at}  {row}\n" for at, row in rows
        )

    times = [f"{hour:02}:{minute}0:01" for hour in (0, 1) for minute in range(6)] + ["02:00:01", "02:10:01"]
    memory = table("kbmemfree %memused", [(at, f"1000 {40 + 4.5 * k:.2f}") for k, at in enumerate(times)])
    swap = table("kbswpfree %swpused", [(at, f"1000 {7.5 * k:.2f}") for k, at in enumerate(times)])
    case = case_of(tmp_path / "sar", pack, {"alpha/var/log/syslog": ENDS, "alpha/sar.txt": f"{memory}\n{swap}"})
    assert_lack_of_memory_is_the_cause(case)
    samples = "".join(
        f"ATOP - alpha   2026/03/14  {at}   ------   10m0s elapsed\n"
        f"MEM | tot   100.0G | free {60 - 4.5 * k:6.1f}G | cache   0.0M | buff   0.0M |\n"
        f"SWP | tot     8.0G | free {8 - 0.6 * k:6.1f}G | vmcom  80.0G | vmlim  90.0G |\n\n"
        for k, at in enumerate(times)
    )
    case = case_of(tmp_path / "atop", pack, {"alpha/var/log/syslog": ENDS, "alpha/atop.txt": samples})
    assert_lack_of_memory_is_the_cause(case)


def test_manually_recorded_evidence_shows_the_cause_too(tmp_path, pack):
    times = [f"{hour:02}:{minute}0:01" for hour in (0, 1) for minute in range(6)] + ["02:00:01", "02:10:01"]
    free = "".join(
        f"Sat Mar 14 {at} CET 2026\n               total        used        free      shared  buff/cache   available\n"
        f"Mem:          100000       {40000 + 4500 * k}        1000          10        2000       {60000 - 4500 * k}\n"
        f"Swap:           8000       {600 * k}        {8000 - 600 * k}\n"
        for k, at in enumerate(times)
    )
    case = case_of(tmp_path / "free", pack, {"alpha/var/log/syslog": ENDS, "alpha/root/free.log": free})
    assert_lack_of_memory_is_the_cause(case)
    vmstat = (
        "procs -----------memory---------- ---swap-- -----io---- -system-- ------cpu----- -----timestamp-----\n"
        " r  b   swpd   free   buff  cache   si   so    bi    bo   in   cs us sy id wa st                 CET\n"
    )
    rows = "".join(
        f" 1  0 {600 * k} {60000 - 4600 * k} 10 100 0 9 1 2 3 4 5 6 {80 - 5 * k} {4 * k} 0 2026-03-14 {at}\n"
        for k, at in enumerate(times)
    )
    case = case_of(tmp_path / "vmstat", pack, {"alpha/var/log/syslog": ENDS, "alpha/root/vmstat.log": vmstat + rows})
    assert_lack_of_memory_is_the_cause(case)
    top = "".join(
        f"top - {at} up {int(at[:2]) - 1}:{at[3:5]},  0 users,  load average: {1 + 4 * k}.00, 1.20, 1.04\n"
        f"%Cpu(s):  1.9 us,  0.7 sy,  0.0 ni, 10.4 id,  {6 * k}.0 wa,  0.0 hi,  0.0 si,  0.0 st\n"
        f"MiB Mem : 100000.0 total, 1000.0 free, {40000 + 4500 * k}.0 used, 2000.0 buff/cache\n"
        f"MiB Swap:   8000.0 total,   100.0 free,   {600 * k}.0 used. 1000.0 avail Mem\n\n"
        for k, at in enumerate(times)
        if at >= "01"
    )
    case = case_of(tmp_path / "top", pack, {"alpha/var/log/syslog": ENDS, "alpha/root/top.log": top})
    assert_lack_of_memory_is_the_cause(case)


def test_a_node_that_wrote_nothing_in_its_last_minutes_was_measured_all_the_same(tmp_path, pack):
    samples = [(50.0, 0.0, 1.0)] * 10 + [(50.0 + k, 2.5 * k, 1.0 + k) for k in range(40)] + [(99.0, 100.0, 60.0)] * 3
    case = case_of(
        tmp_path, pack, {"alpha/var/log/syslog": ENDS, "alpha/rrd/pve2-node/alpha": metrics(END + 660, samples)}
    )
    # Its log ends eleven minutes before the next boot, and its metrics end one minute before it.
    assert_lack_of_memory_is_the_cause(case)


FENCED = """\
Mar 14 02:00:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
Mar 14 02:00:20 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
Mar 14 02:00:25 alpha corosync[1532]:   [QUORUM] Sync members[3]: 1 2 3
Mar 14 02:00:25 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
Mar 14 02:00:40 alpha pve-ha-lrm[1900]: watchdog active
Mar 14 02:00:40 alpha pve-ha-lrm[1900]: status change wait_for_agent_lock => active
Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 3 link: 0 is down
Mar 14 02:13:09 alpha corosync[1532]:   [TOTEM ] Token has not been received in 2737 ms
{card}Mar 14 02:13:14 alpha corosync[1532]:   [QUORUM] Sync members[1]: 1
Mar 14 02:13:14 alpha corosync[1532]:   [TOTEM ] A new membership (1.1f) was formed. Members left: 2 3
Mar 14 02:13:14 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
Mar 14 02:13:14 alpha pmxcfs[1411]: [status] notice: node lost quorum
Mar 14 02:13:20 alpha pve-ha-lrm[1900]: lost lock 'ha_agent_alpha_lock - cfs lock update failed - Permission denied
Mar 14 02:13:25 alpha pve-ha-lrm[1900]: status change active => lost_agent_lock
Mar 14 02:14:10 alpha watchdog-mux[812]: client watchdog expired - disable watchdog updates
Mar 14 02:16:40 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
Mar 14 02:17:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
Mar 14 02:40:00 alpha CRON[1201]: (root) CMD (true)
"""


@pytest.mark.parametrize(
    "card",
    [
        "r8152 2-1:1.0 enx001122334455: NETDEV WATCHDOG: CPU: 3: transmit queue 0 timed out 5140 ms",
        "r8152 2-1:1.0 enx001122334455: Tx timeout",
        "NETDEV WATCHDOG: enx001122334455 (r8152): transmit queue 0 timed out",
    ],
)
def test_a_nic_hang_detected_after_the_peers_were_lost_is_still_the_first_cause(tmp_path, pack, card):
    case = case_of(
        tmp_path, pack, {"alpha/var/log/syslog": FENCED.format(card=f"Mar 14 02:13:12 alpha kernel: {card}\n")}
    )
    assert (leading_incident(case).kind, cause_rule(case)) == ("self-fence", "card-hung")
    assert "enx001122334455 (r8152)" in case.summary.headline


def test_a_nic_reset_after_an_unplugged_cable_is_not_a_hang(tmp_path, pack):
    lines = "".join(
        f"Mar 14 02:13:0{second} alpha kernel: igb 0000:03:00.0 eno1: {text}\n"
        for second, text in ((8, "igb: eno1 NIC Link is Down"), (9, "Reset adapter"))
    )
    case = case_of(tmp_path, pack, {"alpha/var/log/syslog": FENCED.format(card=lines)})
    assert cause_rule(case) == "card-lost-link"
    assert "card-hung" not in {finding.rule for finding in case.findings}


def test_pvesh_metrics_decide_between_load_and_network(tmp_path, pack):
    def samples(memory, load):
        used = {"memtotal": 100, "swaptotal": 100, "maxcpu": 16, "iowait": 0.01}
        return json.dumps(
            [
                {
                    **used,
                    "time": END + 60 * k - 3120,
                    "memused": memory(k),
                    "swapused": max(0, 2 * memory(k) - 100),
                    "loadavg": load,
                }
                for k in range(50)
            ]
        )

    log = FENCED.format(card="")
    case = case_of(
        tmp_path / "calm", pack, {"alpha/var/log/syslog": log, "alpha/metrics.json": samples(lambda _: 30, 0.6)}
    )
    assert (cause_rule(case), likeliest_cause(case)) == ("node-cut-off", "network")
    assert any("metrics show no overload" in finding.summary for finding in case.findings)
    case = case_of(
        tmp_path / "full", pack, {"alpha/var/log/syslog": log, "alpha/metrics.json": samples(lambda k: 50 + k, 40.0)}
    )
    assert likeliest_cause(case) == "out_of_memory"
    assert "memory" in case.summary.headline


SAR_HEAD = "Linux 6.8.12-4-pve (alpha) \t03/14/26 \t_x86_64_\t(8 CPU)\n\n"


def iostat(wait, *times):
    report = (
        f"avg-cpu:  %user %nice %system %iowait %steal %idle\n  2.00 0.00 1.00 {wait} 0.00 20.00\n\n"
        "Device  r/s r_await w/s w_await aqu-sz %util\nnvme0n1 9.0 0.2 9.0 0.3 0.1 97.00\nsdc 1.0 40.0 3.0 1250.0 31.0 95.00\n"
    )
    return SAR_HEAD + "".join(f"03/14/2026 {time} AM\n{report}\n" for time in times)


def vmstat(*waits):
    heading = " r  b   swpd   free   buff  cache   si   so  us sy id wa st                 CET\n"
    rows = (f" 1  9  0 9000 100 9000 0 0 2 1 20 {wait} 0 2026-03-14 02:13:0{k}\n" for k, wait in enumerate(waits))
    return heading + "".join(rows)


@pytest.mark.parametrize(
    ("recording", "rule", "cause"),
    [
        (iostat("77.00", "02:10:00", "02:11:00", "02:12:00", "02:13:00"), "disks-saturated", "storage_stall"),
        (
            f"{SAR_HEAD}02:00:01 CPU %iowait %idle\n02:10:01 all 0.50 0.20\n\n02:00:01 runq-sz ldavg-1\n02:10:01 90 88.00\n",
            "lost-quorum",
            "starved_host",
        ),
        (iostat("1.00", "02:10:00", "02:11:00", "02:12:00", "02:13:00"), "node-cut-off", "network"),
        (iostat("77.00", "01:10:00", "01:11:00", "01:12:00", "01:13:00"), "node-cut-off", "network"),
        (vmstat(1, 80, 90, 2), "node-cut-off", "network"),
    ],
    ids=["a saturated disk", "too few CPUs", "a slow disk that nothing waits for", "an hour earlier", "a brief peak"],
)
def test_only_an_overload_at_the_time_of_a_fence_outweighs_the_network(tmp_path, pack, recording, rule, cause):
    case = case_of(tmp_path, pack, {"alpha/var/log/syslog": FENCED.format(card=""), "alpha/load.txt": recording})
    first, *others = main_failure(case).causes
    assert cause_rule(case) == rule
    assert cause in [each.cause for each in (first, *others) if each.confidence == first.confidence]
    assert {"storage_stall": "sdc", "starved_host": "CPU", "network": "network"}[cause] in case.summary.headline


def qr_address(text):
    data = zlib.compress(text.encode())
    groups = (data[first : first + 7] for first in range(0, len(data), 7))
    widths = (0, 3, 5, 8, 10, 13, 15, 17)
    digits = "".join(f"{int.from_bytes(group, 'little'):0{widths[len(group)]}}" for group in groups)
    return f"https://panic.example.org/#?a=x86_64&v=6.17.2-1-pve&z={digits}\n"


@pytest.mark.parametrize(
    ("screen", "expected"),
    [
        ("KERNEL PANIC!\n\nPlease reboot your computer.\n\nAttempted to kill init!\n", "Attempted to kill init!"),
        ("  KERNEL PANIC !\nhttps://panic.example.org/#?a=x86_64&v=6.17.2-1-pve&z=" + "9" * 40, "no reason was noted"),
        (
            qr_address("[ 4801.100000] Kernel panic - not syncing: Fatal exception in interrupt\n"),
            "Fatal exception in interrupt",
        ),
    ],
    ids=["the text", "a damaged address", "only the address"],
)
def test_the_panic_screen_explains_the_end_of_a_boot(tmp_path, pack, screen, expected):
    case = case_of(tmp_path, pack, {"alpha/var/log/syslog": ENDS, "alpha/screen.txt": screen})
    panic = main_failure(case)
    assert (panic.rule, time_of_day(panic.start), panic.start.meaning) == (
        "kernel-panicked",
        "01:20:00",
        Meaning.LAST_LINE,
    )
    assert any(expected in finding.summary for finding in case.findings)


def test_a_node_is_reset_manually_after_a_long_nic_hang(tmp_path, pack):
    card = "Mar 14 02:13:12 alpha kernel: NETDEV WATCHDOG: eno1 (tg3): transmit queue 0 timed out\n"
    log = "".join(
        line
        for line in FENCED.format(card=card).splitlines(keepends=True)
        if "pve-ha-lrm" not in line and "watchdog-mux" not in line
    )
    went_on = "".join(f"Mar 14 02:{minute}:00 alpha CRON[2201]: (root) CMD (true)\n" for minute in range(15, 36, 5))
    boot = log.index("Mar 14 02:16:40")
    log = log[:boot] + went_on + log[boot:].replace("02:16:40", "02:36:40").replace("02:17:00", "02:37:00")
    case = case_of(tmp_path, pack, {"alpha/var/log/syslog": log})
    assert (leading_incident(case).kind, cause_rule(case)) == ("boot-without-shutdown", "card-hung")
    assert "eno1" in case.summary.headline


def test_a_fence_after_systemctl_kill_names_the_request_and_asks_for_no_core_dump(tmp_path):
    files = dict(compose.SCENARIOS["corosync-crash-fences"]().files)
    log = files["gamma/var/log/syslog"].decode()
    request = "corosync.service: Sent signal SIGKILL to main process 1532 (corosync) on client request."
    ending = "corosync.service: Main process exited, code=killed, status=9/KILL"
    log = re.sub(r"(?m)^(.*)corosync.service: Main process exited.*$", rf"\1{request}\n\1{ending}", log)
    write_tree({**files, "gamma/var/log/syslog": log.encode()}, tmp_path)
    case = analyze([str(tmp_path)], load_pack((), examples=False))
    assert "systemctl kill" in what_happened(case)
    assert "missing_evidence" not in {fact.topic for fact in case.summary.facts}
