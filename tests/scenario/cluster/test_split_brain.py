"""A split-brain by forced quorum leads the report, and guests are followed to the node on which they end up."""

import re

import pytest
from support.checks.case_facts import (
    headline_gives_cause,
    leading_incident,
    rules_of,
    rules_told_by_headline,
    time_of_day,
    what_happened,
)
from support.checks.invariants import find_contradictions
from support.simulations.cluster_simulation import write_tree
from support.simulations.simulations_split import (
    CUT,
    FORCED,
    fenced_twice,
    force_quorum,
    forced_split,
    start_with_guests,
    take_guests,
)

from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

PACK = load_pack((), examples=False)
THREE = (("oak", "elm"), ("ash",))
FORCED_QUORUM = {"quorum-forced-beside-others", "recovered-without-majority", "recovered-without-majority-unseen"}
FIVE = (("oak", "elm", "fir"), ("ash", "yew"))


@pytest.fixture
def report(tmp_path):
    def analyze_simulation(simulation, *without):
        write_tree(simulation.tree(without=without), tmp_path)
        case = analyze([str(tmp_path)], PACK)
        assert find_contradictions(case) == []
        return case

    return analyze_simulation


def places(case):
    return {each.guest: each.node for each in case.at_end.guests if each.state == "running"}


def steps(case):
    return " ".join(step.remedy.text for step in case.steps)


def assert_forced_on_ash(case):
    assert leading_incident(case).kind in FORCED_QUORUM
    assert re.findall("oak|elm|ash", leading_incident(case).cause.brief) == ["ash"]
    assert headline_gives_cause(case)


def test_a_healed_split_names_the_forced_node_and_each_guest_with_its_nodes(report):
    case = report(forced_split(*THREE, reset=("ash",)))
    assert_forced_on_ash(case)
    assert (leading_incident(case).kind, time_of_day(case.summary.at)) == ("quorum-forced-beside-others", "01:10:30")
    nodes = [(row.restart, re.findall("oak|elm|ash", row.text)) for row in case.impact]
    assert nodes == [("doubled", ["oak", "ash"]), ("doubled", ["elm", "ash"]), ("doubled", ["ash", "oak"])]
    ends = {each.guests[0]: each.end for each in case.findings if each.rule == "recovered-without-majority"}
    assert None not in ends.values()
    assert {row.guest: row.end for row in case.impact} == ends
    assert "VM 201, VM 202 and VM 203 ran on two nodes" in case.summary.headline
    assert case.summary.headline.count("because") == 1
    assert places(case) == {"vm:201": "oak", "vm:202": "elm", "vm:203": "oak"}
    assert "stop" not in steps(case).lower()


@pytest.mark.parametrize("sides", [THREE, FIVE])
def test_the_instances_on_the_forced_side_are_stopped_first(report, sides):
    case = report(forced_split(*sides))
    assert leading_incident(case).kind == "quorum-forced-beside-others"
    assert len(case.impact) == len(sides[0]) + len(sides[1])
    changes = [step for step in case.repairs[0].steps if step.role == "change"]
    assert changes[0].command.startswith("qm stop")
    stopped_on = {step.node for step in changes if (step.command or "").startswith("qm stop")}
    assert stopped_on == set(sides[1])
    assert "recovered-without-majority" in rules_of(case, case.at_end.ongoing)


@pytest.mark.parametrize("missing", [(), ("oak",), ("elm",), ("ash",), ("oak", "elm")])
@pytest.mark.parametrize("reset", [(), ("ash",)])
def test_no_missing_log_blames_the_watchdog_or_a_node_that_kept_running(report, missing, reset):
    case = report(forced_split(*THREE, reset=reset), *missing)
    rules = {each.rule for each in case.findings}
    assert not rules & {"recovered-without-fence", "nodes-fall-with-guest"}
    assert not any(each.class_ == "fencing" and {"oak", "elm"} & set(each.nodes) for each in case.findings)
    assert not any(row.effect == "down" and row.guest != "vm:203" for row in case.impact)
    assert not any(each.state == "down" for each in (*case.at_end.nodes, *case.at_end.guests))
    assert not re.search(r"VM \d+.* went down", case.summary.headline)
    if reset or missing != ("ash",):  # Until the merge, the majority cannot tell a forced node from a fenced one.
        stated = FORCED_QUORUM & rules_told_by_headline(case)
        tells_second_instance = bool(stated - {"quorum-forced-beside-others"})
        assert tells_second_instance or (stated and headline_gives_cause(case))
        assert "forced" in what_happened(case)


def test_two_nodes_that_are_both_forced_run_both_guests_twice(report):
    simulation = start_with_guests("oak", "ash")
    simulation.lose((("oak",), ("ash",)), CUT)
    for node, other, delay in (("oak", "ash", 0), ("ash", "oak", 10)):
        force_quorum(simulation, (node,), FORCED + delay)
        take_guests(simulation, node, (other,), delay)
    simulation.quiet(100, 1200, every=60)
    case = report(simulation)
    assert leading_incident(case).kind == "both-halves-write"
    assert [row.restart for row in case.impact] == ["doubled", "doubled"]
    assert len({step.remedy.node for step in case.steps if step.remedy.command.startswith("qm stop")}) == 1


def test_quorum_forced_after_the_other_node_was_reset_is_not_split_brain(report):
    simulation = start_with_guests("oak", "ash")
    formed = simulation.lose((("oak",), ("ash",)), CUT)
    simulation.expire("ash", formed, CUT)
    simulation.boot("ash", CUT + 400, dirty=True)
    force_quorum(simulation, ("oak",), FORCED)
    take_guests(simulation, "oak", ("ash",))
    case = report(simulation)
    assert [(row.guest, row.effect, row.restart) for row in case.impact] == [("vm:202", "down", "")]


def test_a_guest_is_followed_through_two_fences_and_failbacks(report):
    simulation = fenced_twice()
    case = report(simulation)
    assert places(case) == {"vm:203": "ash"}
    assert [row.effect for row in case.impact] == ["down"]
    assert [outage.node_after for outage in case.guest_outages if outage.recovered_to] == ["oak", "oak"]
    # The guest runs until the log of its isolated node ends.
    assert case.impact[0].start.us == (simulation.begin.timestamp() + CUT + 70) * 1_000_000


def test_without_the_log_of_the_manager_a_restart_is_unknown(report):
    case = report(fenced_twice(), "oak")
    assert [row.restart for row in case.impact][:1] == ["unknown"]
    assert [each.state for each in case.at_end.guests] == ["unknown"]


def assert_only_second_instances(case):
    assert {row.guest for row in case.impact if row.restart == "doubled"} == {"vm:201", "vm:202", "vm:203"}
    assert not any(row.effect == "down" for row in case.impact)
    assert_forced_on_ash(case)
    assert case.summary.status != "ongoing"


def test_quorum_that_was_forced_before_the_logs_begin_is_recognized(report):
    simulation = forced_split(*THREE, reset=("ash",))
    for node in simulation.names:
        simulation.lines[node] = [line for line in simulation.lines[node] if line[0] > FORCED + 10]
        for program in ("systemd", "sshd", "rsyslogd", "kernel"):
            simulation.say(node, FORCED + 10, program, "routine message")
    assert_only_second_instances(report(simulation))


def test_forced_quorum_is_recognized_without_a_configuration(tmp_path):
    simulation = forced_split(*THREE, reset=("ash",))
    simulation.corosync("ash", 20, "KNET", "host: host: 3 has no active links")
    write_tree({path: data for path, data in simulation.tree().items() if "corosync.conf" not in path}, tmp_path)
    case = analyze([str(tmp_path)], PACK)
    assert sorted(node.name for node in case.nodes) == ["ash", "elm", "oak"]
    assert_only_second_instances(case)
