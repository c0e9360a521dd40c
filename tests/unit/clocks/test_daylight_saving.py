"""In the night in which the clocks change, a log without a time zone is dated correctly or said to be ambiguous."""

from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from stamped_logs import bsd, log, moments, run, zone_file
from support.checks.case_facts import explanation_of

from pveforensics.model import Options, WallClock
from pveforensics.pipeline import analyze
from pveforensics.report.clock import ReportClock
from pveforensics.report.prose import plain_prose
from pveforensics.rulepack import load_pack
from pveforensics.summary.times import between_times
from pveforensics.timebase import parse_moment

FALL, SPRING = ("Europe/Vienna", "2025-10-26T01:00Z"), ("Europe/Vienna", "2025-03-30T01:00Z")
US_FALL = ("America/Chicago", "2025-11-02T07:00Z")
LOST = "corosync[9]:   [QUORUM] This node is within the non-primary component and will NOT provide any services."
GAINED = "corosync[9]:   [QUORUM] This node is within the primary component and will provide service."


def write_night(folder, zone, change, tasks, node="alpha"):
    """Write a log that lacks quorum for 15 minutes around a change. `tasks` are the minutes that prove an offset."""

    def at(minute):
        return (datetime.fromisoformat(change) + timedelta(minutes=minute)).astimezone(ZoneInfo(zone))

    rows = [(-8, LOST), (7, GAINED), *((minute, "CRON[7]: (root) CMD (true)") for minute in range(-200, 200, 3))]
    for minute in tasks:
        upid = f"UPID:{node}:00000100:00000200:{int(at(minute).timestamp()):08X}:vncshell::root@pam:"
        rows.append((minute, f"pvedaemon[8]: <root@pam> starting task {upid}"))
    (folder / f"{node}.log").write_text(
        "".join(f"{at(minute):%b %e %T} {node} {text}\n" for minute, text in sorted(rows))
    )


def read_night(folder, **options):
    """Return the durations without quorum, and whether the report doubts them."""
    case = analyze([str(folder)], load_pack(examples=False), Options(year=2025, **options))
    is_doubted = any("--timezone" in text for text in explanation_of(case))
    return [row.duration_s for row in case.outages if row.kind == "quorum"], is_doubted


@pytest.mark.parametrize(
    ("night", "tasks"),
    [
        *((FALL, tasks) for tasks in [(-150, 20), (-150,), (150,), ()]),
        *((SPRING, tasks) for tasks in [(-190, 20), (-10, 10)]),
        (US_FALL, (90,)),
        (("Europe/London", FALL[1]), (-150, 20)),
        (("America/Denver", "2025-03-09T09:00Z"), (-30, 90)),
        (("Australia/Adelaide", "2025-04-05T16:30Z"), (-150, 20)),
        (("America/Santiago", "2025-04-06T03:00Z"), (-150,)),
        # These zones have the offset of one that changes, but do not change.
        (("Africa/Johannesburg", FALL[1]), (-150,)),
        (("Africa/Lagos", SPRING[1]), (-150,)),
        (("UTC", FALL[1]), ()),
    ],
)
def test_a_quarter_of_an_hour_stays_one(tmp_path, night, tasks):
    write_night(tmp_path, *night, tasks)
    assert read_night(tmp_path) == ([900], False)


@pytest.mark.parametrize(
    ("night", "tasks"), [(SPRING, ()), (SPRING, (-30,)), (SPRING, (20,)), (US_FALL, ()), (US_FALL, (20,))]
)
def test_an_unproven_change_is_stated_and_the_option_settles_it(tmp_path, night, tasks):
    write_night(tmp_path, *night, tasks)
    assert read_night(tmp_path)[1]
    assert read_night(tmp_path, timezone=night[0]) == ([900], False)


def test_a_node_changes_with_the_peer_that_proves_the_change(tmp_path):
    write_night(tmp_path, *SPRING, (-150, 20))
    write_night(tmp_path, *SPRING, (-150,), node="beta")
    assert read_night(tmp_path) == ([900, 900], False)


def test_all_lines_of_an_excerpt_move_to_the_second_pass_together():
    stamps = (bsd(f"Oct 26 {time}:00") for time in ("02:50", "02:55", "03:05"))
    timeline = run(log("alpha/syslog", *stamps, mtime="2025-10-26T03:00:00"), zone_file(FALL[0]))
    assert [moment[11:16] for moment in moments(timeline)] == ["01:50", "01:55", "02:05"]


@pytest.mark.parametrize(
    ("day", "words"),
    [("10-26", "02:55 CEST and 02:30 CET"), ("03-30", "01:55 CET and 03:30"), ("10-27", "01:55 and 02:30")],
)
def test_a_period_across_the_change_names_both_zones(day, words):
    first, last = (parse_moment(f"2025-{day}T{time}Z") for time in ("00:55", "01:30"))
    clock = ReportClock(WallClock(FALL[0]), last.us, (first.us, last.us)).with_rounding()
    assert plain_prose(between_times(first, last), clock) == f" between {words}"
