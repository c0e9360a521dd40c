"""The time between two failures is no downtime, and a cause does not reach back across it."""

import pytest
from small_cases import DAY_S, account, chain, downtime, finding, reset

from pveforensics.case.document import make_document
from pveforensics.incidents.linking import order_incidents
from pveforensics.model import Cluster, Course, History
from pveforensics.report.impact_table import duration_text
from pveforensics.rulepack.clauses import CausalPath


def test_two_downtimes_are_added_without_the_time_between_them():
    resets = reset("alpha", 600, 720), reset("beta", 1000, 1120)
    intervals = [downtime("vm:100", 600, 750)[0], *downtime("vm:100", 1000, 1150, node_before="beta")]
    (row,) = make_document(account(*resets, intervals=intervals, incidents=chain(*resets))).impact
    assert (row.duration_s, row.uptime_s, duration_text(row)) == (550, 250, "5 min in all")


@pytest.mark.parametrize(("end", "incident_count"), [(None, 1), (3000, 1), (700, 2)])
def test_a_cause_that_is_logged_late_explains_no_fault_that_had_ended(end, incident_count):
    job = finding(start=600, end=end, rule="job", class_="replication_failure", course=Course.FAULT)
    cause = finding(start=3000, end=None, rule="diverged", class_="replication_divergence", course=Course.FAULT)
    path = CausalPath((cause.class_,), (job.class_,), "same", "it follows", logged_late=DAY_S)
    assert len(order_incidents((job, cause), History(Cluster(), ()), (path,))) == incident_count
