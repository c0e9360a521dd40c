"""A downtime is planned only while the plan holds, and one that lasts has a duration."""

import csv
import io
from datetime import UTC, datetime

import pytest
from support.checks.all_checks import find_all_faults
from support.checks.case_facts import found_status

from pveforensics.case.document import make_document
from pveforensics.pipeline import analyze
from pveforensics.report.downtime_table import downtime_csv
from pveforensics.report.html import report_html
from pveforensics.report.story.compose import StoryReport
from pveforensics.rulepack import load_pack
from pveforensics.timebase import SECOND

START = 1773482400
END = 2000
BOOT = "kernel: Linux version 6.8.12-13-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC"
PMXCFS_STARTED = "systemd[1]: Started pve-cluster.service - The Proxmox VE cluster filesystem."


def task(first, kind, program="pve-guests"):
    upid = f"UPID:alpha:{first:08X}:{first * 100:08X}:{START + first:08X}:{kind}:200:root@pam:"
    prefix = f"{program}[1500]: <root@pam>"
    return [(first, f"{prefix} starting task {upid}"), (first + 2, f"{prefix} end task {upid} OK")]


def stop(at, program="pve-guests"):
    """CT 200 is down from two seconds later."""
    return [
        *task(at, "vzshutdown", program),
        (at + 2, "systemd[1]: pve-container@200.service: Deactivated successfully."),
    ]


def reboot(at):
    """The node boots a minute later."""
    return [
        (at, "systemd-logind[390]: System is rebooting."),
        (at + 10, "systemd[1]: Reached target reboot.target - System Reboot."),
        (at + 11, "systemd-journald[300]: Journal stopped"),
        (at + 60, BOOT),
    ]


def failure(at, unit, description):
    return [
        (at, f"systemd[1]: {unit}.service: Failed with result 'exit-code'."),
        (at, f"systemd[1]: Failed to start {unit}.service - {description}."),
    ]


FIRST_BOOT = [(0, BOOT), (5, PMXCFS_STARTED), *task(20, "vzstart")]
PLANNED_REBOOT = [*FIRST_BOOT, *reboot(600), *stop(602)]
NO_PMXCFS = [
    (665, "pmxcfs[203]: [main] crit: Unable to resolve node name 'alpha' to a non-loopback IP address"),
    *failure(665, "pve-cluster", "The Proxmox VE cluster filesystem"),
]
NO_AUTOSTART = failure(675, "pve-guests", "PVE guests")
FINISHED_BOOT = [
    (665, PMXCFS_STARTED),
    (690, "systemd[1]: Startup finished in 4.1s (kernel) + 26.0s (userspace) = 30.1s."),
]


@pytest.fixture
def report_of(tmp_path):
    def write_and_analyze(lines, onboot=1):
        in_order = sorted([*lines, (END, "CRON[2302]: (root) CMD (true)")], key=lambda line: line[0])
        log = "".join(f"{datetime.fromtimestamp(START + at, UTC).isoformat()} alpha {text}\n" for at, text in in_order)
        files = {"syslog": log, "etc/pve/nodes/alpha/lxc/200.conf": f"arch: amd64\nhostname: web\nonboot: {onboot}\n"}
        for name, text in files.items():
            path = tmp_path / "alpha" / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text)
        case = analyze([str(tmp_path)], load_pack(examples=False))
        report = StoryReport(make_document(case))
        assert find_all_faults(case, report, report_html(report)) == []
        return case, report

    return write_and_analyze


def table_of(case, report):
    """Return the intent, the seconds and the end of each row of the CSV, with which `outages` must agree."""
    rows = list(csv.DictReader(io.StringIO(downtime_csv(report))))
    table = [(row["planned"], float(row["duration_s"] or "nan"), row["end_bound"]) for row in rows]
    outages = [row for row in case.outages if row.kind == "guest"]
    assert [(row.planned, row.ongoing) for row in outages] == [
        (plan == "yes", end == "ongoing") for plan, _, end in table
    ]
    return table


@pytest.mark.parametrize(
    ("repair", "back"),
    [
        ([*NO_AUTOSTART, *reboot(700), (765, PMXCFS_STARTED), *task(780, "vzstart")], 782),
        ([*reboot(700), (765, PMXCFS_STARTED), *task(780, "vzstart")], 782),
        ([*NO_AUTOSTART, (705, PMXCFS_STARTED), *task(715, "vzstart", "pct")], 717),
    ],
    ids=["by a reboot", "before the turn of the guests", "without a reboot"],
)
def test_the_plan_ends_with_a_boot_without_pmxcfs_however_soon_that_is_repaired(report_of, repair, back):
    case, report = report_of([*PLANNED_REBOOT, *NO_PMXCFS, *repair])
    assert table_of(case, report) == [("yes", 665 - 604, "exact"), ("no", back - 665, "exact")]
    assert [(row.subjects, row.planned) for row in report.story.impact if row.is_of_guests] == [(["ct:200"], False)]
    assert any("CT 200 stayed down because" in statement.text for statement in report.story.statements)


@pytest.mark.parametrize("trouble", [[], NO_PMXCFS], ids=["healthy", "pmxcfs starts at its second attempt"])
def test_a_boot_that_starts_the_guest_keeps_the_plan(report_of, trouble):
    case, report = report_of([*PLANNED_REBOOT, *trouble, (670, PMXCFS_STARTED), *task(680, "vzstart")])
    assert table_of(case, report) == [("yes", 682 - 604, "exact")]


def test_two_healthy_reboots_in_a_row_are_planned(report_of):
    case, report = report_of([*PLANNED_REBOOT, (665, PMXCFS_STARTED), *reboot(670), *task(750, "vzstart")])
    assert table_of(case, report) == [("yes", 752 - 604, "exact")]


def test_the_plan_ends_with_the_boot_that_leaves_a_guest_off(report_of):
    started_manually = [(0, BOOT), *task(300, "vzstart", "pct")]
    case, report = report_of([*started_manually, *reboot(600), *stop(602), *FINISHED_BOOT], onboot=0)
    assert table_of(case, report) == [("yes", 660 - 604, "exact"), ("no", END - 660, "ongoing")]
    assert case.summary.status == "no_failure"
    (period,) = (period for row in report.story.impact for period in row.periods)
    assert datetime.fromisoformat(period.start).timestamp() == START + 604


def test_a_guest_that_is_still_stopped_on_request_has_a_duration(report_of):
    case, report = report_of([*FIRST_BOOT, *stop(602, "pct")])
    assert table_of(case, report) == [("yes", END - 604, "ongoing")]
    assert found_status(case) == "no_failure"


def test_a_guest_that_was_stopped_before_a_reboot_is_not_missed_after_it(report_of):
    case, report = report_of(
        [(0, BOOT), *task(100, "vzstart", "pct"), *stop(200, "pct"), *reboot(600), *FINISHED_BOOT], 0
    )
    assert table_of(case, report) == [("yes", END - 202, "ongoing")]


def test_a_removed_guest_collects_no_downtime(report_of):
    case, _ = report_of([*FIRST_BOOT, *stop(602, "pct"), *task(700, "vzdestroy", "pct")])
    assert [(row.start_us // SECOND - START, row.ongoing, row.duration_s) for row in case.downtimes] == [
        (604, False, None)
    ]
