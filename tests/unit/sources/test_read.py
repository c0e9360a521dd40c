"""Each bundle member becomes a log, a document, both, or an entry in the list of unread files."""

import hashlib

import pytest

from pveforensics.errors import InputError
from pveforensics.model import NotRead
from pveforensics.rulepack.signatures import Signature
from pveforensics.sources import member_reader as module
from pveforensics.sources.read import read_sources
from pveforensics.sources.readings import Document

SIGNATURES = [
    Signature("expired", "expired", "s", r"watchdog expired - disable watchdog updates", programs=("watchdog-mux",))
]
LINE = b"Mar 14 02:13:07 alpha watchdog-mux[15]: client watchdog expired - disable watchdog updates\n"
DUMP = b"Quorum information\n------------------\nNodes:            3\n"


class FakeMember:
    def __init__(self, path, data, link_target=""):
        self.path, self._data, self.link_target, self.mtime = path, data, link_target, 12.0
        self.node_hint = path.partition("/")[0]
        self.deferrable_size = 0
        self.size, self.sha256 = len(data), hashlib.sha256(data).hexdigest()

    def head(self, n=65536):
        return self._data[:n]

    def read(self, limit):
        part, self._data = self._data[:limit], self._data[limit:]
        return part

    def chunks(self, size=1 << 20):
        while part := self.read(size):
            yield part


class FakeBundle:
    infos = ()

    def __init__(self, **members):
        self._members = [
            member if isinstance(member, FakeMember) else FakeMember(path, member) for path, member in members.items()
        ]
        self.not_read = ()

    def members(self):
        return iter(self._members)


def document(path, data, mtime, link_target=""):
    return (
        Document(path=path, kind="pvecm-status", size=len(data), sha256="", mtime=mtime)
        if data or link_target
        else None
    )


@pytest.fixture(autouse=True)
def stand_in(monkeypatch):
    monkeypatch.setattr(module, "read_document", document, raising=False)
    monkeypatch.setattr(
        module, "score_document", lambda _path, head: 0.9 if b"Quorum information" in head else 0.0, raising=False
    )


def test_a_log_and_a_dump_under_any_name():
    seen = []
    result = read_sources(FakeBundle(a=LINE, b=DUMP), SIGNATURES, seen.append)
    assert [scan.path for scan in result.logs] == ["a"]
    assert [record.kind for record in result.logs[0].records] == ["expired"]
    assert (result.logs[0].mtime, result.logs[0].node_hint) == (12.0, "a")
    assert [each.path for each in result.documents] == ["b"]
    assert not result.not_read
    assert seen == ["a", "b"]


def test_a_pasted_session_is_both():
    result = read_sources(FakeBundle(a=DUMP + b"\n" + LINE * 3), SIGNATURES)
    assert len(result.logs) == len(result.documents) == 1
    assert len(result.logs[0].records) == 3
    assert result.logs[0].records[0].line == 5


def test_a_long_list_of_json_is_known_by_all_of_it():
    result = read_sources(FakeBundle(a=LINE, b=b"[" + b'{"a": 1},\n' * 9000 + DUMP), SIGNATURES)
    assert [each.path for each in result.documents] == ["b"]


def test_a_link_is_a_document_if_its_target_says_something():
    link = FakeMember("etc/localtime", b"", "/usr/share/zoneinfo/Europe/Berlin")
    result = read_sources(FakeBundle(a=LINE, l=link), SIGNATURES)
    assert [each.path for each in result.documents] == ["etc/localtime"]


def test_a_binary_journal_without_entries_is_listed():
    result = read_sources(
        FakeBundle(a=LINE, j=FakeMember("alpha/system.journal", b"LPKSHHRH" + bytes(300))), SIGNATURES
    )
    assert result.not_read == (NotRead("alpha/system.journal", "a journal without entries", damage=False),)


def test_a_binary_journal_that_lost_its_head_is_known_by_its_name():
    result = read_sources(FakeBundle(a=LINE, j=FakeMember("alpha/system.journal~", bytes(8) + b"\1" * 300)), SIGNATURES)
    (skipped,) = result.not_read
    assert skipped.damage
    assert skipped.reason == "the journal header is damaged, but 0 entries were recovered by scanning"


@pytest.mark.parametrize(
    "data",
    [
        b"",
        b"nothing known here\n",
        b"\x7fELF\x02\x01\x01" + bytes(range(32)) * 9,
        b"#!/bin/sh\necho 'client watchdog expired - disable watchdog updates'\n",
    ],
)
def test_an_unknown_file_is_listed_and_is_not_damage(data):
    result = read_sources(FakeBundle(a=LINE, u=data), SIGNATURES)
    assert [(each.path, each.damage) for each in result.not_read] == [("u", False)]
    assert len(result.logs) == 1


def test_a_quoted_message_makes_an_excerpt():
    (scan,) = read_sources(
        FakeBundle(a=b"it said\n\nclient watchdog expired - disable watchdog updates\n"), SIGNATURES
    ).logs
    assert (scan.kind, scan.records[0].stamp, scan.records[0].line) == ("excerpt", None, 3)


@pytest.mark.parametrize(
    ("above", "local", "zone"),
    [
        ("=~=~=~= PuTTY log 2024.05.20 09:05:12 =~=~=~=", "2024-05-20 09:05:12", ""),
        ("Script started on 2024-05-20 09:05:12+02:00", "2024-05-20 09:05:12", "+02:00"),
        ("root@alpha:~# date\nMon May 20 09:05:12 CEST 2024", "2024-05-20 09:05:12", "CEST"),
        ("Linux version 6.8.4-2-pve #1 SMP Wed Apr 10 11:54:36 UTC 2024", "", ""),
        ("Installed on 2021-05-03 08:00:00, and it ran", "", ""),
        ("Not After : Jul  1 10:00:00 2034 GMT", "", ""),
    ],
)
def test_a_date_above_a_log_gives_its_year(above, local, zone):
    (scan,) = read_sources(FakeBundle(a=above.encode() + b"\n" + LINE * 3), SIGNATURES).logs
    told = [hint for hint in scan.hints if hint.what == "date above the log"]
    assert [(hint.local, hint.zone) for hint in told] == ([(local, zone)] if local else [])


def test_a_reader_that_fails_costs_its_file_only(monkeypatch):
    def broken(*_):
        raise RuntimeError("no such thing")

    monkeypatch.setattr(module, "read_document", broken)
    result = read_sources(FakeBundle(a=LINE, b=DUMP), SIGNATURES)
    assert result.not_read == (NotRead("b", "reader failed: RuntimeError: no such thing"),)
    assert len(result.logs) == 1


def test_damage_inside_a_log_is_reported():
    result = read_sources(FakeBundle(a=b"Mar 14 02:13:07 alpha x[1]: " + b"y" * (2 << 20) + b"\n" + LINE), SIGNATURES)
    assert result.not_read[0].damage
    assert "longer than 1 MiB" in result.not_read[0].reason


def test_nothing_recognized_is_an_input_error():
    with pytest.raises(InputError, match=r"no file was recognized \(u: unknown file type\)"):
        read_sources(FakeBundle(u=b"nothing\n"), SIGNATURES)


def test_the_prompt_names_the_node_of_lines_without_a_host():
    (scan,) = read_sources(
        FakeBundle(a=b"root@alpha:~# dmesg -T\n[Sat Mar 14 02:13:07 2026] eno1: link down\n"), SIGNATURES
    ).logs
    assert set(scan.hosts) == {"alpha"}
    (scan,) = read_sources(FakeBundle(a=b"root@jump:~# ssh alpha cat /var/log/syslog\n" + LINE), SIGNATURES).logs
    assert set(scan.hosts) == {"alpha"}
