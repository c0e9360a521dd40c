"""A mail may name a repair instead of showing it, but it never hides that data is at risk."""

import pytest
from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.model import RepairStage
from pveforensics.report.repairs import display_repairs, select_repairs
from pveforensics.report.story.compose import StoryReport
from pveforensics.unattended.advice_text import advice_part
from pveforensics.unattended.boot_text import mail_parts
from pveforensics.unattended.mail_text import MailPart, fit_parts

OTHER = schema.Repair(goal="Restore quorum", findings=["other"], immediate=True)
RESCUE = schema.Repair(
    goal="Save the newer disk", stage=RepairStage.DATA, cautions=["Do not migrate"], findings=["other"], immediate=True
)


@pytest.mark.parametrize(("preceding", "has_details"), [(100, True), (1680, False), (1790, True)])
def test_the_warning_about_data_is_never_displaced(preceding, has_details):
    clock = StoryReport(schema.Document(schema="pveforensics.case/1")).clock
    advice = advice_part("zfs rename\n" * 200, select_repairs(display_repairs([RESCUE])), (), clock)
    text = fit_parts([MailPart("x" * preceding), advice], 1800)
    assert "Data is at risk." in text
    assert "zfs" not in text
    assert ("Repair: Save the newer disk.\nCaution: Do not migrate." in text) == has_details


@pytest.mark.parametrize(("other", "is_named"), [(OTHER, False), (RESCUE, True)])
def test_the_short_boot_mail_names_the_repair_of_another_problem_only_if_it_saves_data(other, is_named):
    summary = schema.Summary(headline="A failure.", impact_level="major")
    document = schema.Document(schema=schema.SCHEMA, summary=summary, repairs=[replace(other, id="r-1")])
    text = " ".join(fit_parts(mail_parts(StoryReport(document), []), 1800).split())
    assert (other.goal in text, "puts data at risk" in text) == (is_named, is_named)
