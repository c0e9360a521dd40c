"""The sentences that sum up the impact table."""

from pveforensics.model import ImpactRow
from pveforensics.summary.impact import describe_impact

DOWN = [ImpactRow(f"vm:{vmid}", "i-1", effect="down") for vmid in range(100, 105)]


def test_a_count_after_another_guest_is_not_the_total():
    lost = ImpactRow("vm:200", "i-1", effect="data_lost")
    assert describe_impact([*DOWN, lost]) == ["VM 200 lost data.", "5 other guests were down."]


def test_a_count_that_includes_the_named_guest_is_the_total():
    lost = ImpactRow("vm:100", "i-1", effect="data_lost")
    assert describe_impact([*DOWN, lost]) == ["VM 100 lost data.", "5 guests were down."]
