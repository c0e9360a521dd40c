"""A VLAN that fell silent is no outage without a ticket, but it rules out an all-clear."""

import pytest
from support.bundles.metric_files import journal_line
from support.bundles.storage_logs import END, NODE, analyzed, epoch, graphs
from support.checks.case_facts import missing_from, time_of_day
from support.shared_cases import recording_case

from pveforensics.model import Status

TAGS = {103: ",tag=20", 104: ",tag=20", 105: ""}
NOW, LASTING, EARLIER = range(3000, 3600), range(3000, END + 1), range(-90000, -89000)


def with_silences(guests, *periods):
    """Analyze three VMs that receive only broadcasts, and of which some receive nothing in these periods."""
    files, samples = {}, []
    for vmid, tag in TAGS.items():
        files[f"{NODE}/qemu-server/{vmid}.conf"] = f"net0: virtio=BC:24:11:00:01:{vmid - 100:02},bridge=vmbr0{tag}\n"
        received = 0
        for second in range(-91020, END, 60):
            received += 0 if vmid in guests and any(second in period for period in periods) else 6000
            samples.append(journal_line(f"pve2-vm/{vmid}", epoch(second), maxcpu=1, cpu=0.1, mem=256, netin=received))
    return analyzed(files=files | graphs(*samples))


def test_a_dropped_vlan_is_named_with_its_guests_but_is_no_outage():
    report = recording_case("switch-drops-vlan")
    silence = report.history.silent_network
    assert (time_of_day(silence.start), time_of_day(silence.end)) == ("16:15:57", "16:25:07")
    assert report.summary.status is Status.UNKNOWN
    assert not missing_from(report.summary.headline, "CT 301", "VM 305", "VLAN 20")
    assert not report.findings


@pytest.mark.parametrize(
    ("guests", "periods", "status"),
    [
        ((103, 104), (NOW,), Status.UNKNOWN),
        ((103, 104), (LASTING,), Status.UNKNOWN),
        ((103,), (NOW,), Status.NO_FAILURE),
        ((103, 104, 105), (NOW,), Status.NO_FAILURE),
        ((103, 104), (EARLIER,), Status.NO_FAILURE),
        ((103, 104), (EARLIER, NOW), Status.NO_FAILURE),
    ],
    ids=["over", "lasting", "one idle guest", "nothing to compare with", "over a day ago", "a habit"],
)
def test_only_a_new_silence_of_a_whole_network_withholds_the_all_clear(guests, periods, status):
    assert with_silences(guests, *periods).summary.status is status
