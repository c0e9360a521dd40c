"""A startup or a shutdown excuses only the errors that pass with it."""

import pytest
from nodelog import boot, log

from pveforensics.history.network.network_cards import explain_lost_link
from pveforensics.history.nodes import devices
from pveforensics.history.storage import disks, storages

RUNNING = [boot("alpha", 0, None, "open")]
OFFLINE = "pvestatd: storage 'nas' is not online"
DISK_ERROR = "kernel: I/O error, dev sdb, sector 2048 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 0"
DMA_FAULT = (
    "kernel: DMAR: [DMA Read NO_PASID] Request device [03:00.0] fault addr 0xffe00000"
    " [fault reason 0x06] PTE Read access is not set"
)
LINK_UP = "kernel: e1000e 0000:00:1f.6 eno1: NIC Link is Up 1000 Mbps Full Duplex, Flow Control: None"
LINK_DOWN = "kernel: e1000e 0000:00:1f.6 eno1: NIC Link is Down"
REBOOT = "systemd-logind: System is rebooting."


@pytest.mark.parametrize(("tracker", "error"), [(storages, OFFLINE), (disks, DISK_ERROR), (devices, DMA_FAULT)])
@pytest.mark.parametrize(
    ("times", "until", "phase"),
    [
        ((20, 30, 40), 7200, "starting"),
        ((20, 30, 40), 110, "starting"),
        ((46,), 50, "starting"),
        ((46, 66, 86, 106), 110, ""),
        ((46, 200, 400), 7200, ""),
    ],
)
def test_only_errors_that_stop_during_the_startup_belong_to_it(tracker, error, times, until, phase):
    view = log(*((at, error) for at in times), until=until, boots=RUNNING)
    assert [failure.fields["phase"] for failure in tracker.track(view)] == [phase]


def test_a_reset_during_the_startup_does_not_excuse_the_errors_before_it():
    boots = [boot("alpha", 0, 100, "unclean", 130), boot("alpha", 130, None, "open")]
    [outage] = storages.track(log((50, OFFLINE), (70, OFFLINE), (90, OFFLINE), until=200, boots=boots))
    assert outage.fields["phase"] == ""


@pytest.mark.parametrize(("returned", "phase"), [(70, "starting"), (3000, "")])
def test_a_recovery_long_after_the_startup_shows_a_failure(returned, phase):
    server = "kernel: nfs: server 192.0.2.9"
    view = log((60, f"{server} not responding, still trying"), (returned, f"{server} OK"), boots=RUNNING)
    assert [outage.fields["phase"] for outage in storages.track(view)] == [phase]


@pytest.mark.parametrize(("failed", "count"), [(880, 1), (985, 0)])
def test_a_shutdown_excuses_nothing_that_failed_before_its_request(failed, count):
    boots = [boot("alpha", 0, 1000, "clean", 1100), boot("alpha", 1100, None, "open")]
    view = log((failed, OFFLINE), (980, REBOOT), (failed + 10, OFFLINE), boots=boots)
    assert len(storages.track(view)) == count


@pytest.mark.parametrize(
    ("before", "after", "reason"),
    [([], [], "startup"), ([(10, LINK_UP)], [(65, LINK_UP)], "startup"), ([(10, LINK_UP)], [], "")],
)
def test_the_startup_does_not_explain_a_working_link_that_stays_down(before, after, reason):
    view = log(*before, (60, LINK_DOWN), *after, boots=RUNNING)
    [loss] = view.events_of("alpha", "nic_link_down")
    assert explain_lost_link(view, "alpha", loss) == reason
