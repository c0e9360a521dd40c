"""The analysis after an unexpected reboot, in which the incident of that reboot leads the report."""

from pathlib import Path

from msgspec.structs import replace

from pveforensics.case.document import document_pieces
from pveforensics.case.schema import Overview
from pveforensics.errors import UsageError
from pveforensics.findings.accept_file import load_entries
from pveforensics.incidents.selection import find_node_ends
from pveforensics.model import ImpactLevel, NodeEndQuery, Options
from pveforensics.outputs import write_outputs
from pveforensics.pipeline import analyze, finish_case
from pveforensics.report.content import ReportContent
from pveforensics.report.html import report_html
from pveforensics.report.terminal import terminal_summary
from pveforensics.rulepack import RulePack, load_pack
from pveforensics.unattended.boot_state import MailedFinding
from pveforensics.unattended.journal import log_warning
from pveforensics.unattended.mailed_findings import record_finding
from pveforensics.unattended.store import ARCHIVE, HTML_REPORT, JSON_REPORT
from pveforensics.wording import count_words

_WIDTH = 78
_CAUSE_NOT_LOGGED = (
    "The cause is unknown, because the collected logs do not show this reboot.\n"
    "Check that the journal of {node} has the previous boot:\n"
    "     journalctl --list-boots"
)


def analyze_reboots(
    result: Path, reboots: tuple[NodeEndQuery, ...], accept_file: str
) -> tuple[str, list[MailedFinding]]:
    """Write the reports on the archive in `result`. Return the summary of these reboots and their incidents' events."""
    pack = load_pack((), examples=False)
    options = _add_accept_file(Options(lead=reboots), accept_file, pack)
    case, document = finish_case(analyze([str(result / ARCHIVE)], pack, options), None)
    content = ReportContent(document)
    with write_outputs() as outputs:
        outputs.write(str(result / HTML_REPORT), report_html(content).encode("utf-8", "backslashreplace"))
        outputs.write(str(result / JSON_REPORT), document_pieces(document))
    ends = {finding.id for finding in find_node_ends(case.findings, reboots)}
    if not ends:
        # The summary would describe an older incident, or state that nothing failed.
        return _CAUSE_NOT_LOGGED.format(node=reboots[0].node), []
    incidents = [incident for incident in document.incidents if ends.intersection(incident.findings)]
    reported = ends.union(*(incident.findings for incident in incidents))
    records = (record_finding(finding) for finding in document.findings if finding.id in reported)
    return _summarize(content, {incident.id for incident in incidents}), list(filter(None, records))


def _summarize(content: ReportContent, incidents: set[str]) -> str:
    """Return the summary without the impact of other incidents. Its status and urgent steps still cover all of them."""
    summary = content.summary
    own = [incident for incident in summary.incidents if incident.incident in incidents]
    if not own or not summary.overview.rows:
        return terminal_summary(content, _WIDTH)
    worst = max(own, key=lambda incident: ImpactLevel(incident.impact_level).rank)
    rows = [row for row in summary.overview.rows if incidents.intersection(row.incidents)]
    content.summary = replace(
        summary,
        impact_level=worst.impact_level,
        impact_reason=worst.impact_reason,
        overview=Overview(rows=rows if len(own) > 1 else []),
    )
    other_outages = {key for row in summary.overview.rows for key in row.incidents} - incidents
    pointer = f"\n\nThe full report lists {count_words(len(other_outages), 'other outage')}." if other_outages else ""
    return terminal_summary(content, _WIDTH) + pointer


def _add_accept_file(options: Options, accept_file: str, pack: RulePack) -> Options:
    """Return the options with the accepted findings. A mistake in that file must not cost the report."""
    if not accept_file:
        return options
    accepting = replace(options, accept=accept_file)
    try:
        load_entries(accepting, pack)
    except UsageError as error:
        log_warning(f"ACCEPT_FILE is ignored: {error}")
        return options
    return accepting
