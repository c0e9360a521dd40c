"""Lets the hang of a VM lead when a failed task is the only line that shows it."""

from msgspec.structs import replace

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.model import Finding
from pveforensics.model.wording import list_guests
from pveforensics.rulepack.errors import look_up_error


def word_as_hang(index: CaseIndex, finding: Finding) -> Finding:
    """Return a finding whose headline states the hang, if it is a task that failed because its VM was hung."""
    if finding.rule != "task-failed" or len(finding.guests) != 1 or len(finding.nodes) != 1:
        return finding
    error = look_up_error(finding.headline.detail)
    if error is None or error.meaning.id != "qemu-not-responding":
        return finding
    if not any(report.effect == "hung" for report in index.guest_reports.about(finding.guests[0], [finding])):
        return finding
    # The task dates only when the hang was noticed.
    says = f"was found hung on {finding.nodes[0]}"
    headline = replace(finding.headline, subject=list_guests(finding.guests), says=says, about="guests")
    return replace(finding, headline=replace(headline, because="its QEMU process did not respond"))
