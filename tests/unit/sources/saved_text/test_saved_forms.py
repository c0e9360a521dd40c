"""A log reads the same in all the ways in which people and programs save it."""

import csv
import html
import io
import itertools
import json
import tempfile
import textwrap
from datetime import UTC, datetime
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from support.bundles.saved_ways import ENCODINGS, WAYS, number, save

from pveforensics.bundle.inputs import open_bundles
from pveforensics.bundle.limits import Limits
from pveforensics.bundle.member import HEAD
from pveforensics.pipeline import make_case
from pveforensics.rulepack import load_pack
from pveforensics.sources.members import MadeMember
from pveforensics.sources.read import read_sources
from pveforensics.sources.saved_text.decoding import decode_member
from pveforensics.sources.saved_text.member import RestoredMember, restore_member
from pveforensics.sources.saved_text.unreadable import reason_not_read

LINES = [
    "2026-02-03T04:10:01+01:00 kestrel CRON[811]: (root) CMD (/usr/local/sbin/report)",
    "2026-02-03T04:11:20+01:00 kestrel corosync[702]:   [KNET  ] link: host: 3 link: 0 is down",
    "2026-02-03T04:11:29+01:00 kestrel pmxcfs[690]: [status] notice: node lost quorum",
    "2026-02-03T04:12:20+01:00 kestrel pve-ha-lrm[733]: lost lock 'ha_agent_kestrel_lock - cfs lock update failed - Permission denied",
    "2026-02-03T04:12:25+01:00 kestrel watchdog-mux[650]: client watchdog expired - disable watchdog updates",
    "2026-02-03T04:14:02+01:00 kestrel kernel: Linux version 6.8.12-9-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC",
]
THREE_BLANKS, IN_ODT = "   ", ' <text:s text:c="2"/>'
LOG = "\n".join(LINES) + "\n"


def restored(data, path="log.txt"):
    return restore_member(decode_member(MadeMember(path, data, None, ""))).read(1 << 24).decode()


def messages(text):
    return [" ".join(line.partition(" ")[2].split()) for line in text.splitlines() if line.strip()]


def test_a_plain_log_is_left_alone():
    member = MadeMember("syslog", LOG.encode(), None, "")
    assert restore_member(member) is member


@given(st.lists(st.sampled_from(sorted(WAYS)), unique=True, max_size=4), st.sampled_from(ENCODINGS))
@settings(max_examples=60)
def test_ways_that_lose_nothing_can_be_combined(ways, encoding):
    assert messages(restored(save(LOG, ways, encoding))) == messages(LOG)


def test_tabs_in_the_timestamps_of_one_day_do_not_make_the_log_a_table():
    lines = [
        f"Mar 14 02:13:0{second} alpha corosync[1532]: [KNET  ] link: host: 2 link: {second} is down"
        for second in range(5)
    ]
    assert messages(restored("\n".join(line.replace(" ", "\t", 2) for line in lines).encode())) == messages(
        "\n".join(lines)
    )


POOL = """  pool: tank
 state: DEGRADED
status: One or more devices could not be used because the label is missing or invalid.  Sufficient replicas exist.
config:

\tNAME        STATE     READ WRITE CKSUM
\ttank        DEGRADED     0     0     0
\t  sdb       UNAVAIL      3     1     0  was /dev/sdb1
"""


def mark_lines(form, text=POOL):
    return "".join(f"{form.format(line=line, number=number)}\n" for number, line in enumerate(text.splitlines(), 1))


@pytest.mark.parametrize("form", ["`{line}`", "[0;1;39m{line}[0m"], ids=["each line as code", "rests of color codes"])
def test_marks_around_a_dump_go(form):
    assert restored(mark_lines(form).encode()).rstrip() == POOL.rstrip()


@pytest.mark.parametrize("form", ["> {line}", "{number:4}  {line}", "    {line}"])
def test_lines_that_were_wrapped_after_they_were_marked_are_whole_again(form):
    wrapped = "\n".join(
        part for line in mark_lines(form).splitlines() for part in textwrap.wrap(line, 50, expand_tabs=False) or [""]
    )
    assert [line.split() for line in restored(wrapped.encode()).splitlines() if line] == [
        line.split() for line in POOL.splitlines() if line
    ]


def test_numbers_of_lines_hold_in_a_log_that_was_turned_round():
    member = restore_member(MadeMember("log.txt", save(LOG, ["newest first"]), None, ""))
    assert isinstance(member, RestoredMember)
    assert member.moved_lines == {"newest first"}
    assert member.read(1 << 20).decode() == LOG


def test_text_that_powershell_appended_to_a_plain_log_is_read():
    half = len("\n".join(LINES[:3])) + 1
    for data in (
        LOG[:half].encode() + LOG[half:].encode("utf-16-le"),
        LOG[:half].encode("utf-16") + LOG[half:].encode(),
    ):
        assert restored(data) == LOG


def test_numbers_of_lines_hold_in_a_double_spaced_log():
    text = "The log\n\n" + LOG.replace("\n", "\n\n")
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "log.txt").write_text(text, encoding="utf-8")
        with open_bundles([folder], Limits()) as bundle:
            events = make_case(read_sources(bundle, load_pack().signatures), load_pack()).events
    lines = text.split("\n")
    assert events
    assert all(lines[line.line - 1] == line.text for event in events for line in event.evidence)


def test_the_output_of_the_guest_agent_keeps_its_boot_separators():
    text = f"{LOG}-- Boot {'a' * 32} --\n"
    assert restored(json.dumps({"exitcode": 0, "exited": 1, "out-data": text}, indent=3).encode()) == text


def test_two_panes_of_a_terminal_are_reported():
    text = "".join(f"{left:140}│{right}\n" for left, right in zip(LINES[:3], LINES[3:], strict=True))
    member = restore_member(MadeMember("log.txt", text.encode(), None, ""))
    assert isinstance(member, RestoredMember)
    assert member.is_cut
    assert "two panes" in member.problems[0]


def test_an_rtf_file_is_reported_as_unread(tmp_path):
    (tmp_path / "syslog").write_text(LOG)
    (tmp_path / "log.rtf").write_text("{\\rtf1\\ansi " + "\\par\n".join(LINES * 2) + "}")
    with open_bundles([str(tmp_path)], Limits()) as bundle:
        (unread,) = read_sources(bundle, load_pack().signatures).not_read
    assert (unread.path, unread.reason) == ("log.rtf", "an RTF file; save it as plain text (.txt)")


def rows(order=1):
    for line in LINES[::order]:
        stamp, host, rest = line.split(" ", 2)
        yield {"time": stamp, "host": host, "message": rest}


@pytest.mark.parametrize("delimiter", [",", ";", "\t"])
@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize(
    "names", [("timestamp", "source", "message"), ("_time", "host", "_raw"), ("Date", "hostname", "Line")]
)
def test_tables_of_log_servers(delimiter, order, names):
    out = io.StringIO()
    table = csv.writer(out, delimiter=delimiter)
    table.writerow(names)
    table.writerows(row.values() for row in rows(order))
    assert messages(restored(out.getvalue().encode(), "export.csv")) == messages(LOG)


@pytest.mark.parametrize("day", ["2026-02-03", "03.02.2026"])
def test_tables_with_day_and_time_apart(day):
    text = "Date;Time;Host;Message\n" + "".join(
        f"{day};{row['time'][11:19]};{row['host']};{row['message']}\n" for row in rows()
    )
    assert messages(restored(text.encode(), "export.csv")) == messages(LOG)


@pytest.mark.parametrize(
    "shape",
    [
        lambda row: {"@timestamp": row["time"], "host": {"name": row["host"]}, "message": row["message"]},
        lambda row: {
            "result": {
                "_time": row["time"],
                "host": row["host"],
                "_raw": f"Feb  3 {row['time'][11:19]} {row['host']} {row['message']}",
            }
        },
        lambda row: {"labels": {"hostname": row["host"]}, "timestamp": row["time"], "line": row["message"]},
    ],
)
@pytest.mark.parametrize("whole", [False, True])
def test_json_of_log_servers(shape, whole):
    records = [shape(row) for row in rows()]
    text = json.dumps(records, indent=1) if whole else "".join(json.dumps(record) + "\n" for record in records)
    assert messages(restored(text.encode())) == messages(LOG)


def test_streams_of_loki_are_put_in_order():
    pairs = [[str(1_770_000_000_000_000_000 + number), row["message"]] for number, row in enumerate(rows())]
    text = json.dumps(
        {
            "status": "success",
            "data": {"resultType": "streams", "result": [{"stream": {"host": "kestrel"}, "values": pairs[::-1]}]},
        }
    )
    assert messages(restored(text.encode())) == messages(LOG)


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize("indent", [None, 2])
def test_a_search_response_that_is_longer_than_the_sample_is_put_in_order(order, indent):
    lines = [f"app[7]: request {count} was served" for count in range(900)]
    sources = [
        {"@timestamp": f"2026-02-03T03:{count // 60:02}:{count % 60:02}Z", "host": "kestrel", "message": line}
        for count, line in enumerate(lines)
    ]
    hits = {"total": {"value": len(lines)}, "hits": [{"_source": source} for source in sources[::order]]}
    text = json.dumps({"_shards": {"total": 1}, "hits": hits}, indent=indent)
    assert len(text) > HEAD
    assert messages(restored(text.encode())) == [f"kestrel {line}" for line in lines]


def test_a_header_of_a_relay_gives_year_and_zone():
    text = "".join(
        f"2026-02-03T03:11:20+00:00 collector Feb  3 04:11:20 kestrel app[{number}]: said so\n" for number in range(4)
    )
    assert restored(text.encode()).splitlines()[1] == "2026-02-03T03:11:20+00:00 kestrel app[1]: said so"


def test_counted_frames_are_lines():
    frames = [
        f"<30>1 2026-02-03T04:11:0{number}Z kestrel app {number}1 - - Gr\u00f6\u00dfe {number}" for number in range(5)
    ]
    text = "".join(f"{len(frame.encode())} {frame}" for frame in frames)
    assert restored(text.encode()).splitlines() == frames


def test_seconds_since_the_line_before_become_times():
    text = "[Feb 3 23:59] eno1: up\n[  +0.500000] eno1: ready\n[ +90.000000] eno1: down\n"
    assert restored(text.encode()).splitlines() == [
        "Feb  3 23:59:00 kernel: eno1: up",
        "Feb  3 23:59:00 kernel: eno1: ready",
        "Feb  4 00:00:30 kernel: eno1: down",
    ]


def test_levels_before_the_timestamp_are_removed():
    assert restored(b"kern  :err   : [    5.100000] sda: gone\nkern  :info  : [    6.100000] sda: back\n").startswith(
        "[    5.100000] sda: gone\n"
    )


def test_a_log_reversed_in_pieces_is_complete(monkeypatch):
    monkeypatch.setattr("pveforensics.sources.saved_text.line_order._PIECE", 200)
    monkeypatch.setattr("pveforensics.sources.saved_text.line_order._IN_MEMORY", 100)
    assert restored(save(LOG, ["newest first"])) == LOG


@pytest.mark.parametrize("end", ["\r", "\u2028", "\v"])
def test_other_line_ends(end):
    assert restored(LOG.replace("\n", end).encode()) == LOG
    kernel = "[  102.300000] sda: gone\n[  103.300000] sda: back\n"
    assert restored(kernel.replace("\n", end).encode()) == kernel


@pytest.mark.parametrize("width", [72, 100])
@pytest.mark.parametrize("at_words", [True, False])
def test_wrapped_lines_are_joined(width, at_words):
    parts = [
        textwrap.wrap(line, width) if at_words else [line[at : at + width] for at in range(0, len(line), width)]
        for line in LINES
    ]
    assert messages(restored("\n".join(itertools.chain(*parts)).encode())) == messages(LOG)


@pytest.mark.parametrize("width", [60, 72, 100])
def test_objects_wrapped_with_an_indent_are_joined(width):
    text = "\n".join(
        textwrap.fill(json.dumps(row), width, subsequent_indent="    ", break_long_words=False, break_on_hyphens=False)
        for row in rows()
    )
    assert messages(restored(text.encode())) == messages(LOG)


@pytest.mark.parametrize(
    ("dates", "saved", "read", "told"),
    [
        (("03/04/2026", "04/04/2026"), None, "2026-04-03", False),  # from day to day, not from month to month
        (("04/03/2026", "04/04/2026"), None, "2026-04-03", False),
        (("03/04/2026", "13/04/2026"), None, "2026-04-03", False),
        (("03.04.2026", "03.04.2026"), None, "2026-04-03", False),
        (("03/04/2026", "03/04/2026"), datetime(2026, 4, 4, tzinfo=UTC), "2026-04-03", False),
        (("03/04/2026", "03/04/2026"), datetime(2026, 3, 20, tzinfo=UTC), "2026-03-04", False),
        (("03/04/2026", "03/04/2026"), datetime(2026, 12, 1, tzinfo=UTC), "2026-03-04", True),
    ],
)
def test_which_number_of_a_date_is_the_day(dates, saved, read, told):
    text = "".join(f"{date} 04:11:2{number} kestrel app[7]: pass {number}\n" for number, date in enumerate(dates))
    member = restore_member(MadeMember("log.txt", text.encode(), saved and saved.timestamp(), ""))
    assert member.read(1 << 20).decode().startswith(f"{read}T04:11:20 kestrel app[7]: pass 0\n")
    assert bool(member.problems) is told


def test_a_file_of_empty_lines_is_left_alone():
    assert restored(b"\n") == "\n"


def test_truncated_lines_are_reported():
    text = "".join(f"{line[:79]}>\n" for line in LINES)
    member = restore_member(MadeMember("log.txt", text.encode(), None, ""))
    assert isinstance(member, RestoredMember)
    assert "--no-pager" in member.problems[0]


def test_lines_truncated_without_a_marker_are_reported():
    text = "".join(f"{line[:70]}\n" for line in LINES)
    member = restore_member(MadeMember("log.txt", text.encode(), None, ""))
    assert isinstance(member, RestoredMember)
    assert "exactly 70 characters" in member.problems[0]


@pytest.mark.parametrize(("width", "is_cut"), [(101, False), (97, True)])
def test_three_long_lines_of_equal_length_are_truncated_only_if_none_is_visibly_complete(width, is_cut):
    longest = [
        "Feb  3 04:14:02 kestrel kernel: Linux version 6.8.12-19-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC ()",
        "Feb  3 04:15:02 kestrel qm[1688]: command 'ha-manager set vm:121 --state started' failed: exit code 2",
        "Feb  3 04:16:02 kestrel sudo[1839]: ann : USER=root ; COMMAND=/usr/bin/cat /etc/pve/qemu-server/1.cfg",
    ]
    assert {len(line) for line in longest} == {101}
    text = "".join(f"{line[:width]}\n" for line in longest)
    member = restore_member(MadeMember("log.txt", text.encode(), None, ""))
    assert (isinstance(member, RestoredMember) and member.is_cut) == is_cut


@pytest.mark.parametrize(("overhang", "is_cut"), [(0, False), (2, True)])
def test_a_table_that_is_as_wide_as_a_terminal_is_truncated_only_if_its_heading_is(overhang, is_cut):
    rows = [("NAME", "REFER"), ("pond/vm-310-disk-0", "8192000"), ("pond/subvol-311-disk-0", "65536"), ("pond", "4096")]
    text = "".join(f"{name:<{70 + overhang}}{size:>10}"[:80] + "\n" for name, size in rows)
    member = restore_member(MadeMember("zfs.txt", text.encode(), None, ""))
    assert (isinstance(member, RestoredMember) and member.is_cut) == is_cut


LONG_LOG = [
    f"Feb  3 04:{minute:02}:07 kestrel {program}[7{minute:02}]: {'word ' * (minute * 7 % 23)}{program} has said it{'.' * (minute % 3)}"
    for minute, program in enumerate(["corosync", "pmxcfs", "smartd", "pvedaemon", "pvestatd", "systemd", "kernel"] * 8)
]


@pytest.mark.parametrize(
    "lines",
    [
        pytest.param([part[:80] for line in LONG_LOG for part in textwrap.wrap(line, 120)], id="wrapped, then cut"),
        pytest.param([part for line in LONG_LOG for part in textwrap.wrap(line[:120], 80)], id="cut, then wrapped"),
        pytest.param([line[:162] for line in LONG_LOG + LONG_LOG[:1] * 60], id="few of them cut"),
    ],
)
def test_truncated_lines_among_complete_ones_are_reported(lines):
    member = restore_member(MadeMember("log.txt", "\n".join(lines).encode(), None, ""))
    assert isinstance(member, RestoredMember)
    assert member.is_cut


@pytest.mark.parametrize("width", [60, 72, 80, 100])
def test_wrapped_lines_are_not_called_cut(width):
    wrapped = "\n".join(part for line in LONG_LOG for part in textwrap.wrap(line, width))
    member = restore_member(MadeMember("log.txt", wrapped.encode(), None, ""))
    assert not getattr(member, "problems", ())
    assert messages(member.read(1 << 20).decode()) == messages("\n".join(LONG_LOG))


def test_a_wrapped_log_whose_widest_lines_were_not_broken_is_whole_again():
    said = (
        "Starting Proxmox VE replication runner...",
        "pvesr.service: Succeeded.",
        "Started Proxmox VE replication runner.",
    )
    log = "\n".join(
        f"Feb  3 04:{minute:02}:0{second} kestrel systemd[1]: {text}"
        for minute in range(9)
        for second, text in enumerate(said)
    )
    wrapped = "\n".join(part for line in log.splitlines() for part in textwrap.wrap(line, 74))
    assert wrapped != log
    assert messages(restored(wrapped.encode())) == messages(log)


def test_a_list_whose_rows_have_one_width_by_nature_is_not_called_cut():
    days = (
        "Fri 2026-05-08 18:38:36 EDT",
        "Sun 2026-05-10 01:04:27 EDT",
        "Tue 2026-05-12 20:20:46 EDT",
        "Wed 2026-05-13 18:47:40 EST",
    )
    rows = [
        f" {place - 4} {place:x}{'0a1b2c3d' * 3}4e5f607 {first} {last}\n"
        for place, (first, last) in enumerate(itertools.pairwise(days * 2))
    ]
    text = f"IDX BOOT ID                          FIRST ENTRY                 LAST ENTRY\n{''.join(rows)}"
    member = restore_member(MadeMember("boots.txt", text.encode(), None, ""))
    assert not getattr(member, "problems", ())


def test_lines_shortened_in_the_middle_are_reported():
    text = "".join(f"{line[:50]}…{line[-29:]}\n" for line in LINES)
    member = restore_member(MadeMember("log.txt", text.encode(), None, ""))
    assert isinstance(member, RestoredMember)
    assert "--full" in member.problems[0]


OFFICE = {
    "report.docx/word/document.xml": lambda lines: (
        '<?xml version="1.0"?><w:document xmlns:w="w"><w:body>'
        + "".join(
            f'<w:p w:rsidR="1"><w:pPr/><w:r><w:t xml:space="preserve">{html.escape(line)}</w:t></w:r></w:p>'
            for line in lines
        )
        + "</w:body></w:document>"
    ),
    "report.odt/content.xml": lambda lines: (
        '<?xml version="1.0"?><office:document-content><office:body>'
        + "".join(f"<text:p>{html.escape(line).replace(THREE_BLANKS, IN_ODT)}</text:p>" for line in lines)
        + "</office:body></office:document-content>"
    ),
    "page.html": lambda lines: (
        f"<!DOCTYPE html><html><style>p {{}}</style><body><pre>{html.escape(chr(10).join(lines))}</pre></body></html>"
    ),
}


@pytest.mark.parametrize("path", sorted(OFFICE))
def test_office_files_hold_the_log(path):
    assert messages(restored(OFFICE[path](LINES).encode(), path)) == messages(LOG)


def test_our_own_reports_are_not_evidence():
    page = f'<!doctype html><html><meta name="generator" content="pveforensics"><pre>{LOG}</pre></html>'
    assert not restored(page.encode(), "old.html").strip()


TABLE = """root@kestrel:~# pvesh get /cluster/ha/status/current
┌────────────────┬─────────┬─────────┐
│ id             │ node    │ state   │
╞════════════════╪═════════╪═════════╡
│ service:ct:310 │ kestrel │ started │
├────────────────┼─────────┼─────────┤
│ service:vm:311 │ merlin  │ error   │
│                │         │ (long)  │
└────────────────┴─────────┴─────────┘
"""


def break_rows(table):
    """Wrap lines as a mail client does. Separator lines have no spaces to break at."""
    return "".join(f"{line[:30]}\n{line[31:]}\n" if line[30:31] == " " else f"{line}\n" for line in table.splitlines())


@pytest.mark.parametrize("save_table", [str, number, break_rows, lambda table: f"The state on Monday\n\n{table}"])
def test_a_drawn_table_is_json(save_table):
    assert json.loads(restored(save_table(TABLE).encode())) == [
        {"id": "service:ct:310", "node": "kestrel", "state": "started"},
        {"id": "service:vm:311", "node": "merlin", "state": "error(long)"},
    ]


def test_a_frame_without_anything_in_it_stays():
    assert restored("│ a │\n│ b │\n─────\n".encode()) == "│ a │\n│ b │\n─────\n"


def test_tabs_that_an_editor_put_into_json_are_blanks():
    text = "".join(json.dumps(record).replace("   ", "\t") + "\n" for record in rows())
    assert messages(restored(text.encode())) == messages(LOG)


def test_wrapped_tables_are_joined():
    users = ("reboot   system boot", "shutdown system down", "root     pts/0      ")
    table = [
        f"{user}  6.8.12-9-pve     Sat Mar 14 0{hour}:14:06 2026 - Sat Mar 14 0{hour}:59:31 2026  (00:45)"
        for hour in range(3)
        for user in users
    ]
    wrapped = "\n".join(part for row in table for part in textwrap.wrap(row, 78))
    assert messages(restored(wrapped.encode())) == messages("\n".join(table))


def test_messages_truncated_by_a_log_server_are_reported():
    text = "timestamp,source,message\n" + "".join('{},{},"{}"\n'.format(*line[:73].split(" ", 2)) for line in LINES)
    member = restore_member(MadeMember("export.csv", text.encode(), None, ""))
    assert isinstance(member, RestoredMember)
    assert "complete messages" in member.problems[0]


def test_commas_do_not_turn_a_log_into_a_table():
    text = "".join(f"{line}, as it was, so it stays\n" for line in LINES)
    assert messages(restored(f"What the node wrote, on Monday\n\n{text}".encode())[-len(text) :]) == messages(text)
    assert restored(text.encode()) == text


def test_frames_with_wrong_lengths_are_split_where_they_begin():
    frames = [f"<30>1 2026-02-03T04:11:0{place}Z kestrel app {place}1 - - pass {place}." for place in range(5)]
    assert restored("".join(f"{len(frame) + 2} {frame}" for frame in frames).encode()).splitlines() == frames


def test_only_empty_lines_between_lines_go():
    table = "".join(
        f"{name} ONLINE 0 0 {place}\n\n" for place, name in enumerate(["tank", "mirror-0", "sda", "sdb"] * 1500)
    )
    assert restored((table + "one\ntwo\nthree\n").encode()).splitlines()[-3:] == ["one", "two", "three"]


@pytest.mark.parametrize("part", ['a="b" ', " ", '"', "a=", "1 ", "| "])
def test_a_long_line_takes_no_time(part):
    """Patterns that try each way to part a line would never end."""
    text = f"{part * 5000}<!\n" * 2
    assert restored(text.encode())


def test_a_table_without_messages_is_named():
    assert "include the message column" in reason_not_read(b'"timestamp","source"\n"2026-02-03 04:11:20","kestrel"\n')


@pytest.mark.parametrize(
    ("path", "begin", "told"),
    [
        ("log.pdf", b"%PDF-1.7", "a PDF"),
        ("log.doc", b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1", "plain text"),
        ("notes.one", b"\xe4R\\{\x8c\xd8\xa7M", "OneNote"),
        ("xl/worksheets/sheet1.bin", b"\x81\x01", ".csv"),
        ("Index/Document.iwa", b"\0\x10", "plain text"),
        ("other.bin", b"\x81\x01", "unknown file type"),
    ],
)
def test_an_unreadable_file_is_listed_with_what_to_send_instead(path, begin, told):
    assert told in reason_not_read(begin + bytes(range(256)), path)
