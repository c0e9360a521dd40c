"""Reports with handwritten metrics. Times are seconds from the failure."""

import cases
from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.report.story.compose import StoryReport
from pveforensics.timebase import rfc3339


def time_at(second):
    return rfc3339(cases.t(second).us)


def chart_of(values, resolution_s=10, unit="percent", name="Memory"):
    points = [
        schema.MetricPoint(at=time_at(second), value=value, resolution_s=resolution_s)
        for second, value in values.items()
    ]
    series = schema.MetricSeries(label=name, points=points, usual=5.0)
    return schema.MetricChart(title=f"{name} on gamma", unit=unit, series=[series])


def lead_up_of(*charts, **fields):
    """Return 50 minutes, in which a single chart has one pixel for every 10 seconds."""
    return schema.LeadUp(start=time_at(-2400), end=time_at(600), at=time_at(0), charts=list(charts), **fields)


def busy_lead_up():
    """Return four charts whose curves change with every sample."""
    chart = chart_of({second: second * 7.0 % 97 for second in range(-2400, 600, 10)})
    chart = replace(chart, series=chart.series * 3)
    backup = schema.BackupPeriod(start=time_at(-900), end=time_at(-300))
    return lead_up_of(*[chart] * 4, text="Memory on gamma varied.", backups=[backup])


def report_with(lead_up, case=cases.fenced):
    """Return a report in which every incident has this lead-up."""
    document = StoryReport(cases.document(case())).doc
    return replace(document, metrics=[replace(lead_up, incident=incident.id) for incident in document.incidents])
