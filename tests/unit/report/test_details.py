"""The rows under "Details" claim no more than the analysis knows."""

from types import SimpleNamespace

import cases
from msgspec.structs import replace

from pveforensics.case import document, schema
from pveforensics.model import NotRead
from pveforensics.report import details
from pveforensics.report.content import describe_occurrences
from pveforensics.report.details import sources
from pveforensics.report.story.compose import tell_report


def test_the_count_of_an_unrecognized_error_is_a_lower_bound():
    error = schema.UnexplainedLine(text="it broke", program="pvestatd", nodes=["alpha"])
    assert describe_occurrences(error) == "Logged at least once by pvestatd on alpha."
    repeated = describe_occurrences(replace(error, count=3, start="2026-03-14T02:00:00Z"))
    assert repeated.startswith("Logged at least 3 times (counting similar lines)")
    assert "first" not in repeated


def test_a_file_with_ambiguous_dates_is_not_called_incomplete():
    problem = NotRead("alpha/syslog", "dates such as 03/04/2026 were read as month, day, year")
    report = tell_report(document.case_document(next(iter(cases.ALL.values()))()))
    report.doc = replace(report.doc, not_read=[problem])
    fold = sources(report)
    assert fold.rows[0].name == "Reading problem:"
    assert fold.result.endswith("1 file with a reading problem")


def test_a_check_in_both_lists_names_its_nodes_and_a_file_name_keeps_its_case():
    reason = "storage.cfg is not in the bundle"
    rows = [schema.Check(rule=rule, outcome="clear", name=rule) for rule in ("partial", "unnamed")]
    rows.append(schema.Check(rule="partial", outcome="could_not_check", reason=reason, node="beta"))
    rows.append(schema.Check(rule="unnamed", outcome="could_not_check", reason=reason))
    report = SimpleNamespace(doc=SimpleNamespace(checks=rows))
    (_, passed) = details.checks_passed(report).rows
    assert passed.name.startswith("Not run for beta")
    assert "unnamed" not in passed.items[0]
    assert details.checks_not_run(report).rows[0].name == f"{reason}."
