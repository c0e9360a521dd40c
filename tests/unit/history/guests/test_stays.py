"""The nodes that had a guest, and on which of them it ran."""

import pytest
from factory import at

from pveforensics.history.guests.stays import last_running_stay, stays_of
from pveforensics.index.timeline_index import index_timeline
from pveforensics.model import Coverage, Event, Evidence, Timeline
from pveforensics.sources.readings import NodeNames

NODES = ("alpha", "beta")
GUEST = "vm:100"
RECOVERY = (100, "alpha", "ha_service_recovered", {"sid": GUEST, "from": "alpha", "to": "beta"})
FAILED_START = (110, "beta", "ha_service_start_failed", {"sid": GUEST})


def started(second, node):
    return second, node, "ha_service_started", {"sid": GUEST, "state": "started"}


def view_of(*rows, logged=NODES):
    events = tuple(
        Event(kind, node, at(second), fields, (Evidence(f"{node}/syslog", place, node, kind),), seq=place)
        for place, (second, node, kind, fields) in enumerate(rows)
    )
    coverage = tuple(Coverage(node, at(0), at(1000), f"{node}/syslog") for node in logged)
    return index_timeline(Timeline(events, coverage), NodeNames(NODES, frozenset(NODES), {}, {}, {}), None, ())


@pytest.mark.parametrize(
    ("later", "logged", "node"),
    [([started(110, "beta")], NODES, "beta"), ([FAILED_START], NODES, "alpha"), ([], ("alpha",), "beta")],
    ids=["started", "failed", "no log"],
)
def test_a_recovered_guest_counts_as_running_unless_the_logs_rule_that_out(later, logged, node):
    view = view_of(started(10, "alpha"), RECOVERY, *later, logged=logged)
    assert last_running_stay(view, GUEST, at(500)).node == node
    assert last_running_stay(view, GUEST, at(50)).node == "alpha"


def test_each_stay_has_its_own_start():
    view = view_of(started(10, "alpha"), RECOVERY, FAILED_START, started(300, "alpha"))
    stays = [(stay.node, stay.ran_from) for stay in stays_of(view, GUEST)]
    assert stays == [("alpha", at(10)), ("beta", None), ("alpha", at(300))]
