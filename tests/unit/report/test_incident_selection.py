"""Every output takes its incidents from the summary, here that of a cluster with a past."""

import pytest
from msgspec.structs import replace
from support.shared_cases import recording_case

from pveforensics.case import schema
from pveforensics.case.document import make_document
from pveforensics.compare.reports import ComparedReport
from pveforensics.compare.rows import compare_findings
from pveforensics.report.downtime_table import downtime_csv
from pveforensics.report.story.compose import StoryReport
from pveforensics.unattended.boot_text import describe_outcome, mail_body

CASE = "qemu-process-killed"


@pytest.fixture(scope="module")
def report():
    return StoryReport(make_document(recording_case(CASE)))


@pytest.fixture(scope="module")
def past_outages(report):
    others = (incident for incident in report.summary.incidents if incident.incident != report.lead_id)
    outages = [incident for incident in others if incident.category == "outage"]
    assert outages
    return outages


def test_the_actor_is_the_last_column_of_the_downtimes(report):
    row = replace(report.doc.downtimes[0], actor="helpdesk@pve")
    header, line = downtime_csv(StoryReport(replace(report.doc, downtimes=[row]))).splitlines()
    assert header.endswith('"incident","actor"')
    assert line.endswith('"helpdesk@pve"')


def test_a_comparison_ranks_the_main_failure_of_the_report_first(report):
    empty = replace(report.doc, findings=[], incidents=[])
    # The released `head` of an incident can be another finding.
    incidents = [replace(incident, head="f-other") for incident in report.doc.incidents]
    rows = compare_findings(
        ComparedReport(empty, "old"), ComparedReport(replace(report.doc, incidents=incidents), "new")
    )
    first = min(rows, key=lambda row: row.order_in_report)
    assert first.head
    assert first.rule == report.findings[report.lead.head].rule


def test_the_subject_of_the_boot_mail_has_guests_and_cause(report):
    (fence,) = (incident for incident in report.summary.incidents if incident.kind == "self-fence")
    guests, cause = describe_outcome(report, [fence]).split(" Cause: ")
    assert guests.startswith("Affected: CT 200, CT 201")
    assert "corosync" in cause


@pytest.mark.parametrize("stage", ["data", "guests"])
def test_the_boot_mail_has_the_repair_of_a_past_incident_only_if_it_saves_data(report, past_outages, stage):
    step = schema.RepairStep(text="Copy the disk.", command="zfs send tank/a")
    keys = {"cautions": ["Do not replicate."], "findings": [past_outages[0].head], "immediate": True}
    repair = schema.Repair(id="r-1", goal="Save it.", stage=stage, steps=[step], **keys)
    body = mail_body(StoryReport(replace(report.doc, repairs=[repair])), [report.lead])
    assert [part in body for part in (step.command, "Do not replicate.")] == [stage == "data"] * 2
