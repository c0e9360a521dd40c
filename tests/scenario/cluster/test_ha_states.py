"""What the states of the HA manager do and do not show about nodes and guests."""

import re

import pytest
from support.checks.case_facts import found_status, main_failure, rules_of
from support.simulations.cluster_simulation import Simulation, write_tree

from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

PACK = load_pack((), examples=False)
NODES = ("oak", "elm", "fir")
PEERS = NODES[1:]


@pytest.fixture
def case_of(tmp_path):
    def analyze_files(files):
        write_tree(files, tmp_path)
        return analyze([str(tmp_path)], PACK, Options(logs=False))

    return analyze_files


@pytest.fixture
def simulation():
    """A cluster in which oak runs an HA guest until it loses power at second 1000."""
    cluster = Simulation(*NODES)
    cluster.start_all(ha=NODES, master="fir")
    cluster.say("oak", 80, "pve-ha-lrm", "service status vm:100 started")
    cluster.quiet(90, 1000, every=100)
    cluster.lose((PEERS,), 1000, quorate=PEERS)
    return cluster


@pytest.mark.parametrize(
    ("mode", "written", "state", "status"),
    [
        ("maintenance", "01:00:00", "unknown", "no_failure"),
        ("disarm", "01:00:00", "unknown", "ongoing"),
        ("disarm", "02:29:55", "online", "no_failure"),
    ],
)
def test_the_mode_of_an_lrm_shows_its_node_online_only_if_it_is_recent(case_of, mode, written, state, status):
    output = (
        "quorum OK\nmaster fir (active, Sat Mar 14 02:30:00 2026)\nlrm fir (idle, Sat Mar 14 02:30:00 2026)\n"
        f"lrm oak ({mode} mode, watchdog released, Sat Mar 14 {written} 2026)\n"
    )
    case = case_of({"fir/status.txt": output.encode()})
    assert {node.name: node.state for node in case.at_end.nodes} == {"fir": "online", "oak": state}
    assert found_status(case) == status


def test_the_outage_of_a_node_ends_with_its_removal(case_of, simulation):
    simulation.fence_seen("fir", "oak", 1008, 1000, guest="vm:100", target="fir")
    simulation.say("fir", 2000, "pve-ha-crm", "node 'oak': state changed from 'unknown' => 'gone'")
    simulation.quiet(1000, 3000, nodes=PEERS)
    files = simulation.tree(without=("oak",))
    case = case_of({path: re.sub(rb"  node \{\n    name: oak[^}]*\}\n", b"", text) for path, text in files.items()})
    assert case.summary.status == "recovered"
    assert [node.name for node in case.at_end.nodes if node.removed] == ["oak"]
    assert "oak" in case.at_end.statement
    assert not case.repairs


def test_guests_wait_for_disarmed_ha_although_their_node_is_back(case_of, simulation):
    simulation.say("fir", 500, "pve-ha-crm", "HA stack fully disarmed, releasing CRM watchdog")
    simulation.quiet(simulation.rejoin("oak", 1300, dirty=True), 2000)
    case = case_of(simulation.tree())
    assert case.summary.status == "ongoing"
    assert "not-recovered-while-disarmed" in rules_of(case, case.at_end.ongoing)
    assert "VM 100" in case.at_end.statement


def test_a_guest_that_was_recovered_to_a_node_without_a_log_goes_down_again_with_it(case_of, simulation):
    simulation.quiet(simulation.rejoin("oak", 1300, dirty=True), 3500)
    formed = simulation.lose((("oak", "elm"),), 3000, quorate=("oak", "elm"))
    simulation.fence_seen("elm", "fir", formed, 3000, guest="vm:100", target="elm")
    first, second = case_of(simulation.tree(without=("fir",))).guest_outages
    assert (first.node_before, second.node_before, second.node_after) == ("oak", "fir", "elm")
    assert first.incident != second.incident


def test_a_refused_move_names_the_affinity_rule(case_of):
    refusal = "error - service 'vm:101' on node 'elm' in negative affinity with service 'vm:100'"
    files = {
        "var/log/syslog": f"Mar 14 02:13:07 fir pve-ha-crm[1950]: crm command 'migrate vm:100 elm' {refusal}\n",
        "etc/pve/corosync.conf": Simulation(*NODES).corosync_conf(),
        "etc/pve/ha/resources.cfg": "vm: 100\n\tstate started\n\nvm: 101\n\tstate started\n",
        "etc/pve/ha/rules.cfg": "resource-affinity: dc-apart\n\taffinity negative\n\tresources vm:100,vm:101\n",
    }
    assert "dc-apart" in case_of({f"fir/{path}": text.encode() for path, text in files.items()}).summary.headline


def test_a_second_power_cut_after_the_recovery_is_not_blamed_on_the_guest_that_moved(case_of, simulation):
    simulation.fence_seen("fir", "oak", 1008, 1000, guest="vm:100", target="elm")
    simulation.quiet(simulation.rejoin("oak", 1300, dirty=True), 1600, every=50)
    formed = simulation.lose((("oak", "fir"),), 1600, quorate=("oak", "fir"))
    simulation.fence_seen("fir", "elm", formed, 1600, guest="vm:100", target="fir")
    simulation.rejoin("elm", 1800, dirty=True)
    outages = case_of(simulation.tree()).summary.incidents
    assert [outage.nodes for outage in outages] == [("oak",), ("elm",)]


def test_a_node_that_returns_last_belongs_to_the_loss_of_quorum_that_it_caused(case_of):
    simulation = Simulation(*NODES)
    simulation.quiet(simulation.start_all(), 1000, every=20)
    simulation.shut_down("oak", 1000)
    simulation.quiet(1000, 1060, nodes=PEERS, every=5)
    simulation.lose((("fir",),), 1060)
    simulation.boot("oak", 1200)
    simulation.start_corosync("oak", 1214)
    simulation.join(("oak", "fir"), 1220, joined={"oak": ("fir",), "fir": ("oak",)}, gained=("oak", "fir"))
    simulation.rejoin("elm", 1500, dirty=True)
    assert len(case_of(simulation.tree()).summary.incidents) == 1


def stop_lrms(guests_by_node, *, logs_starts):
    """Return a cluster in which the LRMs of these nodes are stopped, 30 s apart. No file shows where a guest is."""
    cluster = Simulation(*NODES)
    cluster.start_all(ha=NODES, master="fir")
    cluster.quiet(90, 9000, every=100)
    for position, (node, guest) in enumerate(guests_by_node.items()):
        stopped = 3000 + 30 * position
        if logs_starts:
            cluster.say(node, 80, "pve-ha-lrm", f"service status {guest} started")
        cluster.say(node, stopped, "pve-ha-lrm", "restart LRM, freeze all services")
        cluster.say("fir", stopped + 5, "pve-ha-crm", f"service '{guest}': state changed from 'started' to 'freeze'")
        cluster.say(node, stopped + 15, "pve-ha-lrm", "server stopped")
    return cluster.tree()


@pytest.mark.parametrize(
    ("stopped", "logs_starts", "frozen"),
    [
        ({"oak": "vm:100", "elm": "vm:101"}, True, {"oak": ["vm:100"], "elm": ["vm:101"]}),
        ({"oak": "vm:100", "elm": "vm:101"}, False, {"oak": [], "elm": []}),
        ({"oak": "vm:100"}, False, {"oak": ["vm:100"]}),
    ],
    ids=["the logs show the nodes", "either node can have them", "only one LRM stopped"],
)
def test_a_guest_is_frozen_only_by_the_lrm_of_its_own_node(case_of, stopped, logs_starts, frozen):
    case = case_of(stop_lrms(stopped, logs_starts=logs_starts))
    stops = [finding for finding in case.findings if finding.rule == "lrm-left-stopped"]
    assert {stop.nodes[0]: list(stop.guests) for stop in stops} == frozen
    assert case.summary.status == "ongoing"


def test_a_loss_of_quorum_is_not_the_cause_of_an_older_queue(case_of):
    cluster = Simulation(*NODES)
    cluster.start_all()
    cluster.quiet(90, 260_000, every=1800)
    cluster.lose((("oak",), PEERS), 259_000, quorate=PEERS)
    status = (
        b"quorum No quorum on node 'oak'!\nmaster fir (old timestamp - dead?, Sat Mar 14 02:10:00 2026)\n"
        b"lrm oak (idle, Tue Mar 17 01:56:30 2026)\nservice vm:100 (oak, queued)\n"
    )
    case = case_of(cluster.tree(without=PEERS) | {"oak/ha-manager-status.txt": status})
    [queue] = [finding for finding in case.findings if finding.rule == "queued-without-quorum"]
    [incident] = [incident for incident in case.incidents if queue.id in incident.findings]
    assert not queue.headline.because
    assert queue.id not in {link.effect for link in incident.links}
    # The queue is still part of the page about the quorum, which HA needs to process it.
    assert (incident.id, main_failure(case).class_) == (case.summary.incident, "quorum_loss")
    assert "VM 100" in case.at_end.statement
