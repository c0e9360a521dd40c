"""Each incident of a cluster with a past is decided once."""

import html
import re
from functools import cached_property

import pytest
from support.checks.case_facts import leading_incident
from support.simulations.cluster_simulation import tarball
from support.simulations.random_histories import HOUR, OUTAGES, random_history
from support.variations import seeds

from pveforensics.case.document import make_document
from pveforensics.compare.document import make_comparison
from pveforensics.compare.reports import ComparedReport
from pveforensics.fleet.rows import rows_of_document
from pveforensics.model import NodeEndQuery, Options
from pveforensics.pipeline import analyze
from pveforensics.report.html import report_html
from pveforensics.report.markdown import markdown_summary
from pveforensics.rulepack import load_pack
from pveforensics.unattended import boot_analysis
from pveforensics.unattended.store import ARCHIVE

PACK = load_pack((), examples=False)
SEEDS = seeds(7)
_TIME = re.compile(r"(on )?(\d{4}-\d\d-\d\d|\d+ (Mar|Apr|May|Jun)( 2026)?)|\bat\b|\d\d:\d\d(:\d\d)?|UTC|CES?T")


class AnalyzedHistory:
    """A random history with its report, which all tests of one seed share."""

    def __init__(self, seed, folders):
        self.history = random_history(seed)
        self._folders = folders
        self.bundle = self.write()
        self.case = case_of(self.bundle)
        self.document = make_document(self.case)
        self.findings = {finding.id: finding for finding in self.case.findings}
        self.outages = [incident for incident in self.case.summary.incidents if incident.category == "outage"]

    def write(self, *added, until=None):
        path = self._folders.mktemp("history") / ARCHIVE
        path.write_bytes(tarball(self.history.files(*added, until=until), mtime=1_790_000_000))
        return path

    @cached_property
    def selections(self):
        """Each outage with the case that `--at` gives for it."""
        return [(outage, case_of(self.bundle, at=outage.start.plus(1).iso())) for outage in self.outages]


@pytest.fixture(scope="module", params=SEEDS)
def past(request, tmp_path_factory):
    return AnalyzedHistory(request.param, tmp_path_factory)


def case_of(bundle, **options):
    return analyze([str(bundle)], PACK, Options(logs=False, **options))


def incidents_of(case, fault):
    return [incident for incident in case.summary.incidents if incident.start and fault.includes(incident.start)]


def decisions(case, incident):
    """Return what was decided about an incident, without the ids, which depend on its lines."""
    findings = {finding.id: (finding.rule, finding.nodes, finding.start) for finding in case.findings}
    rows = (row for row in case.impact if row.incident == incident.incident)
    return {
        "main": findings[incident.head],
        "cause": (findings.get(incident.cause.finding), incident.cause.basis, incident.cause.brief),
        "guests": [(row.guest, row.effect, row.start, row.end) for row in rows],
        "rating": (incident.category, incident.status, incident.impact_level),
    }


def words(text):
    """Return a text without its markup, dates and times, which each output writes in its own way."""
    plain = html.unescape(re.sub(r"<[^<>]*>", "", text))
    undated = _TIME.sub("", plain)
    return " ".join(re.findall(r"[a-z0-9]+", undated.lower()))


def assert_tells(text, incident):
    """Check that a text has an incident's main failure and its cause. A long headline leaves the cause for later."""
    main_failure = re.split(
        r"\. | because | (?:at|by|since|between|before)(?: about| least)? \d{4}-", incident.headline
    )[0]
    told = words(text)
    assert words(main_failure) in told
    if incident.cause.basis != "unknown":
        assert words(incident.cause.text.split(". ")[0]) in told or words(incident.cause.brief) in told


def test_each_fault_that_is_an_outage_is_listed_once(past):
    for fault in (fault for fault in past.history.faults if fault.kind in OUTAGES):
        found = [(incident.category, incident.status) for incident in incidents_of(past.case, fault)]
        assert found == [("outage", "recovered")], fault


def test_no_fault_is_split_into_several_incidents(past):
    for fault in past.history.faults:
        assert len(incidents_of(past.case, fault)) <= 1, fault


def test_an_incident_on_another_day_changes_no_other(past):
    longer = case_of(past.write(past.history.unrelated))
    for fault in past.history.faults:
        before = [decisions(past.case, incident) for incident in incidents_of(past.case, fault)]
        after = [decisions(longer, incident) for incident in incidents_of(longer, fault)]
        assert after == before, (fault, past.history.unrelated)


def test_a_warning_that_passed_without_a_repair_displaces_no_outage_of_the_last_day(past):
    warning = past.history.warning
    until = warning.at + HOUR
    without, longer = case_of(past.write(until=until)), case_of(past.write(warning, until=until))
    assert leading_incident(without).category == "outage"
    assert decisions(longer, leading_incident(longer)) == decisions(without, leading_incident(without)), warning


def test_every_outage_has_a_headline_a_cause_and_its_own_steps(past):
    members = {incident.id: set(incident.findings) for incident in past.case.incidents}
    for outage, selected in past.selections:
        assert outage.headline
        assert outage.cause.basis == "unknown" or (outage.cause.text and outage.cause.brief), outage.title
        assert decisions(selected, leading_incident(selected)) == decisions(past.case, outage)
        first_action = next(step for step in selected.steps if step.remedy.step != "hold")
        assert members[outage.incident].intersection(first_action.findings), outage.title


def test_the_page_tells_every_outage(past):
    page = report_html(past.document)
    for outage in past.outages:
        assert_tells(page, outage)


def test_the_ticket_tells_the_selected_outage(past):
    for outage, selected in past.selections:
        assert_tells(markdown_summary(make_document(selected)), outage)


def test_the_mail_after_a_reboot_tells_that_outage(past, monkeypatch):
    monkeypatch.setattr(boot_analysis, "load_pack", lambda *_, **__: PACK)
    resets = [fault for fault in past.history.faults if fault.kind in ("fence", "power_cut")]
    for fault in resets[-1:]:
        (outage,) = incidents_of(past.case, fault)
        reboot = NodeEndQuery(fault.node, outage.start.plus(-120).us)
        mail = boot_analysis.analyze_reboots(past.bundle.parent, (reboot,), "").summary
        assert_tells(mail, outage)


def test_the_report_of_a_guest_has_the_same_incidents(past):
    downtimes = [row for row in past.case.impact if row.effect == "down"]
    whole = {incident.incident: incident for incident in past.case.summary.incidents}
    for guest in {row.guest for row in downtimes}:
        summary = case_of(past.bundle, guest=guest).summary
        own = {incident.incident: incident for incident in summary.incidents}
        for key in (row.incident for row in downtimes if row.guest == guest):
            assert (own[key].head, own[key].cause) == (whole[key].head, whole[key].cause)
        assert summary.root_cause in (whole[summary.incident].cause.finding, None)


def test_compare_names_the_same_main_failures(past):
    healthy = make_document(case_of(past.write(until=HOUR)))
    comparison = make_comparison(ComparedReport(healthy, "old"), ComparedReport(past.document, "new"))
    main_rules = {past.findings[incident.head].rule for incident in past.case.summary.incidents}
    linked = {key for incident in past.case.incidents if incident.findings[1:] for key in incident.findings}
    single_rules = {finding.rule for finding in past.case.findings if finding.id not in linked}
    named = {row.rule for row in comparison.rows if row.head}
    assert {past.findings[outage.head].rule for outage in past.outages} <= named <= main_rules | single_rules


def test_fleet_names_the_same_main_failures_and_causes(past):
    rows = {row.incident_id: row.named_by_incident() for row in rows_of_document(past.document).findings if row.head}
    for outage in past.outages:
        row = rows[outage.incident]
        assert row.title == past.findings[outage.head].title
        assert (row.began_with or row.title) == past.findings[outage.cause.finding].title
