"""Runs every consistency check on the report of a recording."""

import tomllib
from pathlib import Path

from pveforensics.report.brief.html import brief_html
from support.checks.brief_numbers import find_foreign_numbers
from support.checks.brief_text import brief_text
from support.checks.invariants import find_false_statements, find_faults_of_outputs
from support.checks.laws_of_bases import LAWS_OF_BASES
from support.checks.laws_of_networks import LAWS_OF_NETWORKS
from support.checks.laws_of_status import LAWS_OF_STATUS
from support.checks.same_figures import find_differing_figures
from support.checks.same_periods import find_differing_periods

KNOWN_CONTRADICTIONS = tomllib.loads(Path(__file__).with_name("known_contradictions.toml").read_text(encoding="utf-8"))


def find_all_faults(case, report, page):
    """Return pairs of the name of a check and its fault, for a case with its `StoryReport` and its HTML page."""
    faults = find_false_statements(case)
    faults += ((law.__name__, fault) for law in (*LAWS_OF_NETWORKS, *LAWS_OF_STATUS) for fault in law(case))
    document = report.with_stories(report.doc)
    faults += ((law.__name__, fault) for law in LAWS_OF_BASES for fault in law(document))
    of_outputs = {
        "outputs_show_the_summary": find_faults_of_outputs(report, page),
        "find_differing_figures": find_differing_figures(report),
        "find_differing_periods": find_differing_periods(report.doc),
        "find_foreign_numbers": find_foreign_numbers(brief_text(brief_html(report)), case),
    }
    return faults + [(check, fault) for check, found in of_outputs.items() for fault in found]


def find_unlisted_faults(label, case, report, page):
    """Return the faults that `known_contradictions.toml` lacks for a report, and its entries that are out of date."""
    known = KNOWN_CONTRADICTIONS.get(label, {})
    faults = find_all_faults(case, report, page)
    failing = {check for check, _ in faults}
    outdated = [(check, "It passes now, so remove it from the known ones.") for check in known if check not in failing]
    return [(check, fault) for check, fault in faults if check not in known] + outdated
