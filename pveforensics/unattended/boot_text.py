"""What the mail after a reboot selects from the report: the incidents of that reboot, and what is wrong now."""

from collections.abc import Sequence

from pveforensics.case import schema
from pveforensics.model import IncidentCategory, join_names
from pveforensics.model.wording import count_words, guest_label, list_nodes, sort_names
from pveforensics.report.phrases import as_sentence, time_us
from pveforensics.report.prose import plain_prose
from pveforensics.report.safe_text import as_one_line, wrap_lines
from pveforensics.report.story.compose import StoryReport
from pveforensics.report.terminal import answer_sections, terminal_summary
from pveforensics.report.text_reading import TextReading
from pveforensics.unattended.advice_text import advice_part
from pveforensics.unattended.mail_text import MAIL_WIDTH, MailPart

_MOST_GUESTS_IN_SUBJECT = 3


def describe_outcome(report: StoryReport, incidents: Sequence[schema.IncidentSummary]) -> str:
    """Return the guests and the cause for the subject, which is all that a phone shows."""
    sentences = [_describe_guests([row for incident in incidents for row in report.impacts[incident.incident]])]
    for incident in incidents:
        label = f"Cause on {list_nodes(incident.nodes)}" if len(incidents) > 1 and incident.nodes else "Cause"
        cause = plain_prose(incident.cause.brief, report.clock, time_us(incident.start))
        sentences.append(as_sentence(f"{label}: {cause or 'unknown'}"))
    return as_one_line(" ".join(dict.fromkeys(filter(None, sentences))))


def _describe_guests(rows: Sequence[schema.ImpactRow]) -> str:
    """Name the guests that are still down, or else those with a known effect."""
    still_down = [row for row in rows if row.ongoing and row.effect == "down"]
    affected = still_down or [row for row in rows if row.effect != "unknown"]
    if not affected:
        return ""
    names = sort_names({guest_label(row.guest) for row in affected})
    return f"{'Still down' if still_down else 'Affected'}: {join_names(names, _MOST_GUESTS_IN_SUBJECT)}."


def mail_body(report: StoryReport, incidents: Sequence[schema.IncidentSummary]) -> str:
    """Return the summary of the leading incident, followed by the other `incidents`, which are separate reboots."""
    own_ids = {incident.incident for incident in incidents}
    blocks = [terminal_summary(report, MAIL_WIDTH, offers_others=False)]
    blocks += (_describe_separately(report, incident) for incident in incidents if incident.incident != report.lead_id)
    others = (incident for incident in report.summary.incidents if incident.incident not in own_ids)
    if count := sum(incident.category == IncidentCategory.OUTAGE for incident in others):
        blocks.append(f"The report lists {count_words(count, 'other outage')}.")
    return "\n\n".join(blocks)


def mail_parts(report: StoryReport, incidents: Sequence[schema.IncidentSummary]) -> tuple[MailPart, ...]:
    """Return the parts of the short text, in which the status and the advice take precedence over the story."""
    reading = TextReading(report)
    sections = answer_sections(reading, MAIL_WIDTH)
    cautions = (plain_prose(caution.text, report.clock) for caution in reading.cautions)
    separate = (incident for incident in incidents if incident.incident != report.lead_id)
    return (
        *map(MailPart, sections.opening),
        MailPart(sections.events, is_optional=True),
        advice_part(sections.repair, reading.repairs, cautions, report.clock),
        *(MailPart(_describe_separately(report, incident)) for incident in separate),
    )


def _describe_separately(report: StoryReport, incident: schema.IncidentSummary) -> str:
    """Return the beginning of another story, as one paragraph of the mail."""
    if incident.incident not in report.pages:
        headline = plain_prose(incident.headline, report.clock.with_dates(), time_us(incident.start))
        return "\n".join(["SEPARATE INCIDENT", *wrap_lines(headline, MAIL_WIDTH)])
    reading = TextReading(report.pages[incident.incident])
    opening = " ".join(passage.plain for passage in (reading.headline, *reading.introduction))
    texts = (opening, reading.status(), *(passage.plain for passage in (*reading.alert_lines, *reading.explanation)))
    return "\n".join(["SEPARATE INCIDENT", *(line for text in texts for line in wrap_lines(text, MAIL_WIDTH))])
