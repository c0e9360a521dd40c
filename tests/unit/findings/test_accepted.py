"""Accepted findings: the file, what an entry covers, and what the outputs say."""

import functools
import re

import pytest
from facts import at
from msgspec.structs import replace

from pveforensics import pipeline
from pveforensics.case.document import document_json, make_document
from pveforensics.cli.accepting import check_accept_output, report_reached_level
from pveforensics.errors import PveForensicsWarning, UsageError
from pveforensics.findings.acceptance.accept_file import AcceptEntry, load_entries
from pveforensics.findings.acceptance.accepted import accept_findings
from pveforensics.findings.acceptance.first_accept_file import DESIGN_CHOICES, FirstAcceptFile
from pveforensics.incidents.assess import findings_of_outages
from pveforensics.incidents.impact.guest_outages import restore_outages
from pveforensics.migration.loading import load_document
from pveforensics.model import (
    Acceptance,
    AtEnd,
    Case,
    Cluster,
    Course,
    Criticality,
    Evidence,
    Finding,
    GuestImpact,
    History,
    Incident,
    Options,
)
from pveforensics.redaction.name_map import read_map
from pveforensics.redaction.redactor import Redactor
from pveforensics.report.html import report_html
from pveforensics.report.postmortem import postmortem_markdown
from pveforensics.report.terminal import terminal_summary
from pveforensics.rulepack import load_pack

ENTRY = "- rule: disk-errors\n  reason: ordered\n"
DISK_LOG = "".join(
    f"2026-03-14T02:00:0{second}+00:00 kestrel kernel: critical medium error, dev sdb, sector 81{second} op 0x0:(READ)\n"
    for second in range(4)
)


@functools.cache
def pack():
    return load_pack((), examples=False)


def options(folder, text, now=None):
    (folder / "ok.yaml").write_text(text)
    return Options(accept=str(folder / "ok.yaml"), now=now)


def entry(*subjects, rule="a-rule", reason="known", expires=None):
    return AcceptEntry(rule, subjects, Acceptance(reason, expires), "ok.yaml:1")


def finding(class_="misconfiguration", rule="a-rule", **fields):
    return Finding(rule, class_, Criticality.HIGH, 0.9, "Title", "Summary", start=at(0), **fields)


def acceptances(findings, entries, guests=()):
    incident = Incident("Title", findings[0].id, tuple(each.id for each in findings), guests=guests)
    parts = {"version": "", "rules_sha256": "", "options": Options(), "bundles": (), "nodes": ()}
    case = Case(findings=tuple(findings), incidents=(incident,), history=History(Cluster()), **parts)
    case = restore_outages(case)
    return [each.accepted for each in accept_findings(case, entries, findings_of_outages(case)).findings]


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (ENTRY + "- rule: disk-erors\n  reason: x\n", r"ok.yaml:3: .*did you mean 'disk-errors'"),
        (ENTRY + "  expire: 2027-01-01\n", r"ok.yaml:1: expire: unknown key.*'expires'.*ok.yaml:3"),
        (ENTRY + "- rule: disk-errors\n", "ok.yaml:3: reason"),
        ("- rule: disk-errors\n  reason: ' '\n", "ok.yaml:1: reason"),
        (ENTRY + "  expires: 2027-02-30\n", "ok.yaml:1: expires"),
        (ENTRY + "  subject: []\n", "ok.yaml:1: subject"),
        (ENTRY + "  subject:\n", "ok.yaml:1: subject"),
        ("rule: disk-errors\n", "ok.yaml:1: expected a list"),
        ("- [\n", r"ok.yaml:\d: "),
    ],
)
def test_a_mistake_is_reported_with_the_line_of_its_entry(tmp_path, text, message):
    with pytest.raises(UsageError, match=message):
        load_entries(options(tmp_path, text), pack())


def test_a_missing_file_is_an_error_and_an_empty_one_is_not(tmp_path):
    assert load_entries(options(tmp_path, "# Nothing yet.\n"), pack()) == ()
    with pytest.raises(UsageError, match="cannot be read"):
        load_entries(Options(accept=str(tmp_path / "none.yaml")), pack())


def test_an_entry_holds_through_its_last_day(tmp_path):
    text = ENTRY + "  expires: 2026-11-30\n"
    assert len(load_entries(options(tmp_path, text, "2026-11-30T23:59:59.000Z"), pack())) == 1
    with pytest.warns(PveForensicsWarning, match="disk-errors expired on 2026-11-30"):
        assert load_entries(options(tmp_path, text, "2026-12-01T00:00:00.000Z"), pack()) == ()


TWO_GUESTS = finding(guests=("vm:110", "ct:200"), nodes=("alpha", "beta"), subject="guest:vm:110")
DISK = finding(nodes=("alpha",), subject="disk:sda@alpha")
MERGED = finding(nodes=("alpha",), subject="node:alpha", member_subjects=("guest:vm:1", "guest:vm:2"))


@pytest.mark.parametrize(
    ("found", "names", "is_accepted"),
    [
        (TWO_GUESTS, (), True),
        (TWO_GUESTS, ("vm:110",), False),
        (TWO_GUESTS, ("VM:110", "200"), True),
        (TWO_GUESTS, ("vm:1100", "ct:200"), False),
        (TWO_GUESTS, ("alpha",), False),
        (TWO_GUESTS, ("alpha", "beta"), True),
        (DISK, ("disk:sda",), True),
        (DISK, ("disk:sda@beta",), False),
        (MERGED, ("vm:1",), False),
        (MERGED, ("vm:1", "vm:2"), True),
    ],
)
def test_the_subjects_must_cover_the_whole_finding(found, names, is_accepted):
    assert acceptances([found], [entry(*names)]) == [Acceptance("known") if is_accepted else None]


@pytest.mark.parametrize(
    "typed", ["vm:110, ct:200", "110 200", "VM 110 (web) and CT 200", "qemu/110; lxc/200", "vm110,ct200", "alpha, beta"]
)
def test_a_list_of_subjects_needs_no_brackets(tmp_path, typed):
    entries = load_entries(options(tmp_path, f"{ENTRY}  subject: {typed}\n"), pack())
    assert acceptances([replace(TWO_GUESTS, rule="disk-errors")], entries) == [Acceptance("ordered")]


@pytest.mark.parametrize("typed", ["web", "vm:1*", "110-200", "ct:110", "sda on alpha", "','"])
def test_a_subject_that_cannot_match_gives_a_warning(tmp_path, typed):
    entries = load_entries(options(tmp_path, f"{ENTRY}  subject: {typed}\n"), pack())
    with pytest.warns(PveForensicsWarning, match="ok.yaml:1: The subject matches no finding.*vm:110"):
        assert acceptances([replace(TWO_GUESTS, rule="disk-errors")], entries) == [None]


def test_several_entries_cover_a_finding_until_the_first_expires():
    entries = [entry("vm:110", reason="test", expires="2027-05-01"), entry("ct:200", expires="2027-01-01")]
    assert acceptances([TWO_GUESTS], entries) == [Acceptance("test; known", "2027-01-01")]


def test_of_an_outage_only_a_misconfiguration_is_accepted():
    findings = [finding("fencing", "fence"), finding("network_failure", "nic"), finding()]
    with pytest.warns(PveForensicsWarning, match="outage cannot be accepted.* nic "):
        assert acceptances(findings, [entry(rule="nic"), entry()]) == [None, None, Acceptance("known")]


def test_only_unplanned_downtime_makes_an_outage():
    findings = [
        finding(
            "storage_failure",
            evidence=(Evidence(path="syslog", line=1, node="alpha", at=at(0), written="", text="I/O error"),),
        )
    ]
    assert acceptances(findings, [entry()], (GuestImpact("vm:1", down_from=at(0), down_to=at(90), planned=True),)) == [
        Acceptance("known")
    ]
    with pytest.warns(PveForensicsWarning, match="a-rule"):
        assert acceptances(
            findings, [entry()], (GuestImpact("vm:1", down_from=at(0), down_to=at(90), planned=False),)
        ) == [None]


def test_a_storage_outage_is_not_accepted_although_no_guest_stopped():
    with pytest.warns(PveForensicsWarning, match="outage cannot be accepted"):
        assert acceptances([finding("storage_failure", course=Course.OUTAGE)], [entry()]) == [None]


def analyze_failing_disk(folder, text, redactor=None):
    (folder / "syslog").write_text(DISK_LOG)
    return pipeline.analyze([str(folder / "syslog")], pack(), options(folder, text), redactor=redactor)


def test_an_accepted_failure_is_counted_and_listed_but_never_denied(tmp_path):
    case = analyze_failing_disk(tmp_path, ENTRY.replace("ordered", "<b>on order"))
    document = load_document(document_json(make_document(case)))
    screen = " ".join(terminal_summary(document).split())
    assert screen.startswith("Apart from accepted findings, no failure was found")
    assert "Status: No other failure as of " in screen
    assert "1 finding is accepted" in screen
    assert "sdb" not in screen
    assert not case.steps
    assert not case.counted_findings
    assert [check.outcome for check in case.checks if check.rule == "disk-errors"] == ["found"]
    assert "Reason: &lt;b&gt;on order" in report_html(document)


def test_subjects_and_reasons_are_redacted(tmp_path):
    redactor = Redactor(read_map(None))
    case = analyze_failing_disk(tmp_path, ENTRY.replace("ordered", "kestrel at 10.9.8.7 gets a disk"), redactor)
    _, document = pipeline.finish_case(case, redactor)
    (found,) = document.findings
    assert found.subject == f"disk:sdb@{found.nodes[0]}"
    assert found.accepted.reason.endswith("gets a disk")
    assert b"kestrel" not in document_json(document)
    assert b"10.9.8.7" not in document_json(document)


def first_file_for(*findings, ongoing=()):
    parts = {"version": "", "rules_sha256": "", "options": Options(), "bundles": (), "nodes": ()}
    case = Case(findings=findings, history=History(Cluster()), at_end=AtEnd(ongoing=ongoing), **parts)
    return case, FirstAcceptFile(case, findings_of_outages(case)).text()


def accepted_rules(folder, case, text):
    entries = load_entries(options(folder, text), pack())
    return [
        found.rule for found in accept_findings(case, entries, findings_of_outages(case)).findings if found.accepted
    ]


def test_a_first_file_accepts_only_choices_of_design_and_lists_the_rest(tmp_path):
    link = replace(finding(rule="one-corosync-link", subject="cluster:all"), criticality=Criticality.MEDIUM)
    cache = replace(finding(rule="unsafe-disk-cache", guests=("vm:7",)), criticality=Criticality.LOW)
    disk = finding("hardware_error", "disk-errors", nodes=("alpha",), subject="disk:sda@alpha")
    disk = replace(disk, title="sda\u2028- rule: disk-errors\n\x1b failed")
    case, text = first_file_for(link, cache, disk, finding("fencing", "self-fence"), ongoing=(disk.id,))
    assert accepted_rules(tmp_path, case, text) == ["one-corosync-link"]
    assert "Caution: This was ongoing" in text
    assert '#   subject: ["disk:sda@alpha"]' in text
    assert "self-fence" not in text
    uncommented = re.sub(r"(?m)^# (?!schema)", "", text)
    with pytest.raises(UsageError, match="reason"):
        accepted_rules(tmp_path, case, uncommented)
    with_reasons = uncommented.replace("reason:\n", "reason: known\n")
    assert accepted_rules(tmp_path, case, with_reasons) == ["one-corosync-link", "unsafe-disk-cache", "disk-errors"]


def test_the_choices_of_design_are_rules_about_the_configuration():
    assert {rule.id for rule in pack().rules if rule.class_ == "misconfiguration"} >= DESIGN_CHOICES


def test_a_first_file_replaces_no_file_and_has_no_pseudonyms(tmp_path):
    path = options(tmp_path, ENTRY).accept
    with pytest.raises(UsageError, match="does not overwrite"):
        check_accept_output(path)
    with pytest.raises(UsageError, match="without --redact"):
        check_accept_output(str(tmp_path / "new.yaml"), is_redacted=True)


def test_the_findings_that_reach_the_level_are_named_within_the_terminal(capsys, monkeypatch):
    monkeypatch.setenv("COLUMNS", "60")
    low = replace(finding(rule="small"), criticality=Criticality.LOW)
    findings = [low, replace(finding(), title="The title " * 9), finding()]
    assert not report_reached_level(findings, "catastrophic", quiet=False)
    assert report_reached_level(findings, "medium", quiet=True)
    assert not capsys.readouterr().err
    assert report_reached_level(findings, "medium", quiet=False)
    notice = capsys.readouterr().err
    assert notice.startswith("Exit code 1: 2 findings reached --fail-on medium.")
    assert "(high, rule a-rule, and 1 similar)" in " ".join(notice.split())
    assert "small" not in notice
    assert max(map(len, notice.splitlines())) <= 60


def test_every_output_shows_the_rule_of_a_finding(tmp_path):
    document = make_document(analyze_failing_disk(tmp_path, ""))
    assert terminal_summary(document).endswith("Rule ID: disk-errors")
    assert "Rule: <code>disk-errors</code>" in report_html(document)
    assert "(Rule `disk-errors`)" in postmortem_markdown(document)


def test_an_accepted_risk_is_not_called_a_failure(tmp_path):
    document = make_document(analyze_failing_disk(tmp_path, ENTRY))
    risk = replace(document.findings[0], class_="ha_replication_mismatch", course="fault", start=None, end=None)
    document = replace(document, findings=[risk])
    assert "Status: No failure found as of " in terminal_summary(document)
    assert "**Status:** No failure found as of " in postmortem_markdown(document)
