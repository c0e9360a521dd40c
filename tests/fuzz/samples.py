"""Valid inputs for the fuzzer to damage.

The texts are taken from the unit tests of the readers, so a reader that has a test is fuzzed too. Binary formats are built here.
"""

import ast
import functools
import importlib.util
import re
import sqlite3
import struct
import tomllib
from collections.abc import Iterator, Mapping, Sequence
from contextlib import closing
from datetime import UTC, datetime, timedelta
from email.message import EmailMessage
from pathlib import Path

from support.bundles import repair_traces, saved_ways
from support.bundles.broken_references import files_after
from support.bundles.query_outputs import query_output
from support.bundles.recorded_node import RecordedNode
from support.simulations.compose import SCENARIOS
from test_config_db import EPOCH, SCHEMA
from test_every_reader import SAMPLES
from test_settings import COROSYNC

from pveforensics.resources import read_table
from pveforensics.sources.documents.baseline import BaselineFile, write_baseline
from pveforensics.sources.documents.dumps import queries

READER_TESTS = Path(__file__).parents[1] / "unit" / "sources"
_SHORTEST, _LONGEST = 30, 6_000
_PATH = re.compile(r"[\w.-]+/[\w ./:@-]+", re.ASCII)
_ROWS = [
    ("2026-03-14T02:13:07+01:00", "alpha", "corosync[702]:", "[KNET  ] link: host: 3 link: 0 is down"),
    ("2026-03-14T02:13:09+01:00", "alpha", "pmxcfs[690]:", "[status] notice: node lost quorum"),
    ("2026-03-14T02:14:05+01:00", "alpha", "watchdog-mux[650]:", "client watchdog expired - disable watchdog updates"),
]
LOG = "".join(" ".join(row) + "\n" for row in _ROWS)
NEXT_FILE = b"\f"
"""Separates the files of an input that has several."""


def named(path: str, data: bytes) -> bytes:
    """Join a file's path and content into one input, because many readers look at both."""
    return path.encode() + b"\0" + data


def _strings_in(value: object) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict):
        yield from _strings_in(list(value.items()))
    elif isinstance(value, list | tuple):
        for each in value:
            yield from _strings_in(each)


def _strings_of_expression(node: ast.expr, names: dict[str, object]) -> list[str]:
    """Return the texts that a literal or a module-level name in a test module evaluates to."""
    if isinstance(node, ast.Constant):
        return list(_strings_in(node.value))
    return list(_strings_in(names.get(node.id))) if isinstance(node, ast.Name) else []


def _strings_by_test(path: Path) -> Iterator[list[str]]:
    """Yield the texts that each test of a module uses, with those of its parameters."""
    spec = importlib.util.spec_from_file_location(f"samples_of_{path.stem}", path)
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    names = vars(module)
    for test in ast.parse(path.read_text(encoding="utf-8")).body:
        if isinstance(test, ast.FunctionDef):
            marks = getattr(names[test.name], "pytestmark", ())
            parameters = [mark.args[1] for mark in marks if mark.name == "parametrize"]
            used = [text for node in ast.walk(test) for text in _strings_of_expression(node, names)]
            yield [*used, *_strings_in(parameters)]


@functools.cache
def _texts_of_tests(folder: str) -> dict[str, str]:
    """Return each text that looks like a file's content, with the path that its test named last before it."""
    found: dict[str, str] = {}
    for module in sorted((READER_TESTS / folder).glob("test_*.py")):
        for strings in _strings_by_test(module):
            path = next(filter(_PATH.fullmatch, strings), "alpha/output.txt")
            for text in strings:
                if _PATH.fullmatch(text):
                    path = text
                elif _SHORTEST <= len(text) <= _LONGEST and ("\n" in text or text[0] in "{[<"):
                    found.setdefault(text, path)
    return found


def documents() -> Iterator[bytes]:
    """Yield configuration files and command output."""
    files = SAMPLES | tomllib.loads(Path(__file__).with_suffix(".toml").read_text(encoding="utf-8"))
    texts = _texts_of_tests("documents") | {text: path for path, text in files.items()}
    for text, path in texts.items():
        yield named(path, text.encode("utf-8", "replace"))


def incidents() -> Iterator[bytes]:
    """Yield the files of each composed cluster as one input."""
    for compose in SCENARIOS.values():
        yield NEXT_FILE.join(named(path, data) for path, data in compose().files.items())


def joined(files: Mapping[str, str]) -> bytes:
    """Return several text files as one input."""
    return NEXT_FILE.join(named(path, text.encode()) for path, text in files.items())


def node_states() -> Iterator[bytes]:
    """Yield the output of every query, and the other files that show what a node has or once had."""
    files = files_after()
    for kind, columns in read_table(queries.__file__, "queries.toml")["columns"].items():
        rows = [dict.fromkeys(columns.split(), value) for value in ("101", "/etc/a", "missing")]
        yield named(f"oak/commands/{kind.replace('_', '-')}.txt", query_output("oak", kind, rows).encode())
    files["oak/etc/network/interfaces.new"] = files["oak/etc/network/interfaces"].replace("eno1", "eno2")
    loopback = "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN mode DEFAULT group default\n"
    files["oak/ip-link.txt"] = loopback + "    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00\n"
    files["oak/ip-address.txt"] = loopback + "    inet 127.0.0.1/8 scope host lo\n    inet6 ::1/128 scope host\n"
    files["oak/ip-route.txt"] = "default via 192.0.2.9 dev vmbr0\n192.0.2.0/24 dev vmbr0 scope link src 192.0.2.1\n"
    files["oak/ip-neighbors.txt"] = "192.0.2.9 dev vmbr0 FAILED\n192.0.2.8 dev vmbr0 lladdr 02:00:00:00:00:08 STALE\n"
    files["oak/etc/default/pveproxy"] = 'ALLOW_FROM="192.0.2.1-192.0.2.5,10.0.0.0/8"\nDENY_FROM="all"\nPOLICY="allow"\n'
    files["oak/etc/default/grub.dpkg-old"] = 'GRUB_DEFAULT=0\nGRUB_CMDLINE_LINUX_DEFAULT="quiet intel_iommu=on"\n'
    yield from (named(path, text.encode()) for path, text in files.items())


def baselines() -> Iterator[bytes]:
    """Yield a baseline without its checksum."""
    files = [
        BaselineFile(
            "/etc/pve/qemu-server/101.conf", "", 1777800000, {("guest:vm:101", "net0"): "virtio,bridge=vmbr0"}
        ),
        BaselineFile("/etc/network/interfaces", "oak", 0, {("interface:vmbr0", "address"): "192.0.2.7/24"}),
    ]
    yield write_baseline(files, 1777800000, 1777850000).rpartition(b"# sha256")[0]


def login_records() -> Iterator[bytes]:
    """Yield a boot and a shutdown as wtmp and as the database that replaces it."""
    entries = ((2, b"reboot", EPOCH), (1, b"shutdown", EPOCH + 60), (2, b"reboot", EPOCH + 120))
    records = (struct.pack("<H6x32s4x32s256s8xI40x", kind, b"~", user, b"6.8", at) for kind, user, at in entries)
    yield named("alpha/var/log/wtmp", b"".join(records))
    schema = "CREATE TABLE wtmp(ID INTEGER PRIMARY KEY, Type, User, Login, Logout, TTY, RemoteHost)"
    row = (1, 1, "reboot", EPOCH * 1_000_000, None, "~", "6.8")
    yield named("alpha/var/lib/wtmpdb/wtmp.db", _database(schema, "wtmp", [row]))


def _database(schema: str, table: str, rows: Sequence[tuple[object, ...]]) -> bytes:
    """Return an SQLite file with small pages, so that most damage hits a row."""
    with closing(sqlite3.connect(":memory:", isolation_level=None)) as connection:
        connection.execute("PRAGMA page_size=512")
        connection.execute(schema)
        connection.executemany(f"INSERT INTO {table} VALUES ({','.join('?' * len(rows[0]))})", rows)
        return connection.serialize()


def saved_texts() -> Iterator[bytes]:
    """Yield logs as people and programs save them."""
    for text in _texts_of_tests("saved_text"):
        yield text.encode("utf-8", "replace")
    for form in saved_ways.FORMS:
        yield from (saved_ways.save(LOG, [way], form=form) for way in saved_ways.WAYS)
        yield from (saved_ways.save(LOG, [], encoding, form) for encoding in saved_ways.ENCODINGS)


def _table(row: str, cell: str) -> str:
    return "".join(row.format("".join(map(cell.format, cells))) for cells in _ROWS)


def office_files() -> Iterator[bytes]:
    """Yield the text parts of Word, OpenDocument and PowerPoint files, and a web page."""
    word = _table("<w:tr>{}</w:tr>", "<w:tc><w:p><w:pPr><w:tabs/></w:pPr><w:t>{}</w:t></w:p></w:tc>")
    open_document = _table("<text:p>{}</text:p>", '{}<text:s text:c="2"/>')
    texts = (
        f"<w:document>{word}</w:document>",
        f"<office:document-content>{open_document}</office:document-content>",
        f"<p:sld>{_table('<a:p>{}</a:p>', '<a:t>{}&#32;</a:t>')}</p:sld>",
        f"<!doctype html><style>a</style><table>{_table('<tr>{}</tr>', '<td>{}</td>')}</table><pre>{LOG}</pre>",
    )
    return (text.encode() for text in texts)


def workbooks() -> Iterator[bytes]:
    """Yield the shared texts of a workbook and one of its sheets, separated by a zero byte."""
    shared = "".join(f"<si><t>{text}</t></si>" for text in _ROWS[1])
    cells = "".join(f'<c r="{column}1" t="s"><v>{index}</v></c>' for index, column in enumerate("ABCD"))
    dated = cells.replace('t="s"><v>0', 's="2"><v>46150.5')
    timed = cells.replace('t="s"><v>0', 's="2"><v>0.75')
    inline = _table("<row>{}</row>", '<c t="inlineStr"><is><t>{}</t></is></c>')
    for rows in (inline, *(f'<row r="1">{each}</row>' * 3 for each in (cells, dated, timed))):
        yield f"<sst>{shared}</sst>\0<worksheet><sheetData>{rows}</sheetData></worksheet>".encode()


def rrd_files() -> Iterator[bytes]:
    """Yield a node's metrics with one archive of four rows (rrdtool:src/rrd_format.h, 64 bits, little endian)."""
    values = {b"loadavg": 0.5, b"maxcpu": 8, b"memtotal": 100, b"memused": 40}
    head = struct.pack("<24s3Q80x", b"RRD\x000003", len(values), 1, 60)
    sources = b"".join(name.ljust(120, b"\0") for name in values)
    archive = struct.pack("<24s2Q80x", b"AVERAGE", 4, 1)
    state = struct.pack("<q8x", EPOCH) + bytes((112 + 80) * len(values)) + struct.pack("<Q", 3)
    yield head + sources + archive + state + struct.pack("<4d", *values.values()) * 4


def metric_lines() -> Iterator[bytes]:
    """Yield a journal of rrdcached and an /etc/pve/.rrd."""
    rows = {"pve2-vm/100": ":1:0.5:8:2:6:0:70:0:U:0", "pve-node-9.0/alpha": ":1" * 19, "pve2-storage/alpha/nas": ":8:2"}
    updates = (f"update /db/{key} {EPOCH + second}{row}\n" for second in (0, 10, 90) for key, row in rows.items())
    yield "".join(updates).encode()
    yield f"pve2.3-vm/100:220:db:running:0:{EPOCH}{':1' * 10}\npve2-node/alpha:350::{EPOCH}{':1' * 12}\n".encode()


def databases() -> Iterator[bytes]:
    """Yield a config.db with two files."""
    rows = (
        (0, 0, 9, 1, EPOCH, 8, "__version__", None),
        (2, 0, 2, 1, EPOCH, 4, "ha", None),
        (3, 2, 3, 1, EPOCH, 8, "resources.cfg", b"vm: 100\n\tstate started\n"),
        (4, 0, 4, 1, EPOCH, 8, "corosync.conf", COROSYNC.encode()),
    )
    yield _database(SCHEMA, "tree", rows)


def mails() -> Iterator[bytes]:
    """Yield a mail with an attached log, alone and in a mailbox."""
    mail = EmailMessage()
    mail["From"], mail["To"], mail["Subject"] = "a@example.org", "b@example.org", "logs"
    mail["Date"] = "Sat, 14 Mar 2026 09:00:00 +0100"
    mail.set_content(LOG)
    mail.add_attachment(LOG.encode(), maintype="application", subtype="octet-stream", filename="syslog")
    mail.set_boundary("fixed")
    yield bytes(mail)
    yield b"From a@example.org Sat Mar 14 09:00:00 2026\n" + bytes(mail)


def notes() -> Iterator[bytes]:
    """Yield pages on which somebody quotes logs and commands between their own sentences."""
    line = LOG.splitlines()[0]
    yield f"## On alpha\n\nIt failed on 2026-03-14 at 02:13 CET.\n\n```text\n{LOG}```\n\n- `{line}` (twice)\n".encode()
    yield b"This is `qm status 100` on alpha:\n[code]\nstatus: stopped\n[/code]\n  ~~~\n  qm config 100\n  cores: 2\n  ~~~\n"
    yield f"We saw `{line}` first.\n1. **Task:** `TASK ERROR: VM is locked (backup)`\n".encode()
    yield b"root@alpha:~# pct list\n200 running web\nroot@alpha:~# pct enter 200\nroot@web:~# df -h\n/dev/sda1 8G 8G 0 100% /\n"


def repairs() -> Iterator[bytes]:
    """Yield a node with the traces of a repair, alone and together with an earlier collection."""
    yield joined(repair_traces.files_after())
    collections = {"before": repair_traces.files_before(), "after": repair_traces.files_after()}
    yield joined({f"{name}/{path}": text for name, files in collections.items() for path, text in files.items()})


def process_lists() -> Iterator[bytes]:
    """Yield the output of `ps` with its heading and without it, alone and in a terminal session with log lines."""
    lists = (
        (
            "root@alpha:~# ps -eo pid,ppid,stat,etimes,wchan:32,comm\n PID PPID STAT ELAPSED WCHAN COMMAND\n"
            " 812 1 Ds 4000 rpc_wait_bit_killable pvestatd\n 900 1 D 700 cv_wait_common zfs\n 950 1 Sl 90 - kvm\n"
        ),
        (
            "root@alpha:~# ps faxl | grep pve\n"
            "1 0 812 1 20 0 2700 880 fuse_s Ds ? 9:01 pvestatd\n1 0 901 830 20 0 3500 130 - D ? 0:02  \\_ pvedaemon worker\n"
        ),
        "root@alpha:~# ps -eo pid,stat,etime,args | grep -v grep\n 812 D 1-02:03:04 /usr/bin/df -h\n",
    )
    for text in lists:
        yield named("alpha/ps.txt", text.encode())
        yield named("alpha/session.txt", f"root@alpha:~# journalctl -n 12\n{LOG * 4}{text}".encode())


def probes() -> Iterator[bytes]:
    """Yield the results of the queries that ask the start page and the gateway."""
    began = "2026-05-04T10:29:00+0000"
    minute = {"time": 1_777_888_800, "counts": "200:14 500:2"}
    series = [
        {"time": 1_777_888_800 + start, "last": 1_777_888_900 + start, "page": "/", "status": status, "requests": 9}
        for start, status in ((0, 200), (120, 500), (240, 501), (360, 200))
    ]
    yield named("oak/commands/web-statuses.txt", query_output("oak", "web_statuses", [minute, *series], began).encode())
    pause = {"time": 1_777_888_800, "last": 1_777_889_100, "clients": 2, "period_s": 15, "network": "192.0.2.0/24"}
    yield named("oak/commands/web-pauses.txt", query_output("oak", "web_pauses", [pause], began).encode())
    reply = {"address": "192.0.2.9", "dev": "vmbr0", "replies": "no", "state": "FAILED"}
    yield named("oak/commands/gateway-replies.txt", query_output("oak", "gateway_replies", [reply], began).encode())


def recorded_edits() -> bytes:
    """Return a node whose recorder logged an edit, the fault that followed, and its reversal."""
    boot, start, end, last = (datetime(2026, 3, 14, 2, tzinfo=UTC) + timedelta(minutes=each) for each in (0, 3, 5, 7))
    node = RecordedNode(
        "alpha", {"192.0.2.20": {"role": "storage", "via": "vmbr0"}}, storages=["nas"], guests=["vm:100"]
    )
    node.lose(start, end).during(start, end, "storage", "nas", "hung")
    node.edit(start, "/etc/pve/storage.cfg", section="nas", option="server", old="192.0.2.20", new="192.0.2.21")
    node.edit(end, "/etc/pve/storage.cfg", section="nas", option="server", old="192.0.2.21", new="192.0.2.20")
    node.edit(end, "/etc/pve/nodes/alpha/qemu-server/100.conf", option="memory", old="1024", new="2048")
    files = {
        "alpha/journal.log": node.lines(boot, last),
        "alpha/etc/pve/storage.cfg": "nfs: nas\n\texport /pve\n\tserver 192.0.2.20\n",
        "alpha/etc/pve/nodes/alpha/qemu-server/100.conf": "memory: 2048\n",
    }
    return joined(files)
