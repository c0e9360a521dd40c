"""The analysis after an unexpected reboot, in which the incident of that reboot leads the report."""

from pathlib import Path

from pveforensics.case.document import document_json
from pveforensics.case.incident_lookup import incidents_by_finding
from pveforensics.collector.received_archive import collected_archives
from pveforensics.incidents.selection import find_node_ends
from pveforensics.model import NodeEndQuery, Options
from pveforensics.pipeline import analyze, finish_case
from pveforensics.report.html import report_html
from pveforensics.report.output_files import write_outputs
from pveforensics.report.story.compose import StoryReport
from pveforensics.rulepack import load_pack
from pveforensics.unattended.accept_file import add_accept_file, collect_accept_warnings, describe_accept_warnings
from pveforensics.unattended.boot_state import RebootAnalysis
from pveforensics.unattended.boot_text import describe_outcome, mail_body, mail_parts
from pveforensics.unattended.mail_text import MailPart, join_paragraphs
from pveforensics.unattended.nightly_items import record_finding
from pveforensics.unattended.store import ARCHIVE, HTML_REPORT, JSON_REPORT

_CAUSE_NOT_LOGGED = (
    "The cause is unknown, because the collected logs do not show this reboot.\n"
    "Check that the journal of {node} has the previous boot:\n"
    "     journalctl --list-boots"
)


def analyze_reboots(result: Path, reboots: tuple[NodeEndQuery, ...], accept_file: str) -> RebootAnalysis:
    """Write the reports on the archive in `result`. Return the summary of these reboots and their incidents' events."""
    pack = load_pack((), examples=False)
    with collect_accept_warnings() as accept_warnings:
        options, error = add_accept_file(Options(lead=reboots), accept_file, pack)
        case, document = finish_case(analyze(collected_archives(result / ARCHIVE), pack, options), None)
    notice = f"ACCEPT_FILE is ignored: {error}" if error else describe_accept_warnings(list(accept_warnings.values()))
    content = StoryReport(document)
    with write_outputs() as outputs:
        outputs.write(str(result / HTML_REPORT), report_html(content))
        outputs.write(str(result / JSON_REPORT), document_json(content.with_stories(document)))
    ends = [finding.id for finding in find_node_ends(case.findings, reboots)]
    if not ends:
        # The summary would describe an older incident, or state that nothing failed.
        return RebootAnalysis(
            "Cause: unknown.", join_paragraphs(_CAUSE_NOT_LOGGED.format(node=reboots[0].node), notice)
        )
    owners = incidents_by_finding(content.doc)
    own = {owners[end].incident: owners[end] for end in ends if end in owners}
    reported = {*ends, *(finding_id for finding_id, incident in owners.items() if incident.incident in own)}
    records = (record_finding(finding) for finding in document.findings if finding.id in reported)
    incidents = list(own.values())
    return RebootAnalysis(
        describe_outcome(content, incidents),
        join_paragraphs(mail_body(content, incidents), notice),
        tuple(filter(None, records)),
        (*mail_parts(content, incidents), MailPart(notice)),
    )
