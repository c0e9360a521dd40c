"""Keeps accepted findings out of the summary, and says so wherever their absence would read as good news."""

from msgspec.structs import replace

from pveforensics.incidents.assess import findings_of_outages
from pveforensics.incidents.failures import is_failure
from pveforensics.model import Case, Finding, Incident, KeyFact
from pveforensics.model.wording import count_words

ACCEPTED_RISK = "This risk was accepted as known."


def mark_if_accepted(text: str, risk: Finding) -> str:
    """Return the sentences about a risk that explains an outage, which is the only place for an accepted one."""
    return f"{text} {ACCEPTED_RISK}" if risk.accepted else text


def without_accepted(case: Case) -> Case:
    """Return the case that the summary is written from. An accepted misconfiguration can still explain an outage."""
    hidden = {finding.id for finding in case.findings if finding.accepted}
    if hidden and findings_of_outages(case):
        hidden -= {finding.id for finding in case.findings if finding.class_ == "misconfiguration"}
    if not hidden:
        return case
    return replace(
        case,
        findings=tuple(finding for finding in case.findings if finding.id not in hidden),
        incidents=tuple(_without_findings(incident, hidden) for incident in case.incidents),
        at_end=replace(case.at_end, ongoing=tuple(key for key in case.at_end.ongoing if key not in hidden)),
    )


def _without_findings(incident: Incident, hidden: set[str]) -> Incident:
    findings = tuple(key for key in incident.findings if key not in hidden)
    links = tuple(link for link in incident.links if hidden.isdisjoint((link.cause, link.effect)))
    return replace(incident, findings=findings, links=links)


def accepted_failures(case: Case) -> list[Finding]:
    """Return the accepted findings in which something did go wrong."""
    return [finding for finding in case.findings if finding.accepted and is_failure(finding)]


def describe_accepted(case: Case) -> tuple[KeyFact, ...]:
    """Return the key fact that counts the accepted findings, or nothing if there are none."""
    accepted = [finding for finding in case.findings if finding.accepted]
    if not accepted:
        return ()
    is_one = len(accepted) == 1
    answer = f"{count_words(len(accepted), 'finding')} {'is' if is_one else 'are'} accepted as known."
    detail = f"The report lists {'it with its reason' if is_one else 'them with their reasons'}."
    return (KeyFact("accepted", answer, detail),)


def describe_ongoing_accepted(case: Case) -> str:
    """Return a sentence for the status line if accepted failures persist, or else an empty string."""
    count = sum(finding.id in case.at_end.ongoing for finding in accepted_failures(case))
    return f"{count_words(count, 'accepted failure')} {'is' if count == 1 else 'are'} ongoing." if count else ""
