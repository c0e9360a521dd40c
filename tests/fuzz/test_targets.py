"""A short, seeded run of the fuzzer over every reader, and the inputs with which it once broke one."""

import itertools

import pytest
import samples
import targets
from support.variations import rounds

from pveforensics.sources import documents
from pveforensics.sources.documents.page import make_page
from pveforensics.sources.members import MadeMember
from pveforensics.sources.saved_text.decoding import decode_member
from pveforensics.sources.saved_text.member import restore_member
from pveforensics.sources.saved_text.workbooks import sheets_of_workbook

SEED = 1
USUAL_ROUNDS = 100
ROUNDS = {
    "analysis": 15,
    "incident": 5,
    "anonymized": 40,
    "document": 400,
    "saved_text": 200,
    "node_state": 2,
    "diagnosis": 2,
    "repair": 2,
    "baseline": 1,
    "blocked_processes": 2,
    "probes": 1,
    "recorder": 2,
}
"""The number of damaged inputs. It is counted and not timed, so that every machine tries the same ones."""


@pytest.mark.parametrize("name", targets.TARGETS)
def test_every_target_takes_damage(name):
    target = targets.TARGETS[name]
    target.check(b"")
    for data in itertools.islice(target.vary(list(target.seeds()), SEED), rounds(ROUNDS.get(name, USUAL_ROUNDS))):
        target.check(data)


def test_every_document_reader_has_a_sample():
    files = [
        targets.named_file(data) for data in (*samples.documents(), *samples.login_records(), *samples.node_states())
    ]
    files += [{"baseline": data} for data in samples.baselines()]
    files += [{targets.RRD_PATH: data} for data in samples.rrd_files()]
    pages = [make_page(path, data) for file in files for path, data in file.items()]
    unfuzzed = [
        (reader.kind, reader.read)
        for reader in documents.ALL
        if not any(documents._score(reader, page) >= documents.SURE_ENOUGH for page in pages)
    ]
    assert unfuzzed == [], "add a file to tests/fuzz/samples.toml"


def restore(data):
    return restore_member(decode_member(MadeMember("saved.txt", data, None, ""))).read(1 << 24)


@pytest.mark.parametrize("data", list(samples.office_files()), ids=lambda data: data[:9].decode())
def test_the_office_samples_are_read(data):
    assert b"\n2026-03-14T02:13:09+01:00" in restore(data)


@pytest.mark.parametrize(
    "form",
    [
        "<html><![unknown]><![9]><pre>{}</pre>",
        "<html><pre>{}" + "<a " * 100_000,
        "<w:document><w:pPr/><w:p>{}</w:p>" + "<w:tr>" * 100_000,
        "<w:document><w:p>{}</w:p>" + "<w:pPr>" * 100_000,
        "<w:document><w:p>{}</w:p><w:p>&#" + "9" * 5_000 + ";</w:p>",
        "<html><pre>{}&#" + "0" * 5_000 + "65;</pre>",
    ],
    ids=[
        "marked sections",
        "endless tags",
        "unclosed rows",
        "unclosed properties",
        "long reference in a document",
        "long reference in a page",
    ],
)
def test_broken_markup_costs_no_text(form):
    assert b"node lost quorum" in restore(form.format(samples.LOG).encode())


def test_a_carriage_return_in_a_row_does_not_end_the_table():
    rows = "".join(line.replace(" ", ",", 2) for line in samples.LOG.splitlines(keepends=True)) * 20
    text = restore(f"timestamp,source,message\n{rows}a\rb\n{rows}".encode())
    assert text.count(b"alpha pmxcfs[690]: [status] notice: node lost quorum") == 40


@pytest.mark.parametrize("start", [b"<row>", b"<c>", b"<v>", b"<t>", b"<si>"])
def test_unclosed_elements_cost_no_row_of_a_workbook(start):
    unclosed = start * 100_000
    sheet = b"<row><c><v>1</v></c></row><row><c>" + unclosed + b"</c>" + unclosed + b"</row>" + unclosed
    ((_, text),) = sheets_of_workbook({"xl/sharedStrings.xml": unclosed, "xl/worksheets/sheet1.xml": sheet})
    assert text.strip() == b"1"


def test_a_reference_with_thousands_of_digits_costs_no_cell_of_a_workbook():
    sheet = b"<row><c><v>&#%s65;</v></c><c><t>&#%s;</t></c></row>" % (b"0" * 5_000, b"7" * 5_000)
    ((_, text),) = sheets_of_workbook({"xl/worksheets/sheet1.xml": sheet})
    assert text.decode().split() == ["A", "\ufffd"]


@pytest.mark.parametrize(
    ("name", "data"),
    [
        # A torn line followed by a complete one was counted as two recognized lines out of one.
        (
            "lines",
            b"Mar  4 02:14:31 alpha pvescheduler[1501]: dele\tMar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Retransmit List: 1\n",
        ),
        ("lines", b"Mar 14 02:14:20 alpha a[1]: b\0\0Mar 14 02:14:21 alpha c[2]: d\n"),
        # Placeholders took the place of a guest's ID and of a node's name.
        (
            "incident",
            (
                b"syslog\0Mar 14 02:14:20 alpha pve-ha-crm[1]: service 'vm:XXX': state changed from 'started' to 'fence'\n"
                b"Mar 14 02:15:30 alpha pve-ha-crm[1]: recover service 'vm:XXX' from fenced node 'me@host' to node 'alpha'\n"
            ),
        ),
        # Three dots took the place of a node's name, so that its guest had no node.
        (
            "incident",
            (
                b".../etc/pve/nodes/.../qemu-server/100.conf\0cores: 2\nmemory: 2048\nscsi0: local-zfs:vm-100-disk-0,size=32G\n\f"
                b".../etc/pve/corosync.conf\0totem {\n  version: 2\n}\nnodelist {\n  node {\n    name: ...\n    nodeid: 1\n  }\n"
                b"  node {\n    name: beta\n    nodeid: 2\n  }\n}\n\f"
                b".../var/log/pve/replicate/100-0\x002026-03-14 02:30:04 100-0: start replication job\n"
                b"2026-03-14 02:30:05 100-0: end replication job with error: command 'ssh' failed: exit code 255\n"
            ),
        ),
        # A drawn table held a byte that is not UTF-8.
        ("saved_text", "┌─┬─┐\n│a│b│\n╞═╪═╡\n│ä│ö│\n│c│".encode() + b"\x82" + "│\n└─┴─┘\n".encode()),
        # A row of an SQL dump held a carriage return.
        ("saved_text", b"INSERT INTO log VALUES (1,\r2,'a');\n" * 3),
        # Long runs of marks took cubic time.
        ("saved_text", b"| Mar 14 02:14:20 alpha a[1]: b" + b" " * 20_000 + b"c\n"),
        ("document", b"pvecm.txt\0Quorum information\n" + b"-" * 4_000 + b"x\nQuorate: Yes\nTotal votes: 3\n"),
        # The storage list of the API had no size, which cost all configuration checks.
        ("analysis", b'alpha/storage.json\0[{"storage": "local", "type": "dir", "active": 1}]'),
        # An archive of an RRD file had rows of zero seconds.
        (
            "rrd",
            next(samples.rrd_files())
            .replace(b"\4" + bytes(7) + b"\1", b"\4" + bytes(8))
            .replace(b"\4" + bytes(15) + b"<", b"\4" + bytes(7) + b"\1" + bytes(7) + b"<"),
        ),
    ],
)
def test_inputs_found_by_the_fuzzer(name, data):
    targets.TARGETS[name].check(data)
