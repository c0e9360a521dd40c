"""What the mail after a reboot selects from the report: the incidents of that reboot, and what is wrong now."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.case.incident_lookup import incidents_by_finding
from pveforensics.model import IncidentCategory, RepairStage, join_names
from pveforensics.model.wording import count_words, guest_label, list_nodes, sort_names
from pveforensics.report.phrases import as_sentence, time_us
from pveforensics.report.prose import plain_prose
from pveforensics.report.safe_text import as_one_line, wrap_lines
from pveforensics.report.story.compose import ToldReport
from pveforensics.report.terminal import answer_sections, terminal_summary
from pveforensics.unattended.advice_text import advice_part
from pveforensics.unattended.mail_text import MAIL_WIDTH, MailPart

_MOST_GUESTS_IN_SUBJECT = 3
_PROTECTS_DATA = "overwritten"


def describe_outcome(report: ToldReport, incidents: Sequence[schema.IncidentSummary]) -> str:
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


def mail_body(report: ToldReport, incidents: Sequence[schema.IncidentSummary]) -> str:
    """Return the summary of the leading incident, followed by the other `incidents`, which are separate reboots."""
    own_ids = {incident.incident for incident in incidents}
    blocks = [terminal_summary(_select(report, own_ids), MAIL_WIDTH, offers_others=False)]
    blocks += (_describe_separately(report, incident) for incident in incidents if incident.incident != report.lead_id)
    others = (incident for incident in report.summary.incidents if incident.incident not in own_ids)
    if count := sum(incident.category == IncidentCategory.OUTAGE for incident in others):
        blocks.append(f"The full report lists {count_words(count, 'other outage')}.")
    return "\n\n".join(blocks)


def mail_parts(report: ToldReport, incidents: Sequence[schema.IncidentSummary]) -> tuple[MailPart, ...]:
    """Return the parts of the short text, in which the status and the advice take precedence over the story."""
    selected = ToldReport(_select(report, {incident.incident for incident in incidents}))
    sections = answer_sections(selected, MAIL_WIDTH)
    cautions = (caution for group in selected.what_to_do for caution in group.cautions)
    separate = (incident for incident in incidents if incident.incident != report.lead_id)
    return (
        *map(MailPart, sections.opening),
        MailPart(sections.story, is_optional=True),
        advice_part(sections.actions, selected.first_repairs, cautions, selected.clock),
        *(MailPart(_describe_separately(report, incident)) for incident in separate),
    )


def _select(report: ToldReport, own_ids: set[str]) -> schema.Document:
    """Return the report without the first screen's parts about other incidents."""
    rated = report.lead or report.summary
    summary = replace(
        report.summary,
        impact_level=rated.impact_level,
        impact_reason=rated.impact_reason,
        facts=[fact for fact in report.summary.facts if fact.topic != "risk"],
        overview=schema.Overview(),
        worse_outage="",
    )
    owners = incidents_by_finding(report.doc)
    unrelated = {finding_id for finding_id, incident in owners.items() if incident.incident not in own_ids}
    # A risk that let the fault become an outage has a role in the incident without being one of its members.
    unrelated -= {finding_id for role in report.lead_roles for finding_id in role.findings}
    repairs = _defer_repairs(report.doc.repairs or (), unrelated)
    unrelated -= report.ongoing
    steps = [replace(step, immediate=False) if _can_wait(step, unrelated) else step for step in report.doc.steps]
    return replace(report.doc, summary=summary, steps=steps, repairs=repairs)


def _defer_repairs(repairs: Sequence[schema.Repair], unrelated: set[str]) -> list[schema.Repair]:
    """Return the repairs with those of other incidents only named, unless a later repair may depend on them."""
    needed = (
        number
        for number, repair in enumerate(repairs, 1)
        if repair.stage == RepairStage.DATA or not unrelated.issuperset(repair.findings)
    )
    count = max(needed, default=0)
    return [*repairs[:count], *(replace(repair, immediate=False) for repair in repairs[count:])]


def _can_wait(step: schema.AdvisedStep, unrelated: set[str]) -> bool:
    """Return whether a step is left to the full report. Cautions and steps that protect data never are."""
    is_safeguard = step.remedy.step == "hold" or step.haste == _PROTECTS_DATA
    return bool(step.findings) and unrelated.issuperset(step.findings) and not is_safeguard


def _describe_separately(report: ToldReport, incident: schema.IncidentSummary) -> str:
    lines = ["SEPARATE INCIDENT"]
    for text in (incident.headline, f"Root cause: {incident.cause.text}", incident.impact):
        lines += wrap_lines(plain_prose(text, report.clock, time_us(incident.start)), MAIL_WIDTH)
    return "\n".join(lines)
