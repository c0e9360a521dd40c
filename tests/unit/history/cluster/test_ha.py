from hypothesis import given, settings
from hypothesis import strategies as st
from lives import WORDS, at, spans, view_of_logs, with_boots
from support.bundles.pve import case

from pveforensics.history.cluster import crm, ha_daemons
from pveforensics.history.guests import downtimes as guests

ACTIVE = [(30, "lrm:startup>wait_for_agent_lock"), (31, "armed"), (31, "lrm:wait_for_agent_lock>active")]


def tracked(logs, **more):
    view = with_boots(view_of_logs(logs, **more))
    return (*ha_daemons.track(view), *crm.track(view), *guests.track(view))


def test_states_of_the_lrm_follow_its_lines():
    found = tracked({"alpha": [*ACTIVE, (120, "lrm:active>lost_agent_lock"), (150, "lrm:lost_agent_lock>active")]})
    assert [s[:2] for s in spans(found, "ha:alpha", "active")] == [(31, 120), (150, None)]
    lost = spans(found, "ha:alpha", "lost_agent_lock")
    assert lost[0][:2] == (120, 150)
    assert lost[0][2]["regained"] == "yes"
    assert spans(found, "ha:alpha", "armed") == [(31, None, {"closed_by": ""})]


def test_a_lock_lost_at_the_end_of_the_log_is_not_regained():
    lost = spans(tracked({"alpha": [*ACTIVE, (120, "lrm:active>lost_agent_lock")]}), "ha:alpha", "lost_agent_lock")
    assert (lost[0][1], lost[0][2]["regained"], lost[0][2]["armed"]) == (None, "no", "yes")


def test_a_lock_lost_before_a_boot_is_not_regained_by_it():
    log = [
        (0, "kernel"),
        *ACTIVE,
        (120, "lrm:active>lost_agent_lock"),
        (170, "line"),
        (300, "kernel"),
        *[(w + 300, x) for w, x in ACTIVE],
    ]
    found = tracked({"alpha": log})
    assert spans(found, "ha:alpha", "lost_agent_lock")[0][:2] == (120, 170)
    assert [s[:2] for s in spans(found, "ha:alpha", "armed")] == [(31, 170), (331, None)]


def test_the_crm_watchdog_does_not_show_the_state_of_the_node_watchdog():
    found = tracked(
        {
            "alpha": [
                *ACTIVE,
                (120, "crm:master>lost_manager_lock"),
                (120, "crm_closed"),
                (125, "lrm:active>lost_agent_lock"),
            ]
        }
    )
    assert spans(found, "ha:alpha", "armed")[0][:2] == (31, None)


def test_an_idle_lrm_is_not_armed():
    found = tracked(
        {"alpha": [(30, "lrm:startup>wait_for_agent_lock"), (40, "crm:startup>wait_for_quorum"), (200, "line")]}
    )
    assert not spans(found, "ha:alpha", "armed")


def test_a_log_that_begins_with_an_active_lrm_was_armed_before():
    found = tracked({"alpha": [(10, "line"), (120, "lrm:active>lost_agent_lock"), (200, "line")]})
    assert spans(found, "ha:alpha", "armed")[0][:2] == (None, None)
    assert spans(found, "ha:alpha", "active")[0][:2] == (None, 120)


def test_a_planned_restart_of_the_lrm_is_not_a_lost_lock():
    found = tracked(
        {
            "alpha": [
                *ACTIVE,
                (120, "lrm_restart"),
                (125, "closed"),
                (126, "lrm_stop"),
                (140, "lrm:startup>wait_for_agent_lock"),
            ]
        }
    )
    assert not spans(found, "ha:alpha", "lost_agent_lock")
    assert spans(found, "ha:alpha", "armed")[0][:2] == (31, 125)


def test_armed_at_a_given_time():
    view = view_of_logs({"alpha": [*ACTIVE, (120, "closed"), (200, "line")]})
    assert [ha_daemons.watchdog_armed_at(view, "alpha", at(when)) for when in (0, 60, 150)] == [None, True, False]


def test_the_master_is_one_until_another_takes_over():
    found = tracked(
        {
            "alpha": [(20, "crm:wait_for_quorum>master"), (200, "crm:master>lost_manager_lock")],
            "beta": [(260, "crm:slave>master")],
        }
    )
    assert spans(found, "ha:master", "alpha")[0][:2] == (20, 200)
    assert spans(found, "ha:master", "beta")[0][:2] == (260, None)


FENCE = [
    (118, "node:alpha:online>unknown"),
    (168, "node:alpha:unknown>fence"),
    (229, "ack:alpha"),
    (229, "node:alpha:fence>unknown"),
]


def test_a_fence_is_claimed_from_unknown_to_acknowledged():
    claim = spans(tracked({"beta": FENCE}), "node:alpha", "fence_claimed")
    assert claim[0][:2] == (118, 229)
    fields = claim[0][2]
    assert (fields["acknowledged"], fields["master"], fields["seconds"], fields["planned"], fields["own_log"]) == (
        "yes",
        "beta",
        "111",
        "no",
        "no",
    )


def test_a_fence_that_is_pending_is_not_acknowledged():
    claim = spans(tracked({"beta": FENCE[:2]}), "node:alpha", "fence_claimed")
    assert (claim[0][1], claim[0][2]["acknowledged"]) == (None, "no")


def test_a_fence_pending_before_the_log_has_no_start():
    claim = spans(
        tracked({"beta": [(20, "crm:wait_for_quorum>master"), *[(w - 200, x) for w, x in FENCE[2:]]]}),
        "node:alpha",
        "fence_claimed",
    )
    assert claim[0][:2] == (None, 29)


def test_a_node_that_is_only_away_is_not_claimed():
    found = tracked({"beta": [(118, "node:alpha:online>unknown"), (150, "node:alpha:unknown>online")]})
    assert not spans(found, "node:alpha", "fence_claimed")


def test_fence_words_for_a_node_that_was_shut_down_are_planned():
    words = [(150, "node:alpha:online>unknown"), (210, "node:alpha:unknown>fence"), (210, "ack:alpha"), (300, "line")]
    own = {"alpha": [*ACTIVE, (120, "powering"), (125, "policy"), (130, "closed"), (131, "lrm_stop")]}
    assert spans(tracked({"beta": words, **own}), "node:alpha", "fence_claimed")[0][2]["planned"] == "yes"
    assert spans(tracked({"beta": words}), "node:alpha", "fence_claimed")[0][2]["planned"] == "yes"


def test_a_new_master_finds_the_lock_expired_and_that_is_not_planned():
    words = [
        (222, "crm:slave>master"),
        (222, "node:alpha:online>unknown"),
        (282, "node:alpha:unknown>fence"),
        (282, "ack:alpha"),
    ]
    assert spans(tracked({"beta": words}), "node:alpha", "fence_claimed")[0][2]["planned"] == "no"


def test_a_claim_knows_whether_the_nodes_own_log_reaches_to_it():
    claim = spans(
        tracked({"beta": FENCE, "alpha": [*ACTIVE, (118, "lrm:active>lost_agent_lock")]}), "node:alpha", "fence_claimed"
    )
    assert (claim[0][2]["own_log"], claim[0][2]["planned"]) == ("yes", "no")


def test_a_guest_is_down_from_fence_to_started():
    log = [
        (10, "service:vm:100:request_start>started", {"params": "node = alpha"}),
        (168, "service:vm:100:started>fence"),
        (229, "service:vm:100:fence>recovery"),
        (230, "service:vm:100:recovery>started", {"params": "node = beta"}),
    ]
    found = guests.track(view_of_logs({"beta": log}))
    assert spans(found, "guest:vm:100", "down") == [
        (
            168,
            230,
            {
                "node_before": "alpha",
                "node_after": "beta",
                "state": "recovery",
                "closed_by": "started",
                "planned": "no",
                "start_basis": "ha_state",
                "end_basis": "handed_to_lrm",
                "lag_s": "10",
                "presumed": "no",
                "frozen": "no",
                "recovered_to": "beta",
            },
        )
    ]


def test_a_frozen_or_intentionally_stopped_guest_is_not_down():
    log = [
        (10, "service:vm:100:started>freeze"),
        (60, "service:vm:100:freeze>started"),
        (90, "service:vm:100:started>request_stop"),
    ]
    assert not guests.track(view_of_logs({"beta": log}))


def test_a_guest_in_error_stays_down():
    found = guests.track(view_of_logs({"beta": [(10, "service:vm:100:started>error")]}))
    assert spans(found, "guest:vm:100", "down")[0][:2] == (10, None)


LRM_TRANSITIONS = {
    "startup": ("wait_for_agent_lock",),
    "wait_for_agent_lock": ("active", "maintenance"),
    "active": ("lost_agent_lock", "wait_for_agent_lock", "maintenance"),
    "lost_agent_lock": ("active", "wait_for_agent_lock", "maintenance"),
    "maintenance": ("active", "lost_agent_lock", "wait_for_agent_lock"),
}
"""States of the LRM and those that may follow (pve-ha-manager:src/PVE/HA/LRM.pm `work`). A line that breaks it shows lost lines."""

CRM_TRANSITIONS = {
    "startup": ("wait_for_quorum",),
    "wait_for_quorum": ("slave", "master"),
    "slave": ("master", "wait_for_quorum"),
    "master": ("lost_manager_lock", "slave", "wait_for_quorum"),
    "lost_manager_lock": ("wait_for_quorum", "slave", "master"),
}
"""States of the CRM and those that may follow (pve-ha-manager:src/PVE/HA/CRM.pm `work`)."""

CHANGES = [f"lrm:{a}>{b}" for a, after in LRM_TRANSITIONS.items() for b in after] + [
    f"crm:{a}>{b}" for a, after in CRM_TRANSITIONS.items() for b in after
]
MORE = [
    *CHANGES,
    *sorted(WORDS),
    "ack:alpha",
    "node:alpha:online>unknown",
    "node:alpha:unknown>fence",
    "service:vm:1:fence>recovery",
]


@settings(max_examples=150)
@given(
    st.dictionaries(
        st.sampled_from(["alpha", "beta"]),
        st.lists(st.tuples(st.integers(0, 900), st.sampled_from(MORE)), max_size=20),
        max_size=2,
    )
)
def test_any_lines_give_intervals_that_do_not_end_before_they_start(logs):
    for span in tracked(logs):
        assert span.start is None or span.end is None or span.start.us <= span.end.us


def test_repeated_moves_end_with_the_last_one():
    move = "service 'vm:101': state changed from 'started' to 'migrate'  (node = alpha, target = beta)"
    log = "".join(f"Mar 14 01:1{minute}:00 alpha pve-ha-crm[2061]: {move}\n" for minute in range(6))
    (moved,) = [each for each in case({"alpha/var/log/syslog": log}).findings if each.rule == "moved-back-and-forth"]
    assert moved.end.seconds_since(moved.start) == 300
