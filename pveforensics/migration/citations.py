"""Derives the lines of the title and of each outage for a report that cited none for them."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.case import schema


def add_citations(document: schema.Document) -> schema.Document:
    """Return a report whose titles cite the proof of their failure, and whose outages cite their first line."""
    proofs = {finding.id: finding.proof or finding.evidence[:1] for finding in document.findings}

    def cite(stored: Sequence[schema.Citation], finding: str) -> list[schema.Citation]:
        return list(stored) or [schema.Citation(evidence=proofs.get(finding, []))]

    summary = document.summary
    incidents = [
        replace(each, lines=replace(each.lines, headline=cite(each.lines.headline, each.head)))
        for each in summary.incidents
    ]
    summary = replace(summary, incidents=incidents, citations=cite(summary.citations, "".join(summary.findings[:1])))
    outages = [replace(row, proof=row.proof or row.evidence[:1]) for row in document.outages]
    return replace(document, summary=summary, outages=outages)
