"""How well a period is known. The charts of the brief and of the report draw it accordingly."""

from collections.abc import Sequence
from enum import StrEnum

from pveforensics.incidents.totals import as_estimate
from pveforensics.model import OutageRow


class BarCertainty(StrEnum):
    """What a bar claims. The value is its CSS class."""

    MEASURED = "measured"
    BOUNDED = "bounded"
    """The subject may have been out for only a part of it."""
    REPORTED = "reported"


CERTAINTY_LEGEND: dict[str, str] = {
    BarCertainty.BOUNDED: "Affected within this period",
    BarCertainty.REPORTED: "As reported",
}


def certainty_of(rows: Sequence[OutageRow]) -> BarCertainty:
    """Return the certainty of rows that follow each other. A bound within a poll of the true time counts as measured."""
    first, last = as_estimate(rows[0]), as_estimate(rows[-1])
    if first.is_reported:
        return BarCertainty.REPORTED
    may_be_shorter = first.start_bound == "earliest" or last.end_bound == "latest"
    return BarCertainty.BOUNDED if may_be_shorter else BarCertainty.MEASURED
