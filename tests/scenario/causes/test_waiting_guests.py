"""The sentence on a wait after a boot names all guests that waited, and no others."""

from pathlib import Path

import pytest
from support.shared_cases import shared_case

EPISODES = Path(__file__).parents[2] / "drills/episodes/customers-2"


@pytest.mark.parametrize(
    ("episode", "opening"),
    [
        ("01-all-nodes-fenced", "After the boot of bne-pve1, bne-pve2 and bne-pve3, 6 guests stayed down"),
        ("09-ring-cable-of-ha-node-fails", "After the boot of bne-pve2, VM 123 stayed down"),
    ],
)
def test_a_wait_for_quorum_names_the_guests_of_each_node_that_waited(episode, opening):
    case = shared_case(EPISODES / episode / "cluster.tgz")
    (wait,) = [sentence.text for sentence in case.summary.narrative if sentence.kind == "holdup"]
    assert wait.startswith(opening)
