"""The top of the report names a prevention only if it would have spared the guests."""

from support.shared_cases import recording_case


def test_a_lost_node_gets_only_the_measure_against_what_delayed_a_failover():
    steps = [step for step in recording_case("power-loss-and-missing-bridge").steps if step.purpose == "prevent"]
    assert ["vmbr1" in step.remedy.text for step in steps if step.immediate] == [True]
