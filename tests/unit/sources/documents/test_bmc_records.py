"""BMC logs are read in the wording of every vendor."""

from __future__ import annotations

import pytest

from pveforensics.index.meanings import meaning_of
from pveforensics.sources.documents import read_document

RACADM = """\
Record:      7
Date/Time:   03/14/2026 02:21:33
Source:      system
Severity:    Critical
Description: CPU 2 has a thermal trip (over-temperature) event.
-----------------------------------------------------------------
Record:      8
Date/Time:   03/14/2026 02:52:10
Source:      system
Severity:    Ok
Description: The system inlet temperature is within range.
"""
LCLOG = """\
SeqNumber       = 411
Message ID      = PSU0003
Category        = System
AgentID         = SEL
Severity        = Critical
Timestamp       = 2026-03-14 02:21:33
Message         = The power input for power supply 1 is lost.
"""
HPLOG = """\
ID   Severity       Initial Time      Update Time       Count
-------------------------------------------------------------
0004 Critical       02:21  03/14/2026 02:21  03/14/2026 0001
LOG: System Overheating (Temperature Sensor 1, Location Ambient, Temperature 47C)
"""
ILO = """\
ID,Severity,Class,Last Update,Initial Update,Count,Description
4,Critical,System Error,03/14/2026 02:21,03/14/2026 02:21,1,"Uncorrectable Machine Check Exception (Processor 1, APIC ID 0x00000000)"
"""
REDFISH = """\
{"Members": [{"Id": "9", "EntryType": "SEL", "Created": "2026-03-14T02:21:33+00:00", "Severity": "Critical",
 "Message": "An Over-Temperature condition has been detected on processor CPU 1."}]}
"""
IPMITOOL = """\
SEL Record ID          : 0009
 Record Type           : 02
 Timestamp             : 03/14/2026 02:21:33
 Sensor Type           : Watchdog2
 Event Direction       : Assertion Event
 Description           : Timer expired
"""


@pytest.mark.parametrize(
    ("name", "text", "means"),
    [
        ("getsel.txt", RACADM, "thermal"),
        ("lclog.txt", LCLOG, "power_lost"),
        ("iml.txt", HPLOG, "thermal"),
        ("iml.csv", ILO, "hardware"),
        ("entries.json", REDFISH, "thermal"),
        ("sel-v.txt", IPMITOOL, "watchdog"),
    ],
)
def test_each_maker_names_the_reason(name, text, means):
    (dump,) = read_document(f"alpha/{name}", text.encode(), None).snapshots
    row = dump.rows[0]
    assert (dump.kind, row["direction"]) == ("sel", "asserted")
    assert row["at"].startswith("2026-03-14 02:21")
    assert meaning_of("bmc", row["event"]) == means
    assert all(later["direction"] == "deasserted" for later in dump.rows[1:])


def test_other_lists_of_names_and_values_are_not_a_bmc_log():
    document = read_document(
        "alpha/notes.txt", b"Date: 2026-03-14 02:21:33\nDescription: severity of the outage\n", None
    )
    assert document is None or not document.snapshots
