"""The overview page and the terminal summary of a fleet."""

import html
import re

import pytest
from msgspec.structs import replace
from support.documents.fleet_documents import busy_fleet, cluster, days_ago, fault, fleet, recurrence_in, risk_in

from pveforensics.case.fleet_schema import FleetCluster, FleetFile, VersionCorrelation
from pveforensics.report.fleet.content import FleetContent, named_clusters
from pveforensics.report.fleet.html import fleet_markdown, overview_html
from pveforensics.report.fleet.sections import describe_state
from pveforensics.report.fleet.terminal import fleet_terminal
from pveforensics.sources.saved_text.own_outputs import is_own_output

HOSTILE = '"><script>alert(1)</script>\x1b[31m\u202e\udcff\n[x](https://example.com)' + "W" * 5000
NAS = fault(6, "nas", "Storage nas did not respond", "medium")
NOTHING_READ = fleet(unread=[FleetFile(path="a/upload.tgz", reason="The file is empty")])


def page_text(document):
    body = overview_html(document).partition("<main>")[2].partition("<textarea")[0]
    return " ".join(html.unescape(re.sub(r"<[^>]*>", "", body)).split())


def terminal_text(document):
    return " ".join(fleet_terminal(document).split())


def fenced_twice(number, age=5, **fields):
    return cluster(number, age, cases=2, faults=[fault(age + 100), fault(age + 1)], **fields)


def correlation(with_version, without_version):
    return VersionCorrelation(
        component="nic-firmware", version="9.20", rule="nic-trouble", with_=with_version, without=without_version
    )


both_outputs = pytest.mark.parametrize("text_of", [page_text, terminal_text])


@both_outputs
def test_an_ongoing_failure_is_stated_with_the_date_of_the_logs(text_of):
    text = text_of(fleet([cluster(1, ongoing=[NAS]), cluster(2)]))
    assert "1 of 2 clusters had an ongoing failure at the end of its newest logs." in text
    assert "customer-1 / prod: Storage nas did not respond. This was ongoing when the logs ended on 26 Nov (5" in text


def test_a_failure_in_old_logs_is_counted_but_not_called_current():
    text = page_text(fleet([cluster(1, age=400, ongoing=[NAS])]))
    assert "The cluster had an ongoing failure at the end of its newest logs." in text
    assert "These logs are undated or more than 90 days old, so the current state is unknown." in text
    assert "The logs end on 27 Oct 2025 (400 days ago)." in text


@both_outputs
def test_the_headline_counts_ongoing_failures_in_recent_and_old_logs(text_of):
    text = text_of(fleet([cluster(1, ongoing=[NAS]), cluster(2, age=400, ongoing=[NAS]), cluster(3)]))
    assert "2 of 3 clusters had an ongoing failure at the end of their newest logs." in text
    assert "For 1 of them, the logs are undated or more than 90 days old" in text


@both_outputs
def test_a_contact_names_the_start_of_the_incident(text_of):
    text = text_of(fleet([cluster(1, ongoing=[replace(NAS, began_with="NIC eno1 on pve1 hung")])]))
    assert "Start of the incident: NIC eno1 on pve1 hung." in text


@both_outputs
def test_a_recurrence_outranks_a_milder_failure_only_if_that_is_not_recent(text_of):
    recent, older = fenced_twice(1, ongoing=[NAS]), fenced_twice(2, age=60, ongoing=[NAS])
    text = text_of(fleet([recent, older], [recurrence_in(recent), recurrence_in(older)]))
    assert "customer-1 / prod: Storage nas did not respond." in text
    assert "customer-2 / prod: pve2 was reset by its watchdog. This happened on 1 Oct and was the latest of 2" in text


def test_a_recent_severe_fault_is_the_reason_even_if_a_milder_one_recurs():
    repeated = cluster(1, cases=2, faults=[replace(NAS, start=days_ago(100)), NAS])
    fenced = replace(repeated, faults=[*repeated.faults, fault(5)], new_faults=[fault(5)])
    text = page_text(fleet([fenced], [recurrence_in(repeated)]))
    assert "prod: pve2 was reset by its watchdog. This happened on 26 Nov. The cluster has had 1 recurring" in text
    assert "The most severe fault was “Watchdog reset (self-fencing)”." in text
    assert "watchdog. (26 Nov, new) Storage nas did not respond. (25 Nov)" in text


def test_a_severe_fault_that_still_recurs_outranks_a_milder_recent_one():
    fenced = cluster(1, cases=3, faults=[fault(200), fault(41)])
    text = page_text(fleet([replace(fenced, faults=[*fenced.faults, NAS])], [recurrence_in(fenced)]))
    assert "prod: pve2 was reset by its watchdog. This happened on 21 Oct and was the latest of 2" in text


def test_a_single_fault_long_before_the_newest_logs_is_no_reason_to_call():
    assert "no reason to contact a customer" in page_text(fleet([cluster(1, cases=2, faults=[fault(200)])]))


def test_a_past_fault_is_chosen_by_its_incident_and_says_that_it_ended():
    panic = replace(NAS, title="pve1 went down", criticality="low", incident_severity="catastrophic", recovered=True)
    text = page_text(fleet([cluster(1, faults=[NAS, panic])]))
    assert re.search(r"prod: pve1 went down\. This happened on \d+ Nov, and the logs show a recovery\.", text)


def test_the_headline_does_not_hide_an_unknown_state():
    text = page_text(fleet([cluster(1, faults=[NAS], status="unknown"), cluster(2)]))
    assert "1 of 2 clusters had a fault. No ongoing failure was found, but the state of 1 cluster is unknown." in text


def test_an_uncertain_fault_is_called_possible():
    document = fleet([cluster(1, ongoing=[replace(NAS, confidence=0.5)])])
    assert "Storage nas did not respond (possible)." in page_text(document)


@both_outputs
@pytest.mark.parametrize(("with_version", "warns"), [((5, 6), True), ((71, 80), False)])
def test_a_correlation_has_both_counts_and_warns_of_small_numbers(text_of, with_version, warns):
    text = text_of(fleet([cluster(1)], versions=[correlation(with_version, (6, 155))]))
    assert "NIC firmware 9.20 correlates with “NIC link losses that affected corosync”" in text
    assert "{} of {}".format(*with_version) in text
    assert "6 of 155" in text
    assert ("The numbers are small" in text) is warns


@pytest.mark.parametrize(("size", "statement"), [(8, "too few clusters to tell"), (40, "No version was found")])
def test_the_page_says_why_no_version_is_listed(size, statement):
    assert statement in page_text(fleet([cluster(number) for number in range(size)]))


def test_a_risk_has_its_age_and_is_unknown_when_it_is_old():
    clusters = [cluster(1), cluster(2, age=120)]
    text = page_text(fleet(clusters, risks=[risk_in(each) for each in clusters]))
    assert "1 of 2 clusters had a configuration risk." in text
    assert "customer-1 / prod Corosync has only one link. As of 26 Nov (5 days ago). customer-2" in text
    assert "As of 3 Aug (120 days ago). The state today is unknown." in text


def test_a_cluster_without_logs_is_not_listed_as_free_of_findings():
    text = page_text(fleet([cluster(1), cluster(2, periods=[])]))
    assert "Clusters without findings 1 cluster." in text
    assert "customer-1 / prod The logs cover 3 d" in text


@both_outputs
def test_one_bundle_cannot_show_a_recurrence(text_of):
    text = text_of(fleet([cluster(1)]))
    assert "The cluster had no findings in the logs provided." in text
    assert "It takes two bundles of one cluster to show a recurrence." in text


@both_outputs
def test_a_run_without_an_analyzed_bundle_gives_the_reasons_and_no_good_news(text_of):
    text = text_of(NOTHING_READ)
    assert "No bundle was analyzed." in text
    assert "a/upload.tgz" in text
    assert "The file is empty" in text
    assert "None found" not in text


def test_clusters_with_the_same_name_get_different_labels():
    twins = [cluster(2, customer="iris"), cluster(1, customer="iris")]
    assert FleetContent(fleet(twins)).labels == {"c1": "iris / prod (1)", "c2": "iris / prod (2)"}


def test_a_large_fleet_links_exactly_the_named_clusters_and_counts_the_others():
    document = busy_fleet(620)
    page = overview_html(document)
    assert set(re.findall(r'href="(reports/[^"]*)"', page)) == {each.report for each in named_clusters(document)}
    assert len(named_clusters(document)) == 500
    assert "This list omits 120 clusters." in page
    assert "This list omits 120 files." in page
    assert set(re.findall(r'href="#([^"]*)"', page)) <= set(re.findall(r' id="([^"]*)"', page))


def test_hostile_text_is_harmless_in_every_output():
    document = busy_fleet(12, HOSTILE)
    page, terminal, markdown = overview_html(document), fleet_terminal(document), fleet_markdown(FleetContent(document))
    assert page.count("<script>") == 1
    assert not re.search(r"(?<!\\)<script", markdown)
    assert max(map(len, terminal.splitlines())) <= 80
    for output in (page, terminal, markdown):
        assert not re.search("[\x1b\u202e\udcff]", output)


@pytest.mark.parametrize("document", [busy_fleet(12), NOTHING_READ, fleet()])
def test_no_output_is_read_back_as_evidence(document):
    outputs = overview_html(document), fleet_terminal(document), fleet_markdown(FleetContent(document))
    assert [is_own_output(output.encode()) for output in outputs] == [True] * 3


@pytest.mark.parametrize(("unjudged", "state"), [(True, "Outage not ruled out"), (False, "No failure found")])
def test_a_cluster_without_logs_gets_no_all_clear(unjudged, state):
    assert describe_state(FleetCluster(cluster_id="lab", status="no_failure", unjudged=unjudged)) == state
