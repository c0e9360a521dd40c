"""Fuzz targets: the readers that must accept any bytes, each with its invariants."""

from __future__ import annotations

import contextlib
import gzip
import hashlib
import os
import random
import re
import sys
import tomllib
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import NamedTuple
from unittest import mock

# The fuzzer also runs without pytest, and needs the same shared modules.
ROOT = Path(__file__).parents[2]
PYTEST = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["tool"]["pytest"]["ini_options"]
sys.path[:0] = [str(ROOT / folder) for folder in PYTEST["pythonpath"]]

import composed
import journal_files
import samples
from anonymizing import anonymized_inputs
from damage import damaged_inputs
from support.bundles.broken_references import files_after

from pveforensics.authoring.run_examples import example_files
from pveforensics.bundle.limits import ExpansionMeter, Limits
from pveforensics.bundle.member import StreamPlace
from pveforensics.bundle.stream import StreamReader
from pveforensics.bundle.unpack import ReadingRecord, unpack
from pveforensics.case.document import document_json
from pveforensics.case.restore import restore_case
from pveforensics.clocks.dating.typed_notes import check_notes
from pveforensics.clocks.dating.window import parse_incident_time
from pveforensics.clocks.sample_times import make_metric_store
from pveforensics.common.attempts import STRICT
from pveforensics.common.raw_lines import shown_line, shown_part
from pveforensics.errors import InputError, UsageError
from pveforensics.migration.loading import load_document
from pveforensics.model import BundleInfo, Options, WallClock, cite_sample
from pveforensics.pipeline import finish_case, make_case
from pveforensics.redaction.name_map import read_map
from pveforensics.redaction.redactor import Redactor
from pveforensics.report.brief.html import brief_html
from pveforensics.report.downtime_table import downtime_csv
from pveforensics.report.html import report_html
from pveforensics.report.jira import jira_summary
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.postmortem import postmortem_markdown
from pveforensics.report.story.compose import StoryReport
from pveforensics.report.terminal import terminal_summary
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.signatures import SignatureIndex
from pveforensics.sources import member_reader, read
from pveforensics.sources.logs.journal import scan_journal
from pveforensics.sources.logs.scan import make_matcher, scan_log
from pveforensics.sources.members import MadeMember
from pveforensics.sources.read import Sources, read_sources
from pveforensics.sources.readings import NodeNames, ScannedLog
from pveforensics.timebase import Instant

PACK = load_pack()
SIGNATURES = PACK.signatures
INDEX = SignatureIndex(SIGNATURES)
MATCHER = make_matcher(INDEX)
LIMITS = Limits(members=2_000, total=64 << 20, member=16 << 20, ratio_from=1 << 20, xz_memory=32 << 20)
BLOCK = 512
RRD_PATH = "alpha/var/lib/rrdcached/db/pve2-node/alpha"
NAMES = (
    "pve1/var/log/syslog",
    "pve1/var/log/corosync/corosync.log",
    "pve1/journal.json",
    "pve1/journal.export",
    "pve1/pvecm-status.txt",
    "pve1/etc/pve/corosync.conf",
    "pve1/var/log/wtmp",
    "pve1/var/lib/pve-cluster/config.db",
    "pve1/var/log/pve/tasks/index",
    "pve1/pvereport.txt",
    "pve1/etc/network/interfaces",
    "pve1/ha-manager-status.txt",
    "pve1/var/log/journal/0123456789abcdef0123456789abcdef/system.journal",
    "pve1/zpool-status.txt",
    "pve1/ipmi-sel.txt",
    "unnamed",
)


def journal(data: bytes) -> None:
    """A binary journal, whole or damaged."""
    _sound(scan_journal("var/log/journal/m/system.journal", [data], INDEX, matcher=MATCHER), data)


def lines(data: bytes) -> None:
    """Check that chunk boundaries do not affect a text log, and that the fast and slow paths agree."""
    draw = random.Random(len(data))
    cuts = sorted(draw.randrange(len(data) + 1) for _ in range(draw.randrange(5)))
    pieces = [data[start:end] for start, end in zip([0, *cuts], [*cuts, len(data)], strict=True)]
    fast = scan_log("syslog", pieces, INDEX, matcher=MATCHER)
    _sound(fast, data)
    assert fast == scan_log("syslog", [data], INDEX, matcher=MATCHER, fast=False)


def archive(data: bytes) -> None:
    """An archive or a compressed file: names stay inside, and no more comes out than the limits let."""
    ledger = ReadingRecord(LIMITS)
    reader = StreamReader(iter([data]), [], ExpansionMeter(ledger.budget))
    seen = 0
    for member in unpack(ledger, StreamPlace("b.tgz", "", "b.tgz"), reader):
        parts = member.path.split("/")
        assert ".." not in parts
        assert "" not in parts
        assert member.path.encode().decode() == member.path
        head, size = member.head(), 0
        for number, chunk in enumerate(member.chunks()):
            assert number or chunk[: len(head)] == head[: len(chunk)]
            size += len(chunk)
        assert size <= LIMITS.member
        seen += size
    assert seen <= LIMITS.total + len(data)
    assert len(ledger.not_read) <= LIMITS.notes + 1


def tar(data: bytes) -> None:
    """A tar whose header checksums are right, as chance would never make them."""
    fixed = bytearray(data)
    for at in range(0, len(data) - BLOCK + 1, BLOCK):
        if data[at + 257 : at + 262] == b"ustar":
            fixed[at + 148 : at + 156] = b"        "
            fixed[at + 148 : at + 156] = b"%06o\0 " % sum(fixed[at : at + BLOCK])
    archive(bytes(fixed))


def file(data: bytes) -> None:
    """A file of any kind, by its content and one of some names: no reader fails."""
    if data:
        _read_files({NAMES[data[0] % len(NAMES)]: data[1:]})


def document(data: bytes) -> None:
    """A configuration file or command output, after its path and a zero byte."""
    _read_files(named_file(data))


def saved_text(data: bytes) -> None:
    """A log that was exported, pasted or saved as an office file."""
    _read_files({"alpha/saved.txt": data})


def workbook(data: bytes) -> None:
    """The shared texts of a workbook, a zero byte, and a sheet."""
    shared, _, sheet = data.partition(b"\0")
    _read_files({"log.xlsx/xl/sharedStrings.xml": shared, "log.xlsx/xl/worksheets/sheet1.xml": sheet})


def rrd(data: bytes) -> None:
    """The binary metrics of a node."""
    _decode_samples({RRD_PATH: data})


def metric_lines(data: bytes) -> None:
    """The journal of rrdcached and the newest samples in /etc/pve."""
    _decode_samples({"alpha/var/lib/rrdcached/journal/rrd.journal.1": data, "alpha/etc/pve/.rrd": data})


def _decode_samples(files: dict[str, bytes]) -> None:
    """Decode and cite every sample, because reading a metrics file decodes none."""
    sources = _read_files(files)
    store = make_metric_store(sources.documents if sources else (), NodeNames((), frozenset(), {}), {})
    for subject in (*store.subjects("node"), *store.subjects("guest"), *store.subjects("storage")):
        assert all(run.first.at <= run.last.at for run in store.runs(subject))
        for sample in store.samples(subject):
            assert all(0 <= value < float("inf") for value in sample.values.values())
            cite_sample(sample, *sample.values).text.encode()


def database(data: bytes) -> None:
    """The database of pmxcfs."""
    _read_files({"alpha/var/lib/pve-cluster/config.db": data})


def analysis(data: bytes) -> None:
    """A named file next to a log: whatever the readers let through, every later stage and every output takes it."""
    _analyze({"alpha/var/log/syslog": samples.LOG.encode(), **named_file(data)})


def incident(data: bytes) -> None:
    """The files of a cluster with an outage, which reach the list, the overview and the log excerpts."""
    _analyze(_split_files(data))


def anonymized(data: bytes) -> None:
    """A bundle with placeholders and cuts, now and then for one guest or with redaction."""
    draw = random.Random(data)
    vmid = re.search(rb"(?:vm:|ct:|VM |CT )(\d{3})\b", data)
    guest = vmid[1].decode() if vmid and draw.random() < 0.2 else None
    redactor = Redactor(read_map(None)) if draw.random() < 0.1 else None
    _analyze(_split_files(data), Options(guest=guest), redactor)


def _split_files(data: bytes) -> dict[str, bytes]:
    files: dict[str, bytes] = {}
    for part in data.split(samples.NEXT_FILE):
        files |= named_file(part)
    return files


def node_state(data: bytes) -> None:
    """A named file of a node with unmet requirements, which reaches the diagnosis, the changes and the repairs."""
    _analyze({path: text.encode() for path, text in files_after().items()} | named_file(data))


def baseline(data: bytes) -> None:
    """A baseline whose checksum is right, as chance would never make it."""
    checksum = f"# sha256 {hashlib.sha256(data).hexdigest()}\n".encode()
    node_state(samples.named("oak/20260503T000000Z.baseline", data + checksum))


def quoted_lines(data: bytes) -> None:
    """Any line can be quoted, whole or in part."""
    for line in data.decode("utf-8", "replace").splitlines():
        assert bool(shown_line(line)) == bool(line)
        shown_part(line[len(line) // 2 :], line)


def typed_time(data: bytes) -> None:
    """A time from the command line or the upload form is read or refused."""
    with contextlib.suppress(UsageError):
        parse_incident_time(data.decode("utf-8", "replace"), Instant(1_773_450_000_000_000), WallClock("Europe/Berlin"))


def typed_note(data: bytes) -> None:
    """A note of the administrator is taken or refused."""
    with contextlib.suppress(UsageError):
        check_notes([data.decode("utf-8", "replace")])


def _analyze(files: dict[str, bytes], options: Options = Options(), redactor: Redactor | None = None) -> None:
    """Run every stage and write every output. The stored JSON report must open again."""
    sources = _read_files(files)
    if sources is None:
        return
    if redactor:
        redactor.learn_sources(sources)
    try:
        with mock.patch.dict(os.environ, {STRICT: "1"}):
            _, report = finish_case(make_case(sources, PACK, options, redactor=redactor), redactor)
    except UsageError:
        return  # Damage can make the files look like those of two clusters, or remove the chosen guest.
    restore_case(load_document(document_json(report)))
    terminal_summary(report).encode()
    markdown_summary(report)
    jira_summary(report)
    postmortem_markdown(report)
    report_html(report)
    brief_html(report)
    downtime_csv(StoryReport(report))


def _sample_logs(step: int, count: int, first: int = 0) -> Iterator[bytes]:
    """Yield short logs of the example lines of the signatures."""
    examples = [sample.line for signature in SIGNATURES for sample in signature.samples]
    for start in range(first, len(examples), step):
        yield ("\n".join(examples[start : start + count]) + "\n").encode("utf-8", "replace")


def _journal_seeds() -> Iterator[bytes]:
    entries = journal_files.random_entries(12, odd=0.6)
    for packing in (0, 1, 2, 4):
        for compact in (False, True):
            yield journal_files.written(entries, compact=compact, packing=packing)


def _origin_seeds() -> Iterator[bytes]:
    shell = "     kim : TTY=pts/0 ; PWD=/home/kim ; USER=root ; COMMAND=/bin/bash"
    task = "<root@pam> starting task UPID:alpha:00001000:00002000:69B4B312:qmstart:100:root@pam:"
    entries = [
        journal_files.entry(0, "sudo", shell, _SYSTEMD_UNIT="session-1.scope"),
        journal_files.entry(1, "qm", task, _SYSTEMD_UNIT="session-1.scope"),
        journal_files.entry(2, "pct", "<root@pam> update CT 200: -memory 512", _SYSTEMD_UNIT="watch.service"),
    ]
    return (journal_files.written(entries, compact=compact) for compact in (False, True))


def _line_seeds() -> Iterator[bytes]:
    yield from _sample_logs(7, 7)
    yield journal_files.export(journal_files.random_entries(6, odd=0.6))
    yield (
        b'{"MESSAGE":"[TOTEM ] x","__REALTIME_TIMESTAMP":"1773450000000000","_HOSTNAME":"a","SYSLOG_IDENTIFIER":"corosync"}\n'
        * 2
    )


_TREE = {
    "alpha/etc/hostname": b"alpha\n",
    "b/" + "long" * 40: b"x" * 700,
    "alpha/l.gz": gzip.compress(b"x\n" * 9, mtime=0),
}


def _tar_seeds() -> Iterator[bytes]:
    for form in (composed.tarfile.GNU_FORMAT, composed.tarfile.PAX_FORMAT, composed.tarfile.USTAR_FORMAT):
        yield composed.tar_of(_TREE if form != composed.tarfile.USTAR_FORMAT else {"a": b"1"}, format=form)[:8192]


def _archive_seeds() -> Iterator[bytes]:
    for whole in _tar_seeds():
        yield whole
        yield from (pack(whole) for pack in composed.COMPRESS.values())
    yield composed.zip_of(_TREE)


def _file_seeds() -> Iterator[bytes]:
    for number in range(len(NAMES)):
        yield from (bytes([number]) + log for log in _sample_logs(1_000, 4, first=number))


def _analysis_seeds() -> Iterator[bytes]:
    yield from samples.documents()
    yield from (samples.named("alpha/var/log/daemon.log", log) for log in _sample_logs(28, 7))


def _diagnosis_seeds() -> Iterator[bytes]:
    """Yield the examples of the rules that read a query or the state of the network."""
    for example in (example for rule in PACK.rules for example in rule.examples if example.fires):
        files = example_files(example, PACK)
        if any("] query " in text or "/ip-" in path or path.endswith(".fw") for path, text in files.items()):
            yield samples.joined(files)


def _recorder_seeds() -> Iterator[bytes]:
    """Yield the examples of the rules that read the recorder, and a log with edits."""
    for example in (example for rule in PACK.rules if rule.id.startswith("recorded-") for example in rule.examples):
        yield samples.joined(example_files(example, PACK))
    yield samples.recorded_edits()


def _failure_seeds() -> Iterator[bytes]:
    """Yield the examples of all rules and repairs, which reach every kind of failure with few lines."""
    examples = [example for rule in PACK.rules for example in rule.examples if example.fires]
    examples += (example for entry in PACK.procedures for example in entry.examples)
    return (samples.joined(example_files(example, PACK)) for example in examples)


def _time_seeds() -> Iterator[bytes]:
    yield from (b"last Friday 10pm CET", b"03.12.2026 9.52", b"14 Mar 02:16 (01:16 UTC)", b"2 days ago 22:00 UTC+5:30")
    yield from (b"-1h30m", b"2026-03-14T02:16:05.5-05:00", b"@1773450000", b"Dec 25 22h30 Asia/Tokyo")


class Target(NamedTuple):
    """A check that must hold for any bytes, the valid inputs that the fuzzer begins with, and how it varies them."""

    check: Callable[[bytes], None]
    seeds: Callable[[], Iterator[bytes]]
    vary: Callable[[Sequence[bytes], int], Iterator[bytes]] = damaged_inputs


TARGETS = {
    "journal": Target(journal, _journal_seeds),
    "journal_origins": Target(journal, _origin_seeds),
    "lines": Target(lines, _line_seeds),
    "archive": Target(archive, _archive_seeds),
    "tar": Target(tar, _tar_seeds),
    "mail": Target(archive, samples.mails),
    "file": Target(file, _file_seeds),
    "document": Target(document, samples.documents),
    "process_list": Target(document, samples.process_lists),
    "blocked_processes": Target(analysis, samples.process_lists),
    "probes": Target(node_state, samples.probes),
    "logins": Target(document, samples.login_records),
    "saved_text": Target(saved_text, samples.saved_texts),
    "notes": Target(saved_text, samples.notes),
    "office": Target(saved_text, samples.office_files),
    "workbook": Target(workbook, samples.workbooks),
    "rrd": Target(rrd, samples.rrd_files),
    "metric_lines": Target(metric_lines, samples.metric_lines),
    "database": Target(database, samples.databases),
    "analysis": Target(analysis, _analysis_seeds),
    "incident": Target(incident, samples.incidents),
    "anonymized": Target(anonymized, _failure_seeds, anonymized_inputs),
    "state_file": Target(document, samples.node_states),
    "node_state": Target(node_state, samples.node_states),
    "diagnosis": Target(incident, _diagnosis_seeds),
    "recorder": Target(incident, _recorder_seeds),
    "repair": Target(incident, samples.repairs),
    "baseline": Target(baseline, samples.baselines),
    "quoted_lines": Target(quoted_lines, _line_seeds),
    "typed_time": Target(typed_time, _time_seeds),
    "typed_note": Target(typed_note, lambda: (time + b" Replaced the cable" for time in _time_seeds())),
}


def named_file(data: bytes) -> dict[str, bytes]:
    """Split an input into the path and the content of a file."""
    path, _, content = data.partition(b"\0")
    return {path[:200].decode("utf-8", "replace") or "unnamed": content}


def _read_files(files: dict[str, bytes]) -> Sources | None:
    """Read files as a bundle, and let the error of a reader through. Return None if no file was recognized."""
    with (
        mock.patch.object(read, "try_to_read", lambda _path, reader: reader()),
        mock.patch.object(member_reader, "try_to_read", lambda _path, reader: reader()),
        # The matcher is slow to build.
        mock.patch.object(member_reader.MemberReader, "_search", return_value=(INDEX, MATCHER)),
    ):
        try:
            sources = read_sources(_Files(files), SIGNATURES, keeps_lines=True)
        except InputError:
            return None
    for scan in sources.logs:
        _sound(scan, b"".join(files.values()))
    return sources


def _sound(scan: ScannedLog, data: bytes) -> None:
    """Check the invariants of a scan, which hold for any input."""
    assert 0 <= scan.recognized <= scan.lines <= len(data) + 1
    for record in scan.records:
        assert 1 <= record.line <= max(scan.lines, 1)
        assert record.count >= 1
        record.text.encode()
    for run in scan.runs:
        assert run.first_line <= run.last_line


class _Files:
    """A bundle of files in memory."""

    not_read = ()
    infos = (BundleInfo("b", 0, ""),)

    def __init__(self, files: dict[str, bytes]) -> None:
        self._files = files

    def members(self) -> Iterator[MadeMember]:
        return (MadeMember(path, data, None, "") for path, data in self._files.items())
