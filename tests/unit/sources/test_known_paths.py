"""Files at well-known paths, and identical copies of /etc/pve, are read as they are by their content."""

import pytest

from pveforensics.sources import etc_pve_copies, member_reader
from pveforensics.sources.documents import known_paths
from pveforensics.sources.member_reader import MemberReader
from pveforensics.sources.members import MadeMember
from tests.unit.sources.test_read import LINE, SIGNATURES

UPID = "UPID:pve1:00001234:00ABCDEF:69B4C5A0:qmstart:101:root@pam:"
TASK_LOG = f"pve1/var/log/pve/tasks/0/{UPID}"
TASK_LIST = "pve1/var/log/pve/tasks/index"
GUEST = "pve1/etc/pve/nodes/pve2/qemu-server/101.conf"
MANIFEST = "pve1/collect/manifest.tsv"
ORIGINALS = {
    TASK_LOG: "generating cloud-init ISO\nTASK ERROR: start failed: QEMU exited with code 1\n",
    TASK_LIST: f"{UPID} 69B4C5A4 OK\n",
    GUEST: "#a note\ncores: 2\nname: web\nscsi0: local-zfs:vm-101-disk-0,size=32G\n\n[before]\ncores: 1\n",
    MANIFEST: "# pveforensics collect 1.0 on pve1\noutcome\twhat\twhy\nok\t/etc/hosts\t\n",
}
COROSYNC = "totem {\n  cluster_name: a\n}\nnodelist {\n  node {\n    name: pve1\n    nodeid: 1\n  }\n}\n"


def member(path, text, mtime=1.0):
    data = text if isinstance(text, bytes) else text.encode()
    return MadeMember(path, data, mtime, path.partition("/")[0])


def new_reader(sinks=None):
    return MemberReader(SIGNATURES, sinks, ())


def read_after_declining(path, text):
    reader, file = new_reader(), member(path, text)
    assert reader.read_by_path(file) is None
    return reader.read(file)


@pytest.mark.parametrize("path", ORIGINALS)
def test_the_path_gives_the_same_reading_as_the_content(path):
    by_path = new_reader().read_by_path(member(path, ORIGINALS[path]))
    assert by_path.document.snapshots
    assert by_path == new_reader().read(member(path, ORIGINALS[path]))


@pytest.mark.parametrize("path", ORIGINALS)
def test_a_file_saved_as_utf_16_is_restored(path):
    original = new_reader().read(member(path, ORIGINALS[path]))
    restored = read_after_declining(path, ORIGINALS[path].encode("utf-16"))
    assert restored.document.snapshots == original.document.snapshots


@pytest.mark.parametrize("path", [TASK_LOG, TASK_LIST, GUEST])
def test_a_file_saved_as_a_web_page_is_restored(path):
    original = new_reader().read(member(path, ORIGINALS[path]))
    restored = read_after_declining(path, f"<html><body><pre>{ORIGINALS[path]}</pre></body></html>\n")
    assert restored.document.snapshots[0].fields == original.document.snapshots[0].fields


@pytest.mark.parametrize("path", ORIGINALS)
def test_a_log_at_a_known_path_is_scanned(path):
    assert [record.kind for record in read_after_declining(path, LINE).scan.records] == ["expired"]


@pytest.mark.parametrize("stamp", ["", "2026-03-14 02:14:06 "])
def test_a_task_log_that_quotes_a_known_message_is_scanned(stamp):
    text = f"{stamp}client watchdog expired - disable watchdog updates\nTASK OK\n"
    reading = new_reader().read_by_path(member(TASK_LOG, text))
    assert [record.kind for record in reading.scan.records] == ["expired"]
    assert reading.document.kind == "task_log"
    assert reading == new_reader().read(member(TASK_LOG, text))


def test_the_lines_of_every_task_log_reach_the_sink():
    lines = []

    class Sink:
        def text(self, first, data):
            lines.append((first, data))

    reader = new_reader(lambda _path: Sink())
    for _ in range(2):
        assert reader.read_by_path(member(TASK_LOG, "waiting\nTASK OK\n"))
    assert lines == [(1, b"waiting\nTASK OK")] * 2


@pytest.fixture
def parsed(monkeypatch):
    """Return the list to which the path of each parsed file is added."""
    paths = []
    read_page_with, read_document = known_paths.read_page_with, member_reader.read_document
    monkeypatch.setattr(
        known_paths, "read_page_with", lambda reader, page: paths.append(page.path) or read_page_with(reader, page)
    )
    monkeypatch.setattr(
        member_reader, "read_document", lambda path, *rest: paths.append(path) or read_document(path, *rest)
    )
    return paths


@pytest.mark.parametrize(
    ("path", "text", "times_parsed"),
    [
        ("nodes/pve2/qemu-server/101.conf", ORIGINALS[GUEST], 1),
        ("storage.cfg", "dir: local\n\tpath /var/lib/vz\n\tcontent iso\n", 1),
        ("corosync.conf", COROSYNC, 2),
    ],
)
def test_a_copy_is_read_as_if_it_were_the_only_one(parsed, path, text, times_parsed):
    reader = new_reader()
    for node, mtime in (("pve1", 1.0), ("pve2", 2.0)):
        file = member(f"{node}/etc/pve/{path}", text, mtime)
        copy = reader.read_by_path(file) or reader.read(file)
    assert len(parsed) == times_parsed
    assert (copy.document.path, copy.document.node_hint, copy.document.mtime) == (file.path, "pve2", 2.0)
    assert copy == new_reader().read(member(file.path, text, 2.0))


@pytest.mark.parametrize(
    ("first_type", "second_type", "text", "times_parsed"),
    [
        ("qmstart", "vncproxy", "TASK OK\n", 1),
        ("qmstart", "qmstart", "task started by HA resource agent\nTASK OK\n", 1),
        ("qmstart", "vzdump", "TASK OK\n", 2),
        ("vzdump", "qmstart", "TASK OK\n", 2),
        ("vncproxy", "qmstart", "TASK ERROR: no route\n", 2),
    ],
)
def test_a_task_log_with_a_repeated_text_is_read_as_if_it_were_the_only_one(
    parsed, first_type, second_type, text, times_parsed
):
    second = f"pve2/var/log/pve/tasks/1/UPID:pve2:00004321:00FEDCBA:69B4C6B1:{second_type}:102:ann@pve:"
    reader = new_reader()
    reader.read_by_path(member(TASK_LOG.replace("qmstart", first_type), text))
    reading = reader.read_by_path(member(second, text, 2.0))
    assert len(parsed) == times_parsed
    assert reading == new_reader().read(member(second, text, 2.0))


def test_another_path_or_content_is_no_copy():
    reader = new_reader()
    text = ORIGINALS[GUEST]
    files = [(GUEST, text), (GUEST.replace("pve2", "pve3"), text), (GUEST, text.replace("web", "db"))]
    fields = [reader.read_by_path(member(*file)).document.snapshots[0].fields for file in files]
    assert [(each["node"], each["name"]) for each in fields] == [("pve2", "web"), ("pve3", "web"), ("pve2", "db")]


def test_copies_beyond_the_memory_limit_are_parsed_again(parsed, monkeypatch):
    monkeypatch.setattr(etc_pve_copies, "MOST_BYTES", len(ORIGINALS[GUEST]))
    reader = new_reader()
    other = GUEST.replace("101", "102")
    for path in (GUEST, other, GUEST, other):
        reader.read_by_path(member(path, ORIGINALS[GUEST]))
    assert parsed == [GUEST, other, other]


def shared_dumps(*files):
    """Return the first dump of each file, read as by separate workers. Sharing must not change any document."""
    documents = [new_reader().read(member(*file)).document for file in files]
    shared = list(map(etc_pve_copies.SharedContent().share, documents))
    assert shared == documents
    return [document.snapshots[0] for document in shared]


def test_copies_from_different_workers_are_kept_once():
    paths = (GUEST, GUEST.replace("pve1", "pve3"), GUEST.replace("101", "102"))
    first, copy, other_guest = shared_dumps(*((path, ORIGINALS[GUEST]) for path in paths))
    assert copy is first
    assert other_guest.fields["vmid"] == "102"


def test_the_equal_rows_of_different_status_outputs_are_kept_once():
    text = "quorum OK\nservice vm:101 (pve1, started)\nservice vm:102 (pve1, {})\n"
    first, second = shared_dumps(("pve1/ha.txt", text.format("started")), ("pve2/ha.txt", text.format("error")))
    assert second.rows[1] is first.rows[1]
    assert second.rows[2]["status"] == "error"


@pytest.mark.parametrize("name", [".rrd", ".vmlist"])
def test_other_content_at_the_path_of_a_status_file_is_recognized(name):
    reading = new_reader().read(member(f"pve1/etc/pve/{name}", "quorum OK\nservice vm:101 (pve1, started)\n"))
    assert reading.document.kind == "ha_status"


def test_long_copies_that_differ_only_at_their_end_are_both_read():
    reader = new_reader()
    notes = f"#{'note ' * 200}\n" * 70
    texts = (notes + ORIGINALS[GUEST].replace("web", name) for name in ("web", "db"))
    documents = [reader.read_by_path(member(GUEST, text)).document for text in texts]
    assert [document.snapshots[0].fields["name"] for document in documents] == ["web", "db"]
