"""Whether a service worked again after an error that no rule explains."""

import pytest
from pveforensics.findings.resumed_services import ResumedServices

from pveforensics.model import Cluster, Event, Facts, History, Interval
from pveforensics.timebase import SECOND, Instant


def at(second):
    return Instant((1_773_450_000 + second) * SECOND)


@pytest.mark.parametrize(
    ("program", "last_s", "active_s", "has_worked"),
    [
        ("pvestatd", 0, 300, True),
        ("pvestatd", 0, 30, False),
        ("pvestatd", 3600, 4000, False),  # The error is hourly, and its next time has not come.
        ("pveproxy", 0, 300, False),
        ("pveproxy", 0, 7200, True),
    ],
)
def test_an_active_unit_counts_only_after_the_error_would_have_recurred(program, last_s, active_s, has_worked):
    active = Interval(f"working:service:{program}@oak", "shown", at(active_s), at(active_s))
    error = Event(kind="error", node="oak", at=at(0), last=at(last_s), count=2, program=program)
    assert ResumedServices(Facts((), History(Cluster(), (active,)))).has_worked_after(error) is has_worked


@pytest.mark.parametrize(
    ("node", "status", "has_worked"), [("oak", "OK", True), ("elm", "OK", False), ("oak", "timeout", False)]
)
def test_a_later_task_counts_if_it_succeeded_on_the_same_node(node, status, has_worked):
    task = Event(kind="task.end", node=node, at=at(600), fields={"status": status}, program="pvedaemon")
    error = Event(kind="error", node="oak", at=at(0), program="pvedaemon")
    assert ResumedServices(Facts((task,), History(Cluster()))).has_worked_after(error) is has_worked
