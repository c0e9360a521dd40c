"""Cause and consequence: what is linked, what never is, and what an incident says."""

import random

from hypothesis import given, settings
from hypothesis import strategies as st
from support.variations import rounds

from pveforensics.incidents import linking as ordering
from pveforensics.incidents.impact.guest_outages import add_guest_outages
from pveforensics.model import (
    Case,
    Cause,
    Cluster,
    Criticality,
    Evidence,
    Finding,
    History,
    Interval,
    Member,
    Options,
    RuledOut,
)
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.traits import shipped_traits
from pveforensics.timebase import SECOND, Instant

PATHS = load_pack().consequences
NOTHING_HAPPENED = History(Cluster())
RANKS = {
    "planned_shutdown": "info",
    "evidence_gap": "info",
    "network_failure": "high",
    "quorum_loss": "catastrophic",
    "fencing": "catastrophic",
}


def order_incidents(findings, history):
    incidents = ordering.order_incidents(findings, history, PATHS)
    case = Case(
        version="",
        rules_sha256="",
        options=Options(),
        bundles=(),
        history=history,
        nodes=(),
        findings=tuple(findings),
        incidents=incidents,
    )
    return add_guest_outages(case).incidents


def at(second, error_s=0.5):
    return Instant(1_773_453_600 * SECOND + second * SECOND, round(error_s * SECOND))


def finding(class_, start, end=None, nodes=("alpha",), rule="", **more):
    error_s = more.pop("error_s", 0.5)
    criticality = Criticality(more.pop("criticality", RANKS.get(class_, "high")))
    first = None if start is None else at(start, error_s)
    last = None if end is None else at(end)
    title = f"{class_} on {' '.join(nodes)}"
    more["traits"] = shipped_traits(rule or "")
    return Finding(
        rule or f"rule-{class_}", class_, criticality, 0.9, title, "", tuple(nodes), start=first, end=last, **more
    )


CUT = finding("network_failure", 100, 220)
LOST = finding("quorum_loss", 108, 220)
FENCED = finding("fencing", 165, 230)


def test_a_chain_from_the_network_to_the_fence():
    (incident,) = order_incidents([FENCED, LOST, CUT], NOTHING_HAPPENED)
    assert incident.root == CUT.id
    assert incident.findings == (CUT.id, LOST.id, FENCED.id)
    assert {(link.cause, link.effect) for link in incident.links} == {(CUT.id, LOST.id), (LOST.id, FENCED.id)}
    assert all(link.why for link in incident.links)
    assert incident.title == "network_failure on alpha. Consequence: fencing on alpha"
    assert (incident.start, incident.end) == (CUT.start, FENCED.end)


def test_undated_output_of_blocked_storage_explains_only_a_hang_that_lasts():
    status = finding("storage_failure", None, rule="pool-suspended", criticality="catastrophic")
    over = finding("service_failure", 100, 160, rule="guest-not-answering")
    lasting = finding("service_failure", 9000, rule="guest-not-answering")
    incidents = order_incidents([status, over, lasting], NOTHING_HAPPENED)
    assert [incident.findings for incident in incidents] == [(over.id,), (status.id, lasting.id)]


def test_an_effect_is_never_linked_to_something_that_begins_later():
    late = finding("network_failure", 170, 300)
    (one, two) = order_incidents([late, LOST], NOTHING_HAPPENED)
    assert not one.links
    assert not two.links


def test_within_the_doubt_of_two_clocks_the_order_is_not_claimed():
    cut = finding("network_failure", 110, 220, nodes=("beta",), error_s=3.0)
    (incident,) = order_incidents([cut, LOST], NOTHING_HAPPENED)
    assert (
        "the two cannot be ordered: they began 2.0 s apart, and the clocks are accurate to 3.5 s"
        in incident.links[0].why
    )


def test_a_dropout_leads_to_its_fencing_and_not_the_reverse():
    dropout = finding("node_lost", 100, rule="vanished")
    fenced = finding("fencing", 100, 800, rule="fenced-by-peers-word")
    (incident,) = order_incidents([fenced, dropout], NOTHING_HAPPENED)
    assert [(link.cause, link.effect) for link in incident.links] == [(dropout.id, fenced.id)]


def test_a_forced_quorum_belongs_to_the_loss_that_it_ended():
    lost = finding("quorum_loss", 108, 1700, rule="lost-quorum")
    forced = finding("quorum_loss", 1700, rule="quorum-forced-beside-others")
    (incident,) = order_incidents([CUT, lost, forced], NOTHING_HAPPENED)
    assert incident.findings == (CUT.id, lost.id, forced.id)


def test_a_fault_that_ended_long_before_is_not_a_cause():
    early = finding("network_failure", 0, 20)
    assert len(order_incidents([early, finding("quorum_loss", 1000, 1100)], NOTHING_HAPPENED)) == 2


def test_a_cause_on_another_node_leads_to_no_fence_here():
    cut = finding("network_failure", 100, 220, nodes=("beta",))
    assert not any(
        incident.links for incident in order_incidents([cut, finding("fencing", 400, 410)], NOTHING_HAPPENED)
    )


def test_a_pause_of_corosync_explains_no_loss_after_it():
    paused = finding("service_failure", 100, 110, nodes=("beta",), rule="corosync-paused")
    during, after = finding("network_failure", 102, 112), finding("network_failure", 126, 129)
    (incident,) = order_incidents([paused, during], NOTHING_HAPPENED)
    assert [(link.cause, link.effect) for link in incident.links] == [(paused.id, during.id)]
    assert not any(incident.links for incident in order_incidents([paused, after], NOTHING_HAPPENED))


def test_a_planned_shutdown_explains_the_quorum_that_it_cost():
    stop = finding("planned_shutdown", 100, 400, nodes=("beta",))
    (incident,) = order_incidents([stop, LOST], NOTHING_HAPPENED)
    assert incident.root == stop.id
    assert incident.title == "planned_shutdown on beta. Consequence: quorum_loss on alpha"


def test_a_planned_shutdown_alone_is_not_an_incident():
    assert order_incidents([finding("planned_shutdown", 100, 400)], NOTHING_HAPPENED) == ()


def test_an_informational_finding_is_attached_where_it_overlaps():
    gap = finding("evidence_gap", 150, 160)
    other = finding("evidence_gap", 150, 160, nodes=("gamma",))
    never = finding("evidence_gap", None)
    (incident,) = order_incidents([CUT, LOST, gap, other, never], NOTHING_HAPPENED)
    assert incident.findings == (CUT.id, LOST.id, gap.id)


def test_only_corosync_takes_quorum_with_it():
    for rule, linked in (("corosync-crashed", True), ("pveproxy-hung", False)):
        crash = finding("service_failure", 100, 200, rule=rule)
        assert any(incident.links for incident in order_incidents([crash, LOST], NOTHING_HAPPENED)) == linked


def test_one_thing_that_happened_to_all_nodes_is_one_incident():
    losses = [
        finding("quorum_loss", 100 + place, 300, nodes=(node,)) for place, node in enumerate(("alpha", "beta", "gamma"))
    ]
    (incident,) = order_incidents(losses, NOTHING_HAPPENED)
    assert len(incident.findings) == 3
    assert not incident.links
    assert incident.root == losses[0].id


def test_incidents_are_in_chronological_order():
    later = finding("storage_failure", 9000, 9100)
    undated = finding("misconfiguration", None)
    told = order_incidents([later, undated, CUT], NOTHING_HAPPENED)
    assert [incident.root for incident in told] == [CUT.id, later.id, undated.id]
    assert told[-1].start is None


def guest(sid, start, end, **fields):
    edges = [None if edge is None else at(edge) for edge in (start, end)]
    return Interval(f"guest:{sid}", "down", edges[0], edges[1], fields)


def test_guests_that_were_down_are_reported():
    history = History(
        Cluster(),
        (
            guest("vm:100", 200, 320, node_before="alpha", node_after="beta", planned="no", name="db"),
            guest("ct:101", 240, None),
            guest("vm:102", 10, 20),
            guest("vm:103", 90_000, 90_010),
            guest("vm:104", 20, 900),
            guest("vm:105", 200, 300, node_before="delta"),
            guest("ct:106", None, 210),
        ),
    )
    (incident,) = order_incidents([CUT, LOST, FENCED], history)
    assert [(each.guest, each.name, each.node_before, each.node_after, each.planned) for each in incident.guests] == [
        ("ct:101", "", "", "", None),
        ("ct:106", "", "", "", None),
        ("vm:100", "db", "alpha", "beta", False),
    ]
    assert incident.guests[0].down_to is None


CLASSES = sorted(
    {name for leads in PATHS for name in (*leads.causes, *leads.effects)} | {"evidence_gap", "misconfiguration"}
)
SOME = st.builds(
    lambda class_, start, length, nodes, error: finding(
        class_, start, None if start is None or length is None else start + length, tuple(sorted(nodes)), error_s=error
    ),
    st.sampled_from(CLASSES),
    st.one_of(st.none(), st.integers(0, 400)),
    st.one_of(st.none(), st.integers(0, 200)),
    st.sets(st.sampled_from(["alpha", "beta", "gamma"]), min_size=1, max_size=2),
    st.sampled_from([0.0, 0.5, 5.0]),
)


@settings(max_examples=rounds(150))
@given(st.lists(SOME, max_size=12, unique_by=lambda each: each.id))
def test_no_effect_before_its_cause_and_no_circle(findings):
    by_id = {each.id: each for each in findings}
    incidents = order_incidents(findings, NOTHING_HAPPENED)
    for incident in incidents:
        places = {name: place for place, name in enumerate(incident.findings)}
        assert incident.root in places
        assert incident.root not in {link.effect for link in incident.links}
        for link in incident.links:
            cause, effect = by_id[link.cause], by_id[link.effect]
            # a task that is under way fails by what begins before its end
            fails = effect.end if effect.class_ == "task_failure" and effect.end is not None else effect.start
            assert cause.start.us - fails.us <= cause.start.error_us + effect.start.error_us
            assert places[link.cause] < places[link.effect]
        assert incident.findings[0] == incident.root
    told = [name for incident in incidents for name in incident.findings]
    assert len(told) == len(set(told))
    assert {each.id for each in findings if each.criticality is not Criticality.INFO} <= set(told)


@settings(max_examples=60)
@given(st.lists(SOME, max_size=8, unique_by=lambda each: each.id), st.randoms())
def test_order_of_findings_and_unrelated_ones_change_nothing(findings, chance):
    before = order_incidents(findings, NOTHING_HAPPENED)
    unrelated = [
        finding("storage_failure", 500_000 + 5000 * number, 500_010 + 5000 * number, nodes=("delta",))
        for number in range(3)
    ]
    mixed = [*findings, *unrelated]
    random.Random(chance.random()).shuffle(mixed)
    after = order_incidents(mixed, NOTHING_HAPPENED)
    assert {incident.id for incident in before} <= {incident.id for incident in after}
    assert {incident.id: incident.links for incident in before}.items() <= {
        incident.id: incident.links for incident in after
    }.items()


def test_thousands_of_findings_take_no_time():
    many = [
        finding(class_, 30 * number, 30 * number + 20)
        for number in range(1500)
        for class_ in ("network_failure", "quorum_loss")
    ]
    assert order_incidents(many, NOTHING_HAPPENED)


def test_a_cause_that_the_effect_rules_out_is_not_linked():
    for causes, ruled_out, linked in (
        ((Cause("planned", 0.98), Cause("network", 0.01)), (), False),
        ((Cause("unknown", 0.6), Cause("network", 0.4)), (), True),
        ((Cause("unknown", 1.0),), (RuledOut("network", "it answered"),), False),
        ((Cause("unknown", 1.0),), (), True),
    ):
        lost = finding("quorum_loss", 108, 220, causes=causes, ruled_out=ruled_out)
        assert any(incident.links for incident in order_incidents([CUT, lost], NOTHING_HAPPENED)) == linked


def test_quorum_lost_after_the_network_is_back_has_another_cause():
    assert (
        len(order_incidents([finding("network_failure", 100, 140), finding("quorum_loss", 156, 160)], NOTHING_HAPPENED))
        == 2
    )
    assert (
        len(order_incidents([finding("network_failure", 100, 100), finding("quorum_loss", 112, 160)], NOTHING_HAPPENED))
        == 1
    )


def test_a_guest_goes_to_the_nearest_incident_that_began_before_it():
    again = [finding("network_failure", 400, 420), finding("quorum_loss", 405, 425)]
    history = History(Cluster(), (guest("vm:100", 200, 320), guest("vm:100", 430, 500)))
    first, second = order_incidents([CUT, LOST, FENCED, *again], history)
    assert [each.down_from for each in first.guests] == [at(200)]
    assert [each.down_from for each in second.guests] == [at(430)]


def test_a_guest_that_a_finding_names_is_hit_wherever_it_ran():
    named = finding("ha_failure", 100, 130, guests=("vm:100",))
    history = History(
        Cluster(), (guest("vm:100", 110, None, node_before="delta"), guest("vm:101", 110, None, node_before="delta"))
    )
    assert [each.guest for each in order_incidents([named], history)[0].guests] == ["vm:100"]


def test_a_requested_stop_belongs_only_to_a_failure_that_was_affecting_the_guest():
    hang = finding("storage_failure", 100, 220, guests=("vm:100",))
    for failure, second, is_owned in ((hang, 100, True), (hang, 300, False), (LOST, 150, False)):
        (incident,) = order_incidents([failure], History(Cluster(), (guest("vm:100", second, 900, planned="yes"),)))
        assert bool(incident.guests) == is_owned


def test_a_later_downtime_does_not_join_the_incident_from_which_the_guest_recovered():
    for state in ("ended", "error"):
        downs = (guest("vm:100", 165, 240, state="node"), guest("vm:100", 260, None, state=state))
        (incident,) = order_incidents([CUT, LOST, FENCED], History(Cluster(), downs))
        assert [outage.down_from for outage in incident.guests] == [at(165)]


# --- order and clocks ------------------------------------------------------------------------


def line(node, second, text="something"):
    return Evidence(f"{node}/var/log/syslog", second, node, text, at=at(second))


def test_on_one_clock_a_later_second_is_later_whatever_is_unknown_of_the_zone():
    stop = finding("planned_shutdown", 109, 400, error_s=1800.0, evidence=(line("alpha", 109),))
    lost = finding("quorum_loss", 108, 220, error_s=1800.0, evidence=(line("alpha", 108),))
    assert not any(incident.links for incident in order_incidents([stop, lost], NOTHING_HAPPENED))
    stop = finding("planned_shutdown", 108, 400, error_s=1800.0, evidence=(line("alpha", 108),))
    (incident,) = order_incidents([stop, lost], NOTHING_HAPPENED)
    assert "cannot be ordered" not in incident.links[0].why


def test_between_clocks_that_are_far_apart_nothing_is_claimed():
    cut = finding("network_failure", 300, 900, nodes=("beta",), error_s=3600.0)
    assert len(order_incidents([cut, LOST], NOTHING_HAPPENED)) == 2
    cut = finding("network_failure", 150, 900, nodes=("beta",), error_s=3600.0)
    (incident,) = order_incidents([cut, LOST], NOTHING_HAPPENED)
    assert (
        "cannot be ordered: they began 42.0 s apart, and the clocks are accurate to 3600.5 s" in incident.links[0].why
    )


# --- root and trigger ------------------------------------------------------------------------


def test_the_first_of_two_lost_votes_is_the_root():
    first = finding("planned_shutdown", 50, 400, nodes=("beta",))
    second = finding("planned_shutdown", 105, 400, nodes=("gamma",))
    (incident,) = order_incidents([first, second, LOST], NOTHING_HAPPENED)
    assert incident.root == first.id
    assert incident.findings[0] == first.id


def test_a_setting_is_the_root_where_it_is_weighed():
    setting = finding("misconfiguration", None, nodes=("alpha",), rule="two-nodes-without-qdevice")
    stop = finding("planned_shutdown", 100, 400, nodes=("beta",))
    lost = finding("quorum_loss", 108, 220, causes=(Cause("planned", 0.55), Cause("configuration", 0.45)))
    (incident,) = order_incidents([setting, stop, lost], NOTHING_HAPPENED)
    assert incident.root == setting.id
    assert "the time at which it was set is unknown" in next(
        link.why for link in incident.links if link.cause == setting.id
    )
    assert len(order_incidents([setting, LOST], NOTHING_HAPPENED)) == 2


def test_the_root_is_what_led_to_the_gravest():
    slow = finding("storage_failure", 90, 150, criticality="low", rule="slow-storage")
    hung = finding("service_failure", 95, 150, criticality="medium", rule="pmxcfs-blocked")
    (incident,) = order_incidents([slow, hung, CUT, LOST, FENCED], NOTHING_HAPPENED)
    assert {link.cause for link in incident.links if link.effect == FENCED.id} >= {LOST.id}
    assert incident.findings[0] == incident.root


# --- again -----------------------------------------------------------------------------------

DAY = 86_400


def test_the_same_again_is_counted():
    days = (0, 9, 20)
    found = [
        each
        for day in days
        for each in (finding("network_failure", day * DAY, day * DAY + 90), finding("fencing", day * DAY + 60, None))
    ]
    other = finding("fencing", 4 * DAY, None, nodes=("beta",))
    told = [incident for incident in order_incidents([*found, other], NOTHING_HAPPENED) if "alpha" in incident.title]
    assert [incident.recurrence for incident in told] == [
        "first of 3 times in 20 days",
        "second of 3 times in 20 days",
        "third time in 20 days",
    ]
    assert told[2].title == "network_failure on alpha. Consequence: fencing on alpha (third time in 20 days)"
    assert not next(incident for incident in order_incidents([other], NOTHING_HAPPENED)).recurrence


def test_a_less_severe_finding_does_not_change_the_conclusion():
    first = [finding("fencing", 0, None)]
    again = [finding("fencing", 20 * DAY + 60, None), finding("ha_failure", 20 * DAY + 70, None, criticality="medium")]
    assert [incident.recurrence for incident in order_incidents([*first, *again], NOTHING_HAPPENED)] == [
        "first of 2 times in 21 days",
        "second time in 21 days",
    ]


def test_the_whole_cluster_is_one_place():
    cluster = History(Cluster(members=tuple(Member(name) for name in ("alpha", "beta"))))
    one = finding("quorum_loss", 0, 60, nodes=("alpha", "beta"))
    two = [finding("quorum_loss", 5000, 5060, nodes=("alpha",)), finding("quorum_loss", 5001, 5060, nodes=("beta",))]
    assert [incident.recurrence for incident in order_incidents([one, *two], cluster)] == [
        "first of 2 times in 2 hours",
        "second time in 2 hours",
    ]


@settings(max_examples=60)
@given(
    st.lists(
        st.tuples(st.sampled_from(["fencing", "storage_failure"]), st.sampled_from(["alpha", "beta"])), max_size=14
    )
)
def test_grouping_counts_every_incident_once(failures):
    incidents = order_incidents(
        [
            finding(class_, 50_000 * place, 50_000 * place + 10, nodes=(node,))
            for place, (class_, node) in enumerate(failures)
        ],
        NOTHING_HAPPENED,
    )
    assert len(incidents) == len(failures)
    for failure in set(failures):
        alike = [incident for incident, each in zip(incidents, failures, strict=True) if each == failure]
        if len(alike) == 1:
            assert alike[0].recurrence == ""
            continue
        assert all(f"of {len(alike)} times in " in incident.recurrence for incident in alike[:-1])
        assert " time in " in alike[-1].recurrence
        assert len({incident.recurrence for incident in alike}) == len(alike)


def test_downtime_of_a_guest_whose_node_waited_for_quorum_is_not_planned():
    def hit(up):
        down = Interval(
            "guest:vm:140", "down", at(90), at(up), {"planned": "yes", "node_before": "alpha", "node_after": "alpha"}
        )
        waited = finding("quorum_loss", 100, 4000, criticality="high")
        stopped = finding("planned_shutdown", 80, 99)
        (incident,) = order_incidents([stopped, waited], History(Cluster(), intervals=(down,)))
        return [guest.planned for guest in incident.guests]

    assert hit(4010) == [False]
    assert hit(9000) == [True]  # somebody started it hours later


def undated(class_, line, text, path="task.log", **more):
    lines = (Evidence(path, line, "alpha", text),)
    return finding(class_, None, evidence=lines, proof=lines, **more)


def test_a_failure_that_the_error_line_of_a_task_states_is_its_cause():
    text = "start failed: storage 'nas' is not online"
    offline, task = undated("storage_failure", 1, text), undated("task_failure", 1, text)
    (incident,) = order_incidents([task, offline], NOTHING_HAPPENED)
    assert incident.root == offline.id
    assert [(link.cause, link.effect) for link in incident.links] == [(offline.id, task.id)]


def test_an_undated_failure_explains_only_the_task_in_whose_log_it_appears():
    earlier = undated("task_failure", 1, "TASK ERROR: timeout", guests=("vm:100",))
    missing = undated("storage_failure", 2, "cannot open 'tank': no such pool")
    own = undated("task_failure", 3, "TASK ERROR: zfs error", guests=("vm:101",))
    later = undated("task_failure", 4, "TASK ERROR: timeout", guests=("vm:102",))
    other = undated("task_failure", 3, "TASK ERROR: timeout", path="other.log", guests=("vm:103",))
    incidents = order_incidents([earlier, missing, own, later, other], NOTHING_HAPPENED)
    assert [(link.cause, link.effect) for each in incidents for link in each.links] == [(missing.id, own.id)]


def test_undated_findings_about_one_storage_of_one_node_are_one_incident_without_a_claimed_cause():
    full = finding("storage_failure", None, storages=("local-lvm",))
    task = finding("task_failure", None, storages=("local-lvm",))
    elsewhere = finding("storage_failure", None, nodes=("beta",), storages=("local-lvm",))
    incidents = order_incidents([full, task, elsewhere], NOTHING_HAPPENED)
    assert {frozenset(each.findings) for each in incidents} == {
        frozenset({full.id, task.id}),
        frozenset({elsewhere.id}),
    }
    assert not any(each.links for each in incidents)


def test_a_planned_reboot_whose_vote_was_missing_belongs_to_the_quorum_loss():
    lost = finding("quorum_loss", 300, 600, ruled_out=(RuledOut("planned", "a node vanished", ()),))
    during = finding("planned_shutdown", 100, 590, nodes=("beta",))
    before = finding("planned_shutdown", 10, 280, nodes=("gamma",))
    (incident,) = order_incidents([before, during, lost], NOTHING_HAPPENED)
    assert set(incident.findings) == {lost.id, during.id}


def downtime(guest, start, end, node, **fields):
    return Interval(f"guest:{guest}", "down", at(start), end and at(end), {"node_before": node, **fields})


def test_a_failed_start_follows_a_fence_only_if_the_fence_can_have_affected_the_guest():
    failed = finding("ha_failure", 360, 370, nodes=("beta",), rule="start-fails", guests=("vm:7",))
    restarted = downtime("vm:5", 165, 300, "alpha")

    def count_incidents(*downtimes):
        return len(order_incidents([FENCED, failed], History(Cluster(), intervals=downtimes)))

    assert count_incidents(restarted, downtime("vm:7", 361, None, "beta")) == 2
    assert count_incidents(restarted, downtime("vm:7", 165, None, "alpha", recovered_to="beta")) == 1
    assert count_incidents(downtime("vm:7", 361, None, "beta")) == 1  # HA may just have moved it to beta.
    assert count_incidents(restarted) == 1


def test_an_even_number_of_votes_explains_only_a_tie():
    even = finding("misconfiguration", None, rule="even-number-of-votes", criticality="low")
    loss = finding("quorum_loss", 108, 220, causes=(Cause("configuration", 0.6),))

    def is_linked(votes):
        state = Interval("node:alpha", "inquorate", loss.start, loss.end, {"votes": votes, "expected": "4"})
        incidents = order_incidents([even, loss], History(Cluster(), intervals=(state,)))
        return any(incident.links for incident in incidents)

    assert (is_linked("2"), is_linked("1")) == (True, False)
