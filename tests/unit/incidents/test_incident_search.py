"""Bisection over incidents and findings gives the same result as trying every pair."""

from bisect import bisect_right
from collections import defaultdict
from unittest import mock

from hypothesis import given, settings
from hypothesis import strategies as st
from support.variations import rounds

from pveforensics.findings.time_order import time_order
from pveforensics.incidents.linking import links
from pveforensics.incidents.linking.in_effect import CausePeriods
from pveforensics.model import Criticality, Finding, Link
from pveforensics.model.dependencies import Dependencies
from pveforensics.rulepack import load_pack
from pveforensics.timebase import SECOND, Instant

PATHS = load_pack().consequences
NODES = ("alpha", "beta", "gamma")
CLASSES = sorted({name for leads in PATHS for name in (*leads.causes, *leads.effects)})


def at(second, error_s=0.0):
    return None if second is None else Instant(1_773_453_600 * SECOND + round(second * SECOND), round(error_s * SECOND))


def built(number, class_, start, length, nodes, error_s, guests):
    end = None if start is None or length is None else at(start + length)
    return Finding(
        f"rule-{number}",
        class_,
        Criticality.HIGH,
        0.9,
        "t",
        "s",
        tuple(sorted(nodes)),
        tuple(guests),
        start=at(start, error_s),
        end=end,
    )


FINDINGS = st.lists(
    st.tuples(
        st.one_of(
            st.sampled_from(["network_failure", "quorum_loss", "fencing", "misconfiguration"]), st.sampled_from(CLASSES)
        ),
        st.one_of(st.none(), st.integers(0, 400), st.integers(0, 1500)),
        st.one_of(st.none(), st.integers(0, 20), st.integers(0, 2000)),
        st.sets(st.sampled_from(NODES), min_size=1),
        st.sampled_from([0.0, 0.5, 5.0, 90.0]),
        st.sampled_from([(), ("vm:1",), ("vm:1", "vm:2")]),
    ),
    max_size=25,
).map(lambda rows: sorted((built(number, *row) for number, row in enumerate(rows)), key=time_order))


def every_pair(findings, most):
    """Links as the table of causes says them, each effect with the latest of every class of causes."""
    by_class = defaultdict(list)
    for finding in findings:
        by_class[finding.class_].append(finding)
    causes_of, found = defaultdict(set), []
    for effect, leads in ((effect, leads) for effect in findings if effect.start is not None for leads in PATHS):
        if effect.class_ not in leads.effects or not effect.rule.startswith(leads.effect_rules):
            continue
        causes = []
        for class_ in leads.causes:
            near = by_class[class_][:most]
            if not leads.standing:
                dated = [each for each in by_class[class_] if each.start is not None]
                failed = effect.end if effect.class_ == "task_failure" and effect.end else effect.start
                latest = failed.us + min(effect.start.error_us, 60 * SECOND) + (60 + leads.logged_late) * SECOND
                near = dated[: bisect_right([each.start.us for each in dated], latest)][-most:]
            causes += [cause for cause in near if links._may_have_led_to(leads, cause, effect, CausePeriods())]
        for cause in causes:
            if effect.id not in links.reach(cause.id, causes_of):
                causes_of[effect.id].add(cause.id)
                found.append(Link(cause.id, effect.id, links._link_reason(leads, cause, effect)))
    return found


@settings(max_examples=rounds(300))
@given(FINDINGS, st.sampled_from([2, 64]))
def test_links_are_those_of_every_pair(findings, most):
    with mock.patch.object(links, "LOOKED_BACK", most):
        assert links._links(findings, PATHS, CausePeriods(), Dependencies()) == every_pair(findings, most)


def test_a_long_cause_is_found_despite_many_short_ones():
    long = built(0, "network_failure", 0, 5000, ("alpha",), 0.5, ())
    short = [built(number, "network_failure", 10 * number, 1, ("alpha",), 0.5, ()) for number in range(1, 40)]
    lost = built(99, "quorum_loss", 4000, 10, ("alpha",), 0.5, ())
    assert [
        (link.cause, link.effect) for link in links._links([long, *short, lost], PATHS, CausePeriods(), Dependencies())
    ] == [(long.id, lost.id)]
