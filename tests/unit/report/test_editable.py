"""What the report gives to its editor."""

import cases
import pytest
from msgspec.structs import replace

from pveforensics.case.document import make_document
from pveforensics.report.editable import title_attributes
from pveforensics.report.story.compose import ToldReport
from pveforensics.report.story.reading import TeamReading


@pytest.mark.parametrize(
    ("failure", "reason"),
    [
        ("gamma was reset at about 02:12 (01:12 UTC)", ", likely because NIC eno1 lost its link"),
        ("CT 110 stayed down after a reboot between 01:59 and 02:01", " because “Start at boot” was disabled"),
        ("VM 101 could not be started", " because bridge vmbr1 did not exist"),
        ("hv3 had to wait for quorum at 11:43 for 19 s", " after corosync failed"),
        ("waal lost its network connection at 19:19", ", likely after NIC eno1 lost its link"),
        ("VM 104 is paused after an I/O error on pve01 as of 02:17", ""),
        ("birch went down unexpectedly at about 02:08", ""),
    ],
)
def test_a_stated_cause_takes_only_the_reason_from_the_headline(failure, reason):
    reading = TeamReading(ToldReport(make_document(cases.fenced())))
    reading.title = replace(reading.title, text=f"{failure}{reason}.")
    assert title_attributes(reading).get("data-without-cause") == (f"{failure}." if reason else None)
