"""A short interruption stops nothing, but a node is missed sooner than a storage or a service."""

import pytest

from pveforensics.model.outages import Capability, Effect, Observation, Outage, SeenIn
from pveforensics.outages.depths import has_stopped_something
from pveforensics.timebase import Instant


@pytest.mark.parametrize(
    ("text", "seconds", "counts"),
    [
        ("quorum@alpha", 20, False),
        ("quorum@alpha", 45, True),
        ("reachable@alpha", 45, True),
        ("storage:nas@alpha", 45, False),
        ("storage:nas@alpha", 60, True),
    ],
)
def test_an_outage_counts_from_a_length_that_depends_on_what_was_out(text, seconds, counts):
    capability, start = Capability.parse(text), Instant(0)
    failure = Observation(capability, start, Effect.UNREACHABLE)
    recovery = Observation(capability, start.plus(seconds), source=SeenIn.STATE)
    assert has_stopped_something(Outage(capability, None, (failure,), recovery)) is counts
