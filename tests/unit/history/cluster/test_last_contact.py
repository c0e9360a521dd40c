"""What the peers' logs add to the end of a boot, and what may be concluded from it."""

from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

BOOT = "kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP"
LINK_UP = "kernel: [   75.000000] igb 0000:03:00.0 eno1: igb: eno1 NIC Link is Up 1000 Mbps Full Duplex"
CRON = "CRON[2201]: (root) CMD (true)"
MEMBERSHIP = "corosync[1532]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1"
UNCLEAN_BOOT = [
    ("02:30:00", BOOT),
    ("02:30:01", "kernel: [    1.100000] EXT4-fs (dm-1): recovery complete"),
    ("02:30:02", "systemd-journald[301]: File /var/log/journal/aa/system.journal corrupted or uncleanly shut down, renaming and replacing."),
    ("02:30:10", "systemd[1]: Started cron.service - Regular background program processing daemon."),
]  # fmt: skip
COROSYNC_CONF = """nodelist {
  node {
    name: alpha
    nodeid: 1
  }
  node {
    name: beta
    nodeid: 2
  }
}
"""
PACK = load_pack((), examples=False)


def analyze_logs(folder, console="", **logs):
    for node, lines in logs.items():
        (folder / node).mkdir()
        text = "".join(f"2026-03-14T{time}+00:00 {node} {message}\n" for time, message in lines)
        (folder / node / "syslog").write_text(text)
    (folder / "alpha" / "corosync.conf").write_text(COROSYNC_CONF)
    if console:
        (folder / "alpha" / "console.log").write_text(console)
    return analyze([str(folder)], PACK)


def finding_of(case, rule):
    (finding,) = (each for each in case.findings if each.rule == rule)
    return finding


def time_of(moment):
    return moment.iso()[11:19]


def loses_alpha(minute):
    return [
        (f"{minute}:00", "corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down"),
        (f"{minute}:07", MEMBERSHIP),
        (f"{minute}:07", "corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 1"),
    ]


def test_a_node_is_not_down_while_it_is_still_a_member(tmp_path):
    case = analyze_logs(tmp_path, alpha=[("02:10:00", CRON), *UNCLEAN_BOOT], beta=loses_alpha("02:17"))
    assert time_of(finding_of(case, "boot-without-shutdown").start) == "02:17:00"
    assert time_of(next(boot for boot in case.history.boots if boot.node == "alpha").end) == "02:17:00"


def test_a_node_that_logs_after_its_peers_lost_it_ends_with_its_last_line(tmp_path):
    case = analyze_logs(tmp_path, alpha=[("02:18:00", CRON), *UNCLEAN_BOOT], beta=loses_alpha("02:17"))
    assert time_of(finding_of(case, "boot-without-shutdown").start) == "02:18:00"


def test_a_shutdown_is_planned_if_the_peers_saw_the_node_leave(tmp_path):
    shutdown = [("02:10:00", CRON), ("02:12:00", "systemd-logind[702]: System is powering down.")]
    leave = [("02:12:30", "corosync[1532]:   [CFG   ] Node 1 was shut down by sysadmin"), ("02:12:30", MEMBERSHIP)]
    case = analyze_logs(tmp_path, alpha=[*shutdown, *UNCLEAN_BOOT], beta=leave)
    assert finding_of(case, "orderly-shutdown").nodes == ("alpha",)


def test_silence_rules_out_no_cause(tmp_path):
    case = analyze_logs(tmp_path, alpha=[("02:10:00", CRON), *UNCLEAN_BOOT])
    ruled_out = {each.cause for each in finding_of(case, "boot-without-shutdown").ruled_out}
    assert ruled_out.isdisjoint({"kernel_panic", "hardware", "thermal", "starved_host", "fencing"})


def test_nodes_that_boot_together_suggest_a_power_loss(tmp_path):
    alpha, beta = ([(time, CRON), *UNCLEAN_BOOT] for time in ("02:10:00", "02:05:00"))
    case = analyze_logs(tmp_path, alpha=alpha, beta=beta)
    assert [each.causes[0].cause for each in case.findings if each.class_ == "unclean_boot"] == ["power_loss"] * 2


def test_a_panic_on_the_console_belongs_to_the_boot_that_ended_at_its_uptime(tmp_path):
    later_boot = [
        *UNCLEAN_BOOT,
        ("02:31:15", LINK_UP),
        ("02:34:00", "systemd-logind[702]: System is rebooting."),
        ("02:35:00", BOOT),
    ]
    console = (
        "[  120.000000] sysrq: Trigger a crash\n[  120.000100] Kernel panic - not syncing: sysrq triggered crash\n"
    )
    case = analyze_logs(tmp_path, console, alpha=[("02:00:00", BOOT), ("02:01:15", LINK_UP), *later_boot])
    panic = finding_of(case, "kernel-panicked")
    assert time_of(panic.start) == "02:02:00"
    assert panic.causes[0].cause == "operator"
    assert "kernel_panic" not in [each.cause for each in panic.causes]
    assert not any("kernel pin" in each.text for each in panic.remedies)
