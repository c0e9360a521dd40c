"""A long log is read page by page and gives the same result as reading every line."""

import random
from collections import Counter
from unittest import mock

import pytest
from hypothesis import assume, example, given, settings
from hypothesis import strategies as st
from msgspec.structs import replace
from support.variations import rounds

from pveforensics.rulepack.signatures import Signature, SignatureIndex
from pveforensics.sources.logs.routine.habits import HABIT, drop_varying
from pveforensics.sources.logs.routine.select_lines import select_routine_lines
from pveforensics.sources.logs.scan import BACK_ENDS, make_matcher, page_scan, scan_log
from pveforensics.sources.logs.scan.plain_matcher import PlainMatcher
from pveforensics.sources.logs.scan.text_scan import TextScan

SIGNATURES = [
    Signature("lost", "lost", "s", r"\[QUORUM\] This node is within the non-primary component", programs=("corosync",)),
    Signature(
        "retransmit",
        "retransmit",
        "s",
        r"\[TOTEM *\] Retransmit List: (?P<seqs>[0-9a-f ]+)",
        programs=("corosync",),
        storm=True,
    ),
    Signature(
        "slow", "slow", "s", r"^status update time \((?P<seconds>[\d.]+) seconds\)$", programs=("pvestatd",), storm=True
    ),
    Signature("crm", "crm", "s", r"status change (?P<from>\w+) => (?P<to>\w+)", programs=("pve-ha-crm",)),
    Signature("started", "started", "s", r"^Started (?P<what>.+)\.", programs=("systemd",), pid="1"),
    Signature("link", "link", "s", r"(?P<nic>\w+): [Ll]ink (?P<state>down|up)\b", programs=("kernel",), storm=True),
    Signature("task", "task", "s", r"starting task UPID:(?P<node>[^:]+):"),
]
INDEX = SignatureIndex(SIGNATURES)


ROUTINE = SignatureIndex(
    [
        *(replace(one, everyday="") for one in SIGNATURES if one.id in ("retransmit", "task", "link")),
        replace(
            next(one for one in SIGNATURES if one.id == "slow"),
            storm=False,
            everyday="seconds)",
            match=r"update time \((?P<seconds>[0-9]+\.5) sec",
        ),
        *(one for one in SIGNATURES if one.id in ("lost", "crm", "started")),
    ]
)


class NoClock:
    """The absolute time is unknown, so timestamps are comparable only within their file."""

    def instant(self, _line, _stamp, _after=None):
        return None


HOSTS = ["alpha", "alpha", "alpha", "beta", "gamma.example.net", "a-host-with-a-very-long-name.example.net"]
MESSAGES = [
    ("pvestatd[1201]", "auth key pair too old, rotating.."),
    ("CRON[77123]", "pam_unix(cron:session): session closed for user root"),
    ("pvestatd[1201]", "status update time (12.5 seconds)"),
    ("systemd[1]", "Started session-4.scope - Session 4 of User root."),
    ("systemd[812]", "Started x.service."),
    ("postfix/smtpd[31]", "disconnect from unknown[192.0.2.7]: x"),
    ("(sd-pam)[55]", "closing"),
    ("kernel", "[12345.678901] eno1: Link down"),
    ("kernel", "eno1: link up"),
    ("kernel", "[    0.000000] Linux version 6.8.12-4-pve (x) (2024-11-06T15:04Z)"),
    ("corosync[15]", "  [QUORUM] This node is within the non-primary component and will NOT"),
    ("corosync", "[TOTEM ] Retransmit List: 4a 4b"),
    ("corosync[15]", "  [TOTEM ] Retransmit List: 4a 4b 4c"),
    ("corosync[15]", "notice  [TOTEM ] Retransmit List: 4a 4b 4c"),
    ("pvedaemon[9]", "<root@pam> starting task UPID:alpha:000003E0:000005E8:69B4B5A3:qmstart:100:root@pam:"),
    ("pve-ha-crm[8]", "status change startup =>"),
    ("pve-ha-crm[8]", "status change slave => master"),
    ("a:b[3]", "x"),
    ("x y[3]", "z"),
    ("é[3]", "z"),
    ("corosync[15]", "message repeated 3 times: [   [TOTEM ] Retransmit List: 5a]"),
    ("python3[99]", "Grüße \ufffd"),
    ("systemd[12345678]", "Started a."),
    ("tag-that-is-longer-than-any-column-of-the-fast-scan[4]", "x"),
    ("logger", ""),
    ("logger", "  "),
    ("foo(bar)[3]", "x"),
    ("pvestatd[1201]", "x" * 300),
    ("logger[3]", "said Mar 14 02:13:09 alpha corosync[1]: [TOTEM ] Retransmit List: 4a"),
    ("systemd[1]", "Started x. Mar 14 02:13:09 alpha corosync[15]: [TOTEM ] Retransmit List: 4a"),
]
BOOT_ID = "0123456789abcdef0123456789abcdef"
LOOSE = [
    "  continued",
    "",
    "wait_for_quorum",
    "-- Reboot --",
    f"-- Boot {BOOT_ID} --",
    "…",
    "\r",
    "\0" * 40,
    "> quoted",
    "Mar 14 x",
    "[QUORUM] This node is within the non-primary component",
    "     Active: active since Sat 2026-03-14 01:00:00 CET; 1h",
    "\tat Foo::bar line 3",
    "Mar 14 02:13:07 alpha last message repeated 3 times",
    "Mär 14 02:13:07 alpha x[1]: y",
    "Mar 14 02:13:60 alpha x[1]: y",
    "Mar  4 02:13:07.123456 alpha x[1]: y",
    "2026-03-14T02:13:07,123456+01:00 alpha x[1]: y",
    "y" * 9_000,
]
MONTHS = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"]


def stamp(kind, at):
    day, rest = divmod(at, 86_400)
    month, day = day // 28 % 12, day % 28 + 1
    clock = f"{rest // 3600:02}:{rest // 60 % 60:02}:{rest % 60:02}"
    if kind == "bsd":
        return f"{MONTHS[month]} {day:2} {clock}"
    date = f"{2025 + at // 86_400 // 336}-{month + 1:02}-{day:02}T{clock}"
    return (
        date
        + {"iso": f".{at * 7919 % 1_000_000:06}+01:00", "short": "+0100", "zulu": f".{at * 31 % 1_000_000:06}Z"}[kind]
    )


def text_of(seed, *, length=400, loose=0.02, kinds=("bsd", "iso", "short", "zulu"), changes=True, torn=True):
    draw = random.Random(seed)
    kind, at, rows = draw.choice(kinds), draw.randrange(86_400 * 330, 86_400 * 400), []
    hosts = draw.choice([["alpha"], HOSTS])
    messages = MESSAGES if torn else MESSAGES[:-2]
    wanted = draw.sample(messages, draw.randint(1, len(messages)))
    loose *= draw.choice([0, 1, 1, 5])
    late = {host: draw.choice([0, 0, 0, 0, 130, 7_000]) for host in sorted(set(hosts))}
    while len(rows) < length:
        at += draw.choice([0, 0, 0, 1, 1, 5, 40])
        if draw.random() < 0.01:
            at += draw.choice([-3, -100, -500, -90_000, 4_000, 90_000])
            kind = draw.choice([kind, kind, draw.choice(kinds)]) if changes else kind
        if draw.random() < loose:
            # Only a journal that is merged from several hosts returns to an earlier boot.
            boot_id = BOOT_ID if hosts == HOSTS else f"{len(rows):032x}"
            rows.append(draw.choice(LOOSE).replace(BOOT_ID, boot_id))
            continue
        tag, message = draw.choice(wanted)
        tag = tag.replace("CRON[77123", f"CRON[{draw.randrange(1, 9_999_999)}")
        host = draw.choice(hosts)
        rows.append(f"{stamp(kind, at - late[host])} {host} {tag}: {message}{draw.choice(['', '', ' ', chr(13)])}")
    between = draw.choice(["\n", "\n", "\r\n"])
    return between.join(rows).replace("\r\r", "\r").encode() + draw.choice([b"", b"\n", b"\xff\xe2\x82"])


def by_page(data, *, size=0, page=1 << 20, index=INDEX, matcher=None, store=False, is_padded=False):
    """The scan of a text that counts as long, cut into pages of so many bytes."""
    chunks = [data[at : at + size] for at in range(0, len(data), size)] if size else [data]
    with (
        mock.patch("pveforensics.sources.logs.scan.READ_BY_LINE_BELOW", 1),
        mock.patch.multiple(page_scan, LEAST=200, SIZE=page),
    ):
        scan = scan_log("syslog", chunks, index, matcher=matcher, keeps_routine=store, is_padded=is_padded)
    return recalled(scan, index)


def by_line(data, *, index=INDEX, store=False, is_padded=False):
    matcher = make_matcher(index, (PlainMatcher,))
    scan = scan_log("syslog", [data], index, matcher=matcher, fast=False, keeps_routine=store, is_padded=is_padded)
    return recalled(scan, index)


def recalled(scan, index):
    return select_routine_lines((scan,), index, {"syslog": NoClock()}, {})[0]


@given(st.integers(0, 1 << 32), st.sampled_from([0, 1_000, 4_096]), st.sampled_from([1 << 20, 3_000, 9_000]))
@example(718, 0, 1 << 20)
@settings(max_examples=rounds(20))
def test_results_do_not_depend_on_pages_and_chunks(seed, size, page):
    data = text_of(seed)
    long, short = by_page(data, size=size, page=page), by_line(data)
    assert long.records == short.records
    assert long.lines == short.lines


@pytest.mark.parametrize(("seed", "page"), [(0, 1 << 20), (2, 3_000), (3, 1 << 20), (4, 3_000)])
def test_padding_does_not_change_the_results_of_pages(seed, page):
    draw = random.Random(seed)
    lines = text_of(seed, changes=False).replace(b"\r", b"").split(b"\n")
    data = b"".join(line + b"\n" * draw.choice([1, 2, 25]) for line in lines if line)
    long, short = by_page(data, size=1_000, page=page, is_padded=True), by_line(data, is_padded=True)
    assert long.records == short.records
    assert long.lines == short.lines


@pytest.mark.parametrize("kind", ["bsd", "iso"])
def test_a_flood_is_searched_once_and_counted_like_single_lines(kind):
    draw = random.Random(kind)
    floods = ["agent[7]: disk 1 failed", "agent[7]: disk 2 failed", "kernel: eno1: Link down"]
    messages = [*floods * 20, "agent[7]: pool 1 failed", "kernel: eno2: Link down"]
    seconds = [*range(0, 3_000, 10), *range(20_000, 32_000, 10)]
    data = "\n".join(f"{stamp(kind, 30_000_000 + at)} alpha {draw.choice(messages)}" for at in seconds).encode()
    matcher = make_matcher(INDEX, alarm_words=["failed"])

    with mock.patch.object(matcher, "hits", wraps=matcher.hits) as search:
        long = by_page(data, matcher=matcher)
    short = scan_log("syslog", [data], INDEX, matcher=matcher, fast=False)

    assert sum(call.args[0].count(b"alpha") for call in search.call_args_list) < len(seconds) / 10
    assert sum(line.count for line in long.alarming) == data.count(b"failed")
    assert (long.records, long.alarming) == (short.records, short.alarming)


def test_a_padded_log_is_not_read_line_by_line():
    rows = [f"{stamp('bsd', 30_000_000 + at)} alpha CRON[{at}]: session opened" for at in range(500)]
    rows[300] = f"{stamp('bsd', 30_000_300)} alpha corosync[15]:   [TOTEM ] Retransmit List: 4a"
    with mock.patch.object(TextScan, "read_line", autospec=True, side_effect=TextScan.read_line) as read:
        (record,) = by_page(("\n" * 20).join(rows).encode(), is_padded=True).records
    assert read.call_count < 20
    assert (record.line, record.before, record.after) == (6_001, tuple(rows[298:300]), tuple(rows[301:303]))


@given(st.integers(0, 1 << 32), st.sampled_from([1 << 20, 3_000]))
@settings(max_examples=15)
def test_times_of_a_long_log_are_those_of_its_lines(seed, page):
    data = text_of(seed, loose=0, changes=False, torn=False)
    long, short = by_page(data, page=page), by_line(data)
    assert [(run.first, run.first_line, run.last_line, run.boot) for run in long.runs] == [
        (run.first, run.first_line, run.last_line, run.boot) for run in short.runs
    ]
    assert (long.recognized, long.format) == (short.recognized, short.format)


@given(st.integers(0, 1 << 32), st.sampled_from([1 << 20, 3_000]))
@settings(max_examples=rounds(15))
def test_few_routine_lines_are_all_recalled(seed, page):
    data = text_of(seed, torn=False)
    long, short = (
        scan.records
        for scan in (by_page(data, page=page, index=ROUTINE, store=True), by_line(data, index=ROUTINE, store=True))
    )
    storms = {signature.id for signature in ROUTINE.signatures if signature.storm}
    # A line that recurs more often is counted instead of recalled.
    messages = ((each.host, each.text.partition(": ")[2]) for each in short if each.signature not in storms)
    repeats = Counter((host, drop_varying(message.encode())) for host, message in messages)
    assume(max(repeats.values(), default=0) < HABIT)
    assert [each for each in long if each.signature not in storms] == [
        each for each in short if each.signature not in storms
    ]
    counts = [sum(each.count for each in records if each.signature in storms) for records in (long, short)]
    assert (
        max(counts) <= 1.1 * min(counts) + 2
    )  # Duplicate bursts with and without a level are distinguished minute by minute.


@pytest.mark.parametrize("read", [by_page, by_line])
def test_differing_host_clocks_do_not_create_gaps_in_a_shared_log(read):
    hosts = [("alpha", 0), ("beta", 300), ("gamma", -7_200)]
    rows = [
        f"{stamp('bsd', 30_000_000 + 10 * at + late)} {host} cron[7]: y" for at in range(400) for host, late in hosts
    ]
    rows += [
        f"{stamp('bsd', 30_090_000 + 10 * at + late)} {host} cron[7]: y" for at in range(400) for host, late in hosts
    ]
    scan = read("\n".join(rows).encode())
    assert len(scan.runs) <= 6
    assert {host: len(runs) for host, runs in scan.runs_of_hosts.items()} == {"alpha": 2, "beta": 2, "gamma": 2}


def test_bytes_that_a_crash_left_have_their_place_in_time():
    rows = [f"{stamp('bsd', 30_000_000 + at)} alpha x[1]: y\n" for at in range(400)]
    rows[200] = "\0" * 40 + rows[200]
    (run,) = by_page("".join(rows).encode()).nul_runs
    assert (run.line, run.length, run.before.text, run.after.text) == (201, 40, rows[199][:15], rows[200][40:55])


def test_the_timestamp_format_may_change_within_a_page():
    rows = [f"{stamp(kind, 30_000_000 + at)} alpha x[1]: y" for at, kind in enumerate(["bsd"] * 300 + ["iso"] * 300)]
    old, new = by_page("\n".join(rows).encode()).runs
    assert (old.first_line, old.last_line, new.first_line, new.last_line) == (1, 300, 301, 600)


def test_only_significant_lines_are_read_with_their_neighbors():
    rows = [f"{stamp('bsd', 30_000_000 + at)} alpha CRON[{at}]: session opened\n" for at in range(5_000)]
    rows[3_000:3_000] = [f"{stamp('bsd', 30_003_000)} alpha corosync[15]:   [TOTEM ] Retransmit List: 4a\n"]
    with mock.patch.object(TextScan, "read_line", autospec=True, side_effect=TextScan.read_line) as read:
        scan = by_page("".join(rows).encode())
    assert read.call_count < 10
    assert [(record.kind, record.line) for record in scan.records] == [("retransmit", 3_001)]
    assert scan.records[0].before == (rows[2_998].rstrip(), rows[2_999].rstrip())
    assert (scan.recognized, scan.hosts, scan.programs) == (5_001, {"alpha": 5_001}, {"CRON", "corosync"})


@pytest.mark.parametrize("make", BACK_ENDS)
def test_every_engine_finds_the_same(make):
    try:
        matcher = make_matcher(INDEX, (make,))
    except ImportError:
        pytest.skip("not installed")
    for seed in range(10):
        data = text_of(seed)
        assert by_page(data, matcher=matcher).records == by_line(data).records


@pytest.mark.parametrize("store", [True, False])
def test_a_storm_of_which_corosync_2_left_each_line_twice_counts_once(store):
    shown = "Retransmit List: 4a"
    rows = [
        f"Mar 14 02:13:{at:02} alpha corosync[15]: {level} [TOTEM ] {shown}"
        for at in range(40)
        for level in ("", "notice ")
    ]
    data = "\n".join(rows).encode()
    for scan in (by_page(data, index=ROUTINE, store=store), by_line(data, index=ROUTINE, store=store)):
        assert sum(record.count for record in scan.records) == 40


def test_at_most_a_thousand_hosts_and_programs_are_named():
    rows = [f"{stamp('bsd', 30_000_000 + at)} host{at % 97} program{at % 1_300}[7]: y\n" for at in range(6_000)]
    scan = by_page("".join(rows).encode(), page=1 << 20)
    assert (len(scan.hosts), len(scan.programs)) == (97, 1_000)


def test_a_minute_of_a_storm_counts_though_its_first_line_is_a_damaged_one():
    rows = [
        f"{stamp('bsd', 30_000_000 + at)} alpha corosync[15]:   [TOTEM ] Retransmit List: {'4a' if at % 60 else '?'}"
        for at in range(1_200)
    ]
    scan = by_page("\n".join(rows).encode(), index=ROUTINE, store=True)
    assert sum(record.count for record in scan.records) == 1_180


def test_a_kernel_message_storm_counts_even_if_its_pattern_begins_after_the_uptime():
    index = SignatureIndex(
        [Signature("full", "full", "s", "^table full, dropping packet", programs=("kernel",), storm=True)]
    )
    rows = [
        f"{stamp('bsd', 30_000_000 + at)} alpha kernel: [{at + 10_000}.123456] table full, dropping packet"
        for at in range(1_200)
    ]
    assert sum(record.count for record in by_page("\n".join(rows).encode(), index=index, store=True).records) == 1_200


def test_a_complaint_that_is_repeated_for_days_is_counted_without_being_read():
    rows = [
        f"{stamp('bsd', 30_000_000 + 10 * at)} alpha pve-ha-crm[{at + 10}]: status change slave => master"
        for at in range(9_000)
    ]
    rows[2_000] = rows[2_000].replace("alpha pve", "beta pve")
    rows.insert(2_200, rows[2_199].partition(" pve")[0] + " last message repeated 3 times")
    with mock.patch.object(TextScan, "read_line", autospec=True, side_effect=TextScan.read_line) as read:
        scan = by_page("\n".join(rows).encode(), store=True)
    assert read.call_count < 20
    assert len(scan.records) < 80
    assert [sum(each.count for each in scan.records if each.host == host) for host in ("alpha", "beta")] == [9_002, 1]
    assert (scan.records[0].stamp.text, scan.records[-1].last.second_of_day) == (
        rows[0][:15],
        (30_000_000 + 89_990) % 86_400,
    )


@pytest.mark.parametrize(
    ("message", "are_alike"),
    [
        ("Started disk at sector {}0000.", True),
        ("Started VM 1000{}.", False),
        ("Started wwn-0x5000c50{}.", False),
        ("Started 10{}.", False),
    ],
)
def test_routine_lines_are_counted_together_only_if_they_have_the_same_subject(message, are_alike):
    rows = [
        f"{stamp('bsd', 30_000_000 + at)} alpha systemd[1]: {message.format(2 if at == 500 else 1)}"
        for at in range(900)
    ]
    said = {record.fields["what"] for record in by_page("\n".join(rows).encode(), store=True).records}
    assert len(said) == (1 if are_alike else 2)


def test_separators_of_a_merged_journal_mean_the_same_in_a_long_one():
    draw, index = (
        random.Random(7),
        SignatureIndex([*SIGNATURES, Signature("boot", "boot_started", "s", "Linux version", programs=("kernel",))]),
    )
    rows, boots, last = [], Counter(), ""
    for at in range(30_000_000, 30_001_500):
        host = draw.choice(["pve1", "pve2", "pve3.example.net"])
        begins = draw.random() < 0.01
        boots[host] += begins
        boot = f"{host[3]}{boots[host]:03}" * 8
        rows += [f"-- Boot {boot} --"] if last not in ("", boot) else []
        last = boot
        tag, message = ("kernel", "Linux version 6.8.12-4-pve") if begins and at % 2 else draw.choice(MESSAGES[:9])
        rows.append(f"{stamp('bsd', at)} {host} {tag}: {message}")
    data = "\n".join(rows).encode()
    short = by_line(data, index=index)
    assert 5 < sum(record.kind == "boot_separator" for record in short.records) <= boots.total()
    for page in (1 << 20, 9_000):
        long = by_page(data, page=page, index=index)
        assert (long.records, long.runs_of_hosts) == (short.records, short.runs_of_hosts)


@pytest.mark.parametrize("between", ["", "  ", "\0" * 40, "wait_for_quorum"])
def test_a_boot_in_a_long_log_begins_below_its_separator_regardless_of_lines_in_between(between):
    rows = [f"{stamp('bsd', 30_000_000 + at)} alpha x[1]: y" for at in range(400)]
    rows[200:200] = [f"-- Boot {'ab' * 16} --", between]
    data = "\n".join(rows).encode()
    long, short = by_page(data), by_line(data)
    assert [(run.first_line, run.last_line, run.boot) for run in long.runs] == [(1, 200, 0), (203, 402, 1)]
    assert (long.runs, long.records) == (short.runs, short.records)


@pytest.mark.parametrize("rest", ["", "Mar 14 02:20:07 alpha app[2]: first line after the reset"])
def test_nul_bytes_after_a_timestamp_are_found_in_a_long_log(rest):
    before = "Mar 14 02:13:07 alpha app[1]: working\n" * 40
    after = "Mar 14 02:20:08 alpha app[2]: working\n" * 40
    data = (before + "Mar 14 02:13:08 alpha app[1]: wor" + "\0" * 300 + rest + "\n" + after).encode()
    scan = by_page(data)
    assert [(run.line, run.length) for run in scan.nul_runs] == [(41, 300)]
    assert scan.nul_runs == by_line(data).nul_runs
