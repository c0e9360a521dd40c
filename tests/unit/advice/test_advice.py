"""Immediate actions are chosen across all findings.

The most urgent comes first, and actions that are held back or premature are omitted.
"""

import pytest
from facts import at, span
from msgspec.structs import replace
from support.bundles.pve import case

from pveforensics.advice.adapt import give_advice
from pveforensics.model import (
    AtEnd,
    Boot,
    Cause,
    Cluster,
    Course,
    Criticality,
    Ending,
    Finding,
    GuestAtEnd,
    GuestState,
    History,
    Interval,
    NodeAtEnd,
    NodeState,
    Precondition,
    Remedy,
)


def finding(rule, class_, *remedies, node="alpha", criticality=Criticality.HIGH):
    return Finding(rule, class_, criticality, 0.9, rule, rule, nodes=(node,), start=at(0), remedies=remedies)


def advise(*findings, intervals=(), guests=(), cluster=Cluster(), **states):
    nodes = tuple(NodeAtEnd(name, state) for name, state in states.items())
    return give_advice(findings, History(cluster, tuple(intervals)), AtEnd(nodes=nodes, guests=tuple(guests)))


def commands(findings):
    return [remedy.command for each in findings for remedy in each.remedies]


HOLD = Remedy("Keep the job off", "hold", "pvesr disable 100-0", forbids=("pvesr enable 100-0",))


def test_an_action_that_one_finding_holds_back_is_not_urged_by_another():
    held = finding("newer-data", "replication_divergence", HOLD)
    on = finding(
        "job-off",
        "misconfiguration",
        Remedy("Switch it on", command="pvesr enable 100-0"),
        Remedy("Look", "look", "pvesr status"),
    )
    again = finding("job-fails", "replication_failure", Remedy("Make the job work", acts=("pvesr enable 100-0",)))
    other = finding("other-job", "misconfiguration", Remedy("Switch it on", command="pvesr enable 100-01"))
    findings, steps = advise(held, on, again, other)
    assert commands(findings) == ["pvesr disable 100-0", "pvesr status", "pvesr enable 100-01"]
    assert "Make the job work" not in [step.remedy.text for step in steps]


def test_a_step_that_lasts_only_as_long_as_its_problem_forbids_nothing_after_the_recovery():
    ongoing = finding("wrong-key", "network_failure", Remedy("Copy it", lasting=True, forbids=("check cables",)))
    other = finding("no-quorum", "quorum_loss", Remedy("Check them", command="check cables"))
    assert "check cables" not in commands(advise(ongoing, other)[0])
    assert "check cables" in commands(advise(replace(ongoing, recovered_by=at(5)), other)[0])


def test_without_quorum_a_change_in_etc_pve_says_what_comes_first():
    locked = finding(
        "locked",
        "stuck_lock",
        Remedy("Unlock it", command="qm unlock 100", node="alpha"),
        Remedy("", "look", "qm config 100"),
    )
    (told,), _ = advise(locked, alpha=NodeState.NO_QUORUM)
    assert "quorum" in told.remedies[0].caution
    assert told.remedies[1].caution == ""
    (told,), _ = advise(locked, alpha=NodeState.ONLINE)
    assert told.remedies[0].caution == ""


def test_no_step_is_typed_on_or_connects_to_a_node_that_is_down():
    remedies = (
        Remedy("Read", "look", "uptime", node="beta"),
        Remedy("Collect", "look", "ssh beta true", node="your own machine", reaches="beta"),
        Remedy("Compare", "look", "zfs list", node="alpha and beta"),
        Remedy("Power it on", acts=("power on beta",)),
    )
    fence = finding("fence", "fencing", *remedies, node="beta")
    (told,), (compare,) = advise(fence, alpha=NodeState.ONLINE, beta=NodeState.DOWN)
    assert all("beta is not available" in remedy.caution for remedy in told.remedies[:3])
    assert (compare.remedy.node, compare.remedy.caution) == ("alpha", "")
    (told,), steps = advise(fence, alpha=NodeState.ONLINE, beta=NodeState.ONLINE)
    assert told.remedies == tuple(step.remedy for step in steps) == remedies


def test_a_command_uses_the_syntax_of_the_installed_version():
    rules = Remedy("Rules", "look", "ha-manager rules config", node="alpha", pve="9")
    groups = Remedy("Groups", "look", "ha-manager groupconfig", node="alpha", pve="7 8")
    lost = finding("lost", "ha_failure", rules, groups)
    installed = span("package:pve-manager@alpha", "installed", version="9.1.6")
    (told,), _ = advise(lost, intervals=[installed])
    assert [each.command for each in told.remedies] == ["ha-manager rules config"]
    (told,), _ = advise(lost)
    assert len(told.remedies) == 2


def test_steps_appear_once_with_the_most_urgent_first():
    look = Remedy("Links", "look", "corosync-cfgtool -n", node="any node")
    findings = (
        finding("link", "network_failure", look, Remedy("Second link", "later")),
        finding("flap", "network_failure", look),
        finding("copy", "replication_divergence", Remedy("Save the copy", haste="overwritten")),
        finding("service", "ha_failure", Remedy("Start it")),
    )
    _, steps = advise(*findings)
    assert [(step.haste, step.remedy.text, len(step.findings)) for step in steps] == [
        ("overwritten", "Save the copy", 1),
        ("off", "Start it", 1),
        ("again", "Links", 2),
        ("again", "Second link", 1),
    ]


def test_a_precaution_ends_with_the_outage_unless_it_concerns_damaged_data():
    holds = (Remedy("Do not force quorum", "hold"), Remedy("Do not delete backups", "hold", haste="doubtful"))
    lasting = replace(finding("lost", "quorum_loss", *holds), course=Course.OUTAGE)
    recovered = replace(lasting, end=at(9), ending=Ending.RECOVERY)
    assert [len(advise(outage)[1]) for outage in (lasting, recovered)] == [2, 1]


@pytest.mark.parametrize(("state", "is_in_force"), [(NodeState.ONLINE, False), (NodeState.NO_QUORUM, True)])
def test_a_precaution_ends_with_a_reboot_only_if_the_node_has_returned(state, is_in_force):
    outage = finding("lost", "quorum_loss", Remedy("Do not force quorum", "hold"))
    outage = replace(outage, course=Course.OUTAGE, end=at(60), ending=Ending.INTERRUPTED)
    history = History(Cluster(), boots=(Boot("alpha", at(200), at(900)),))
    [advised], _ = give_advice([outage], history, AtEnd(nodes=(NodeAtEnd("alpha", state),)))
    assert bool(advised.remedies) is is_in_force


@pytest.mark.parametrize(("owner", "expected"), [("beta", "beta"), ("removed", "alpha")])
def test_a_command_for_a_guest_runs_on_the_node_that_has_it_at_the_end(owner, expected):
    check = finding("lock", "stuck_lock", Remedy("Check it", "look", command="pct config 204", node="alpha"))
    at_end = AtEnd(nodes=(NodeAtEnd("alpha"), NodeAtEnd("beta")), guest_nodes={"ct:204": owner})
    [advised], _ = give_advice([check], History(Cluster()), at_end)
    assert advised.remedies[0].node == expected


def test_a_precaution_for_a_lost_node_ends_once_it_is_online_and_no_guest_is_down():
    fence = finding("fence", "fencing", Remedy("Do not start its guests", "hold", while_offline=True))
    down = [GuestAtEnd("vm:107", GuestState.DOWN, "alpha")]
    assert advise(fence, alpha=NodeState.ONLINE)[0][0].remedies == ()
    assert advise(fence, alpha=NodeState.UNKNOWN)[0][0].remedies == fence.remedies
    assert advise(fence, guests=down, alpha=NodeState.ONLINE)[0][0].remedies == fence.remedies


def test_a_proven_precondition_is_checked_again_before_the_change():
    check = Remedy("Check the status", "look", "qm list", expect="the guest is stopped.")
    disable = Remedy("Disable it", command="disable", requires=Precondition(check, id="guest-stopped"))
    failed = replace(finding("error", "ha_failure", disable), guests=("vm:7",))
    (advised,), _ = advise(failed, guests=[GuestAtEnd("vm:7", GuestState.DOWN)])
    assert commands([advised]) == ["qm list", "disable"]
    assert advised.remedies[1].caution.endswith("Proceed only if the guest is stopped.")


@pytest.mark.parametrize(
    ("cause", "expected"),
    [(Cause("network", 0.9), ["link"]), (Cause("network", 0.3), ["search", "link"]), (Cause("starved_host", 0.9), [])],
)
def test_a_step_for_one_cause_follows_the_leading_cause(cause, expected):
    remedies = (Remedy("s", "look", "search", cause="unknown"), Remedy("l", "later", "link", cause="network"))
    assert commands(advise(replace(finding("fence", "fencing", *remedies), causes=(cause,)))[0]) == expected


def test_the_journal_is_read_until_the_node_was_last_seen():
    def until(moment):
        return f"journalctl --until '{moment.utc_words()}'"

    seen = Interval("node:alpha", "outlived_log", at(0), at(600))
    crash = finding("crash", "unclean_boot", Remedy("Read", "look", until(at(1)), node="alpha"))
    assert commands(advise(crash, intervals=[seen])[0]) == [until(at(601))]


@pytest.mark.parametrize(("state", "expected"), [(GuestState.DOWN, "remove"), (GuestState.RUNNING, "set")])
def test_a_procedure_excludes_others_only_while_its_guest_is_down(state, expected):
    remove = Remedy("Remove", command="ha-manager remove vm:7", while_down=True, forbids=("ha-manager set vm:7",))
    moved = replace(finding("moved", "ha_failure", remove), guests=("vm:7",))
    error = finding("error", "ha_failure", Remedy("Disable", command="ha-manager set vm:7 --state disabled"))
    findings, _ = advise(moved, error, guests=[GuestAtEnd("vm:7", state=state)])
    assert [command.split()[1] for command in commands(findings)] == [expected]


def test_the_steps_request_the_logs_of_all_missing_nodes():
    nodes = "".join(
        f"  node {{\n    name: {name}\n    nodeid: {number}\n    ring0_addr: 192.0.2.{number}\n  }}\n"
        for number, name in enumerate(("alpha", "beta", "gamma"), start=1)
    )
    files = {
        "alpha/etc/corosync/corosync.conf": f"totem {{\n  cluster_name: demo\n}}\nnodelist {{\n{nodes}}}\n",
        "alpha/var/log/syslog": "Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)\n",
    }
    requests = [step.remedy.command for step in case(files).steps if "analyze --ssh" in step.remedy.command]
    assert sorted(command.rpartition(" ")[2] for command in requests) == ["root@beta", "root@gamma"]
