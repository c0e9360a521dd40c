"""One file with several logs, outputs and remarks gives the facts of its parts, and each of them once."""

import pytest
from support.bundles.collected_state import PACK
from support.checks.case_facts import headline_rules, printed_headline
from support.command_line import run

from pveforensics.model import BootManner
from pveforensics.pipeline import analyze


def case_of(folder, text):
    (folder / "pasted.txt").write_text(text)
    return analyze([str(folder / "pasted.txt")], PACK)


def stamped(*lines, offset="+0200"):
    return "".join(f"2026-06-16T{line[:8]}{offset} elm {line[9:]}\n" for line in lines)


def resource_row(guest, name, node, status, pool=""):
    """Return the cells that Proxmox VE 8 prints for a guest under HA."""
    traffic = ["31.20 GiB", "8.01 GiB"]
    sizes = ["4", "32.00 GiB", "8.00 GiB", "6.91 GiB"]
    kind, _, vmid = guest.partition("/")
    start = [guest, kind, "", "", "0.02%", "0.00 B", *traffic, "started", "", ""]
    return [*start, *sizes, name, *traffic, node, "", pool, status, "", "prod;db", "0", "3w 2d 4h", vmid]


RESOURCES = [
    resource_row("lxc/220", "wiki", "elm", "running"),
    resource_row("qemu/210", "2fa", "elm", "io-error", pool="sales"),
    resource_row("qemu/211", "paused", "ash", "running"),
    resource_row("qemu/212", "mail.example.org", "ash", "io-error"),
]


@pytest.mark.parametrize("prompt", ["", "root@oak:~# pvesh get /cluster/resources | grep -e qemu -e lxc\n"])
@pytest.mark.parametrize("bar", ["│", "|", ""])
def test_a_table_of_resources_shows_paused_vms_without_its_header(tmp_path, prompt, bar):
    case = case_of(tmp_path, prompt + "".join(f"{bar} {f' {bar} '.join(row)} {bar}\n" for row in RESOURCES))
    names = {row.guest: row.name for row in case.impact}
    assert names == {"vm:210": "2fa", "vm:212": "mail.example.org"}
    nodes = {guest: finding.nodes for finding in case.findings for guest in finding.guests}
    assert nodes == {"vm:210": ("elm",), "vm:212": ("ash",)}


def test_a_redacted_report_has_no_name_from_a_table_of_resources(tmp_path):
    row = resource_row("qemu/210", "ledger", "elm", "io-error", pool="harvest")
    (tmp_path / "pasted.txt").write_text(f"│ {' │ '.join(row)} │\n")
    run("analyze", "pasted.txt", "--redact", "-o", "report.html", "--json", "report.json", cwd=tmp_path)
    text = (tmp_path / "report.html").read_text() + (tmp_path / "report.json").read_text()
    assert "io-error" in text
    assert [name for name in ("ledger", "harvest") if name in text] == []


HARMLESS = stamped(*(f"09:{minute:02}:00 pmxcfs[16]: [status] notice: received log" for minute in range(40)))
HA_ROWS = "service ct:220 (ash, error)\nservice vm:210 (elm, started)\n"
POOLS = (
    "NAME    SIZE  ALLOC   FREE  CKPOINT  EXPANDSZ   FRAG    CAP  DEDUP    HEALTH  ALTROOT\n"
    "vault  21.8T  9.12T  12.7T        -         -    11%    41%  1.00x  DEGRADED  -\n"
)


@pytest.mark.parametrize("output", [HA_ROWS, POOLS])
@pytest.mark.parametrize("form", ["{log}{output}", "{output}\n{log}", "{log}\nAnd this:\n{output}\n{log}"])
def test_an_output_without_a_prompt_is_read_beside_a_longer_log(tmp_path, output, form):
    alone = headline_rules(case_of(tmp_path, output))
    assert alone
    assert headline_rules(case_of(tmp_path, form.format(log=HARMLESS, output=output))) == alone


def test_an_output_that_a_log_message_quotes_is_not_the_current_state(tmp_path):
    quoted = "".join(" " * 45 + line for line in POOLS.splitlines(keepends=True))
    case = case_of(tmp_path, stamped("08:00:00 weekly-report[99]: pools of last week:") + quoted + HARMLESS)
    assert not case.findings


def boot_list(*boots):
    rows = enumerate(boots, 1 - len(boots))
    return "".join(
        f"{index:3} {f'{-index}c' * 16} Tue 2026-06-16 {first} CEST Tue 2026-06-16 {last} CEST\n"
        for index, (first, last) in rows
    )


def last(*starts, day="Tue Jun 16"):
    return "".join(f"reboot   system boot  6.14.11-4-pve    {day} {start}   still running\n" for start in starts)


@pytest.mark.parametrize(
    ("login", "first_entry"),
    [("14:22", "14:22:51"), ("14:22", "14:23:10"), ("14:23:40 2026", "14:22:51"), ("14:22:51 2026", "14:22:51")],
)
@pytest.mark.parametrize("prompts", [("", ""), ("root@elm:~# last\n", "root@elm:~# journalctl --list-boots\n")])
def test_two_lists_of_one_boot_show_one_crash(tmp_path, login, first_entry, prompts):
    listed = boot_list(("08:10:14", "14:20:31"), (first_entry, "16:40:02"))
    [node] = case_of(tmp_path, prompts[0] + last(login, "08:10") + prompts[1] + listed).nodes
    assert [boot.manner for boot in node.boots] == [BootManner.UNCLEAN, BootManner.OPEN]


def test_a_boot_gets_the_seconds_of_its_first_journal_entry(tmp_path):
    text = last("14:22", "08:10") + boot_list(("08:10:14", "14:22:05"), ("14:22:51", "16:40:02"))
    [node] = case_of(tmp_path, text).nodes
    assert node.boots[-1].start.iso() == "2026-06-16T12:22:51.000Z"


def test_two_quick_boots_in_both_lists_stay_two(tmp_path):
    listed = boot_list(("08:10:14", "14:20:31"), ("14:22:51", "14:23:10"), ("14:24:40", "16:40:02"))
    [node] = case_of(tmp_path, last("14:24", "14:22", "08:10") + listed).nodes
    assert len(node.boots) == 3


COMMENTS = "# Restarts in the server room.\n# Nobody was logged in.\n" * 3
REMARKS = "Restarts in the server room.\nNobody was logged in.\n" * 3
ROWS = "{} 07:44:02 CEST Tue 2026-06-16 21:05:40 CEST\nTue 2026-06-16 21:07:12 CEST Tue 2026-06-16 23:00:00 CEST\n"


@pytest.mark.parametrize(
    ("preface", "heading", "nodes"),
    [(COMMENTS, "##### {}", "ash elm"), (REMARKS, "=== {} ===", "ash elm"), (COMMENTS, "# {}", "pve1 pve2")],
)
@pytest.mark.parametrize("has_own_sections", [False, True])
def test_headings_name_the_hosts_below_a_preface(tmp_path, preface, heading, nodes, has_own_sections):
    boots = last("21:07:12 2026", "07:44:02 2026")
    days = ("Mon 2026-06-15", "Tue 2026-06-16")
    dated = {node: ROWS.format(day) for node, day in zip(nodes.split(), days, strict=True)}
    sections = [*dated.items(), *dict.fromkeys(dated, boots).items()]
    if not has_own_sections:
        sections = [(node, row + boots) for node, row in dated.items()]
    case = case_of(tmp_path, preface + "".join(f"{heading.format(node)}\n{text}" for node, text in sections))
    crashes = {node.name: [boot.manner for boot in node.boots].count(BootManner.UNCLEAN) for node in case.nodes}
    assert crashes == dict.fromkeys(nodes.split(), 1)
    assert {row.start.iso() for row in case.outages} == {"2026-06-16T19:05:40.000Z"}


def test_sections_with_different_outputs_are_no_hosts(tmp_path):
    case = case_of(tmp_path, f"{COMMENTS}## symptom\nThe lights flickered at 21:05.\n## proof\n{last('21:07:12 2026')}")
    assert {"symptom", "proof"}.isdisjoint(node.name for node in case.nodes)


NAMED = "dmeventd[512]: WARNING: Thin pool {}-tpool data is now 100.00% full."
NUMBERED = "kernel: device-mapper: thin: 252:{}: switching pool to out-of-data-space ({} IO) mode"
DATA, FAST = NAMED.format("pve-data"), NAMED.format("nvme-fast")
QUEUES, FAILS = NUMBERED.format(6, "queue"), NUMBERED.format(6, "error")


@pytest.mark.parametrize(
    ("lines", "pools"),
    [
        ([f"09:10:02 {DATA}", f"09:10:03 {QUEUES}", f"09:11:05 {FAILS}"], {"pve/data"}),
        ([f"09:10:02 {QUEUES}", f"09:10:11 {DATA}"], {"pve/data"}),
        ([f"09:10:02 {DATA}", f"09:11:05 {FAILS}"], {"pve/data"}),
        (
            [f"09:10:02 {DATA}", f"09:10:03 {QUEUES}", f"09:40:00 {NUMBERED.format(9, 'queue')}", f"09:40:04 {FAST}"],
            {"pve/data", "nvme/fast"},
        ),
        ([f"09:10:02 {DATA}", f"09:10:03 {QUEUES}", f"09:40:00 {NUMBERED.format(9, 'queue')}"], {"pve/data", "252:9"}),
        ([f"09:10:02 {DATA.replace('100.00', '80.02')}", f"09:10:03 {QUEUES}"], {"252:6"}),
    ],
)
def test_a_device_number_is_the_thin_pool_that_filled_up_with_it(tmp_path, lines, pools):
    case = case_of(tmp_path, stamped(*lines))
    full = (interval for interval in case.history.intervals if interval.state == "offline")
    assert sorted(interval.fields["storage"] for interval in full) == sorted(pools)


OFFLINE = [f"10:12:{second}1 pvestatd[14]: storage 'shelf' is not online" for second in range(4)]
RANGES = ["10:05-10:30", "09:00-11:00 CEST", "10:05:00-10:30:00", "10:05 - 10:30", "(10:05-10:30)"]


@pytest.mark.parametrize("times", [*RANGES, "10:05:00-10:30"])
def test_a_range_above_a_log_does_not_replace_its_offset(tmp_path, times):
    case = case_of(tmp_path, f"## NAS, 2026-06-16 {times}\n{stamped(*OFFLINE)}")
    assert "since at least 10:12" in printed_headline(case)


def local_log(heading):
    return f"{heading}\n" + "".join(f"Jun 16 {line[:8]} elm {line[9:]}\n" for line in OFFLINE)


@pytest.mark.parametrize(
    ("times", "utc"),
    [
        (" 10:05-10:30", "10:12"),
        (" 10:05-10:30 CEST", "08:12"),
        (" 10:30:00-05:00", "15:12"),
        ("T10:30-05:00", "15:12"),
    ],
)
def test_only_an_offset_above_a_log_is_its_time_zone(tmp_path, times, utc):
    [finding] = case_of(tmp_path, local_log(f"Saved 2026-06-16{times}")).findings
    assert finding.start.iso().startswith(f"2026-06-16T{utc}")


def test_a_storage_keeps_its_name_on_a_node_that_has_only_an_address(tmp_path):
    listing = "Name Type Status Total Used Available %\ntank-vm zfspool inactive 0 0 0 0.00%\n"
    case = case_of(tmp_path, f"ssh root@192.0.2.14 pvesm status\n{listing}")
    assert "tank-vm" in printed_headline(case)


def test_a_daemon_that_timed_out_while_stopping_is_said_to_have_been_stopped(tmp_path):
    timeouts = {"State 'stop-sigterm' timed out. Killing.": True, "start operation timed out. Terminating.": False}
    for message, was_stopping in timeouts.items():
        results = (message, "Failed with result 'timeout'.")
        case = case_of(tmp_path, stamped(*(f"09:02:11 systemd[1]: pve-cluster.service: {text}" for text in results)))
        [finding] = (finding for finding in case.findings if finding.rule == "daemon-crashed")
        assert ("was being stopped" in finding.headline.lead) == was_stopping
