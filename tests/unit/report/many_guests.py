"""A fence whose guests have four outcomes in equal numbers."""

import cases
from msgspec.structs import replace

from pveforensics.report.story.compose import StoryReport

OUTCOMES = (
    {"restarted_by": "node"},
    {"restarted_by": "ha"},
    {"restarted_by": "ha", "data_age_s": 300.0},
    {"ongoing": True, "end": None, "pool": "shop", "tags": ["prod"]},
)


def report_with_guests(count):
    document = StoryReport(cases.document(cases.fenced())).doc
    plain = replace(next(row for row in document.impact if row.end), data_age_s=None)
    rows = [
        replace(
            plain, guest=f"vm:{100 + number}", name=f"app{number}", duration_s=60.0 + number, **OUTCOMES[number % 4]
        )
        for number in range(count)
    ]
    return replace(document, impact=rows)
