"""Tests of the readers of packet counters, of `ceph osd df`, and of tools that find no daemon to ask."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from pveforensics.sources.documents import read_document

IP_LINK = """\
2: eno7: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 9000 qdisc mq state UP mode DEFAULT group default qlen 1000
    link/ether 02:00:00:00:00:07 brd ff:ff:ff:ff:ff:ff
    RX: bytes  packets  errors  dropped missed  mcast
    7000000000 7000000  350     2       0       12
    TX: bytes  packets  errors  dropped carrier collsns
    4000000000 4000000  9       0       0       0
"""

ETHTOOL = """\
root@alpha:~# ethtool -S eno7
NIC statistics:
     rx_packets: 7000000
     tx_packets: 4000000
     rx_errors: 350
     rx_crc_errors: 340
"""

OSD_DF = """\
ID  CLASS  WEIGHT   REWEIGHT  SIZE     RAW USE  DATA     OMAP     META     AVAIL    %USE   VAR   PGS  STATUS
 3    ssd  0.90970   1.00000  932 GiB  890 GiB  888 GiB   12 KiB  1.9 GiB   42 GiB  95.49  1.20   61      up
 4    ssd  0.90970   1.00000  932 GiB  610 GiB  608 GiB   12 KiB  1.9 GiB  322 GiB  65.45  0.80   40      up
                       TOTAL  1.8 TiB  1.5 TiB  1.5 TiB   24 KiB  3.8 GiB  364 GiB  80.47
"""


def _rows(name: str, text: str) -> Sequence[Mapping[str, str]]:
    found = read_document(name, text.encode(), None)
    return found.snapshots[0].rows if found is not None and found.snapshots else ()


def test_received_packets_count_and_sent_ones_do_not() -> None:
    (row,) = _rows("alpha/ip-link.txt", IP_LINK)
    assert (row["iface"], row["packets"], row["errors"], row["line"]) == ("eno7", "7000000", "350", "4")


def test_a_drivers_own_counters() -> None:
    (row,) = _rows("counters.txt", ETHTOOL)
    assert (row["iface"], row["packets"], row["errors"]) == ("eno7", "7000000", "350")


def test_how_full_each_osd_is() -> None:
    assert [(row["osd"], row["use"]) for row in _rows("osd.txt", OSD_DF)] == [("osd.3", "95.49"), ("osd.4", "65.45")]


def test_a_tool_that_finds_no_daemon() -> None:
    assert [row["unit"] for row in _rows("out.txt", "Cannot initialize CMAP service\n")] == ["corosync.service"]
    assert [row["unit"] for row in _rows("out.txt", "ipcc_send_rec[1] failed: Connection refused\n")] == [
        "pve-cluster.service"
    ]


def test_a_node_alone_needs_no_corosync() -> None:
    text = "Error: Corosync config '/etc/pve/corosync.conf' does not exist - is this node part of a cluster?\nCannot initialize CMAP service\n"
    assert _rows("out.txt", text)[0]["result"] == "standalone"
