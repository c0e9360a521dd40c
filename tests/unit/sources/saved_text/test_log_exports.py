"""In exports from log servers and other programs, each field is identified by its content, not by its name."""

import csv
import io
import json
import re
from datetime import UTC, datetime
from html import escape
from quopri import encodestring
from textwrap import fill
from typing import NamedTuple

import pytest
import yaml

from pveforensics.bundle.inputs import open_bundles
from pveforensics.bundle.limits import Limits
from pveforensics.rulepack import load_pack
from pveforensics.sources.logs.formats.line_reader import LineReader
from pveforensics.sources.members import MadeMember
from pveforensics.sources.read import read_sources
from pveforensics.sources.saved_text.member import restore_member


class Row(NamedTuple):
    at: datetime
    host: str
    program: str
    pid: str
    message: str

    @property
    def line(self):
        return f"{self.at:%b %d %H:%M:%S} {self.host} {self.program}[{self.pid}]: {self.message}"

    @property
    def cells(self):
        return self.iso, self.host, self.program, self.message

    @property
    def iso(self):
        return f"{self.at:%Y-%m-%dT%H:%M:%S}Z"


ROWS = [
    Row(
        datetime(2026, 2, 17, 4, 10 + number, 20, tzinfo=UTC),
        f"kestrel{number % 2}",
        program,
        str(700 + number),
        message,
    )
    for number, (program, message) in enumerate(
        [
            ("corosync", "  [KNET  ] link: host: 3 link: 0 is down"),
            ("pmxcfs", "[status] notice: node lost quorum"),
            ("pve-ha-lrm", "lost lock 'ha_agent_kestrel_lock - cfs lock update failed, Permission denied"),
            ("watchdog-mux", "client watchdog expired - disable watchdog updates"),
            ("systemd", 'Stopping "PVE Cluster HA Resource Manager Daemon"...'),
        ]
    )
]


def table(names, cells, delimiter=","):
    out = io.StringIO()
    writer = csv.writer(out, delimiter=delimiter, lineterminator="\n")
    writer.writerows([*([names] if names else []), *(cells(row) for row in ROWS)])
    return out.getvalue()


def each(form):
    return "".join(form(row) + "\n" for row in ROWS)


FRAMES = "".join(
    f"{len(text)} {text}"
    for row in ROWS
    if (text := f"<30>1 {row.iso} {row.host} {row.program} {row.pid} - - {row.message.strip()}")
)
FORMS = {
    "names that nobody knows": table(
        ["When it was", "Wer", "Quelle", "Inhalt"], lambda row: [row.iso, row.host, row.program, row.message]
    ),
    "names in camel case with a zone": table(
        ["TimeGenerated [UTC]", "Computer", "Facility", "SyslogMessage", "ProcessID", "ProcessName"],
        lambda row: [f"{row.at:%m/%d/%Y, %I:%M:%S.000 %p}", row.host, "daemon", row.message, row.pid, row.program],
    ),
    "the host before the tag in the message": table(
        ["timestamp", "source", "message"], lambda row: [row.iso, row.host, row.line[16:]]
    ),
    "the host with its domain before the tag, and a field for the program": table(
        ["timestamp", "source", "application_name", "message"],
        lambda row: [row.iso, row.host, row.program, f"{row.host}.example.org {row.program}: {row.message}"],
    ),
    "a table without names": table(
        None,
        lambda row: [row.pid, row.iso, "77", row.host, "192.0.2.7", "Daemon", "Notice", row.program, row.message],
        "\t",
    ),
    "a table whose first rows are missing": "s gone\n" + table(None, lambda row: row.cells),
    "whole lines in a table without names": table(
        None, lambda row: [f"{row.at:%Y-%m-%d %H:%M:%S}", "Daemon.Info", "192.0.2.7", row.line], "\t"
    ),
    "rows of a database": each(
        lambda row: f"{row.pid}|{row.at:%Y-%m-%d %H:%M:%S}|{row.host}|{row.program}|{row.message}"
    ),
    "an event of JSON in each cell": table(
        ["_time", "_raw"],
        lambda row: [row.iso, json.dumps({"host": row.host, "program": row.program, "message": row.message})],
    ),
    "hours of half a day": each(lambda row: row.line.replace(row.line[:15], f"{row.at:%b %d %I:%M:%S %p}")),
    "a month in another language": each(lambda row: f"17 févr. 2026 {row.line[7:]}"),
    "facility and level before the host": each(
        lambda row: f"{row.at:%a %b %d %H:%M:%S %Y} daemon.info {row.line[16:]}"
    ),
    "labels between braces": each(
        lambda row: f'{row.iso} {{host="{row.host}", unit="{row.program}.service"}} {row.message}'
    ),
    "a window of logs": each(
        lambda row: f"{row.at:%Y-%m-%d %I:%M:%S %p} [{row.host} {row.program}.service] {row.message}"
    ),
    "a name before each value": each(
        lambda row: f"time={row.iso} level=info host={row.host} app={row.program} msg={json.dumps(row.message)}"
    ),
    "time and tag before an object": each(
        lambda row: (
            f"{row.iso}\tsyslog.daemon\t{json.dumps({'host': row.host, 'ident': row.program, 'message': row.message})}"
        )
    ),
    "whole lines in objects": each(
        lambda row: json.dumps({"agent": {"id": "001"}, "full_log": row.line, "location": "journald"})
    ),
    "objects without blanks": each(
        lambda row: json.dumps({"labels": {"job": "x"}, "line": row.line, "timestamp": row.iso}, separators=(",", ":"))
    ),
    "a list of numbered lines": json.dumps([{"n": number, "t": row.line} for number, row in enumerate(ROWS, 1)]),
    "output of commands on many nodes": json.dumps(
        {"plays": [{"tasks": [{"hosts": {"kestrel0": {"stdout_lines": [row.line for row in ROWS]}}}]}]}, indent=4
    ),
    "time and node above the message": each(
        lambda row: f"{row.at:%Y-%m-%d %H:%M:%S}.000\t{row.host}\n{row.program}[{row.pid}]: {row.message}"
    ),
    "the same without its first line": "is down\n"
    + each(lambda row: f"{row.at:%Y-%m-%d %H:%M:%S}.000\t{row.host}\n{row.program}[{row.pid}]: {row.message}"),
    "the year behind the day": each(lambda row: row.line.replace("Feb 17 ", "Feb 17 2026 ")),
    "a stamp in brackets": each(lambda row: row.line.replace(row.line[:15], f"[{row.at:%Y-%m-%d %H:%M:%S}]")),
    "seconds since 1970": each(lambda row: row.line.replace(row.line[:15], str(int(row.at.timestamp())))),
    "line ends as cat -A shows them": each(lambda row: f"{row.line}$"),
    "a table in a document": '<?xml version="1.0"?><w:document xmlns:w="w"><w:body><w:tbl>'
    + each(
        lambda row: (
            f"<w:tr>{''.join(f'<w:tc><w:p><w:r><w:t>{escape(cell)}</w:t></w:r></w:p></w:tc>' for cell in row.cells)}</w:tr>"
        )
    )
    + "</w:tbl></w:body></w:document>",
    "a table in a document whose cells have several paragraphs": '<?xml version="1.0"?><w:document xmlns:w="w"><w:body><w:tbl>'
    + each(
        lambda row: (
            f"<w:tr>{''.join(f'<w:tc><w:p><w:r><w:t>{escape(cell)}</w:t></w:r></w:p></w:tc>' for cell in row.cells[:3])}<w:tc>"
            f"{''.join(f'<w:p><w:r><w:t>{escape(part)}</w:t></w:r></w:p>' for part in row.message.split(' '))}</w:tc></w:tr>"
        )
    )
    + "</w:tbl></w:body></w:document>",
    "messages that name their programs": table(
        ["Zeit", "Knoten", "Meldung"], lambda row: [row.iso, row.host, row.line[25:]]
    ),
    "names above some columns of a sheet": table(
        ["time", "host", "program", "message"], lambda row: [*row.cells, "", ""]
    ),
    "a column for the stamp": table(None, lambda row: [row.line[:15], row.line[16:]]),
    "a column behind the first colon of the message": table(None, lambda row: row.line.split(": ", 1)),
    "a spreadsheet": '<?xml version="1.0"?><office:document-content><table:table>'
    + each(
        lambda row: (
            f"<table:table-row>{''.join(f'<table:table-cell><text:p>{escape(cell)}</text:p></table:table-cell>' for cell in row.cells)}"
            "</table:table-row>"
        )
    )
    + "</table:table></office:document-content>",
    "a list as Python prints it": repr([row.line for row in ROWS]),
    "quoted lines of a list": each(lambda row: f"'{row.line}',"),
    "lines around what grep found": each(lambda row: f"/var/log/syslog{':' if row.pid == '702' else '-'}{row.line}"),
    "line ends that are written out": each(lambda row: row.line).replace("\n", r"\n"),
    "messages of a chat": each(lambda row: f"17.02.26, 12:{row.pid[1:]} - Eva: {row.line}"),
    "output of a command for many nodes": each(lambda row: f"[{row.host}] out: {row.line}"),
    "a table that was wrapped with an indent": "".join(
        fill(line, 60, subsequent_indent="    ", break_long_words=False, break_on_hyphens=False) + "\n"
        for line in table(["time", "host", "program", "message"], lambda row: row.cells).splitlines()
    ),
    "the same, wrapped by a mail program": "".join(
        fill(f"[{row.host}] out: {row.line}", 60, break_long_words=False, break_on_hyphens=False) + "\n" for row in ROWS
    ),
    "a stream of containers": each(lambda row: f"[pod/relay-0/syslog] {row.iso[:-1]}.250Z {row.line}"),
    "lines joined to one": " ".join(row.line for row in ROWS),
    "a page of a log server that a mail program wrapped, newest first": "".join(
        fill(line, 64, break_long_words=False, break_on_hyphens=False) + "\n"
        for row in reversed(ROWS)
        for line in (
            f"{row.at:%m/%d/%y}",
            f"{row.at:%I:%M:%S}.000 {row.at:%p}",
            row.line,
            f"host = {row.host} source = /var/log/syslog",
        )
    ),
    "one paragraph of a mail": fill(
        " ".join(row.line for row in ROWS), 78, break_long_words=False, break_on_hyphens=False
    ),
    "line ends within a text of JSON": 'ok: [kestrel0] => {\n    "msg": '
    + json.dumps("\n".join(row.line for row in ROWS))
    + "\n}\n",
    "objects with texts of many lines": '{"type": "version"}\n'
    + json.dumps({"post": {"message": "\n".join(row.line for row in ROWS)}}),
    "a column for each word": table(None, lambda row: row.line.split()),
    "two blanks between words": each(lambda row: "  ".join(row.line.split())),
    "a recorded terminal": '{"version": 2, "width": 80}\n'
    + each(lambda row: json.dumps([0.5, "o", f"{row.line}\r\n"])),
    "the source of a mail": encodestring(each(lambda row: row.line).encode()).decode(),
    "elements of XML": "<logs>\n"
    + each(
        lambda row: (
            f"<log><time>{row.iso}</time><host>{row.host}</host><tag>{row.program}</tag><message>{escape(row.message)}</message></log>"
        )
    )
    + "</logs>\n",
    "frames that a mail program wrapped": fill(FRAMES, 78, break_long_words=False, break_on_hyphens=False),
    "frames that were wrapped with an indent": fill(FRAMES, 78, subsequent_indent="    ", break_on_hyphens=False),
    "values that fit on their lines": each(lambda row: f"  Line     : {row.line}\n  Filename : syslog\n"),
    "numbers with a bar": each(lambda row: f"{int(row.pid) - 699:4}   │ {row.line}"),
}


def second_of_day(stamp):
    return stamp.second_of_day if stamp.epoch_us is None else stamp.epoch_us // 1_000_000 % 86_400


@pytest.mark.parametrize("text", FORMS.values(), ids=FORMS)
def test_a_log_is_the_same_from_every_export(text):
    reader = LineReader()
    member = restore_member(MadeMember("export.txt", text.encode(), None, ""))
    lines = member.read(1 << 20).decode().splitlines()
    assert not getattr(member, "is_cut", False)
    read = [found[1] for line in lines if line.strip() and (found := reader.read(line)) is not None]
    assert [(line.host, line.program, line.message.split()) for line in read] == [
        (row.host, row.program, row.message.split()) for row in ROWS
    ]
    assert [second_of_day(line.stamp) for line in read] == [int(row.at.timestamp()) % 86_400 for row in ROWS]


READ_IN_PART = {
    "a quoted text in YAML": yaml.safe_dump({"rc": 0, "stdout": each(lambda row: row.line)}),
    "a text in YAML with escaped line ends": yaml.safe_dump({"stdout": each(lambda row: row.line)}, default_style='"'),
    "quoted lines in YAML": yaml.safe_dump({"stdout_lines": [row.line for row in ROWS]}),
    "quoted lines in YAML that are only escaped": yaml.safe_dump([row.line for row in ROWS], width=1000),
    "bytes in a dictionary of Python": repr({"kestrel": {"stdout": each(lambda row: row.line).encode()}}),
    "values that Format-List wrapped": each(
        lambda row: fill(f"Line     : {row.line}", 70, subsequent_indent=" " * 11) + "\nFilename : syslog\n"
    ),
    "values that Format-List broke within words": each(
        lambda row: f"Line : {row.line[:50]}\n       {row.line[50:]}\nPath : syslog\n"
    ),
    "frames that a terminal broke within words": "\n".join(re.findall(".{1,80}", FRAMES * 9)),
}


@pytest.mark.parametrize("text", READ_IN_PART.values(), ids=READ_IN_PART)
def test_a_log_that_is_read_in_part_is_reported(text, tmp_path):
    (tmp_path / "export.txt").write_text(text)
    with open_bundles([str(tmp_path)], Limits()) as bundle:
        sources = read_sources(bundle, load_pack().signatures)
    assert [(each.path, each.damage) for each in sources.not_read] == [("export.txt", True)]
    assert [log.is_cut for log in sources.logs] == [True]


def test_frames_beyond_the_length_of_a_line_are_read_whole():
    assert messages_of(FRAMES * 2500, limit=1 << 22) == messages_of(FRAMES) * 2500


def messages_of(text, limit=1 << 20):
    return [
        line.rpartition(": ")[2]
        for line in restore_member(MadeMember("export.json", text.encode(), None, "")).read(limit).decode().splitlines()
    ]


@pytest.mark.parametrize("indent", [None, 2])
@pytest.mark.parametrize("around", ["[]", '{"data": []}'])
def test_a_document_of_json_is_read_without_its_beginning_or_end(indent, around):
    records = [
        {"time": row.iso, "host": {"name": row.host}, "program": row.program, "message": row.message}
        for row in 2 * ROWS
    ]
    text = around.replace("[]", json.dumps(records, indent=indent))
    whole = messages_of(text)
    assert len(whole) == len(records)
    assert messages_of(text[text.index("name") :]) == whole[1:]
    assert messages_of(text[: text.rindex("name")]) == whole[:-1]


def test_a_row_whose_end_is_cut_holds_nothing_of_the_next_one():
    text = table(["time", "host", "program", "message"], lambda row: (*row.cells[:3], f'"{row.message}" at {row.pid}'))
    lines = messages_of("\n".join(line[:62] for line in text.splitlines()))
    assert any(lines)
    assert not any("2026" in line for line in lines)


@pytest.mark.parametrize(
    ("begin", "between", "end"),
    [("[", ", \n ", "]"), ("[\n", "\n]\n[\n", "\n]"), ("", "\n{}\n", ""), ("", "\n[   12.000000] eth0: link up\n", "")],
)
def test_whole_objects_on_lines_of_their_own_are_never_taken_for_cut_ones(begin, between, end):
    records = [{"time": row.iso, "host": row.host, "program": row.program, "message": row.message} for row in 3 * ROWS]
    member = restore_member(
        MadeMember("export.json", (begin + between.join(map(json.dumps, records)) + end).encode(), None, "")
    )
    assert sum("2026" in line for line in member.read(1 << 20).decode().splitlines()) == len(records)
    assert (member.is_cut, member.problems) == (False, ())


def test_truncated_lines_in_a_json_document_are_reported():
    text = json.dumps(
        [{"time": row.iso, "host": row.host, "program": row.program, "message": row.message} for row in 3 * ROWS],
        indent=2,
    )
    member = restore_member(
        MadeMember("export.json", "\n".join(line[:50] for line in text.split("\n")).encode(), None, "")
    )
    member.read(1 << 20)
    assert member.is_cut


@pytest.mark.parametrize(
    "text",
    [
        "NAME\tSIZE\tUSED\trpool\t1T\t2G\nlocal\t1T\t3G\n",
        "JobID,Enabled,Target,LastSync,NextSync\n100-0,Yes,local/beta,2026-02-17_04:00:01,2026-02-17_04:15:00\n",
        "Time,Host,Output\n2026-02-17 04:11:20,beta,CRITICAL - Host unreachable\n2026-02-17 04:12:20,beta,OK - it answers\n",
        "1 | 02/17/2026 | 04:11:20 | Power Supply #0x51 | Failure detected | Asserted\n2 | 02/17/2026 | 04:12:20 | Fan 1 | Lower Critical | Asserted\n",
    ],
)
def test_other_tables_stay_as_they_are(text):
    assert restore_member(MadeMember("table.txt", text.encode(), None, "")).read(1 << 20).decode() == text


def test_the_journal_as_json_becomes_what_it_says():
    entry = '{\n\t"__REALTIME_TIMESTAMP" : "1773450000000000",\n\t"_HOSTNAME" : "alpha",\n\t"SYSLOG_IDENTIFIER" : "kernel",\n\t"MESSAGE" : "x"\n}\n'
    text = restore_member(MadeMember("journal.txt", (entry * 9).encode(), None, "")).read(1 << 20).decode()
    assert text == "\n\n\n\n2026-03-14T01:00:00.000000+0000 alpha kernel: x\n\n" * 9


def test_boots_of_a_journal_that_was_exported_newest_first_begin_before_their_hosts_first_entries():
    rows = [
        ("alpha", "b", "up"),
        ("beta", "c", "on"),
        ("alpha", "b", "start"),
        ("beta", "c", "sees"),
        ("alpha", "a", "down"),
        ("alpha", "a", "go"),
    ]
    entries = [
        {"__REALTIME_TIMESTAMP": f"{9 - place}000000", "_BOOT_ID": boot * 32, "_HOSTNAME": host, "MESSAGE": said}
        for place, (host, boot, said) in enumerate(rows)
    ]
    text = "".join(f"{json.dumps(entry)}\n" for entry in entries)
    lines = restore_member(MadeMember("journal.json", text.encode(), None, "")).read(1 << 20).decode().splitlines()
    assert [(line[8:9] if line.startswith("-- Boot ") else "", line.rpartition(": ")[2]) for line in lines] == [
        ("a", "go"),
        ("", "down"),
        ("c", "sees"),
        ("b", "start"),
        ("", "on"),
        ("", "up"),
    ]


def test_a_boot_between_reversed_lines_has_no_name():
    log = "".join(f"2026-03-14T01:00:0{second}+0000 alpha cron[7]: {second}\n" for second in (9, 8, 7, 6))
    turned = log[: len(log) // 2] + f"-- Boot {'a' * 32} --\n" + log[len(log) // 2 :]
    lines = restore_member(MadeMember("log.txt", turned.encode(), None, "")).read(1 << 20).decode().splitlines()
    assert [line.rpartition(": ")[2] for line in lines] == ["6", "7", "-- Reboot --", "8", "9"]


def test_journal_entries_with_a_truncated_time_yield_nothing():
    head = f"Tue 2026-02-17 04:10:20.000000 UTC [s={'5e' * 16};i=1;b={'b0' * 16};m=1;t=64aeff1a2b3c4;x=1]"
    text = f"{head[: head.index(';x=') - 1]}\n    _HOSTNAME=kestrel0\n    MESSAGE=node lost quorum\n" * 9
    member = restore_member(MadeMember("journal.txt", text.encode(), None, ""))
    assert not member.read(1 << 20).strip()
    assert member.is_cut


def test_a_long_journal_in_one_line_is_read_to_its_end():
    entries = [
        {"__REALTIME_TIMESTAMP": f"{second}000000", "MESSAGE": f'{second}"}},{{"{"x" * 90_000}'}
        for second in range(1, 60)
    ]
    member = restore_member(MadeMember("journal.json", json.dumps(entries).encode(), None, ""))
    lines = [line for line in member.read(1 << 30).decode().splitlines() if line]
    assert [len(line.rpartition(": ")[2]) for line in lines] == [len(entry["MESSAGE"]) for entry in entries]
    assert not member.problems
