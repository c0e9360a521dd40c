"""Each fence is explained by what stopped the watchdog updates, and only a network failure is blamed on the network."""

import pytest
from support.checks.case_facts import (
    cause_rule,
    fields_of,
    headline_gives_cause,
    headline_rules,
    leading_incident,
    listed_rows,
    missing_from,
    what_happened,
)
from support.simulations.cluster_simulation import Simulation, write_tree

from pveforensics.incidents.causes.fences import describe_lost_locks
from pveforensics.model import CONFIRMED, LIKELY
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

NAMES = ("alpha", "beta", "gamma", "delta", "omega")
FAULT = 1000


@pytest.fixture(scope="module")
def pack():
    return load_pack(examples=False)


@pytest.fixture
def report(tmp_path, pack):
    def analyze_simulation(simulation, without=()):
        write_tree(simulation.tree(without=without), tmp_path)
        return analyze([str(tmp_path)], pack)

    return analyze_simulation


def cluster(size, idle=()):
    simulation = Simulation(*NAMES[:size])
    simulation.start_all(ha=tuple(name for name in simulation.names if name not in idle), master="alpha")
    simulation.quiet(100, FAULT - 5, every=60)
    simulation.quiet(FAULT + 400, FAULT + 900, every=60)
    return simulation


def peers(simulation, node):
    return tuple(name for name in simulation.names if name != node)


def expire_silently(simulation, node):
    simulation.say(node, FAULT + 50, "watchdog-mux", "client (PID 1900) watchdog is about to expire")
    simulation.say(node, FAULT + 60, "watchdog-mux", "client (PID 1900) watchdog expired - disable watchdog updates")


def reset(simulation, node, lost=FAULT + 70):
    """The peers lose the node, by default only at its reset, and it boots again."""
    simulation.lose((peers(simulation, node),), lost, quorate=peers(simulation, node))
    simulation.rejoin(node, FAULT + 200, dirty=True)


def only_fence(case):
    (fence,) = (each for each in case.findings if each.class_ == "fencing")
    return fence


def assert_mechanism(case, mechanism, cause):
    """Check what stopped the watchdog updates of the only fenced node, its likeliest cause, and that both are told."""
    (minute,) = (state for state in case.history.intervals if state.state == "lock_renewal")
    (sentence,) = describe_lost_locks([minute])
    assert (minute.fields["mechanism"], only_fence(case).causes[0].cause) == (mechanism, cause)
    assert sentence in only_fence(case).summary
    assert mechanism == "no_quorum" or sentence in what_happened(case)  # A loss of quorum has its own rows.


def assert_network_is_not_blamed(case):
    assert "network" not in {each.cause for each in only_fence(case).causes}
    assert "switch" not in what_happened(case)


@pytest.mark.parametrize(("size", "without"), [(3, ()), (5, ()), (3, ("alpha",)), (3, ("alpha", "gamma"))])
def test_a_silent_lrm_with_sound_links_is_a_hang(report, size, without):
    simulation = cluster(size)
    expire_silently(simulation, "beta")
    reset(simulation, "beta")
    case = report(simulation, without)
    assert_mechanism(case, "daemon_silent", "service_hang")
    assert LIKELY <= leading_incident(case).cause.confidence < CONFIRMED
    assert headline_gives_cause(case)
    assert_network_is_not_blamed(case)


def test_a_frozen_corosync_is_not_a_network_failure(report):
    simulation = cluster(3)
    expire_silently(simulation, "beta")
    reset(simulation, "beta", lost=FAULT + 2)
    case = report(simulation)
    assert_mechanism(case, "corosync_silent", "service_hang")
    assert "corosync" in case.summary.headline


def test_a_dead_pmxcfs_is_named(report):
    simulation = cluster(3)
    for second in range(5, 60, 5):
        text = "cluster file system update failed - ipcc_send_rec[1] failed: Connection refused"
        simulation.say("beta", FAULT + second, "pve-ha-lrm", text)
    expire_silently(simulation, "beta")
    reset(simulation, "beta")
    case = report(simulation)
    assert cause_rule(case) == "pmxcfs-not-running"
    assert "pmxcfs" in case.summary.headline
    assert_network_is_not_blamed(case)


def test_a_stalled_disk_outranks_the_silence_that_it_causes(report):
    simulation = cluster(3)
    simulation.say("beta", FAULT + 40, "kernel", "INFO: task jbd2/dm-1-8:412 blocked for more than 122 seconds.")
    expire_silently(simulation, "beta")
    reset(simulation, "beta")
    case = report(simulation)
    assert_mechanism(case, "disk_stalled", "storage_stall")


def test_a_clock_step_outranks_the_silence_that_it_causes(report):
    simulation = cluster(3)
    simulation.say("beta", FAULT + 59, "chronyd", "System clock was stepped by 90.120000 seconds")
    simulation.say("beta", FAULT + 60, "watchdog-mux", "client (PID 1900) watchdog expired - disable watchdog updates")
    reset(simulation, "beta")
    case = report(simulation)
    assert_mechanism(case, "clock_step", "clock_step")


def test_a_lock_that_another_node_took_is_named(report):
    simulation = cluster(3)
    simulation.say("alpha", FAULT - 30, "pve-ha-crm", "successfully acquired lock 'ha_agent_beta_lock'")
    simulation.expire("beta", FAULT + 5, FAULT)
    reset(simulation, "beta")
    case = report(simulation)
    assert_mechanism(case, "lock_taken", "lock_taken")
    assert headline_gives_cause(case)


def test_a_membership_that_never_completes_fences_a_node_with_quorum(report):
    simulation = cluster(3)
    simulation.corosync("beta", FAULT + 2, "TOTEM", "Token has not been received in 2737 ms")
    for turn in range(12):
        simulation.corosync(
            "beta", FAULT + 8 + 4.4 * turn, "TOTEM", f"A new membership (1.{80 + turn}) was formed. Members"
        )
    expire_silently(simulation, "beta")
    reset(simulation, "beta")
    assert_mechanism(report(simulation), "membership_incomplete", "network")


def test_a_node_without_ha_guests_survives_the_loss_of_quorum(report):
    simulation = cluster(3, idle=("gamma",))
    lost = simulation.lose((("alpha",), ("beta",), ("gamma",)), FAULT)
    for node in ("alpha", "beta"):
        simulation.expire(node, lost, FAULT)
        simulation.boot(node, FAULT + 200, dirty=True)
    case = report(simulation)
    assert [minute["unarmed"] for minute in fields_of(case, "lock_renewal")] == ["gamma", "gamma"]


@pytest.mark.parametrize(("without", "rule"), [((), "boot-without-shutdown"), (("beta",), "one-end-unknown")])
def test_a_crash_during_a_planned_reboot_names_both(report, without, rule):
    simulation = cluster(3)
    simulation.lines["alpha"] = [line for line in simulation.lines["alpha"] if not FAULT - 100 < line[0] < FAULT + 200]
    simulation.shut_down("alpha", FAULT - 100)
    simulation.links_down("gamma", ("beta",), FAULT + 1)
    simulation.corosync("gamma", FAULT + 8, "TOTEM", "A new membership (3.90) was formed. Members left: 2")
    simulation.corosync("gamma", FAULT + 8, "TOTEM", "Failed to receive the leave message. failed: 2")
    lost = "This node is within the non-primary component and will NOT provide any services."
    simulation.corosync("gamma", FAULT + 8, "QUORUM", lost)
    simulation.corosync("gamma", FAULT + 8, "QUORUM", "Members[1]: 3")
    simulation.expire("gamma", FAULT + 8, FAULT)
    for node in simulation.names:
        simulation.boot(node, FAULT + 250, dirty=node != "alpha")
    case = report(simulation, without)
    assert rule in headline_rules(case)
    assert missing_from(leading_incident(case).cause.brief, "alpha", "beta") == []
    assert headline_gives_cause(case)


def test_a_reboot_without_the_qdevice_names_both(report):
    simulation = cluster(2)
    simulation.quorum = "  device {\n    model: net\n    votes: 1\n    net {\n      host: 192.0.2.99\n    }\n  }\n"
    for second in range(-600, 60, 8):
        simulation.say(
            "beta",
            FAULT + second,
            "corosync-qdevice",
            "Can't connect to qnetd host. (-5986): Network address not available (in use?)",
        )
    simulation.shut_down("alpha", FAULT)
    lost = "This node is within the non-primary component and will NOT provide any services."
    simulation.corosync("beta", FAULT + 18, "QUORUM", lost)
    simulation.expire("beta", FAULT + 18, FAULT + 15)
    simulation.boot("alpha", FAULT + 200)
    simulation.boot("beta", FAULT + 210, dirty=True)
    case = report(simulation)
    assert {"orderly-shutdown", "qdevice-lost"} <= headline_rules(case)
    assert missing_from(case.summary.headline, "alpha", "QDevice") == []
    assert_network_is_not_blamed(case)


@pytest.mark.parametrize("has_next_boot", [True, False])
def test_one_reset_is_one_finding_wherever_the_log_ends(report, has_next_boot):
    simulation = cluster(3)
    lost = simulation.lose((("beta",), ("alpha", "gamma")), FAULT, quorate=("alpha", "gamma"))
    simulation.expire("beta", lost, FAULT)
    simulation.fence_seen("alpha", "beta", lost, FAULT)
    simulation.lines["beta"] = [line for line in simulation.lines["beta"] if line[0] < FAULT + 70]
    if has_next_boot:
        simulation.boot("beta", FAULT + 100, dirty=True)
    assert_mechanism(report(simulation), "no_quorum", "network")


@pytest.mark.parametrize(
    ("errors_until", "quorum_at", "is_by_qdevice"),
    [(225, 225, True), (225, 231, False), (250, 225, False)],
    ids=["quorum first", "join first", "errors continue"],
)
def test_the_qdevice_restored_a_quorum_that_preceded_the_join(report, errors_until, quorum_at, is_by_qdevice):
    simulation = cluster(2, idle=("alpha", "beta"))
    simulation.quorum = "  device {\n    model: net\n    votes: 1\n    net {\n      host: 192.0.2.99\n    }\n  }\n"
    error = "Can't connect to qnetd host. (-5986): Network address not available (in use?)"
    for second in range(-60, errors_until, 5):
        simulation.say("beta", FAULT + second, "corosync-qdevice", error)
    simulation.shut_down("alpha", FAULT, off=True, ha=False)
    lost = "This node is within the non-primary component and will NOT provide any services."
    simulation.corosync("beta", FAULT + 18, "QUORUM", lost)
    simulation.boot("alpha", FAULT + 200)
    simulation.join(("alpha", "beta"), FAULT + 230, joined={"alpha": ("beta",), "beta": ("alpha",)}, gained=("alpha",))
    gained = "This node is within the primary component and will provide service."
    simulation.corosync("beta", FAULT + quorum_at, "QUORUM", gained)
    case = report(simulation)
    endings = [step for step in leading_incident(case).response if step.result == "ended"]
    assert endings
    assert any(step.basis == "inferred" and step.node == "beta" for step in endings) is is_by_qdevice
    assert bool(listed_rows(case, "reached the QDevice")) is is_by_qdevice
