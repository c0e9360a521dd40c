"""Damage and wear are reported, but not the few bad sectors and the packed raw values of working disks."""

import json

import pytest

from pveforensics.history.storage.smart_reports import smart_problems
from pveforensics.sources.documents import read_document


def as_text(number, name, value, raw):
    row = f"{number:3} {name:23} 0x0032   {value:03}   {value:03}   000    Old_age   Always       -       {raw}"
    return f"SMART overall-health self-assessment test result: PASSED\n{row}\n"


def as_json(number, name, value, raw):
    table = [{"id": number, "name": name, "value": value, "raw": {"value": raw, "string": str(raw)}}]
    return json.dumps({"smartctl": {}, "device": {"name": "/dev/sda"}, "ata_smart_attributes": {"table": table}})


@pytest.mark.parametrize("write", [as_text, as_json])
@pytest.mark.parametrize(
    ("attribute", "problems"),
    [
        ((5, "Reallocated_Sector_Ct", 92, 10776), ["damaged"]),
        ((5, "Reallocated_Sector_Ct", 180, 160), ["damaged"]),
        ((5, "Reallocated_Sector_Ct", 100, 160), []),
        ((5, "Reallocated_Sector_Ct", 99, 8), []),
        ((5, "Reallocated_Sector_Ct", 100, 8589934592000), []),
        ((187, "Reported_Uncorrect", 1, 264), ["damaged"]),
        ((187, "Reported_Uncorrect", 100, 4096), []),
        ((198, "Offline_Uncorrectable", 100, 8), ["sectors"]),
        ((198, "Offline_Uncorrectable", 120, 4295032833), []),
        ((198, "Offline_Uncorrectable", 105, 9_120_455), []),
        ((198, "Offline_Uncorrectable", 99, 51_000_000_000_000), []),
        ((198, "Offline_Uncorrectable", 3, 51_000_000_000_000), ["damaged"]),
        ((198, "Offline_Uncorrectable", 110, 40), ["sectors"]),
        ((202, "Percent_Lifetime_Remain", 255, 101), ["worn"]),
        ((202, "Percent_Lifetime_Used", 96, 260), ["worn"]),
        ((202, "Percent_Lifetime_Remain", 100, 100), []),
        ((202, "Percent_Lifetime_Remain", 60, 40), []),
        ((177, "Wear_Leveling_Count", 1, 3400), ["worn"]),
        ((177, "Wear_Leveling_Count", 0, 3), []),
        ((202, "Percent_Lifetime_Remain", 0, 100), ["worn"]),
        ((231, "SSD_Life_Left", 1, 99), []),
        ((233, "Media_Wearout_Indicator", 1, 0), ["worn"]),
        ((233, "Media_Wearout_Indicator", 0, 5120), []),
        ((230, "Media_Wearout_Indicator", 1, 0), []),
    ],
)
def test_an_attribute_is_judged_by_its_raw_and_its_normalized_value(attribute, problems, write):
    (report,) = read_document("smart-sda.txt", write(*attribute).encode(), None).snapshots
    assert [problem.how for problem in smart_problems(report.fields)] == problems


STATISTIC = "0x07  0x008  1             {}  N--  Percentage Used Endurance Indicator"
LIFE = "Device Model:     KINGSTON {}\n231 SSD_Life_Left           ------   000   000   000    -    100"
RETIRED = "  5 Reallocate_NAND_Blk_Cnt PO--CK   100   100   000    -    8192\n196 Reallocated_Event_Count -O--CK   100   100   000    -    {}"


@pytest.mark.parametrize(
    ("rows", "problems"),
    [
        (STATISTIC.format(134), ["worn"]),
        (STATISTIC.format(12), []),
        (STATISTIC.format(255), []),
        (LIFE.format("SUV500240G"), ["worn"]),
        (LIFE.format("SA400S37240G"), []),
        (RETIRED.format(9), []),
        (RETIRED.format(8192), ["damaged"]),
        (" 10 Spin_Retry_Count        PO--C-   040   040   097    NOW  12", ["failing"]),
        (" 10 Spin_Retry_Count        PO--C-   100   040   097    Past 12", []),
    ],
)
def test_the_extended_output_is_judged_with_the_model_and_the_related_values(rows, problems):
    text = f"SMART overall-health self-assessment test result: PASSED\n{rows}\n"
    (report,) = read_document("smart-sda.txt", text.encode(), None).snapshots
    assert [problem.how for problem in smart_problems(report.fields)] == problems
