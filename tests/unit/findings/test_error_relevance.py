"""Whether a service worked again after an error that no rule explains."""

import pytest

from pveforensics.findings.errors.relevance import ErrorJudge
from pveforensics.model import Cluster, Event, Evidence, Facts, History, Interval
from pveforensics.model.outages import Aspect, Capability, Effect, Observation
from pveforensics.outages.fold import fold_outages
from pveforensics.timebase import SECOND, Instant


def at(second):
    return Instant((1_773_450_000 + second) * SECOND)


def judge_with(observation):
    return ErrorJudge(Facts((), History(Cluster(), outages=fold_outages([observation]))))


@pytest.mark.parametrize(
    ("last_s", "working_s", "has_worked"),
    [
        (0, 300, True),
        (0, 30, False),
        (3600, 4000, False),  # The error is hourly, and its next time has not come.
    ],
)
def test_work_counts_only_after_the_error_would_have_recurred(last_s, working_s, has_worked):
    work = Observation(Capability(Aspect.WORK, "pvestatd", "oak"), at(working_s))
    error = Event(kind="error", node="oak", at=at(0), last=at(last_s), count=2, program="pvestatd")
    assert judge_with(work).has_worked_after(error) is has_worked


@pytest.mark.parametrize(("active_s", "has_worked"), [(300, False), (7200, True)])
def test_a_service_that_waits_for_requests_must_be_silent_for_long(active_s, has_worked):
    line = Evidence("oak/commands/systemctl-status.txt", 3, "oak", "Active: active (running)")
    active = Interval("working:service:pveproxy@oak", "shown", at(active_s), at(active_s), evidence=(line,))
    error = Event(kind="error", node="oak", at=at(0), program="pveproxy")
    assert ErrorJudge(Facts((), History(Cluster(), (active,)))).has_worked_after(error) is has_worked


@pytest.mark.parametrize(
    ("node", "effect", "has_worked"), [("oak", None, True), ("elm", None, False), ("oak", Effect.FAILING, False)]
)
def test_later_work_counts_if_it_succeeded_on_the_same_node(node, effect, has_worked):
    work = Observation(Capability(Aspect.WORK, "pvedaemon", node), at(600), effect)
    error = Event(kind="error", node="oak", at=at(0), program="pvedaemon")
    assert judge_with(work).has_worked_after(error) is has_worked
