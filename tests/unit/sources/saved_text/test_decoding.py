"""Every reader gets the same text, however an editor, a terminal or a mail program saved the file."""

import hashlib
import json
import re

import pytest
from msgspec.structs import replace
from support.bundles.saved_ways import each, number
from test_dumps import PVECM
from test_every_reader import SAMPLES
from test_node_readers import TASK, UPID
from test_pvereport import REPORT
from test_settings import COROSYNC

from pveforensics.bundle.inputs import open_bundles
from pveforensics.bundle.limits import Limits
from pveforensics.bundle.member import HEAD
from pveforensics.rulepack import load_pack
from pveforensics.sources import read
from pveforensics.sources.members import MadeMember
from pveforensics.sources.saved_text.decoding import decode_member

LOG = """\
Mar 14 02:13:07 alpha corosync[702]:   [KNET  ] link: host: 3 link: 0 is down
Mar 14 02:13:08 alpha pmxcfs[690]: [status] notice: node lost quorum
Mar 14 02:13:09 alpha watchdog-mux[650]: client watchdog expired - disable watchdog updates
"""
PASTED = {
    "report.txt": REPORT,
    "corosync.conf": COROSYNC,
    "status.txt": PVECM,
    "task.txt": TASK,
    "alpha/var/log/syslog": LOG,
    "notes.md": f"# The night\n\nOn alpha, `pvecm status` showed:\n\n```\n{PVECM}```\n\nIt logged:\n\n```\n{LOG}```\n",
}
TEXTS = {
    **SAMPLES,
    **PASTED,
    "nodes.txt": f"== pve1 ==\n{PVECM}== pve2 ==\n{PVECM}",
    "outputs.json": json.dumps({"hosts": {node: {"stdout": PVECM} for node in ("pve1", "pve2")}}, indent=1),
}
quote = each(lambda line: f"> {line}" if line else ">")
WAYS = {
    "PowerShell": lambda text: text.replace("\n", "\r\n").encode("utf-16"),
    "UTF-16 without a mark": lambda text: text.encode("utf-16-le"),
    "big-endian UTF-16": lambda text: text.encode("utf-16-be"),
    "Notepad": lambda text: text.replace("\n", "\r\n").encode("utf-8-sig"),
    "CRLF": lambda text: text.replace("\n", "\r\n").encode(),
    "CR": lambda text: text.replace("\n", "\r").encode(),
    "only no-break spaces": lambda text: text.replace(" ", "\u00a0").encode(),
    "web page": lambda text: re.sub(r"(?m)(?<= ) |^ ", "\u00a0", text).encode(),
    "quoted": lambda text: quote(text).encode(),
    "quoted twice": lambda text: each(lambda line: f">> {line}")(text).encode(),
    "quoted without a space": lambda text: each(lambda line: f">{line}")(text).encode(),
    "all at once": lambda text: quote(text).replace(" ", "\u00a0").replace("\n", "\r").encode("utf-16"),
}


class MadeBundle:
    infos = not_read = ()

    def __init__(self, files):
        self._files = files

    def members(self):
        return (MadeMember(path, data, None, "") for path, data in self._files.items())


def content_of(files):
    """Return what the readers find in some files, without the properties of the stored bytes."""
    sources = read.read_sources(MadeBundle(files), load_pack(examples=False).signatures)
    documents = [replace(document, size=0, sha256="", lines=0) for document in sources.documents]
    return documents, [(log.path, log.records) for log in sources.logs], sources.not_read


def encoded(texts, save=str.encode):
    return {path: save(text) for path, text in texts.items()}


def decoded(data):
    return decode_member(MadeMember("saved.txt", data, None, "")).read(1 << 24)


@pytest.fixture(scope="module")
def clean():
    return content_of(encoded(TEXTS))


@pytest.mark.parametrize("way", WAYS)
def test_every_kind_of_file_gives_the_clean_result(clean, way):
    assert content_of(encoded(TEXTS, WAYS[way])) == clean


def test_a_quotation_within_a_reply_reads_as_if_it_had_been_pasted():
    reply = "Hello,\n\nOn Saturday, you wrote:\n{}\nThanks\n".format
    pasted = content_of(encoded(PASTED, lambda text: reply(text).encode()))
    assert content_of(encoded(PASTED, lambda text: reply(quote(text)).encode())) == pasted
    assert {"pvereport", "corosync.conf", "quorum_status", "task_log"} <= {document.kind for document in pasted[0]}


@pytest.mark.parametrize("mark", [number, each(lambda line: f"    {line}")], ids=["numbered", "indented"])
def test_a_report_with_other_markings_has_all_its_sections(mark):
    assert content_of({"report.txt": mark(REPORT).encode()}) == content_of({"report.txt": REPORT.encode()})


def test_one_no_break_space_in_a_stored_task_log_is_enough():
    path = f"alpha/var/log/pve/tasks/A/{UPID}"
    assert content_of({path: TASK.replace("QEMU exited", "QEMU\u00a0exited").encode()}) == content_of(
        {path: TASK.encode()}
    )


def test_a_long_report_is_split_and_keeps_the_hash_of_its_file(tmp_path, monkeypatch):
    monkeypatch.setattr(read, "LONG", 1)
    data = WAYS["PowerShell"](REPORT)
    (tmp_path / "report.txt").write_bytes(data)
    with open_bundles([str(tmp_path / "report.txt")], Limits()) as bundle:
        report, *sections = read.read_sources(bundle, ()).documents
    assert (report.kind, report.size, report.sha256) == ("pvereport", len(data), hashlib.sha256(data).hexdigest())
    assert "storage_cfg" in {snapshot.kind for section in sections for snapshot in section.snapshots}


def test_a_line_end_can_span_two_pieces_of_a_long_file():
    text = "first\n" * (HEAD // 6) + "\n" * (1 << 20)
    for start in ("", "x"):
        assert decoded((start + text).replace("\n", "\r\n").encode()) == (start + text).encode()


def test_files_with_different_line_ends_can_be_joined():
    assert decoded((LOG + LOG.replace("\n", "\r")).encode()) == 2 * LOG.encode()


@pytest.mark.parametrize(
    "data",
    [
        pytest.param(b"\x89PNG\r\n\x1a\n" + bytes(range(256)) * 8, id="an image"),
        pytest.param(b"LPKSHHRH\0\0\0\0" + b"a\0b\0\r\n> \xc2\xa0" * 99, id="a journal"),
        pytest.param(LOG.encode() + b"\0" * 4096 + LOG.encode(), id="a log after a crash"),
        pytest.param(b"copying\n" + b"\r1024 bytes copied" * 50 + b"\nTASK OK\n", id="a progress bar"),
        pytest.param(b"Warning: added a host key\nfrom ssh\r\nTASK OK\n", id="a line of ssh"),
        pytest.param(b"4a5,7\n> cores: 2\n> memory: 4096\n> name: web\n", id="lines that diff adds"),
        pytest.param(b"1c1,3\n< a: 1\n---\n> cores: 2\n> memory: 4096\n> name: web\n", id="lines that diff changes"),
        pytest.param(b"root@alpha:~# cat >x <<EOF\n> cores: 2\n> name: web\n> EOF\n", id="a here-document"),
        pytest.param(b"root@alpha:~# for id in 1 2\n> do\n> qm start $id\n> done\n", id="a typed loop"),
        pytest.param(f">>> pve1\n{PVECM}\n>>> pve2\n{PVECM}".encode(), id="headings"),
    ],
)
def test_what_only_looks_saved_is_left_alone(data):
    member = MadeMember("file", data, None, "")
    assert decode_member(member) is member


def test_a_quoted_text_keeps_its_own_marks():
    typed = "root@alpha:~# for id in 1 2\n> do\n> qm start $id\n> done\n"
    assert decoded(quote(typed).encode()) == typed.encode()
