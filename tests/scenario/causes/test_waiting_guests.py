"""The row of a boot names all guests that waited for quorum, and no others."""

from pathlib import Path

import pytest
from support.checks.case_facts import listed_row
from support.shared_cases import shared_case

EPISODES = Path(__file__).parents[2] / "drills/episodes/customers-2"


@pytest.mark.parametrize(
    ("episode", "nodes", "guests"),
    [
        ("01-all-nodes-fenced", "All 3 nodes", "6 guests"),
        ("09-ring-cable-of-ha-node-fails", "bne-pve2", "VM 123"),
    ],
)
def test_a_wait_for_quorum_names_the_guests_of_each_node_that_waited(episode, nodes, guests):
    case = shared_case(EPISODES / episode / "cluster.tgz")
    assert listed_row(case, f". {guests} had to wait for quorum").text.startswith(f"{nodes} booted")
