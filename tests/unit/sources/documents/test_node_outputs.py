"""Readers of a node's process list, pressure, storage usage and printed certificates."""

import json

import pytest

from pveforensics.sources.documents import read_document


def snapshots(text, path="alpha/output.txt"):
    return read_document(path, text.encode(), None).snapshots


@pytest.mark.parametrize("order", [(0, 1), (1, 0)])
def test_printed_certificates_are_read_in_any_order_of_options(order):
    first = ("subject=CN=alpha\n", "notAfter=Jan  1 00:00:00 2026 GMT\n")
    second = ("subject=CN=authority\n", "notAfter=Jan  1 00:00:00 2027 GMT\n")
    (dump,) = snapshots("".join(lines[place] for lines in (first, second) for place in order))
    assert [(row["subject"], row["not_after"]) for row in dump.rows] == [
        ("CN=alpha", "1767225600"),
        ("CN=authority", "1798761600"),
    ]


def test_a_storage_is_inactive_only_if_its_node_reports_another():
    listed = (("alpha", "local", "available"), ("alpha", "nas", "unknown"), ("beta", "nas", "unknown"))
    entries = [
        {"id": f"storage/{node}/{name}", "node": node, "storage": name, "plugintype": "dir", "status": status}
        for node, name, status in listed
    ]
    statuses = {dump.node: [row["status"] for row in dump.rows] for dump in snapshots(json.dumps(entries))}
    assert statuses == {"alpha": ["active", "inactive"], "beta": ["unknown"]}


def test_the_pressure_of_a_cgroup_is_not_that_of_the_node():
    averages = "some avg10=90.00 avg60=90.00 avg300=90.00 total=1\n"
    assert not snapshots(f"root@alpha:~# cat /sys/fs/cgroup/qemu.slice/100.scope/io.pressure\n{averages}")
    (dump,) = snapshots(f"root@alpha:~# cat /proc/pressure/io\n{averages}")
    assert dump.fields == {"resource": "io", "percent": "90"}


def test_a_process_in_repeated_lists_counts_once():
    readings = snapshots("PID STAT ELAPSED COMMAND\n300 Dl 9000 kvm\n" * 3)
    (dump,) = (reading for reading in readings if reading.kind == "processes")
    assert (dump.fields["count"], dump.fields["sign"]) == ("1", "")
