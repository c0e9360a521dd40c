"""Applies the checks to the reports of one episode."""

from collections.abc import Callable

from drill.truth import HEALTHY, Truth

from . import cause_checks, grouping_checks, outage_checks
from .comparison import Comparison, Json

CHECKS: dict[str, Callable[[Comparison], outage_checks.Complaints]] = {
    "lead": outage_checks.check_lead,
    "over": outage_checks.check_over,
    "guests": outage_checks.check_guests,
    "trigger": cause_checks.check_trigger,
    "bystanders": cause_checks.check_bystanders,
    "response": cause_checks.check_response,
    "together": grouping_checks.check_together,
    "background": grouping_checks.check_background,
    "during": outage_checks.check_during,
    "outages": outage_checks.check_outages,
    "named": cause_checks.check_named,
    "times": outage_checks.check_times,
}

COMBINED = {
    "whole": ("lead", "over", "guests", "trigger", "bystanders", "response", "together", "background"),
    "pinpointed": ("times", "named"),
}
"""Each of these is right if all its parts are. It applies where its first part does."""


def judge_reports(truth: Truth, final: Json, during: Json | None) -> dict[str, list[str]]:
    """Return the complaints of each check that applies."""
    has_no_failure_to_report = truth.kind == HEALTHY or truth.requested
    names = ("lead", "during") if has_no_failure_to_report else CHECKS
    verdicts = {}
    for name in names:
        report = during if name == "during" else final
        if report is None or name in truth.no_trace:
            continue
        complaints = CHECKS[name](Comparison(truth, report))
        if complaints is not None:
            verdicts[name] = complaints
    for name, parts in COMBINED.items():
        if parts[0] in verdicts:
            verdicts[name] = [part for part in parts if verdicts.get(part)]
    return verdicts
