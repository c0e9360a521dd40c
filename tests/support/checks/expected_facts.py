"""The facts that the report of each recording must have, in whichever words. `tests/golden/facts.yaml` stores them.

`make facts` runs this module, which stores the facts of the checkout for the reports whose names match a pattern.
"""

import functools
import re
import sys
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path

import yaml

from pveforensics.case.document import make_document
from pveforensics.report.story.compose import StoryReport
from support.recordings.index import all_archives, names_with_check
from support.shared_cases import shared_case, ticket_case

FILE = Path(__file__).parents[2] / "golden" / "facts.yaml"
_TICKET = "ticket."
_BOUNDS = {"exact": "", "earliest": "after ", "latest": "by "}


def report_names():
    """Return the name of each golden report, such as `storage.nas-dies` or `ticket.nic-disconnected`."""
    return sorted((*all_archives(), *(_TICKET + name for name in names_with_check("ticket"))))


@functools.cache
def expected_facts():
    """Return the stored facts by the name of their report."""
    return yaml.load(FILE.read_text(encoding="utf-8"), Loader=yaml.CSafeLoader)


def facts_of(report):
    """Return the facts of the story with which a report opens. Times are in UTC."""
    doc, story = report.doc, report.story
    facts = {
        "status": _join(story.outcome.status, _time(story.outcome.end, story.outcome.end_bound)),
        "status_of_bundle": str(doc.summary.status),
    }
    incident = report.summaries.get(story.incident)
    if incident is None:
        return facts
    rows = [row for row in doc.outages if row.incident == incident.incident]
    listed = [row for each in doc.sequences if each.incident == incident.incident for row in each.rows]
    marks = [_join(row.mark, _time(row.at), row.actor) for row in listed if row.mark]
    cause = report.findings.get(incident.cause.finding)
    of_incident = {
        "lead": _join(_name(report.findings[incident.head]), _time(incident.start)),
        "guests": " ".join(sorted({row.guest for row in doc.impact if row.incident == incident.incident})),
        "periods": list(map(_describe_period, rows)),
        "cause": _join(cause and _name(cause), incident.cause.basis),
        "trigger": [mark for mark in marks if mark.startswith("trigger")],
        "fix": [mark for mark in marks if not mark.startswith("trigger")],
    }
    return {key: value for key, value in of_incident.items() if value} | facts


def _name(finding):
    return _join(finding.rule, finding.subject)


def _describe_period(row):
    end = "ongoing" if row.ongoing else _time(row.end, row.end_bound) or "unknown"
    start = _time(row.start, row.start_bound) or "unknown"
    return _join(row.subject, row.effect, "planned" if row.planned else "", f"({start}, {end})")


def _time(time, bound="exact"):
    return time and _BOUNDS.get(bound, f"{bound} ") + time[:19]


def _join(*words):
    return " ".join(map(str, filter(None, words)))


def _analyze(name):
    case = ticket_case(name.removeprefix(_TICKET)) if name.startswith(_TICKET) else shared_case(all_archives()[name])
    return facts_of(StoryReport(make_document(case)))


def store_facts(found):
    """Replace the stored facts of some reports, and drop those of recordings that no longer exist."""
    facts = {name: found.get(name) or expected_facts()[name] for name in report_names()}
    FILE.write_text(yaml.safe_dump(facts, sort_keys=False, width=200), encoding="utf-8")


if __name__ == "__main__":
    names = [name for name in report_names() if re.search(sys.argv[1], name) or name not in expected_facts()]
    with ProcessPoolExecutor() as workers:
        store_facts(dict(zip(names, workers.map(_analyze, names), strict=True)))
