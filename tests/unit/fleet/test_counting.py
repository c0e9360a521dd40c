"""The rules by which a fleet counts clusters, recurrences, correlations and risks, tested on hand-made rows."""

import math
import random
from fractions import Fraction

import pytest
from msgspec.structs import replace
from pyarrow import parquet

from pveforensics.case import schema
from pveforensics.case.fleet_schema import FleetGenerator
from pveforensics.compare.identity import ClusterIdentity, NodeIdentity, same_cluster
from pveforensics.fleet import clusters, summary, tables
from pveforensics.fleet.clusters import assign_clusters
from pveforensics.fleet.correlations import discovery_threshold, fisher_p_value
from pveforensics.fleet.publish import write_results
from pveforensics.fleet.rows import (
    CaseRows,
    ChangeRow,
    CheckGroup,
    FileRow,
    FindingRow,
    NodeRow,
    VersionRow,
    rows_of_document,
)
from pveforensics.timebase import DAY, HOUR, SECOND, rfc3339

DAY_ZERO = 20_000 * DAY


def identity(*machine_ids, name="prod", network="10.0.0"):
    nodes = (NodeIdentity(f"pve{n}", n, (f"{network}.{n}",), each) for n, each in enumerate(machine_ids, start=1))
    return ClusterIdentity(name, tuple(nodes))


def fault(day, rule="nic-trouble", seconds=0, **fields):
    start_us = DAY_ZERO + day * DAY - HOUR + seconds * SECOND
    defaults = {"subject": "node:pve1", "nodes": ("pve1",), "criticality": "medium", "confidence": 0.9}
    return FindingRow(finding_id=f"{rule}@{start_us}", rule=rule, start_us=start_us, **{**defaults, **fields})


def case(machine, day, *findings, versions=None, outcome="clear", **fields):
    """Return three days of logs that end on `day`."""
    end_us = DAY_ZERO + day * DAY
    return CaseRows(
        identity=identity(machine),
        periods=((end_us - 3 * DAY, end_us),),
        as_of_us=end_us,
        findings=findings,
        nodes=(NodeRow(node="pve1", in_bundle=True, log_hours=72),),
        versions=tuple(VersionRow(node="pve1", component=key, version=each) for key, each in (versions or {}).items()),
        checks=(CheckGroup(outcome=outcome, rules="nic-trouble disk-errors"),),
        **fields,
    )


@pytest.fixture
def run(tmp_path):
    def run_on(*cases, today=100, partial=(), others=(), seed=0):
        files = [
            FileRow(case_id=str(n), path=f"{n}.tgz", status="partial" if n in partial else "analyzed")
            for n in range(len(cases))
        ]
        files += others
        random.Random(seed).shuffle(files)
        generator = FleetGenerator(now=rfc3339(DAY_ZERO + today * DAY))
        return write_results(files, lambda file: cases[int(file.case_id)], tmp_path, generator)

    return run_on


def groups_of(*identities):
    """Return a letter for each case. Cases of one cluster have the same one."""
    memberships = assign_clusters({str(n): each for n, each in enumerate(identities)})
    ids = [each.cluster_id for each in memberships.values()]
    return "".join("ABCDEF"[list(dict.fromkeys(ids)).index(each)] for each in ids)


@pytest.mark.parametrize(
    ("identities", "expected"),
    [
        ([identity("a", "b"), identity("c", "d"), identity("a", "b")], "ABA"),
        ([identity("a", "b"), identity("c", "d"), identity("c", "b")], "AAA"),
        ([identity("a", "b"), identity("a", "c", name="new"), identity("a", "d", "e", name="other")], "AAB"),
        ([identity("x", "x"), identity("x", ""), identity("x", "", network="10.9.9")], "AAB"),
        ([identity("a", ""), identity("", "b"), identity("", "")], "AAA"),
        ([identity("a", "b"), identity("", ""), identity("c", "d"), identity("", "")], "ABCB"),
        ([ClusterIdentity(), ClusterIdentity()], "AB"),
    ],
    ids=["namesakes", "reinstalled", "renamed", "cloned", "single nodes", "ambiguous", "unidentified"],
)
def test_clusters_are_identified_by_their_machines(identities, expected):
    assert groups_of(*identities) == expected


@pytest.mark.parametrize(
    ("machine_ids", "expected"),
    [(("", ""), "ABA"), (("image",), "ABA"), (("a", "b"), "AAA")],
    ids=["same configuration", "one id from an image", "same machines"],
)
def test_customers_share_a_cluster_only_if_several_machines_prove_it(machine_ids, expected):
    cases = (replace(identity(*machine_ids), customer=customer) for customer in ("north", "south", "north"))
    assert groups_of(*cases) == expected


def test_a_match_without_machine_ids_is_less_sure():
    memberships = assign_clusters({"ids": identity("a", "b"), "none": identity("", ""), "bare": ClusterIdentity()})
    assert [each.sure for each in memberships.values()] == [1, 0.8, 0]


def test_a_cluster_keeps_its_id_when_files_are_added():
    before = assign_clusters({"june": identity("m", "n")})
    added = {"may": identity("m", "b"), "other": identity("x", "y"), "june": identity("m", "n")}
    after = assign_clusters({**added, "july": identity("a", "n", name="renamed")})
    assert before["june"] == after["june"] == after["july"]


def test_namesakes_are_not_compared_pair_by_pair(monkeypatch):
    calls = []
    monkeypatch.setattr(clusters, "same_cluster", lambda *pair: calls.append(pair) or same_cluster(*pair))
    memberships = assign_clusters({str(n): identity(f"a{n}", f"b{n}") for n in range(500)})
    assert len({each.cluster_id for each in memberships.values()}) == 500
    assert len(calls) < 500


def test_a_fault_in_overlapping_logs_counts_once(run):
    overlapping = [case("a", 10, fault(10)), case("a", 11, fault(10, seconds=45))]
    assert run(*overlapping).recurrences == []
    [recurrence] = run(*overlapping, case("a", 50, fault(50))).recurrences
    assert (recurrence.occurrences, recurrence.cases, recurrence.last) == (2, 3, rfc3339(fault(50).start_us))
    assert not recurrence.possible


def test_a_fault_that_lasts_into_the_next_bundle_does_not_recur(run):
    assert run(case("a", 10, fault(8, end_us=DAY_ZERO + 10 * DAY)), case("a", 12, fault(10))).recurrences == []


@pytest.mark.parametrize(
    "second",
    [
        fault(50, subject="node:pve2"),
        fault(50, head=False),
        fault(50, criticality="info"),
        fault(50, confidence=0.39),
        fault(50, kind="state"),
        replace(fault(50), start_us=None),
    ],
)
def test_these_findings_are_no_recurrence(run, second):
    assert run(case("a", 10, fault(10)), case("a", 50, second)).recurrences == []


def test_a_recurrence_needs_two_files_of_one_cluster(run):
    assert run(case("a", 10, fault(9), fault(10)), case("b", 50, fault(50))).recurrences == []


def test_an_uncertain_recurrence_is_possible(run):
    assert run(case("a", 10, fault(10)), case("a", 50, fault(50, confidence=0.5))).recurrences[0].possible


BAD = {"kernel": "6.1", "pve-manager": "8.1"}
GOOD = {"kernel": "6.2", "pve-manager": "8.2"}


def affected(count):
    return [case(f"bad{n}", 10, fault(10), versions=BAD) for n in range(count)]


def healthy(count, **fields):
    return [case(f"good{n}", 10, versions=GOOD, **fields) for n in range(count)]


def test_a_version_correlates_with_a_fault(run):
    later = [
        case("bad0", 50, versions=GOOD),
        case("bad1", 50, versions={"kernel": "6.2"}),
        case("bad2", 50, fault(50), versions=GOOD),
        case("bad3", 50, versions=GOOD, outcome="could_not_check"),
    ]
    [row] = run(*affected(10), *healthy(12), *later).versions
    assert (row.component, row.version, row.rule) == ("kernel", "6.1", "nic-trouble")
    assert (row.with_, row.without, row.free_since) == ((10, 10), (0, 12), (2, 3))
    assert [(each.component, each.version) for each in row.same_as] == [("pve-manager", "8.1")]
    assert len(row.still_running) == 6


def test_a_fault_before_an_upgrade_belongs_to_the_old_version(run):
    upgrade = ChangeRow(node="pve1", at_us=DAY_ZERO + 9 * DAY, component="kernel", old="6.1", new="6.2")
    upgraded = [case(f"bad{n}", 10, fault(8), versions={"kernel": "6.2"}, changes=(upgrade,)) for n in range(10)]
    [row] = run(*upgraded, *healthy(12)).versions
    assert (row.version, row.with_, row.still_running) == ("6.1", (10, 10), [])


@pytest.mark.parametrize(
    "cases",
    [
        [*affected(4), *healthy(40)],
        [*(case("bad", day, fault(day), versions=BAD) for day in range(20)), *healthy(20)],
        [*(replace(each, identity=ClusterIdentity()) for each in affected(20)), *healthy(20)],
        [*affected(10), *healthy(12, outcome="could_not_check")],
        [*affected(30), *healthy(18), *(case(f"also{n}", 10, fault(10), versions=GOOD) for n in range(12))],
    ],
    ids=["few clusters", "one cluster", "unidentified", "not checked", "small difference"],
)
def test_weak_evidence_is_no_correlation(run, cases):
    assert run(*cases).versions == []


@pytest.mark.parametrize(("hit", "size", "other_hit", "other_size"), [(3, 4, 1, 4), (0, 5, 5, 5), (71, 80, 6, 155)])
def test_the_p_value_equals_the_exact_sum(hit, size, other_hit, other_size):
    total = hit + other_hit
    ways = sum(math.comb(size, count) * math.comb(other_size, total - count) for count in range(hit, total + 1))
    exact = Fraction(ways, math.comb(size + other_size, total))
    assert fisher_p_value((hit, size), (other_hit, other_size)) == pytest.approx(float(exact), rel=1e-9, abs=0)


def test_benjamini_hochberg_accepts_up_to_the_last_rank_that_passes():
    assert discovery_threshold([0.9, 0.007, 0.006, 0.004], 0.01) == 0.007
    assert discovery_threshold([0.9, 0.009], 0.01) is None


def test_risks_come_from_the_newest_complete_case_and_expire(run):
    one_link, full = fault(0, "one-corosync-link", kind="state"), fault(0, "root-nearly-full", kind="state")
    cases = [case("a", 5, full), case("a", 10, one_link), case("a", 60), case("b", 9, full)]
    document = run(*cases, partial=[2])
    assert [(risk.rule, risk.age_days, risk.status) for risk in document.risks] == [
        ("one-corosync-link", 90, "present"),
        ("root-nearly-full", 91, "unknown"),
    ]
    assert document.totals.clusters_with_risks == 1


def test_clusters_are_in_the_order_in_which_to_call(run, monkeypatch):
    monkeypatch.setattr(summary, "MOST_NAMED_CLUSTERS", 3)
    document = run(
        case("stale", 1, fault(1, ongoing=True, criticality="catastrophic"), headline="stale"),
        case("healthy", 99, headline="healthy"),
        case("recurs", 50, fault(50, criticality="high")),
        case("recurs", 98, fault(98, criticality="high"), headline="recurs"),
        case("ongoing", 90, fault(90, ongoing=True), headline="ongoing"),
    )
    assert [each.headline for each in document.clusters] == ["ongoing", "recurs", "healthy", "stale"]
    assert [bool(each.report) for each in document.clusters] == [True, True, True, False]
    assert document.totals.stale_clusters == 1


def test_a_recent_severe_fault_comes_before_a_fault_that_stopped_recurring(run):
    document = run(
        case("recurred", 10, fault(10, criticality="high")),
        case("recurred", 40, fault(40, criticality="high")),
        case("recurred", 99, headline="recurred"),
        case("fenced", 95, fault(95, "self-fence", criticality="catastrophic"), headline="fenced"),
    )
    assert [each.headline for each in document.clusters] == ["fenced", "recurred"]


@pytest.mark.parametrize(("outcome", "expected"), [("clear", ["disk-errors"]), ("could_not_check", [])])
def test_a_fault_is_new_only_if_an_earlier_case_could_have_shown_it(run, outcome, expected):
    earlier = case("a", 10, fault(10), outcome=outcome)
    [cluster] = run(earlier, case("a", 95, fault(95), fault(95, "disk-errors"))).clusters
    assert [each.rule for each in cluster.new_faults] == expected


def test_the_parts_are_sorted_and_do_not_depend_on_the_order_of_the_files(run, tmp_path, monkeypatch):
    monkeypatch.setattr(tables, "CASES_PER_PART", 3)
    cases = [case(machine, day, fault(day)) for machine in "abc" for day in (20, 10)]
    others = [
        FileRow(case_id="copy", path="copy.tgz", status="duplicate", duplicate_of="0"),
        FileRow(case_id="bad", path="\udcff.tgz", status="not_analyzed", reason="It is empty."),
    ]
    results = []
    for seed in (1, 2):
        document = run(*cases, others=others, seed=seed)
        results.append((document, {path: path.read_bytes() for path in tmp_path.rglob("*.parquet")}))
    assert results[0] == results[1]
    assert [parquet.read_metadata(path).num_rows for path in sorted(tmp_path.glob("lake/cases/*"))] == [3, 3, 2]
    findings = parquet.read_table(tmp_path / "lake" / "findings")
    assert findings == findings.sort_by([("cluster_id", "ascending"), ("start", "ascending")])
    assert [file.path for file in document.unread] == ["\\udcff.tgz"]
    assert [file.duplicate_of for file in document.duplicates] == ["0.tgz"]


def test_a_run_replaces_all_parts_and_a_failed_run_none(run, tmp_path, monkeypatch):
    monkeypatch.setattr(tables, "CASES_PER_PART", 1)
    run(case("a", 1), case("b", 1))
    run(case("a", 1))
    with pytest.raises(ValueError, match="Criticality"):
        run(case("a", 1), case("b", 1), case("c", 1, fault(1, criticality="no such value")))
    assert [path.name for path in tmp_path.iterdir()] == ["lake"]
    assert parquet.read_table(tmp_path / "lake" / "cases").num_rows == 1


def test_a_node_id_that_its_column_cannot_hold_is_null(run, tmp_path):
    run(replace(case("a", 1), nodes=(NodeRow(node="pve1", nodeid=2**31),)))
    assert parquet.read_table(tmp_path / "lake" / "nodes")["nodeid"].to_pylist() == [None]


def without_ids(*subnets):
    nodes = (NodeIdentity(f"pve{n}", n, tuple(f"10.0.{subnet}.{n}" for subnet in subnets)) for n in (1, 2))
    return ClusterIdentity("prod", tuple(nodes))


def test_an_added_link_does_not_make_a_new_cluster():
    assert groups_of(without_ids(1), without_ids(1, 2), without_ids(3)) == "AAB"


def test_a_case_with_one_link_stays_apart_from_clusters_whose_second_links_differ():
    assert groups_of(without_ids(1, 2), without_ids(1, 3), without_ids(1)) == "ABC"


def test_a_fence_is_listed_with_the_start_and_the_first_step_of_its_incident():
    def finding(name, title):
        return schema.Finding(id=name, rule=name, class_="fencing", criticality="high", confidence=0.9, title=title)

    steps = [
        schema.AdvisedStep(remedy=schema.Remedy(text="Check the NIC", step="look"), haste="now", findings=["hang"]),
        schema.AdvisedStep(
            remedy=schema.Remedy(text="Check the corosync links", step="look"), haste="now", findings=["fence"]
        ),
    ]
    document = schema.Document(
        schema="pveforensics.case/1",
        findings=[finding("hang", "NIC eno1 hung"), finding("fence", "pve1 was fenced")],
        incidents=[schema.Incident(id="i1", root="hang", head="fence", findings=["hang", "fence"])],
        summary=summary_of("fence", cause="hang"),
        steps=steps,
    )
    hang, fence = rows_of_document(document).findings
    assert (fence.began_with, fence.action, hang.began_with) == ("NIC eno1 hung", "Check the NIC", "")


def summary_of(main, cause):
    incident = schema.IncidentSummary(incident="i1", head=main, cause=schema.IncidentCause(finding=cause))
    return schema.Summary(incident="i1", incidents=[incident])


@pytest.mark.parametrize(("main", "began_with"), [("panic", ""), ("quorum", "panic")])
def test_the_root_cause_and_the_leading_failure_are_those_of_the_report(main, began_with):
    names = ["reboot", "panic", "quorum"]
    findings = [
        schema.Finding(id=name, rule=name, class_="fencing", criticality="high", confidence=0.9, title=name)
        for name in names
    ]
    document = schema.Document(
        schema="pveforensics.case/1",
        findings=findings,
        incidents=[schema.Incident(id="i1", root="reboot", head="quorum", findings=names)],
        summary=summary_of(main, cause="panic"),
    )
    rows = rows_of_document(document).findings
    assert [row.began_with for row in rows] == ["", "", "panic"]
    assert [row.finding_id for row in rows if row.leads_report] == [main]
    (counted,) = (row.named_by_incident() for row in rows if row.head)
    assert (counted.rule, counted.title, counted.began_with) == ("quorum", main, began_with)
