"""Determining the time zone of timestamps that have none, including hours that a DST change repeats or skips."""

import json

import pytest
from stamped_logs import bsd, iso, line, log, moments, run, utc, zone_file

import pveforensics
from pveforensics.clocks.dating.zones import NodeZone
from pveforensics.errors import UsageError
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack
from pveforensics.sources.readings import (
    TimeHint,
    WrittenStamp,
)
from pveforensics.timebase import TimeBasis


def test_the_configured_zone_holds_for_summer_and_winter():
    timeline = run(
        log("alpha/syslog", bsd("Jul 1 12:00:00"), bsd("Nov 1 12:00:00"), mtime="2026-11-01T12:00:00"),
        zone_file("Europe/Berlin"),
    )
    assert moments(timeline) == ["2026-07-01T10:00:00", "2026-11-01T11:00:00"]
    assert (timeline.clocks["alpha"].timezone, timeline.clocks["alpha"].timezone_basis) == (
        "Europe/Berlin",
        "etc/timezone",
    )


def test_utc_is_assumed_and_noted_if_no_time_zone_is_known():
    timeline = run(log("alpha/syslog", bsd("Jul 1 12:00:00"), mtime="2026-07-01T12:00:00"))
    assert timeline.clocks["alpha"].timezone is None
    assert timeline.clocks["alpha"].timezone_basis == "assumed UTC"
    assert any("alpha" in note and "UTC" in note for note in timeline.notes)


@pytest.mark.parametrize(("requested", "name"), [("Europe/Berlin", "Europe/Berlin"), ("Europe/London", "+02:00")])
def test_the_option_names_the_zone_if_it_has_the_offset_of_the_timestamps(tmp_path, requested, name):
    path = tmp_path / "syslog"
    path.write_text(
        "".join(f"2026-07-01T12:00:0{second}+02:00 alpha CRON[7]: (root) CMD (true)\n" for second in range(4))
    )
    case = analyze([str(path)], load_pack((), examples=False), Options(timezone=requested))
    assert case.summary.clock.zone == name


def test_the_option_gives_the_zone_only_where_the_bundle_does_not():
    first = log("alpha/syslog", bsd("Jul 1 12:00:00"), mtime="2026-07-01T12:00:00")
    second = log("beta/syslog", bsd("Jul 1 12:00:00"), mtime="2026-07-01T12:00:00", node="beta")
    timeline = run(first, second, zone_file("Europe/Berlin", "beta"), timezone="America/New_York")
    assert {event.evidence[0].path: event.at.iso()[11:13] for event in timeline.events} == {
        "alpha/syslog": "16",
        "beta/syslog": "10",
    }
    with pytest.raises(UsageError, match="--timezone"):
        run(first, timezone="Mars/Olympus")


def test_a_node_without_a_time_zone_uses_that_of_its_peers_with_a_note():
    first = log("alpha/syslog", bsd("Jul 1 12:00:00"), mtime="2026-07-01T12:00:00")
    timeline = run(first, zone_file("Europe/Berlin", "beta"))
    assert moments(timeline) == ["2026-07-01T10:00:00"]
    assert "weak" in timeline.clocks["alpha"].timezone_basis
    assert any("alpha/syslog" in note for note in timeline.notes)


def test_a_silent_node_borrows_an_offset_that_the_others_prove():
    stated = log("beta/syslog", iso("2026-07-01T12:00:00.5-04:00"), node="beta")
    timeline = run(log("alpha/syslog", line(9, bsd("Jul 1 15:00:00"), ring="9.9"), mtime="2026-07-01T19:00:00"), stated)
    assert moments(timeline) == ["2026-07-01T16:00:00", "2026-07-01T19:00:00"]
    assert {clock.timezone for clock in timeline.clocks.values()} == {"-04:00"}


def test_the_same_messages_in_a_log_with_offsets_give_the_zone():
    local = [line(k, bsd(f"Jul 1 12:00:0{k}"), ring=f"1.{k}") for k in (1, 2, 3)]
    stated = [line(k, iso(f"2026-07-01T10:00:0{k}.5+00:00"), ring=f"1.{k}") for k in (1, 2, 3)]
    timeline = run(log("alpha/syslog", *local), log("alpha/journal.txt", *stated))
    assert timeline.clocks["alpha"].timezone == "+02:00"
    assert len(timeline.events) == 3
    assert all(len(event.evidence) == 2 and event.at.basis is TimeBasis.STATED for event in timeline.events)


def test_a_file_whose_epochs_contradict_the_node_is_read_in_its_own_zone():
    started = bsd("Nov 22 10:00:01")
    hint = TimeHint(1, "upid", started, utc("2026-11-22T10:00:00") * 1_000_000, exact=True)
    timeline = run(log("alpha/task.log", started, hints=[hint]), zone_file("Europe/Berlin"))
    assert moments(timeline) == ["2026-11-22T10:00:01"]
    assert any("alpha/task.log" in note for note in timeline.notes)


def test_the_repeated_hour_at_the_end_of_dst_is_resolved_by_line_order():
    times = ["01:59:50", "02:10:00", "02:40:00", "02:59:59", "02:00:01", "02:30:00", "03:00:05"]
    timeline = run(
        log("alpha/syslog", *(bsd(f"Oct 25 {time}") for time in times), mtime="2026-10-25T03:00:00"),
        zone_file("Europe/Berlin"),
    )
    expected = ["23:59:50", "00:10:00", "00:40:00", "00:59:59", "01:00:01", "01:30:00", "02:00:05"]
    assert [event.at.iso()[11:19] for event in timeline.events] == expected
    assert all(event.at.error_us <= 1_000_000 for event in timeline.events)


def test_a_lone_line_in_the_repeated_hour_may_be_off_by_an_hour():
    scan = log("alpha/syslog", bsd("Oct 25 02:30:00"), mtime="2026-10-25T03:00:00")
    assert run(scan, zone_file("Europe/Berlin")).events[0].at.error_us >= 3600 * 1_000_000


def test_a_log_that_begins_in_the_second_pass_is_resolved_from_its_end():
    scan = log("alpha/syslog", bsd("Oct 25 02:55:00"), bsd("Oct 25 03:00:05"), mtime="2026-10-25T03:00:00")
    assert moments(run(scan, zone_file("Europe/Berlin")))[0] == "2026-10-25T01:55:00"


def test_a_time_that_spring_skips_is_read_with_its_doubt():
    event = run(
        log("alpha/syslog", bsd("Mar 29 02:30:00"), mtime="2026-03-29T03:00:00"), zone_file("Europe/Berlin")
    ).events[0]
    assert event.at.error_us >= 3600 * 1_000_000


def test_a_leap_second_is_not_an_error():
    stamp = WrittenStamp("Dec 31 23:59:60", None, None, 12, 31, 86_400)
    assert moments(run(log("alpha/syslog", stamp, mtime="2017-01-01T00:00:00"))) == ["2017-01-01T00:00:00"]


@pytest.mark.parametrize(
    "again",
    [("Jul 1 10:00:00", "Jul 1 10:00:03", "Jul 1 10:07:30"), ("Jul 1 06:00:01", "Jul 1 06:00:03", "Jul 1 06:07:30")],
)
def test_one_log_attached_in_two_time_zones_is_reported_once(again):
    """As syslog writes it, and as `journalctl` prints it for someone elsewhere."""
    said = ({"n": "1", "pid": "7"}, {"n": "2", "pid": "7"}, {"n": "3", "pid": "8"})
    here, there = (
        log(
            path,
            *(line(k, bsd(at), **fields) for k, (at, fields) in enumerate(zip(times, said, strict=True), 1)),
            mtime="2026-07-01T12:30:00",
        )
        for path, times in (
            ("alpha/syslog", ("Jul 1 12:00:00", "Jul 1 12:00:03", "Jul 1 12:07:30")),
            ("alpha/journal.txt", again),
        )
    )
    timeline = run(here, there)
    assert [len(event.evidence) for event in timeline.events] == [2, 2, 2]
    assert moments(timeline)[2] == "2026-07-01T12:07:30"


def test_two_boots_hours_apart_are_not_duplicates():
    files = [
        log(
            path,
            *(line(k, bsd(f"Jul 1 {hour}:00:0{k}"), n=str(k), pid=str(k + hour)) for k in (1, 2, 3, 4)),
            mtime="2026-07-01T12:30:00",
        )
        for path, hour in (("alpha/boot-0.txt", 12), ("alpha/boot-1.txt", 10))
    ]
    assert len(run(*files).events) == 8


def test_errors_fifteen_minutes_into_their_tasks_do_not_imply_a_time_zone():
    """A task log has no timestamps, so its lines are identified by the start time of the task."""
    errors = [line(k, bsd(f"Jul {k} 12:15:00"), n=str(k)) for k in (1, 2, 3)]
    begun = (
        WrittenStamp("", epoch_us=utc(f"2026-07-0{k}T10:00:00") * 1_000_000, resolution_us=600_000_000)
        for k in (1, 2, 3)
    )
    tasks = [
        log(f"alpha/tasks/{k}", line(1, at, n=str(k)), mtime="2026-07-04T12:00:00") for k, at in enumerate(begun, 1)
    ]
    timeline = run(log("alpha/syslog", *errors, mtime="2026-07-04T12:00:00"), *tasks, zone_file("Europe/Berlin"))
    assert {"2026-07-01T10:15:00", "2026-07-03T10:15:00"} <= set(moments(timeline))


@pytest.mark.parametrize(
    ("day", "times", "gaps"),
    [
        ("Oct 25", ["01:50", "02:45", "02:00", "02:50", "03:30"], 0),
        ("Mar 29", ["01:00", "01:50", "03:10", "03:50"], 0),
        ("Mar 29", ["01:00", "01:50", "04:10", "04:50"], 1),
    ],
)
def test_a_change_of_daylight_saving_time_is_no_gap(tmp_path, day, times, gaps):
    log = tmp_path / "syslog"
    log.write_text("".join(f"{day} {time}:00 alpha CRON[7]: (root) CMD (true)\n" for time in times))
    case = pveforensics.analyze(log, timezone="Europe/Berlin", year=2026)
    (node,) = json.loads(case.to_json())["nodes"]
    assert len(node["coverage"]) - 1 == gaps


@pytest.mark.parametrize(("local", "offset"), [(0, 1), (100, 1), (250, 1), (251, 2), (300, 2), (451, 3), (900, 3)])
def test_a_zone_without_rules_has_the_offset_that_was_seen_nearest_in_time(local, offset):
    zone = NodeZone(None, "", None, seen=((100, 1), (200, 1), (300, 2), (400, 2), (500, 3)))

    assert zone.offsets(local) == (offset, offset)
