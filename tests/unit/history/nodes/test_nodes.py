"""The state of a node and of its corosync at a given time, from its own log and from those of its peers."""

import pytest
from factory import at, naming
from nodelog import event

from pveforensics.history.cluster import lost_votes, membership, quorum
from pveforensics.history.guests import downtimes as guests
from pveforensics.history.guests import guest_changes
from pveforensics.history.nodes.node_life import find_boots
from pveforensics.history.nodes.node_periods import record_node_periods
from pveforensics.history.nodes.states import corosync_at, find_node_deaths, is_off_on_purpose, state_at, went_down
from pveforensics.index.timeline_index import index_timeline
from pveforensics.model import Cluster, Coverage, Member, Timeline

CLUSTER = Cluster(members=tuple(Member(name, number) for number, name in enumerate(("alpha", "beta", "gamma"), 1)))
BOOT = "kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP"
UNCLEAN = "systemd-journald: File /var/log/journal/aa/system.journal corrupted or uncleanly shut down, renaming and replacing."
STARTED = "corosync:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up"
TOKEN_LOST = "corosync:   [TOTEM ] A processor failed, forming new configuration."
NO_COROSYNC = "pmxcfs: [quorum] crit: quorum_initialize failed: 2"
EXPIRED = "watchdog-mux: client (PID 1900) watchdog expired - disable watchdog updates"
PANIC = "kernel: Kernel panic - not syncing: Fatal exception in interrupt"
GUEST_STARTED = "pve-ha-lrm: service status vm:140 started"
FENCED = "pve-ha-crm: fencing: acknowledged - got agent lock for node 'alpha'"


def view_of(**logs):
    """Return the view of logs that are given as `(first second, last second, (seconds, line), ...)`."""
    lines = sorted(
        (when, order, node, line) for node, log in logs.items() for order, (when, line) in enumerate(log[2:])
    )
    events = tuple(
        event(when, line.replace(":   ", ": "), seq, node) for seq, (when, _, node, line) in enumerate(lines)
    )
    coverage = tuple(Coverage(node, at(log[0]), at(log[1]), f"{node}/syslog") for node, log in logs.items())
    view = index_timeline(Timeline(events, coverage), naming(dict.fromkeys(logs, ())), CLUSTER)
    return view.with_boots(find_boots(view))


def joins(when):
    return (
        (when, f"corosync:   [TOTEM ] A new membership (1.{when:x}) was formed. Members joined: 1"),
        (when, "corosync:   [QUORUM] Members[3]: 1 2 3"),
    )


def vanishes(when):
    return (
        (when, f"corosync:   [TOTEM ] A new membership (2.{when:x}) was formed. Members left: 1"),
        (when, "corosync:   [TOTEM ] Failed to receive the leave message. failed: 1"),
        (when, "corosync:   [QUORUM] Members[2]: 2 3"),
    )


@pytest.mark.parametrize(
    ("second", "condition"), [(50, "unknown"), (100, "up"), (500, "up"), (550, "down"), (700, "up"), (950, "unknown")]
)
def test_own_log_shows_a_node_only_from_its_first_line_to_its_last(second, condition):
    view = view_of(alpha=(100, 900, (500, TOKEN_LOST), (600, BOOT), (601, UNCLEAN)))
    assert state_at(view, "alpha", at(second)).condition == condition


@pytest.mark.parametrize(
    ("second", "condition", "is_corosync_running"),
    [
        (50, "unknown", None),
        (200, "up", True),
        (495, "unknown", None),  # It may have died seconds before its peers noticed.
        (550, "absent", None),
        (650, "absent", None),  # After the fence, it may have booted and still be cut off.
        (850, "up", True),
        (990, "unknown", None),  # The peer's log ends too early to show a loss.
    ],
)
def test_peers_show_the_state_of_a_node_without_a_log(second, condition, is_corosync_running):
    view = view_of(beta=(0, 1000, *joins(100), *vanishes(500), (620, FENCED), *joins(800)))
    status = state_at(view, "alpha", at(second))
    assert status.condition == condition
    assert bool(status.evidence) == (condition != "unknown")
    assert corosync_at(view, "alpha", at(second)).is_running is is_corosync_running


def test_a_node_without_a_log_is_known_to_have_gone_down_only_if_it_was_fenced():
    loss = (0, 1000, *joins(100), *vanishes(500))
    assert went_down(view_of(beta=loss), "alpha", at(0)) is None
    assert went_down(view_of(beta=(*loss, (620, FENCED))), "alpha", at(0)).since == at(500)


def test_a_node_that_logs_while_its_peers_miss_it_is_up():
    view = view_of(alpha=(0, 1000, (498, TOKEN_LOST)), beta=(0, 1000, *joins(100), *vanishes(500)))
    assert state_at(view, "alpha", at(700)).is_alive
    assert corosync_at(view, "alpha", at(700)).is_running
    assert went_down(view, "alpha", at(0)) is None


def test_a_node_that_rejoins_after_the_end_of_its_log_is_up_again():
    own = (0, 500, (499, "systemd: Reached target reboot.target - System Reboot."))
    view = view_of(alpha=own, beta=(0, 1000, *joins(100), *vanishes(505), *joins(800)))
    assert state_at(view, "alpha", at(600)).is_planned
    assert state_at(view, "alpha", at(900)).condition == "up"


def test_went_down_looks_only_at_the_period_asked_for():
    view = view_of(alpha=(100, 900, (500, TOKEN_LOST), (600, BOOT), (601, UNCLEAN)))
    assert went_down(view, "alpha", at(400), at(550)).since == at(500)
    assert went_down(view, "alpha", at(100), at(499)) is None
    assert went_down(view, "alpha", at(501)) is None


@pytest.mark.parametrize(("second", "is_running"), [(100, None), (304, False), (402, True), (1100, None)])
def test_pmxcfs_shows_that_corosync_was_not_running(second, is_running):
    view = view_of(alpha=(0, 1000, (300, NO_COROSYNC), (396, NO_COROSYNC), (400, STARTED)))
    assert corosync_at(view, "alpha", at(second)).is_running is is_running


def downtimes(view):
    return [(down.subject, down.start, down.end) for down in guests.track(view) if down.state == "down"]


@pytest.mark.parametrize("fatal", [EXPIRED, PANIC, "kernel: softdog: Initiating system reboot"])
@pytest.mark.parametrize("peers", [{}, {"beta": (0, 540, *joins(100), *vanishes(450))}])
def test_guests_go_down_with_a_node_whose_log_ends_in_a_fatal_line(fatal, peers):
    view = view_of(alpha=(0, 505, (200, GUEST_STARTED), (500, fatal)), **peers)
    assert state_at(view, "alpha", at(530)).condition == "down"
    assert downtimes(view) == [("guest:vm:140", at(505), None)]


@pytest.mark.parametrize(("log_end", "peers"), [(900, {}), (505, {"beta": (0, 900, *joins(100))})])
def test_a_node_that_outlives_its_watchdog_keeps_its_guests(log_end, peers):
    view = view_of(alpha=(0, log_end, (200, GUEST_STARTED), (500, EXPIRED)), **peers)
    assert state_at(view, "alpha", at(600)).is_alive
    assert downtimes(view) == []


@pytest.mark.parametrize(
    ("own", "how"),
    [
        ((0, 900), "running"),
        ((0, 900, (490, GUEST_STARTED), (600, BOOT), (601, UNCLEAN)), "down"),
        ((0, 490), "unknown"),
        ((700, 900), "unknown"),
    ],
)
def test_a_peer_was_running_at_its_loss_only_if_its_log_covers_that_time(own, how):
    *loss, _ = vanishes(500)
    alone = ((500, "corosync:   [QUORUM] Members[1]: 2"), (500, "pmxcfs: [status] notice: node lost quorum"))
    view = view_of(alpha=own, beta=(0, 900, (100, "corosync:   [QUORUM] Members[2]: 1 2"), *loss, *alone))
    assert [lost.fields["how"] for lost in lost_votes.track(view)] == [how]


@pytest.mark.parametrize(
    ("own", "is_doubled"),
    [
        ((1090, 2000), False),  # The log begins after the time of the reset.
        ((1090, 2000, (1100, "pve-ha-lrm: status change startup => wait_for_agent_lock")), False),
        ((1300, 2000), False),
        ((0, 2000), True),
        ((900, 2000), True),
        ((1005, 2000, (1010, "pve-ha-lrm: status change active => lost_agent_lock")), True),
        ((1040, 2000, (1050, EXPIRED)), True),
    ],
)
def test_a_fenced_node_kept_its_guests_only_if_its_boot_is_older_than_the_reset(own, is_doubled):
    recovered = "pve-ha-crm: recover service 'vm:140' from fenced node 'alpha' to node 'beta'"
    peer = (0, 2000, *joins(100), *vanishes(1000), (1120, FENCED), (1120, recovered), (1130, GUEST_STARTED))
    assert bool(guest_changes.find_second_instances(view_of(alpha=own, beta=peer))) == is_doubled


def periods_of(view, node):
    periods = record_node_periods(view, (*quorum.track(view), *membership.track(view)))[node]
    return [(period.state, period.absent, period.start) for period in periods]


def test_a_node_has_no_quorum_from_its_boot_until_it_gains_it():
    gained = "corosync:   [QUORUM] This node is within the primary component and will provide service."
    view = view_of(alpha=(0, 900, (300, BOOT), (301, UNCLEAN), (320, STARTED), (700, gained)))
    assert periods_of(view, "alpha")[-3:] == [
        ("no_quorum", False, at(300)),
        ("no_quorum", False, at(320)),
        ("online", False, at(700)),
    ]


def test_a_node_without_a_log_is_recorded_as_online_when_it_rejoins_in_the_last_line():
    view = view_of(beta=(0, 500, *vanishes(100), *joins(500)))
    assert periods_of(view, "alpha")[-2:] == [("unknown", True, at(100)), ("online", False, at(500))]


def test_the_lines_of_the_next_boot_do_not_date_the_end_of_a_node():
    view = view_of(alpha=(140, 900, (140, BOOT), (150, STARTED)), beta=(0, 900, *vanishes(100), *joins(160)))
    assert [death.at.us for death in find_node_deaths(view)] == [at(100).us]


def test_a_failure_soon_after_a_planned_reboot_is_not_planned():
    left, _, members = vanishes(100)
    view = view_of(beta=(0, 900, left, members, *joins(200), *vanishes(300)))
    assert [is_off_on_purpose(view, "alpha", at(second)) for second in (150, 250, 300)] == [True, True, False]
