"""When things happened: kernel seconds, copies of one message, order, windows."""

import datetime
import zoneinfo

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from msgspec import structs
from stamped_logs import bsd, iso, line, log, moments, run, utc, zone_file
from support.variations import rounds

from pveforensics.clocks.dating.window import parse_window
from pveforensics.errors import UsageError
from pveforensics.model import Options
from pveforensics.sources.readings import (
    CoveredStretch,
    Document,
    MatchedLine,
    NulRun,
    Setting,
    TimeHint,
    UndatedSnapshot,
    WrittenStamp,
)
from pveforensics.timebase import Instant

# --- kernel seconds ------------------------------------------------------------------------------


def test_dmesg_is_dated_by_the_boot_of_the_same_node_and_left_undated_without_one():
    dmesg = log(
        "alpha/dmesg.txt",
        line(1, WrittenStamp("[   70.500000]", uptime_us=70_500_000, resolution_us=1), "oops", program="kernel"),
    )
    boot = line(1, iso("2026-11-22T09:00:10+00:00"), "boot_started", program="kernel", uptime_us=0)
    later = line(2, iso("2026-11-22T09:01:40+00:00"), "link", program="kernel", uptime_us=100_000_000)
    assert moments(run(dmesg)) == [None]
    timeline = run(dmesg, log("alpha/syslog", boot, later))
    assert [event.at.iso()[:19] for event in timeline.events if event.kind == "oops"] == ["2026-11-22T09:01:10"]
    timeline = run(structs.replace(dmesg, path="alpha/dmesg.0"), log("alpha/syslog", boot, later))
    assert [event.at for event in timeline.events if event.kind == "oops"] == [None]


def test_a_panic_in_kernel_seconds_alone_is_not_dated_by_the_running_boot():
    panic = line(
        1, WrittenStamp("[  173.286325]", uptime_us=173_286_325, resolution_us=1), "kernel_panic", program="kernel"
    )
    boot = line(1, iso("2026-11-22T09:00:10+00:00"), "boot_started", program="kernel", uptime_us=0)
    timeline = run(log("alpha/console.log", panic), log("alpha/syslog", boot))
    assert [event.at for event in timeline.events if event.kind == "kernel_panic"] == [None]


# --- copies --------------------------------------------------------------------------------------


def test_one_message_in_three_files_is_one_event_with_the_most_precise_timestamp():
    fine = log(
        "alpha/corosync.log",
        line(7, bsd("Nov 22 09:00:01", 950_000), program="", pid="32", ring="1.4"),
        mtime="2026-11-22T10:00:00",
    )
    coarse = log("alpha/syslog", line(3, bsd("Nov 22 09:00:02"), pid="32", ring="1.4"), mtime="2026-11-22T10:00:00")
    printed = log(
        "alpha/journal.txt", line(9, bsd("Nov 22 09:00:01"), pid="32", ring="1.4"), mtime="2026-11-22T10:00:00"
    )
    (event,) = run(coarse, fine, printed).events
    assert event.at.iso() == "2026-11-22T09:00:01.950Z"
    assert sorted(evidence.path for evidence in event.evidence) == [
        "alpha/corosync.log",
        "alpha/journal.txt",
        "alpha/syslog",
    ]
    assert event.evidence[0].path == "alpha/corosync.log"


def test_identical_lines_in_one_file_are_each_counted():
    times = ["Nov 22 09:00:01"] * 3 + ["Nov 22 09:00:02"]
    first = log("alpha/syslog", *(bsd(time) for time in times), mtime="2026-11-22T10:00:00")
    second = log("alpha/daemon.log", *(bsd(time) for time in times), mtime="2026-11-22T10:00:00")
    assert len(run(first).events) == 4
    assert len(run(first, second).events) == 4


@pytest.mark.parametrize(
    "other",
    [
        line(1, bsd("Nov 22 09:00:04"), ring="1.4", pid="32"),
        line(1, bsd("Nov 22 09:00:01"), ring="1.8", pid="32"),
        line(1, bsd("Nov 22 09:00:01"), ring="1.4", pid="33"),
        line(1, bsd("Nov 22 09:00:01"), "other_kind", ring="1.4", pid="32"),
    ],
)
def test_lines_that_differ_in_time_text_or_process_stay_separate(other):
    first = log("alpha/syslog", line(1, bsd("Nov 22 09:00:01"), ring="1.4", pid="32"), mtime="2026-11-22T10:00:00")
    assert len(run(first, log("alpha/daemon.log", other, mtime="2026-11-22T10:00:00")).events) == 2


def test_two_nodes_never_share_an_event():
    one = log("alpha/syslog", bsd("Nov 22 09:00:01"), mtime="2026-11-22T10:00:00")
    other = log("beta/syslog", line(1, bsd("Nov 22 09:00:01"), host="beta"), mtime="2026-11-22T10:00:00", node="beta")
    assert [event.node for event in run(one, other).events] == ["alpha", "beta"]


def test_a_storm_in_two_files_keeps_the_larger_count():
    one = log(
        "alpha/syslog",
        line(1, bsd("Nov 22 09:00:01"), count=40, last=bsd("Nov 22 09:00:50")),
        mtime="2026-11-22T10:00:00",
    )
    other = log(
        "alpha/corosync.log",
        line(1, bsd("Nov 22 09:00:01", 0), count=38, last=bsd("Nov 22 09:00:50", 0)),
        mtime="2026-11-22T10:00:00",
    )
    (event,) = run(one, other).events
    assert event.count == 40
    assert event.last.iso() == "2026-11-22T09:00:50.000Z"


def test_a_text_pasted_twice_into_one_file_counts_once():
    block = [("Nov 22 09:00:01", "a"), ("Nov 22 09:00:02", "b"), ("Nov 22 09:00:03", "c"), ("Nov 22 09:00:04", "d")]
    records = [line(k, bsd(time), word=word) for k, (time, word) in enumerate(block * 2, 1)]
    events = run(log("alpha/paste.txt", *records, mtime="2026-11-22T10:00:00")).events
    assert len(events) == 4
    assert [evidence.line for evidence in events[0].evidence] == [1, 5]


def test_kernel_lines_of_early_boot_are_one_event_boot_for_boot():
    journal, syslog = [], []
    for k, minute in enumerate((0, 3, 6), 1):
        journal.append(line(k, bsd(f"Nov 22 09:0{minute}:06", 0), "boot_started", program="kernel", release="6.8"))
        syslog.append(
            line(k, bsd(f"Nov 22 09:0{minute + 1}:30"), "boot_started", program="kernel", uptime_us=0, release="6.8")
        )
    timeline = run(
        log("alpha/journal.txt", *journal, mtime="2026-11-22T10:00:00"),
        log("alpha/syslog", *syslog, mtime="2026-11-22T10:00:00"),
    )
    assert [(event.at.iso()[14:19], len(event.evidence)) for event in timeline.events] == [
        ("00:06", 2),
        ("03:06", 2),
        ("06:06", 2),
    ]


def test_boot_separators_of_one_boot_id_are_one_event():
    dated = line(1, iso("2026-11-22T09:00:00+00:00"), "boot_separator", boot_id="f" * 32)
    bare = MatchedLine("boot_separator", "", 1, None, "", "", "", f"-- Boot {'f' * 32} --", {"boot_id": "f" * 32})
    timeline = run(log("alpha/journal.json", dated), log("alpha/journal.txt", bare, bsd("Nov 22 09:00:01")))
    assert [event.kind for event in timeline.events].count("boot_separator") == 1


# --- order, coverage and the rest ----------------------------------------------------------------


def test_lines_of_one_file_keep_their_order_and_files_are_merged_by_time():
    first = log(
        "alpha/a.log",
        line(1, bsd("Nov 22 09:00:01"), n="1"),
        line(2, bsd("Nov 22 09:00:00"), n="2"),
        line(3, None, n="3"),
        mtime="2026-11-22T10:00:00",
    )
    second = log(
        "alpha/b.log",
        line(1, bsd("Nov 22 08:00:00"), n="0"),
        line(2, bsd("Nov 22 09:30:00"), n="4"),
        mtime="2026-11-22T10:00:00",
    )
    timeline = run(first, second)
    assert [event.fields["n"] for event in sorted(timeline.events, key=lambda event: event.seq)] == [
        "0",
        "1",
        "2",
        "3",
        "4",
    ]
    assert [event.fields["n"] for event in timeline.events] == ["0", "2", "1", "4", "3"]
    assert timeline.events[-1].at is None


def test_a_nul_run_is_an_event_between_its_neighbors():
    before, after = bsd("Nov 22 09:00:00"), bsd("Nov 22 09:05:00")
    scan = log("alpha/syslog", before, after, mtime="2026-11-22T10:00:00", nul_runs=(NulRun(2, 692, before, after),))
    event = next(event for event in run(scan).events if event.kind == "syslog_nul_bytes")
    assert event.fields == {"length": "692", "before": "2026-11-22T09:00:00.000Z", "after": "2026-11-22T09:05:00.000Z"}
    assert event.at.iso() == "2026-11-22T09:05:00.000Z"
    assert event.seq == 2


def test_coverage_is_whole_for_one_node_and_never_for_a_central_log():
    own = run(log("alpha/syslog", bsd("Nov 22 09:00:00"), bsd("Nov 22 09:05:00"), mtime="2026-11-22T10:00:00"))
    assert [(each.node, each.whole, each.end.iso()[11:19]) for each in own.coverage] == [("alpha", True, "09:05:00")]
    lines = [line(k, bsd(f"Nov 22 09:00:0{k}"), host=host) for k, host in enumerate(["alpha", "beta"] * 3)]
    own_runs = {
        host: (CoveredStretch(lines[k].stamp, lines[k + 4].stamp, k, k + 4),)
        for k, host in enumerate(["alpha", "beta"])
    }
    central = run(
        log(
            "all.log",
            *lines,
            mtime="2026-11-22T10:00:00",
            node="",
            hosts={"alpha": 3, "beta": 3},
            runs_of_hosts=own_runs,
        )
    )
    assert [(each.node, each.whole) for each in central.coverage] == [("alpha", False), ("beta", False)]
    assert {event.node for event in central.events} == {"alpha", "beta"}


def test_settings_and_command_output_use_the_time_zone_of_their_node():
    conf = Document(
        "alpha/etc/corosync/corosync.conf",
        "corosync.conf",
        1,
        "",
        settings=(Setting("totem.token", "3000", 4, "  token: 3000"),),
        node_hint="alpha",
    )
    dump = Document(
        "alpha/q.txt",
        "quorum",
        1,
        "",
        snapshots=(UndatedSnapshot("quorum", 1, "Date: x", local="2026-07-01 12:00:00"),),
        node_hint="alpha",
    )
    timeline = run(log("alpha/syslog", bsd("Jul 1 12:00:00")), conf, dump, zone_file("Europe/Berlin"))
    (setting,) = timeline.settings
    assert (setting.subject, setting.state, setting.start, setting.evidence[0].line) == (
        "setting:alpha/totem.token",
        "3000",
        None,
        4,
    )
    assert timeline.snapshots[0].at.iso() == "2026-07-01T10:00:00.000Z"
    assert {source.path for source in timeline.sources} == {"alpha/syslog", conf.path, dump.path, "alpha/etc/timezone"}


def test_the_window_cuts_events_and_coverage_only():
    scan = log("alpha/syslog", *(bsd(f"Nov 22 {hour:02}:00:00") for hour in range(6, 12)), mtime="2026-11-22T12:00:00")
    timeline = run(scan, since="-2h", until="2026-11-22T10:30:00Z")
    assert moments(timeline) == ["2026-11-22T09:00:00", "2026-11-22T10:00:00"]
    assert [(each.start.iso()[11:16], each.end.iso()[11:16]) for each in timeline.coverage] == [("09:00", "10:30")]


def test_window_edges():
    last = Instant(utc("2026-11-22T12:00:00") * 1_000_000)
    assert parse_window(Options(), last) == (None, None)
    assert parse_window(Options(since="-90m"), last)[0].iso() == "2026-11-22T10:30:00.000Z"
    assert parse_window(Options(until="2026-11-22T09:00:00+01:00"), last)[1].iso() == "2026-11-22T08:00:00.000Z"
    assert parse_window(Options(since="-1d"), None) == (None, None)
    for bad in ("some day", "22:00 XYZ", "-2 fortnights", "2026-13-01T00:00:00Z", "9" * 400):
        with pytest.raises(UsageError, match="--since"):
            parse_window(Options(since=bad), last, datetime.UTC)
    with pytest.raises(UsageError, match="is later than"):
        parse_window(Options(since="2026-11-22T09:00:00Z", until="2026-11-22T08:00:00Z"), last)


def test_a_range_of_times_may_extend_past_the_end_of_the_logs():
    last = Instant(utc("2026-11-22T12:00:00") * 1_000_000)
    since, until = parse_window(Options(since="11:45", until="12:30"), last)
    assert (since.iso(), until.iso()) == ("2026-11-22T11:45:00.000Z", "2026-11-22T12:30:00.000Z")
    with pytest.raises(UsageError, match="is later than"):
        parse_window(Options(since="11:45", until="11:00"), last)


# --- nothing raises ------------------------------------------------------------------------------

WORDS = st.sampled_from(["", "UTC", "CET", "+0100", "XX"])
STAMPS = st.builds(
    WrittenStamp,
    st.sampled_from(["a", "b", "1795340106163193"]),
    epoch_us=st.one_of(st.none(), st.integers(-(1 << 63), 1 << 63)),
    year=st.one_of(st.none(), st.integers(-5, 99999)),
    month=st.one_of(st.none(), st.integers(1, 12)),
    day=st.one_of(st.none(), st.integers(1, 31)),
    second_of_day=st.integers(0, 86_400),
    zone=WORDS,
    uptime_us=st.one_of(st.none(), st.integers(0, 1 << 50)),
)
RECORDS = st.lists(
    st.builds(
        line,
        st.integers(1, 9),
        st.one_of(st.none(), STAMPS),
        st.sampled_from(["x", "boot_separator"]),
        text=st.just("t"),
        count=st.integers(1, 3),
        last=st.one_of(st.none(), STAMPS),
        uptime_us=st.one_of(st.none(), st.integers(0, 1 << 30)),
    ),
    max_size=6,
)
HINTS = st.lists(
    st.builds(
        TimeHint,
        st.integers(0, 9),
        st.sampled_from(["upid", "active", "date", "journal-end", "kernel-build"]),
        st.one_of(st.none(), STAMPS),
        st.one_of(st.none(), st.integers(-(1 << 60), 1 << 60)),
        st.sampled_from(["", "2026-02-29 10:00:00", "2024-02-29 10:00:00", "junk"]),
        WORDS,
        st.booleans(),
    ),
    max_size=3,
)


@given(
    st.lists(
        st.tuples(st.sampled_from(["syslog", "syslog.1", "x-20261122", "j"]), RECORDS, HINTS, st.booleans()),
        max_size=3,
        unique_by=lambda each: each[0],
    )
)
@settings(max_examples=rounds(150))
def test_whatever_the_readers_leave_is_dated_or_left_undated(files):
    scans = [
        log(f"alpha/{name}", *sorted(records, key=lambda record: record.line), hints=hints, whole=whole)
        for name, records, hints, whole in files
    ]
    timeline = run(*scans)
    assert sum(len(event.evidence) for event in timeline.events) == sum(len(scan.records) for scan in scans)
    assert len({event.seq for event in timeline.events}) == len(timeline.events)
    for event in timeline.events:
        assert event.at is None or "1999" < event.at.iso()[:4] <= "2100"


@pytest.mark.parametrize(
    ("text", "moment"),
    [
        ("2 hours ago", "2026-11-22T10:00:00.000Z"),
        ("2h", "2026-11-22T10:00:00.000Z"),
        ("an hour ago", "2026-11-22T11:00:00.000Z"),
        ("- 30 min", "2026-11-22T11:30:00.000Z"),
        ("yesterday", "2026-11-20T23:00:00.000Z"),
        ("yesterday 22:00", "2026-11-21T21:00:00.000Z"),
        ("today at 08:00", "2026-11-22T07:00:00.000Z"),
        ("09:00", "2026-11-22T08:00:00.000Z"),
        ("22:00", "2026-11-21T21:00:00.000Z"),
        ("Nov 22 09:00", "2026-11-22T08:00:00.000Z"),
        ("Nov 22 22:00", "2026-11-22T21:00:00.000Z"),
        ("Dec 24 18:00", "2025-12-24T17:00:00.000Z"),
        ("2026-11-22 09:00", "2026-11-22T08:00:00.000Z"),
        ("2026-11-23", "2026-11-22T23:00:00.000Z"),
        ("2026-11-22T09:00:00Z", "2026-11-22T09:00:00.000Z"),
    ],
)
def test_a_time_as_people_write_it_is_counted_from_the_last_log_line_in_the_clusters_zone(text, moment):
    last = Instant.of_datetime(datetime.datetime(2026, 11, 22, 12, tzinfo=datetime.UTC))
    assert parse_window(Options(since=text), last, zoneinfo.ZoneInfo("Europe/Berlin"))[0].iso() == moment


@pytest.mark.parametrize("text", ["soon", "25:99", "-2 moons", "now and then"])
def test_an_invalid_time_is_rejected_with_examples(text):
    with pytest.raises(UsageError, match="yesterday 22:00"):
        parse_window(Options(since=text), None)


def test_a_central_log_covers_each_node_where_its_own_lines_are():
    """What starts there had no end that anybody could have seen, and what another node wrote says nothing of this one."""
    stamps = [iso(f"2026-07-01T{at}:00+00:00") for at in ("10:00", "11:00", "11:30", "12:00")]
    lines = [
        line(number, stamp, host=host)
        for number, (stamp, host) in enumerate(zip(stamps, ["alpha", "beta"] * 2, strict=True), 1)
    ]
    runs = {lines[k].host: (CoveredStretch(stamps[k], stamps[k + 2], k + 1, k + 3),) for k in (0, 1)}
    central = log("logs/all.log", *lines, node="", hosts={"alpha": 20, "beta": 10}, runs_of_hosts=runs)
    assert [(each.node, each.start.iso()[11:16], each.end.iso()[11:16]) for each in run(central).coverage] == [
        ("alpha", "10:00", "11:30"),
        ("beta", "11:00", "12:00"),
    ]


def dmesg_with_record(kind, *rows):
    record = Document(
        f"alpha/{kind}.txt", kind, 1, "", snapshots=(UndatedSnapshot(kind, 1, "", rows=rows),), node_hint="alpha"
    )
    stamp = WrittenStamp("[ 3600.000000]", uptime_us=3600 * 1_000_000, resolution_us=1)
    return run(
        log("alpha/dmesg.txt", line(1, stamp, "nic_hang", uptime_us=3600 * 1_000_000)),
        record,
        zone_file("Europe/Berlin"),
    )


@pytest.mark.parametrize(
    ("kind", "rows"),
    [
        ("last", [{"what": "reboot", "start": "2026-07-01 12:00:00"}]),
        ("boot_list", [{"first": "2026-06-20 08:00:00 CEST"}, {"first": "2026-07-01 12:00:00 CEST"}]),
        ("wtmp", [{"what": "reboot", "start": "2026-07-01T10:00:00Z"}]),
    ],
)
def test_dmesg_is_dated_by_what_records_the_boot(kind, rows):
    assert moments(dmesg_with_record(kind, *rows)) == ["2026-07-01T11:00:00"]


def test_dmesg_is_not_dated_by_the_start_of_the_journal():
    timeline = dmesg_with_record("boot_list", {"index": "0", "first": "2026-07-01 12:00:00 CEST"})
    assert [event.at for event in timeline.events] == [None]
