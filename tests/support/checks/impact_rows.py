"""The impact table for rows that a test has made itself."""

from pveforensics.report.story.rows import select_rows
from pveforensics.report.unavailable import write_rows


def shown_rows(outages):
    groups, _ = select_rows(outages)
    return list(write_rows(groups))
