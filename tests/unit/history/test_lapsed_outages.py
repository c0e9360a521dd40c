"""An outage is ongoing or over only as far as its messages show."""

import pytest
from support.bundles.pve import case

from pveforensics.model import Ending

OFFLINE = "pvestatd[1820]: storage 'nas' is not online"
FULL = (
    "pvestatd[1820]: mkdir /mnt/pve/nas/dump: No space left on device at /usr/share/perl5/PVE/Storage/Plugin.pm line 9."
)
NFS_DOWN = "kernel: nfs: server 192.0.2.9 not responding, still trying"
NFS_UP = "kernel: nfs: server 192.0.2.9 OK"
CRON = "CRON[2101]: (root) CMD (true)"
TWO_SHARES = "nfs: nas\n\tserver 192.0.2.9\n\tcontent images\n\nnfs: iso\n\tserver 192.0.2.9\n\tcontent iso\n"


def analyze(rule, lines, files=None):
    log = "".join(f"Mar 14 02:{time} alpha {text}\n" for time, text in lines.items())
    result = case({"alpha/var/log/syslog": log, **(files or {})})
    (finding,) = (each for each in result.findings if each.rule == rule)
    return finding, finding.id in result.at_end.ongoing


@pytest.mark.parametrize(
    ("last_line", "ending"),
    [({"10:40": CRON}, Ending.OPEN), ({"13:00": CRON}, Ending.LAPSED), ({"10:20": FULL}, Ending.LAST_MESSAGE)],
)
def test_a_polled_storage_is_offline_only_while_the_error_repeats(last_line, ending):
    finding, is_ongoing = analyze("storage-offline", {"10:00": OFFLINE, "10:10": OFFLINE, **last_line})
    assert (finding.ending, is_ongoing) == (ending, ending is Ending.OPEN)


def test_an_nfs_outage_without_recent_signs_is_not_ongoing():
    finding, is_ongoing = analyze("nas-not-responding", {"10:00": NFS_DOWN, "30:00": CRON})
    assert (finding.ending, is_ongoing) == (Ending.LAPSED, False)


def test_a_server_outage_spans_from_its_first_storage_to_the_cited_recovery():
    lines = {"10:00": OFFLINE, "11:00": NFS_DOWN, "11:30": OFFLINE, "12:00": NFS_UP}
    finding, _ = analyze("nas-not-responding", lines, {"alpha/etc/pve/storage.cfg": TWO_SHARES})
    assert finding.end.seconds_since(finding.start) == 120
    assert finding.evidence[-1].text.endswith("OK")
    assert "The recovery was logged at" in finding.summary


@pytest.mark.parametrize(
    ("rule", "message"),
    [
        ("metrics-not-sent", "pvestatd[1820]: metrics send error 'graphs': 500 Can't connect to 192.0.2.7:8086"),
        ("ha-groups-not-converted", "pve-ha-crm[1900]: abort ha groups migration: node 'gamma' is not online"),
    ],
)
@pytest.mark.parametrize(("last_line", "is_expected"), [("13:00", True), ("25:00", False)])
def test_a_series_of_messages_is_ongoing_if_it_reaches_the_end_of_the_log(rule, message, last_line, is_expected):
    _, is_ongoing = analyze(rule, {"10:00": message, "11:00": message, "12:00": message, last_line: CRON})
    assert is_ongoing is is_expected
