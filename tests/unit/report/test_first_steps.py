"""Do this first: each thing to do stands there once, with all nodes that it is for."""

from pveforensics.case import schema
from pveforensics.report.answers.first_steps import _without_repeats


def step(node, command, finding, text="See which votes {} counts now"):
    return schema.AdvisedStep(
        haste="cause",
        findings=[finding],
        remedy=schema.Remedy(step="look", node=node, text=text.format(node), command=command),
    )


def told(*steps):
    return [(each.remedy.node, each.remedy.text) for each in _without_repeats(steps, {"F1", "F2", "F3"})]


def test_one_look_at_several_nodes_is_one_step():
    steps = [
        step(node, "pvecm status", finding) for node, finding in (("alpha", "F1"), ("beta", "F2"), ("gamma", "F3"))
    ]
    assert told(*steps) == [("alpha", "See which votes alpha counts now, and the same on beta and gamma")]


def test_what_any_node_answers_is_not_asked_again():
    steps = (
        step("any node", "corosync-cfgtool -n", "F1", "See which links work"),
        step("beta", "corosync-cfgtool -n", "F2", "See its links"),
    )
    assert told(*steps) == [("any node", "See which links work")]


def test_what_one_node_answers_is_not_asked_on_any_other():
    steps = (
        step("beta", "corosync-qdevice-tool -sv", "F1", "See whether beta has its QDevice back"),
        step("any node", "corosync-qdevice-tool -sv", "F2", "See whether the nodes have their QDevice back"),
    )
    assert told(*steps) == [("beta", "See whether beta has its QDevice back")]


def test_two_looks_with_different_commands_stay_two():
    assert len(told(step("alpha", "pvecm status", "F1"), step("beta", "pvecm nodes", "F2"))) == 2


def test_a_look_at_a_part_is_a_repeat_on_its_own_node_alone():
    whole, part = (
        ("zpool status -v", "See which disk is missing"),
        ("zpool status -v tank", "See which files are damaged"),
    )
    assert len(told(*(step("alpha", command, "F1", text) for command, text in (whole, part)))) == 1
    assert len(told(step("alpha", whole[0], "F1", whole[1]), step("beta", part[0], "F2", part[1]))) == 2
