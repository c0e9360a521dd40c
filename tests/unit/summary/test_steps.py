"""Which failures outside the leading incident have their steps at the top of the report."""

import pytest
from small_cases import account, finding, line

from pveforensics.model import AdvisedStep, Remedy


@pytest.mark.parametrize(("seconds", "is_immediate"), [(30, True), (None, False)], ids=["log line", "configuration"])
def test_only_a_shared_log_line_ties_an_earlier_failure_to_the_incident(seconds, is_immediate):
    shared = line("beta", seconds, "shared")
    earlier = finding("beta", 30, 40, rule="earlier", class_="service_failure", evidence=(shared,))
    leading = finding(start=3000, end=3100, evidence=(line("alpha", 3000), shared))
    step = AdvisedStep(Remedy("Read the log of the service", "look"), "again", (earlier.id,))
    case = account(earlier, leading, steps=(step,))
    assert case.summary.root_cause == leading.id
    assert [advised.immediate for advised in case.steps] == [is_immediate]
