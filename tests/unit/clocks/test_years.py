"""Determining the year of timestamps that have none."""

import datetime as dt

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from stamped_logs import UTC, bsd, iso, line, log, moments, run, stamp_of, utc
from support.variations import rounds

from pveforensics.sources.logfiles import rotation_of
from pveforensics.sources.readings import (
    Document,
    TimeHint,
    UndatedSnapshot,
)
from pveforensics.timebase import TimeBasis


def test_the_file_time_gives_the_year_and_december_belongs_to_the_one_before():
    timeline = run(log("alpha/syslog", bsd("Dec 31 23:59:58"), bsd("Jan 1 00:00:01"), mtime="2026-01-01T00:05:00"))
    assert moments(timeline) == ["2025-12-31T23:59:58", "2026-01-01T00:00:01"]
    assert timeline.events[0].at.basis is TimeBasis.YEAR_INFERRED
    assert timeline.clocks["alpha"].year_basis == "file time"


def test_a_timestamp_after_the_file_time_belongs_to_the_previous_year():
    timeline = run(log("alpha/syslog", bsd("Nov 22 09:00:00"), mtime="2026-03-01T00:00:00"))
    assert moments(timeline) == ["2025-11-22T09:00:00"]
    assert timeline.clocks["alpha"].year_basis == "file time only (weak)"
    assert any("year was estimated" in note for note in timeline.notes)


@pytest.mark.parametrize(
    "path", ["alpha/syslog-2024-05-20.txt", "20240518 outage/syslog", "alpha/var/log/syslog-20240520"]
)
def test_a_date_in_the_name_outweighs_the_time_of_a_copy(path):
    assert moments(run(log(path, bsd("May 19 09:00:00"), mtime="2026-03-01T00:00:00"))) == ["2024-05-19T09:00:00"]
    assert moments(run(log(path, bsd("May 19 09:00:00"), mtime="2026-05-19T09:10:00"))) == ["2026-05-19T09:00:00"]


def test_the_29th_of_february_finds_its_leap_year():
    timeline = run(log("alpha/syslog", bsd("Feb 29 12:00:00"), bsd("Mar 1 12:00:00"), mtime="2026-03-02T00:00:00"))
    assert moments(timeline)[0] == "2024-02-29T12:00:00"


def test_the_time_is_unknown_if_nothing_gives_the_year():
    timeline = run(log("alpha/syslog", bsd("Nov 22 09:00:00")))
    assert moments(timeline) == [None]
    assert timeline.coverage == ()
    assert any("--year" in note for note in timeline.notes)


def test_the_year_option_is_the_fallback():
    records = [bsd("Dec 31 09:00:00"), bsd("Jan 1 09:00:00")]
    assert moments(run(log("alpha/syslog", *records), year=2024)) == ["2023-12-31T09:00:00", "2024-01-01T09:00:00"]
    other = log("beta/syslog", iso("2026-01-01T09:00:00+00:00"), node="beta")
    assert moments(run(log("alpha/syslog", *records), other, year=2024))[0] == "2025-12-31T09:00:00"


def test_an_epoch_in_a_line_gives_the_year_and_time_zone():
    started = bsd("Nov 22 10:00:01")
    hint = TimeHint(2, "upid", started, utc("2024-11-22T09:00:00") * 1_000_000, exact=True)
    timeline = run(log("alpha/syslog", bsd("Nov 22 09:59:00"), started, hints=[hint], mtime="2026-11-23T00:00:00"))
    assert moments(timeline) == ["2024-11-22T08:59:00", "2024-11-22T09:00:01"]
    assert timeline.clocks["alpha"].timezone == "+01:00"
    assert timeline.clocks["alpha"].year_basis == "upid in line 2"


def test_the_build_date_of_a_kernel_is_not_the_year_of_its_boot():
    boot = bsd("Sep 10 10:00:01")
    hint = TimeHint(1, "kernel-build", boot, utc("2024-08-01T09:00:00") * 1_000_000)
    assert moments(run(log("alpha/syslog", boot, hints=[hint], mtime="2026-09-10T11:00:00"))) == ["2026-09-10T10:00:01"]


def test_an_active_line_dates_the_lines_below_it():
    hint = TimeHint(1, "active", local="2023-12-31 23:59:50", zone="CET")
    record = line(5, bsd("Jan 1 00:10:00"))
    timeline = run(log("alpha/status.txt", record, hints=[hint], mtime="2026-06-01T00:00:00"))
    assert moments(timeline) == ["2023-12-31T23:10:00"]
    assert timeline.clocks["alpha"].timezone_basis == "abbreviation"


def test_neighbors_with_a_year_date_those_without():
    timeline = run(log("alpha/syslog", bsd("Dec 30 10:00:00"), iso("2026-01-02T10:00:00+00:00"), bsd("Jan 3 10:00:00")))
    assert moments(timeline) == ["2025-12-30T10:00:00", "2026-01-02T10:00:00", "2026-01-03T10:00:00"]


def test_command_output_and_other_nodes_date_a_log_without_a_usable_file_time():
    dump = Document(
        "beta/pvecm.txt",
        "quorum",
        1,
        "",
        snapshots=(UndatedSnapshot("quorum", 1, "", local="2022-04-05 10:00:00"),),
        node_hint="beta",
    )
    timeline = run(log("alpha/syslog", bsd("Apr 5 09:00:00"), mtime="2026-11-23T00:00:00"), dump)
    assert moments(timeline) == ["2022-04-05T09:00:00"]
    assert "beta/pvecm.txt" in timeline.clocks["alpha"].year_basis


def test_rotation_is_one_series_walked_backwards():
    newest = log("alpha/var/log/syslog", bsd("Mar 1 00:00:00"), mtime="2026-03-01T01:00:00")
    middle = log("alpha/var/log/syslog.1", bsd("Nov 1 00:00:00"), bsd("Feb 27 00:00:00"), mtime="2026-11-23T00:00:00")
    oldest = log(
        "alpha/var/log/syslog.2.gz", bsd("Dec 3 00:00:00"), bsd("Oct 31 00:00:00"), mtime="2026-11-23T00:00:00"
    )
    timeline = run(oldest, newest, middle)
    assert moments(timeline)[0] == "2024-12-03T00:00:00"
    assert moments(timeline)[2:] == ["2025-11-01T00:00:00", "2026-02-27T00:00:00", "2026-03-01T00:00:00"]
    assert [event.seq for event in timeline.events] == [1, 2, 3, 4, 5]


def test_a_year_without_lines_shows_in_the_file_time():
    newest = log("alpha/syslog", bsd("Mar 1 00:00:00"), mtime="2026-03-01T01:00:00")
    older = log("alpha/syslog.1", bsd("Feb 27 00:00:00"), mtime="2023-02-27T01:00:00")
    assert moments(run(newest, older))[0] == "2023-02-27T00:00:00"


@pytest.mark.parametrize(
    ("path", "of", "newer_than"),
    [
        ("a/syslog", "a/syslog", "a/syslog.1"),
        ("a/syslog.2.gz", "a/syslog", "a/syslog.10.gz"),
        ("a/messages-20261122.xz", "a/messages", "a/messages-20261115"),
        ("a/corosync.log.1", "a/corosync.log", "a/corosync.log.2"),
    ],
)
def test_names_of_rotation_sets(path, of, newer_than):
    assert rotation_of(path)[0] == rotation_of(newer_than)[0] == of
    assert rotation_of(path)[1] < rotation_of(newer_than)[1]


def test_blocks_pasted_newest_first_are_of_one_year():
    paste = log(
        "alpha/paste.txt", bsd("Nov 20 10:00:00"), bsd("Nov 7 10:00:00"), mtime="2026-11-23T00:00:00", whole=False
    )
    assert moments(run(paste)) == ["2026-11-07T10:00:00", "2026-11-20T10:00:00"]


@pytest.mark.parametrize("below", [("Nov 8 00:00:03", "Nov 15 00:00:01"), ("Nov 16 08:00:00", "Nov 20 10:00:00")])
def test_logs_put_together_in_another_order_are_of_one_year(below):
    """As by `cat syslog*`, or of two nodes."""
    records = [bsd("Nov 15 00:00:02"), bsd("Nov 22 10:00:00"), *map(bsd, below)]
    timeline = run(log("alpha/all.log", *records, mtime="2026-11-23T00:00:00"))
    assert {moment[:4] for moment in moments(timeline)} == {"2026"}


@given(st.integers(0, 2**32), st.integers(0, 720), st.integers(1, 3))
@settings(max_examples=rounds(25))
def test_two_years_of_lines_of_which_some_are_late_give_no_wrong_year(seed, age, files):
    import random

    rng = random.Random(seed)
    end = dt.datetime(2026, 11, 23, tzinfo=UTC) - dt.timedelta(days=age)
    truth, at = [], end - dt.timedelta(days=730)
    while at < end:
        truth.append(at - dt.timedelta(hours=2) if rng.random() < 0.01 else at)
        at += dt.timedelta(seconds=rng.expovariate(1 / 30_000))
    size = -(-len(truth) // files)
    parts = [truth[k : k + size] for k in range(0, len(truth), size)]
    names = ["alpha/syslog", "alpha/syslog.1", "alpha/syslog.2.gz"]
    scans = [
        log(
            name,
            *(line(k, stamp_of(each), n=f"{each:%Y}-{part[0]}") for k, each in enumerate(part, 1)),
            mtime=f"{part[-1]:%Y-%m-%dT%H:%M:%S}",
        )
        for name, part in zip(names, reversed(parts), strict=False)
    ]
    timeline = run(*scans)
    assert len(timeline.events) == len(truth)
    assert all(event.at.iso()[:4] == event.fields["n"][:4] for event in timeline.events)


LONG_EXCERPT = ("Oct 2 08:00:00", "Feb 9 08:00:00", "Jun 20 08:00:00", "Oct 30 08:00:00", "Feb 3 09:00:00")
YEARS_OF_LONG_EXCERPT = ["2024-10", "2025-02", "2025-06", "2025-10", "2026-02"]


@pytest.mark.parametrize(
    ("mtime", "prompt_lines"),
    [("2026-02-03T12:00:00", ()), ("2026-02-03T12:00:00", (2,)), ("2028-07-01T12:00:00", (2,)), (None, (2,))],
)
def test_an_excerpt_that_reaches_back_for_years_does_not_end_in_the_future(mtime, prompt_lines):
    records = [iso("2026-02-03T10:00:00+00:00"), *map(bsd, LONG_EXCERPT)]
    session = log("alpha/session.txt", *records, mtime=mtime, whole=False, prompt_lines=prompt_lines)
    assert [moment[:7] for moment in moments(run(session))] == [*YEARS_OF_LONG_EXCERPT, "2026-02"]


def test_an_excerpt_that_reaches_back_for_years_does_not_push_an_earlier_one_into_the_past():
    records = [bsd("Feb 1 10:00:00"), *map(bsd, LONG_EXCERPT)]
    session = log("alpha/session.txt", *records, mtime="2026-02-09T12:00:00", whole=False, prompt_lines=(2,))
    assert [moment[:7] for moment in moments(run(session))] == [*YEARS_OF_LONG_EXCERPT, "2026-02"]


COPIED = "2027-03-10T09:00:00"
TASK_US = utc("2026-03-07T08:00:00") * 1_000_000


def test_a_member_takes_the_year_of_its_peer_although_the_time_of_the_copy_fits():
    task = Document("alpha/task", "task_log", 1, "", node_hint="alpha", hints=(TimeHint(1, "task", None, TASK_US),))
    alpha = log("alpha/syslog", bsd("Mar 7 09:00:00"), mtime=COPIED)
    beta = log("beta/syslog", line(1, bsd("Mar 10 08:00:00"), host="beta"), mtime=COPIED, node="beta")
    older = log("beta/syslog.1", line(1, bsd("Mar 1 08:00:00"), host="beta"), mtime=COPIED, node="beta")
    timeline = run(task, alpha, beta, older)
    assert moments(timeline) == ["2026-03-01T08:00:00", "2026-03-07T09:00:00", "2026-03-10T08:00:00"]
    assert timeline.clocks["beta"].year_sources == ("other_dates",)


def test_members_stay_in_one_year_if_only_one_log_ends_after_the_day_of_the_copy():
    alpha = log("alpha/syslog", bsd("Mar 13 09:00:00"), mtime=COPIED)
    beta = log("beta/syslog", line(1, bsd("Mar 10 08:00:00"), host="beta"), mtime=COPIED, node="beta")
    timeline = run(alpha, beta)
    assert moments(timeline) == ["2026-03-10T08:00:00", "2026-03-13T09:00:00"]
    assert any("beta/syslog have no year" in note for note in timeline.notes)


@pytest.mark.parametrize("end_of_peer", ["2026-09-01T09:00:00", "2028-03-10T09:00:00"])
def test_the_file_time_decides_if_the_peer_stopped_in_another_season_or_ran_on(end_of_peer):
    alpha = log("alpha/syslog", iso(f"{end_of_peer}+00:00"))
    beta = log("beta/syslog", line(1, bsd("Mar 10 08:00:00"), host="beta"), mtime=COPIED, node="beta")
    assert moments(run(alpha, beta)) == sorted([end_of_peer, "2027-03-10T08:00:00"])
