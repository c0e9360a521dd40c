"""Guest downtime: its start and end, the node where the guest came back, and whether it was planned."""

import pytest
from factory import HOUR
from hypothesis import given, settings
from hypothesis import strategies as st
from support.histories import history_of
from support.variations import rounds

from pveforensics.history.guests import downtimes as guests
from pveforensics.index.timeline_index import index_timeline
from pveforensics.model import Boot, Event, Evidence, Snapshot, Timeline
from pveforensics.sources.readings import NodeNames
from pveforensics.timebase import SECOND, Instant

NODES = ("alpha", "beta")


def at(seconds):
    return Instant(HOUR + round(seconds * SECOND))


def tracked(state, *events, deaths=(), stops=(), snapshots=()):
    """Return the intervals of one state for rows of (seconds, node, kind, fields)."""
    made = [
        Event(
            kind,
            node,
            at(when),
            fields,
            (Evidence(f"{node}/syslog", place, node, kind),),
            seq=place,
            program=fields.get("by", ""),
        )
        for place, (when, node, kind, fields) in enumerate(sorted(events, key=lambda row: row[0]))
    ]
    ends = [*((*end, "unclean") for end in deaths), *((*end, "clean") for end in stops)]
    boots = [
        Boot(
            node,
            None,
            at(when),
            manner,
            next_start=at(when + 60),
            evidence=(Evidence(f"{node}/syslog", 999, node, "last line"),),
        )
        for when, node, manner in ends
    ]
    view = index_timeline(
        Timeline(tuple(made), snapshots=tuple(snapshots)), NodeNames(NODES, frozenset(NODES), {}, {}, {}), None, boots
    )
    return [interval for interval in guests.track(view) if interval.state == state]


def down(*events, **more):
    short = lambda moment: None if moment is None else (moment.us - HOUR) / SECOND  # noqa: E731
    return [
        (i.subject, short(i.start), short(i.end), i.fields["planned"], i.fields["node_after"])
        for i in tracked("down", *events, **more)
    ]


def task(kind, number, *, status=None):
    upid = f"UPID:alpha:00000001:00000000:00000000:{kind}:{number}:root@pam:"
    return {"upid": upid, "pid": "00000001", "type": kind, "tid": number, **({"status": status} if status else {})}


def test_a_manual_stop_and_start_of_a_guest_is_planned_downtime():
    assert down(
        (10, "alpha", "task.start", task("qmshutdown", "101")),
        (20, "alpha", "guest.cleanup", {"what": "Starting", "vmid": "101"}),
        (21, "alpha", "task.end", task("qmshutdown", "101", status="OK")),
        (90, "alpha", "task.end", task("qmstart", "101", status="OK")),
    ) == [("guest:vm:101", 20, 90, "yes", "alpha")]


def test_a_process_that_ends_without_an_order_is_not_called_planned():
    assert down((20, "alpha", "guest.cleanup", {"what": "Starting", "vmid": "101"})) == [
        ("guest:vm:101", 20, None, "", "")
    ]


def test_a_guest_goes_down_with_its_node_and_comes_back_where_it_is_started():
    assert down(
        (10, "alpha", "task.end", task("vzstart", "200", status="OK")),
        (300, "beta", "task.end", task("vzstart", "200", status="OK")),
        deaths=[(100, "alpha")],
    ) == [("guest:ct:200", 100, 300, "no", "beta")]


def test_a_guest_that_starts_with_its_node_was_off_as_long_as_the_node():
    by_hand, with_node = (
        ("task.end", task("qmstart", "101", status="OK")),
        ("task.end", {**task("qmstart", "102", status="OK"), "by": "pve-guests"}),
    )
    came_back = down((200, "alpha", *by_hand), (201, "alpha", *with_node), deaths=[(100, "alpha")])
    assert came_back == [("guest:vm:102", 100, 201, "no", "alpha")]
    assert down((9000, "alpha", *with_node), deaths=[(100, "alpha")]) == []


def test_a_failed_start_does_not_end_the_time_down():
    assert down(
        (20, "alpha", "task.end", task("qmstop", "101", status="OK")),
        (40, "alpha", "task.end", task("qmstart", "101", status="start failed: QEMU exited with code 1")),
    ) == [("guest:vm:101", 20, None, "yes", "")]


def test_a_guest_that_moves_away_is_not_down():
    assert not down(
        (5, "alpha", "task.end", task("qmstart", "101", status="OK")),
        (10, "alpha", "task.start", task("qmigrate", "101")),
        (40, "alpha", "guest.cleanup", {"what": "Starting", "vmid": "101"}),
        (41, "alpha", "task.end", task("qmigrate", "101", status="OK")),
        deaths=[(100, "alpha")],
    )


def test_a_backup_in_mode_stop_is_planned():
    assert down(
        (5, "alpha", "backup.guest_start", {"vmid": "101", "gtype": "qemu"}),
        (40, "alpha", "guest.cleanup", {"what": "Starting", "vmid": "101"}),
        (60, "alpha", "task.vm_started", {"vmid": "101"}),
    ) == [("guest:vm:101", 40, 60, "yes", "alpha")]


def test_a_fence_after_a_node_shutdown_leaves_the_downtime_planned():
    fenced = (
        200,
        "beta",
        "crm_service_state_changed",
        {"sid": "vm:101", "from": "started", "to": "fence", "params": ""},
    )
    placed = (5, "beta", "ha_service_added", {"sid": "vm:101", "node": "alpha"})
    planned = [
        row[3]
        for ends in ({"stops": [(120, "alpha")]}, {"deaths": [(120, "alpha")]})
        for row in down(placed, fenced, **ends)
    ]
    assert planned == ["yes", "no"]


def test_ha_says_fence_late_and_started_early():
    state = lambda was, to, **more: {"sid": "vm:105", "from": was, "to": to, **more}  # noqa: E731
    assert down(
        (10, "alpha", "ha_service_started", {"sid": "vm:105", "state": "started"}),
        (170, "beta", "crm_service_state_changed", state("started", "fence")),
        (230, "beta", "crm_service_state_changed", state("fence", "recovery")),
        (230, "beta", "ha_service_recovered", {"sid": "vm:105", "from": "alpha", "to": "beta"}),
        (231, "beta", "crm_service_state_changed", state("recovery", "started", params="node = beta")),
        (245, "beta", "ha_service_started", {"sid": "vm:105", "state": "started"}),
        deaths=[(110, "alpha")],
    ) == [("guest:vm:105", 110, 245, "no", "beta")]


def test_a_guest_that_ha_could_not_recover_has_unplanned_downtime_until_it_runs():
    state = lambda was, to, **more: {"sid": "ct:107", "from": was, "to": to, **more}  # noqa: E731
    shut_down_with_its_node = (100, "alpha", "task.end", task("vzshutdown", "107", status="OK"))
    assert down(
        shut_down_with_its_node,
        (160, "beta", "crm_service_state_changed", state("started", "fence")),
        (161, "beta", "ha_service_recovered", {"sid": "ct:107", "from": "alpha", "to": "beta"}),
        (162, "beta", "crm_service_state_changed", state("recovery", "started", params="node = beta")),
        (170, "beta", "ha_service_start_failed", {"sid": "ct:107"}),
        (900, "alpha", "task.end", task("vzstart", "107", status="OK")),
        stops=[(110, "alpha")],
    ) == [("guest:ct:107", 100, 900, "no", "alpha")]


def test_a_guest_has_the_name_of_its_configuration():
    dump = Snapshot("guest_config", "alpha", None, {"type": "vm", "vmid": "101", "name": "mail"})
    ended = Event("guest.cleanup", "alpha", at(1), {"what": "Starting", "vmid": "101"})
    history = history_of(Timeline((ended,), snapshots=(dump,)), NodeNames(NODES, frozenset(NODES), {}, {}, {}))
    assert [i.fields["name"] for i in history.intervals if i.state == "down"] == ["mail"]


def ha_state(when, was, to, node=""):
    fields = {"sid": "vm:105", "from": was, "to": to, "params": f"node = {node}" if node else ""}
    return when, "beta", "crm_service_state_changed", fields


def finished(when, node, kind, status="OK"):
    return when, node, "task.end", task(kind, "105", status=status)


STARTED = finished(10, "alpha", "qmstart")
ALPHA_DIES = [(100, "alpha")]
RECOVERED = (
    STARTED,
    ha_state(170, "started", "fence"),
    ha_state(230, "fence", "recovery"),
    (230, "beta", "ha_service_recovered", {"sid": "vm:105", "from": "alpha", "to": "beta"}),
    ha_state(231, "recovery", "started", "beta"),
)
RESTARTED = (*RECOVERED, finished(245, "beta", "qmstart"))
MIGRATION = (400, "beta", "task.start", task("qmigrate", "105"))
INCOMING = finished(402, "alpha", "qmstart")


def cleanup(when, node):
    return when, node, "guest.cleanup", {"what": "Starting", "vmid": "105"}


@pytest.mark.parametrize("state", ["freeze", "request_stop", "stopped", "ignored"])
def test_ha_bookkeeping_does_not_end_a_downtime(state):
    events = (STARTED, ha_state(300, "started", state))
    (found,) = tracked("down", *events, deaths=ALPHA_DIES)
    assert (found.end, found.fields["closed_by"], found.fields["end_basis"]) == (None, state, "")
    assert not tracked("running", *events, deaths=ALPHA_DIES)


def test_only_a_logged_start_ends_a_downtime_after_a_freeze():
    events = (STARTED, ha_state(300, "started", "freeze"), ha_state(320, "freeze", "started"))
    assert down(*events, deaths=ALPHA_DIES) == [("guest:vm:105", 100, None, "no", "")]
    started = finished(330, "alpha", "qmstart")
    assert down(*events, started, deaths=ALPHA_DIES) == [("guest:vm:105", 100, 330, "no", "alpha")]


@pytest.mark.parametrize(
    ("events", "deaths", "bases", "first", "last"),
    [
        (RESTARTED, ALPHA_DIES, ("node_end", "start_logged"), "last line", "task.end"),
        (RECOVERED, ALPHA_DIES, ("node_end", "handed_to_lrm"), "last line", "crm_service_state_changed"),
        (RESTARTED, (), ("ha_state", "start_logged"), "crm_service_state_changed", "task.end"),
        ((cleanup(5, "alpha"), STARTED), (), ("logged", "start_logged"), "guest.cleanup", "task.end"),
    ],
)
def test_the_evidence_shows_both_ends_of_a_downtime(events, deaths, bases, first, last):
    (found,) = tracked("down", *events, deaths=deaths)
    assert (found.fields["start_basis"], found.fields["end_basis"]) == bases
    assert (found.evidence[0].text, found.evidence[-1].text) == (first, last)


@pytest.mark.parametrize(
    ("kind", "fields"),
    [
        ("service.oom_killed", {"unit": "105.scope"}),
        ("host.oom_detail", {"memcg": "/qemu.slice/105.scope", "task": "kvm"}),
        ("oom_kill", {"comm": "kvm", "pid": "4711"}),
        ("process.segfault", {"process": "kvm", "pid": "4711"}),
        ("process.trap", {"process": "CPU 0/KVM", "pid": "4720"}),
    ],
)
def test_a_killed_or_crashed_vm_is_down_unplanned_even_during_a_backup(kind, fields):
    assert down(
        (10, "alpha", "task.vm_started", {"vmid": "105", "pid": "4711"}),
        (20, "alpha", "backup.guest_start", {"vmid": "105"}),
        (50, "alpha", kind, fields),
        cleanup(52, "alpha"),
        finished(70, "alpha", "qmstop"),
    ) == [("guest:vm:105", 50, None, "no", "")]


def test_the_kill_of_a_helper_process_does_not_end_a_vm():
    helper = (50, "alpha", "host.oom_detail", {"memcg": "/qemu.slice/105.scope", "task": "swtpm"})
    assert not down(STARTED, helper, (50, "alpha", "service.oom_killed", {"unit": "105.scope"}))


@pytest.mark.parametrize(
    ("later", "expected"),
    [
        ((), [("beta", 245)]),
        ((MIGRATION, INCOMING, cleanup(420, "beta"), finished(421, "beta", "qmigrate")), [("alpha", 402)]),
        ((MIGRATION, INCOMING), [("", 245)]),
        ((MIGRATION, cleanup(420, "beta"), finished(421, "beta", "qmigrate")), [("", 245)]),
        (
            (
                MIGRATION,
                INCOMING,
                finished(410, "alpha", "qmstop"),
                finished(411, "beta", "qmigrate", "migration aborted"),
            ),
            [("beta", 245)],
        ),
        ((ha_state(400, "started", "migrate", "beta"), ha_state(430, "migrate", "started", "alpha")), [("alpha", 430)]),
        ((ha_state(400, "started", "migrate", "beta"), ha_state(430, "migrate", "started", "beta")), [("beta", 245)]),
        ((ha_state(400, "started", "request_stop"),), []),
        ((finished(400, "beta", "qmshutdown"),), []),
    ],
)
def test_a_recovered_guest_is_running_where_it_was_last_seen(later, expected):
    running = tracked("running", *RESTARTED, *later, deaths=ALPHA_DIES)
    assert [(each.fields["node"], each.start) for each in running] == [(node, at(when)) for node, when in expected]


def test_a_guest_that_ha_could_not_stop_is_not_down():
    assert not down(STARTED, ha_state(50, "request_stop", "error"), ha_state(90, "error", "stopped"))


def test_a_guest_is_not_running_after_its_node_was_shut_down():
    assert not tracked("running", *RESTARTED, deaths=ALPHA_DIES, stops=[(500, "beta")])


FIELDS = st.fixed_dictionaries(
    {},
    optional={
        "sid": st.sampled_from(["vm:100", "ct:200", "", "x"]),
        "vmid": st.sampled_from(["100", "200", "7", ""]),
        "tid": st.sampled_from(["100", "200", ""]),
        "type": st.sampled_from(["qmstart", "qmstop", "vzstart", "vzshutdown", "qmigrate", "vzdump"]),
        "status": st.sampled_from(["OK", "job errors", ""]),
        "what": st.sampled_from(["Starting", "Finished"]),
        "state": st.sampled_from(["started", "stopped"]),
        "from": st.sampled_from(["started", "fence", "error", "alpha"]),
        "to": st.sampled_from(["fence", "recovery", "started", "stopped", "freeze", "beta"]),
        "params": st.sampled_from(["node = beta", "", "target = x"]),
    },
)
KINDS = [
    "crm_service_state_changed",
    "ha_service_recovered",
    "ha_service_added",
    "ha_service_started",
    "ha_service_stop",
    "task.start",
    "task.end",
    "task.vm_started",
    "guest.cleanup",
    "backup.guest_start",
    "ha_service_migrate",
]


@settings(max_examples=rounds(150))
@given(
    st.lists(st.tuples(st.integers(0, 5000), st.sampled_from(NODES), st.sampled_from(KINDS), FIELDS), max_size=25),
    st.lists(st.tuples(st.integers(0, 5000), st.sampled_from(NODES)), max_size=3),
)
def test_no_guest_comes_back_before_it_goes_down_and_none_is_down_twice_at_once(events, deaths):
    spans = down(*events, deaths=deaths)
    assert all(start is None or end is None or start <= end for _, start, end, _, _ in spans)
    downs = tracked("down", *events, deaths=deaths)
    assert all((each.end is not None) == (each.fields["closed_by"] == "started") for each in downs)
    still_down = [each.subject for each in downs if not each.fields["closed_by"]]
    running = [each.subject for each in tracked("running", *events, deaths=deaths)]
    assert len({*still_down, *running}) == len(still_down) + len(running)


def _recovery_after_loss_at(lost):
    """Return the CRM's lines for VM 100, which it sets to `fence` at 1000 s and recovers from alpha to beta."""
    state = "crm_service_state_changed"
    return (
        (lost, "beta", "crm_node_state_changed", {"node": "alpha", "from": "online", "to": "unknown"}),
        (1000, "beta", state, {"sid": "vm:100", "from": "started", "to": "fence"}),
        (1070, "beta", "ha_service_recovered", {"sid": "vm:100", "from": "alpha", "to": "beta"}),
        (1070, "beta", state, {"sid": "vm:100", "from": "recovery", "to": "started", "params": "node = beta"}),
    )


@pytest.mark.parametrize(("lost", "since"), [(950, 950), (10, 1000)])
def test_a_recovered_guest_is_down_since_the_crm_lost_its_node(lost, since):
    assert down(*_recovery_after_loss_at(lost)) == [("guest:vm:100", since, 1070, "no", "beta")]


@pytest.mark.parametrize(
    ("node", "listed_at", "basis"),
    [
        ("beta", None, "listed"),
        ("beta", at(2000), "listed"),
        ("beta", at(5), "handed_to_lrm"),
        ("alpha", None, "handed_to_lrm"),
    ],
)
def test_a_guest_list_from_after_the_recovery_confirms_that_the_guest_runs(node, listed_at, basis):
    rows = ({"vmid": "100", "guest": "web", "status": "running"},)
    listing = Snapshot("qm_list", node, listed_at, {}, rows, (Evidence("qm-list.txt", 1, node, "VMID"),))
    (run,) = tracked("running", *_recovery_after_loss_at(950), snapshots=[listing])
    assert run.fields == {"node": "beta", "basis": basis}


def test_a_vmid_below_100_is_tracked():
    start = (200, "alpha", "task.end", {**task("qmstart", "12", status="OK"), "by": "pve-guests"})
    assert down(start, deaths=[(100, "alpha")]) == [("guest:vm:12", 100, 200, "no", "alpha")]


def test_a_replication_run_shows_that_a_guest_was_running_before_and_after_a_crash():
    seen = ("alpha", "replication.run_guest", {"gtype": "CT", "vmid": "200", "running": "4711"})
    assert down((50, *seen), (900, *seen), deaths=[(100, "alpha")]) == [("guest:ct:200", 100, 900, "no", "alpha")]
    assert down((50, *seen), deaths=[(9000, "alpha")]) == []


def service_state(seconds, was, to, node=""):
    params = f"(node = {node})" if node else ""
    return (seconds, "beta", "crm_service_state_changed", {"sid": "vm:101", "from": was, "to": to, "params": params})


def lrm_start(seconds, node):
    return (seconds, node, "ha_service_started", {"sid": "vm:101", "state": "started"})


def test_a_second_fence_is_not_dated_by_the_first_reset():
    found = down(
        lrm_start(10, "alpha"),
        lrm_start(200, "beta"),
        service_state(210, "started", "migrate", "beta"),
        service_state(230, "migrate", "started", "alpha"),
        service_state(400, "started", "fence"),
        lrm_start(480, "beta"),
        deaths=[(100, "alpha")],
    )
    assert [(start, end) for _, start, end, *_ in found] == [(100, 200), (400, 480)]


def test_a_guest_goes_down_with_the_node_to_which_ha_migrated_it():
    moves = (service_state(10, "started", "migrate", "beta"), service_state(30, "migrate", "started", "alpha"))
    assert down(*moves, deaths=[(100, "alpha")]) == [("guest:vm:101", 100, None, "no", "")]
    assert not down(*moves, deaths=[(100, "beta")])


@pytest.mark.parametrize(
    ("status", "stays"),
    [
        ("OK", [("alpha", None, at(40), ""), ("beta", at(40), None, "migration")]),
        ("migration aborted", [("alpha", None, None, "")]),
    ],
)
def test_a_guest_changes_its_node_only_when_the_migration_succeeds(status, stays):
    found = tracked(
        "hosted",
        (10, "alpha", "task.start", task("qmigrate", "101")),
        (15, "beta", "task.end", task("qmstart", "101", status="OK")),
        (40, "alpha", "task.end", task("qmigrate", "101", status=status)),
    )
    assert [(stay.fields["node"], stay.start, stay.end, stay.fields["arrived_by"]) for stay in found] == stays


def test_the_source_of_a_migration_was_the_target_of_the_one_before():
    found = tracked(
        "hosted",
        (10, "alpha", "task.start", task("qmigrate", "101")),
        (40, "alpha", "task.end", task("qmigrate", "101", status="OK")),
        (500, "beta", "task.start", task("qmigrate", "101")),
        (540, "beta", "task.end", task("qmigrate", "101", status="OK")),
    )
    stays = [(stay.fields["node"], stay.start, stay.end) for stay in found]
    assert stays == [("alpha", None, at(40)), ("beta", at(40), at(540))]


def test_a_guest_that_ha_starts_after_the_boot_went_down_with_its_node():
    assert down(lrm_start(200, "alpha"), deaths=[(100, "alpha")]) == [("guest:vm:101", 100, 200, "no", "alpha")]
    requested = service_state(190, "stopped", "started", "alpha")
    assert not down(requested, lrm_start(200, "alpha"), deaths=[(100, "alpha")])


@pytest.mark.parametrize(("status", "has_ended"), [("OK", True), ("start failed", False)])
def test_a_start_in_a_task_list_ends_a_downtime_if_the_system_log_lacks_it(status, has_ended):
    recorded_s = 1_790_000_000
    row = task("qmstart", "101", status=status) | {
        "node": "beta",
        "starttime": f"{recorded_s - 2:08X}",
        "end": f"{recorded_s:08X}",
        "line": "1",
        "text": "task",
    }
    tasks = Snapshot("task_list", "beta", None, {}, (row,), (Evidence("beta/tasks/index", 1, "beta", "task"),))
    started = (10, "alpha", "task.end", task("qmstart", "101", status="OK"))
    (downtime,) = tracked("down", started, deaths=[(100, "alpha")], snapshots=[tasks])
    assert (downtime.end and downtime.end.us // SECOND) == (recorded_s if has_ended else None)


@pytest.mark.parametrize(("failed_node", "is_down"), [("alpha", False), ("beta", True)])
def test_a_guest_that_was_moved_while_ha_was_disarmed_depends_on_its_new_node(failed_node, is_down):
    started = lrm_start(10, "alpha")
    moved = (50, "alpha", "ha_service_location_updated", {"sid": "vm:101", "from": "alpha", "node": "beta"})
    assert bool(down(started, moved, deaths=[(100, failed_node)])) is is_down


def migration_attempt(when):
    return [
        (when, "alpha", "task.start", task("qmigrate", "101")),
        (when + 5, "beta", "task.end", task("qmstart", "101", status="OK")),
    ]


def test_a_guest_goes_down_with_the_source_of_its_unfinished_migration():
    started = (10, "alpha", "task.end", task("qmstart", "101", status="OK"))
    assert down(started, *migration_attempt(80), deaths=[(100, "alpha")]) == [("guest:vm:101", 100, None, "no", "")]


def test_repeated_migrations_that_fail_do_not_stop_the_guest():
    events = [(10, "alpha", "task.end", task("qmstart", "101", status="OK"))]
    for when in (100, 200):
        events += migration_attempt(when)
        events.append((when + 20, "beta", "task.start", task("qmstop", "101")))
        events.append((when + 21, "beta", "task.end", task("qmstop", "101", status="OK")))
    assert down(*events) == []
