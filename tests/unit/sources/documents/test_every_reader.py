"""All readers of small files under all damage: whatever is cut, flipped, empty or foreign, nothing raises, hangs or invents a time."""

from __future__ import annotations

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from support.variations import rounds
from test_boot_dumps import BOOTS, LAST
from test_dumps import CFGTOOL, DEVICE, HA, PVECM
from test_forms import GUID, SNAP
from test_guest_conf import INTERFACES, LXC, MAPPING, QEMU, STORAGE
from test_lists import EVERY
from test_node_readers import ACTIVE, LIST, POOLS, TASK, UPID
from test_node_state import FAILED, OPENSSL, STATUS, TERM, pem
from test_settings import COROSYNC

from pveforensics.sources import documents
from pveforensics.sources.documents import read_document, score_document
from pveforensics.sources.documents.containers import documents_of_config_db, documents_of_pvereport, kind_of_container
from pveforensics.sources.documents.page import make_page
from pveforensics.timebase import SECOND

SAMPLES = {
    **{f"alpha/{kind}.txt": text for kind, text in EVERY.items()},
    "alpha/pvecm status.txt": PVECM,
    "alpha/device.txt": DEVICE,
    "alpha/corosync-cfgtool -s.txt": CFGTOOL,
    "alpha/ha-manager status.txt": HA,
    "alpha/boots.txt": BOOTS,
    "alpha/zpool.txt": POOLS,
    f"alpha/var/log/pve/tasks/A/{UPID}": TASK,
    "alpha/var/log/pve/tasks/index": LIST,
    "alpha/var/log/pve/tasks/active": ACTIVE,
    "alpha/etc/pve/corosync.conf": COROSYNC,
    "beta/etc/pve/qemu-server/100.conf": QEMU,
    "beta/etc/pve/lxc/150.conf": LXC,
    "beta/etc/pve/storage.cfg": STORAGE,
    "beta/etc/pve/mapping/pci.cfg": MAPPING,
    "beta/etc/network/interfaces": INTERFACES,
    "alpha/last.txt": LAST,
    "alpha/free.log": "Sat Mar 14 02:10:01 CET 2026\n  total  used  free  shared  buff/cache  available\nMem: 62Gi 58Gi 1.1Gi 1Mi 3Gi 2Gi\n"
    * 3,
    "alpha/vmstat.log": " r  b   swpd   free   buff  cache   si   so    bi    bo   in   cs us sy id wa st\n"
    + " 1  0  0  500  10  100  0  0  1  2  3  4  5  6  80  4  0  2026-03-14 02:10:01\n" * 3,
    "alpha/top.log": "top - 02:10:01 up 9 days,  5:10,  0 users,  load average: 1.00, 1.20, 1.04\n%Cpu(s): 1.9 us, 10.4 id, 3.0 wa\nMiB Mem : 9.0 total, 1.0 used\n"
    * 3,
    "alpha/pasted.txt": PVECM + CFGTOOL + HA + BOOTS + LAST,
    "alpha/.members": '{"nodename": "alpha", "version": 4, "nodelist": {"beta": {"id": 2}}}',
    "alpha/zfs get all.txt": f"NAME  PROPERTY  VALUE  SOURCE\n{SNAP}  creation  Sat Mar 14  1:00 2026  -\n{SNAP}  guid  {GUID}  -\n",
    "alpha/etc/pve/nodes/alpha/pve-ssl.pem": pem(),
    "alpha/ssl_info.txt": OPENSSL,
    "alpha/failed.txt": FAILED,
    "alpha/status.txt": STATUS,
    "alpha/var/log/apt/term.log": TERM,
    "alpha/etc/pve/ha/resources.cfg": "vm: 100\n\tstate started\n\tsomething new\n",
    "alpha/etc/pve/ha/rules.cfg": "node-affinity: keep\n\tresources vm:100\n\tnodes alpha:2,beta\n\tstrict 1\n",
    "alpha/etc/pve/storage.cfg": "zfspool: local-zfs\n\tpool rpool/data\n\tsparse\n\nnew-plugin: x\n\tkey value\n",
    "alpha/etc/pve/datacenter.cfg": "keyboard: de\nha: shutdown_policy=migrate\nnew: thing\n",
    "alpha/etc/pve/replication.cfg": "local: 100-0\n\ttarget beta\n\tdisable\n",
    "alpha/etc/pve/qemu-server/100.conf": "cores: 2\nname: web\nscsi0: local-zfs:vm-100-disk-0\nnew: 1\n\n[PENDING]\ncores: 4\n\n[before]\ncores: 1\n",
    "alpha/etc/pve/mapping/pci.cfg": "gpu\n\tmap id=10de:1eb8,node=alpha,path=0000:01:00.0\n",
    "alpha/etc/pve/.version": '{"starttime": 1773450000, "clinfo": 3, "kvstore": {}}',
    "alpha/etc/pve/.rrd": "pve2-node/alpha:86400:sublevel:1773450000:0.1:8:0.02\n",
    "alpha/etc/pve/.clusterlog": '{"data": [{"uid": 1, "time": 1773450000, "pri": 6, "tag": "pvedaemon", "pid": 7, "node": "beta", "user": "root@pam", "msg": "x"}]}',
}


def test_every_sample_is_read_by_one_reader_without_a_problem():
    for path, text in SAMPLES.items():
        found = read_document(path, text.encode(), None)
        assert found is not None, path
        assert found.problems == (), path


@settings(max_examples=rounds(600))
@given(st.sampled_from(sorted(SAMPLES)), st.data())
def test_damage_never_raises_or_produces_an_impossible_time(path, data):
    raw = bytearray(SAMPLES[path].encode())
    for _ in range(data.draw(st.integers(0, 6))):
        raw[data.draw(st.integers(0, len(raw) - 1))] = data.draw(st.integers(0, 255))
    cut = bytes(raw[data.draw(st.integers(0, 40)) : data.draw(st.integers(0, len(raw)))])
    score_document(path, cut)
    found = read_document(path, cut, None)
    for each in found.snapshots if found is not None else ():
        assert each.epoch_us is None or 0 <= each.epoch_us < 16_725_225_600 * SECOND  # the year 2500
        assert 1 <= each.line <= max(1, cut.count(b"\n") + 1)


@pytest.mark.parametrize("name", sorted({path.rpartition("/")[2] for path in SAMPLES}))
@pytest.mark.parametrize(
    "content",
    [b"", b"\n", b"\0", b"\0" * 5000, b"\xff\xfe", b"{", b"[" * 3000, b"\x1f\x8b", b"NAME\n", b"\xef\xbb\xbf"],
)
def test_nothing_much_under_a_known_name(name, content):
    score_document(f"alpha/{name}", content)
    read_document(f"alpha/etc/pve/{name}", content, None)


@settings(max_examples=200)
@given(st.binary(max_size=3000), st.sampled_from(sorted(SAMPLES)))
def test_noise_under_a_known_name(data, path):
    read_document(path, data, None)
    kind_of_container(data)
    documents_of_pvereport(path, data, None)
    documents_of_config_db(path, data, data, None)


@settings(max_examples=60)
@given(st.sampled_from(sorted(SAMPLES)), st.data())
def test_foreign_input_causes_at_worst_a_reported_problem_in_each_reader(path, data):
    raw = bytearray(SAMPLES[path].encode())
    for _ in range(data.draw(st.integers(0, 3))):
        raw[data.draw(st.integers(0, len(raw) - 1))] ^= 1 << data.draw(st.integers(0, 7))
    page = make_page(path, bytes(raw[: data.draw(st.integers(0, len(raw)))]))
    for reader in documents.ALL:
        documents._score(reader, page)
        documents._read(reader, page)
