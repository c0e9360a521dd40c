"""Small cases for the summary, built from findings and intervals. Times are seconds after 02:00 UTC on 14 March 2026."""

from itertools import pairwise

from msgspec.structs import replace

from pveforensics.common.span_index import span_of_times
from pveforensics.incidents.assess import assess_case
from pveforensics.incidents.at_end import add_state_at_end
from pveforensics.incidents.impact.guest_outages import add_guest_outages
from pveforensics.incidents.linking import order_incidents
from pveforensics.migration.periods import derive_periods
from pveforensics.migration.summaries import mark_starts
from pveforensics.model import (
    Boot,
    Case,
    Cluster,
    Course,
    Criticality,
    Ending,
    Evidence,
    Finding,
    Headline,
    History,
    Incident,
    Interval,
    Link,
    NodeInfo,
    Options,
    SourceInfo,
)
from pveforensics.rulepack.clauses import CausalPath
from pveforensics.rulepack.traits import shipped_traits
from pveforensics.summary.accepted_findings import without_accepted
from pveforensics.summary.assemble import add_summary, settle_case, write_summary
from pveforensics.timebase import Meaning, parse_moment

BEGIN = parse_moment("2026-03-14T02:00:00Z")
NODES = ("alpha", "beta", "gamma")
END = 3600

NO_QUORUM = Headline(
    says="lost quorum",
    since="has had no quorum",
    since_many="have had no quorum",
    now="has no quorum",
    now_many="have no quorum",
    recovered="regained quorum",
)
NIC_HANG = Headline(
    subject="NIC eno1", about="thing", says="hung", reason="NIC eno1 hung", reason_elsewhere="NIC eno1 on beta hung"
)
RESET = Headline(says="was reset by its watchdog", many="were reset by their watchdogs")


def at(seconds):
    return None if seconds is None else BEGIN.plus(seconds)


def line(node, seconds, path="syslog"):
    return Evidence(f"{node}/{path}", int(seconds or 0) + 1, node, f"a line at {seconds}", at=at(seconds))


def finding(node="alpha", start=600, end=660, **keys):
    """A loss of quorum that ends with a recovery, unless `keys` say otherwise."""
    lines = tuple(line(node, seconds) for seconds in dict.fromkeys((start, end or start)))
    defaults = {
        "rule": "test-rule",
        "class_": "quorum_loss",
        "criticality": Criticality.HIGH,
        "confidence": 0.99,
        "title": "A title",
        "summary": "A summary.",
        "headline": NO_QUORUM,
        "course": Course.OUTAGE,
        "ending": Ending.OPEN if end is None else Ending.RECOVERY,
        "evidence": lines,
        "proof": lines,
        "traits": shipped_traits(keys.get("rule", "")),
    }
    values = defaults | keys
    # Without a rule to supply the facts, equal headlines stand for the same failure.
    values.setdefault("variant", repr(values["headline"]) if values["headline"].says else "")
    return Finding(nodes=(node,), start=at(start), end=at(end), **values)


def reset(node="alpha", start=600, end=720, **keys):
    return finding(node, start, end, rule="reset", class_="fencing", course=Course.EVENT, headline=RESET, **keys)


def meant(value, meaning):
    """A finding or an interval whose start has another meaning."""
    return replace(value, start=value.start and value.start.meant_as(meaning))


def interval(subject, state, start, end, node="alpha", /, meaning=Meaning.ITSELF, **fields):
    lines = tuple(line(node, seconds) for seconds in (start, end) if seconds is not None)
    return meant(Interval(subject, state, at(start), at(end), fields, lines), meaning)


def downtime(guest, start, end, **fields):
    """The downtime of a guest of alpha, and its time running if it was started again, by default on beta."""
    fields = {"node_before": "alpha", "planned": "no"} | fields
    if end is None:
        return [interval(f"guest:{guest}", "down", start, None, **fields)]
    host = fields.setdefault("node_after", "beta")
    down = interval(f"guest:{guest}", "down", start, end, closed_by="started", **fields)
    return [down, Interval(f"guest:{guest}", "running", at(end), None, {"node": host}, (line(host, end),))]


def node(name, log_end=END, boots=None, **keys):
    if log_end is None:
        return NodeInfo(name)
    return NodeInfo(
        name,
        in_bundle=True,
        boots=boots or (Boot(name, None, at(log_end)),),
        coverage=((BEGIN, at(log_end)),),
        last_line=line(name, log_end),
        **keys,
    )


def rebooted(name, down=600, up=720):
    first = Boot(name, None, at(down), "unclean", next_start=at(up), evidence=(line(name, down),))
    return node(name, boots=(first, Boot(name, at(up), at(END))))


def account(*findings, intervals=(), nodes=(), changes=(), paths=(), **keys):
    """The case of three nodes with an hour of logs, in which a network failure leads to any failure within 5 minutes."""
    given = {each.name: each for each in nodes}
    infos = derive_periods([given.get(name) or node(name) for name in NODES], intervals, keys.get("events", ()))
    history = History(Cluster(expected_votes=3), tuple(intervals), changes=tuple(changes))
    path = CausalPath(
        ("network_failure",), ("quorum_loss", "fencing"), "any", "it follows", within=300, after_recovery=300
    )
    logs = span_of_times(*(edge for info in infos for period in info.coverage for edge in period))
    case = Case(
        version="",
        rules_sha256="",
        options=Options(),
        bundles=(),
        history=history,
        nodes=infos,
        sources=tuple(
            SourceInfo(f"{each.name}/syslog", each.name, "syslog", 0, "", 100, format="syslog", recognized=100)
            for each in infos
            if each.in_bundle
        ),
        findings=findings,
        incidents=order_incidents(findings, history, (path, *paths), logs=logs),
    )
    return add_summary(add_state_at_end(add_guest_outages(mark_starts(replace(case, **keys)))))


def summarize_with(case, planner=None, teller=None):
    """The case with a summary that has the repairs of `planner` and the stories of `teller`."""
    case = settle_case(case)
    return write_summary(case, assess_case(without_accepted(case)), planner, teller)


def chain(*findings, links=None):
    """One incident in which each finding leads to the next, unless `links` gives the pairs."""
    pairs = links or pairwise(findings)
    incident = Incident("A title", findings[0].id, tuple(each.id for each in findings))
    return (replace(incident, links=tuple(Link(cause.id, effect.id, "it follows") for cause, effect in pairs)),)


def fact(case, topic):
    found = next(each for each in case.summary.facts if each.topic == topic)
    return f"{found.answer} {found.detail}".strip()


DAY_S = 86400


def weeks(*findings, intervals=(), days=21, **keys):
    """The case of three nodes with weeks of logs. A node is back at the end of each of its resets."""
    end = days * DAY_S
    nodes = []
    for name in NODES:
        resets = [each for each in findings if each.class_ == "fencing" and each.nodes == (name,)]
        starts = [None, *(each.end for each in resets)]
        boots = [
            Boot(name, start, each.start, "unclean", next_start=each.end, evidence=each.evidence[:1])
            for start, each in zip(starts, resets, strict=False)
        ]
        nodes.append(node(name, end, (*boots, Boot(name, starts[-1], at(end)))))
    return account(*findings, intervals=intervals, nodes=nodes, **keys)


def several_outages():
    """Nine hours without beta, then a reset of alpha every Sunday, and two link flaps."""
    weekly = [reset(start=day * DAY_S + day * 20, end=day * DAY_S + day * 20 + 120) for day in (1, 8, 15)]
    long_start, long_end = 4 * DAY_S, 4 * DAY_S + 9 * 3600
    keys = {"rule": "flapping-link", "class_": "network_failure", "headline": Headline(says="lost a link")}
    flaps = [finding("gamma", day * DAY_S, day * DAY_S + 1, **keys) for day in (6, 19)]
    guest = downtime("vm:104", long_start, long_end + 60, node_before="beta")
    return weeks(*weekly, reset("beta", long_start, long_end), *flaps, intervals=guest)
