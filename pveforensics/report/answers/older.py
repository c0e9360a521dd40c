"""Case documents of release 0.1.0: what the page needs and they do not hold, made from what they do hold."""

import re
from collections import Counter

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.model import Headline
from pveforensics.report.phrases import criticality_rank

_HEADLINES = {
    "self-fence": Headline(says="was reset by its watchdog (fenced)", many="were reset by their watchdogs (fenced)"),
    "lost-quorum": Headline(says="had no quorum", many="had no quorum"),
}
"""The two findings that were in nearly every report, as a sentence tells them; of all others the title does."""
_EXAMPLE_ADDRESS = re.compile(r"\b(?:192\.0\.2|198\.51\.100|203\.0\.113)\.\d")
_VERBS = ("Look ", "See ", "Check ", "Compare ", "Ask ", "Run ")


def complete_document(doc: schema.Document) -> schema.Document:
    """The document with steps and headlines; one of today's passes as it is."""
    if doc.steps or not any(finding.remedies for finding in doc.findings):
        return doc
    findings = [
        replace(finding, headline=_HEADLINES[finding.rule])
        if finding.rule in _HEADLINES and not finding.headline.says
        else finding
        for finding in doc.findings
    ]
    return replace(doc, findings=findings, steps=_steps(findings))


def _steps(findings: list[schema.Finding]) -> list[schema.AdvisedStep]:
    """Each remedy once, of each finding the first look and the first change before all others."""
    ranked = []
    for k, finding in enumerate(findings):
        seen: Counter[str] = Counter()
        for remedy in finding.remedies:
            rank = (seen[remedy.step], finding.class_ == "misconfiguration", -criticality_rank(finding.criticality), k)
            ranked.append((rank, finding.id, _typeable(remedy, finding)))
            seen[remedy.step] += 1
    steps: dict[str, schema.AdvisedStep] = {}
    for _, name, remedy in sorted(ranked, key=lambda each: each[0]):
        known = steps.get(remedy.text, schema.AdvisedStep(haste="again", remedy=remedy))
        steps[remedy.text] = replace(known, findings=[*known.findings, name])
    return list(steps.values())


def _typeable(remedy: schema.Remedy, finding: schema.Finding) -> schema.Remedy:
    """A remedy as a task: they named what to look at, and some commands had an address that is nobody's."""
    text = remedy.text
    if remedy.step == "look" and not text.startswith(_VERBS):
        text = f"Look at {text[:1].lower() if text[1:2].islower() or text[1:2] == ' ' else text[:1]}{text[1:]}"
    command = "" if _EXAMPLE_ADDRESS.search(remedy.command) else remedy.command
    node = remedy.node or (finding.nodes[0] if len(finding.nodes) == 1 and command else "")
    return replace(remedy, text=text, command=command, node=node)
